// The declared features that the nodes of a pool lose through a change of their Shoot's kubelet
// settings.
import {
  effectiveKubelet,
  effectiveKubernetesVersion,
  type Shoot,
  type ShootWorker,
} from '@gardener-inplace/api';
import { isRecord, requireOptions } from '@gardener-inplace/api/internal';
import {
  defaultGates,
  discover,
  type Feature,
  isMechanismOn,
  type Registry,
  registryFor,
  releaseOf,
  requiredForScheduling,
} from '@gardener-inplace/declared-features';
import type { PoolImpact, ShootReview } from './index.js';

/** A feature that the nodes of a pool declare before the change, and not after it. */
export interface LostFeature {
  readonly name: string;
  /**
   * Whether the kubelets restart without a drain and reject their running pods that need the
   * feature.
   */
  readonly endsRunningPods: boolean;
  /** What follows for pods, in words. */
  readonly detail: string;
}

/**
 * The declared features (KEP-5328) that the nodes of one pool lose through a change, as
 * `kubectl inplace impact` shows them.
 *
 * @param review the result of `reviewShoot`
 * @param pool one of the `pools` of its `impact()`
 * @example review.impact().pools.flatMap((pool) => lostFeaturesOf(review, pool))
 */
export function lostFeaturesOf(review: ShootReview, pool: PoolImpact): readonly LostFeature[] {
  requireOptions('lostFeaturesOf: review', review, ['impact']);
  requireOptions('lostFeaturesOf: pool', pool, ['triggers']);
  const before = resolveKubeletFeatures(review.old, pool.pool);
  const after = resolveKubeletFeatures(review.shoot, pool.pool);
  return before && after ? lostBetween(before, after, pool) : [];
}

interface Kubelet {
  /** The features that its version knows. */
  readonly known: readonly Feature[];
  readonly declared: readonly string[];
  /** Whether it compares pods with its features when it admits them. */
  readonly isChecking: boolean;
}

/** Undefined if the Shoot has no such pool. A Shoot that failed its checks may have any shape. */
function resolveKubeletFeatures(shoot: Shoot | undefined, poolName: string): Kubelet | undefined {
  const workers: unknown = shoot?.spec?.provider?.workers;
  const pools: readonly (ShootWorker | null)[] = Array.isArray(workers) ? workers : [];
  const pool = pools.find((each) => each?.name === poolName);
  if (!shoot || !pool) return undefined;
  const version = effectiveKubernetesVersion(shoot, pool);
  // The review reports an invalid version, and no kubelet will ever run it.
  if (!requiredForScheduling({}, version).ok) return undefined;

  const release = releaseOf(version);
  const settings = effectiveKubelet(shoot, pool);
  const registry = registryFor(version);
  const featureGates = { ...defaultGates(release), ...pickGates(settings?.featureGates, registry) };
  const configuration = {
    featureGates,
    // A Shoot does not say what the container runtime can do, so every feature that depends on it
    // may be in use.
    runtimeFeatures: Object.fromEntries(
      registry.features.flatMap(({ requirements }) =>
        Object.entries(requirements.runtimeFeatures ?? {}),
      ),
    ),
    cpuManagerPolicy: settings?.cpuManagerPolicy ?? 'none',
  };
  const isChecking = isMechanismOn(release, featureGates);
  return {
    known: registry.features,
    declared: isChecking ? discover(configuration, registry) : [],
    isChecking,
  };
}

/**
 * Returns the gates that decide what a kubelet declares. A Shoot is data, so a misspelt or mistyped
 * gate in it is for the review to report, and must not throw here.
 */
function pickGates(gates: unknown, { features }: Registry): Readonly<Record<string, boolean>> {
  const names = [
    'NodeDeclaredFeatures',
    ...features.flatMap(({ requirements }) => requirements.featureGates),
  ];
  const picked: Record<string, boolean> = {};
  for (const name of names) {
    const value = isRecord(gates) ? gates[name] : undefined;
    if (typeof value === 'boolean') picked[name] = value;
  }
  return picked;
}

/** No pod needs a feature that the new version of Kubernetes has dropped. */
function lostBetween(
  before: Kubelet,
  after: Kubelet,
  { fate, atOnce }: PoolImpact,
): readonly LostFeature[] {
  const isUndrained = fate === 'undecided' || atOnce.length > 0;
  return after.known
    .filter(({ name }) => before.declared.includes(name) && !after.declared.includes(name))
    .map((feature) => {
      const endsRunningPods =
        isUndrained && after.isChecking && feature.isNeededToRun !== undefined;
      return {
        name: feature.name,
        endsRunningPods,
        detail: endsRunningPods ? podsAreEnded : describeConsequence(feature),
      };
    });
}

const podsAreEnded = 'the kubelets restart without a drain, and end the running pods that need it';

function describeConsequence(feature: Feature): string {
  if (feature.isNeededToRun !== undefined) {
    return 'pods that need it can no longer be scheduled on this pool';
  }
  if (feature.isNeededToUpdate !== undefined) {
    return 'changes to running pods that need it are refused';
  }
  return 'running pods stay, but other components stop using it on these nodes';
}
