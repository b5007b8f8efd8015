version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly

  # The whole workspace, which has one lock file.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    # The ranges of the published packages stay as wide as they can.
    versioning-strategy: increase-if-necessary
    groups:
      runtime:
        dependency-type: production
        update-types: [minor, patch]
      development:
        dependency-type: development
        update-types: [minor, patch]
    # tools/floors/dependencies.md says why these stay behind.
    ignore:
      - dependency-name: '@changesets/cli'
        update-types: [version-update:semver-major]
      - dependency-name: '@kubernetes/client-node'
        update-types: [version-update:semver-major]
      - dependency-name: '@types/node'
        update-types: [version-update:semver-major]
      - dependency-name: 'dependency-cruiser'
        update-types: [version-update:semver-major]
      - dependency-name: 'https-proxy-agent'
        update-types: [version-update:semver-major]
      - dependency-name: 'js-yaml'
        update-types: [version-update:semver-major]
      - dependency-name: 'tsup'
        update-types: [version-update:semver-major]
      - dependency-name: 'typescript'
        update-types: [version-update:semver-major]
      - dependency-name: 'knip'
        update-types: [version-update:semver-major, version-update:semver-minor]

  # The site has a lock file of its own.
  - package-ecosystem: npm
    directory: /site
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      site:
        update-types: [minor, patch]
    ignore:
      - dependency-name: '*'
        update-types: [version-update:semver-major]

  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
    # The base is pinned to a version of Node, not to a digest, so a build takes Debian's fixes.
    # A new major of Node is a decision; see tools/agent-binary/src/node-release.ts.
    ignore:
      - dependency-name: '*'
        update-types: [version-update:semver-major]
