# This workflow has never run. See docs/maintainers/releasing.md. npm's trusted publisher names this
# file and the environment `npm`.
name: Release

on: workflow_dispatch

permissions: {}

concurrency: release

env:
  # Default: the owner's namespace in GitHub's registry.
  RELEASE_REGISTRY: ${{ vars.RELEASE_REGISTRY }}

jobs:
  ready:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    outputs:
      registry: ${{ steps.ready.outputs.registry }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - id: ready
        run: node scripts/release/ready.mjs

  # Jobs of their own: they run third-party packages that are not in the lock file, and must not be
  # able to publish.
  ci:
    needs: ready
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yaml

  audit:
    needs: ready
    permissions:
      contents: read
    uses: ./.github/workflows/audit.yaml

  # The suites that need root are run by hand first. Timings are left out: a runner's speed says
  # nothing about a release.
  verify:
    needs: ready
    strategy:
      fail-fast: false
      matrix:
        # Written by `npm run generate`.
        suite:
          - agent-crashes
          - interop
          - garden
          - server-conformance
          - e2e
          - oldest-kubernetes
          - manual
          - matrix
          - explore
          - years
          - oracle
          - release
          - newer-node
    permissions:
      contents: read
    uses: ./.github/workflows/verify.yaml
    with:
      suite: ${{ matrix.suite }}
      all: ${{ matrix.suite == 'release' }}

  image:
    needs: [ready, ci, audit, verify]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: registry
    permissions:
      contents: read
      packages: write
    # Empty if this version was published before.
    outputs:
      image: ${{ steps.push.outputs.image }}
      image-digest: ${{ steps.push.outputs.image-digest }}
      chart: ${{ steps.push.outputs.chart }}
      chart-digest: ${{ steps.push.outputs.chart-digest }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - name: Log in to the registry
        env:
          REGISTRY: ${{ needs.ready.outputs.registry }}
          USERNAME: ${{ vars.REGISTRY_USERNAME || github.actor }}
          # GitHub's token goes to no registry but GitHub's.
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD || (needs.ready.outputs.registry == 'ghcr.io' && github.token) || '' }}
        run: printenv PASSWORD | docker login "$REGISTRY" --username "$USERNAME" --password-stdin
      - id: push
        run: node scripts/release/publish-image.mjs
      - if: steps.push.outputs.image-digest != ''
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: sbom
          path: .cache/release/sbom.cdx.json
          include-hidden-files: true
          if-no-files-found: error

  # A job of its own: it runs no code of the repository, and can be repeated with the digests of the
  # first attempt.
  attest:
    needs: [ready, image]
    if: needs.image.outputs.image-digest != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: registry
    permissions:
      attestations: write
      id-token: write # to sign
      packages: write # to store the attestations beside the image and the chart
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: sbom
      - name: Log in to the registry
        env:
          REGISTRY: ${{ needs.ready.outputs.registry }}
          USERNAME: ${{ vars.REGISTRY_USERNAME || github.actor }}
          # GitHub's token goes to no registry but GitHub's.
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD || (needs.ready.outputs.registry == 'ghcr.io' && github.token) || '' }}
        run: printenv PASSWORD | docker login "$REGISTRY" --username "$USERNAME" --password-stdin
      - name: Provenance of the image
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ needs.image.outputs.image }}
          subject-digest: ${{ needs.image.outputs.image-digest }}
          push-to-registry: true
          create-storage-record: false
      - name: SBOM of the image
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ needs.image.outputs.image }}
          subject-digest: ${{ needs.image.outputs.image-digest }}
          sbom-path: sbom.cdx.json
          push-to-registry: true
          create-storage-record: false
      - name: Provenance of the chart
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ needs.image.outputs.chart }}
          subject-digest: ${{ needs.image.outputs.chart-digest }}
          push-to-registry: true
          create-storage-record: false

  # Last, because npm never takes a version back.
  publish:
    needs: [image, attest]
    if: ${{ !cancelled() && needs.image.result == 'success' && contains(fromJSON('["success", "skipped"]'), needs.attest.result) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: npm
    permissions:
      contents: write # to push the tags
      id-token: write # for npm's trusted publishing and provenance
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          # Trusted publishing needs Node 22.14 and npm 11.5.1. Node 24 has come with such an npm
          # since 24.5.
          node-version: ^24.5.0
          package-manager-cache: false
      - run: node scripts/release/publish.mjs --provenance
      - name: Push the tags of what was published
        if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh auth setup-git
          git push origin --tags
