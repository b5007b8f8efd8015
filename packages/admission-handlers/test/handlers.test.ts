import { describe, expect, it } from '@jest/globals';
import type { Node, Pod } from '@gardener-inplace/api';
import {
  answerReview,
  cloudProfileHandler,
  declaredFeaturesHandler,
  machineDeploymentHandler,
  namespacedCloudProfileHandler,
  shootHandler,
} from '../src/index.js';
import { reviewProblem } from '../src/review.js';
import { cloudProfile, request, review, shoot } from './objects.js';

const handler = shootHandler({
  cloudProfileOf: ({ spec }) => (spec.cloudProfile?.name === 'metal' ? cloudProfile : undefined),
});

const refusal = async (facts: Parameters<typeof request>[0], using = handler) => {
  const verdict = await using(request(facts));
  if (verdict.allowed) return [];
  const { causes = [] } = (verdict.status.details ?? {}) as {
    readonly causes?: readonly { readonly field: string }[];
  };
  return [verdict.status.code, ...causes.map(({ field }) => field)];
};

describe('the handler for Shoots', () => {
  it.each([
    ['one minor up', '1.36.2', '1443.8.0', []],
    [
      'a minor skipped',
      '1.37.0',
      '1443.8.0',
      [422, 'spec.kubernetes.version', 'spec.provider.workers[0].kubernetes.version'],
    ],
    ['an image that is reachable', '1.35.4', '1592.4.0', []],
    [
      'an image below the minimum',
      '1.35.4',
      '1443.7.0',
      [422, 'spec.provider.workers[0].machine.image.version'],
    ],
  ])('%s', async (_, kubernetes, image, expected) => {
    expect(
      await refusal({ oldObject: shoot('1.35.4', '1443.8.0'), object: shoot(kubernetes, image) }),
    ).toEqual(expected);
  });

  it('asks the CloudProfile only after the static rules had nothing to say', async () => {
    expect(
      await refusal({
        oldObject: shoot('1.35.4', '1443.8.0'),
        object: shoot('1.35.4', '1592.5.0'),
      }),
    ).toEqual([422, 'spec.provider.workers[0].machine.image.version']);
  });

  const stray = (image: string) => ({
    ...shoot('1.35.4', image),
    spec: { ...shoot('1.35.4', image).spec, cloudProfile: { name: 'nowhere' } },
  });

  it('refuses an image that would have to be looked up in a CloudProfile nobody knows', async () => {
    expect(await refusal({ oldObject: stray('1443.8.0'), object: stray('1592.4.0') })).toEqual([
      422,
      'spec.cloudProfile',
    ]);
    const gated = shootHandler({
      cloudProfileOf: () => undefined,
      optionsOf: () => ({ featureGates: { InPlaceNodeUpdates: true } }),
    });
    expect(await refusal({ operation: 'CREATE', object: stray('1443.8.0') }, gated)).toEqual([
      422,
      'spec.cloudProfile',
    ]);
  });

  it('refuses any other change of the spec without the CloudProfile, but not a label', async () => {
    const old = stray('1443.8.0');
    const upgraded = { ...old, spec: { ...old.spec, kubernetes: { version: '1.36.2' } } };
    expect(await refusal({ oldObject: old, object: upgraded })).toEqual([422, 'spec.cloudProfile']);
    expect(
      await refusal({
        oldObject: old,
        object: { ...old, metadata: { ...old.metadata, labels: { team: 'a' } } },
      }),
    ).toEqual([]);
  });

  it('lets a Shoot whose CloudProfile is gone lose its finalizer', async () => {
    const beingDeleted = {
      ...stray('1443.8.0'),
      metadata: {
        name: 'demo',
        deletionTimestamp: '2026-11-30T12:00:00Z',
        finalizers: ['gardener'],
      },
    };
    expect(
      await refusal({
        oldObject: beingDeleted,
        object: { ...beingDeleted, metadata: { ...beingDeleted.metadata, finalizers: [] } },
      }),
    ).toEqual([]);
  });

  it('names the rule in every cause', async () => {
    const verdict = await handler(
      request({ oldObject: shoot('1.35.4', '1443.8.0'), object: shoot('1.37.0', '1443.8.0') }),
    );
    const { causes } = (
      verdict as unknown as {
        readonly status: {
          readonly details: { readonly causes: readonly { readonly message: string }[] };
        };
      }
    ).status.details;
    expect(causes.map(({ message }) => /\(rule (.+)\)$/.exec(message)?.[1])).toEqual([
      'V-SHOOT-12',
      'V-SHOOT-11',
    ]);
  });

  it('refuses a structure that is none, with a path', async () => {
    expect(
      await refusal({
        oldObject: shoot('1.35.4', '1443.8.0'),
        object: { spec: { kubernetes: { version: 7 }, provider: { workers: [] } } },
      }),
    ).toEqual([422, 'spec.kubernetes.version']);
  });

  it.each([
    ['deletion', { operation: 'DELETE' as const }],
    [
      'a write of the status',
      {
        subResource: 'status',
        oldObject: shoot('1.35.4', '1443.8.0'),
        object: shoot('1.37.0', '1443.8.0'),
      },
    ],
  ])('lets %s pass', async (_, facts) => {
    expect(await refusal(facts)).toEqual([]);
  });
});

