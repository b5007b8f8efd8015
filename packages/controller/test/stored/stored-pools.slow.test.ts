import { afterEach, describe, expect, it } from '@jest/globals';
import { type InPlacePool, marks, type Pod } from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import { holdOf } from '@gardener-inplace/rollout';
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import {
  goOnFrom,
  isCordoned,
  isRequested,
  landmarks,
  minute,
  nodesOf,
  phaseOf,
  snapshotOf,
  statesOf,
  stopPool,
} from './pool-cluster.js';
import { sampleOf } from './sample.js';
import type { StoredState } from './stored-states.js';

afterEach(stopPool);

const later = (state: StoredState, minutes: number): StoredState => ({
  ...state,
  now: new Date(Date.parse(state.now) + minutes * minute).toISOString(),
});

const poolOf = ({ objects }: StoredState) => objects['InPlacePool metal'] as unknown as InPlacePool;
const podsOf = ({ objects }: StoredState) =>
  Object.values(objects).filter(({ kind }) => kind === 'Pod') as unknown as readonly Pod[];
const planOf = (state: StoredState) =>
  planInPlacePool(snapshotOf(poolOf(state), nodesOf(state), podsOf(state)), state.now);
const recordOf = ({ status }: Pick<InPlacePool, 'status'>) =>
  JSON.parse(status?.record ?? '{}') as Record<string, unknown>;

const releases = ['0.1.0'];

// The host reports in report-without-level have no `agentLevel` and no `heard`.
const courses = [
  ...releases.flatMap((folder) => [
    { folder, course: 'automatic' },
    { folder, course: 'manual' },
  ]),
  { folder: 'report-without-level', course: 'automatic' },
];

describe.each(courses)('$folder: an InPlacePool in the course $course', (stored) => {
  const moments = landmarks(stored.folder, stored.course).filter(({ phases }) =>
    /Selected|Draining|Ready|Updating|Succ/.test(phases),
  );

  it.each(sampleOf(moments, courses.indexOf(stored)))(
    'goes on from $phases, and starts no update twice',
    async ({ state }) => {
      const waiting = nodesOf(state).filter(
        (node) => node.status?.nodeInfo?.osImage === 'v1' && phaseOf(node) !== 'Updating',
      );
      const { observed, finish } = await goOnFrom(state);
      await finish();
      expect(observed.started.toSorted()).toEqual(waiting.map(nameOf));
    },
  );
});

describe.each(releases)('an InPlacePool that %s left half way', (release) => {
  it('lets its canary soak to the end, and takes no second one', async () => {
    const state = statesOf(release, 'soaking').at(-1)!;
    const { observed, nodes, pass, finish } = await goOnFrom(later(state, 50));
    await pass(9 * minute);
    expect(nodes().map(phaseOf)).toEqual(['Idle', 'Candidate', 'Candidate']);
    await finish();
    expect(observed.started).toEqual(['node-2', 'node-3']);
  });

  it('stays stopped by its failed node until that is retried', async () => {
    const { observed, nodes, pool, send, pass, finish } = await goOnFrom(
      statesOf(release, 'failed').at(-1)!,
    );
    await pass(10 * minute);
    expect(nodes().map(phaseOf)).toEqual(['Failed', 'Candidate', 'Candidate']);
    expect(findCondition(pool(), 'Blocked')?.status).toBe('True');
    await send(nodes()[0]!, 'retry-requested');
    await finish();
    expect(observed.started).toEqual(['node-1', 'node-2', 'node-3']);
  });
});

describe.each([
  ...releases.map((folder) => ({ folder, exclusion: 'true' })),
  { folder: 'exclusion-without-annotation', exclusion: 'gardener-inplace' },
])('$folder: an InPlacePool with the label value $exclusion', ({ folder, exclusion }) => {
  const isExcluded = ({ state }: { readonly state: StoredState }): boolean =>
    nodesOf(state).some(
      ({ metadata }) => metadata?.labels?.[marks.excludeFromLoadBalancers] === exclusion,
    );

  it.each(landmarks(folder, 'load-balancers').filter(isExcluded))(
    'under loadBalancerDelay: goes on from $phases, and returns every node to its load balancers',
    async ({ state }) => {
      const { nodes, finish } = await goOnFrom(state);
      await finish();
      expect(JSON.stringify(nodes())).not.toMatch(/load-balancers|drain-not-before/);
    },
  );
});

