# This workflow has never run, so the release does not wait for it. See docs/maintainers/testing.md.
name: macOS

on:
  push:
    branches: [main]
  pull_request:

permissions: {}

concurrency:
  group: macos-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  first-commands:
    runs-on: macos-15
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm start
      - run: npm test
        if: ${{ !cancelled() }}
      - name: Install a library into a new project
        if: ${{ !cancelled() }}
        run: |
          cd "$(mktemp -d)"
          node "$GITHUB_WORKSPACE/scripts/install.mjs" validation
          node --eval 'require("@gardener-inplace/validation")'
