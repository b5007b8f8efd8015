import { describe, expect, it } from '@jest/globals';
import {
  type AdmissionRequest,
  type Handler,
  machineDeploymentHandler,
  shootHandler,
} from '@gardener-inplace/admission-handlers';
import type {
  CloudProfile,
  MachineDeployment,
  Result,
  Shoot,
  ShootWorker,
} from '@gardener-inplace/api';
import { nextMaintenance, validateWorkerResource } from '@gardener-inplace/validation';
import { buildMachineDeployments, buildWorker } from '@gardener-inplace/worker-pool';
import fc from 'fast-check';

const options = {
  strict: true,
  now: '2027-01-04T12:00:00Z',
  featureGates: { InPlaceNodeUpdates: true },
};
const technicalID = 'shoot--dev--demo';

const imageOf = (version: string, minVersionForUpdate: string) => ({
  version,
  architectures: ['amd64'],
  inPlaceUpdates: { supported: true, minVersionForUpdate },
});

const cloudProfile: CloudProfile = {
  metadata: { name: 'metal' },
  spec: {
    kubernetes: { versions: [{ version: '1.35.4' }, { version: '1.35.4-rc.1' }] },
    machineImages: [{ name: 'os', versions: [imageOf('1.8.0', '1.0.5'), imageOf('1.0', '1.0')] }],
    machineTypes: [{ name: 'large', architecture: 'amd64' }],
  },
};

const machineOf = (version: string) => ({
  type: 'large',
  architecture: 'amd64',
  image: { name: 'os', version },
});

const shootOf = (pool: Partial<ShootWorker>, version = '1.35.4'): Shoot => ({
  metadata: { name: 'demo', namespace: 'garden-dev' },
  spec: {
    cloudProfile: { name: 'metal' },
    region: 'west',
    kubernetes: { version },
    maintenance: {
      autoUpdate: { kubernetesVersion: true, machineImageVersion: true },
      timeWindow: { begin: '220000+0000', end: '230000+0000' },
    },
    provider: {
      type: 'metal',
      workers: [{ name: 'a', minimum: 1, maximum: 1, machine: machineOf('1.8.0'), ...pool }],
    },
  },
});

const shoots = shootHandler({ ...options, cloudProfileOf: () => cloudProfile });
const deployments = machineDeploymentHandler(() => options);

/** The message with which the handler refuses the write, if it does. */
async function refusalOf(
  handler: Handler,
  write: Pick<AdmissionRequest, 'object' | 'oldObject' | 'userInfo'>,
): Promise<string | undefined> {
  const operation = write.oldObject === undefined ? 'CREATE' : 'UPDATE';
  const verdict = await handler({
    uid: '1',
    operation,
    resource: { group: '', version: '', resource: '' },
    ...write,
  });
  return verdict.allowed ? undefined : verdict.status.message;
}

function valueOf<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(JSON.stringify(result));
  return result.value;
}

function objectsOf(shoot: Shoot, existing: readonly MachineDeployment[]) {
  const worker = valueOf(buildWorker({ shoot, namespace: technicalID, cloudProfile }));
  const built = (worker.spec.pools ?? []).map((pool) =>
    valueOf(buildMachineDeployments({ worker, pool, technicalID, existing })),
  );
  return {
    worker,
    machineDeployments: built.flatMap(({ machineDeployments }) => machineDeployments),
  };
}

const bound = fc.oneof(
  fc.integer({ min: -1, max: 5 }),
  fc.constantFrom(-1, 0, 1, 25, 75, 99, 100, 101).map((percent) => `${percent}%`),
);
const size = fc.record({
  minimum: fc.nat(4),
  maximum: fc.nat(13),
  zones: fc.nat(4).map((count) => ['a', 'b', 'c', 'd'].slice(0, count)),
});
const strategy = fc.oneof(
  fc.record({
    updateStrategy: fc.constantFrom('AutoInPlaceUpdate', 'AutoRollingUpdate'),
    maxSurge: bound,
    maxUnavailable: bound,
  }),
  fc.record({ updateStrategy: fc.constant('ManualInPlaceUpdate') }),
);
const anyShoot = fc
  .tuple(size, strategy)
  .map(([sized, updated]) => shootOf({ ...sized, ...updated }));

describe('with strict, what Gardener writes for an accepted Shoot is accepted', () => {
  it('the Worker and the MachineDeployments, when they are created, updated, scaled, hibernated and deleted', async () => {
    const property = fc.asyncProperty(anyShoot, anyShoot, async (first, second) => {
      fc.pre((await refusalOf(shoots, { object: first })) === undefined);
      fc.pre((await refusalOf(shoots, { oldObject: first, object: second })) === undefined);
      const before = objectsOf(first, []);
      const after = objectsOf(second, before.machineDeployments);
      expect(validateWorkerResource({ worker: before.worker }, options)).toEqual([]);
      expect(validateWorkerResource({ worker: after.worker, old: before.worker }, options)).toEqual(
        [],
      );

      const writes = after.machineDeployments.flatMap((stored, zone) => [
        { object: stored },
        { oldObject: before.machineDeployments[zone], object: stored },
        ...[0, 13].map((replicas) => ({
          oldObject: stored,
          object: { ...stored, spec: { ...stored.spec, replicas } },
        })),
        {
          oldObject: stored,
          object: {
            ...stored,
            metadata: { ...stored.metadata, deletionTimestamp: options.now, finalizers: [] },
          },
        },
      ]);
      for (const write of writes) expect(await refusalOf(deployments, write)).toBeUndefined();
    });
    await fc.assert(property, { numRuns: 200 });
  });

  const inPlace = { updateStrategy: 'AutoInPlaceUpdate', maxSurge: 0, maxUnavailable: 1 } as const;
  const partial = shootOf({ ...inPlace, machine: machineOf('1.0') });
  const pinned = (version: string) =>
    shootOf({ ...inPlace, kubernetes: { version } }, '1.35.4-rc.1');
  const maintenance = { username: 'system:serviceaccount:kube-system:gardener-controller-manager' };

  it('maintenance chooses an image that STRICT-04 would refuse', () => {
    const forecast = nextMaintenance({ shoot: partial, cloudProfile, now: options.now });
    expect(forecast.find(({ image }) => image === 'os')?.next).toMatchObject({
      to: '1.8.0',
      blockedBy: [],
    });
  });

  it.each([
    [
      'updates an image from a version with two parts',
      partial,
      shootOf(inPlace),
      'leaves parts out',
    ],
    [
      "caps a pool's version at that of the control plane",
      pinned('1.35.4'),
      pinned('1.35.4-rc.1'),
      'pre-release',
    ],
  ])('maintenance %s, which others may not', async (_, oldObject, object, refusal) => {
    const sameNameElsewhere = {
      username: 'system:serviceaccount:garden-dev:gardener-controller-manager',
    };
    expect(await refusalOf(shoots, { object: oldObject })).toBeUndefined();
    expect(await refusalOf(shoots, { oldObject, object, userInfo: maintenance })).toBeUndefined();
    expect(await refusalOf(shoots, { oldObject, object, userInfo: sameNameElsewhere })).toContain(
      refusal,
    );
    expect(await refusalOf(shoots, { oldObject, object })).toContain(refusal);
  });

  it('all other rules apply to maintenance too', async () => {
    expect(
      await refusalOf(shoots, {
        oldObject: shootOf(inPlace),
        object: partial,
        userInfo: maintenance,
      }),
    ).toContain('cannot go back');
  });
});
