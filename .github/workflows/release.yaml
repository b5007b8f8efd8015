# This workflow has never run. See docs/maintainers/releasing.md. npm's trusted publisher names this file and the environment `npm`.
name: Release

on: workflow_dispatch

permissions: {}

concurrency: release

jobs:
  versions:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: node scripts/release/require-versions.mjs

  # Jobs of their own: they run third-party packages that are not in the lock file, and must not be able to publish.
  ci:
    needs: versions
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yaml

  # The suites that need root are run by hand first.
  verify:
    needs: versions
    strategy:
      matrix:
        # Written by `npm run generate`.
        suite: [agent-crashes, interop, server-conformance, e2e, manual, explore, oracle, release, newer-node, bench]
    permissions:
      contents: read
    uses: ./.github/workflows/verify.yaml
    with:
      suite: ${{ matrix.suite }}
      all: ${{ matrix.suite == 'release' }}

  publish:
    needs: [ci, verify]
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
          # Trusted publishing needs Node 22.14 and npm 11.5.1. Node 24 has come with such an npm since 24.5.
          node-version: ^24.5.0
          package-manager-cache: false
      - run: npm run release:publish -- --provenance
      - name: Push the tags of what was published
        if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh auth setup-git
          git push origin --tags
