import { describe, expect, it } from '@jest/globals';
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { nextMaintenance } from '../src/index.js';

const now = '2027-01-10T12:00:00Z';
const expired = { expirationDate: '2026-06-01T00:00:00Z' };
const inMarch = { expirationDate: '2027-03-31T23:59:59Z' };
const from = (minVersionForUpdate: string) => ({
  inPlaceUpdates: { supported: true, minVersionForUpdate },
});

type Versions = Readonly<Record<string, object>>;

interface Given {
  readonly kubernetes?: Versions;
  readonly images?: Versions;
  readonly strategy?: string;
  readonly auto?: boolean | null;
  readonly pool?: object;
  readonly shoot?: object;
  readonly at?: string;
}

const listed = (versions: Versions) =>
  Object.entries(versions).map(([version, rest]) => ({ version, ...rest }));

/** A Shoot on Kubernetes 1.33.1 and image 10.1.0, maintained from 23:30 to 00:30 UTC. */
function versionsOf({ kubernetes, images, strategy, auto = true, pool, shoot, at = now }: Given) {
  return nextMaintenance({
    now: at,
    cloudProfile: {
      spec: {
        kubernetes: { versions: listed({ '1.33.1': {}, ...kubernetes }) },
        machineImages: [
          { name: 'os', updateStrategy: strategy, versions: listed({ '10.1.0': {}, ...images }) },
        ],
      },
    } as CloudProfile,
    shoot: {
      spec: {
        kubernetes: { version: '1.33.1' },
        maintenance: {
          timeWindow: { begin: '003000+0100', end: '013000+0100' },
          autoUpdate: { kubernetesVersion: auto, machineImageVersion: auto },
        },
        provider: {
          workers: [
            {
              name: 'a',
              minimum: 1,
              maximum: 2,
              machine: { type: 'large', image: { name: 'os', version: '10.1.0' } },
              ...pool,
            },
          ],
        },
      },
      ...shoot,
    } as Shoot,
  });
}

function forecast(given: Given) {
  const [controlPlane, kubelet, image] = versionsOf(given);
  return { controlPlane: controlPlane?.next, kubelet: kubelet?.next, image: image?.next };
}

describe('the next Kubernetes version', () => {
  it.each<[string, Versions, string | undefined]>([
    ['the highest patch', { '1.33.2': {}, '1.33.10': {}, '1.34.0': {} }, '1.33.10'],
    ['no new minor while the version is supported', { '1.34.0': {} }, undefined],
    ['no preview', { '1.33.2': { classification: 'preview' } }, undefined],
    [
      'a supported patch before a higher deprecated one',
      { '1.33.2': {}, '1.33.3': { classification: 'deprecated' } },
      '1.33.2',
    ],
    [
      'a patch before the next minor once expired',
      { '1.33.1': expired, '1.33.2': {}, '1.34.0': {} },
      '1.33.2',
    ],
    [
      'the next minor, even an expired one',
      { '1.33.1': expired, '1.34.3': expired, '1.35.0': {} },
      '1.34.3',
    ],
    ['never two minors ahead', { '1.33.1': expired, '1.35.0': {} }, undefined],
  ])('is %s', (_, kubernetes, to) => {
    const { controlPlane, kubelet } = forecast({ kubernetes });
    expect([controlPlane?.to, kubelet?.to]).toEqual([to, to]);
  });

  it('of a pool with its own version stops at that of the control plane', () => {
    const given = {
      auto: false,
      kubernetes: { '1.32.0': expired, '1.33.5': {} },
      pool: { kubernetes: { version: '1.32.0' } },
    };
    expect(forecast(given)).toMatchObject({
      controlPlane: undefined,
      kubelet: { to: '1.33.1', reason: 'expired' },
    });
  });
});

