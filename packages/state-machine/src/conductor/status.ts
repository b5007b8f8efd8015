import { isAway, type ObservedNode } from './observe.js';
import type { ConductorSlot } from './record.js';
import { failureOf } from './slots.js';
import type { ConductorBlocker, ConductorNode, ConductorPlan } from './types.js';

/** `slot` is the slot of an update that has started, or starts with this plan. */
export function nodeStatus(seen: ObservedNode, slot: ConductorSlot | undefined, blocker?: ConductorBlocker): ConductorNode {
  const { name, zone, step, isCandidate, outOfService } = seen;
  const base = { name, zone, isAway: slot !== undefined || isAway(seen) };
  const failure = failureOf(slot, seen);
  if (failure !== undefined) return { ...base, state: 'failed', detail: failure };
  if (step !== undefined) return { ...base, state: step };
  if (slot !== undefined) return { ...base, state: isCandidate ? 'selected' : 'returning', detail: outOfService };
  return isCandidate ? { ...base, state: 'waiting', detail: outOfService, blocker } : { ...base, state: 'done', detail: outOfService };
}

const needsPerson: ReadonlySet<ConductorBlocker['code']> = new Set([
  'TOO_MANY_FAILURES',
  'CANARY_FAILED',
  'WINDOW_UNKNOWN',
  'WINDOW_TOO_SHORT',
]);

/** Sums the nodes up. `byPolicy` is why the rollout policy lets no node start. */
export function poolStatus(
  nodes: readonly ConductorNode[],
  limit: number,
  byPolicy: ConductorBlocker | undefined,
): Pick<ConductorPlan, 'state' | 'blocker'> {
  const open = nodes.filter(({ state }) => state !== 'done');
  if (open.length === 0) return { state: 'done', blocker: undefined };
  const waiting = open.filter(({ state }) => state === 'waiting');
  const failed = open.filter(({ state }) => state === 'failed');
  const blocker = waiting.length === 0 ? undefined : (byPolicy ?? noFreeSlot(nodes, limit) ?? skipped(waiting));
  if (open.length > waiting.length + failed.length) return { state: 'rolling', blocker };

  const areAllHeld = waiting.every((node) => node.blocker?.code === 'HELD');
  if (areAllHeld && failed.length === 0) return { state: 'held', blocker: skipped(waiting) };
  if (blocker !== undefined && needsPerson.has(blocker.code)) return { state: 'stopped', blocker };
  if (!areAllHeld && failed.length < Math.max(1, limit)) return { state: 'waiting', blocker };
  return { state: 'stopped', blocker: { code: 'NODES_FAILED', detail: `the update failed on ${describe(failed)}` } };
}

function noFreeSlot(nodes: readonly ConductorNode[], limit: number): ConductorBlocker | undefined {
  const away = nodes.filter((node) => node.isAway);
  if (limit === 0) return { code: 'NO_FREE_SLOT', detail: 'the limit is 0; raise maxUnavailable' };
  return away.length < limit ? undefined : { code: 'NO_FREE_SLOT', detail: `the limit of ${limit} is reached by ${describe(away)}` };
}

function skipped(waiting: readonly ConductorNode[]): ConductorBlocker | undefined {
  if (waiting.some(({ blocker }) => blocker === undefined)) return undefined;
  const causes = waiting.filter(({ blocker }) => blocker?.code !== 'OTHER_ZONE_FIRST');
  return causes.length === 0 ? undefined : { code: 'NODES_SKIPPED', detail: `no node can start: ${describe(causes)}` };
}

const maxNamed = 3;

function describe(nodes: readonly ConductorNode[]): string {
  const named = nodes.slice(0, maxNamed).map(({ name, state, detail, blocker }) => `${name} (${detail ?? blocker?.detail ?? state})`);
  return named.join(', ') + (nodes.length > maxNamed ? ` and ${nodes.length - maxNamed} more` : '');
}