// The stop in stop-without-versions has no `accused` and no `failedPods`.
describe.each([...releases, 'stop-without-versions'])(
  '%s: an InPlacePool with an active stop',
  (folder) => {
    it('stays stopped although the failing pod is gone, until the failure is accepted', async () => {
      const { observed, pool, accept, pass, finish } = await goOnFrom(
        statesOf(folder, 'verdict').at(-1)!,
      );
      await pass(60 * minute);
      expect(observed.started).toEqual([]);
      expect(findCondition(pool(), 'Blocked')).toMatchObject({
        status: 'True',
        message: expect.stringContaining('default/web'),
      });
      await accept('default/web');
      await finish();
      expect(observed.started.toSorted()).toEqual(['node-2', 'node-3']);
    });
  },
);

describe.each(releases)(
  'an InPlacePool that %s left with a stop on v2 that has lapsed for v3',
  (release) => {
    const soaking = statesOf(release, 'lapsed').at(-1)!;
    const lapsedAt = /"lapsedAt":"[^"]+"/.exec(poolOf(soaking).status!.record!)![0];
    const warning = {
      code: 'WORKLOAD_GONE',
      detail: expect.stringContaining('default/web'),
      nodes: ['node-1'],
    };

    it('opens the record whole, and warns', () => {
      const plan = planOf(soaking);
      expect(recordOf(plan)).toEqual(recordOf(poolOf(soaking)));
      expect(plan.warnings).toMatchObject([warning]);
    });

    it('finishes v3 after the soak, and the stop stays lapsed', async () => {
      const { observed, nodes, pool, now, pass, finish } = await goOnFrom(later(soaking, 57));
      await pass(2 * minute);
      expect(observed.started).toEqual([]);
      await finish();
      expect(observed.started).toEqual(['node-2', 'node-3']);
      expect(pool().status?.record).toContain(lapsedAt);
      expect(planInPlacePool(snapshotOf(pool(), nodes()), now()).warnings).toMatchObject([warning]);
    });

    it.each([
      { target: 'v2', verdict: 'is active again', stands: true },
      { target: 'v4', verdict: 'stays lapsed', stands: false },
    ])('when the target becomes $target, the stop $verdict', async ({ target, stands }) => {
      const { observed, pool, setTarget, pass } = await goOnFrom(soaking);
      setTarget(target);
      await pass(10 * minute);
      expect({
        isLapsed: pool().status?.record?.includes(lapsedAt),
        isBlamed: findCondition(pool(), 'Complete')?.message?.includes('default/web'),
      }).toEqual({ isLapsed: !stands, isBlamed: stands });
      expect(observed.started).toEqual(['node-1']);
    });
  },
);

describe.each(releases)('an InPlacePool that %s left with requests for two nodes', (release) => {
  const moments = landmarks(release, 'requested');

  it('opens the record whole, and reports both requests', () => {
    const { state } = moments.find(({ phases }) => phases === 'Updating,Candidate,Idle')!;
    const plan = planOf(state);
    expect(recordOf(plan)).toEqual(recordOf(poolOf(state)));
    expect(plan.warnings).toMatchObject(
      ['node-1', 'node-2'].map((name) => ({
        code: 'UPDATE_REQUESTED',
        detail: expect.stringContaining('GPU error'),
        nodes: [name],
      })),
    );
  });

  it.each(moments)('goes on from $phases, and carries out each request once', async ({ state }) => {
    const waiting = nodesOf(state).filter(
      (node) => isRequested(node) && phaseOf(node) !== 'Updating',
    );
    const { observed, nodes, finish } = await goOnFrom(state);
    await finish();
    expect(observed.started).toEqual(waiting.map(nameOf));
    expect(nodes().filter(isRequested)).toEqual([]);
  });
});

