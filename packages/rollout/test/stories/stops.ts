// Each kind of stop, as an automatic pool and `roll` report it. A difference between them needs a
// row in differences.json.
import { holdPatch, type PoolPolicy } from '../../src/index.js';
import { app, becomes, crashing, daemon, land } from '../core/health/workloads.js';
import { first, fourth, gpus, notReady, type Rollout, second } from './world.js';

/**
 * Something happens, and then the pool reports the reason of each node, and the code for which it
 * needs a user. `roll` has then either stopped, which makes it exit with 1, or waits.
 */
type Step = readonly [
  happens: (pool: Rollout) => unknown,
  report: string,
  roll: 'stopped' | 'waits',
  byDifference?: Differences,
];

type Differences = Readonly<Record<string, string>>;

export interface Stop {
  readonly title: string;
  readonly policy: PoolPolicy;
  readonly steps: readonly Step[];
  /** After this, the rollout must finish. */
  readonly remedy: (pool: Rollout) => unknown;
}

const withCanary = { canary: 1, soak: '10m' };
const minutesPass = (minutes: number) => (pool: Rollout) => pool.run(minutes);

function updateFails(pool: Rollout): void {
  pool.after(0);
  pool.fail(first).after(0);
}

const retries = (pool: Rollout): unknown => pool.retry(first);
const losesGpus = (pool: Rollout): unknown => pool.update(first, gpus('0'));
const regainsGpus = (pool: Rollout): unknown => pool.change(first, gpus('8'));

function applicationCrashes(pool: Rollout): void {
  pool.pods = [app('web', first), app('web', fourth)];
  land(pool.release(first), app('web', first, crashing)).after(0);
}

const applicationRuns = (pool: Rollout): unknown => land(pool, app('web', first));

function daemonCrashes(pool: Rollout): void {
  pool.pods = [daemon(first), daemon(fourth)];
  pool.after(0);
  pool.minute += 10;
  becomes(pool, daemon(first, crashing));
  pool.succeed(first).after(0);
}

/** The first node takes the fix, and the application then runs on it. */
function takesFix(pool: Rollout): void {
  pool.run(2).update(first);
  applicationRuns(pool);
}

const closedBudget = {
  metadata: { name: 'web', namespace: 'apps', generation: 1 },
  spec: { selector: {}, minAvailable: 2 },
  status: {
    observedGeneration: 1,
    expectedPods: 3,
    currentHealthy: 1,
    desiredHealthy: 2,
    disruptionsAllowed: 0,
  },
};

/** A workload has stopped the pool for a quarter of an hour. */
const stoppedByApplication: Step = [
  (pool) => {
    applicationCrashes(pool);
    pool.run(16);
  },
  'CANARY_UNHEALTHY CANARY_UNHEALTHY CANARY_UNHEALTHY CANARY_UNHEALTHY, needs CANARY_UNHEALTHY',
  'stopped',
];

