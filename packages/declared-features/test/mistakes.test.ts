import { describe, expect, it } from '@jest/globals';
import * as features from '../src/index.js';
import { node, pod, restartAllPod } from './pods.js';

const restartAll = 'RestartAllContainersOnContainerExits';
const version = '1.36.2';
const good = node('a', [restartAll], version);
const needy = restartAllPod({ nodeName: 'a' });
const cluster = { nodes: [good], pods: [needy] };
const drain = {
  nodes: [good],
  allNodes: [good],
  podsOf: () => [needy],
  kubernetesVersion: version,
};
const kubelet = { version, declaredFeatures: [] };
const request = { operation: 'CREATE', resource: 'pods' };

type Table = Readonly<Record<string, (given: never) => unknown>>;

/** Checks that each call takes the right values, and throws for each wrong one, also twice. */
function describeCalls(title: string, calls: Table, right: unknown[], wrong: unknown[]): void {
  describe(title, () => {
    it.each(Object.entries(calls))('is checked by %s', (_, call) => {
      for (const value of right) expect(() => call(value as never)).not.toThrow();
      for (const value of [...wrong, ...wrong]) {
        expect(() => call(value as never)).toThrow(TypeError);
      }
    });
  });
}

const noObjects = [undefined, null, 'a', Promise.resolve({}), { items: [] }, { kind: 'Service' }];

describeCalls(
  'a pod',
  {
    feasibleNodes: (given) => features.feasibleNodes(given, [good], { version }),
    'feasibleNodes, turned off': (given) =>
      features.feasibleNodes(given, [], { version: '1.34.0' }),
    updatePod: (given) => features.updatePod(undefined, given, kubelet),
    preflight: (given) => features.preflight({ ...cluster, pods: [given], change: {} }),
    strandedPods: (given) => features.strandedPods({ ...drain, podsOf: () => [given] }),
  },
  [needy, { spec: needy.spec }],
  noObjects,
);

describeCalls(
  'a node',
  {
    feasibleNodes: (given) => features.feasibleNodes(pod(), [given], { version }),
    nodeView: (given) => features.nodeView(given, { version }),
    classifyNodeUpdate: (given) => features.classifyNodeUpdate(good, given, { version }),
    nodeQueueingHint: (given) => features.nodeQueueingHint(good, given),
    isHelpful: (given) => features.isHelpful([], undefined, given),
    createNodeFeatureIndex: (given) => features.createNodeFeatureIndex([given]),
    add: (given) => features.createNodeFeatureIndex().add(given),
    preflight: (given) => features.preflight({ ...cluster, nodes: [given], change: {} }),
    strandedPods: (given) => features.strandedPods({ ...drain, allNodes: [given] }),
  },
  [good, { metadata: { name: 'b' } }],
  noObjects,
);

describeCalls(
  'a feature gate',
  {
    feasibleNodes: (featureGates) => features.feasibleNodes(needy, [], { version, featureGates }),
    filter: (featureGates) => features.filter([], good, { version, featureGates }),
    admit: (featureGates) =>
      features.admit(request, { nodes: new Map() }, { version, featureGates }),
    admitPod: (featureGates) => features.admitPod(needy, { ...kubelet, featureGates }),
    discover: (featureGates) => features.discover({ featureGates }),
    isMechanismOn: (featureGates) => features.isMechanismOn('1.36', featureGates),
    preflight: (featureGates) => features.preflight({ ...cluster, change: [{}, { featureGates }] }),
  },
  [{ [restartAll]: false }, { InPlacePodVerticalScaling: true, UserNamespacesSupport: true }],
  [
    { nodeDeclaredFeatures: true },
    { RestartAllContainersOnContainerExit: false },
    { CgroupOption: true },
    { [restartAll]: 'false' },
    [restartAll],
  ],
);

