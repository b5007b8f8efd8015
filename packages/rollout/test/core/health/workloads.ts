// Pods with the usual kinds of problems, and a pool whose first node has just been updated.
import type { Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { holdPatch, type PoolPolicy } from '../../../src/index.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { backedOff, first, podOf, type Rollout, unready } from './rollouts.js';

export const every = Object.keys(kinds) as readonly Kind[];
export const automatic = every.filter((kind) => !kind.startsWith('manual'));
export const draining = automatic.filter((kind) => kind !== 'selecting conductor');

export const crashing = backedOff(1);
export const pulling = {
  ...unready,
  phase: 'Pending',
  containerStatuses: [{ state: { waiting: { reason: 'ContainerCreating' } } }],
};
export const noImage = {
  ...pulling,
  containerStatuses: [{ state: { waiting: { reason: 'ImagePullBackOff' } } }],
};

export const app = (name: string, node: string, status?: object) =>
  podOf('ReplicaSet', name, node, status);
export const daemon = (node: string, status?: object) => podOf('DaemonSet', 'logs', node, status);
export const job = (name: string, status: object) => podOf('Job', name, first, status);
export const revised = (revision: string, pod: Pod): Pod => ({
  ...pod,
  metadata: { ...pod.metadata, labels: { 'controller-revision-hash': revision } },
});
export const database = (revision: string, node: string, status?: object): Pod =>
  revised(revision, podOf('StatefulSet', 'db', node, status));

/** The pods are created now. */
export function land(pool: Rollout, ...pods: readonly Pod[]): Rollout {
  const created = pods.map((pod) => ({
    ...pod,
    metadata: { ...pod.metadata, creationTimestamp: pool.time() },
  }));
  pool.pods = [
    ...pool.pods.filter(
      (pod) => !pods.some(({ metadata }) => metadata?.name === pod.metadata?.name),
    ),
    ...created,
  ];
  return pool;
}

export const becomes = (pool: Rollout, { metadata, status }: Pod): void => {
  pool.pods = pool.pods.map((pod) =>
    pod.metadata?.name === metadata?.name ? ({ ...pod, status } as Pod) : pod,
  );
};

/** The first node is back, and no other has started. */
export function afterFirst(kind: Kind, before: readonly Pod[], policy: PoolPolicy = {}): Rollout {
  const pool = kinds[kind](policy, 4);
  pool.pods = before;
  return pool.release(first);
}

/** Holds all nodes but the first, or ends that. Unlike a pause, it works in every kind of pool. */
export function holdWaiting(pool: Rollout, isHeld: boolean): Rollout {
  const others = pool.nodes.map(nameOf).filter((name) => name !== first);
  for (const name of others) pool.change(name, holdPatch(isHeld ? {} : undefined));
  return pool;
}

export function allow(pool: Rollout, name: string): Rollout {
  pool.policy = { ...pool.policy, mayChange: [name] };
  return pool;
}

/** Whether the pool is complete within four hours, if every update succeeds. */
export function finishes(pool: Rollout): boolean {
  pool.after(0);
  for (let step = 0; step < 24 && !pool.report().isComplete; step += 1) {
    pool.minute += 10;
    for (const name of pool.drained()) pool.succeed(name);
    pool.after(0);
  }
  return pool.report().isComplete;
}
