import * as handlers from '@gardener-inplace/admission-handlers';
import * as features from '@gardener-inplace/declared-features';
import * as nodeState from '@gardener-inplace/node-state';
import * as rollout from '@gardener-inplace/rollout';
import * as validation from '@gardener-inplace/validation';
import * as pools from '@gardener-inplace/worker-pool';
import { rolloutAnswer } from '@gardener-inplace/worker-pool/internal';
import { describe, expect, it } from '@jest/globals';
import { ObjectSerializer } from '@kubernetes/client-node/dist/gen/models/ObjectSerializer.js';
import { dump } from 'js-yaml';
import { type Judge, judges, rightObjects } from './judges.js';
import { now, plain, snapshotOf } from './objects.js';

/** What callers pass by mistake in place of an object. */
const mistakes: Readonly<Record<string, (object: object) => unknown>> = {
  'a promise': (object) => Promise.resolve(object),
  'YAML text': (object) => dump(object, { noRefs: true }),
  'the bytes of a file': (object) => Buffer.from(JSON.stringify(object)),
  'an array': (object) => [object],
  'a Kubernetes list': (object) => ({ kind: 'List', items: [object] }),
  'a list without a kind': (object) => ({ items: [object] }),
  'another kind': (object) => ({ ...object, kind: 'ConfigMap' }),
  'an item of a typed list of another kind': () =>
    ObjectSerializer.deserialize({ metadata: { name: 'a' } }, 'V1Service', ''),
  'the result that holds it': (value) => ({ ok: true, value }),
  'a watch event': (object) => ({ type: 'MODIFIED', object }),
  'the response that holds it': (body) => ({ response: { statusCode: 200 }, body }),
  'the function that loads it': (object) => () => object,
};

async function isYes([, , saysYes]: Judge, given: unknown): Promise<boolean> {
  try {
    return await saysYes(given as never);
  } catch (error) {
    // Our own errors name the mistake. Those of the engine are accidents.
    const isNamed =
      error instanceof TypeError && !/Cannot read|is not (a function|iterable)/.test(error.message);
    if (isNamed) return false;
    throw error;
  }
}

describe.each(judges.map((judge) => [judge[0], judge] as const))('%s', (_, judge) => {
  const right = rightObjects[judge[1]];

  it('says yes to the right object, also without its kind', async () => {
    const { kind: _kind, ...partial } = right;
    expect([await isYes(judge, right), await isYes(judge, partial)]).toEqual([true, true]);
  });

  it('says no, or throws a TypeError, for the wrong kind of thing', async () => {
    const passed: string[] = [];
    for (const [mistake, make] of Object.entries(mistakes)) {
      if (await isYes(judge, make(right))) passed.push(mistake);
    }
    expect(passed).toEqual([]);
  });
});

/** These judge none of the four kinds, or only through a function in the table. */
const otherFunctions = `
  duplicate fieldPath forbidden invalid notSupported required semanticallyEqual toStatus
  validateMachineDeployment validateOperatingSystemConfig validateWorkerResource createRegistry
  defaultGates difference discover featureSet featureSetOf formatFeatureSet forVersion isFeatureName
  isMechanismOn knownNames match recommendedMaxVersion registeredEvents registeredNames registryFor
  releaseOf reportedFeatures requirementsOf retiredFeatures staleFeatures storedFeatures
  validateDeclaredFeatures answerReview extenderRoute inPlacePoolHandler machineDeploymentHandler
  reviewRoute possibleTransitions transitionFor checkPolicy explainNodePool forecastPool holdPatch
  planPool requeueAfter rolloutHistory setAsideWrite buildMachineDeployments buildOperatingSystemConfig
  diffOperatingSystemConfig nodeAgentSecretOf reviewNodeConfig`;

it('a new function at these roots needs a row in the table, or an entry in the list of the others', () => {
  const known = [...judges.map(([call]) => call.split(':')[0]), ...otherFunctions.split(/\s+/)];
  const exported = [validation, pools, features, handlers, nodeState, rollout].flatMap((root) =>
    Object.entries<unknown>(root),
  );
  expect(
    exported.filter(([name, value]) => typeof value === 'function' && !known.includes(name)),
  ).toEqual([]);
});

