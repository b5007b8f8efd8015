# See docs/maintainers/releasing.md.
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

  # Jobs of their own: they run third-party packages that are not in the lock file, and must not see the npm token.
  ci:
    needs: versions
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yaml

  # `real-node` and `image` need cgroup v1 and root, so they are run by hand first.
  verify:
    needs: versions
    strategy:
      matrix:
        # Written by `node scripts/suites/tables.mjs`.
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
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 20
          package-manager-cache: false
      - run: npm run build
      - name: Publish
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          git config user.name "$GITHUB_ACTOR"
          git config user.email "$GITHUB_ACTOR@users.noreply.github.com"
          registry=$(npm config get registry)
          echo "${registry#https:}:_authToken=\${NPM_TOKEN}" >> ~/.npmrc
          npx --yes "$(node --print 'require("./package.json").packageManager')" run release:publish
      - name: Push the tags of what was published
        if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh auth setup-git
          git push origin --tags
