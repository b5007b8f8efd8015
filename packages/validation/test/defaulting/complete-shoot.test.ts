import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { completeShoot, completeStoredShoot } from '../../src/defaulting/complete-shoot.js';
import {
  cloudProfile,
  imageVersion,
  machine,
  pinned,
  pool,
  shoot,
  type PoolPart,
  type ShootPart,
} from '../builders.js';

const options = { now: '2026-01-01T00:00:00Z' };
const profile = cloudProfile(
  [{ version: '1.0.0' }, { version: '1.1.0-rc.1' }, { version: '1.1.0' }, { version: '2.0.0' }],
  {
    kubernetes: {
      versions: [
        { version: '1.32.9', classification: 'deprecated' },
        { version: '1.33.2' },
        { version: '1.33.10' },
        { version: '1.33.11', classification: 'preview' },
        { version: '1.34.1' },
        { version: '1.34.2', expirationDate: '2020-01-01T00:00:00Z' },
      ],
    },
    machineTypes: [{ name: 'm5.large', cpu: '8', memory: '16Gi' }],
  },
);

const withPool = (part: PoolPart): ShootPart => ({ pools: [pool(part)] });
const noImage = withPool(machine({ image: undefined }));
const live = (part: ShootPart): Shoot => ({
  ...shoot(part),
  metadata: { ...shoot(part).metadata, uid: '1' },
});
const firstPool = ({ spec }: Shoot) => spec.provider.workers?.[0];
const complete = (current: ShootPart, old?: Shoot, given?: CloudProfile) =>
  completeShoot(
    {
      shoot: shoot(current),
      old: old && completeStoredShoot(old, given, options),
      cloudProfile: given,
    },
    options,
  );

function summary({ shoot: completed, errors, unresolved }: ReturnType<typeof complete>): string {
  if (errors.length > 0) return errors.map(({ rule, field }) => `${rule} ${field}`).join();
  const first = firstPool(completed);
  const open = unresolved.map((path) => `${path.replace('spec.provider.workers[0]', 'pool')}?`);
  return [
    first?.kubernetes?.version ?? completed.spec.kubernetes.version,
    first?.machine.image?.version ?? '-',
    ...open,
  ].join(' ');
}

describe('versions, with and without a CloudProfile', () => {
  it.each<[string, ShootPart, string, string]>([
    ['a minor', { version: '1.33' }, '1.33.10 1.0.0', '1.33 1.0.0 spec.kubernetes.version?'],
    ['no version', { version: '' }, '1.34.1 1.0.0', ' 1.0.0 spec.kubernetes.version?'],
    [
      'a deprecated minor',
      { version: '1.32' },
      'M-03 spec.kubernetes.version',
      '1.32 1.0.0 spec.kubernetes.version?',
    ],
    [
      'a minor with a v',
      { version: 'v1.33' },
      'M-03 spec.kubernetes.version',
      'M-03 spec.kubernetes.version',
    ],
    [
      'a minor in a pool',
      withPool(pinned('1.33')),
      '1.33.10 1.0.0',
      '1.33 1.0.0 pool.kubernetes.version?',
    ],
    ['no image', noImage, '1.33.2 2.0.0', '1.33.2 - pool.machine.image?'],
    [
      'the major of an image',
      withPool(imageVersion('1')),
      '1.33.2 1.1.0',
      '1.33.2 1 pool.machine.image.version?',
    ],
    [
      'no image on unmanaged machines',
      withPool({ ...machine({ image: undefined }), controlPlane: {} }),
      '1.33.2 -',
      '1.33.2 -',
    ],
  ])('a new Shoot with %s', (_, current, ...expected) => {
    expect(
      [profile, undefined].map((given) => summary(complete(current, undefined, given))),
    ).toEqual(expected);
  });

  it.each<[string, ShootPart, string, string]>([
    [
      'the same minor',
      { version: '1.33' },
      '1.33.10 1.0.0',
      '1.33.2 1.0.0 spec.kubernetes.version?',
    ],
    [
      'a pool ahead of the stored patch',
      { version: '1.33', ...withPool(pinned('1.33.10')) },
      '1.33.10 1.0.0',
      '1.33.10 1.0.0 spec.kubernetes.version? pool.kubernetes.version?',
    ],
    ['the next minor', { version: '1.34' }, '1.34.1 1.0.0', '1.34 1.0.0'],
    ['no image', noImage, '1.33.2 1.0.0', '1.33.2 1.0.0'],
    [
      'the same image major',
      withPool(imageVersion('1')),
      '1.33.2 1.1.0',
      '1.33.2 1.0.0 pool.machine.image.version?',
    ],
    ['the next image major', withPool(imageVersion('2')), '1.33.2 2.0.0', '1.33.2 2'],
  ])('an update from 1.33.2 on 1.0.0 with %s', (_, current, ...expected) => {
    expect(
      [profile, undefined].map((given) => summary(complete(current, live({}), given))),
    ).toEqual(expected);
  });
});

