// A release cannot remove an annotation that it does not know. After a rollback, the observer
// ignores that and nothing else.
import { spawnSync } from 'node:child_process';
import { root } from '../stages/root.mjs';

/**
 * @typedef {object} Conclusion
 * @property {readonly { number: number, broken: number }[]} verdicts
 * @property {readonly { invariant: number, detail: string }[]} violations
 */

/** @type {(mark: string, revision: string) => boolean} */
const isNewer = (mark, revision) => {
  const name = /^inplace\.gardener\.cloud\/([a-z-]+)$/.exec(mark)?.[1];
  if (name === undefined) return false;
  // Exit code 1 means that git has searched and found nothing.
  return (
    spawnSync(
      'git',
      ['grep', '--quiet', '--fixed-strings', name, revision, '--', 'packages/*/src/*'],
      { cwd: root },
    ).status === 1
  );
};

/** @type {(conclusion: Conclusion, revision: string) => Conclusion} */
export const ignoreNewerAnnotations = (conclusion, revision) => {
  const violations = conclusion.violations.filter(({ detail }) => {
    const marks = /^left behind: (.+)$/.exec(detail)?.[1]?.split(', ');
    return !marks?.every((mark) => isNewer(mark, revision));
  });
  const verdicts = conclusion.verdicts.map((verdict) => ({
    ...verdict,
    broken: violations.filter(({ invariant }) => invariant === verdict.number).length,
  }));
  return { verdicts, violations };
};
