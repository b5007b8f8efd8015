import { describe, expect, it } from '@jest/globals';
import type { CloudProfile } from '@gardener-inplace/api';
import { indexProfile } from '../src/model/indexed-profile.js';
import { readShoot } from '../src/model/shoot.js';
import { runMaintenance, type MaintenanceInput } from '../src/planning/maintenance-run.js';
import { fitsPool, VersionChooser } from '../src/planning/maintenance-versions.js';

interface Setup {
  /** Fields of the image version 11.0.0. */
  readonly offer?: object;
  readonly pool?: object;
  readonly status?: object;
}

const inPlace = { updateStrategy: 'AutoInPlaceUpdate' };
const gvisor = { name: 'containerd', containerRuntimes: [{ type: 'gvisor' }] };
const reachableFrom = (minVersionForUpdate: string) => ({
  inPlaceUpdates: { supported: true, minVersionForUpdate },
});

/** Builds a Shoot whose only pool runs the image version 10.1.0, and a profile with 11.0.0. */
function buildInput({ offer, pool, status }: Setup): MaintenanceInput {
  const versions = [
    { version: '10.1.0', inPlaceUpdates: { supported: true } },
    { version: '11.0.0', ...offer },
  ];
  const cloudProfile = { spec: { machineImages: [{ name: 'os', versions }] } } as CloudProfile;
  const machine = { type: 'large', image: { name: 'os', version: '10.1.0' } };
  const workers = [{ name: 'a', minimum: 1, maximum: 2, machine, ...pool }];
  const spec = { kubernetes: { version: '1.33.1' }, provider: { workers } };
  return {
    shoot: readShoot({ spec, status }, 'shipped'),
    chooser: new VersionChooser(indexProfile(cloudProfile)),
    time: Date.parse('2027-01-10T12:00:00Z'),
  };
}

describe('whether an image version fits a pool', () => {
  it.each<Setup & { title: string; fits: boolean }>([
    { title: 'no restrictions', fits: true },
    { title: 'another architecture', offer: { architectures: ['arm64'] }, fits: false },
    { title: 'a missing container runtime', pool: { cri: gvisor }, fits: false },
    { title: 'a listed runtime', offer: { cri: [gvisor] }, pool: { cri: gvisor }, fits: true },
    { title: 'too old a kubelet', offer: { kubeletVersionConstraint: '>= 1.34' }, fits: false },
    { title: 'no support for in-place updates', pool: inPlace, fits: false },
    { title: 'a minimum that is met', offer: reachableFrom('10.0.0'), pool: inPlace, fits: true },
    { title: 'too high a minimum', offer: reachableFrom('10.5.0'), pool: inPlace, fits: false },
  ])('is $fits with $title', ({ fits, ...setup }) => {
    const { shoot, chooser } = buildInput(setup);
    const { catalog, machineTypes } = chooser.profile;
    const offer = catalog.versions.find(({ version }) => version === '11.0.0')!;
    expect(fitsPool(offer, shoot.pools[0]!, machineTypes)).toBe(fits);
  });
});

describe('one run of maintenance', () => {
  it.each<Setup & { outcome: string; version: string }>([
    { outcome: 'updated', version: '11.0.0' },
    { outcome: 'unchanged', version: '10.1.0', offer: { classification: 'preview' } },
    {
      outcome: 'blocked',
      version: '10.1.0',
      offer: reachableFrom('10.0.0'),
      pool: inPlace,
      status: { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a'] } } },
    },
  ])('leaves the pool on $version if the outcome is $outcome', ({ outcome, version, ...setup }) => {
    const result = runMaintenance(buildInput(setup));
    expect({
      outcome: result.outcome,
      version: result.nextShoot.pools[0]?.image?.version,
    }).toEqual({ outcome, version });
  });
});
