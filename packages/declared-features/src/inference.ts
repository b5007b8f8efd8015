// Infers which features a pod needs from its node, either to run there or to be updated there.
import type { Input, Pod, Result } from '@gardener-inplace/api';
import type { ResolvedComponent } from './component.js';
import type { Feature } from './feature.js';
import { requireKeptPodFields } from './features/newer-fields.js';
import { describeThrown, findRefusal, withoutDates, describeWrongKind } from './reading.js';
import { isPastMaxVersion, type Registry } from './registry/registry.js';
import {
  builtInRegistries,
  isBuiltIn,
  isSince,
  registryOrLatest,
  releaseOrLatest,
} from './registry/releases.js';
import { readVersion } from './version.js';

/** Names of the required features in byte order, or an error. */
export type Requirement = Result<readonly string[]>;

type Version = string | null | undefined;

const nothingRequired: Requirement = { ok: true, value: Object.freeze([]) };

/**
 * For each built-in registry, the features that a pod can need in order to run. About half of all
 * features concern only updates, and skipping them makes `requiredForScheduling` faster.
 */
const schedulingFeatures: ReadonlyMap<Registry, readonly Feature[]> = new Map(
  builtInRegistries.map((registry) => [
    registry,
    registry.features.filter((feature) => 'isNeededToRun' in feature),
  ]),
);

/**
 * Infers which features a node must declare to run a pod. They follow from its spec and, from 1.38
 * on, from the device resources in the status of a pod that was already scheduled.
 *
 * @param pod a Pod, or the pod template of a workload. Returns the error `WRONG_KIND` for
 *   anything else, and `FIELD_DROPPED` if its client-node class lacks a field that a feature reads.
 * @param targetVersion the version of the calling scheduler or kubelet. Features past their
 *   `maxVersion` are assumed to be on every node. Returns the error `TARGET_VERSION_MISSING` or
 *   `VERSION_UNPARSABLE` for a missing or invalid version.
 * @param registry default: the features of that version
 * @source KEP-5328 "Inference"
 * @example
 * const required = requiredForScheduling(pod, '1.36.2');
 * const answer = required.ok ? matchNode(required.value, node) : required;
 * const fits = answer.ok && answer.value.isMatch;
 */
export function requiredForScheduling(
  pod: Input<Pod>,
  targetVersion: Version,
  registry: Registry = registryOrLatest(targetVersion),
): Requirement {
  const refusal = errorIfNotPod(pod) ?? errorIfDropped(pod, registry);
  if (refusal !== undefined) return refusal;
  const preparedPod = preparePod(registry, pod);
  return collectRequired(
    schedulingFeatures.get(registry) ?? registry.features,
    targetVersion,
    (feature) => feature.isNeededToRun?.(preparedPod) === true,
  );
}

/**
 * Infers from the old and new pod which features the node must declare to apply the update. From
 * 1.38 on, these include the features that the new pod needs to run and the old one did not.
 *
 * @param targetVersion and `registry`: as for `requiredForScheduling`
 * @source KEP-5328 "Inference"
 * @example
 * requiredForUpdate(podWith({ cpu: '1' }), podWith({ cpu: '2' }), '1.36.2');
 * // { ok: true, value: ['InPlacePodLevelResourcesVerticalScaling'] }
 */
export function requiredForUpdate(
  oldPod: Input<Pod>,
  newPod: Input<Pod>,
  targetVersion: Version,
  registry: Registry = registryOrLatest(targetVersion),
): Requirement {
  return inferForUpdate(oldPod, newPod, {
    version: targetVersion,
    release: releaseOrLatest(targetVersion),
    registry,
  });
}

/**
 * Does what {@link requiredForUpdate} does, for a component whose release may differ from that of
 * its version.
 *
 * @internal
 */
export function inferForUpdate(
  oldPod: Input<Pod>,
  newPod: Input<Pod>,
  { version, release, registry }: Omit<ResolvedComponent, 'isEnabled'>,
): Requirement {
  const kindError = errorIfNotPod(oldPod) ?? errorIfNotPod(newPod);
  if (kindError !== undefined) return kindError;

  const includesNewRunFeatures = isSince(release, '1.38');
  if (includesNewRunFeatures) {
    const fieldError = errorIfDropped(oldPod, registry) ?? errorIfDropped(newPod, registry);
    if (fieldError !== undefined) return fieldError;
  }

  const before = preparePod(registry, oldPod);
  const after = preparePod(registry, newPod);
  return collectRequired(
    registry.features,
    version,
    (feature) =>
      feature.isNeededToUpdate?.(before, after) === true ||
      (includesNewRunFeatures &&
        feature.isNeededToRun?.(after) === true &&
        feature.isNeededToRun(before) !== true),
  );
}

/** Lists the features that pass `isNeeded` and are not retired in the target version. */
const collectRequired = (
  features: readonly Feature[],
  targetVersion: Version,
  isNeeded: (feature: Feature) => boolean,
): Requirement => {
  if (typeof targetVersion !== 'string') {
    return fail('TARGET_VERSION_MISSING', targetVersion, 'target version cannot be nil');
  }
  const version = readVersion(targetVersion);
  if (version === undefined) {
    return fail(
      'VERSION_UNPARSABLE',
      targetVersion,
      'target version is not a version such as 1.36.2',
    );
  }

  // Most pods need nothing, so the list is allocated only when the first feature is found.
  let required: string[] | undefined;
  for (const feature of features) {
    try {
      if (isPastMaxVersion(feature, version) || !isNeeded(feature)) continue;
    } catch (error) {
      return fail(
        'PREDICATE_FAILED',
        feature.name,
        `predicate of feature ${feature.name} failed: ${describeThrown(error)}`,
      );
    }
    required ??= [];
    required.push(feature.name);
  }
  return required === undefined ? nothingRequired : { ok: true, value: required };
};

/** Returns the pod as the registry's predicates expect it. */
function preparePod(registry: Registry, pod: Input<Pod>): Pod {
  // Predicates expect timestamps as strings. The built-in ones read no timestamp, so the pod is
  // converted only for a custom registry.
  return isBuiltIn(registry) ? (pod as Pod) : withoutDates<Pod>(pod);
}

/** Returns the error `WRONG_KIND` if a value cannot be a pod, and otherwise undefined. @internal */
export function errorIfNotPod(pod: unknown): Requirement | undefined {
  const detail = describeWrongKind(pod, 'Pod');
  return detail === undefined ? undefined : fail('WRONG_KIND', undefined, detail);
}

function errorIfDropped(pod: Input<Pod>, registry: Registry): Requirement | undefined {
  const detail = findRefusal(() => requireKeptPodFields(pod, registry));
  return detail === undefined ? undefined : fail('FIELD_DROPPED', undefined, detail);
}

/**
 * Throws a TypeError if inference has failed through the caller's mistake, and not because of what
 * the pod contains.
 *
 * @internal
 */
export function throwIfMistake(requirement: Result<unknown>): void {
  if (requirement.ok || requirement.error.code === 'PREDICATE_FAILED') return;
  throw new TypeError(requirement.error.detail);
}

const fail = (code: string, value: unknown, detail: string): Requirement => ({
  ok: false,
  error: { code, value, detail },
});
