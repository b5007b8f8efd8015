import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { checkDrain, checkPolicy, holdPatch, type PoolPolicy } from '../../src/index.js';
import { podsToDrain } from '../../src/drain.js';
import { withdrawalWrites } from '../../src/conductor.js';
import type { Conducted } from '../stories/gardener-pools.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { first, notReady, podOf, ready, type Rollout, second, third } from '../stories/world.js';
import { matrix } from '../support/matrix.js';

const everyKind = Object.keys(kinds) as Kind[];
const draining = everyKind.filter((kind) => kind !== 'selecting conductor');
const denial = 'admission webhook "vms" denied the request: it cannot migrate';

function replica(name: string, node: string = first, spec: object = {}): Pod {
  const app = name.replace(/\d+$/, '');
  const { metadata, ...pod } = podOf('ReplicaSet', app, node, {}, name);
  return { ...pod, metadata: { ...metadata, labels: { app } }, spec: { ...pod.spec, ...spec } };
}

/** It lets one replica of `web` be unavailable. */
const budget = (expectedPods: number, missing = 0) => ({
  metadata: { namespace: 'apps', name: 'web', generation: 1 },
  spec: { selector: { matchLabels: { app: 'web' } } },
  status: {
    observedGeneration: 1,
    expectedPods,
    desiredHealthy: expectedPods - 1,
    currentHealthy: expectedPods - missing,
    disruptionsAllowed: 1 - missing,
  },
});

const closed = {
  ...budget(1),
  status: { ...budget(1).status, desiredHealthy: 1, disruptionsAllowed: 0 },
};

function landed(pool: Rollout, ...given: Parameters<typeof replica>): Pod {
  const pod = replica(...given);
  return { ...pod, metadata: { ...pod.metadata, creationTimestamp: pool.time() } };
}

/** A webhook refuses the pods whose names begin with `vm`. */
const poolOf = (kind: Kind, pods: readonly Pod[], policy: PoolPolicy = {}, size = 1): Rollout =>
  Object.assign(
    kinds[kind](policy, size),
    { pods, refusal: (pod: string) => (pod.startsWith('vm') ? denial : undefined) },
    kind !== 'selecting conductor' && { evictions: {} },
  );

const statesAfter = (pool: Rollout, ...minutes: number[]) =>
  minutes.map((each) => pool.stateAfter(each));
const leave = (pool: Rollout, name: string) =>
  Object.assign(pool, { pods: pool.pods.filter((pod) => nameOf(pod) !== name) });
const spare = (more: Node = {}): Node => ({
  status: { conditions: [ready] },
  ...more,
  metadata: { name: 'spare', ...more.metadata },
});

