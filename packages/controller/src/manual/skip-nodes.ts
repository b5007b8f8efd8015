import type { Node } from '@gardener-inplace/api';
import {
  type ConductorNode,
  type ConductorPlan,
  type ConductorSnapshot,
  holdOf,
  holdPatch,
  planConductor,
  type PoolPolicy,
} from '@gardener-inplace/state-machine';

const maxNamed = 3;

/**
 * Plans without writing to some nodes, which are given with their reasons. The planner sees them as held. Unlike a hold, this ends by
 * itself, so the rollout waits for them instead of ending.
 */
export function planWithout(
  skipped: ReadonlyMap<string, string>,
  snapshot: Omit<ConductorSnapshot, 'nodes'> & { readonly nodes: readonly Node[] },
  policy: PoolPolicy,
  now: Date,
): ConductorPlan {
  if (skipped.size === 0) return planConductor(snapshot, policy, now);
  const found = snapshot.nodes;
  const toHold = new Set(found.filter((node) => skipped.has(nameOf(node)) && holdOf(node, now) === undefined).map(nameOf));
  const plan = planConductor({ ...snapshot, nodes: found.map((node) => (toHold.has(nameOf(node)) ? held(node) : node)) }, policy, now);

  const isSkipped = ({ name, blocker }: ConductorNode): boolean => blocker?.code === 'HELD' && toHold.has(name);
  const nodes = plan.nodes.map((node): ConductorNode =>
    isSkipped(node) ? { ...node, blocker: skippedFor(skipped.get(node.name)!) } : node,
  );
  // A stray selection that is not removed still counts against the limit, so no other write depends on these.
  const dropped = plan.writes.filter(({ purpose, object }) => purpose !== 'record' && skipped.has(object.name));
  const writes = plan.writes.filter((write) => !dropped.includes(write));
  const names = [...new Set([...plan.nodes.filter(isSkipped).map(({ name }) => name), ...dropped.map(({ object }) => object.name)])];
  const isOver = plan.state === 'done' || plan.state === 'held';
  if (names.length === 0 || !(isOver || plan.blocker?.code === 'NODES_SKIPPED')) return { ...plan, nodes, writes };

  const named = names.slice(0, maxNamed).map((name) => `${name} (${skipped.get(name)})`);
  const detail = `cannot write to ${named.join(', ')}${names.length > maxNamed ? ` and ${names.length - maxNamed} more` : ''}`;
  return { ...plan, nodes, writes, state: isOver ? 'waiting' : plan.state, blocker: skippedFor(detail) };
}

const skippedFor = (cause: string) => ({ code: 'NODES_SKIPPED', cause, help: 'no action needed', detail: cause }) as const;

const nameOf = ({ metadata }: Node): string => metadata?.name ?? '';

const held = (node: Node): Node => ({
  ...node,
  metadata: { ...node.metadata, annotations: { ...node.metadata?.annotations, ...(holdPatch({}).metadata.annotations as object) } },
});
