// Reads which features a node declares now, and predicts which it will declare after a change.
import type { Input, Node } from '@gardener-inplace/api';
import { sortedNames } from '../byte-order.js';
import { discover } from '../discover.js';
import type { Feature } from '../feature.js';
import { declaredFeaturesOf, tryRead } from '../reading.js';
import { defaultGates, usesDeclaredFeatures } from '../registry/gates.js';
import { isPastMaxVersion, type Registry } from '../registry/registry.js';
import { registryOrLatest, releaseOrLatest } from '../registry/releases.js';
import { readVersion } from '../version.js';
import type { NodeChange } from './node-change.js';

/** The parts of a Node's status from which its features are predicted. */
export interface ReportedStatus {
  /** The kubelet's version. Undefined if it is missing or invalid. */
  readonly version: string | undefined;
  /** The declared features, without duplicates and in byte order. */
  readonly declaredFeatures: readonly string[];
}

/** What a node supports, before or after a change. */
export interface NodeFeatures {
  /** The kubelet's version. Undefined if it is unknown. */
  readonly version: string | undefined;
  /** The declared features, in byte order. */
  readonly declared: ReadonlySet<string>;
  /**
   * Whether the kubelet rejects a pod that needs an undeclared feature. If it does not, the pod
   * runs without the feature.
   */
  readonly checksPods: boolean;
}

/** The settings of a kubelet that can be inferred from the features that it declares. */
interface InferredSettings {
  /** The gates that differ from the defaults of the kubelet's release. */
  readonly featureGates: Record<string, boolean>;
  readonly runtimeFeatures: Record<string, boolean>;
}

/** Reads the kubelet's version and the declared features from a Node. @internal */
export function readReportedStatus(node: Input<Node>): ReportedStatus {
  const reported: unknown = tryRead(() => node.status?.nodeInfo?.kubeletVersion);
  const version = typeof reported === 'string' && readVersion(reported) ? reported : undefined;
  // A kubelet that predates the field never clears it, so a list on its Node is stale.
  const predatesField = releaseOrLatest(version) === 'none';
  return { version, declaredFeatures: predatesField ? [] : sortedNames(declaredFeaturesOf(node)) };
}

/** Determines what a node supports before the change. @internal */
export function currentFeatures({ version, declaredFeatures }: ReportedStatus): NodeFeatures {
  const release = releaseOrLatest(version);
  const declared = new Set(declaredFeatures);
  // A kubelet that declares features has the gate `NodeDeclaredFeatures` on, whatever its default.
  return { version, declared, checksPods: declared.size > 0 || usesDeclaredFeatures(release) };
}

/** Predicts what a node supports after the change. @internal */
export function predictFeatures(
  before: NodeFeatures,
  change: NodeChange,
  customRegistry: Registry | undefined,
): NodeFeatures {
  const version = versionAfter(before, change);
  const checksPods = willCheckPods(before, change);
  const declared = new Set(predictDeclaredNames(before, change, customRegistry));
  return { version, declared, checksPods };
}

const versionAfter = (before: NodeFeatures, change: NodeChange): string | undefined =>
  change.kubeletVersion ?? before.version;

const keepsRelease = (before: NodeFeatures, change: NodeChange): boolean =>
  releaseOrLatest(versionAfter(before, change)) === releaseOrLatest(before.version);

/** Whether the gate `NodeDeclaredFeatures` is on after the change. */
function willCheckPods(before: NodeFeatures, change: NodeChange): boolean {
  const release = releaseOrLatest(versionAfter(before, change));
  const gate = change.featureGates?.['NodeDeclaredFeatures'];
  if (gate !== undefined) return usesDeclaredFeatures(release, { NodeDeclaredFeatures: gate });
  return keepsRelease(before, change) ? before.checksPods : usesDeclaredFeatures(release);
}

