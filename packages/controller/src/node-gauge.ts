import type { Metrics } from '@gardener-inplace/kube-runtime';
import { type CheckedSnapshot, phases, viewPool } from '@gardener-inplace/state-machine';

/** Counts a pool's nodes by phase. Without a snapshot the pool is gone, and its counts drop to 0 so that alerts resolve. */
export type NodeGauge = (pool: string, snapshot?: CheckedSnapshot) => void;

export function createNodeGauge(metrics: Metrics): NodeGauge {
  const gauge = metrics.gauge('gardener_inplace_nodes', 'Nodes by pool and phase of their update.', ['pool', 'phase']);
  return (pool, snapshot) => {
    const members = snapshot === undefined ? [] : viewPool(snapshot).members.filter(({ node }) => node !== undefined);
    for (const phase of phases) gauge.set(members.filter((member) => member.phase === phase).length, { pool, phase });
  };
}