describe('a slip in another argument', () => {
  const snapshot = snapshotOf(plain);
  const pool = {
    metadata: { name: 'a' },
    spec: { nodeSelector: {}, upToDate: ['true'], apply: ['true'] },
  };
  const promised = (value: unknown) => Promise.resolve(value) as never;

  it.each<[string, () => unknown]>([
    ['a snapshot that is a promise', () => rollout.planPool(promised(snapshot), {}, now)],
    ['a snapshot that is text', () => rollout.planPool('nodes: []' as never, {}, now)],
    ['nodes that are a promise', () => rollout.poolSnapshots({ ...snapshot, nodes: promised([]) })],
    [
      'pods that are a Kubernetes list',
      () => rollout.planPool({ ...snapshot, pods: { items: [] } as never }, {}, now),
    ],
    ['surroundings that are a promise', () => handlers.judgeInPlacePool(pool, promised({}))],
    [
      'a change that is a promise',
      () => features.preflight({ nodes: [], pods: [], change: promised({}) }),
    ],
    [
      'a change with an unknown key',
      () => features.preflight({ nodes: [], pods: [], change: { version: '1.35.0' } as never }),
    ],
    [
      'a version in place of the scheduler',
      () => features.feasibleNodes(plain.pod, [], '1.36.2' as never),
    ],
    [
      'a misspelt gate',
      () =>
        features.feasibleNodes({}, [{}, {}], {
          version: '1.35.4',
          featureGates: { NodeDeclaredFeature: true },
        }),
    ],
    [
      "a pod's spec in place of the pod",
      () => features.feasibleNodes(plain.pod.spec as never, [], { version: '1.36.2' }),
    ],
    [
      'a profile in place of the options',
      () => validation.validateShootCreate(plain.shoot, rightObjects.CloudProfile as never),
    ],
    ['rollouts that are a promise', () => rolloutAnswer(promised([]))],
    [
      'pods that are the bytes of a file',
      () => features.preflight({ nodes: [], pods: Buffer.from('kind: Pod') as never, change: {} }),
    ],
    [
      'surrounding nodes that are text',
      () => validation.reviewInPlacePool(pool, { nodes: 'kind: Node' as never }),
    ],
    ['nodes that are text', () => features.createNodeFeatureIndex('kind: Node' as never)],
  ])('is a TypeError: %s', (_, call) => {
    expect(call).toThrow(TypeError);
  });
});

it('declaredFeaturesHandler warns if it is asked about Shoots', () => {
  const handler = handlers.declaredFeaturesHandler({
    nodes: new Map(),
    isReady: () => true,
    server: { version: '1.36.2' },
  });
  const resource = { group: 'core.gardener.cloud', version: 'v1beta1', resource: 'shoots' };
  const verdict = handler({ uid: '1', operation: 'CREATE', resource, object: plain.shoot });
  expect(verdict).toEqual({ allowed: true, warnings: [expect.stringContaining('only pods')] });
});

it('a member named constructor is data like any other', () => {
  const odd = { metadata: {}, constructor: { getAttributeTypeMap: 1 } };
  expect(nodeState.decodeNode(odd as never).phase).toBe('Idle');
});

describe('a workload', () => {
  const template = { spec: plain.pod.spec };

  it.each([
    ['a Deployment', { kind: 'Deployment', spec: { template } }],
    ['a Deployment from a list', { spec: { template } }],
    ["a Deployment's spec", { template }],
    ['a CronJob from a list', { spec: { jobTemplate: { spec: { template } } } }],
  ])('is not taken for a pod that needs nothing: %s', (_, workload) => {
    expect(features.requiredForScheduling(workload as never, '1.36.1')).toEqual({
      ok: false,
      error: {
        code: 'WRONG_KIND',
        detail: 'expected a Pod, not a workload: pass its pod template',
      },
    });
  });

  it('has a pod template that counts as a pod, also as a class of the client', () => {
    const typed = ObjectSerializer.deserialize(
      template,
      'V1PodTemplateSpec',
      '',
    ) as typeof template;
    expect(features.requiredForScheduling(typed as never, '1.36.1')).toEqual({
      ok: true,
      value: ['UserNamespacesHostNetworkSupport'],
    });
  });
});