describeCalls(
  'a version',
  {
    feasibleNodes: (given) => features.feasibleNodes(pod(), [good], { version: given }),
    nodeView: (given) => features.nodeView(good, { version: given }),
    registeredEvents: (given) => features.registeredEvents({ version: given }),
    storedFeatures: (given) => features.storedFeatures('create', {}, { version: given }),
    reportedFeatures: (given) => features.reportedFeatures([], [], { version: given }),
    updatePod: (given) => features.updatePod(needy, needy, { ...kubelet, version: given }),
    strandedPods: (given) => features.strandedPods({ ...drain, kubernetesVersion: given }),
    releaseOf: features.releaseOf,
    registryFor: features.registryFor,
    forVersion: features.forVersion,
    defaultGates: features.defaultGates,
    retiredFeatures: features.retiredFeatures,
  },
  ['1.36', 'v1.36.2+k3s1', '1.99.0'],
  [undefined, null, '', 'constructor', 1.36],
);

describeCalls(
  'a change',
  { preflight: (change) => features.preflight({ ...cluster, change }) },
  [
    {},
    { nodes: [] },
    { nodes: ['a'], kubeletVersion: '1.35.6' },
    { runtimeFeatures: { own: true } },
  ],
  [
    { nodes: ['a', 'b'] },
    { nodes: 'a' },
    { version: '1.35.6' },
    { kubeletVersion: 'old' },
    { runtimeFeatures: { mountOption: false } },
    { declaredFeatures: restartAll },
    Promise.resolve({}),
    '1.35.6',
  ],
);

describeCalls(
  'an option',
  {
    feasibleNodes: (more: object) => features.feasibleNodes(needy, [], { version, ...more }),
    admit: (more: object) => features.admit(request, { nodes: new Map(), ...more }, { version }),
    discover: (more: object) => features.discover({ featureGates: {}, ...more }),
    createNodeFeatureIndex: (more) => features.createNodeFeatureIndex([], more),
    preflight: (more: object) => features.preflight({ ...cluster, change: {}, ...more }),
    strandedPods: (more: object) => features.strandedPods({ ...drain, ...more }),
  },
  [{}, { other: undefined }],
  [{ registy: features.forVersion('1.36') }, { featuregates: {} }],
);

describeCalls(
  'a list of features',
  {
    'match, required': (given) => features.match(given, []),
    'match, declared': (given) => features.match([restartAll], given),
    feasible: (given) => features.createNodeFeatureIndex().feasible(given),
    explain: (given) => features.createNodeFeatureIndex().explain(given),
    staleFeatures: (given) => features.staleFeatures(given, []),
  },
  [[], [restartAll]],
  [restartAll, good, features.requiredForScheduling(needy, version)],
);

it('the gates of a custom feature are known too', () => {
  const registry = features.createRegistry([
    {
      name: 'Own',
      requirements: { featureGates: ['CgroupOption', 'FastScratch'] },
      isDeclaredBy: () => true,
    },
  ]);
  expect(features.discover({ featureGates: { CgroupOption: true } }, registry)).toEqual(['Own']);
  expect(() => features.discover({ featureGates: { FastScrach: true } }, registry)).toThrow(
    'did you mean "FastScratch"?',
  );
});

it('a result with a place for an error reports the mistake there', () => {
  const typo = { version, featureGates: { NodeDeclaredFeature: true } };
  const update = { ...request, operation: 'update' };
  expect([
    features.requiredForScheduling(undefined as never, version).ok,
    features.preFilter(undefined as never, { version }).status,
    features.filter([], undefined as never, { version }).status,
    features.admitPod(undefined as never, kubelet).admit,
    features.admit(update, { nodes: new Map() }, { version }).allowed,
    features.extenderFilter({ Pod: needy, Nodes: { items: [good] } }, typo).Error,
  ]).toEqual([false, 'Error', 'Error', false, false, expect.stringContaining('did you mean')]);
});

it('isMechanismOn reads a version as its release', () => {
  expect(features.isMechanismOn('1.35.2' as never)).toBe(false);
});
