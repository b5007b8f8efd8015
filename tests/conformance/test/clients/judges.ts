// Every function at a package's root that judges or matches a Shoot, a profile, a node or a pod,
// once for each such argument.
import * as handlers from '@gardener-inplace/admission-handlers';
import * as features from '@gardener-inplace/declared-features';
import { api, pools, states, validation } from './entries.js';
import { now, plain, snapshotOf } from './objects.js';

const { node, pod, budget } = plain;
const provider = { type: 'local', workers: [{ ...plain.pool, maxSurge: 0, maxUnavailable: 1 }] };
const shoot = {
  ...plain.shoot,
  metadata: { name: 'demo', generation: 1 },
  spec: { ...plain.shoot.spec, provider },
  status: {},
};
const cloudProfile = { ...plain.cloudProfile, kind: 'CloudProfile' };
const expiring = {
  name: 'gardenlinux',
  versions: [{ version: '1.0.0', expirationDate: '2099-01-01T00:00:00Z' }],
};
const namespaced = {
  kind: 'NamespacedCloudProfile',
  spec: { parent: { kind: 'CloudProfile', name: 'metal' }, machineImages: [expiring] },
};

/** For each kind, an object to which every function says yes. */
export const rightObjects = {
  Shoot: shoot,
  CloudProfile: cloudProfile,
  NamespacedCloudProfile: namespaced,
  Node: node,
  Pod: pod,
};

/** `saysYes` is true for "allowed", "fits" and "no effect". */
export type Judge = readonly [
  call: string,
  kind: keyof typeof rightObjects,
  saysYes: (given: never) => boolean | Promise<boolean>,
];

const options = { now: '2026-06-01T00:00:00Z', featureGates: { InPlaceNodeUpdates: true } };
const request = { old: shoot, shoot, cloudProfile };
const isEmpty = (list: readonly unknown[]): boolean => list.length === 0;

/** For a function that has no way to say no: it must throw. */
const hasAnswered = (_answer: unknown): boolean => true;

/** One row for each member of a request about a Shoot. */
const ofRequest = (
  name: string,
  saysYes: (given: typeof request) => boolean | Promise<boolean>,
): readonly Judge[] => [
  [`${name}: shoot`, 'Shoot', (given) => saysYes({ ...request, shoot: given })],
  [`${name}: old`, 'Shoot', (given) => saysYes({ ...request, old: given })],
  [
    `${name}: cloudProfile`,
    'CloudProfile',
    (given) => saysYes({ ...request, cloudProfile: given }),
  ],
];

const ofShoot = (
  name: string,
  saysYes: (given: Omit<typeof request, 'old'>) => boolean,
): readonly Judge[] => [
  [`${name}: shoot`, 'Shoot', (given) => saysYes({ shoot: given, cloudProfile })],
  [`${name}: cloudProfile`, 'CloudProfile', (given) => saysYes({ shoot, cloudProfile: given })],
];

const target = { kubernetes: '1.36.2' };
const inPlacePool = {
  metadata: { name: 'a' },
  spec: { nodeSelector: {}, upToDate: ['true'], apply: ['true'] },
};
const finished = {
  observedGeneration: 1,
  lastOperation: { type: 'Reconcile', state: 'Succeeded' },
};
const withStatus = (given: object): unknown =>
  'spec' in Object(given) ? { ...given, status: finished } : given;

