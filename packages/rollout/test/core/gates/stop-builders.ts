// Builds the observation of a pool in which the workload `shop/web` blocks the version.
import { type Observation, observe } from '../../../src/core/observation.js';
import type { FailedWorkload } from '../../../src/core/record/failed-workload.js';
import { shortHash } from '../../../src/objects/helpers.js';
import { minutesAgo, poolContext, type PoolTraits, progressWith } from '../start-builders.js';

export interface StopTraits extends PoolTraits {
  /** By default, the workload failed on `a` an hour ago, and no fix has been under way since. */
  readonly stop?: Partial<FailedWorkload>;
  /** The nodes that have the failed version. Default: `a`. */
  readonly affected?: readonly string[];
  readonly unhealthy?: string;
}

/** The stop is put in place after `observe`, so it has exactly the fields that a row states. */
export function stoppedPool(traits: StopTraits): Observation {
  const { stop, affected = ['a'], unhealthy, ...pool } = traits;
  const workload: FailedWorkload = {
    kind: 'workload',
    name: 'shop/web',
    lastingName: 'shop/web',
    witness: 'template',
    trouble: 'fails',
    nodes: ['a'],
    seen: 'it crashed',
    seenAt: minutesAgo(60),
    stands: true,
    unattendedSince: minutesAgo(60),
    ...stop,
  };
  const observation = observe(poolContext({ progress: {}, ...pool }));
  return Object.assign(observation, {
    failedWorkloads: [workload],
    stops: workload.stands === true ? [workload] : [],
    unhealthyNodes: unhealthy === undefined ? [] : [unhealthy],
    updated: observation.context.nodes.filter(({ state }) => state === 'done'),
    progress: progressWith({
      ...pool.progress,
      failedWorkloads: [workload],
      exposed: affected.map(shortHash),
    }),
  });
}