export const stops: readonly Stop[] = [
  {
    title: 'the update of the canary fails',
    policy: withCanary,
    steps: [
      [
        updateFails,
        'FAILED CANARY_FAILED CANARY_FAILED CANARY_FAILED, needs CANARY_FAILED',
        'stopped',
      ],
    ],
    remedy: retries,
  },
  {
    title: 'a failed update uses up maxUnavailable',
    policy: {},
    steps: [
      [
        updateFails,
        'FAILED NO_FREE_SLOT NO_FREE_SLOT NO_FREE_SLOT, needs FAILED',
        'stopped',
        { codes: 'FAILED NODES_FAILED NODES_FAILED NODES_FAILED, needs FAILED' },
      ],
    ],
    remedy: retries,
  },
  {
    title: 'a failed update reaches stopAfterFailures',
    policy: { stopAfterFailures: 1 },
    steps: [
      [
        updateFails,
        'FAILED TOO_MANY_FAILURES TOO_MANY_FAILURES TOO_MANY_FAILURES, needs TOO_MANY_FAILURES',
        'stopped',
      ],
    ],
    remedy: retries,
  },
  {
    title: 'the canary never reports a result',
    policy: withCanary,
    steps: [
      [
        minutesPass(150),
        'FAILED CANARY_FAILED CANARY_FAILED CANARY_FAILED, needs CANARY_FAILED',
        'stopped',
        { deadline: 'OVERDUE CANARY_FAILED CANARY_FAILED CANARY_FAILED, needs CANARY_FAILED' },
      ],
    ],
    remedy: (pool) => pool.succeed(first),
  },
  {
    title: 'the canary loses its GPUs',
    policy: withCanary,
    steps: [
      [losesGpus, 'STARTING STARTING STARTING STARTING', 'waits'],
      [minutesPass(6), 'NODE_WORSE CANARY_UNHEALTHY CANARY_UNHEALTHY CANARY_UNHEALTHY', 'waits'],
      [
        minutesPass(30),
        'NODE_WORSE CANARY_FAILED CANARY_FAILED CANARY_FAILED, needs CANARY_FAILED',
        'stopped',
      ],
    ],
    remedy: regainsGpus,
  },
  {
    title: 'a node loses its GPUs in a pool without a canary',
    policy: {},
    steps: [
      [losesGpus, 'STARTING STARTING STARTING STARTING', 'waits'],
      [
        minutesPass(36),
        'NODE_WORSE NO_FREE_SLOT NO_FREE_SLOT NO_FREE_SLOT, needs NODE_WORSE',
        'stopped',
      ],
    ],
    remedy: regainsGpus,
  },
  {
    title: 'the canary goes down during its soak',
    policy: withCanary,
    steps: [
      [(pool) => pool.update(first), 'DONE SOAKING SOAKING SOAKING', 'waits'],
      [
        (pool) => pool.change(first, notReady).run(6),
        'NODE_WORSE CANARY_UNHEALTHY CANARY_UNHEALTHY CANARY_UNHEALTHY',
        'waits',
      ],
    ],
    remedy: (pool) =>
      pool.change(first, { status: { conditions: [{ type: 'Ready', status: 'True' }] } }),
  },
  {
    title: 'the Node of a healthy canary is deleted during its soak',
    policy: withCanary,
    steps: [
      [(pool) => pool.update(first), 'DONE SOAKING SOAKING SOAKING', 'waits'],
      [
        (pool) => pool.removeNode(first),
        'NODE_LOST CANARY_UNHEALTHY CANARY_UNHEALTHY CANARY_UNHEALTHY',
        'waits',
        { deletedCanary: 'UPDATING CANARY_UPDATING CANARY_UPDATING' },
      ],
    ],
    remedy: (pool) => pool.remove(first).setAside(first, { as: 'gone' }),
  },
  {
    title: 'an application crashes on the canary',
    policy: withCanary,
    steps: [
      [applicationCrashes, 'DONE SOAKING SOAKING SOAKING', 'waits'],
      [
        minutesPass(6),
        'CANARY_UNHEALTHY CANARY_UNHEALTHY CANARY_UNHEALTHY CANARY_UNHEALTHY',
        'waits',
      ],
      [minutesPass(12), stoppedByApplication[1], 'stopped'],
      [applicationRuns, stoppedByApplication[1], 'waits'],
    ],
    remedy: minutesPass(2),
  },
  {
    title: 'an application crashes in a pool without a canary',
    policy: {},
    steps: [
      [applicationCrashes, 'DONE PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING', 'waits'],
      [
        minutesPass(16),
        'PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        'stopped',
      ],
    ],
    remedy: (pool) => takesFix(pool.newVersion()),
  },
  {
    title: 'a DaemonSet pod crashes in a pool without a canary',
    policy: {},
    steps: [
      [daemonCrashes, 'STARTING PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING', 'waits'],
      [
        minutesPass(16),
        'NODE_WORSE PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        'stopped',
      ],
      [
        minutesPass(20),
        'NODE_WORSE PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs NODE_WORSE',
        'stopped',
      ],
    ],
    remedy: (pool) => becomes(pool, daemon(first)),
  },
  {
    title: 'a hold blocks the fix',
    policy: withCanary,
    steps: [
      stoppedByApplication,
      [
        (pool) => pool.change(first, holdPatch({})).newVersion(),
        'HELD PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING',
        'waits',
      ],
      [
        minutesPass(12),
        'HELD PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        'stopped',
      ],
    ],
    remedy: (pool) => takesFix(pool.change(first, holdPatch(undefined))),
  },
  {
    title: 'a cordon blocks the fix',
    policy: withCanary,
    steps: [
      stoppedByApplication,
      [
        (pool) =>
          pool
            .change(first, { spec: { unschedulable: true } })
            .newVersion()
            .run(14),
        'FOREIGN_CORDON PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        'stopped',
        {
          codes:
            'OUT_OF_SERVICE PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        },
      ],
    ],
    remedy: (pool) => takesFix(pool.change(first, { spec: { unschedulable: null } })),
  },
  {
    title: "the crashing pod's PodDisruptionBudget blocks the fix",
    policy: withCanary,
    steps: [
      stoppedByApplication,
      [
        (pool) => {
          pool.budgets = [closedBudget];
          pool.evictions = {};
          pool.newVersion().run(70);
        },
        'BUDGET_USED_UP CANARY_UNHEALTHY CANARY_UNHEALTHY QUEUED, needs BUDGET_USED_UP',
        'waits',
      ],
    ],
    remedy: (pool) => {
      pool.budgets = [];
      takesFix(pool);
    },
  },
  {
    title: 'the fix waits for the maintenance window',
    policy: { ...withCanary, window: '11:00-12:40', timeZone: 'UTC' },
    steps: [
      stoppedByApplication,
      [
        (pool) => pool.run(20).newVersion().run(20),
        'PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        'waits',
      ],
    ],
    remedy: (pool) => {
      pool.policy = withCanary;
      takesFix(pool);
    },
  },
  {
    title: 'the canary on which an application crashed is deleted',
    policy: withCanary,
    steps: [
      stoppedByApplication,
      [
        (pool) => {
          pool.scaleDown(first).setAside(first, { as: 'gone' });
          pool.pods = [];
        },
        'PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        'stopped',
      ],
      [
        (pool) => pool.newVersion(),
        'UPDATING PODS_NOT_STARTING PODS_NOT_STARTING',
        'stopped',
        {
          unnoticedFix:
            'PODS_NOT_STARTING PODS_NOT_STARTING PODS_NOT_STARTING, needs PODS_NOT_STARTING',
        },
      ],
    ],
    remedy: (pool) => {
      pool.setAside('apps/web', { as: 'accepted' });
      pool.update(second);
    },
  },
];