describe('settings', () => {
  it('get their defaults, and nothing from the stored Shoot', () => {
    const old = live({
      kubernetes: { kubelet: { cpuManagerPolicy: 'static', kubeReserved: { cpu: '1' } } },
    });
    const current = {
      kubernetes: { kubelet: { kubeReserved: { memory: '2Gi' }, maxParallelImagePulls: 2 } },
    };
    expect(complete(current, old).shoot.spec.kubernetes.kubelet).toEqual({
      failSwapOn: true,
      imageGCHighThresholdPercent: 50,
      imageGCLowThresholdPercent: 40,
      imageMaximumGCAge: '0s',
      imageMinimumGCAge: '2m0s',
      kubeReserved: { cpu: '80m', memory: '2Gi', pid: '20k' },
      maxParallelImagePulls: 2,
      serializeImagePulls: false,
    });
  });

  it.each<[string, ShootPart, Record<string, unknown>]>([
    [
      'maintenance',
      { spec: { credentialsBindingName: 'c' } },
      { maintenance: { autoUpdate: { kubernetesVersion: true, machineImageVersion: true } } },
    ],
    [
      'the profile reference',
      { spec: { cloudProfileName: 'metal' } },
      { cloudProfile: { kind: 'CloudProfile', name: 'metal' } },
    ],
    [
      'the pod range of a node',
      { kubernetes: { kubelet: { maxPods: 200 } } },
      { kubernetes: { kubeControllerManager: { nodeCIDRMaskSize: 23 } } },
    ],
    [
      'unmanaged machines',
      withPool({ controlPlane: {} }),
      { provider: { workers: [{ updateStrategy: 'AutoInPlaceUpdate' }] } },
    ],
  ])('are filled in for %s', (_, current, expected) => {
    expect(complete(current).shoot.spec).toMatchObject(expected);
  });

  it('reserve by machine size where the stored Shoot shows that its garden does', () => {
    const stored = { cpu: '1', memory: '3Gi', pid: '20k' };
    const old = live(withPool({ kubernetes: { kubelet: { kubeReserved: stored } } }));
    const reserved = (given?: CloudProfile) =>
      firstPool(complete({}, old, given).shoot)?.kubernetes?.kubelet?.kubeReserved;
    expect([reserved(profile), reserved()]).toEqual([
      { cpu: '90m', memory: '2791728742', pid: '20k' },
      stored,
    ]);
    expect(summary(complete(withPool(machine({ type: 'huge' })), old, profile))).toBe(
      'M-04 spec.provider.workers[0].machine.type',
    );
  });

  it('reserve fixed amounts if the stored Shoot has no pool to show what its garden does', () => {
    const { shoot: completed } = complete({}, live({ pools: [] }), profile);
    expect(completed.spec.kubernetes.kubelet?.kubeReserved).toEqual({
      cpu: '80m',
      memory: '1Gi',
      pid: '20k',
    });
  });

  it('of the wrong type stay for the rules to report', () => {
    expect(
      complete({ kubernetes: { version: 1.3, kubelet: 'x' } }, undefined, profile).shoot.spec
        .kubernetes,
    ).toMatchObject({
      version: 1.3,
      kubelet: 'x',
    });
  });
});

describe('what a client cannot set', () => {
  const stored = { deletionTimestamp: '2026-01-01T00:00:00Z', status: { hibernated: true } };
  const owned = ({ metadata, status }: Shoot) => ({
    deletionTimestamp: metadata?.deletionTimestamp,
    status,
  });

  it('makes an unchanged manifest equal the stored Shoot', () => {
    expect(complete({}, live({})).shoot).toEqual(completeStoredShoot(live({})));
  });

  it('comes from the stored Shoot, and is dropped on creation', () => {
    expect(owned(complete({ status: { hibernated: false } }, live(stored)).shoot)).toEqual(stored);
    expect(owned(complete(stored).shoot)).toEqual({});
  });

  it.each([
    ['rotate-ca-start; rotate-ca-start', 'rotate-ca-start'],
    ['rotate-ca-start;rotate-credentials-start', 'rotate-credentials-start'],
    ['rotate-ca-complete;rotate-credentials-start', 'rotate-ca-complete;rotate-credentials-start'],
    ['reconcile', undefined],
  ])('includes redundant operations: %s', (operation, expected) => {
    const old = live({
      status: { lastOperation: { type: 'Reconcile', state: 'Succeeded' } },
    } as ShootPart);
    expect(
      complete({ operation }, old).shoot.metadata?.annotations?.['gardener.cloud/operation'],
    ).toBe(expected);
  });
});

describe('an old Shoot that is a manifest', () => {
  it.each<[ShootPart]>([
    [{}],
    [noImage],
    [{ version: '1.33', ...withPool({ ...imageVersion('1'), ...pinned('1.33') }) }],
    [{ pools: [] }],
  ])('equals the same manifest (%#)', (part) => {
    for (const given of [profile, undefined]) {
      expect(complete(part, shoot(part), given).shoot).toEqual(
        completeStoredShoot(shoot(part), given, options),
      );
    }
  });

  it('leaves versions that it omits unresolved without a profile, for inheriting pools too', () => {
    const part = { version: '', ...noImage };
    expect(summary(complete(part, shoot(part)))).toBe(
      ' - spec.kubernetes.version? pool.kubernetes.version? pool.machine.image?',
    );
  });

  it('gets the last patch of a minor that is no longer supported', () => {
    expect(
      completeStoredShoot(shoot({ version: '1.32' }), profile, options).spec.kubernetes.version,
    ).toBe('1.32.9');
  });

  it('has a two-part image version completed, unlike one from a server', () => {
    const olds = [shoot, live].map((build) =>
      completeStoredShoot(build(withPool(imageVersion('1.1'))), profile, options),
    );
    expect(olds.map((old) => firstPool(old)?.machine.image?.version)).toEqual(['1.1.0', '1.1']);
  });
});
