import { existsSync } from 'node:fs';
import inspector from 'node:inspector';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { typeScript } from './scripts/jest-typescript.mjs';
import { isBundled } from './scripts/stages/bundle.mjs';
import { packageNames, readJson, workspacesIn } from './scripts/stages/root.mjs';
import { shortRunFlags } from './scripts/stages/v8-flags.mjs';

const root = import.meta.dirname;
const loopbackOnly = join(root, 'scripts/loopback-only.mjs');

// Programs that tests start reach nobody either: they inherit it.
process.env.NODE_OPTIONS =
  `${process.env.NODE_OPTIONS ?? ''} --import=${pathToFileURL(loopbackOnly).href}`.trim();

// So they need none of this machine's authorities, which every process would parse at its start.
for (const name of ['NODE_EXTRA_CA_CERTS', 'SSL_CERT_DIR']) delete process.env[name];

// Jest starts its workers with these.
process.execArgv.push(...shortRunFlags);

// Tests break programs on purpose, and those logs would only bury the report of a failure.
delete process.env.GARDENER_INPLACE_LOGS;

/** Every folder that has tests. */
const tested = [
  ...['packages', 'tests', 'tools', 'examples'].flatMap(workspacesIn),
  'tests/cluster/control-plane',
  'scripts',
].filter((folder) => existsSync(join(root, folder, 'test')));

const allFiles = '<rootDir>/test/**/*.test.ts';
const slowFiles = '**/*.slow.test.ts';
const upstreamFiles = '**/*.upstream.test.ts';

/**
 * `npm test` leaves out the slow files. The files that read upstream's manifests need Go, so only
 * `npm run check -- upstream` runs them. See docs/maintainers/testing.md.
 */
const filesOfLevel = {
  quick: [allFiles, `!${slowFiles}`, `!${upstreamFiles}`],
  slow: [`<rootDir>/test/${slowFiles}`],
  upstream: [`<rootDir>/test/${upstreamFiles}`],
};
const testMatch = filesOfLevel[process.env.JEST_LEVEL] ?? [allFiles, `!${upstreamFiles}`];

// A jest that a test starts chooses for itself.
delete process.env.JEST_LEVEL;

/** Coverage counts sources, and the other flags follow changes to them. */
const needsSources = process.argv.some((flag) =>
  /^--(coverage|watch|watchAll|onlyChanged|changedSince|findRelatedTests)\b|^-o$/.test(flag),
);
/** A breakpoint is set in a source file too. */
const isDebugged = inspector.url() !== undefined;
const bundled = needsSources || isDebugged ? [] : packageNames().filter(isBundled);

/**
 * Jest loads every module again for each test file. A bundle is one module where the sources are a
 * hundred.
 */
const bundleMappings = (name) => {
  const manifest = readJson(join(root, 'packages', name, 'package.json'));
  return Object.entries(manifest.exports)
    .filter(([, target]) => target.import !== undefined)
    .map(([entry, target]) => [
      `^${manifest.name}${entry.slice(1)}$`,
      join(root, 'packages', name, target.import.default),
    ]);
};

/**
 * One jest project per folder, named after it. It runs from its sources, and so does any other
 * package whose bundle is out of date.
 */
const project = (folder) => ({
  ...typeScript,
  displayName: basename(folder),
  rootDir: join(root, folder),
  testMatch,
  testEnvironment: join(root, 'scripts/jest-environment.mjs'),
  setupFiles: [loopbackOnly],
  testEnvironmentOptions: {
    customExportConditions: ['@gardener-inplace/source', 'node', 'node-addons'],
  },
  moduleNameMapper: {
    ...typeScript.moduleNameMapper,
    '^fast-check$': join(root, 'scripts/fast-check.mjs'),
    ...Object.fromEntries(
      bundled.filter((name) => folder !== `packages/${name}`).flatMap(bundleMappings),
    ),
  },
  modulePathIgnorePatterns: ['<rootDir>/dist/', '<rootDir>/.tsbuild/'],
});

export default {
  rootDir: root,
  projects: tested.map(project),
  // Many tests wait for a process or a socket, so one more worker keeps the cores busy. Further
  // ones make each test cost more CPU time.
  maxWorkers: Math.min(availableParallelism() + 1, 8),
  // ES modules of finished files are never freed, and a large heap makes collecting garbage and
  // starting processes slow.
  workerIdleMemoryLimit: '800MB',
  // A busy machine makes tests slow, not wrong; one that hangs still ends. No test sets a lower
  // limit.
  testTimeout: 600_000,
  // A worker that has run hundreds of files needs more than the default 500 ms to exit. One with a
  // leaked handle is still reported.
  workerGracefulExitTimeout: 10_000,
  testSequencer: join(root, 'scripts/jest-sequencer.mjs'),
  collectCoverageFrom: ['packages/*/src/**/*.ts'],
  coverageReporters: ['text-summary', 'lcov'],
  reporters: ['default', join(root, 'scripts/jest-summary.mjs')],
};
