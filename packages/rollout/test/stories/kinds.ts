import { marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode } from '@gardener-inplace/node-state';
import type { PoolPolicy } from '../../src/index.js';
import { Conducted, Controlled } from './gardener-pools.js';
import { InPlace, Plain } from './plain-pools.js';
import type { Rollout } from './world.js';

/**
 * A user selects every candidate at once. Unless the story sets their limit, it is the one that
 * an automatic pool would have.
 */
function byHand(pool: Rollout): Rollout {
  pool.policy = { manualMaximumParallel: Number(pool.policy.maxUnavailable ?? 1), ...pool.policy };
  const step = pool.step.bind(pool);
  pool.step = (writes) => {
    const candidates = pool.nodes
      .filter((node) => pool.isAttended && decodeNode(node).phase === 'Candidate')
      .map(nameOf);
    for (const name of candidates) {
      pool.change(name, { metadata: { labels: { [marks.selected]: 'true' } } });
    }
    return step(writes) || candidates.length > 0;
  };
  // A forecast knows only the selections that have been made.
  const forecast = pool.forecast.bind(pool);
  pool.forecast = () => {
    pool.after(0);
    return forecast();
  };
  return pool;
}

export const manualStrategy = {
  spec: { strategy: { inPlaceUpdate: { orchestrationType: 'Manual' } } },
};

/**
 * Every kind of pool, as differences.json names it. A caller of `planNodes` cannot select by hand.
 */
export const kinds = {
  Machines: (policy, size) => new Controlled(policy, size),
  'manual Machines': (policy, size) =>
    byHand(new Controlled(policy, size).patchDeployments(manualStrategy)),
  conductor: (policy, size) => Object.assign(new Conducted(policy, size), { evictions: {} }),
  'selecting conductor': (policy, size) => new Conducted(policy, size),
  planNodes: (policy, size) => new Plain(policy, size),
  InPlacePool: (policy, size) => new InPlace(policy, size),
  'manual InPlacePool': (policy, size) =>
    byHand(new InPlace(policy, size).patchPool({ spec: { orchestrationType: 'Manual' } })),
} satisfies Readonly<Record<string, (policy: PoolPolicy, size: number) => Rollout>>;

export type Kind = keyof typeof kinds;
