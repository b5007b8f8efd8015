# The suites of `npm run verify` that GitHub's runners can run. The others need root.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions: {}

concurrency: nightly

jobs:
  verify:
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
          - bench
    permissions:
      contents: read
    uses: ./.github/workflows/verify.yaml
    with:
      suite: ${{ matrix.suite }}

  # Fails if there is a newer Node than the one in the agent's executable. See
  # docs/maintainers/releasing.md.
  agent-node:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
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
      - run: npm run upkeep -- agent-node --check
