// The suites that need real programs. `npm test` has ../../jest.config.mjs, and leaves these out.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { typeScript } from '../../scripts/jest-typescript.mjs';

const source = join(import.meta.dirname, 'src');

/**
 * One project per folder with a `*.suite.ts`. The packages under test come from their bundles, as
 * users get them.
 */
const project = (name) => ({
  ...typeScript,
  displayName: name,
  rootDir: join(source, name),
  testMatch: ['<rootDir>/*.suite.ts'],
  testEnvironment: join(import.meta.dirname, 'jest-environment.mjs'),
  // By default it would stay behind in the temporary folder.
  cacheDirectory: join(import.meta.dirname, '../../.cache/jest-suites'),
});

const hasSuite = (entry) =>
  entry.isDirectory() &&
  readdirSync(join(source, entry.name)).some((file) => file.endsWith('.suite.ts'));

export default {
  rootDir: import.meta.dirname,
  projects: readdirSync(source, { withFileTypes: true })
    .filter(hasSuite)
    .map(({ name }) => project(name)),
  // In jest's own process, which is the one that gets the signals.
  maxWorkers: 1,
  maxConcurrency: 4,
  verbose: false,
};
