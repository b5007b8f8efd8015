# The suites of `npm run verify` that GitHub's runners can run. `real-node` and `image` need cgroup v1 and root.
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
        # Written by `node scripts/suites/tables.mjs`.
        suite: [agent-crashes, interop, server-conformance, e2e, manual, explore, oracle, release, newer-node, bench]
    permissions:
      contents: read
    uses: ./.github/workflows/verify.yaml
    with:
      suite: ${{ matrix.suite }}
