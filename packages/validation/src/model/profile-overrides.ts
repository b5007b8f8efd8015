// Merges a NamespacedCloudProfile into its parent CloudProfile. `inherited` is always a value of
// the parent, and `override` is the NamespacedCloudProfile's value for the same field.
import {
  toPlain,
  type CloudProfile,
  type Input,
  type NamespacedCloudProfile,
} from '@gardener-inplace/api';
import { markAsMerged, requireKind } from '@gardener-inplace/api/internal';
import { runRules } from '../rule.js';
import { namedParent } from '../rules/shoot/named-profile.js';
import { entriesOf, memberAt, membersOf, textOf, textsOf, type Members } from './input.js';
import { withProviderFlavors } from './provider-flavors.js';
import { parseInstant } from './versions.js';

/**
 * Merges a NamespacedCloudProfile into its parent: expiration dates, life cycles, images, machine
 * types, volume types and limits. The result has the metadata of the NamespacedCloudProfile, and
 * an annotation that tells it from a CloudProfile of that name. `providerConfig`, which provider
 * extensions merge, is the parent's. The image flavors in the project's own `providerConfig` are
 * copied to its image versions.
 *
 * ```ts
 * judgeShoot({ shoot, cloudProfile: mergeCloudProfile(parent, namespaced) }, { now });
 * ```
 * @throws TypeError if an argument is of another kind, or `parent` is not the CloudProfile that
 *   `namespaced` names.
 * @source gardener-controller-manager, `MergeCloudProfiles`
 */
export function mergeCloudProfile(
  parent: Input<CloudProfile>,
  namespaced: Input<NamespacedCloudProfile>,
): CloudProfile {
  requireKind(parent, 'CloudProfile');
  requireKind(namespaced, 'NamespacedCloudProfile');
  const [error] = runRules([namedParent], { profile: namespaced, parent });
  if (error) throw new TypeError(`mergeCloudProfile: ${error.detail}`);
  return applyOverrides(parent, namespaced);
}

/** Merges two profiles of any shape, whichever parent the second one names. */
export function applyOverrides(parent: unknown, namespaced: unknown): CloudProfile {
  const inherited = membersOf(memberAt(parent, 'spec'));
  const flavored = withProviderFlavors(namespaced, parent);

  const spec: Record<string, unknown> = { ...inherited };
  for (const [field, merge] of Object.entries(mergersByField)) {
    const override = memberAt(flavored, 'spec', field);
    if (override !== undefined) spec[field] = merge(memberAt(inherited, field), override);
  }

  return toPlain<CloudProfile>({
    apiVersion: 'core.gardener.cloud/v1beta1',
    kind: 'CloudProfile',
    metadata: markAsMerged(membersOf(memberAt(namespaced, 'metadata'))),
    spec,
  });
}

const mergersByField: Readonly<Record<string, (inherited: unknown, override: unknown) => unknown>> =
  {
    kubernetes: mergeKubernetes,
    machineImages: (inherited, override) => mergeLists(inherited, override, 'name', mergeImage),
    machineTypes: (inherited, override) =>
      mergeLists(inherited, entriesOf(override).map(withArchitecture), 'name'),
    volumeTypes: (inherited, override) => mergeLists(inherited, override, 'name'),
    caBundle: (inherited, override) => `${textOf(inherited) ?? ''}${textOf(override) ?? ''}`,
    limits: (inherited, override) => {
      const maxNodesTotal = memberAt(override, 'maxNodesTotal');
      return {
        ...membersOf(inherited),
        ...(typeof maxNodesTotal === 'number' && maxNodesTotal > 0 && { maxNodesTotal }),
      };
    },
  };

/** Merges two lists by `key`. The parent's entries keep their order, and new ones follow. */
function mergeLists(
  inherited: unknown,
  override: unknown,
  key: string,
  merge?: (inherited: Members, override: Members) => Members,
): readonly unknown[] {
  const merged = new Map(
    Array.from(entriesOf(inherited), (entry) => [memberAt(entry, key), entry]),
  );
  for (const entry of entriesOf(override)) {
    const name = memberAt(entry, key);
    merged.set(
      name,
      merge && merged.has(name) ? merge(membersOf(merged.get(name)), membersOf(entry)) : entry,
    );
  }
  return [...merged.values()];
}

/** Overrides a version's life cycle: `lifecycle` replaces it, `expirationDate` moves its end. */
function mergeLifeCycle(inherited: Members, override: Members): Members {
  const lifecycle = entriesOf(memberAt(override, 'lifecycle'));
  const expirationDate = memberAt(override, 'expirationDate');
  if (lifecycle.length > 0) {
    const {
      classification: _classification,
      expirationDate: _expirationDate,
      ...otherFields
    } = inherited;
    return { ...otherFields, lifecycle };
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

/**
 * Merges an image version. An entry that defines the version replaces the parent's, so that a
 * project keeps its own definition when the parent adds the same version later.
 */
const mergeImageVersion = (inherited: Members, override: Members): Members =>
  listDefiningFields(override).length > 0 ? override : mergeLifeCycle(inherited, override);

const mergeImage = (inherited: Members, override: Members): Members => ({
  ...inherited,
  ...(memberAt(override, 'updateStrategy') ? { updateStrategy: override['updateStrategy'] } : {}),
  versions: mergeLists(
    memberAt(inherited, 'versions'),
    memberAt(override, 'versions'),
    'version',
    mergeImageVersion,
  ),
});

/** Merges Kubernetes versions. Those that the parent lacks are dropped: they can't be added. */
function mergeKubernetes(inherited: unknown, override: unknown): Members {
  const parentVersions = new Set(
    entriesOf(memberAt(inherited, 'versions')).map((entry) => memberAt(entry, 'version')),
  );
  const overrides = entriesOf(memberAt(override, 'versions')).filter((entry) =>
    parentVersions.has(memberAt(entry, 'version')),
  );
  return {
    ...membersOf(inherited),
    versions: mergeLists(memberAt(inherited, 'versions'), overrides, 'version', mergeLifeCycle),
  };
}

/** Copies the architecture capability to `architecture`, for a parent without capabilities. */
function withArchitecture(type: unknown): unknown {
  const [architecture] = textsOf(memberAt(type, 'capabilities', 'architecture'));
  return architecture === undefined ? type : { architecture, ...membersOf(type) };
}
