import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { explain, planConductor, type PoolPolicy } from '../../../src/index.js';
import { forecastConductor } from '../../../src/drivers/conductor/forecast.js';
import { planRollout } from '../../../src/drivers/machines/forecast.js';
import { ownedBy } from '../../support/builders.js';
import { candidate, ManualPool, selections } from '../../support/manual-pool.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { askedUntil, drive } from '../../support/pool-driver.js';

/** Both planners begin their rollout at this time. */
export const begun = '2026-11-30T12:00:00.000Z';

export interface Workloads {
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly volumes?: readonly object[];
}

/** A member of the store, with the claim `data-store-INDEX`. */
export const member = (
  index: number,
  nodeName = 'node-01',
  metadata: Pod['metadata'] = {},
): Pod => ({
  metadata: {
    name: `store-${index}`,
    namespace: 'db',
    uid: `store-${index}`,
    labels: { app: 'store' },
    ...ownedBy('StatefulSet', 'store'),
    ...metadata,
  },
  spec: {
    nodeName,
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: `data-store-${index}` } }],
  },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

export const volume = (
  claim: string,
  values = ['node-01'],
  key = 'kubernetes.io/hostname',
): object => ({
  spec: {
    claimRef: { namespace: 'db', name: claim },
    nodeAffinity: {
      required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values }] }] },
    },
  },
});

interface BudgetFacts {
  /** How many of its six pods may be unavailable. */
  readonly most: number;
  readonly missing?: number;
  readonly name?: string;
  readonly created?: string;
  readonly closed?: string;
}

export const budget = ({
  most,
  missing = 0,
  name = 'store',
  created = '2026-01-01T00:00:00Z',
  closed,
}: BudgetFacts): PodDisruptionBudget => ({
  metadata: { name, namespace: 'db', generation: 1, creationTimestamp: created },
  spec: { selector: { matchLabels: { app: 'store' } }, maxUnavailable: most },
  status: {
    observedGeneration: 1,
    expectedPods: 6,
    currentHealthy: 6 - missing,
    desiredHealthy: 6 - most,
    disruptionsAllowed: Math.max(0, most - missing),
    conditions:
      closed === undefined
        ? []
        : [{ type: 'DisruptionAllowed', status: 'False', lastTransitionTime: closed }],
  },
});

/** What a planner makes of a pool whose only node is `node-01`. */
interface PlannerOutcome {
  readonly starts: boolean;
  readonly detail: string;
  /** Whether the forecast ends with the node updated. */
  readonly isForecast: boolean;
}

const later = '2026-11-30T13:00:00.000Z';

/** The rollout began an hour ago, but the node was held until now. */
function byController(workloads: Workloads, policy: PoolPolicy = {}): PlannerOutcome {
  const start = drive({ ...poolBeforeUpdate({ nodes: 1 }), blockers: { 'node-01': 'not yet' } });
  start.settle();
  const snapshot = { ...start.world.snapshot(), blockers: {}, ...workloads };
  const pool = drive(snapshot, policy);
  // A node that only gets its turn to be asked is given back by then, with all its pods.
  pool.pass(60);
  pool.settle();
  pool.pass(121);
  const [asked] = askedUntil(pool.world.snapshot(), pool.now()).nodes;
  pool.patchNode('node-01', { metadata: { annotations: asked!.metadata!.annotations } });
  pool.settle();
  return {
    starts: pool.writes.some(({ resource }) => resource.kind === 'Pod'),
    detail: explain(pool.world.snapshot(), policy, pool.now()).nodes[0]!.detail,
    isForecast: planRollout(snapshot, policy, { now: later }).isComplete,
  };
}

function byConductor(workloads: Workloads, policy: PoolPolicy = {}): PlannerOutcome {
  const pool = new ManualPool({ 'node-01': { ...candidate, held: true } });
  pool.apply(planConductor(pool.snapshot(), {}, begun).writes);
  const snapshot = { ...pool.set('node-01', candidate).snapshot(), ...workloads };
  const plan = planConductor(snapshot, policy, later);
  const isForecast = forecastConductor(snapshot, policy, { now: later }).isComplete;
  return {
    starts: selections(plan).length > 0,
    detail: plan.nodes[0]?.blocker?.detail ?? '',
    isForecast,
  };
}

export const planners = [
  ['the controller', byController],
  ['the conductor', byConductor],
] as const;
