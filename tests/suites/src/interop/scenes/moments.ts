import { technicalID } from '@gardener-inplace-tests/cluster';
import { type Machine, marks, type Node, resources } from '@gardener-inplace/api';
import { createInformer } from '@gardener-inplace/kube-runtime';
import type { Clusters } from '../landscape/clusters.js';
import type { Leader } from '../programs/leaders.js';

/** A point in the life of a node that is updated. */
export interface Moment {
  readonly name: string;
  /** Who stops there on the way; both, when absent. */
  readonly only?: Leader;
  holds(node: Node, machine: Machine | undefined): boolean;
}

const reasonOf = ({ status }: Node): string | undefined =>
  status?.conditions?.find(({ type }) => type === marks.inPlaceCondition)?.reason;
const bears =
  (mark: string) =>
  ({ metadata }: Node): boolean =>
    metadata?.labels?.[mark] !== undefined;
const isSuccessful = ({ metadata }: Node): boolean =>
  metadata?.labels?.[marks.updateResult] === 'successful';
/** Until its new set counts it. */
const isMoved = (machine: Machine | undefined): boolean =>
  machine?.metadata?.labels?.[marks.updateResult] !== undefined;

export const ready: Moment = {
  name: 'ready',
  holds: (node) => reasonOf(node) === 'ReadyForUpdate',
};

/** In the order in which a node goes through them. */
export const moments: readonly Moment[] = [
  { name: 'candidate', holds: bears(marks.candidate) },
  // Our controller adds this label in the write that orders the update.
  { name: 'selected', only: 'original', holds: bears(marks.selected) },
  { name: 'cordoned', holds: ({ spec }) => spec?.unschedulable === true },
  ready,
  { name: 'reported', holds: isSuccessful },
  { name: 'moved', holds: (node, machine) => isSuccessful(node) && isMoved(machine) },
  {
    name: 'uncordoned',
    holds: ({ spec }, machine) => isMoved(machine) && spec?.unschedulable !== true,
  },
];

/**
 * Acts as soon as a node of the pool is there, since some moments are over within milliseconds.
 * Returns whether that happened in time.
 */
export async function actAt(
  { holds }: Moment,
  { control, target }: Clusters,
  pool: string,
  limitSeconds: number,
  act: () => Promise<void>,
) {
  const stopping = new AbortController();
  const { signal } = stopping;
  const machines = createInformer<Machine>(control.client, resources.machines, {
    namespace: technicalID,
  });
  const nodes = createInformer<Node>(target.client, resources.nodes, {
    labelSelector: `${marks.pool}=${pool}`,
  });
  const isThere = (node: Node): boolean =>
    holds(node, machines.get(`${technicalID}/${node.metadata?.labels?.[marks.nodeMachineName]}`));
  let limit: NodeJS.Timeout | undefined;
  const reached = new Promise<boolean>((resolve) => {
    const look = (): void => (nodes.list().some(isThere) ? resolve(true) : undefined);
    machines.onChange({ added: look, updated: look });
    nodes.onChange({ added: look, updated: look });
    limit = setTimeout(() => resolve(false), limitSeconds * 1_000);
  });
  const running = [machines.start(signal), nodes.start(signal)];
  try {
    const isReached = await reached;
    await act();
    return isReached;
  } finally {
    clearTimeout(limit);
    stopping.abort();
    await Promise.all(running);
  }
}
