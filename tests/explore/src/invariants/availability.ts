import type { Decision, Write } from '@gardener-inplace/rollout';
import { isManual } from '../model/owners.js';
import type { State } from '../model/state.js';
import type { Step } from '../model/step.js';
import { isAvailable, machinesOf, poolFacts, recordIn, slotsOf } from './facts.js';
import { type Invariant, isOurs } from './invariant.js';

/**
 * 1. After the deletions of a plan enough machines work that hold no slot, as far as its
 *    orchestrator could know: a surplus machine that
 * covers for a node is not spent a second time, neither for another slot nor by another deployment.
 * Judged where a plan is begun.
 */
export const availability: Invariant = (before, step) => {
  const { seen: view } = step;
  if (view === undefined) return [];
  const writes = begunPlan(before, step).flatMap((decision) => decision.writes);
  const deleted = writes
    .filter(({ verb, resource }) => verb === 'delete' && resource.kind === 'Machine')
    .map(({ object }) => object.name);
  // In a Shoot's manual pool the user decides how many nodes are unavailable.
  if (
    deleted.length === 0 ||
    [...view.control.contents.values()].some(({ object }) => isManual(object))
  ) {
    return [];
  }
  const slots = new Set([...slotsOf(view), ...writes.flatMap(grantedBy)]);
  const working = machinesOf(view).filter((machine) => isAvailable(view, machine, slots));
  const left = working.filter(({ metadata }) => !deleted.includes(metadata.name ?? '')).length;
  const { replicas, maxUnavailable } = poolFacts(view);
  return left === working.length || left >= replicas - maxUnavailable
    ? []
    : [
        `1 budget: with ${deleted.join(', ')} deleted only ${left} others work where ${replicas - maxUnavailable} must`,
      ];
};

/** The plan that the leader begins with this step; empty for any other step. */
export function begunPlan(before: State, step: Step): readonly Pick<Decision, 'kind' | 'writes'>[] {
  const { next, seen: view, write, kind } = step;
  if (!isOurs(step) || view === undefined || before.pending.length > 0) return [];
  return [
    ...(write === undefined || kind === undefined ? [] : [{ kind, writes: [write] }]),
    ...next.pending,
  ];
}

export const grantedBy = (write: Write): readonly string[] => {
  const metadata =
    write.verb === 'patch' ? (write.body as { metadata?: object }).metadata : undefined;
  return metadata === undefined ? [] : Object.keys(recordIn(metadata));
};
