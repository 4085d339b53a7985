# Opens a pull request with its plan when an upgrade is due: a patch release, a minor near its end, or the commit after a
# soak. The repository's settings must allow GitHub Actions to create pull requests: see docs/upgrades.md.
name: Propose upgrades
on:
  schedule:
    - cron: "17 6 * * 1-5"
  workflow_dispatch:
permissions: {}
jobs:
  upgrade:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      pull-requests: write
      checks: write # the record of what was reviewed
      id-token: write
    concurrency:
      group: quorate-upgrade
      cancel-in-progress: false
    steps:
      - uses: google-github-actions/auth@7c6bc770dae815cd3e89ee6cdf493a5fab2cc093 # v3.0.0
        with:
          workload_identity_provider: ${{ vars.QUORATE_IDENTITY_PROVIDER }}
          service_account: ${{ vars.QUORATE_PLAN_ACCOUNT }}
      - uses: quorate/quorate@v1
        with:
          command: upgrade
          verify: "true"
