import type { Input, Pod, Result } from '@gardener-inplace/api';
import type { Settled } from './component.js';
import type { Feature } from './feature.js';
import { warnOfDroppedPodFields } from './features/newer-fields.js';
import { readable, describeThrown, withoutDates, wrongKind } from './reading.js';
import { isPastMaxVersion, type Registry } from './registry/registry.js';
import { builtIn, isBuiltIn, isSince, registryFor, releaseOf } from './registry/releases.js';
import { readVersion } from './version.js';

/** Names of the required features in byte order, or an error. */
export type Requirement = Result<readonly string[]>;

type Version = string | null | undefined;

const nothingRequired: Requirement = { ok: true, value: Object.freeze([]) };

const fail = (code: string, value: unknown, detail: string): Requirement => ({
  ok: false,
  error: { code, value, detail },
});

/** The error for a value that cannot be a pod. Undefined if it may be one. @internal */
export function notAPod(pod: unknown): Requirement | undefined {
  const detail = wrongKind(pod, 'Pod');
  return detail === undefined ? undefined : fail('WRONG_KIND', undefined, detail);
}

function podFor(registry: Registry, pod: Input<Pod>): Pod {
  readable(() => warnOfDroppedPodFields(pod, registry));
  // The built-in features read no time, so only the predicates of a custom registry need a
  // converted pod.
  return (isBuiltIn(registry) ? (pod as Pod) : withoutDates<Pod>(pod)) ?? {};
}

/**
 * About half of the built-in features concern only updates. Leaving them out makes the question
 * about a pod faster.
 */
const runningFeatures: ReadonlyMap<Registry, readonly Feature[]> = new Map(
  builtIn.map((registry) => [
    registry,
    registry.features.filter((feature) => 'isNeededToRun' in feature),
  ]),
);

const infer = (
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

/**
 * Infers which features a node must declare to run a pod. They follow from its spec and, from 1.38
 * on, from the device resources in the status of a pod that was already scheduled.
 *
 * ```ts
 * const required = requiredForScheduling(pod, '1.36.2');
 * const answer = required.ok ? matchNode(required.value, node) : required;
 * const fits = answer.ok && answer.value.isMatch;
 * ```
 * @param pod a Pod, or the pod template of a workload. Returns the error `WRONG_KIND` for a
 *   promise, text, a list or another kind.
 * @param targetVersion the version of the calling scheduler or kubelet. Features past their
 *   `maxVersion` are assumed to be on every node. Returns the error `TARGET_VERSION_MISSING` or
 *   `VERSION_UNPARSABLE` for a missing or invalid version.
 * @param registry default: the features of that version
 * @source KEP-5328 "Inference"
 */
export function requiredForScheduling(
  pod: Input<Pod>,
  targetVersion: Version,
  registry: Registry = registryFor(targetVersion),
): Requirement {
  const refusal = notAPod(pod);
  if (refusal !== undefined) return refusal;
  const subject = podFor(registry, pod);
  return infer(
    runningFeatures.get(registry) ?? registry.features,
    targetVersion,
    (feature) => feature.isNeededToRun?.(subject) === true,
  );
}

/**
 * Infers from the old and new pod which features the node must declare to apply the update. From
 * 1.38 on, these include the features that the new pod needs to run and the old one did not.
 *
 * ```ts
 * requiredForUpdate(podWith({ cpu: '1' }), podWith({ cpu: '2' }), '1.36.2');
 * // { ok: true, value: ['InPlacePodLevelResourcesVerticalScaling'] }
 * ```
 * @param targetVersion and `registry`: as for `requiredForScheduling`
 * @source KEP-5328 "Inference"
 */
export function requiredForUpdate(
  oldPod: Input<Pod>,
  newPod: Input<Pod>,
  targetVersion: Version,
  registry: Registry = registryFor(targetVersion),
): Requirement {
  return inferForUpdate(oldPod, newPod, {
    version: targetVersion,
    release: releaseOf(targetVersion),
    registry,
  });
}

/**
 * {@link requiredForUpdate} for a component, whose release may differ from that of its
 * version. @internal
 */
export function inferForUpdate(
  oldPod: Input<Pod>,
  newPod: Input<Pod>,
  { version, release, registry }: Omit<Settled, 'isOn'>,
): Requirement {
  const refusal = notAPod(oldPod) ?? notAPod(newPod);
  if (refusal !== undefined) return refusal;
  const before = podFor(registry, oldPod);
  const after = podFor(registry, newPod);
  const countsNewNeeds = isSince(release, '1.38');
  return infer(
    registry.features,
    version,
    (feature) =>
      feature.isNeededToUpdate?.(before, after) === true ||
      (countsNewNeeds &&
        feature.isNeededToRun?.(after) === true &&
        feature.isNeededToRun(before) !== true),
  );
}
