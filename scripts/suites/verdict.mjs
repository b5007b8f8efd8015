// Decides whether a stage passed. A skipped check fails the stage, unless the stage needs a
// program that cannot be installed.
import { stripVTControlCharacters } from 'node:util';
import { formatDuration } from '../stages/duration.mjs';

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 *
 * @typedef {object} Verdict
 * @property {'passed' | 'FAILED' | 'SKIPPED'} result
 * @property {string} [reason]
 * @property {Counts} counts
 *
 * @typedef {object} Allowances
 * @property {number} seconds the deadline
 * @property {string | undefined} [missing] why a program that the stage needs is missing and cannot
 *   be installed
 */

/**
 * The last `N passed, N failed, N skipped` of the output. The intended differences that conformance
 * counts have passed.
 * @param {string} output
 * @returns {Counts | undefined}
 */
const closingCounts = (output) => {
  const last = [...output.matchAll(/^(\d+) passed, (\d+) failed, (\d+) (skipped|differ)$/gm)].at(
    -1,
  );
  if (last === undefined) return undefined;
  const [passed = 0, failed = 0, rest = 0] = last.slice(1, 4).map(Number);
  return last[4] === 'differ'
    ? { passed: passed + rest, failed, skipped: 0 }
    : { passed, failed, skipped: rest };
};

/** @param {Counts} counts */
export const closingLine = ({ passed, failed, skipped }) =>
  `${passed} passed, ${failed} failed, ${skipped} skipped`;

/**
 * A command without a closing line counts as one check.
 * @param {import('./command.mjs').CommandEnd} end
 * @param {string} output
 * @param {Allowances} allowances
 * @returns {Verdict}
 */
export const judge = (
  { code, isTimedOut, isInterrupted, leftOver },
  output,
  { seconds, missing },
) => {
  const reported = closingCounts(stripVTControlCharacters(output));
  const counts = reported ?? { passed: 1, failed: 0, skipped: 0 };
  /** @type {(reason: string) => Verdict} */
  const fail = (reason) => ({
    result: 'FAILED',
    reason,
    counts: {
      passed: reported?.passed ?? 0,
      failed: Math.max(1, counts.failed),
      skipped: counts.skipped,
    },
  });
  if (isTimedOut) return fail(`it did not end within ${formatDuration(seconds)}`);
  if (isInterrupted) return fail('interrupted');
  if (code !== 0) return fail(`exit code ${code}`);
  if (counts.failed > 0) return fail('it reported failures');
  if (leftOver.length > 0) return fail(`it left processes running: ${leftOver.join('; ')}`);
  if (counts.skipped > 0 && missing !== undefined) {
    return { result: 'SKIPPED', reason: missing, counts };
  }
  if (counts.skipped > 0) {
    const why = /^(?:== .*: )?skip(?:ped)?[:,]? (.+)$/m.exec(output)?.[1];
    return fail(`it skipped ${counts.skipped} of its checks${why === undefined ? '' : `: ${why}`}`);
  }
  if (counts.passed === 0) return fail('it checked nothing');
  return { result: 'passed', counts };
};
