import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { judgeShoot, versionChoices } from '@gardener-inplace/validation';
import type { Comparison } from '../row.js';
import { cloudProfile as fiveImages, shootOf } from './shoot-update.js';

const kubernetes = Array.from({ length: 40 }, (_, index) => ({
  version: `1.${30 + Math.floor(index / 5)}.${index % 5}`,
}));
const cloudProfile: CloudProfile = {
  ...fiveImages,
  spec: {
    ...fiveImages.spec,
    kubernetes: { versions: kubernetes },
    machineImages: fiveImages.spec?.machineImages?.slice(0, 4) ?? [],
  },
};

/** Every answer for a form, with reasons and paths, against the verdict on one of its choices. */
export const versionChoicesOfPool = (): Comparison => {
  const old = shootOf(3, '1.33.4', '1877.10.0');
  const shoot = shootOf(3, '1.33.4', '1877.12.0');
  const options = { now: '2026-03-01T00:00:00Z', unknownFields: 'ignore' } as const;
  const ours = () => versionChoices({ shoot: old, pool: 'pool-0', cloudProfile }, options);
  const floor = () => judgeShoot({ old, shoot, cloudProfile }, options);
  const { images, controlPlane } = ours();
  if (
    !floor().allowed ||
    ![images, controlPlane].every((list) => list.some(({ path }) => path.length > 3))
  ) {
    throw new Error('the update is meant to be allowed, and other versions to be far away');
  }
  return {
    name: 'choices of a form',
    input: `${images.length} image and ${controlPlane.length} Kubernetes versions for one of 3 pools, against one judgeShoot`,
    goal: 20,
    warmUpMs: 2_000,
    ours,
    floor,
  };
};

/**
 * The slowest shape: most versions are downgrades, and each of those has a reason for every pool.
 */
export const kubernetesChoicesOfManyPools = (): Comparison => {
  const versions = Array.from({ length: 198 }, (_, index) => ({
    version: `1.${30 + (index % 8)}.${Math.floor(index / 8)}`,
  }));
  const machineImages =
    fiveImages.spec?.machineImages
      ?.slice(0, 1)
      .map((image) => ({ ...image, versions: image.versions?.slice(0, 2) ?? [] })) ?? [];
  const profile: CloudProfile = {
    ...fiveImages,
    spec: { ...fiveImages.spec, kubernetes: { versions }, machineImages },
  };
  const withKubelets = (version: string): Shoot => {
    const { spec, ...rest } = shootOf(20, version, '1877.0.0');
    const workers =
      spec?.provider?.workers?.map((pool) => ({
        ...pool,
        kubernetes: { kubelet: { featureGates: { NodeDeclaredFeatures: true } } },
      })) ?? [];
    return { ...rest, spec: { ...spec, provider: { type: 'metal', workers } } };
  };
  const old = withKubelets('1.35.4');
  const shoot = withKubelets('1.36.2');
  const options = { now: '2026-03-01T00:00:00Z' };
  const ours = () => versionChoices({ shoot: old, pool: 'pool-0', cloudProfile: profile }, options);
  const floor = () => judgeShoot({ old, shoot, cloudProfile: profile }, options);
  const { images, controlPlane } = ours();
  if (!floor().allowed || !controlPlane.some(({ reasons }) => reasons.length > 40)) {
    throw new Error(
      'the update is meant to be allowed, and other versions to be refused for every pool',
    );
  }
  return {
    name: 'choices of a form, many pools',
    input: `${images.length} image and ${controlPlane.length} Kubernetes versions for one of 20 pools, against one judgeShoot`,
    goal: 20,
    warmUpMs: 2_000,
    ours,
    floor,
  };
};
