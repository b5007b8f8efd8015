import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { defineConfig } from 'tsup';
import { pure } from '../../tsup.base.ts';

/** The license must accompany every copy of the library. */
const license = readFileSync(
  join(createRequire(resolve('package.json')).resolve('@noble/hashes/sha2.js'), '../LICENSE'),
  'utf8',
);

const entry = ['src/index.ts', 'src/gardenlet.ts', 'src/features.ts', 'src/internal.ts'];
const esm = { ...pure, entry, format: 'esm', clean: ['dist/*.js', 'dist/*.js.map'] } as const;
/** The hash library is ESM alone, which not everything that is CommonJS can require: jest can't. */
const cjs = {
  ...pure,
  entry,
  format: 'cjs',
  clean: ['dist/*.cjs', 'dist/*.cjs.map'],
  noExternal: ['@noble/hashes'],
  banner: { js: `/*! Contains @noble/hashes:\n${license} */` },
} as const;

export default defineConfig([esm, cjs]);
