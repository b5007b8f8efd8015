import type { Input, Node } from '@gardener-inplace/api';
import { sortedNames } from '../byte-order.js';
import { discover } from '../discover.js';
import type { Feature } from '../feature.js';
import { declaredFeaturesOf, readable } from '../reading.js';
import { defaultGates, isMechanismOn } from '../registry/gates.js';
import { isPastMaxVersion, type Registry } from '../registry/registry.js';
import { registryFor, releaseOf, type Release } from '../registry/releases.js';
import { readVersion } from '../version.js';

/** A planned change to some nodes. Omitted settings stay as they are. */
export interface NodeChange {
  /** Names of the nodes that change. Default: all. */
  readonly nodes?: readonly string[];
  /** Kubelet version afterwards. */
  readonly kubeletVersion?: string;
  /** Kubelet gates that are set afterwards; `NodeDeclaredFeatures` may be among them. */
  readonly featureGates?: Readonly<Record<string, boolean>>;
  /**
   * Runtime flags afterwards. A flag that is neither given nor proven by a feature the node
   * declares counts as false.
   */
  readonly runtimeFeatures?: Readonly<Record<string, boolean>>;
  /**
   * The declared features after the change, if you know them. Default: derived from the other
   * fields.
   */
  readonly declaredFeatures?: readonly string[];
}

/** The parts of a node's status that its outlook depends on. */
export interface NodeObservation {
  /** Undefined if the version is missing or invalid. */
  readonly version: string | undefined;
  /** Distinct, in byte order. */
  readonly list: readonly string[];
}

/** What a node can do, before or after a change. */
export interface Outlook {
  readonly version: string | undefined;
  /** In byte order. */
  readonly declared: ReadonlySet<string>;
  /**
   * Whether the kubelet compares pods with its list when it admits them. One that doesn't runs them
   * with the feature missing.
   */
  readonly isChecking: boolean;
}

/** @internal */
export const observeNode = (node: Input<Node>): NodeObservation => {
  const version: unknown = readable(() => node.status?.nodeInfo?.kubeletVersion);
  return {
    version: typeof version === 'string' && readVersion(version) ? version : undefined,
    list: sortedNames(declaredFeaturesOf(node)),
  };
};

/** A kubelet that predates the field leaves a stale list on the Node. @internal */
export const outlookBefore = ({ version, list }: NodeObservation): Outlook => {
  const release = releaseOf(version);
  const declared = new Set(release === 'none' ? [] : list);
  return { version, declared, isChecking: declared.size > 0 || isMechanismOn(release) };
};

/**
 * Predicts what a node will declare. Without an explicit list, assumes that the kubelet keeps its
 * configuration. Within a minor, only changed settings and retired features differ. Across minors,
 * gates that were evidently set by hand stay set.
 *
 * @internal
 */
export const outlookAfter = (
  before: Outlook,
  change: NodeChange,
  custom: Registry | undefined,
): Outlook => {
  const version = change.kubeletVersion ?? before.version;
  const release = releaseOf(version);
  const isSameRelease = release === releaseOf(before.version);
  const isChecking = isCheckingAfter(release, change, isSameRelease ? before : undefined);
  const outlook = (names: readonly string[]): Outlook => ({
    version,
    declared: new Set(names),
    isChecking,
  });
  if (change.declaredFeatures) return outlook(sortedNames(change.declaredFeatures));
  if (!isChecking) return outlook([]);

  const registry = custom ?? registryFor(version);
  const inferred = proof(before, custom ?? registryFor(before.version));
  const discovered = discover(
    {
      featureGates: {
        ...defaultGates(release),
        ...inferred.gates,
        ...change.featureGates,
        NodeDeclaredFeatures: true,
      },
      runtimeFeatures: { ...inferred.flags, ...change.runtimeFeatures },
      ...(version !== undefined && { kubeletVersion: version }),
    },
    registry,
  );
  const isSwitchedOn =
    before.declared.size === 0 && change.featureGates?.['NodeDeclaredFeatures'] === true;
  if (!isSameRelease || isSwitchedOn) return outlook(discovered);
  const read = version === undefined ? undefined : readVersion(version);
  const settled = registry.features.filter(
    (feature) => isTouched(feature, change) || (read && isPastMaxVersion(feature, read)),
  );
  const names = new Set(settled.map(({ name }) => name));
  const kept = [...before.declared].filter((name) => !names.has(name));
  return outlook(sortedNames([...kept, ...discovered.filter((name) => names.has(name))]));
};

const isCheckingAfter = (
  release: Release,
  { featureGates }: NodeChange,
  before: Outlook | undefined,
): boolean => {
  const explicit = featureGates?.['NodeDeclaredFeatures'];
  if (explicit === undefined) return before?.isChecking ?? isMechanismOn(release);
  return isMechanismOn(release, { NodeDeclaredFeatures: explicit });
};

const isTouched = (
  { requirements }: Feature,
  { featureGates = {}, runtimeFeatures = {} }: NodeChange,
): boolean =>
  requirements.featureGates.some((gate) => Object.hasOwn(featureGates, gate)) ||
  Object.keys(requirements.runtimeFeatures ?? {}).some((flag) =>
    Object.hasOwn(runtimeFeatures, flag),
  );

/**
 * Gates that were set by hand and flags the runtime must have, as far as the node's list proves
 * them. An empty one proves nothing.
 */
const proof = (
  before: Outlook,
  registry: Registry,
): { readonly gates: Record<string, boolean>; readonly flags: Record<string, boolean> } => {
  const gates: Record<string, boolean> = {};
  const flags: Record<string, boolean> = {};
  if (before.declared.size === 0) return { gates, flags };
  const defaults = defaultGates(releaseOf(before.version));
  for (const { name, requirements } of registry.features) {
    const isDeclared = before.declared.has(name);
    if (isDeclared) Object.assign(flags, requirements.runtimeFeatures);
    if (!isDeclared && requirements.runtimeFeatures) continue;
    for (const gate of requirements.featureGates) {
      if ((defaults[gate] ?? false) !== isDeclared) gates[gate] = isDeclared;
    }
  }
  return { gates, flags };
};