const shootJudges: readonly Judge[] = [
  ...ofRequest('judgeShoot', (given) => validation.judgeShoot(given, options).allowed),
  ...ofRequest('reviewShoot', (given) => pools.reviewShoot(given, options).impact().allowed),
  ...ofRequest('defaultMachineImages', (given) =>
    isEmpty(validation.defaultMachineImages(given, options).errors),
  ),
  ...ofRequest(
    'versionChoices',
    (given) => validation.versionChoices({ ...given, pool: 'a' }, options).problem === undefined,
  ),
  ...ofRequest('validateShootUpdate', ({ old, shoot: given, cloudProfile: profile }) =>
    isEmpty(validation.validateShootUpdate(old, given, { ...options, cloudProfile: profile })),
  ),
  ...ofShoot('validateShootCreate', (given) =>
    isEmpty(
      validation.validateShootCreate(given.shoot, { ...options, cloudProfile: given.cloudProfile }),
    ),
  ),
  ...ofShoot(
    'planUpdatePath',
    (given) => validation.planUpdatePath({ ...given, target, now: options.now }).possible,
  ),
  ...ofShoot('nextMaintenance', (given) =>
    hasAnswered(validation.nextMaintenance({ ...given, now })),
  ),
  ...ofShoot('buildWorker', (given) => pools.buildWorker(given).ok),
  [
    'updateProgress',
    'Shoot',
    (given) => validation.updateProgress(withStatus(given)).state === 'done',
  ],
  ['asUpdateOf', 'Shoot', (given) => hasAnswered(validation.asUpdateOf(given, shoot))],
  ['generationChange: old', 'Shoot', (given) => hasAnswered(pools.generationChange(given, shoot))],
  [
    'generationChange: shoot',
    'Shoot',
    (given) => hasAnswered(pools.generationChange(shoot, given)),
  ],
  ['desiredHashOf', 'Shoot', (given) => pools.desiredHashOf(given, plain.pool).ok],
  ['agentSecretNameOf', 'Shoot', (given) => pools.agentSecretNameOf(given, plain.pool).ok],
  [
    'inPlaceSectionOf',
    'Shoot',
    (given) => hasAnswered(pools.inPlaceSectionOf(given, plain.pool, 'reconcile')),
  ],
  ['pendingWorkersOf', 'Shoot', (given) => hasAnswered(api.pendingWorkersOf(given))],
  ['forceReading', 'Shoot', (given) => hasAnswered(api.forceReading(given))],
  ['manualConstraint', 'Shoot', (given) => hasAnswered(pools.manualConstraint(given))],
  ['addPendingPools', 'Shoot', (given) => pools.addPendingPools(given, plain.worker).ok],
  ['releaseManualPools', 'Shoot', (given) => pools.releaseManualPools(given, plain.worker).ok],
  ['prunePendingPools', 'Shoot', (given) => hasAnswered(pools.prunePendingPools(given))],
  [
    'clearPendingAfterWorkerReady',
    'Shoot',
    (given) => hasAnswered(pools.clearPendingAfterWorkerReady(given)),
  ],
  ['advanceRotations', 'Shoot', (given) => hasAnswered(pools.advanceRotations(given, now))],
];

const ofNamespaced = (given: object): boolean =>
  isEmpty(
    validation.validateNamespacedCloudProfile(
      { profile: namespaced, parent: cloudProfile, ...given },
      options,
    ),
  );

const profileJudges: readonly Judge[] = [
  ...ofShoot(
    'findCloudProfile',
    (given) => validation.findCloudProfile(given.shoot, [given.cloudProfile]) !== undefined,
  ),
  ...ofShoot('cloudProfileImpact', (given) => {
    const change = { old: cloudProfile, cloudProfile: given.cloudProfile, shoots: [given.shoot] };
    const { allowed, unanswered } = validation.cloudProfileImpact(change, { now });
    return allowed && isEmpty(unanswered);
  }),
  [
    'cloudProfileImpact: old',
    'CloudProfile',
    (old) => validation.cloudProfileImpact({ old, cloudProfile, shoots: [shoot] }, { now }).allowed,
  ],
  [
    'validateCloudProfile: profile',
    'CloudProfile',
    (given) => isEmpty(validation.validateCloudProfile(given)),
  ],
  [
    'validateCloudProfile: old',
    'CloudProfile',
    (given) => isEmpty(validation.validateCloudProfile(cloudProfile, { old: given, now })),
  ],
  [
    'validateNamespacedCloudProfile: profile',
    'NamespacedCloudProfile',
    (profile) => ofNamespaced({ profile }),
  ],
  ['validateNamespacedCloudProfile: old', 'NamespacedCloudProfile', (old) => ofNamespaced({ old })],
  ['validateNamespacedCloudProfile: parent', 'CloudProfile', (parent) => ofNamespaced({ parent })],
  [
    'mergeCloudProfile: parent',
    'CloudProfile',
    (given) => hasAnswered(validation.mergeCloudProfile(given, namespaced)),
  ],
  [
    'mergeCloudProfile: namespaced',
    'NamespacedCloudProfile',
    (given) => hasAnswered(validation.mergeCloudProfile(cloudProfile, given)),
  ],
  ['checkStructure: Node', 'Node', (given) => isEmpty(validation.checkStructure('Node', given))],
  ['checkStructure: Pod', 'Pod', (given) => isEmpty(validation.checkStructure('Pod', given))],
  [
    'reviewInPlacePool',
    'Node',
    (given) => hasAnswered(validation.reviewInPlacePool(inPlacePool, { nodes: [given] })),
  ],
  [
    'judgeInPlacePool',
    'Node',
    (given) => hasAnswered(handlers.judgeInPlacePool(inPlacePool, { nodes: [given] })),
  ],
];

const version = '1.38.0';
const component = { version, declaredFeatures: ['UserNamespacesHostNetworkSupport'] };
const simplePod = { spec: { containers: [{ name: 'a' }] } };
const capable = {
  metadata: { name: 'node-1' },
  status: { declaredFeatures: component.declaredFeatures },
};
const nodes = new Map([['node-1', capable]]);
const change = { kubeletVersion: version };
const podUpdate = { operation: 'UPDATE', resource: 'pods', object: pod, oldObject: pod };
const stranded = (given: object): boolean => {
  const cluster = {
    nodes: [node],
    allNodes: [node],
    podsOf: () => [],
    kubernetesVersion: '1.35.0',
  };
  return isEmpty(Object.keys(features.strandedPods({ ...cluster, ...given })));
};
const passes = ({ Error: error }: features.ExtenderFilterResult): boolean => error === '';

