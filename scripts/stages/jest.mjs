import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { inRoot } from './root.mjs';
import { run } from './stage.mjs';

/** What Node needs to run jest on ES modules. */
export const jestFlags = ['--experimental-vm-modules', '--disable-warning=ExperimentalWarning'];

// A file per process: two runs at once must not read each other's numbers.
const file = inRoot(`.cache/jest-counts-${process.pid}.json`);

const readCounts = () => {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return { passed: 0, failed: 0, skipped: 0 };
  }
};

/**
 * @param {string[]} args
 * @param {{ node?: string, level?: 'quick' | 'slow' | 'upstream' }} options the program of Node,
 *   and which files to run; by default, the quick and the slow ones
 * @returns {Promise<{ code: number, passed: number, failed: number, skipped: number }>} never
 *   without a failure where jest failed
 */
export const jest = async (args = [], { node = process.execPath, level = '' } = {}) => {
  mkdirSync(inRoot('.cache'), { recursive: true });
  rmSync(file, { force: true });
  const code = await run(node, [...jestFlags, inRoot('node_modules/jest/bin/jest.js'), ...args], {
    env: { JEST_COUNTS: file, JEST_LEVEL: level },
    // Watch mode reads keys.
    stdio: args.some((arg) => arg.startsWith('--watch')) ? 'inherit' : undefined,
  });
  const counts = readCounts();
  rmSync(file, { force: true });
  // Jest passes if `-t` matches no test.
  const isAllSkipped = code === 0 && counts.passed === 0 && counts.skipped > 0;
  if (isAllSkipped) console.error('Every test was skipped, so nothing was checked.');
  const exitCode = isAllSkipped ? 1 : code;
  const isUnexplained = exitCode !== 0 && counts.failed === 0;
  return { code: exitCode, ...counts, failed: isUnexplained ? 1 : counts.failed };
};