describe.each(releases)('an InPlacePool that %s left with a canceled drain', (release) => {
  const isHeld = (state: StoredState): boolean =>
    holdOf(nodesOf(state)[0]!, state.now) !== undefined;
  const moments = statesOf(release, 'canceled-drain')
    .filter(isHeld)
    .map((state, index) => ({ index, phases: nodesOf(state).map(phaseOf).join(), state }));

  it('reads the hold of the node that is still cordoned', () => {
    const { state } = moments[0]!;
    const node = nodesOf(state)[0]!;
    expect(isCordoned(node)).toBe(true);
    expect(holdOf(node, state.now)).toEqual({ reason: 'long job', cancelDrain: true });
  });

  it.each(moments)(
    'goes on from state $index, $phases, and updates the held node only after its release',
    async ({ state }) => {
      const { observed, nodes, releaseHold, pass, finish } = await goOnFrom(state);
      await pass(20 * minute);
      expect(observed.started).toEqual(['node-2', 'node-3']);
      expect(nodes().filter(isCordoned)).toEqual([]);
      releaseHold('node-1');
      await finish();
      expect(observed.started).toEqual(['node-2', 'node-3', 'node-1']);
    },
  );
});

describe.each(releases)(
  'an InPlacePool that %s left stopped by one of two pods on its canary',
  (release) => {
    const states = statesOf(release, 'failed-pods');
    const stillFailing = states.findLast((state) =>
      podsOf(state).some((pod) => nameOf(pod) === 'web-node-1'),
    )!;
    const stopped = states.at(-1)!;
    const podNamed = (state: StoredState, name: string): Pod =>
      podsOf(state).find((pod) => nameOf(pod) === name)!;
    const unaffectedPod = podNamed(stopped, 'web-bystander');

    it('opens the record whole, with the failed pod', () => {
      const { progress } = recordOf(planOf(stillFailing));
      expect(progress).toEqual(recordOf(poolOf(stillFailing))['progress']);
      expect(progress).toMatchObject({
        failedWorkloads: [
          { failedPods: [expect.any(String)], bystandersUntil: expect.any(Number) },
        ],
      });
    });

    it('stays stopped although the other pod is ready, and finishes with a fixed version', async () => {
      const { observed, pool, now, setTarget, putPod, pass, finish } = await goOnFrom(stopped);
      await pass(60 * minute);
      expect(observed.started).toEqual([]);
      expect(findCondition(pool(), 'Blocked')).toMatchObject({
        status: 'True',
        message: expect.stringContaining('default/web'),
      });

      setTarget('v3');
      await pass(3 * minute);
      expect(observed.started).toEqual(['node-1']);
      const metadata = {
        ...unaffectedPod.metadata,
        name: 'web-new',
        uid: 'web-new',
        creationTimestamp: now().toISOString(),
      };
      putPod({ ...unaffectedPod, metadata });
      await finish();
      expect(observed.started).toEqual(['node-1', 'node-2', 'node-3']);
    });

    it('finishes once the pod that failed has recovered', async () => {
      const { observed, putPod, finish } = await goOnFrom(stillFailing);
      putPod({ ...podNamed(stillFailing, 'web-node-1'), status: unaffectedPod.status! });
      await finish();
      expect(observed.started).toEqual(['node-2', 'node-3']);
    });
  },
);

describe.each(releases)(
  'an InPlacePool that %s left with a workload that was broken before the rollout',
  (release) => {
    const soaking = statesOf(release, 'broken-before').at(-1)!;

    it('opens the record whole, with the number of healthy pods', () => {
      const record = recordOf(planOf(soaking));
      expect(record).toEqual(recordOf(poolOf(soaking)));
      expect(record).toMatchObject({
        progress: { broken: ['default/cache fails 1', 'default/cache unready 1'] },
      });
    });

    it('finishes although that workload fails on the canary too', async () => {
      const failingPod = podsOf(soaking).find((pod) => nameOf(pod) === 'cache-node-2')!;
      const { observed, putPod, finish } = await goOnFrom(later(soaking, 50));
      putPod({ ...failingPod, spec: { nodeName: 'node-1' } });
      await finish();
      expect(observed.started).toEqual(['node-2', 'node-3']);
    });
  },
);

describe.each(releases)(
  'an InPlacePool that %s left with deprecated keys in its policy',
  (release) => {
    const failed = statesOf(release, 'older-names').at(-1)!;

    it('has spent its failureBudget', () => {
      expect(planOf(failed).poolStatus.blocker?.code).toBe('FAILURE_BUDGET_SPENT');
    });

    it('finishes once its failed node is retried', async () => {
      const { observed, nodes, send, finish } = await goOnFrom(failed);
      await send(nodes()[0]!, 'retry-requested');
      await finish();
      expect(observed.started).toEqual(['node-1', 'node-2', 'node-3']);
    });
  },
);