const featureJudges: readonly Judge[] = [
  ['requiredForScheduling', 'Pod', (given) => features.requiredForScheduling(given, version).ok],
  ['requiredForUpdate: old', 'Pod', (given) => features.requiredForUpdate(given, pod, version).ok],
  ['requiredForUpdate: new', 'Pod', (given) => features.requiredForUpdate(pod, given, version).ok],
  ['matchNode', 'Node', (given) => features.matchNode([], given).ok],
  [
    'createNodeFeatureIndex',
    'Node',
    (given) => hasAnswered(features.createNodeFeatureIndex([given])),
  ],
  [
    'createNodeFeatureIndex: add',
    'Node',
    (given) => hasAnswered(features.createNodeFeatureIndex().add(given)),
  ],
  ['preFilter', 'Pod', (given) => features.preFilter(given, component).status !== 'Error'],
  [
    'preFilter: turned off',
    'Pod',
    (given) => features.preFilter(given, { version: '1.34.0' }).status !== 'Error',
  ],
  ['filter', 'Node', (given) => features.filter([], given, component).status === 'Success'],
  [
    'feasibleNodes: pod',
    'Pod',
    (given) => hasAnswered(features.feasibleNodes(given, [capable], component)),
  ],
  [
    'feasibleNodes: node',
    'Node',
    (given) => hasAnswered(features.feasibleNodes(simplePod, [given], component)),
  ],
  ['nodeView', 'Node', (given) => hasAnswered(features.nodeView(given, component))],
  ['podSignature', 'Pod', (given) => features.podSignature(given, component).ok],
  [
    'classifyNodeUpdate',
    'Node',
    (given) => hasAnswered(features.classifyNodeUpdate(node, given, component)),
  ],
  ['nodeQueueingHint', 'Node', (given) => hasAnswered(features.nodeQueueingHint(given, node))],
  ['isHelpful', 'Node', (given) => hasAnswered(features.isHelpful([], undefined, given))],
  [
    'podQueueingHint',
    'Pod',
    (given) =>
      features.podQueueingHint(pod, pod, given, { version: '1.36.0' }).hint === 'QueueSkip',
  ],
  [
    'extenderFilter: pod',
    'Pod',
    (Pod) => passes(features.extenderFilter({ Pod, Nodes: { items: [capable] } }, component)),
  ],
  [
    'extenderFilter: node',
    'Node',
    (given) =>
      passes(features.extenderFilter({ Pod: simplePod, Nodes: { items: [given] } }, component)),
  ],
  [
    'admit: object',
    'Pod',
    (object) => features.admit({ ...podUpdate, object }, { nodes }, component).allowed,
  ],
  [
    'admit: oldObject',
    'Pod',
    (oldObject) => features.admit({ ...podUpdate, oldObject }, { nodes }, component).allowed,
  ],
  ['admitPod', 'Pod', (given) => features.admitPod(given, component).admit],
  [
    'admitPod: turned off',
    'Pod',
    (given) => features.admitPod(given, { ...component, version: '1.34.0' }).admit,
  ],
  ['updatePod: old', 'Pod', (given) => hasAnswered(features.updatePod(given, pod, component))],
  ['updatePod: new', 'Pod', (given) => hasAnswered(features.updatePod(pod, given, component))],
  [
    'preflight: node',
    'Node',
    (given) => hasAnswered(features.preflight({ nodes: [given], pods: [pod], change })),
  ],
  [
    'preflight: pod',
    'Pod',
    (given) => hasAnswered(features.preflight({ nodes: [node], pods: [given], change })),
  ],
  ['strandedPods: node', 'Node', (given) => stranded({ nodes: [given] })],
  ['strandedPods: other node', 'Node', (given) => stranded({ allNodes: [given] })],
  ['strandedPods: pod', 'Pod', (given) => stranded({ podsOf: () => [given] })],
];

async function admits(
  handler: handlers.Handler,
  resource: string,
  object: unknown,
  oldObject: unknown,
): Promise<boolean> {
  const asked = {
    uid: '1',
    operation: 'UPDATE',
    resource: { group: '', version: 'v1', resource },
    object,
    oldObject,
  } as const;
  const { response } = await handlers.answerReview(
    { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request: asked },
    handler,
  );
  return response?.allowed === true && response.warnings === undefined;
}

