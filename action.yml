name: Quorate
description: Plans, reviews and applies changes of highly available Kubernetes control planes on Google Compute Engine.
author: Quorate maintainers
branding:
  icon: layers
  color: blue
inputs:
  command:
    description: >-
      What to do: `plan`, `apply`, `replace`, `restore`, `recover`, `drift`, `drill`, `upgrade` or `validate`. If empty, the event decides: the action plans a pull
      request, applies a push to the default branch, checks drift on a schedule, and obeys labels and `/quorate` comments.
    required: false
    default: ""
  decide:
    description: >-
      Whether to only decide which job of the workflow the event needs; the output `job` has the result. The action answers
      at once if a person has no write access or a comment has no valid command. This needs no identity at Google.
    required: false
    default: "false"
  files:
    description: >-
      The cluster files: one file, folder or pattern on each line, relative to the root of the repository. A folder means
      the YAML files directly in it. The list comes from the workflow, never from the files of a pull request.
    required: false
    default: clusters
  token:
    description: The token for GitHub's API. docs/security.md lists the permissions that each command needs.
    required: false
    default: ${{ github.token }}
  verify:
    description: >-
      Whether to verify the plans of pull requests against refreshed state and live health. This needs Terraform or
      OpenTofu, and read access to the project. A pull request from a fork is verified only after a person with write
      access comments `/quorate plan`.
    required: false
    default: "false"
  comment:
    description: Whether to write the plans to the pull request as a comment. The step summary always has them.
    required: false
    default: "true"
  comment-author:
    description: The author of the comments that the token writes. The action never edits comments of other authors.
    required: false
    default: github-actions[bot]
  apply-before-merge:
    description: >-
      Whether a person with write access can apply a pull request before it is merged, with the label `quorate/apply` or
      the comment `/quorate apply`.
    required: false
    default: "false"
  apply-requirements:
    description: >-
      What `apply-before-merge` needs: `approved` (a person with write access, neither the author nor the one who asks, has
      approved exactly the head, and no one has asked for changes), `checks` (the required ones have passed), `up-to-date`
      (the base branch has not changed the same cluster files since), `default-branch` (it is the base). `none` needs
      nothing of this.
    required: false
    default: approved, checks, up-to-date, default-branch
  apply-newer-commits:
    description: >-
      Whether a run also applies what was merged after the commit that has started it. The reviewers of an environment
      approve the run of one commit, so by default a cluster whose file has changed since is left to the run of the newer
      commit.
    required: false
    default: "false"
  backends:
    description: >-
      The projects and buckets that new clusters may use: on each line a project and its bucket, such as `acme-prod
      acme-quorate`. Until a cluster file is merged, Terraform runs for it only if its project and bucket are in this list
      or in a cluster file on the default branch. The reason: the owner of a bucket controls the state in it.
    required: false
    default: ""
  cluster:
    description: >-
      The name of a cluster. With `apply`, `drift`, `drill` and `upgrade`, the action works only on this cluster, for example in a job of a
      matrix. `replace`, `restore` and `recover` need it.
    required: false
    default: ""
  plan:
    description: The digest of the reviewed plan, which `restore` and `recover` need. The default for `apply` is the plan that was reviewed on the pull request.
    required: false
    default: ""
  replica:
    description: For `replace`, the name of the replica.
    required: false
    default: ""
  source:
    description: For `restore`, the ID of a backup. For `recover`, the member whose data to keep. The default is the newest.
    required: false
    default: ""
  dry-run:
    description: For `replace`, `restore` and `recover`, whether to only show the plan.
    required: false
    default: "true"
  environment:
    description: >-
      The GitHub environment in which deployments are recorded. `{cluster}` is replaced by the cluster's name. If empty,
      no deployments are recorded.
    required: false
    default: quorate-{cluster}
  lock-timeout:
    description: >-
      How long to wait for another run on the same cluster, and for another Terraform that has locked its state, in seconds.
    required: false
    default: "600"
  gate-timeout:
    description: How long to wait for one gate, in seconds.
    required: false
    default: "900"
  soak-days:
    description: >-
      With `upgrade`, for how many days a file with `emulatedVersion` must be unchanged before the action proposes to remove
      that key, which makes the upgrade final.
    required: false
    default: "7"
  terraform-version:
    description: >-
      The Terraform release to use. The action installs it if the runner does not have it. If empty,
      the action uses the Terraform or OpenTofu on the runner, or installs Terraform 1.11.4 if there is neither.
    required: false
    default: ""
  terraform-sha256:
    description: >-
      The SHA-256 sums of the release's archives, one on each line, from its file SHA256SUMS. The downloaded archive must
      match one of them. Required for every `terraform-version` except 1.11.4.
    required: false
    default: ""
outputs:
  result:
    description: The result, `no-changes`, `changes`, `applied`, `refused`, `ignored` or, with `decide`, `decided`.
  job:
    description: >-
      With `decide`, the job that the event needs: `look` for a job that only reads the cloud, `change` for a job that may
      change it. Empty if there is nothing left to do.
  changed:
    description: Whether any cluster changes, `true` or `false`.
  clusters:
    description: The names of the clusters that change, as a JSON list.
  matrix:
    description: The clusters that change as a job matrix, `{"include":[{"cluster","file","plan"}]}`.
  plan-json:
    description: The path of the plans as JSON, in the form of schema/plan.schema.json.
  plan-markdown:
    description: The path of the plans in full as Markdown.
  comment-url:
    description: The URL of the comment on the pull request, if the action wrote or edited one.
runs:
  using: node24
  main: dist/index.js