describe.each(matrix(draining))('%s', (kind, it) => {
  it('asks every pod, quotes a refusal to a reader, and gives the node back with the pod', () => {
    const pool = poolOf(kind, [replica('vm'), replica('web')]);
    pool.after(0);
    const { evictions } = pool;
    expect(Object.assign(pool, { evictions: undefined }).said()).toContain(
      `EVICTION_BLOCKED: pod apps/vm: ${denial}`,
    );
    expect(statesAfter(Object.assign(pool, { evictions }), 120, 1, 29)).toEqual(['away 1', '', '']);
    expect([pool.pods.map(nameOf), pool.said()]).toEqual([['vm'], expect.stringContaining(denial)]);
    expect(pool.stateAfter(1)).toBe('away 1');
  });

  it.each<PoolPolicy>([{}, { onDrainTimeout: 'force' }])(
    'goes on while pods leave, also in a new process, under %j',
    (policy) => {
      const pool = poolOf(
        kind,
        ['vm1', 'vm2', 'vm3'].map((name) => replica(name)),
        policy,
      );
      for (const name of ['vm1', 'vm2', 'vm3']) {
        expect([statesAfter(pool, 0, 110), pool.drained()]).toEqual([['away 1', 'away 1'], []]);
        leave(pool, name).evictions = {};
      }
      pool.update(first);
      expect([
        pool.started,
        pool.report().isComplete,
        pool.node(first).metadata?.annotations?.[marks.drain],
      ]).toEqual([[first], true, undefined]);
    },
  );

  it('waits for a grace period that is longer than the timeout', () => {
    const pool = poolOf(kind, []);
    pool.pods = [
      {
        ...replica('web'),
        metadata: { ...replica('web').metadata, deletionTimestamp: pool.time(300) },
      },
    ];
    expect([statesAfter(pool, 0, 5, 290, 10), pool.pods.length]).toEqual([
      ['away 1', 'away 1', 'away 1', ''],
      1,
    ]);
  });

  it.each<[PoolPolicy, string, number]>([
    [{ drainTimeout: '119m', onDrainTimeout: 'give-back' }, '', 0],
    [{ onDrainTimeout: 'wait' }, 'away 1', 0],
    [{ onDrainTimeout: 'force' }, 'away 1', 1],
    [{ drainTimeout: '2h' }, '', 0],
    [{ drainDespiteImpossibleBudgets: true }, '', 0],
  ])('ends a refused drain as %j says', (policy, state, forced) => {
    const pool = poolOf(kind, [replica('vm')], policy);
    pool.after(0);
    expect([pool.run(121).state(), pool.drained().length]).toEqual([state, forced]);
  });

  it('quotes a refusal anew only if it has another source', () => {
    const pool = poolOf(kind, [replica('vm')]);
    const noted = (refusal: string): string | undefined => {
      Object.assign(pool, { refusal: () => refusal }).after(2);
      return pool.node(first).metadata?.annotations?.[marks.drain];
    };
    expect(['first: at 12:00', 'first: at 12:02', 'second: no'].map(noted)).toEqual(
      ['first: at 12:00', 'first: at 12:00', 'second: no'].map((text) =>
        expect.stringContaining(text),
      ),
    );
  });

  it('announces force', () => {
    const pool = poolOf(kind, [replica('vm')], { onDrainTimeout: 'force' });
    pool.after(0);
    expect(pool.said()).toContain('the pod is deleted after the timeout');
  });

  it('waits twice as long for a job that has landed since the node was given back', () => {
    const job = (name: string): Pod => landed(pool, name, first, { restartPolicy: 'Never' });
    const pool = poolOf(kind, []);
    expect(statesAfter(Object.assign(pool, { pods: [job('vm1')] }), 0, 121)).toEqual([
      'away 1',
      '',
    ]);
    expect(statesAfter(Object.assign(pool, { pods: [job('vm2')] }), 30, 240, 1)).toEqual([
      'away 1',
      'away 1',
      '',
    ]);
  });

  it.each<PoolPolicy>([{}, { drainTimeout: '2h' }])(
    'leaves a single node with a closed budget alone under %j',
    (policy) => {
      const pool = Object.assign(poolOf(kind, [replica('web'), replica('shop')], policy), {
        budgets: [closed],
      });
      expect([
        pool.stateAfter(0),
        Object.assign(pool, { otherNodes: [spare()] }).stateAfter(0),
      ]).toEqual(['', 'away 1']);
    },
  );

  it('skips the nodes behind the same obstacle, and goes on as soon as it has gone', () => {
    const pool = poolOf(kind, [replica('vm1'), replica('vm2', second)], {}, 3);
    expect(statesAfter(pool, 0, 121)).toEqual(['away 1', 'away 3']);
    pool.update(third);
    expect([pool.state(), leave(leave(pool, 'vm1'), 'vm2').stateAfter(0)]).toEqual(['', 'away 1']);
  });

  it.each<[string, (pool: Rollout) => unknown]>([
    [
      'a node joins',
      (pool) => {
        pool.otherNodes = [...pool.otherNodes!, spare()];
      },
    ],
    ['another pod ends', (pool) => leave(pool, 'batch')],
    [
      'a new pod takes the place of another',
      (pool) => {
        leave(pool, 'batch');
        pool.pods = [...pool.pods, landed(pool, 'small', second)];
      },
    ],
    [
      'a taint is lifted',
      (pool) => {
        pool.otherNodes = [spare({ metadata: { name: 'db' } })];
      },
    ],
    [
      'a user asks',
      (pool) => pool.change(first, { metadata: { annotations: { [marks.drainRefused]: null } } }),
    ],
  ])('names a lack of room, and tries again only when %s', (_, change) => {
    const pods = [
      replica('web1'),
      replica('web2'),
      replica('web3', second),
      replica('web4', second),
      replica('batch', second),
    ];
    const pool = Object.assign(poolOf(kind, pods, {}, 2), {
      budgets: [budget(4)],
      otherNodes: [spare({ ...tainted('NoSchedule'), metadata: { name: 'db' } })],
      refusal: (pod: string) => (pod === 'web1' ? undefined : 'no'),
    });
    pool.after(0);
    Object.assign(pool, {
      pods: [...pool.pods, replica('web1', '')],
      budgets: [budget(4, 1)],
    }).after(121);
    expect(pool.said()).toContain('pod apps/web1 has no node yet');
    expect(statesAfter(Object.assign(pool, { pods, budgets: [budget(4)] }), 1, 5000)).toEqual([
      '',
      '',
    ]);
    change(pool);
    expect(pool.stateAfter(0)).toMatch(/^away \d$/);
  });

  it("quotes the scheduler's reason while a drain waits for a replacement", () => {
    const pool = Object.assign(poolOf(kind, [replica('web1'), replica('web2')]), {
      budgets: [budget(2)],
      otherNodes: [spare()],
      refusal: (pod: string) => (pod === 'web1' ? undefined : 'no'),
    });
    pool.after(0);
    const message = '0/2 nodes are available: 1 Insufficient cpu. preemption: no victims.';
    const pending = {
      ...replica('web3', ''),
      status: {
        phase: 'Pending',
        conditions: [{ type: 'PodScheduled', status: 'False', message }],
      },
    };
    Object.assign(pool, { pods: [...pool.pods, pending], budgets: [budget(2, 1)] }).after(1);
    expect(pool.said()).toMatch(
      /web3.*the scheduler says: 0.2 nodes are available: 1 Insufficient cpu;/,
    );
  });

  it('does not begin while a budget waits for a pod that has no node', () => {
    const pool = Object.assign(poolOf(kind, [replica('web1'), replica('web2', '')]), {
      budgets: [budget(2, 1)],
      otherNodes: [spare()],
    });
    expect([pool.stateAfter(0), pool.said()]).toEqual([
      '',
      expect.stringContaining('pod apps/web2 has no node yet'),
    ]);
    expect(
      Object.assign(pool, { pods: [replica('web1'), replica('web2', 'spare')] }).stateAfter(0),
    ).toBe('away 1');
  });

  it('begins beside a queue of jobs, which end by themselves', () => {
    const ownerReferences = [
      { apiVersion: 'batch/v1', kind: 'Job', name: 'web', uid: 'web', controller: true },
    ];
    const pods = [replica('web1'), replica('web2', '')].map((pod) => ({
      ...pod,
      metadata: { ...pod.metadata, ownerReferences },
    }));
    expect(
      Object.assign(poolOf(kind, pods), {
        budgets: [budget(2, 1)],
        otherNodes: [spare()],
      }).stateAfter(0),
    ).toBe('away 1');
  });

  it("keeps a webhook's words after it has given the node back, also if a budget is closed", () => {
    const pool = Object.assign(poolOf(kind, [replica('web')]), {
      budgets: [closed],
      otherNodes: [spare()],
      refusal: () => denial,
    });
    expect([statesAfter(pool, 0, 121), pool.said()]).toEqual([
      ['away 1', ''],
      expect.stringContaining(denial),
    ]);
  });

  it('overrides no budget whose other node was lost during the drain', () => {
    const pool = poolOf(kind, [replica('web1'), replica('web2')], {
      drainDespiteImpossibleBudgets: true,
    });
    Object.assign(pool, { budgets: [budget(3)], otherNodes: [spare()], refusal: () => 'no' }).after(
      0,
    );
    Object.assign(pool, { budgets: [budget(3, 1)] }).after(1);
    expect([
      statesAfter(Object.assign(pool, { otherNodes: [] }), 5, 113, 5),
      pool.pods.length,
    ]).toEqual([['away 1', 'away 1', ''], 2]);
  });

  it('spares tied pods under a configured timeout if their budget opens a little during the drain', () => {
    const pods = ['web1', 'web2'].map((name) =>
      replica(name, first, { volumes: [{ name, persistentVolumeClaim: { claimName: name } }] }),
    );
    const required = {
      nodeSelectorTerms: [
        { matchFields: [{ key: 'metadata.name', operator: 'In', values: [first] }] },
      ],
    };
    const volumes = pods.map((pod) => ({
      spec: { claimRef: { namespace: 'apps', name: nameOf(pod) }, nodeAffinity: { required } },
    }));
    const pool = Object.assign(poolOf(kind, pods, { drainTimeout: '30m' }), {
      volumes,
      otherNodes: [spare()],
      refusal: () => 'no',
    });
    statesAfter(Object.assign(pool, { budgets: [closed] }), 0, 2);
    expect([
      statesAfter(Object.assign(pool, { budgets: [budget(3)] }), 3, 26),
      pool.pods.length,
    ]).toEqual([['away 1', ''], 2]);
  });

  it('overrides no budget beside a pod whose refusal is out of date', () => {
    const pool = poolOf(kind, [replica('web'), replica('vm')], {
      drainDespiteImpossibleBudgets: ['apps/web'],
    });
    Object.assign(pool, { budgets: [closed], refusal: () => denial });
    expect([statesAfter(pool, 0, 119.5, 2), pool.pods.length]).toEqual([
      ['away 1', 'away 1', ''],
      2,
    ]);
  });
});

