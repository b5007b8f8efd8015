// The declared features that the nodes of a pool lose through a change of their Shoot's kubelet settings.
import { effectiveKubelet, effectiveKubernetesVersion, type Shoot, type ShootWorker } from '@gardener-inplace/api';
import { defaultGates, discover, type Feature, isMechanismOn, registryFor, releaseOf } from '@gardener-inplace/declared-features';
import type { FieldError } from '@gardener-inplace/validation';
import type { PoolImpact, ShootImpact, ShootReview } from '@gardener-inplace/worker-pool';
import { type Block, section } from '../output/block.js';

/** A feature that the nodes of a pool declare before the change, and not after it. */
interface LostFeature {
  readonly name: string;
  /** Whether the kubelets restart without a drain and reject their running pods that need the feature. */
  readonly endsRunningPods: boolean;
  /** What follows for pods, in words. */
  readonly detail: string;
}

export interface PoolChange extends PoolImpact {
  /** Absent if there are none. */
  readonly lostFeatures?: readonly LostFeature[];
}

export interface ShootChange extends ShootImpact {
  readonly pools: readonly PoolChange[];
}

/** The review's impact, with the features that each pool loses. `errors` is a server's verdict, in place of the review's. */
export function changeOf({ impact, old, shoot }: ShootReview, errors?: readonly FieldError[]): ShootChange {
  const found = impact(errors);
  const pools = found.pools.map((pool): PoolChange => {
    const before = kubeletOf(old, pool.pool);
    const after = kubeletOf(shoot, pool.pool);
    const lostFeatures = before && after ? lostBetween(before, after, pool) : [];
    return lostFeatures.length === 0 ? pool : { ...pool, lostFeatures };
  });
  return { ...found, pools };
}

export const lostFeatureBlocks = (pools: readonly PoolChange[]): readonly Block[] =>
  section(
    'Warning: the nodes lose these declared features. Check first that no pods need them:',
    pools.flatMap(({ pool, lostFeatures = [] }) => lostFeatures.map(({ name, detail }) => `  pool ${pool}: ${name}: ${detail}`)),
  );

interface Kubelet {
  /** The features that its version knows. */
  readonly known: readonly Feature[];
  readonly declared: readonly string[];
  /** Whether it compares pods with its features when it admits them. */
  readonly isChecking: boolean;
}

/** Undefined if the Shoot has no such pool. A Shoot that failed its checks may have any shape. */
function kubeletOf(shoot: Shoot | undefined, poolName: string): Kubelet | undefined {
  const workers: unknown = shoot?.spec?.provider?.workers;
  const pools: readonly (ShootWorker | null)[] = Array.isArray(workers) ? workers : [];
  const pool = pools.find((each) => each?.name === poolName);
  if (!shoot || !pool) return undefined;
  const version = effectiveKubernetesVersion(shoot, pool);
  const release = releaseOf(version);
  const settings = effectiveKubelet(shoot, pool);
  const featureGates = { ...defaultGates(release), ...settings?.featureGates };
  const registry = registryFor(version);
  const configuration = {
    featureGates,
    // A Shoot does not say what the container runtime can do, so every feature that depends on it may be in use.
    runtimeFeatures: Object.fromEntries(
      registry.features.flatMap(({ requirements }) => Object.entries(requirements.runtimeFeatures ?? {})),
    ),
    cpuManagerPolicy: settings?.cpuManagerPolicy ?? 'none',
  };
  const isChecking = isMechanismOn(release, featureGates);
  return { known: registry.features, declared: isChecking ? discover(configuration, registry) : [], isChecking };
}

/** No pod needs a feature that the new version of Kubernetes has dropped. */
function lostBetween(before: Kubelet, after: Kubelet, { triggers }: PoolImpact): readonly LostFeature[] {
  // These two replace machines without a new node config, so the old machines get the change meanwhile.
  const isUndrained = triggers.every(({ item }) => item === 'rollout' || item === 'providerData');
  return after.known
    .filter(({ name }) => before.declared.includes(name) && !after.declared.includes(name))
    .map((feature) => {
      const endsRunningPods = isUndrained && after.isChecking && feature.isNeededToRun !== undefined;
      return { name: feature.name, endsRunningPods, detail: endsRunningPods ? podsAreEnded : consequenceOf(feature) };
    });
}

const podsAreEnded = 'the kubelets restart without a drain, and end the running pods that need it';

function consequenceOf(feature: Feature): string {
  if (feature.isNeededToRun !== undefined) return 'pods that need it can no longer be scheduled on this pool';
  if (feature.isNeededToUpdate !== undefined) return 'changes to running pods that need it are refused';
  return 'running pods stay, but other components stop using it on these nodes';
}
