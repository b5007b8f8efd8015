// Five consecutive configs of one pool, each in the Secret that gardenlet's own code makes for it.
import type { Secret } from '@gardener-inplace/api';
import { runProgram } from '../harness/go-program.js';

/** What changes in the pool's life. The CA bundles are placeholders, not certificates. */
const first = {
  kubernetesVersion: '1.35.4',
  osVersion: '1443.8.0',
  reservedCpu: '80m',
  caBundle: 'CA 1',
  caRotationTime: undefined as string | undefined,
};
const patchVersion = { ...first, kubernetesVersion: '1.35.5' };
const reserved = { ...patchVersion, reservedCpu: '200m' };
const minorAndOs = { ...reserved, kubernetesVersion: '1.36.2', osVersion: '1592.4.0' };
const caRotation = { ...minorAndOs, caBundle: 'CA 2', caRotationTime: '2026-12-20T10:00:00Z' };

const steps = [
  { name: '1-first', state: first, needsDrain: false },
  { name: '2-patch-version', state: patchVersion, needsDrain: false },
  { name: '3-reserved', state: reserved, needsDrain: true },
  { name: '4-minor-and-os', state: minorAndOs, needsDrain: true },
  { name: '5-ca', state: caRotation, needsDrain: true },
];

const shootOf = (state: typeof first) => {
  const pool = {
    name: 'pool',
    updateStrategy: 'AutoInPlaceUpdate',
    machine: { type: 'metal', image: { name: 'gardenlinux', version: state.osVersion } },
  };
  const rotation = { certificateAuthorities: { lastInitiationTime: state.caRotationTime } };
  return {
    metadata: { name: 'metal', namespace: 'garden-dev' },
    spec: {
      kubernetes: {
        version: state.kubernetesVersion,
        kubelet: { kubeReserved: { cpu: state.reservedCpu } },
      },
      networking: { type: 'calico' },
      provider: { type: 'metal', workers: [pool] },
    },
    status: {
      technicalID: 'shoot--dev--metal',
      ...(state.caRotationTime !== undefined && { credentials: { rotation } }),
    },
  };
};

export interface GardenletSecret {
  readonly name: string;
  /** Whether a node that has the previous config must be drained for this one. */
  readonly needsDrain: boolean;
  readonly secret: Secret;
}

/**
 * @param seed the program that `buildGardenerProgram('seed')` built
 * @throws Error if the program fails
 */
export function makeGardenletSecrets(seed: string): readonly GardenletSecret[] {
  return steps.map(({ name, state, needsDrain }) => {
    const request = {
      shoot: shootOf(state),
      caBundle: state.caBundle,
      updateCommand: '/opt/update-os',
    };
    const secret = JSON.parse(runProgram(seed, JSON.stringify(request), ['secret'])) as Secret;
    return { name, needsDrain, secret };
  });
}