it.each(draining.filter((kind) => !kind.startsWith('manual')))(
  '%s gives a node back two hours after its window, despite progress',
  (kind) => {
    const pool = poolOf(kind, [replica('vm1'), replica('vm2')], {
      window: { start: '12:00', end: '13:00' },
    });
    statesAfter(pool, 0, 100);
    expect(statesAfter(leave(pool, 'vm1'), 0, 80, 1, 1260)).toEqual([
      'away 1',
      'away 1',
      '',
      'away 1',
    ]);
  },
);

const requiring = (operator: string, value: string) => ({
  affinity: {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'gpus', operator, values: [value] }] }],
      },
    },
  },
});
const tainted = (effect: 'NoSchedule' | 'PreferNoSchedule'): Node => ({
  spec: { taints: [{ key: 'db', effect }] },
});
const eightGpus = { metadata: { labels: { gpus: '8' } } };

describe.each<[string, Node | undefined, object, boolean]>([
  ['there is no other node', undefined, {}, false],
  ['there is one', {}, {}, true],
  ['it is cordoned', { spec: { unschedulable: true } }, {}, false],
  ['it is tainted', tainted('NoSchedule'), {}, false],
  [
    'its taint is tolerated',
    tainted('NoSchedule'),
    { tolerations: [{ key: 'db', operator: 'Exists' }] },
    true,
  ],
  ['its taint is a preference', tainted('PreferNoSchedule'), {}, true],
  ['it is not selected', eightGpus, { nodeSelector: { gpus: '4' } }, false],
  ['it is selected', eightGpus, { nodeSelector: { gpus: '8' } }, true],
  ['it misses the affinity', eightGpus, requiring('NotIn', '8'), false],
  ['it meets the affinity', eightGpus, requiring('Gt', '4'), true],
  [
    'the pods may return despite the cordon',
    undefined,
    { tolerations: [{ operator: 'Exists' }] },
    true,
  ],
  ['the pods end by themselves', undefined, { restartPolicy: 'Never' }, true],
])('a budget needs a replacement on another node, and %s', (_, other, spec, begins) => {
  const objects = {
    pods: [replica('web1', first, spec), replica('web2', first, spec)],
    budgets: [budget(2)],
    otherNodes: other ? [spare(other)] : [],
  };

  it.each(everyKind)(`%s ${begins ? 'begins' : 'does not begin'}`, (kind) => {
    expect(Object.assign(poolOf(kind, []), objects).stateAfter(0)).toBe(begins ? 'away 1' : '');
  });

  it('the drain check agrees', () => {
    const risks = checkDrain(
      { ...objects, nodes: [{ metadata: { name: first } }, ...objects.otherNodes] },
      { nodeNames: [first] },
    );
    expect(risks.every(({ effect }) => effect !== 'blocks')).toBe(begins);
  });
});

