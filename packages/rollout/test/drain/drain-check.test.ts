import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import {
  checkDrain,
  type DrainCheckOptions,
  findPodRisks,
  summarizeRisks,
} from '../../src/drain/check.js';
import type { NodeObjects } from '../../src/drain/cluster.js';
import { gatherDrainFacts, workloadKeyOf } from '../../src/drain/facts.js';
import { type DrainFacts, type DrainRisk, runsToCompletion } from '../../src/drain/risks.js';
import type { PoolPolicy } from '../../src/policy/policy.js';
import { modelBudgets } from '../../src/core/forecast/budgets.js';
import { nodeInState } from '../../src/core/node.js';
import { budget, node, type NodeTraits, ownedBy, pod, since } from '../support/builders.js';

const check = (objects: Partial<NodeObjects>, options?: Partial<DrainCheckOptions>) =>
  checkDrain(
    { nodes: [node('a'), node('b')], pods: [pod('a'), pod('b')], budgets: [], ...objects },
    { nodeNames: ['a'], ...options },
  ).map(({ kind, effect }) => `${kind} ${effect}`);

const scratch = { volumes: [{ name: 'data', emptyDir: {} }] };

describe('checkDrain', () => {
  it.each<[string, Pod, string[]]>([
    ['a pod with a replica elsewhere', {}, []],
    ['a bare pod', { metadata: { ownerReferences: [] } }, ['BARE_POD disrupts']],
    ['a single replica', { metadata: ownedBy('StatefulSet', 'db') }, ['SINGLE_REPLICA disrupts']],
    [
      "the autoscaler's mark",
      { metadata: { annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' } } },
      ['DO_NOT_DISTURB disrupts'],
    ],
    [
      'our mark',
      { metadata: { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } } },
      ['DO_NOT_DISTURB disrupts'],
    ],
    ['a finalizer', { metadata: { finalizers: ['example.com/backup'] } }, ['FINALIZER delays']],
    [
      'the pod of a Job',
      {
        metadata: { ...ownedBy('Job', 'report'), finalizers: ['batch.kubernetes.io/job-tracking'] },
      },
      ['RUNNING_JOB disrupts'],
    ],
    ['10 minutes of grace', { spec: { terminationGracePeriodSeconds: 600 } }, []],
    [
      'an hour of grace',
      { spec: { terminationGracePeriodSeconds: 3600 } },
      ['LONG_GRACE_PERIOD delays'],
    ],
    [
      'more grace than the drain allows',
      { spec: { terminationGracePeriodSeconds: 3601 } },
      ['LONG_GRACE_PERIOD disrupts'],
    ],
    ['an emptyDir', { spec: scratch }, ['LOCAL_DATA disrupts']],
    [
      'an ephemeral volume',
      { spec: { volumes: [{ name: 'data', ephemeral: {} }] } },
      ['LOCAL_DATA disrupts'],
    ],
    [
      'a hostPath',
      { spec: { volumes: [{ name: 'data', hostPath: { path: '/data' } }] } },
      ['LOCAL_DATA disrupts'],
    ],
    ['a DaemonSet pod', { metadata: ownedBy('DaemonSet', 'logs'), spec: scratch }, []],
    ['a finished pod', { spec: scratch, status: { phase: 'Succeeded' } }, []],
    [
      'a terminating pod',
      { spec: scratch, metadata: { deletionTimestamp: since, finalizers: ['a/b'] } },
      ['FINALIZER delays'],
    ],
  ])('judges %s', (_, traits, expected) => {
    expect(
      check({ pods: [pod('a', traits), pod('b')] }, { drainTimeoutMilliseconds: 3_600_000 }),
    ).toEqual(expected);
  });

  it.each([
    ['2h', '2026-12-01T10:00:01Z', since, true],
    ['2h', '2026-12-01T10:00:00Z', since, false],
    ['2h', '2026-12-01T10:00:00Z', undefined, true],
    ['2h', undefined, since, true],
    ['0s', undefined, since, false],
    ['-1h', undefined, since, false],
    ['false', undefined, since, false],
  ])(
    "judges Karpenter's mark %s on a pod started at %s, at %s",
    (value, startTime, now, isMarked) => {
      const marked = pod('a', {
        metadata: { annotations: { 'karpenter.sh/do-not-disrupt': value } },
        status: { ...(startTime && { startTime }) },
      });
      expect(check({ pods: [marked, pod('b')] }, { now })).toEqual(
        isMarked ? ['DO_NOT_DISTURB disrupts'] : [],
      );
    },
  );

  it.each([
    [[budget(2, 1)], []],
    [[budget(2, 1), budget(2, 1)], []],
    [[budget(2, 0)], ['IMPOSSIBLE_BUDGET blocks']],
    [[budget(1, 0)], ['BUDGET_USED_UP delays']],
    [[budget(2, 1), budget(2, 1, 'other')], ['SEVERAL_BUDGETS blocks']],
  ])('judges disruption budgets (%#)', (budgets, expected) => {
    expect(check({ budgets })).toEqual(expected);
  });

  const owned = (kind: string, restartPolicy: 'Always' | 'Never'): Pod => ({
    metadata: {
      ownerReferences: [
        { apiVersion: 'example.com/v1', kind, name: 'one', uid: 'one', controller: true },
      ],
    },
    spec: { restartPolicy },
  });

  it.each<[string, Pod[], PoolPolicy, string]>([
    [
      'a virtual machine',
      [pod('a', owned('VirtualMachineInstance', 'Never'))],
      {},
      'delays: .*its operator',
    ],
    [
      'a primary with a standby',
      ['a', 'b'].map((name) => pod(name, owned('Cluster', 'Always'))),
      {},
      'delays: .*its operator',
    ],
    [
      'a single database instance',
      [pod('a', owned('Cluster', 'Always'))],
      {},
      'blocks: .*healthy$',
    ],
    [
      'a virtual machine under force',
      [pod('a', owned('VirtualMachineInstance', 'Never'))],
      { onDrainTimeout: 'force' },
      'is deleted',
    ],
    [
      'a replica under the override',
      [pod('a')],
      { drainDespiteImpossibleBudgets: true },
      'blocks: .*is deleted',
    ],
    [
      'a replica that the override does not list',
      [pod('a')],
      { drainDespiteImpossibleBudgets: ['a/b'] },
      'blocks: .*healthy$',
    ],
    [
      'a replica that is only tried',
      [pod('a')],
      { drainDespiteImpossibleBudgets: true, onDrainTimeout: 'wait' },
      'blocks: .*healthy$',
    ],
  ])('says what a closed budget means for %s', (_, pods, policy, expected) => {
    const [risk] = checkDrain(
      { nodes: [node('a'), node('b')], pods, budgets: [budget(2, 0)] },
      { nodeNames: ['a'], policy },
    );
    expect(`${risk?.effect}: ${risk?.detail}`).toMatch(new RegExp(expected));
  });

  it.each([
    [{ minAvailable: 1 }, 'Running', []],
    [{ minAvailable: 1 }, 'Pending', ['BUDGET_USED_UP delays']],
    [{ minAvailable: 1 }, 'Succeeded', ['IMPOSSIBLE_BUDGET blocks']],
    [{ minAvailable: '51%' }, 'Running', ['IMPOSSIBLE_BUDGET blocks']],
    [{ maxUnavailable: 0 }, 'Running', ['IMPOSSIBLE_BUDGET blocks']],
    [{ maxUnavailable: 0 }, 'Pending', ['IMPOSSIBLE_BUDGET blocks']],
    [{ maxUnavailable: '1%' }, 'Running', []],
  ] as const)(
    'judges the budget %j without a current status, if the other pod is %s',
    (limit, phase, expected) => {
      const manifest = {
        metadata: { namespace: 'shop', name: 'web', generation: 2 },
        spec: { selector: {}, ...limit },
      };
      const pods = [pod('a'), pod('b', { status: { phase } })];
      for (const variant of [manifest, { ...budget(2, 1), ...manifest }]) {
        expect(
          check({ pods, budgets: [variant] }).filter((risk) => risk.includes('BUDGET')),
        ).toEqual(expected);
      }
    },
  );

  it('reports a budget that the disruption controller cannot compute', () => {
    const conditions = [
      {
        type: 'DisruptionAllowed',
        status: 'False',
        reason: 'SyncFailed',
        message: 'no scale subresource',
      },
    ] as const;
    const budgets = [
      {
        ...budget(2, 1),
        spec: { selector: {}, maxUnavailable: 1 },
        status: { disruptionsAllowed: 0, conditions },
      },
    ];
    expect(
      checkDrain(
        { nodes: [node('a'), node('b')], pods: [pod('a'), pod('b')], budgets },
        { nodeNames: ['a'] },
      ),
    ).toMatchObject([
      {
        kind: 'IMPOSSIBLE_BUDGET',
        effect: 'blocks',
        detail: expect.stringContaining('no scale subresource'),
      },
    ]);
    const model = modelBudgets({
      nodes: [nodeInState(node('a'), 'waiting')],
      pods: [pod('a')],
      budgets,
    });
    expect(model.findDrainBlocker('a')?.cause).toContain('no scale subresource');
  });

  const on = (field: string, key: string, value: string) => ({
    nodeAffinity: {
      required: { nodeSelectorTerms: [{ [field]: [{ key, operator: 'In', values: [value] }] }] },
    },
  });

  it.each([
    ['on one host', on('matchExpressions', 'host', 'a'), ['LOCAL_DATA disrupts']],
    ['on a node by name', on('matchFields', 'metadata.name', 'a'), ['LOCAL_DATA disrupts']],
    ['with a host path', { hostPath: { path: '/data' } }, ['LOCAL_DATA disrupts']],
    ['in a zone with another node', on('matchExpressions', 'zone', 'z1'), []],
    ['on the network', { nfs: {} }, []],
    ['of another namespace', { hostPath: {}, claimRef: { namespace: 'lab', name: 'data' } }, []],
    ['that is malformed', { nodeAffinity: { required: { nodeSelectorTerms: 7 } } }, []],
  ])('judges a PersistentVolume %s', (_, spec, expected) => {
    const nodes = ['a', 'b'].map((host) => node(host, { labels: { host, zone: 'z1' } }));
    const pods = [
      pod('a', {
        spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
      }),
      pod('b'),
    ];
    const persistentVolumes = [
      { spec: { claimRef: { namespace: 'shop', name: 'data' }, ...spec } },
    ];
    expect(check({ nodes, pods }, { persistentVolumes })).toEqual(expected);
  });

  it('counts only ready replicas on other nodes, across the ReplicaSets of a Deployment', () => {
    const revision = (hash: string): Pod => ({
      metadata: { ...ownedBy('ReplicaSet', `web-${hash}`), labels: { 'pod-template-hash': hash } },
    });
    expect(check({ pods: [pod('a'), pod('b', { status: { phase: 'Pending' } })] })).toEqual([
      'SINGLE_REPLICA disrupts',
    ]);
    expect(check({ pods: [pod('a'), pod('a', { metadata: { name: 'twin' } })] })).toHaveLength(2);
    expect(check({ pods: [pod('a', revision('old')), pod('b', revision('new'))] })).toEqual([]);
  });

  it.each<[NodeTraits, string[]]>([
    [{ features: ['A', 'B'] }, []],
    [{ features: ['A'] }, ['MISSING_FEATURES disrupts']],
    [{ features: ['A', 'B'], cordoned: true }, ['MISSING_FEATURES disrupts']],
  ])('looks for declared features on another node with %j', (other, expected) => {
    expect(
      check(
        { nodes: [node('a', { features: ['A', 'B'] }), node('b', other)] },
        { requiredFeatures: () => ['A', 'B'] },
      ),
    ).toEqual(expected);
  });

  it('gives no all-clear for a misspelt node or forgotten pods', () => {
    expect(() => check({}, { nodeNames: ['z'] })).toThrow('"z" is not among the nodes');
    expect(() => check({ pods: undefined as never })).toThrow('"pods" is required');
  });
});

describe('the scope of checkDrain', () => {
  const bare = { metadata: { ownerReferences: [], labels: { app: 'etcd' } } };

  it.each([
    { rule: 'includes a node once', options: { nodeNames: ['a', 'a'] }, count: 1 },
    { rule: 'excludes the pods of other nodes', options: { nodeNames: ['b'] }, count: 0 },
    {
      rule: 'includes a pod that drainPodSelector selects',
      options: { policy: { drainPodSelector: 'app=etcd' } },
      count: 1,
    },
    {
      rule: 'excludes a pod that drainPodSelector leaves on the node',
      options: { policy: { drainPodSelector: 'app!=etcd' } },
      count: 0,
    },
  ])('$rule', ({ options, count }) => {
    expect(check({ pods: [pod('a', bare)] }, options)).toHaveLength(count);
  });
});

describe('the drain timeout of checkDrain', () => {
  const policy: PoolPolicy = { drainTimeout: '5m', onDrainTimeout: 'force' };

  it.each([
    { rule: 'comes from the policy', options: { policy }, risks: ['LONG_GRACE_PERIOD disrupts'] },
    {
      rule: 'comes from the option if both are given',
      options: { policy, drainTimeoutMilliseconds: 600_000 },
      risks: [],
    },
  ])('$rule', ({ options, risks }) => {
    const slow = pod('a', { spec: { terminationGracePeriodSeconds: 600 } });
    expect(check({ pods: [slow, pod('b')] }, options)).toEqual(risks);
  });
});

it('the facts of a cluster have no deadlock for a node without pods', () => {
  const facts = gatherDrainFacts({ nodes: [node('a')], pods: [], budgets: [budget(2, 0)] });
  expect(facts.deadlockOf(pod('a'))).toBeUndefined();
});

/** The risks of a pod in a cluster of which only the given facts are known. */
const risksOf = (traits: Pod, facts: Partial<DrainFacts>) =>
  findPodRisks([pod('a', traits)], {
    drainTimeoutMilliseconds: undefined,
    now: undefined,
    holdOf: () => undefined,
    budgetsOf: () => [],
    deadlockOf: () => undefined,
    isOverridden: () => false,
    replicasOf: () => undefined,
    localClaims: () => [],
    missingFeatures: () => [],
    ...facts,
  });

const replicasOn = (...nodes: string[]) => ({
  replicasOf: () => ({ count: nodes.length, nodes: new Set(nodes) }),
});

describe('a budget that refuses the eviction', () => {
  const owner = { apiVersion: 'x.io/v1', kind: 'Cluster', name: 'db', uid: 'db', controller: true };
  const ofOperator = { metadata: { ownerReferences: [owner] } };
  const refusal = 'is covered by disruption budget shop/web, which allows no eviction';
  const deadlock = {
    code: 'IMPOSSIBLE_BUDGET',
    pod: 'shop/web-a',
    budgets: ['shop/web'],
    detail: 'no node fits',
    help: 'add a node',
  } as const;
  const usedUp = budget(1, 0);

  it.each<{ rule: string; traits?: Pod; facts: Partial<DrainFacts>; risk: Partial<DrainRisk> }>([
    {
      rule: 'only delays if an operator has a replica on another node',
      traits: ofOperator,
      facts: replicasOn('a', 'b'),
      risk: { effect: 'delays', detail: `${refusal} until its operator lets the pod go` },
    },
    {
      rule: "blocks if the operator's replicas share one node",
      traits: ofOperator,
      facts: replicasOn('a', 'a'),
      risk: { effect: 'blocks' },
    },
    {
      rule: "blocks if the operator's replicas are unknown",
      traits: ofOperator,
      facts: {},
      risk: { effect: 'blocks' },
    },
    {
      rule: 'blocks if a built-in controller has the replicas',
      facts: replicasOn('a', 'b'),
      risk: { effect: 'blocks', detail: `${refusal} even with all pods healthy` },
    },
    {
      rule: 'does not wait for the operator if it is only used up',
      traits: ofOperator,
      facts: { ...replicasOn('a', 'b'), budgetsOf: () => [usedUp] },
      risk: { kind: 'BUDGET_USED_UP', effect: 'delays', detail: `${refusal} right now` },
    },
    {
      rule: 'blocks if it is used up and would refuse with all pods healthy',
      facts: { budgetsOf: () => [{ ...usedUp, status: { ...usedUp.status, desiredHealthy: 2 } }] },
      risk: { kind: 'IMPOSSIBLE_BUDGET', effect: 'blocks' },
    },
    {
      rule: 'is reported by its deadlock first',
      facts: { deadlockOf: () => deadlock },
      risk: { effect: 'blocks', detail: 'cannot leave: no node fits (shop/web)' },
    },
    {
      rule: 'announces the deletion if the policy overrides its deadlock',
      facts: { deadlockOf: () => deadlock, isOverridden: () => true },
      risk: {
        detail: 'cannot leave: no node fits (shop/web), so it is deleted when the drain times out',
      },
    },
  ])('$rule', ({ traits = {}, facts, risk }) => {
    expect(risksOf(traits, { budgetsOf: () => [budget(2, 0)], ...facts })[0]).toMatchObject(risk);
  });
});

describe('the remedy', () => {
  const slow = { spec: { terminationGracePeriodSeconds: 601 } };

  it.each([
    {
      rule: 'for a long grace period names the drain timeout if that is unknown',
      traits: slow,
      facts: {},
      help: "allow for that time in the pool's drain timeout, or lower terminationGracePeriodSeconds",
    },
    {
      rule: 'for a long grace period leaves out a drain timeout that is long enough',
      traits: slow,
      facts: { drainTimeoutMilliseconds: 601_000 },
      help: 'allow for that time, or lower terminationGracePeriodSeconds',
    },
    {
      rule: 'for a single replica is another replica',
      traits: {},
      facts: replicasOn('a'),
      help: 'add a replica, or plan for the downtime',
    },
    {
      rule: 'for replicas on one node is to spread them',
      traits: {},
      facts: replicasOn('a', 'a'),
      help: 'spread the replicas over several nodes',
    },
  ])('$rule', ({ traits, facts, help }) => {
    expect(risksOf(traits, facts)).toMatchObject([{ help }]);
  });
});

describe('an emptyDir', () => {
  const listed = 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes';

  it.each<{ rule: string; medium?: string; annotations?: Record<string, string>; count: number }>([
    { rule: 'on disk is reported', count: 1 },
    { rule: 'in memory is not reported', medium: 'Memory', count: 0 },
    { rule: 'in huge pages is not reported', medium: 'HugePages-2Mi', count: 0 },
    { rule: 'that is listed is not reported', annotations: { [listed]: 'tmp, data' }, count: 0 },
    { rule: 'that is not listed is reported', annotations: { [listed]: 'tmp' }, count: 1 },
    {
      rule: 'of a pod that is safe to evict is not reported',
      annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' },
      count: 0,
    },
  ])('$rule', ({ medium = '', annotations = {}, count }) => {
    const spec = { volumes: [{ name: 'data', emptyDir: { medium } }] };
    expect(risksOf({ metadata: { annotations }, spec }, {})).toHaveLength(count);
  });

  it('is the only type of volume that the annotations excuse', () => {
    const metadata = { annotations: { [listed]: 'data' } };
    const spec = { volumes: [{ name: 'data', ephemeral: {} }] };
    expect(risksOf({ metadata, spec }, {})).toMatchObject([{ kind: 'LOCAL_DATA' }]);
  });
});

describe('runsToCompletion', () => {
  const neverRestarted = { restartPolicy: 'Never' } as const;

  it.each([
    { what: 'a kind that ends in Job', pod: { metadata: ownedBy('MPIJob', 'x') }, result: true },
    { what: 'another kind', pod: { metadata: ownedBy('JobRunner', 'x') }, result: false },
    {
      what: 'a pod that is not restarted',
      pod: { metadata: ownedBy('Workflow', 'x'), spec: neverRestarted },
      result: true,
    },
    { what: 'a pod without a controller', pod: { spec: neverRestarted }, result: false },
  ])('is $result for $what', ({ pod, result }) => {
    expect(runsToCompletion(pod)).toBe(result);
  });
});

describe("the key of a pod's workload", () => {
  it.each([
    { rule: 'leaves out the template hash', hash: 'abc', key: 'shop/ReplicaSet/web' },
    { rule: 'keeps any other suffix', hash: 'xyz', key: 'shop/ReplicaSet/web-abc' },
  ])('$rule', ({ hash, key }) => {
    const metadata = { ...ownedBy('ReplicaSet', 'web-abc'), labels: { 'pod-template-hash': hash } };
    expect(workloadKeyOf(pod('a', { metadata }))).toBe(key);
  });

  it('is undefined without a controller', () => {
    expect(workloadKeyOf({})).toBeUndefined();
  });
});

describe('summarizeRisks', () => {
  const first: DrainRisk = {
    node: 'a',
    pod: 'shop/one',
    kind: 'LOCAL_DATA',
    effect: 'disrupts',
    detail: 'loses data',
    help: 'copy it',
  };

  it.each<{ rule: string; second: Partial<DrainRisk>; sentences: string[] }>([
    {
      rule: 'counts risks with the same kind and remedy',
      second: {},
      sentences: ['pod shop/one loses data (1 more like it); copy it'],
    },
    {
      rule: 'gives another remedy its own sentence',
      second: { help: 'wait' },
      sentences: ['pod shop/one loses data; copy it', 'pod shop/two loses data; wait'],
    },
    {
      rule: 'gives another kind its own sentence',
      second: { kind: 'BARE_POD' },
      sentences: ['pod shop/one loses data; copy it', 'pod shop/two loses data; copy it'],
    },
  ])('$rule', ({ second, sentences }) => {
    expect(summarizeRisks([first, { ...first, pod: 'shop/two', ...second }])).toEqual(sentences);
  });
});
