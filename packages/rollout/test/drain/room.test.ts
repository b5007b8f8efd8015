import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { checkDrain, type DrainCheckOptions } from '../../src/index.js';
import { createPodReader } from '../../src/reading.js';
import { node, type NodeTraits, ownedBy, pod, since } from '../support/builders.js';

const labelSelector = { matchLabels: { app: 'web' } };

/** 4 CPUs and 2 GPUs. Node c is in a zone of its own. */
function host(name: string, traits: NodeTraits = {}, more: object = {}): Node {
  const built = node(name, {
    labels: { host: name, zone: name === 'c' ? 'two' : 'one' },
    ...traits,
  });
  return {
    ...built,
    status: {
      ...built.status,
      allocatable: { cpu: '4', memory: '8Gi', pods: '10', 'nvidia.com/gpu': '2', ...more },
    },
  };
}

/** One replica for each letter, on the node of that name. A space is a pod without a node. */
const replicas = (
  app: string,
  nodes: string,
  spec: object = {},
  { metadata, status = {} }: Pod = {},
): readonly Pod[] =>
  nodes.split('').map((name, index) =>
    pod(name.trim(), {
      metadata: {
        name: `${app}-${index}`,
        labels: { app },
        ...ownedBy('ReplicaSet', app),
        ...metadata,
      },
      spec: { containers: [{ name: 'main' }], ...spec },
      status: name === ' ' ? { phase: 'Pending' } : status,
    }),
  );

const container = (cpu: string, more: object = {}) => ({
  name: cpu,
  resources: { requests: { cpu } },
  ...more,
});
const cpus = (cpu: string, more: object = {}) => ({ containers: [container(cpu)], ...more });
const gpu = { containers: [{ name: 'main', resources: { limits: { 'nvidia.com/gpu': 1 } } }] };
const port = (more: object = {}) => ({
  containers: [{ name: 'main', ports: [{ containerPort: 80, hostPort: 80, ...more }] }],
});
const spread = (more: object = {}) => ({
  topologySpreadConstraints: [
    { topologyKey: 'host', maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', labelSelector, ...more },
  ],
});
const avoids = (app: string, more: object = {}) => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'host', labelSelector: { matchLabels: { app } }, ...more },
      ],
    },
  },
});
const mounts = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const disk = (...values: readonly string[]) => ({
  spec: {
    claimRef: { namespace: 'shop', name: 'data' },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator: 'In', values }] }],
      },
    },
  },
});

interface Given extends Partial<DrainCheckOptions> {
  /** Where the pods of `web` run. */
  readonly on?: string;
  readonly web?: object;
  readonly others?: readonly Pod[];
  readonly nodes?: readonly Node[];
  readonly maxUnavailable?: number;
  readonly status?: NonNullable<PodDisruptionBudget['status']>;
}

/** Drains node a. Trimmed pods must give the same answer as whole ones. */
function check(given: Given) {
  const {
    on = 'aabbcc',
    web,
    others = [],
    nodes = [host('a'), host('b'), host('c')],
    maxUnavailable = 1,
    status = {},
    ...options
  } = given;
  const budgets = [
    {
      metadata: { namespace: 'shop', name: 'web', generation: 1 },
      spec: { selector: labelSelector, maxUnavailable },
      status,
    },
  ];
  function answerFor(pods: readonly Pod[]) {
    const notes: string[] = [];
    const risks = checkDrain(
      { nodes, pods, budgets },
      { nodeNames: ['a'], onNote: (note) => notes.push(note), ...options },
    );
    return { notes, risks: risks.filter(({ kind }) => kind === 'NO_ROOM') };
  }
  const whole = [...replicas('web', on, web), ...others];
  const read = createPodReader({ keepsLocalVolumes: true });
  expect(answerFor(whole.map((each) => read(each).value!))).toEqual(answerFor(whole));
  return answerFor(whole);
}

const elsewhere = { metadata: { namespace: 'other' } };
const fillers = (traits?: Pod) => ({
  web: cpus('1'),
  others: replicas('db', 'bc', cpus('2'), traits),
});
const withUnready = (reason: string): Given => ({
  web: cpus('2'),
  others: replicas(
    'web',
    'b',
    {},
    {
      metadata: { name: 'late' },
      status: { phase: 'Pending', containerStatuses: [{ state: { waiting: { reason } } }] },
    },
  ),
});
/** It does not list GPUs at all. */
function hostWithoutPlugin(name: string): Node {
  const { status, ...rest } = host(name);
  return { ...rest, status: { ...status, allocatable: { cpu: '4', pods: '10' } } };
}
const noGpus = { 'nvidia.com/gpu': '0' };
const onlyC = { on: 'aabb', web: cpus('2') };