it.each(everyKind)('%s does not take away two nodes of which one needs the other', (kind) => {
  const pool = poolOf(
    kind,
    [replica('web1', second), replica('web2', second)],
    { maxUnavailable: 2 },
    2,
  );
  pool.refusal = () => 'no';
  pool.budgets = [budget(2)];
  while (pool.state() === '') pool.step();
  expect(pool.state()).toBe('away 1');
});

describe('drainPodSelector', () => {
  const pods = [replica('web1'), replica('web2'), replica('shop')];

  it.each<[Kind, string, string[]]>([
    ['InPlacePool', 'none', ['web1', 'web2', 'shop']],
    ['manual InPlacePool', 'app=shop', ['web1', 'web2']],
    ['planNodes', 'app!=web', ['web1', 'web2']],
  ])('lets %s update a single node with %s', (kind, drainPodSelector, left) => {
    const pool = Object.assign(poolOf(kind, pods, { drainPodSelector }), { budgets: [budget(2)] });
    pool.update(first);
    expect([pool.report().isComplete, pool.pods.map(nameOf)]).toEqual([true, left]);
    const risks = checkDrain(pool, { nodeNames: [first], policy: { drainPodSelector } });
    expect(risks.filter(({ effect }) => effect === 'blocks')).toEqual([]);
  });

  it.each<Kind>(['Machines', 'conductor'])('is refused by %s', (kind) => {
    expect(() => poolOf(kind, pods, { drainPodSelector: 'none' }).step()).toThrow('GEP-0031');
  });

  it.each([
    ['app', 3],
    ['!app', 0],
    ['app == web', 2],
    ['app in (shop, db),!example.com/pinned', 1],
    ['app notin (shop),tier!=', 2],
  ])('%s selects %d pods', (text, count) =>
    expect(podsToDrain(pods, undefined, text)).toHaveLength(count),
  );

  it.each(['', ' ', 'app=web,', 'app in (a', 'app: web', 'a=b=c', 'all', { app: 'web' }])(
    '%j is invalid',
    (drainPodSelector) => {
      expect(checkPolicy({ drainPodSelector })).toMatchObject({
        errors: [{ field: 'drainPodSelector' }],
      });
    },
  );
});

