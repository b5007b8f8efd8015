packages:
  - packages/*
  - examples/*
  - tests/*
  - tools/*
# `npm start`/`npm test` bring the exact pnpm through npx; by default pnpm also resolves the
# packageManager pin for every platform, which warns or fails where a platform package is missing.
pmOnFail: ignore
# Jest runs ES modules only with this flag. So `pnpm exec jest FILE` works.
nodeOptions: '${NODE_OPTIONS:- } --experimental-vm-modules --disable-warning=ExperimentalWarning'
# pnpm fails an install while a dependency's build script is undecided. None is needed:
# these ship their binaries as optional packages, or work without them.
allowBuilds:
  '@parcel/watcher': false
  '@swc/core': false
  cpu-features: false
  esbuild: false
  protobufjs: false
  ssh2: false
# dependency-cruiser needs the compiler's API, which TypeScript 7 lacks. Beside 7 it finds no
# TypeScript file, and reports nothing.
packageExtensions:
  dependency-cruiser:
    dependencies:
      typescript: 5.9.3
