import { isCrashing } from '../model/canary.js';
import { begunPlan, grantedBy } from './availability.js';
import { nodeNamed, poolFacts } from './facts.js';
import type { Invariant } from './invariant.js';

/**
 * 11. No slot is granted while a pod crashes on the canary, whatever the caches show. Judged where
 *     a plan is begun.
 */
export const canaryHealth: Invariant = (before, step, { configuration }) => {
  if (configuration.soak !== true) return [];
  const { canaries, recorded } = poolFacts(before);
  // A record that is rebuilt from what was seen on nodes grants nothing.
  const started = begunPlan(before, step)
    .flatMap(({ kind, writes }) => (kind === 'record' ? [] : writes.flatMap(grantedBy)))
    .filter((name) => !recorded.includes(name) && !canaries.includes(name));
  if (started.length === 0) return [];
  return canaries
    .filter((name) => {
      const pod = before.target.contents.get(`Pod/driver-${name}`);
      return (
        nodeNamed(before, name)?.isCandidate === false &&
        pod !== undefined &&
        isCrashing(pod.object)
      );
    })
    .map(
      (name) =>
        `11 canary: ${started.join(', ')} gets a slot although a pod crashes on the canary ${name}`,
    );
};
