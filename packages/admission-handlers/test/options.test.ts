import { describe, expect, it } from '@jest/globals';
import { forbidden, type Rule, type ShootUpdate } from '@gardener-inplace/validation';
import {
  answerReview,
  cloudProfileHandler,
  declaredFeaturesHandler,
  extenderRoute,
  type Handler,
  machineDeploymentHandler,
  namespacedCloudProfileHandler,
  shootHandler,
} from '../src/index.js';
import { misspeltGates } from '../src/declared-features.js';
import { cloudProfile, request, review, shoot } from './objects.js';

const cloudProfileOf = () => cloudProfile;
const change = { oldObject: shoot('1.35.4', '1443.8.0'), object: shoot('1.35.4', '1592.4.0') };

const refusing = (id: string): Rule<ShootUpdate> => ({
  id,
  sentence: 'is frozen',
  condition: '',
  source: '',
  check: ({ pairs }) => pairs.map(({ pool }) => forbidden(pool.path)),
});

describe('custom rules in shootHandler', () => {
  const rulesIn = (verdict: unknown) => JSON.stringify(verdict).match(/(?<=\(rule )[A-Z]+/g);

  it.each([
    ['given once', { rules: [refusing('A')] }, ['A']],
    ['given for each request', { optionsOf: () => ({ rules: [refusing('B')] }) }, ['B']],
    [
      'given both ways',
      { rules: [refusing('A')], optionsOf: () => ({ rules: [refusing('B')] }) },
      ['A', 'B'],
    ],
    [
      'beside an undefined list',
      { rules: [refusing('A')], optionsOf: () => ({ rules: undefined as never }) },
      ['A'],
    ],
    ['absent', {}, null],
  ])('run when %s', (_, options, expected) => {
    expect(rulesIn(shootHandler({ cloudProfileOf, ...options })(request(change)))).toEqual(
      expected,
    );
  });

  it('deny the request if one throws', async () => {
    const failures: unknown[] = [];
    const broken = { ...refusing('A'), check: () => JSON.parse('{') as never };
    const { response } = await answerReview(
      review(change),
      shootHandler({ cloudProfileOf, rules: [broken] }),
      (error) => failures.push(error),
    );
    expect([response?.allowed, response?.status?.code, failures.length]).toEqual([false, 500, 1]);
  });
});

it('keeps a fixed gate whatever other gates a request gets', () => {
  const optionsOf = () => ({ featureGates: { Other: true } as never });
  const creation = request({ operation: 'CREATE', object: change.object });
  expect(shootHandler({ cloudProfileOf, optionsOf })(creation)).toMatchObject({ allowed: false });
  expect(
    shootHandler({ cloudProfileOf, optionsOf, featureGates: { InPlaceNodeUpdates: true } })(
      creation,
    ),
  ).toEqual({ allowed: true });
});

describe('a mistake in the options', () => {
  const server = { version: '1.36.2' };
  const features = { nodes: new Map(), isReady: () => true, server };

  it.each([
    [() => shootHandler({ cloudProfileOf, stict: true } as never), 'did you mean "strict"?'],
    [() => shootHandler({ cloudProfileOf, options: {} } as never), 'did you mean "optionsOf"?'],
    [
      () => declaredFeaturesHandler({ ...features, nodes: undefined } as never),
      '"nodes" is required',
    ],
    [
      () => shootHandler({ cloudProfileOf, rules: [{ id: 'A' }] } as never),
      '"rules" must be a list',
    ],
    [() => shootHandler({ cloudProfileOf, now: 'today' }), 'now'],
    [() => shootHandler({ cloudProfileOf, logger: 1 } as never), 'unknown option "logger"'],
    [() => shootHandler({ cloudProfileOf, strict: 'true' } as never), '"strict" must be'],
    [() => shootHandler({ cloudProfileOf, featureGates: 'on' } as never), '"featureGates" must'],
    [
      () => shootHandler({ cloudProfileOf, allowMissingProfile: true } as never),
      'unknown option "allowMissingProfile"',
    ],
    [
      () => extenderRoute({ ...server, featureGates: { NodeDeclaredFeature: true } }),
      'did you mean "NodeDeclaredFeatures"?',
    ],
    [() => shootHandler(undefined as never), '"cloudProfileOf" is required'],
    [() => cloudProfileHandler({ strict: true } as never), '"optionsOf" must be a function'],
    [() => namespacedCloudProfileHandler(undefined as never), '"parentOf" is required'],
    [
      () =>
        declaredFeaturesHandler({ ...features, server: { ...server, featureGate: {} } } as never),
      'did you mean "featureGates"?',
    ],
  ])('throws when the handler is made: %#', (make, message) => {
    expect(make).toThrow(TypeError);
    expect(make).toThrow(message);
  });

  const parentOf = () => cloudProfile;
  describe.each<[string, (optionsOf: () => never) => Handler, unknown]>([
    ['shootHandler', (optionsOf) => shootHandler({ cloudProfileOf, optionsOf }), change.object],
    ['cloudProfileHandler', cloudProfileHandler, cloudProfile],
    [
      'namespacedCloudProfileHandler',
      (optionsOf) => namespacedCloudProfileHandler(parentOf, optionsOf),
      { metadata: { name: 'mine' }, spec: { parent: { kind: 'CloudProfile', name: 'metal' } } },
    ],
    [
      'machineDeploymentHandler',
      machineDeploymentHandler,
      {
        metadata: { name: 'a' },
        spec: { template: { spec: { class: { kind: 'MachineClass', name: 'a' } } } },
      },
    ],
  ])('of %s', (name, make, object) => {
    it.each([
      [{ stict: true }, 'did you mean "strict"?'],
      [{ tenant: 'a' }, 'unknown option "tenant"'],
      [{ allowMissingProfile: true }, 'unknown option "allowMissingProfile"'],
      [{ vocabulary: 'GEP' }, '"vocabulary" must be'],
      [{ featureGates: { InPlaceNodeUpdate: true } }, 'did you mean "InPlaceNodeUpdates"?'],
      [Promise.resolve({}), 'not a promise'],
    ])('throws at the start, or for the request that has it: %j', (mistake, message) => {
      expect(() => make(() => mistake as never)).toThrow(message);

      let options: object = { strict: true, featureGates: { OfAnotherRelease: true } };
      const handler = make(() => options as never);
      options = mistake;
      expect(() => handler(request({ ...change, object }))).toThrow(message);
    });

    it('is a custom rule, unless the handler runs it', () => {
      const withRule = () => make(() => ({ rules: [refusing('A')] }) as never);
      if (name === 'shootHandler') expect(withRule).not.toThrow();
      else expect(withRule).toThrow('unknown option "rules"');
    });

    it('is not a source of options that is still loading', () => {
      const handler = make(() => JSON.parse('') as never);
      expect(() => handler(request({ ...change, object }))).toThrow('JSON');
    });
  });
});

describe('a misspelt feature gate', () => {
  it.each([
    ['InPlaceNodeUpdate', 1],
    ['inPlaceNodeUpdates', 1],
    ['NodeDeclaredFeature', 1],
    ['DRANodeAllocatableResource', 1],
    ['InPlaceNodeUpdates', 0],
    ['InPlacePodVerticalScaling', 0],
  ])('%s gives %i warnings', (gate, count) => {
    expect(misspeltGates({ [gate]: true })).toEqual(
      Array.from({ length: count }, () => expect.stringContaining(`"${gate}"`)),
    );
  });
});

describe('what cannot be judged is not admitted', () => {
  const handler = shootHandler({ cloudProfileOf });

  it.each([null, 'text', {}, { request: null }])('the body %j', async (body) => {
    expect((await answerReview(body as never, handler)).response?.allowed).toBe(false);
  });

  it.each([undefined, 'update'])('a forbidden change under the operation %s', (operation) => {
    expect(
      handler(
        request({ ...change, object: shoot('1.37.0', '1443.8.0'), operation: operation as never }),
      ),
    ).toMatchObject({
      allowed: false,
    });
  });

  it('a NamespacedCloudProfile whose parent is not found asynchronously', async () => {
    const object = {
      metadata: { name: 'mine' },
      spec: { parent: { kind: 'CloudProfile', name: 'metal' } },
    };
    const ask = (parent?: typeof cloudProfile) =>
      namespacedCloudProfileHandler(async () => parent)(request({ object }));
    expect([(await ask(cloudProfile)).allowed, (await ask()).allowed]).toEqual([true, false]);
  });
});