describe('the next image version', () => {
  const higher = { '10.3.0': {}, '10.4.0': {}, '12.0.0': {}, '13.0.0': {} };

  it.each<[string, Versions, string | undefined]>([
    ['patch', higher, undefined],
    ['minor', higher, '10.4.0'],
    ['major', higher, '13.0.0'],
    ['major', { ...higher, '10.1.1': {} }, '10.1.1'],
    ['patch', { ...higher, '10.1.0': expired }, '10.3.0'],
    [
      'minor',
      {
        '10.1.0': expired,
        '11.0.0': { classification: 'preview' },
        '12.0.0': {},
        '12.1.0': expired,
      },
      '12.1.0',
    ],
    ['minor', { '10.1.0': expired, '12.0.0': expired, '13.0.0': {} }, '12.0.0'],
    [
      'major',
      {
        '11.0.0': {},
        '12.0.0': { architectures: ['arm64'] },
        '13.0.0': { kubeletVersionConstraint: '>= 1.34' },
      },
      '11.0.0',
    ],
  ])('follows the strategy %s among %j', (strategy, images, to) => {
    expect(forecast({ strategy, images }).image?.to).toBe(to);
  });

  const inPlace = {
    pool: { updateStrategy: 'AutoInPlaceUpdate' },
    images: {
      '10.1.0': from('9.0.0'),
      '11.0.0': from('10.0.0'),
      '12.0.0': from('11.0.0'),
      '13.0.0': {},
    },
  };

  it('can be reached in place', () => {
    expect(forecast(inPlace).image).toMatchObject({ to: '11.0.0', blockedBy: [] });
  });

  it('is refused while the pool is being updated', () => {
    const status = { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a'] } } };
    expect(forecast({ ...inPlace, shoot: { status } }).image?.blockedBy).toMatchObject([
      { rule: 'V-SHOOT-18' },
    ]);
  });

  it('is missing for an image at the end of its life', () => {
    expect(forecast({ images: { '10.1.0': expired } }).image).toMatchObject({
      to: undefined,
      reason: 'expired',
    });
  });
});

describe('the time of an update', () => {
  const patch = { '1.33.2': {} };
  const lifecycle = [
    { classification: 'preview' },
    { classification: 'supported', startTime: '2027-02-01T12:00:00Z' },
  ];

  it.each<[string, Given, string | undefined]>([
    ['the next window', { kubernetes: patch }, '2027-01-10T23:30:00Z'],
    [
      'the window that is open',
      { kubernetes: patch, at: '2027-01-11T00:10:00Z' },
      '2027-01-11T00:10:00Z',
    ],
    [
      'not in the last 15 minutes of a window',
      { kubernetes: patch, at: '2027-01-11T00:20:00Z' },
      '2027-01-11T23:30:00Z',
    ],
    [
      'the expiry, without automatic updates',
      { kubernetes: { ...patch, '1.33.1': inMarch }, auto: false },
      '2027-03-31T23:59:59Z',
    ],
    ['never, if autoUpdate leaves Kubernetes out', { kubernetes: patch, auto: null }, undefined],
    ['never, without either', { kubernetes: patch, auto: false }, undefined],
    [
      'the window after a preview has ended',
      { kubernetes: { '1.33.2': { lifecycle } } },
      '2027-02-01T23:30:00Z',
    ],
    [
      'now, on request',
      {
        kubernetes: patch,
        shoot: { metadata: { annotations: { 'gardener.cloud/operation': 'maintain' } } },
      },
      now,
    ],
    [
      'never for a Shoot in deletion',
      { kubernetes: patch, shoot: { metadata: { deletionTimestamp: now } } },
      undefined,
    ],
  ])('is %s', (_, given, begin) => {
    expect(forecast(given).controlPlane?.window.begin).toBe(begin);
  });

  it('needs the present time', () => {
    expect(() => forecast({ at: 'soon' })).toThrow(TypeError);
  });
});

describe('after the next update', () => {
  const inPlace = { updateStrategy: 'AutoInPlaceUpdate' };
  const expiring = { '1.33.1': inMarch, '1.33.4': inMarch };

  it.each<[string, Given, unknown]>([
    [
      'the forced minor that follows a patch',
      { kubernetes: { ...expiring, '1.34.2': {} } },
      [['1.34.2', '2027-03-31', true]],
    ],
    [
      'the same for a pool with a version of its own',
      { kubernetes: { ...expiring, '1.34.2': {} }, pool: { kubernetes: { version: '1.33.1' } } },
      [['1.34.2', '2027-03-31', true]],
    ],
    [
      'no drain without nodes',
      { kubernetes: { ...expiring, '1.34.2': {} }, pool: { minimum: 0, maximum: 0 } },
      [['1.34.2', '2027-03-31', undefined]],
    ],
    [
      'the failure that follows a patch',
      { kubernetes: expiring },
      [[undefined, '2027-03-31', undefined]],
    ],
    [
      'nothing if the patch never expires',
      { kubernetes: { '1.33.4': {}, '1.34.2': {} } },
      undefined,
    ],
    [
      'a second minor if the first has expired too',
      { kubernetes: { '1.33.1': expired, '1.34.2': expired, '1.35.0': inMarch, '1.36.0': {} } },
      [['1.35.0', '2027-01-11', true]],
    ],
    [
      'nothing after a minor',
      { kubernetes: { '1.33.1': expired, '1.34.2': inMarch, '1.35.0': {} } },
      undefined,
    ],
  ])('comes %s', (_, given, expected) => {
    expect(
      versionsOf(given)[1]?.later?.map(({ to, window, drains }) => [
        to,
        window.begin.slice(0, 10),
        drains,
      ]),
    ).toEqual(expected);
  });

  it.each<[string, Versions, object, string | undefined]>([
    [
      'is below every minimum',
      { '11.0.0': from('10.5.0'), '12.0.0': from('11.0.0') },
      inPlace,
      '11.0.0 V-ADM-03',
    ],
    [
      'has another architecture',
      { '11.0.0': { ...from('10.0.0'), architectures: ['arm64'] } },
      inPlace,
      '11.0.0 V-ADM-05',
    ],
    [
      'can reach one of them',
      { '11.0.0': from('10.0.0'), '12.0.0': from('11.0.0') },
      inPlace,
      undefined,
    ],
    [
      'has only a twin and a preview above it',
      { '10.1.0+plain': {}, '11.0.0': { classification: 'preview' } },
      inPlace,
      undefined,
    ],
    ['is rolled', { '11.0.0': from('10.5.0') }, {}, undefined],
  ])('the newer images are judged for a pool that %s', (_, images, pool, expected) => {
    const { unreachable } = versionsOf({
      images: { '10.1.0': from('10.0.0'), ...images },
      pool,
      auto: false,
    })[2]!;
    expect(unreachable && `${unreachable.version} ${unreachable.reasons[0]?.rule}`).toBe(expected);
  });
});

describe('an operation that is scheduled for the window', () => {
  const ready = { lastOperation: { type: 'Reconcile', state: 'Succeeded' } };
  const failed = { lastOperation: { type: 'Reconcile', state: 'Failed' } };
  const pending = (list: string) => ({
    ...ready,
    inPlaceUpdates: { pendingWorkerUpdates: { [list]: ['other'] } },
  });
  const rotating = (phase: string) => ({
    ...ready,
    credentials: { rotation: { certificateAuthorities: { phase } } },
  });
  const scheduling = (operation: string, status: object | undefined, more: object = {}) => ({
    metadata: { annotations: { 'maintenance.gardener.cloud/operation': operation, ...more } },
    status,
  });
  const rulesAgainst = (given: Given) =>
    forecast(given).controlPlane?.blockedBy.map(({ rule }) => rule);
  const patch = { '1.33.2': {} };

  it.each<[string, string, object | undefined, readonly string[]]>([
    ['rotate-ca-start', 'a ready Shoot', ready, []],
    ['rotate-ca-start', 'a pending automatic pool', pending('autoInPlaceUpdate'), ['V-SHOOT-28']],
    [
      'rotate-credentials-start-without-workers-rollout',
      'a pending manual pool',
      pending('manualInPlaceUpdate'),
      ['V-SHOOT-28'],
    ],
    [
      'rotate-ssh-keypair; rotate-serviceaccount-key-start',
      'a pending pool',
      pending('autoInPlaceUpdate'),
      ['V-SHOOT-28'],
    ],
    [
      'rotate-ssh-keypair; rotate-etcd-encryption-key',
      'a pending pool',
      pending('autoInPlaceUpdate'),
      [],
    ],
    ['from-a-newer-gardener', 'a ready Shoot', ready, []],
    [
      'from-a-newer-gardener;rotate-ca-start',
      'a pending pool',
      pending('autoInPlaceUpdate'),
      ['V-SHOOT-28'],
    ],
    ['rotate-ca-start', 'an unfinished rotation', rotating('Prepared'), ['V-SHOOT-28']],
    ['rotate-ca-complete', 'a prepared rotation', rotating('Prepared'), []],
    ['rotate-ca-complete', 'an unprepared rotation', rotating('Preparing'), ['V-SHOOT-28b']],
    ['rotate-rollout-workers=a', 'a waiting rotation', rotating('WaitingForWorkersRollout'), []],
    ['rotate-rollout-workers=a', 'no rotation', ready, ['V-SHOOT-30']],
    [
      'rotate-serviceaccount-key-start',
      'a hibernated Shoot',
      { ...ready, hibernated: true },
      ['V-SHOOT-31'],
    ],
    ['rotate-ca-start', 'a hibernated Shoot', { ...ready, hibernated: true }, []],
    ['reconcile', 'a ready Shoot', ready, []],
    ['force-in-place-update', 'a ready Shoot', ready, ['V-SHOOT-27']],
    ['rotate-ca-start', 'a failed Shoot', failed, []],
    ['rotate-ca-complete', 'a failed Shoot', failed, ['V-SHOOT-28b']],
    ['rotate-ca-start', 'no status', undefined, []],
    ['rotate-rollout-workers=a', 'no status', undefined, []],
    ['rollout-workers=gone', 'no status', undefined, ['V-SHOOT-29']],
  ])('is judged with the update: %s with %s', (operation, _, status, rules) => {
    expect(rulesAgainst({ kubernetes: patch, shoot: scheduling(operation, status) })).toEqual(
      rules,
    );
  });

  it.each<[string, string, object, readonly string[]]>([
    ['has started by then', 'rotate-etcd-encryption-key-start', ready, []],
    ['waits only for a pending pool', 'rotate-ca-start', pending('manualInPlaceUpdate'), []],
    ['is still refused', 'rotate-ca-start', rotating('Prepared'), ['V-SHOOT-28']],
    [
      'never starts, and the new minor does not have it',
      'rotate-etcd-encryption-key-start',
      failed,
      ['V-SHOOT-27b'],
    ],
  ])('is judged with a later update if it %s', (_, operation, status, rules) => {
    const kubernetes = { '1.33.1': inMarch, '1.34.0': {} };
    expect(rulesAgainst({ kubernetes, shoot: scheduling(operation, status) })).toEqual(rules);
  });

  it('is judged together with a maintenance on request', () => {
    const shoot = scheduling('rotate-ca-start', pending('autoInPlaceUpdate'), {
      'gardener.cloud/operation': 'maintain',
    });
    expect(rulesAgainst({ kubernetes: patch, shoot })).toEqual(['V-SHOOT-28']);
  });

  it.each<[string, object, readonly string[]]>([
    ['replaces force-in-place-update', ready, ['V-SHOOT-18']],
    ['leaves force-in-place-update on a failed Shoot', failed, []],
  ])('%s', (_, lastOperation, rules) => {
    const status = {
      ...lastOperation,
      inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a'] } },
    };
    const { image } = forecast({
      pool: { updateStrategy: 'AutoInPlaceUpdate' },
      images: { '10.1.0': from('9.0.0'), '11.0.0': from('10.0.0') },
      shoot: scheduling('reconcile', status, {
        'gardener.cloud/operation': 'force-in-place-update',
      }),
    });
    expect(image?.blockedBy.map(({ rule }) => rule)).toEqual(rules);
  });
});