/** Predicts `status.declaredFeatures`, unless the change states that list itself. */
function predictDeclaredNames(
  before: NodeFeatures,
  change: NodeChange,
  customRegistry: Registry | undefined,
): readonly string[] {
  if (change.declaredFeatures) return sortedNames(change.declaredFeatures);
  if (!willCheckPods(before, change)) return [];

  const discovered = discoverAfterChange(before, change, customRegistry);
  const startsDeclaring =
    before.declared.size === 0 && change.featureGates?.['NodeDeclaredFeatures'] === true;
  if (startsDeclaring || !keepsRelease(before, change)) return discovered;

  // Discovery runs on inferred settings, which may be incomplete. Within a release, the node's own
  // list is more reliable, so discovery decides only the features that the change can affect.
  const affected = findAffectedFeatures(before, change, customRegistry);
  return sortedNames([
    ...[...before.declared].filter((name) => !affected.has(name)),
    ...discovered.filter((name) => affected.has(name)),
  ]);
}

/**
 * Runs discovery as the changed kubelet would. The kubelet is assumed to keep its configuration, so
 * its inferred settings override the release's defaults, and the change overrides both.
 */
function discoverAfterChange(
  before: NodeFeatures,
  change: NodeChange,
  customRegistry: Registry | undefined,
): readonly string[] {
  const version = versionAfter(before, change);
  const inferred = inferSettings(before, customRegistry ?? registryOrLatest(before.version));
  return discover(
    {
      featureGates: {
        ...defaultGates(releaseOrLatest(version)),
        ...inferred.featureGates,
        ...change.featureGates,
        NodeDeclaredFeatures: true,
      },
      runtimeFeatures: { ...inferred.runtimeFeatures, ...change.runtimeFeatures },
      ...(version !== undefined && { kubeletVersion: version }),
    },
    customRegistry ?? registryOrLatest(version),
  );
}

/** Infers which gates were set by hand, and which flags the container runtime has. */
function inferSettings(node: NodeFeatures, registry: Registry): InferredSettings {
  const settings: InferredSettings = { featureGates: {}, runtimeFeatures: {} };
  // An empty list may only mean that the kubelet does not report its features.
  if (node.declared.size === 0) return settings;

  const defaults = defaultGates(releaseOrLatest(node.version));
  for (const { name, requirements } of registry.features) {
    const isDeclared = node.declared.has(name);
    // The runtime may be the reason that such a feature is missing, so its gates remain unknown.
    if (!isDeclared && requirements.runtimeFeatures) continue;

    if (isDeclared) Object.assign(settings.runtimeFeatures, requirements.runtimeFeatures);
    for (const gate of requirements.featureGates) {
      const isOnByDefault = defaults[gate] ?? false;
      if (isOnByDefault !== isDeclared) settings.featureGates[gate] = isDeclared;
    }
  }
  return settings;
}

/** Finds the features that depend on a changed setting, or are retired in the new version. */
function findAffectedFeatures(
  before: NodeFeatures,
  change: NodeChange,
  customRegistry: Registry | undefined,
): ReadonlySet<string> {
  const version = versionAfter(before, change);
  const registry = customRegistry ?? registryOrLatest(version);
  const parsedVersion = version === undefined ? undefined : readVersion(version);
  const isRetired = (feature: Feature): boolean =>
    parsedVersion !== undefined && isPastMaxVersion(feature, parsedVersion);

  const affected = registry.features.filter(
    (feature) => dependsOnChangedSetting(feature, change) || isRetired(feature),
  );
  return new Set(affected.map(({ name }) => name));
}

function dependsOnChangedSetting(
  { requirements }: Feature,
  { featureGates = {}, runtimeFeatures = {} }: NodeChange,
): boolean {
  if (requirements.featureGates.some((gate) => Object.hasOwn(featureGates, gate))) return true;
  const flags = Object.keys(requirements.runtimeFeatures ?? {});
  return flags.some((flag) => Object.hasOwn(runtimeFeatures, flag));
}
