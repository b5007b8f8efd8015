packages:
  - packages/*
  - examples/*
  - tests/*
  - tools/*
# `npm start`/`npm test` bring the exact pnpm through npx; by default pnpm also resolves the
# packageManager pin for every platform, which warns or fails where a platform package is missing.
pmOnFail: ignore
# pnpm fails an install while a dependency's build script is undecided. None is needed:
# these ship their binaries as optional packages.
allowBuilds:
  '@parcel/watcher': false
  '@swc/core': false
  esbuild: false
  protobufjs: false
