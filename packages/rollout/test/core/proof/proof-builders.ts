// Builds the facts of a proof, so that a row of a table states only what it is about.
import type { Pod } from '@gardener-inplace/api';
import type { Finding } from '../../../src/core/observe/workload-health.js';
import { observe } from '../../../src/core/observation.js';
import type { ProofFacts } from '../../../src/core/proof/state.js';
import type { FailedWorkload } from '../../../src/core/record/failed-workload.js';
import type { Track } from '../../../src/core/record/track.js';
import {
  member,
  minutesAgo,
  poolContext,
  type PoolTraits,
  progressWith,
} from '../start-builders.js';

export interface Situation extends PoolTraits {
  /** What was observed. By default, every node is tracked and healthy. */
  readonly observed?: Partial<ProofFacts>;
}

/** By default, the policy asks for one canary and a soak of ten minutes, and `a` is that canary. */
export function proofFacts({ observed, progress, ...pool }: Situation): ProofFacts {
  const stored = progressWith({ canaries: ['a'], ...progress });
  const context = poolContext({ policy: { canary: 1, soak: '10m' }, progress: stored, ...pool });
  const { workloadHealth, roles } = observe(context);

  const track = (name: string): Track => ({
    name,
    uid: name,
    startedAt: minutesAgo(60),
    state: 'back',
  });

  return {
    context,
    progress: stored,
    workloadHealth,
    roles,
    tracks: new Map(context.nodes.map(({ name }) => [name, track(name)])),
    unreleasedSlots: new Map(),
    updated: context.nodes.filter(({ state }) => state === 'done'),
    findings: [],
    unhealthyNodes: [],
    failedWorkloads: [],
    stops: [],
    harms: stored.harms,
    allowsOnlyFixes: false,
    ...observed,
  };
}

export const canary = member('a', 'done');

export const soaked = { soakingSince: minutesAgo(20), soakedAt: minutesAgo(10) };

/** The canary has a problem. Without a pod, the problem is the node's own. */
export const canaryProblem = (stage: Finding['stage'], pod?: Pod): Partial<ProofFacts> => ({
  findings: [{ node: canary, stage, cause: 'it is broken', wasHealthy: true, ...(pod && { pod }) }],
});

/** The workload of the builders' pods blocks the version. */
export const stop: FailedWorkload = {
  kind: 'workload',
  name: 'shop/web',
  lastingName: 'shop/web',
  witness: 'web',
  trouble: 'fails',
  nodes: ['a'],
  seen: 'it crashed',
  seenAt: minutesAgo(30),
  stands: true,
};