describe('the handlers for profiles and deployments', () => {
  const profileWith = (minVersionForUpdate: string) => ({
    ...cloudProfile,
    spec: {
      machineImages: [
        {
          name: 'gardenlinux',
          versions: [
            { version: '1443.8.0', inPlaceUpdates: { supported: true, minVersionForUpdate } },
          ],
        },
      ],
    },
  });

  it('refuses a minimum that is no version', async () => {
    expect(
      await refusal({ operation: 'CREATE', object: profileWith('new') }, cloudProfileHandler()),
    ).toEqual([422, 'spec.machineImages[0].versions[0].minVersionForInPlaceUpdate']);
    expect(
      await refusal(
        { operation: 'CREATE', object: profileWith('1312.3.0') },
        cloudProfileHandler(),
      ),
    ).toEqual([]);
  });

  it('refuses an override of what the parent says about updates in place', async () => {
    const profile = {
      ...profileWith('1312.3.0'),
      kind: 'NamespacedCloudProfile',
      spec: { parent: { kind: 'CloudProfile', name: 'metal' }, ...profileWith('1312.3.0').spec },
    };
    const handle = namespacedCloudProfileHandler(() => cloudProfile);
    expect(await refusal({ operation: 'CREATE', object: profile }, handle)).toContain(
      'spec.machineImages[0].versions[0].inPlaceUpdates',
    );
  });

  it.each([undefined, cloudProfile])(
    'refuses a profile without the parent that it names: %#',
    async (parent) => {
      const profile = {
        ...profileWith('1312.3.0'),
        kind: 'NamespacedCloudProfile',
        spec: { parent: { kind: 'CloudProfile', name: 'nowhere' } },
      };
      expect(
        await refusal(
          { operation: 'CREATE', object: profile },
          namespacedCloudProfileHandler(() => parent),
        ),
      ).toEqual([422, 'spec.parent']);
    },
  );

  it('refuses a deployment without a budget', async () => {
    const deployment = {
      apiVersion: 'machine.sapcloud.io/v1alpha1',
      kind: 'MachineDeployment',
      metadata: { name: 'pool-z1' },
      spec: {
        replicas: 1,
        selector: { matchLabels: { name: 'pool-z1' } },
        strategy: {
          type: 'InPlaceUpdate',
          inPlaceUpdate: { maxSurge: 0, orchestrationType: 'Auto' },
        },
        template: {
          metadata: { labels: { name: 'pool-z1' } },
          spec: { class: { kind: 'MachineClass', name: 'a' } },
        },
      },
    };
    expect(
      await refusal({ operation: 'CREATE', object: deployment }, machineDeploymentHandler()),
    ).toEqual([422, 'spec.strategy.inPlaceUpdate.maxUnavailable']);
  });
});

describe('fields that nobody knows', () => {
  const fromTheFuture = { fromTheFuture: 1 };
  const deployment = {
    metadata: { name: 'pool-z1' },
    spec: {
      replicas: 1,
      selector: { matchLabels: { name: 'pool-z1' } },
      strategy: {
        type: 'InPlaceUpdate',
        inPlaceUpdate: {
          maxSurge: 0,
          maxUnavailable: 1,
          orchestrationType: 'Auto',
          ...fromTheFuture,
        },
      },
      template: {
        metadata: { labels: { name: 'pool-z1' } },
        spec: { class: { kind: 'MachineClass', name: 'a' } },
      },
      ...fromTheFuture,
    },
  };
  const { spec } = shoot('1.35.4', '1443.8.0');
  const workers = spec.provider.workers?.map((pool) => ({ ...pool, ...fromTheFuture }));
  const known = shoot('1.35.4', '1443.8.0');
  const machineImages = cloudProfile.spec?.machineImages?.map((image) => ({
    ...image,
    ...fromTheFuture,
  }));
  it.each([
    [
      'a Shoot',
      {
        oldObject: known,
        object: { ...known, spec: { ...spec, provider: { ...spec.provider, workers } } },
      },
      handler,
    ],
    [
      'a CloudProfile',
      {
        operation: 'CREATE' as const,
        object: { ...cloudProfile, spec: { ...cloudProfile.spec, machineImages } },
      },
      cloudProfileHandler(),
    ],
    [
      'a NamespacedCloudProfile',
      {
        operation: 'CREATE' as const,
        object: {
          metadata: { name: 'own' },
          spec: { parent: { kind: 'CloudProfile', name: 'metal' }, ...fromTheFuture },
        },
      },
      namespacedCloudProfileHandler(() => cloudProfile),
    ],
    [
      'a MachineDeployment',
      { operation: 'CREATE' as const, object: deployment },
      machineDeploymentHandler(),
    ],
  ])('of %s are left to its schema', async (_, facts, using) => {
    expect(await refusal(facts, using)).toEqual([]);
  });
});

