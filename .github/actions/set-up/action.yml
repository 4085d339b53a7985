name: Set up the tests
description: Installs Node.js, the packages, Go and OpenTofu, and restores the programs that earlier runs have built.
inputs:
  cache:
    description: Names the set of built programs. Jobs that build the same programs share one.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
      with:
        node-version: 24
        cache: npm
    - uses: actions/setup-go@44694675825211faa026b3c33043df3e48a5fa00 # v6.0.0
      with:
        go-version: 1.26.8
        cache: false
    - uses: hashicorp/setup-terraform@b9cd54a3c349d3f38e8881555d616ced269862dd # v3.1.2
      with:
        terraform_version: 1.11.4
        terraform_wrapper: false
    - uses: opentofu/setup-opentofu@592200bd4b9bbf4772ace78f887668b1aee8f716 # v1.0.5
      with:
        tofu_version: 1.11.5
        tofu_wrapper: false
    - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
      with:
        path: ~/.cache/quorate
        key: ${{ inputs.cache }}-${{ hashFiles('scripts/**/go.sum', 'scripts/**/*.go', 'scripts/kubernetes/programs.ts', 'scripts/machine-image/**', 'scripts/conformance/**', 'lab/machine/**') }}
    # No package's install script runs but that of `node`, which puts the program of that version in its place.
    - run: npm ci --ignore-scripts && npm rebuild node
      shell: bash
    # Two patch releases of Kubernetes come from conda-forge.
    - run: |
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
        sudo ln -s "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin/
      shell: bash
