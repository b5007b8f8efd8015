// The script `build` of each package: compiles and bundles the package in the current folder, and
// writes its declarations.
import { basename } from 'node:path';
import { compile, emitTypes } from './stages/build.mjs';
import { bundle } from './stages/bundle.mjs';

const currentPackage = basename(process.cwd());
process.exitCode =
  (await compile([`packages/${currentPackage}`])) ||
  (await bundle(undefined, [currentPackage])) ||
  (await emitTypes([currentPackage]));
