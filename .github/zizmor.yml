# What zizmor finds in the workflows here and in examples/workflows and is right as it is, each with the reason.
# `npm run workflows` runs it, and so does `npm test`.
rules:
  unpinned-uses:
    config:
      policies:
        # Our own action: a commit cannot name its own SHA. A release writes the SHA in (scripts/pin-release.ts).
        quorate/*: ref-pin
        "*": hash-pin
  excessive-permissions:
    ignore:
      # The job `change` inherits what its caller grants, so that callers without its optional permissions still start.
      # test/action/workflows.test.ts checks that every other job names its own.
      - clusters.yml
  dangerous-triggers:
    ignore:
      # `issue_comment` runs with a token that may write, so code of a pull request must not run there. Nothing is checked out;
      # Quorate reads a pull request's files as data; and the jobs with an identity start only after a first job has asked
      # GitHub whether the author of the comment may write. test/action/workflows.test.ts checks all three.
      - single-cluster.yml
      - reusable.yml
      # `pull_request_target` starts the workflow as the default branch has it, so that a pull request cannot take the App's key.
      # Nothing is checked out, and a fork's pull request gets no identity.
      - own-app.yml
  self-repository:
    ignore:
      # These run the repository's own code anyway, and actionlint does not know the syntax `$/`.
      - ci.yml
      - long-suites.yml