/** The handlers wait for a promise that a lookup returns. What it resolves to must be right. */
const awaited = (given: never): never =>
  typeof Object(given).then === 'function' ? ([] as never) : given;
const ofProfiles = handlers.cloudProfileHandler(() => options);
const ofParent = (parent: never) =>
  handlers.namespacedCloudProfileHandler(
    () => awaited(parent),
    () => options,
  );
const ofPods = handlers.declaredFeaturesHandler({
  nodes,
  isReady: () => true,
  server: { version },
});

const handlerJudges: readonly Judge[] = [
  ...ofRequest('shootHandler', (given) => {
    const handler = handlers.shootHandler({
      ...options,
      cloudProfileOf: () => awaited(given.cloudProfile as never),
    });
    return admits(handler, 'shoots', given.shoot, given.old);
  }),
  [
    'cloudProfileHandler: object',
    'CloudProfile',
    (given) => admits(ofProfiles, 'cloudprofiles', given, cloudProfile),
  ],
  [
    'cloudProfileHandler: oldObject',
    'CloudProfile',
    (given) => admits(ofProfiles, 'cloudprofiles', cloudProfile, given),
  ],
  [
    'namespacedCloudProfileHandler: object',
    'NamespacedCloudProfile',
    (given) => admits(ofParent(cloudProfile as never), '', given, null),
  ],
  [
    'namespacedCloudProfileHandler: parent',
    'CloudProfile',
    (given) => admits(ofParent(given), '', namespaced, null),
  ],
  ['declaredFeaturesHandler', 'Pod', (given) => admits(ofPods, 'pods', given, pod)],
];

const cluster = { nodes: [node], pods: [pod], budgets: [budget] };

/** A planner skips a wrong entry of a list, and says why. */
const namesNoMistake = (answer: unknown): boolean =>
  !/a (Node|Pod), not /.test(JSON.stringify(answer));

/** One row with a wrong node among the objects of a cluster, and one with a wrong pod. */
const ofCluster = (name: string, ask: (objects: typeof cluster) => unknown): readonly Judge[] => [
  [`${name}: node`, 'Node', (given) => namesNoMistake(ask({ ...cluster, nodes: [given, node] }))],
  [`${name}: pod`, 'Pod', (given) => namesNoMistake(ask({ ...cluster, pods: [given] }))],
];

const machines = snapshotOf(plain);
const { conditionOf, decodeNode, hostReportOf, lint, mayStart, readiness, readMarks, stagingOf } =
  states;
const ofOneNode = {
  conditionOf,
  decodeNode,
  hostReportOf,
  lint,
  mayStart,
  readiness,
  readMarks,
  stagingOf,
};

const stateJudges: readonly Judge[] = [
  ...Object.entries(ofOneNode).map(([name, read]): Judge => [
    name,
    'Node',
    (given) => hasAnswered(read(given)),
  ]),
  ['assignmentOf', 'Node', (given) => hasAnswered(states.assignmentOf(given, []))],
  ['holdOf', 'Node', (given) => hasAnswered(states.holdOf(given, now))],
  ['hasRelevantChange', 'Node', (given) => hasAnswered(states.hasRelevantChange(node, given))],
  [
    'observeLeases',
    'Node',
    (given) => hasAnswered(states.observeLeases([], [given], undefined, now)),
  ],
  [
    'transitionNode',
    'Node',
    (given) => states.transitionNode(given, 'template-changed', { now }).ok,
  ],
  ['selectWrite', 'Node', (given) => hasAnswered(states.selectWrite(given, { now }))],
  ['retryWrite', 'Node', (given) => hasAnswered(states.retryWrite(given, { now }))],
  ['podsToDrain', 'Pod', (given) => hasAnswered(states.podsToDrain([given]))],
  ['drainBlockers', 'Pod', (given) => hasAnswered(states.drainBlockers([given], [budget]))],
  ...ofCluster('checkDrain', (objects) => states.checkDrain(objects, { nodeNames: ['node-1'] })),
  ...ofCluster('nodePools', (objects) => states.nodePools(objects)),
  ...ofCluster('poolSnapshots', (objects) =>
    states
      .poolSnapshots({ ...machines, ...objects })
      .map(({ snapshot }) => states.explain(snapshot, {}, now)),
  ),
  ...ofCluster('explain', (objects) => states.explain({ ...machines, ...objects }, {}, now)),
  ...ofCluster('planConductor', (objects) =>
    states.planConductor({ ...objects, pool: 'a', lease: {} }, {}, now),
  ),
  ...ofCluster('planNodes', (objects) =>
    states.planNodes({ ...objects, target: 'v2', record: undefined }, {}, now),
  ),
];

export const judges: readonly Judge[] = [
  ...shootJudges,
  ...profileJudges,
  ...featureJudges,
  ...handlerJudges,
  ...stateJudges,
];