describe('a conductor in the middle of its drain', () => {
  function stuck(): Conducted {
    const pool = poolOf('conductor', [replica('vm')]) as Conducted;
    expect([pool.stateAfter(0), pool.drained()]).toEqual(['away 1', []]);
    return pool;
  }

  it.each<[string, (pool: Conducted) => unknown]>([
    ['it stops', (pool) => pool.send(withdrawalWrites(pool.snapshot()))],
    ['the node is held', (pool) => pool.change(first, holdPatch({})).after(0)],
    ['the node stays unreachable', (pool) => pool.change(first, notReady).after(121)],
    [
      'the change is reverted',
      (pool) => pool.change(first, { metadata: { labels: { [marks.candidate]: null } } }).after(0),
    ],
    [
      'the node leaves the pool',
      (pool) => pool.change(first, { metadata: { labels: pool.labels('cpu') } }).after(0),
    ],
  ])('gives the node back if %s', (_, happens) => {
    const pool = stuck();
    happens(pool);
    const annotations = pool.node(first).metadata?.annotations ?? {};
    expect([pool.state(), annotations[marks.cordonOwner], annotations[marks.drain]]).toEqual([
      '',
      undefined,
      undefined,
    ]);
  });

  it('continues hours after a crash, and does not take back what it has handed over', () => {
    const pool = Object.assign(stuck(), { evictions: {}, refusal: () => undefined });
    pool.after(300);
    expect([
      pool.started,
      pool.drained(),
      pool.plan().state,
      withdrawalWrites(pool.snapshot()),
    ]).toEqual([[first], [first], 'rolling', []]);
  });

  it('keeps a cordon that a user has set since the update', () => {
    const pool = leave(stuck(), 'vm');
    pool.after(1);
    pool.update(first, { spec: { unschedulable: true } });
    expect([pool.state(), pool.node(first).metadata?.annotations?.[marks.cordonOwner]]).toEqual([
      'away 1',
      undefined,
    ]);
  });

  it('leaves its own pod to Gardener', () => {
    const own = replica('conductor');
    const pool = poolOf('conductor', [
      {
        ...own,
        metadata: {
          ...own.metadata,
          labels: { 'app.kubernetes.io/name': 'inplace-conductor-gpu' },
        },
      },
    ]);
    pool.after(0);
    expect([pool.drained(), pool.pods.length]).toEqual([[first], 1]);
  });

  it('keeps a cordon that a user has set since an update that they began themselves', () => {
    const pool = leave(stuck(), 'vm').change(first, {
      metadata: { labels: { [marks.selected]: 'true' } },
    });
    pool.minute += 10;
    pool.update(first, { spec: { unschedulable: true } });
    expect([pool.state(), pool.node(first).metadata?.annotations?.[marks.cordonOwner]]).toEqual([
      'away 1',
      undefined,
    ]);
  });

  it('is replaced by one that only selects also under wait, and if a pod has left since its last note', () => {
    const pool = poolOf('conductor', [replica('vm1'), replica('vm2')], { onDrainTimeout: 'wait' });
    pool.after(0);
    Object.assign(leave(pool, 'vm2'), { evictions: undefined, minute: 121 }).step();
    expect(pool.state()).toBe('');
  });

  it.each([
    ['after a minute if no pod is protected', false, 1],
    ['only after the timeout if a pod is protected', true, 121],
  ])('is replaced by one that only selects %s', (_, isProtected, minute) => {
    const pool = Object.assign(
      stuck(),
      { evictions: undefined, minute: minute - 0.5 },
      !isProtected && { pods: [] },
    );
    pool.step();
    expect([pool.state(), pool.drained(), pool.plan().warnings?.map(({ code }) => code)]).toEqual([
      'away 1',
      [],
      ['SELECTS_ONLY'],
    ]);
    Object.assign(pool, { minute }).step();
    expect(pool.state()).toBe('');
  });
});

it.each([
  ['lifts the cordon that a conductor has handed over', 2, {}, ''],
  [
    "keeps a user's cordon beside the stale name of a conductor",
    2,
    { reasonSince: '2026-01-01T00:00:00Z' },
    'away 1',
  ],
  ["keeps a user's cordon from before the rollout beside such a name", 0, {}, 'away 1'],
])('the controller %s', (_, steps, handedOver, state) => {
  const annotations = {
    [marks.cordonOwner]: 'inplace-conductor-gpu',
    [marks.drain]: JSON.stringify({ handedOver }),
  };
  const pool = poolOf('manual Machines', []);
  for (let step = 0; step < steps; step++) pool.step();
  pool.change(first, { metadata: { annotations }, spec: { unschedulable: true } }).update(first);
  pool.update(first);
  expect(pool.state()).toBe(state);
});