describe('the handler for declared features', () => {
  const node: Node = { metadata: { name: 'n1' }, status: { declaredFeatures: [] } };
  const pod = (cpu: string, generation: number): Pod => ({
    metadata: { name: 'p', namespace: 'default', generation },
    spec: {
      nodeName: 'n1',
      initContainers: [{ name: 'setup', resources: { requests: { cpu } } }],
      containers: [{ name: 'main' }],
    },
  });
  const handle = declaredFeaturesHandler({
    nodes: new Map([['n1', node]]),
    isReady: () => true,
    server: { version: '1.36.2' },
  });

  it('refuses a resize that the node can not carry out', async () => {
    const verdict = await handle(
      request({
        resource: { group: '', version: 'v1', resource: 'pods' },
        subResource: 'resize',
        oldObject: pod('1', 1),
        object: pod('2', 2),
      }),
    );
    expect(verdict).toEqual({
      allowed: false,
      status: {
        code: 403,
        reason: 'Forbidden',
        message: expect.stringContaining('InPlacePodVerticalScalingInitContainers'),
      },
    });
  });

  it('lets everything else pass', async () => {
    expect(
      await handle(
        request({
          resource: { group: '', version: 'v1', resource: 'pods' },
          oldObject: pod('1', 1),
          object: pod('1', 1),
        }),
      ),
    ).toEqual({ allowed: true });
  });
});

describe('an AdmissionReview', () => {
  it('is answered with the uid that asked', async () => {
    const answer = await answerReview(review({ uid: 'abc' }), () => ({ allowed: true }));
    expect(answer).toEqual({
      apiVersion: 'admission.k8s.io/v1',
      kind: 'AdmissionReview',
      response: { uid: 'abc', allowed: true },
    });
  });

  it('is refused when its handler throws: nothing passes unchecked', async () => {
    const reported: unknown[] = [];
    const handler = () => {
      throw new Error('cache of 10.0.0.1 is gone');
    };
    const answer = await answerReview(review({}), handler, (error, uid) =>
      reported.push((error as Error).message, uid),
    );
    expect(answer.response).toEqual({
      uid: 'request-1',
      allowed: false,
      status: { code: 500, reason: 'InternalError', message: 'the request could not be checked' },
    });
    expect(reported).toEqual(['cache of 10.0.0.1 is gone', 'request-1']);
  });

  const start = `${'x'.repeat(240)} on`;
  it.each([
    ['of 256 characters whole', `${start} node-1234567`, `${start} node-1234567`],
    ['without a name that does not fit', `${start} node-12345678`, `${start} ...`],
    ['with the last name that fits', `${start} node-123 and more`, `${start} node-123 ...`],
    ['of one long word cut', 'x'.repeat(300), `${'x'.repeat(252)} ...`],
  ])('carries a warning %s', async (_, warning, expected) => {
    const answer = await answerReview(review({}), () => ({ allowed: true, warnings: [warning] }));
    expect(answer.response?.warnings).toEqual([expected]);
  });

  const nested = (depth: number): unknown => JSON.parse('['.repeat(depth) + ']'.repeat(depth));
  it.each([
    ['UPDATE', 500, 500, undefined],
    ['UPDATE', 501, 1, 'the object is nested more than 500 levels deep'],
    ['UPDATE', 1, 9000, 'the stored object is nested more than 500 levels deep'],
    ['DELETE', 1, 9000, undefined],
  ] as const)('of %s with objects %i and %i deep', async (operation, depth, oldDepth, reason) => {
    const facts = { operation, object: nested(depth), oldObject: nested(oldDepth) };
    const { response } = await answerReview(review(facts), () => ({ allowed: true }));
    expect(response?.status?.message.split(':')[0]).toBe(reason);
  });

  it('of a Shoot in deletion reaches the handler, however deep it is', async () => {
    const object = { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' }, spec: nested(600) };
    const facts = { operation: 'UPDATE', object, oldObject: object } as const;
    const { response } = await answerReview(review(facts), () => ({ allowed: true }));
    expect(response?.allowed).toBe(true);
  });

  it('that is not parsed is denied, and the listener learns why', async () => {
    const failures: unknown[] = [];
    const text = JSON.stringify(review({})) as never;
    const { response } = await answerReview(
      text,
      () => ({ allowed: true }),
      (error) => failures.push(error),
    );
    expect([response?.allowed, String(failures)]).toEqual([false, expect.stringMatching(/parsed/)]);
  });

  it.each([
    [null, 'the body is not a JSON object'],
    [
      { kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1beta1' },
      'the body is not an AdmissionReview of admission.k8s.io/v1',
    ],
    [{ kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1' }, 'the review has no request'],
    [
      { kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1', request: {} },
      'the request has no uid',
    ],
    [
      { kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1', request: { uid: 'a' } },
      'the request names no resource',
    ],
    [review({}), undefined],
  ])('is told from what is none: %j', (body, problem) => {
    expect(reviewProblem(body)).toBe(problem);
  });
});
