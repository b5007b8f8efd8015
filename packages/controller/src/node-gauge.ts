import type { Metrics } from '@gardener-inplace/kube-runtime';
import { type CheckedSnapshot, phases, viewPool } from '@gardener-inplace/state-machine';

/** Counts a pool's nodes by phase. Without a snapshot the pool is gone, and its counts drop to 0 so that alerts resolve. */
export type NodeGauge = (pool: string, snapshot?: CheckedSnapshot) => void;

export function createNodeGauge(metrics: Metrics): NodeGauge {
  const gauge = metrics.gauge('gardener_inplace_nodes', 'Nodes by pool and phase of their update.', ['pool', 'phase']);
  return (pool, snapshot) => {
    const view = snapshot && viewPool(snapshot);
    const byNode = new Map(view?.members.flatMap(({ node, phase }) => (node === undefined ? [] : [[node.metadata?.name, phase] as const])));
    // Only the record knows that a node has failed by being worse than before, or lost.
    for (const { name, hasFailed } of view?.record?.progress?.tracked ?? []) if (hasFailed === true) byNode.set(name, 'Failed');
    for (const phase of phases) gauge.set([...byNode.values()].filter((each) => each === phase).length, { pool, phase });
  };
}
