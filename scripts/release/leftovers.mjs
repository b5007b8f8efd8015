import { spawnSync } from 'node:child_process';
import { root } from '../stages/root.mjs';

/**
 * A release cannot remove an annotation that it does not know.
 * @param {string} output of a quickstart that failed
 * @param {string} revision
 * @returns {string[]} the annotations that are newer than the revision, if leaving them behind was the only fault
 */
export const newerAnnotationsLeft = (output, revision) => {
  const faults = /^NOT_OBSERVED: (.+) \(\d+ in all\)$/m.exec(output)?.[1]?.split('; ') ?? [];
  const left = new Set(faults.flatMap((fault) => fault.replace('invariant 9 was violated: left behind: ', '').split(', ')));
  for (const key of left) {
    const name = /^inplace\.gardener\.cloud\/([a-z-]+)$/.exec(key)?.[1];
    if (name === undefined) return [];
    // Exit code 1 means that git has searched and found nothing.
    const { status } = spawnSync('git', ['grep', '--quiet', '--fixed-strings', name, revision, '--', 'packages/*/src/*'], { cwd: root });
    if (status !== 1) return [];
  }
  return [...left];
};
