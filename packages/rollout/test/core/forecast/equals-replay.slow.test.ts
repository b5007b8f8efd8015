import { marks, type PodDisruptionBudget } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import fc from 'fast-check';
import { planRollout } from '../../../src/drivers/machines/forecast.js';
import { viewPool } from '../../../src/drivers/machines/view.js';
import type { PoolPolicy, PoolSnapshot, RolloutForecast } from '../../../src/index.js';
import { pod, poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';
import { replay } from './replay.js';

const sometimes = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.oneof(fc.constant(undefined), fc.constant(undefined), value);
const oneOf = <const T extends unknown[]>(...values: T): fc.Arbitrary<T[number] | undefined> =>
  sometimes(fc.constantFrom(...values));

const policies = fc
  .record({
    maxUnavailable: oneOf(1, 2, 3, '50%'),
    order: oneOf('oldest', 'zone-by-zone', 'zone-balanced', 'fewest-pods'),
    canary: oneOf(1, 2),
    soak: oneOf('25m'),
    pauseBetweenWaves: oneOf('7m'),
    waitForPods: oneOf(true),
    window: oneOf({ start: '12:00', end: '12:45' }, { start: '13:00', end: '15:00' }),
    stopAfterFailures: oneOf(1, 2),
    failureBudget: oneOf(0, '30%'),
    waitMinReadySeconds: oneOf(true),
    skipForeignCordons: oneOf(true, false),
    manualMaximumParallel: oneOf(1),
    podHoldTimeout: oneOf('910s'),
  })
  .map((policy) => JSON.parse(JSON.stringify(policy)) as PoolPolicy);

/** What happens to the pool before the forecast. `pick` chooses the node. */
const events = fc.record({
  kind: fc.constantFrom(
    'settle',
    'settle',
    'succeed',
    'succeed',
    'fail',
    'join',
    'hold',
    'long hold',
    'cordon',
    'not ready',
    'select',
    'pause',
    'new template',
    'rollback',
    'updated node down',
  ),
  pick: fc.nat(11),
});

const scenes = fc.record({
  pool: fc.record({
    nodes: fc.integer({ min: 3, max: 10 }),
    zones: fc.integer({ min: 1, max: 3 }),
    maxUnavailable: fc.constantFrom(0, 1, 2, '50%'),
    maxSurge: fc.constantFrom(0, 0, 1, 2),
    orchestrationType: fc.constantFrom(
      'Auto' as const,
      'Auto' as const,
      'Auto' as const,
      'Auto' as const,
      'Manual' as const,
    ),
  }),
  minReadySeconds: oneOf(180),
  /** How many evictions each disruption budget allows, and the nodes of its pods. */
  workloads: fc.array(
    fc.record({
      allowed: fc.constantFrom(1, 1, 2),
      on: fc.uniqueArray(fc.nat(9), { minLength: 3, maxLength: 6 }),
    }),
    {
      maxLength: 2,
    },
  ),
  markedPodOn: sometimes(fc.nat(2)),
  /** Nodes with a pod that takes so many minutes to stop. */
  slowPods: fc.array(fc.tuple(fc.nat(5), fc.constantFrom(20, 115)), { maxLength: 3 }),
  policy: policies,
  events: fc.array(events, { maxLength: 6 }),
});
type Scene = typeof scenes extends fc.Arbitrary<infer T> ? T : never;

const nodeName = (index: number): string => `node-${String(index + 1).padStart(2, '0')}`;

/** A replay replaces no evicted pod, so a pod with a controller would be missed after its drain. */
const lonePod: typeof pod = (name, on, more) =>
  pod(name, on, { ...more, metadata: { ...more?.metadata, ownerReferences: [] } });

function snapshotOf({ pool, workloads, markedPodOn, slowPods }: Scene): PoolSnapshot {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] } as const;
  const pods = workloads.flatMap(({ on }, app) =>
    on.map((index) =>
      lonePod(`app-${app}-${index}`, nodeName(index), {
        metadata: { labels: { app: `app-${app}` } },
        status,
      }),
    ),
  );
  const budgets = workloads.map(({ allowed, on: { length } }, app): PodDisruptionBudget => ({
    metadata: { name: `app-${app}`, namespace: 'default', generation: 1 },
    spec: { selector: { matchLabels: { app: `app-${app}` } } },
    status: {
      observedGeneration: 1,
      expectedPods: length,
      currentHealthy: length,
      desiredHealthy: length - allowed,
      disruptionsAllowed: allowed,
    },
  }));
  const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' };
  const marked =
    markedPodOn === undefined
      ? []
      : [lonePod('job', nodeName(markedPodOn), { metadata: { annotations }, status })];
  const slow = slowPods.map(([on, minutes], index) =>
    lonePod(`slow-${index}`, nodeName(on), {
      spec: { terminationGracePeriodSeconds: 60 * minutes },
      status,
    }),
  );
  return { ...poolBeforeUpdate(pool), pods: [...pods, ...marked, ...slow], budgets };
}

const notReady = { status: { conditions: [{ type: 'Ready', status: 'False' }] } };

