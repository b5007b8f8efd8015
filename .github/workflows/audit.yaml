# Looks for known vulnerabilities. A new advisory does not block changes that leave the dependencies
# alone.
name: Audit

on:
  schedule:
    - cron: '43 4 * * *'
  pull_request:
    paths: [pnpm-lock.yaml]
  workflow_dispatch:
  workflow_call:

permissions: {}

jobs:
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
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
      - name: What users install, from moderate advisories on
        run: npx --yes "$(jq --raw-output .packageManager package.json)" audit --prod --audit-level moderate
      - name: The tools of the repository, from high advisories on
        if: ${{ !cancelled() }}
        run: npx --yes "$(jq --raw-output .packageManager package.json)" audit --dev --audit-level high
