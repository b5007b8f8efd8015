import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { type PoolImpact, reviewShoot } from '../../src/index.js';
import { poolWith, shootWith } from '../shoots.js';

/** Merge patches. The one for a pool applies to both pools. */
interface Edit {
  readonly pool?: object;
  readonly spec?: object;
  readonly annotations?: object;
}

const pools = [poolWith({ name: 'control-plane', controlPlane: {} }), poolWith({ name: 'worker' })];

const shootOf = ({ pool = {}, spec = {}, annotations = {} }: Edit): unknown =>
  mergePatch(
    shootWith(),
    mergePatch(
      {
        metadata: { annotations },
        spec: { provider: { workers: pools.map((each) => mergePatch(each, pool)) } },
      },
      { spec },
    ),
  );

const impactOf = (after: Edit, before: Edit = {}): readonly PoolImpact[] =>
  reviewShoot(
    { old: shootOf(before), shoot: shootOf(after) },
    { now: '2027-01-10T12:00:00Z' },
  ).impact().pools;

const summarize = ({ fate, drains, atOnce, shrinks, notes = [] }: PoolImpact): string =>
  [
    fate,
    ...(drains ? ['drains'] : []),
    ...(shrinks ? ['shrinks'] : []),
    ...atOnce.map(({ item }) => item),
    ...notes.map(({ code }) => code),
  ].join(' ');

const kubernetes = (section: object): Edit => ({ spec: { kubernetes: section } });
const image = (version: string | null): Edit => ({ pool: { machine: { image: { version } } } });
const minor = kubernetes({ version: '1.33.0' });
const patch = kubernetes({ version: '1.32.4' });

describe('a self-hosted Shoot on unmanaged machines', () => {
  it.each<[string, Edit, string, string]>([
    ['a minor', minor, 'inPlaceAuto drains', 'untouched neverFinishes'],
    ['a patch', patch, 'untouched kubernetesPatch', 'untouched kubernetesPatch'],
    [
      'an image version',
      image('1592.2.0'),
      'inPlaceAuto drains unknown',
      'untouched neverFinishes',
    ],
    ['no image version', image(null), 'untouched other', 'untouched other'],
    [
      'no image version and a patch',
      { ...image(null), ...patch },
      'untouched kubernetesPatch other',
      'untouched kubernetesPatch other',
    ],
    [
      'a kubelet setting that needs a drain',
      kubernetes({ kubelet: { cpuManagerPolicy: 'static' } }),
      'inPlaceAuto drains',
      'untouched neverFinishes',
    ],
    [
      'that setting and a patch, which waits for it',
      kubernetes({ version: '1.32.4', kubelet: { cpuManagerPolicy: 'static' } }),
      'inPlaceAuto drains other',
      'untouched neverFinishes other',
    ],
    [
      'another kubelet setting',
      kubernetes({ kubelet: { maxPods: 50 } }),
      'untouched kubeletSetting',
      'untouched kubeletSetting',
    ],
    [
      'a default that is written out',
      kubernetes({ kubelet: { cpuManagerPolicy: 'none' } }),
      'untouched unknown',
      'untouched unknown',
    ],
    [
      'a rotation',
      { annotations: { 'gardener.cloud/operation': 'rotate-ca-start' } },
      'inPlaceAuto drains other',
      'untouched neverFinishes other',
    ],
    ['a lower maximum', { pool: { maximum: 4 } }, 'untouched other', 'untouched other'],
    [
      'no worker pool',
      { spec: { provider: { workers: [pools[0]] } } },
      'untouched',
      'removed other',
    ],
  ])('gets %s', (_, edit, controlPlane, worker) => {
    expect(impactOf(edit).map(summarize)).toEqual([controlPlane, worker]);
  });

  it('says that it is not known whether a value is the default of the machine type', () => {
    const threshold = (memoryAvailable?: string): Edit => ({
      pool: {
        kubernetes: { kubelet: { evictionHard: { imageFSAvailable: '5%', memoryAvailable } } },
      },
    });
    expect(impactOf(threshold('1Gi'), threshold()).map(summarize)).toEqual([
      'inPlaceAuto drains unknown',
      'untouched neverFinishes unknown',
    ]);
  });

  it('names what the workers wait for, and how to drain them', () => {
    expect(impactOf(minor)[1]).toMatchObject({
      triggers: [{ item: 'kubernetesMinor' }],
      notes: [
        { path: 'spec.kubernetes.version', detail: expect.stringContaining('needs-drain=true') },
      ],
    });
  });
});

describe('a self-hosted Shoot on managed machines', () => {
  it.each(['credentialsBindingName', 'secretBindingName'])('updates all pools: %s', (binding) => {
    const spec = { [binding]: 'a' };
    const impact = impactOf({ spec: { ...spec, ...minor.spec } }, { spec });
    expect(impact.map(summarize)).toEqual(['inPlaceAuto drains', 'inPlaceAuto drains']);
  });
});