function happen(pool: PoolDriver, { kind, pick }: Scene['events'][number]): void {
  const inPhase = (...phases: string[]): string | undefined => {
    const names = Object.entries(pool.phases()).flatMap(([name, phase]) =>
      phases.includes(phase) ? name : [],
    );
    return names[pick % names.length];
  };
  const patch = (change: object): void =>
    pool.patchNode(inPhase('Idle', 'Candidate') ?? '', change);
  const hold = (until: string): void =>
    patch({
      metadata: { annotations: { 'inplace.gardener.cloud/hold': JSON.stringify({ until }) } },
    });
  const updating = inPhase('Ready');
  pool.pass(1);
  if (kind === 'settle') pool.settle();
  if (kind === 'new template') pool.useClass('metal-v3');
  if (kind === 'rollback') pool.patchDeployment({ spec: { rollbackTo: { revision: 0 } } });
  if (kind === 'updated node down') pool.patchNode(inPhase('Idle') ?? '', notReady);
  if (kind === 'join') pool.provideNodes();
  if ((kind === 'succeed' || kind === 'fail') && updating !== undefined) {
    pool.report(updating, kind === 'fail' ? 'failed' : 'successful');
  }
  if (kind === 'hold') hold('2026-11-30T12:23:20Z');
  if (kind === 'long hold') hold('2026-12-24T00:00:00Z');
  if (kind === 'cordon') patch({ spec: { unschedulable: true } });
  if (kind === 'not ready') patch(notReady);
  if (kind === 'select') {
    pool.patchNode(inPhase('Candidate') ?? '', {
      metadata: { labels: { [marks.selected]: 'true' } },
    });
  }
  if (kind === 'pause' && pick < 4) pool.patchDeployment({ spec: { paused: true } });
}

/**
 * For one plan after a change, nodes that are candidates already go before those that are about to
 * be. The forecast treats them alike.
 */
function isBecomingCandidate(pool: PoolDriver): boolean {
  const phases = viewPool(pool.world.snapshot()).members.flatMap(({ node, isUpdated, phase }) =>
    node === undefined || isUpdated ? [] : phase,
  );
  return phases.includes('Idle') && (phases.includes('Candidate') || phases.includes('Selected'));
}

/** Without the reasons, and without the order within a wave. */
const essence = ({ waves, nodes, endsAt, isComplete, limit, bands }: RolloutForecast) => ({
  waves: waves.map(
    ({ afterMinutes, nodes: names }) => `${afterMinutes}: ${names.toSorted().join(' ')}`,
  ),
  nodes: nodes
    .map(({ name, outcome, isCanary, phases }) =>
      [name, outcome, isCanary, phases[0]?.from].join(' '),
    )
    .sort(),
  bands: bands.map(({ kind, from, to }) => `${kind} ${from} ${to}`),
  endsAt,
  isComplete,
  limit,
});

/** Where the replay names these, the forecast may name what else keeps the node from starting. */
const passing = ['OTHER_ZONE_FIRST', 'PAUSED', 'START'];

function compare(scene: Scene, snapshot: PoolSnapshot): void {
  const pool = drive(snapshot, scene.policy);
  for (const { metadata } of pool.world.snapshot().deployments) {
    pool.patchDeployment({ spec: { minReadySeconds: scene.minReadySeconds } }, metadata?.name);
  }
  for (const event of scene.events) happen(pool, event);
  fc.pre(!isBecomingCandidate(pool));
  const given = [
    pool.world.snapshot(),
    scene.policy,
    { now: pool.now(), minutesPerNode: 10 },
  ] as const;
  const forecast = planRollout(...given);
  const replayed = replay(...given);
  expect(essence(forecast)).toEqual(essence(replayed));
  const codes = new Map(forecast.nodes.map(({ name, blocker }) => [name, blocker?.code]));
  const decisive = replayed.nodes.filter(({ blocker }) => !passing.includes(blocker?.code ?? ''));
  expect(decisive.map(({ name }) => codes.get(name))).toEqual(
    decisive.map(({ blocker }) => blocker?.code),
  );
}

it.each([1, 2, 3, 4])(
  'the forecast with Machines equals a replay of planPool (seed %i)',
  (seed) => {
    fc.assert(
      fc.property(scenes, (scene) => compare(scene, snapshotOf(scene))),
      { numRuns: 25, seed, unbiased: true },
    );
  },
);

// Without budgets: the replay checks each node against the unavailable nodes, but not against the
// unavailable and the closed nodes together.
it('so it does with marked jobs', () => {
  const fields = {
    metadata: { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } },
    spec: { restartPolicy: 'Never' },
  };
  fc.assert(
    fc.property(scenes, fc.uniqueArray(fc.nat(9), { minLength: 2 }), (scene, on) => {
      const { pods = [], ...snapshot } = snapshotOf({ ...scene, workloads: [] });
      const jobs = on.map((index) => lonePod(`batch-${index}`, nodeName(index), fields));
      compare(
        { ...scene, policy: { ...scene.policy, podHoldTimeout: '910s' } },
        { ...snapshot, pods: [...pods, ...jobs] },
      );
    }),
    { numRuns: 25, seed: 1, unbiased: true },
  );
});
