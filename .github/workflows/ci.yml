name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  fast:
    # As on a contributor's machine: no root, and nothing installed but Node.js.
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 20
          cache: npm
      # No package's install script runs but that of `node`, which puts the program of that version in its place.
      - run: npm ci --ignore-scripts
      - run: npm rebuild node
      - run: npm test

  integration:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { tier: integration, shard: 1/2 }
          - { tier: integration, shard: 2/2 }
          - { tier: scenarios, shard: 1/2 }
          - { tier: scenarios, shard: 2/2 }
          - { tier: control-plane, shard: 1/1 }
    env:
      TIER: ${{ matrix.tier }}
      SHARD: ${{ matrix.shard }}
      QUORATE_REQUIRE_LAB: "true"
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/set-up
        with:
          cache: ${{ matrix.tier }}
      - name: Run the tier as root
        run: sudo -E env PATH="$PATH" HOME="$HOME" node scripts/test.ts "$TIER" --shard "$SHARD"
      - name: Let the cache read what root has built
        run: sudo chmod -R a+rX ~/.cache/quorate

  provider-sums:
    # Holds the checksums in the sources against what both registries serve.
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/set-up
        with:
          cache: provider-sums
      - run: node scripts/check-provider-sums.ts
