# One suite of `npm run verify`, for the nightly and the release workflow.
name: Verify

on:
  workflow_call:
    inputs:
      suite:
        type: string
        required: true
      all:
        description: Run the long form.
        type: boolean
        default: false

permissions: {}

jobs:
  suite:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    permissions:
      contents: read
    env:
      SUITE: ${{ inputs.suite }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The release rehearsal builds the previous release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          package-manager-cache: false
      - name: Cache the control plane and Gardener's programs
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/gardener-inplace
          key: go-programs-${{ runner.arch }}-${{ hashFiles('tests/**/go.sum', 'tests/**/*.go') }}-${{ inputs.suite }}
          restore-keys: go-programs-${{ runner.arch }}-${{ hashFiles('tests/**/go.sum', 'tests/**/*.go') }}
      - name: Install micromamba, with which the suites fetch Helm
        run: |
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
          echo "$RUNNER_TEMP/micromamba/bin" >> "$GITHUB_PATH"
      - name: Update the lists of apt, with which the suites fetch Prometheus
        run: sudo apt-get update
      - name: Install the registry of the release rehearsal
        if: inputs.suite == 'release'
        run: sudo apt-get install --yes --no-install-recommends docker-registry
      - name: Build the control plane first, and give the disk space of Go's caches to the rehearsal
        if: inputs.suite == 'release'
        run: npm run control-plane && go clean -cache -modcache
      - run: npm run verify -- "$SUITE" ${{ inputs.all && '--all' || '' }}
      - name: Keep the logs of a failure
        if: failure() || cancelled()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: logs-${{ inputs.suite }}
          path: .cache/logs
          include-hidden-files: true