describe('the room for the pods of a drain', () => {
  it.each<[string, string, Given, Given]>([
    ['requests', 'too little cpu on 2 nodes', { web: cpus('1334m') }, { web: cpus('1333m') }],
    ['a budget that needs a replacement', 'cpu', { web: cpus('2') }, { maxUnavailable: 2 }],
    [
      'room for too few replacements',
      'cpu',
      { on: 'aaabbbbccc', web: cpus('1') },
      { on: 'aaabbbccc' },
    ],
    [
      'a replacement that is Pending already',
      'cpu',
      { on: 'a bbcc', web: cpus('2') },
      { on: 'a bbc' },
    ],
    [
      'a budget whose other pod crashes',
      'cpu',
      { ...withUnready('CrashLoopBackOff'), maxUnavailable: 2 },
      withUnready('ContainerCreating'),
    ],
    [
      'a budget whose other pod is starting',
      'cpu',
      withUnready('ContainerCreating'),
      { maxUnavailable: 2 },
    ],
    ['GPUs', 'too little nvidia.com/gpu', { web: gpu }, { on: 'aabbc' }],
    [
      'GPUs, unless no node lists them',
      'gpu',
      { web: gpu },
      { nodes: ['a', 'b', 'c'].map(hostWithoutPlugin) },
    ],
    [
      'GPUs, unless every node lists 0',
      'gpu',
      { web: gpu },
      { nodes: ['a', 'b', 'c'].map((name) => host(name, {}, noGpus)) },
    ],
    [
      'GPUs, unless its own node does not list them',
      'gpu',
      { web: gpu },
      { nodes: [hostWithoutPlugin('a'), host('b'), host('c')] },
    ],
    [
      'GPUs, unless another node serves them without listing them',
      'gpu',
      { on: 'aabb', web: gpu, nodes: [host('a'), host('b'), hostWithoutPlugin('c')] },
      { on: 'aabbc' },
    ],
    [
      'GPUs that have failed',
      'gpu',
      { web: gpu, nodes: [host('a', {}, noGpus), host('b'), host('c', {}, noGpus)] },
      { on: 'aab' },
    ],
    [
      'GPUs of a Pending pod, unless no node lists them',
      'gpu',
      { on: 'a bbcc', web: gpu },
      { nodes: ['a', 'b', 'c'].map(hostWithoutPlugin) },
    ],
    [
      'an init container after a sidecar',
      'cpu',
      { web: { initContainers: [container('1', { restartPolicy: 'Always' }), container('1')] } },
      { web: { initContainers: [container('1'), container('1', { restartPolicy: 'Always' })] } },
    ],
    [
      'an init container',
      'cpu',
      { web: cpus('1', { initContainers: [container('2')] }) },
      { web: cpus('1', { initContainers: [container('1')] }) },
    ],
    [
      'a sidecar',
      'cpu',
      { web: cpus('1', { initContainers: [container('1', { restartPolicy: 'Always' })] }) },
      { web: cpus('1') },
    ],
    ['overhead', 'cpu', { web: cpus('1', { overhead: { cpu: 1 } }) }, { web: cpus('1') }],
    [
      'requests of the whole pod',
      'cpu',
      { web: { resources: { requests: { cpu: 2 } } } },
      { web: cpus('1', { resources: { requests: { cpu: 1 } } }) },
    ],
    [
      'the number of pods',
      'too many pods',
      { on: 'aab', nodes: [host('a'), host('b', {}, { pods: '1' })] },
      { on: 'aa' },
    ],
    [
      'pods that have not finished',
      'cpu',
      fillers(elsewhere),
      fillers({ status: { phase: 'Succeeded' } }),
    ],
    [
      'pods that are not terminating',
      'cpu',
      fillers({ metadata: ownedBy('DaemonSet', 'db') }),
      fillers({ metadata: { deletionTimestamp: since } }),
    ],
    [
      'a pod that cannot come back',
      'cpu',
      { web: cpus('2') },
      { web: cpus('2', { tolerations: [{ operator: 'Exists' }] }) },
    ],
    [
      'a pod that does not end by itself',
      'cpu',
      { web: cpus('2') },
      { web: cpus('2', { restartPolicy: 'Never' }) },
    ],
    [
      'a pod that has to leave',
      'cpu',
      { web: cpus('2') },
      { policy: { drainPodSelector: 'app=db' } },
    ],
    [
      'a cordon',
      'a cordon or taint on 1 node',
      { ...onlyC, nodes: [host('a'), host('b'), host('c', { cordoned: true })] },
      { on: 'aab' },
    ],
    [
      'a node that is down',
      'not Ready on 1 node',
      { ...onlyC, nodes: [host('a'), host('b'), host('c', { ready: false })] },
      { on: 'aab' },
    ],
    [
      'a node selector',
      'node selector on 1 node',
      { on: 'aabb', web: cpus('2', { nodeSelector: { zone: 'one' } }) },
      onlyC,
    ],
    [
      'a declared feature',
      'a missing feature',
      { requiredFeatures: () => ['X'] },
      { nodes: [host('a'), host('b', { features: ['X'] })] },
    ],
    [
      'a volume',
      'its volume on 1 node',
      { on: 'aabb', web: cpus('2', mounts), persistentVolumes: [disk('one')] },
      { persistentVolumes: [disk('one', 'two')] },
    ],
    [
      'a host port',
      'host port 80 in use',
      { on: 'a bc', web: port() },
      { on: 'a b', others: replicas('db', 'c', port({ protocol: 'UDP' })) },
    ],
    [
      'a spread that counts the cordoned node',
      'topology spread on 2 nodes',
      { web: spread() },
      { web: spread({ nodeTaintsPolicy: 'Honor' }) },
    ],
    [
      'a required spread',
      'spread',
      { web: spread() },
      { web: spread({ whenUnsatisfiable: 'ScheduleAnyway' }) },
    ],
    ['a small skew', 'spread', { web: spread() }, { web: spread({ maxSkew: 2 }) }],
    [
      'the only node of a zone',
      'spread',
      { on: 'abcc', web: spread({ topologyKey: 'zone' }), nodeNames: ['c'] },
      { on: 'aacc', nodeNames: ['a'] },
    ],
    [
      'minDomains',
      'spread',
      { web: spread({ nodeTaintsPolicy: 'Honor', minDomains: 3 }) },
      { web: spread({ nodeTaintsPolicy: 'Honor', minDomains: 2 }) },
    ],
    [
      'its anti-affinity',
      'anti-affinity',
      { on: 'aa', web: avoids('db'), others: replicas('db', 'bc') },
      { others: replicas('db', 'bc', {}, elsewhere) },
    ],
    [
      'its anti-affinity in several namespaces',
      'anti-affinity',
      {
        on: 'aa',
        web: avoids('db', { namespaces: ['lab', 'other'] }),
        others: replicas('db', 'bc', {}, elsewhere),
      },
      { others: replicas('db', 'bc') },
    ],
    [
      'the anti-affinity of others in several namespaces',
      'anti-affinity',
      {
        on: 'aa',
        others: replicas('db', 'bc', avoids('web', { namespaces: ['lab', 'shop'] }), elsewhere),
      },
      { others: replicas('db', 'bc', avoids('web', { namespaces: ['lab', 'other'] })) },
    ],
    [
      'the anti-affinity of others',
      'anti-affinity',
      {
        on: 'aa',
        others: replicas('db', 'bc', avoids('web', { namespaceSelector: {} }), elsewhere),
      },
      { others: replicas('db', 'bc', avoids('web'), elsewhere) },
    ],
  ])('can be lacking for %s', (_, why, hangs, ends) => {
    expect(check(hangs).risks).toMatchObject([
      {
        effect: 'delays',
        detail: expect.stringMatching(`${why}.*will not end without more room$`),
      },
    ]);
    expect(check({ ...hangs, ...ends }).risks).toEqual([]);
  });

  it('names the end of a drain that deletes pods', () => {
    expect(
      check({ web: cpus('2'), policy: { onDrainTimeout: 'force' } }).risks[0]?.detail,
    ).toContain('times out and deletes the pod');
  });

  it.each<{ rule: string; given: Given; help: string }>([
    { rule: 'more capacity', given: { web: cpus('2') }, help: 'unless an autoscaler' },
    { rule: 'a looser spread', given: { web: spread() }, help: 'add a node or relax the spread' },
  ])('advises $rule if that is what lacks', ({ given, help }) => {
    expect(check(given).risks).toMatchObject([{ help: expect.stringContaining(help) }]);
  });

  it('leaves a pod that no other node could ever take to the check of its budget', () => {
    expect(check({ on: 'aa', web: { nodeSelector: { host: 'a' } } }).risks).toEqual([]);
  });

  it('goes to the pods with the highest priority first', () => {
    // Node b has room for one pod. The drain ends only if the first replica of `web` gets it.
    const withPriority = (priority: number): Given => ({
      on: 'aab',
      web: cpus('2', { priority }),
      nodes: [host('a'), host('b')],
      others: replicas('db', 'a', cpus('2', { priority: 5 })),
    });
    expect({
      lower: check(withPriority(4)).risks.length,
      higher: check(withPriority(6)).risks.length,
    }).toEqual({ lower: 1, higher: 0 });
  });

  it.each<{ rule: string; given: Given; isNoted: boolean }>([
    {
      rule: 'names a pod whose drain waits for no replacement',
      given: { on: 'abbcc', web: cpus('2') },
      isNoted: true,
    },
    {
      rule: 'names the last pod of a drain that waits for a replacement',
      given: { on: 'aabbc', web: cpus('2') },
      isNoted: true,
    },
    {
      rule: 'keeps its example if the pods of a later drain fit',
      given: {
        on: 'b',
        nodeNames: ['a', 'b'],
        others: replicas('db', 'a', cpus('5')),
      },
      isNoted: true,
    },
    {
      rule: 'does not name a pod without a controller, which is not replaced',
      given: {
        on: 'b',
        others: replicas('db', 'a', cpus('5'), { metadata: { ownerReferences: [] } }),
      },
      isNoted: false,
    },
    {
      rule: 'does not name a pod that has no node even now',
      given: {
        on: 'ab',
        maxUnavailable: 2,
        others: replicas('web', ' ', cpus('5'), { metadata: { name: 'large' } }),
      },
      isNoted: false,
    },
    {
      rule: 'does not name a pod with a local volume',
      given: { on: 'c', web: mounts, nodeNames: ['c'], persistentVolumes: [disk('two')] },
      isNoted: false,
    },
  ])('has a note on Pending pods that $rule', ({ given, isNoted }) => {
    expect(check(given).notes.some((note) => note.includes('may stay Pending'))).toBe(isNoted);
  });

  it('is checked for a caller that takes no notes', () => {
    expect(check({ web: cpus('2'), onNote: undefined })).toMatchObject({
      risks: [{ pod: expect.stringContaining('shop/web-') }],
      notes: [],
    });
  });

  it('always names what it never considers', () => {
    expect(check({}).notes).toEqual([expect.stringContaining('not considered: an autoscaler')]);
  });

  it.each<[string, Given]>([
    [
      'stay Pending until their node is back, such as shop/web-0 on a',
      { on: 'abbcc', web: cpus('2') },
    ],
    [
      'the drain of a depends on',
      { on: 'aabbbbccc', web: cpus('1'), others: replicas('db', 'a', cpus('1')) },
    ],
    ['no other node is known', { nodes: [host('a')] }],
    ['1 node that pods run on', { on: 'abd' }],
    ['the size of 1 node', { on: 'aab', web: cpus('2'), nodes: [host('a'), node('b')] }],
    ['6 pods with an incomplete or malformed spec', { web: cpus('plenty') }],
    [
      'their nodes do not list (nvidia.com/gpu)',
      { web: gpu, nodes: ['a', 'b', 'c'].map(hostWithoutPlugin) },
    ],
    ['the PersistentVolumes of 2 pods', { web: mounts }],
    [
      'selects namespaces by label',
      { web: avoids('web', { namespaceSelector: { matchLabels: { team: 'shop' } } }) },
    ],
    [
      'pods of 1 disruption budget',
      {
        status: {
          observedGeneration: 1,
          expectedPods: 9,
          currentHealthy: 9,
          desiredHealthy: 8,
          disruptionsAllowed: 1,
        },
      },
    ],
  ])('has no finding but a note: %s', (note, given) => {
    expect(check(given)).toEqual({
      risks: [],
      notes: expect.arrayContaining([expect.stringContaining(note)]),
    });
  });

  it("is left out of a controller's cache, as is the scheduler's reason", () => {
    const [pending] = replicas('web', ' ', cpus('2', { ...spread(), ...avoids('db') }));
    const refused: Pod = {
      ...pending,
      status: { conditions: [{ type: 'PodScheduled', status: 'False', message: 'Insufficient' }] },
    };
    const kept = (options: object) =>
      JSON.stringify(createPodReader(options)(refused).value).match(
        /cpu|maxSkew|podAnti|Insufficient/g,
      )?.length;
    expect(
      [{}, { keepsLocalVolumes: true, keepsPlacement: false }, { keepsLocalVolumes: true }].map(
        kept,
      ),
    ).toEqual([undefined, undefined, 4]);
  });
});
