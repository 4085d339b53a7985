name: Long suites

on:
  schedule:
    - cron: "17 2 * * *"
    - cron: "17 4 * * 0"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: long-suites-${{ github.event.schedule }}

env:
  QUORATE_REQUIRE_LAB: "true"

jobs:
  nightly:
    if: github.event.schedule != '17 4 * * 0'
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        include:
          - { tier: provider, shard: 1/1 }
          - { tier: machines, shard: 1/1 }
          - { tier: conformance, shard: 1/1 }
          - { tier: claims, shard: 1/1 }
          - { tier: upgrades, shard: 1/1 }
          - { tier: faults, shard: 1/3 }
          - { tier: faults, shard: 2/3 }
          - { tier: faults, shard: 3/3 }
    env:
      TIER: ${{ matrix.tier }}
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          # A test on real machines builds an earlier release from Git.
          fetch-depth: 0
      - uses: ./.github/actions/set-up
        with:
          cache: ${{ matrix.tier }}
      - name: Run the tier as root
        run: sudo -E env PATH="$PATH" HOME="$HOME" node scripts/test.ts "$TIER" --shard "$SHARD"
      - name: Let the cache read what root has built
        run: sudo chmod -R a+rX ~/.cache/quorate

  weekly:
    if: github.event.schedule != '17 2 * * *'
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        tier: [exhaustive]
        part: [1/7, 2/7, 3/7, 4/7, 5/7, 6/7, 7/7]
        include:
          - { tier: mutation, part: 1/1 }
    env:
      TIER: ${{ matrix.tier }}
      QUORATE_PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/set-up
        with:
          cache: ${{ matrix.tier }}
      - run: node scripts/test.ts "$TIER"
