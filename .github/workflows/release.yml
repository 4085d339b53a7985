# A tag such as v1.2.3 becomes a release: an npm package, a container image, and an archive with its checksum. Each has a
# provenance that names this workflow and the commit. At the end v1 moves to the tag. CONTRIBUTING.md says what comes before.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions: {}

concurrency:
  group: release
  cancel-in-progress: false

jobs:
  pack:
    # Code of packages runs only here, where there is no right to publish anything.
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - name: The tag names the version of the package
        run: test "$GITHUB_REF_NAME" = "v$(jq --raw-output .version package.json)"
      - run: npm ci --ignore-scripts
      - run: npm rebuild node
      - run: npm run build
      - name: The bundles are committed as they are built
        run: git add --intent-to-add dist && git diff --exit-code --stat dist
      - run: mkdir release && npm pack --pack-destination release
      - run: node scripts/try-package.ts release/*.tgz
      - run: cd release && sha256sum -- *.tgz > SHA256SUMS
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: release
          path: release
          if-no-files-found: error

  attest:
    needs: pack
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      attestations: write
      id-token: write # signs as this workflow
    steps:
      - uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: release
      - uses: actions/attest-build-provenance@977bb373ede98d70efdf65b84cb5f73e068dcc2a # v3.0.0
        with:
          subject-checksums: SHA256SUMS

  image:
    needs: pack
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: release
          path: release
      - uses: docker/setup-qemu-action@29109295f81e9208d7d86ff1c6c12d2833863392 # v3.6.0
        with:
          platforms: arm64
      - name: Build and push
        env:
          TOKEN: ${{ github.token }}
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          version="${GITHUB_REF_NAME#v}"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker buildx create --use
          docker buildx build --platform linux/amd64,linux/arm64 --provenance mode=max --sbom true --push \
            --label "org.opencontainers.image.source=https://github.com/$GITHUB_REPOSITORY" \
            --tag "$image:$version" --tag "$image:${version%%.*}" --tag "$image:latest" .

  npm:
    # Last of what cannot be taken back. npm trusts this workflow in this environment, so there is no token.
    needs: [attest, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    environment: release
    permissions:
      id-token: write # signs as this workflow, and logs in to npm
    steps:
      - uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: release
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm publish ./*.tgz --provenance --access public

  release:
    needs: npm
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write # the release, and the tag v1
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes ./*.tgz SHA256SUMS
      - name: Workflows that name only the major version get this one
        run: |
          tag="refs/tags/${GITHUB_REF_NAME%%.*}"
          gh api --method PATCH "repos/$GH_REPO/git/$tag" --raw-field sha="$GITHUB_SHA" --field force=true ||
            gh api --method POST "repos/$GH_REPO/git/refs" --raw-field ref="$tag" --raw-field sha="$GITHUB_SHA"
