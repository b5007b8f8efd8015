import {
  toPlain,
  type CloudProfile,
  type Input,
  type NamespacedCloudProfile,
} from '@gardener-inplace/api';
import { warnOfKind } from '@gardener-inplace/api/helpers';
import { entriesOf, memberAt, membersOf, textOf, textsOf, type Members } from './input.js';
import { withProviderFlavors } from './provider-flavors.js';
import { parseInstant } from './versions.js';

/** The parent's entries in their order, then the new ones. */
function mergeLists(
  inherited: unknown,
  own: unknown,
  key: string,
  merge?: (inherited: Members, own: Members) => Members,
): readonly unknown[] {
  const merged = new Map(
    Array.from(entriesOf(inherited), (entry) => [memberAt(entry, key), entry]),
  );
  for (const entry of entriesOf(own)) {
    const name = memberAt(entry, key);
    merged.set(
      name,
      merge && merged.has(name) ? merge(membersOf(merged.get(name)), membersOf(entry)) : entry,
    );
  }
  return [...merged.values()];
}

/** A life cycle replaces the parent's. An expiration date moves only its end. */
function mergeLifeCycle(inherited: Members, own: Members): Members {
  const lifecycle = entriesOf(memberAt(own, 'lifecycle'));
  const expirationDate = memberAt(own, 'expirationDate');
  if (lifecycle.length > 0) {
    const { classification: _classification, expirationDate: _expirationDate, ...rest } = inherited;
    return { ...rest, lifecycle };
  }
  if (expirationDate === undefined) return inherited;
  const stages = entriesOf(memberAt(inherited, 'lifecycle'));
  if (stages.length === 0) return { ...inherited, expirationDate };
  const isCutOff = (stage: unknown): boolean =>
    memberAt(stage, 'classification') === 'expired' ||
    parseInstant(memberAt(stage, 'startTime')) >= parseInstant(expirationDate);
  return {
    ...inherited,
    lifecycle: [
      ...stages.filter((stage) => !isCutOff(stage)),
      { classification: 'expired', startTime: expirationDate },
    ],
  };
}

/**
 * The fields of an entry that define an image version, rather than override the life cycle of the
 * parent's.
 */
export const listDefiningFields = (entry: unknown): readonly string[] =>
  [
    'classification',
    'cri',
    'architectures',
    'capabilityFlavors',
    'kubeletVersionConstraint',
  ].filter((field) => {
    const value = memberAt(entry, field);
    return Array.isArray(value) ? value.length > 0 : value !== undefined && value !== '';
  });

/** A version that the project defined before the parent had it stays the project's. */
const mergeImageVersion = (inherited: Members, own: Members): Members =>
  listDefiningFields(own).length > 0 ? own : mergeLifeCycle(inherited, own);

const mergeImage = (inherited: Members, own: Members): Members => ({
  ...inherited,
  ...(memberAt(own, 'updateStrategy') ? { updateStrategy: own['updateStrategy'] } : {}),
  versions: mergeLists(
    memberAt(inherited, 'versions'),
    memberAt(own, 'versions'),
    'version',
    mergeImageVersion,
  ),
});

/** A project can't add Kubernetes versions. */
function mergeKubernetes(inherited: unknown, own: unknown): Members {
  const known = new Set(
    entriesOf(memberAt(inherited, 'versions')).map((entry) => memberAt(entry, 'version')),
  );
  const overrides = entriesOf(memberAt(own, 'versions')).filter((entry) =>
    known.has(memberAt(entry, 'version')),
  );
  return {
    ...membersOf(inherited),
    versions: mergeLists(memberAt(inherited, 'versions'), overrides, 'version', mergeLifeCycle),
  };
}

/** A parent without capabilities reads only the `architecture` field. */
function withArchitecture(type: unknown): unknown {
  const [architecture] = textsOf(memberAt(type, 'capabilities', 'architecture'));
  return architecture === undefined ? type : { architecture, ...membersOf(type) };
}

const mergers: Readonly<Record<string, (inherited: unknown, own: unknown) => unknown>> = {
  kubernetes: mergeKubernetes,
  machineImages: (inherited, own) => mergeLists(inherited, own, 'name', mergeImage),
  machineTypes: (inherited, own) =>
    mergeLists(inherited, entriesOf(own).map(withArchitecture), 'name'),
  volumeTypes: (inherited, own) => mergeLists(inherited, own, 'name'),
  caBundle: (inherited, own) => `${textOf(inherited) ?? ''}${textOf(own) ?? ''}`,
  limits: (inherited, own) => {
    const maxNodesTotal = memberAt(own, 'maxNodesTotal');
    return {
      ...membersOf(inherited),
      ...(typeof maxNodesTotal === 'number' && maxNodesTotal > 0 && { maxNodesTotal }),
    };
  },
};

/**
 * Merges a NamespacedCloudProfile into its parent: expiration dates, life cycles, images, machine
 * types, volume types and limits. The result has the metadata of the NamespacedCloudProfile.
 * `providerConfig`, which provider extensions merge, is the parent's. The image flavors in the
 * project's own `providerConfig` are copied to its image versions.
 *
 * ```ts
 * admitShoot(
 *   { operation: 'create', shoot, cloudProfile: mergeCloudProfile(parent, namespaced) },
 *   { now },
 * );
 * ```
 * @source gardener-controller-manager, `MergeCloudProfiles`
 */
export function mergeCloudProfile(
  parent: Input<CloudProfile>,
  namespaced: Input<NamespacedCloudProfile>,
): CloudProfile {
  warnOfKind(parent, 'CloudProfile');
  warnOfKind(namespaced, 'NamespacedCloudProfile');
  const inherited = membersOf(memberAt(parent, 'spec'));
  const flavored = withProviderFlavors(namespaced, parent);
  const merged = Object.entries(mergers).flatMap(([name, merge]) => {
    const own = memberAt(flavored, 'spec', name);
    return own === undefined ? [] : [[name, merge(memberAt(inherited, name), own)] as const];
  });
  return toPlain<CloudProfile>({
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'CloudProfile',
    metadata: { ...membersOf(memberAt(namespaced, 'metadata')) },
    spec: { ...inherited, ...Object.fromEntries(merged) },
  });
}
