// Completes Kubernetes versions such as `1.34` to a version from the CloudProfile, as Gardener's
// API server does. Without a CloudProfile it guesses, and lists the field as unresolved.
import { kubernetesOffersIn, type KubernetesOffer } from '../model/cloud-profile.js';
import type { Pool } from '../model/shoot.js';
import {
  beginsWith,
  highestVersion,
  isTooIncompleteToCompare,
  parseVersionPrefix,
  classifyVersion,
  type Prefix,
} from '../model/versions.js';
import { fieldPath, type FieldPath } from '../rule.js';
import {
  completionErrors,
  combineCompletions,
  mapPools,
  withValueAt,
  type Completion,
  type CompletionRule,
  type CompletionInputs,
} from './edits.js';

/** The Kubernetes version of the control plane or of one pool. */
interface VersionField {
  readonly path: FieldPath;
  /** The version that was sent, which may be incomplete. */
  readonly version: string;
  /** The old Shoot's version: empty if it names none, and undefined for a new Shoot or pool. */
  readonly stored: string | undefined;
}

/** Completes the Kubernetes version of the Shoot and of the pools that have their own. */
export function completeKubernetesVersions(shoot: unknown, inputs: CompletionInputs): Completion {
  const { sent, old, cloudProfile, catalog, settings } = inputs;
  const offers = catalog?.kubernetes ?? kubernetesOffersIn(cloudProfile);
  const controlPlane = completeVersion(
    {
      path: fieldPath('spec', 'kubernetes', 'version'),
      version: sent.version,
      stored: old?.version,
    },
    offers,
    settings.now,
  );
  const pools = sent.pools.map((pool) =>
    completePoolVersion(pool, controlPlane.value, offers, inputs),
  );

  const withControlPlane =
    controlPlane.value === sent.version
      ? shoot
      : withValueAt(shoot, ['spec', 'kubernetes', 'version'], controlPlane.value);
  const completed = mapPools(withControlPlane, (pool, index) =>
    withValueAt(pool, ['kubernetes', 'version'], pools[index]?.value),
  );
  return combineCompletions(completed, [controlPlane, ...pools]);
}

/** Completes a pool's own version. The value is undefined for a pool that inherits its version. */
function completePoolVersion(
  pool: Pool,
  controlPlaneVersion: string,
  offers: readonly KubernetesOffer[],
  { sent, old, settings }: CompletionInputs,
): Completion {
  const path = pool.path.child('kubernetes', 'version');
  const { pinnedVersion } = pool;
  if (pinnedVersion === undefined) {
    // The rules report errors about an inherited version at the pool's path too.
    const unresolved = old && isTooIncompleteToCompare(old.version) ? [path.toString()] : [];
    return { value: undefined, unresolved };
  }

  const stored = old?.poolsByName.get(pool.name)?.version;
  const completion = completeVersion(
    { path, version: pinnedVersion, stored },
    offers,
    settings.now,
  );
  if (completion.errors || offers.length > 0) return completion;

  // No list of versions is known, so an error about this version may be uncertain. For example, a
  // pool on 1.34.5 may or may not be ahead of a control plane whose version was sent as `1.34`.
  const { value } = completion;
  const isBehind = highestVersion([{ version: value }, { version: controlPlaneVersion }]) !== value;
  if (couldCompleteTo(sent.version, value) && !isBehind) {
    return { ...completion, unresolved: [path.toString()] };
  }

  const keepsStoredVersions = value !== pinnedVersion && controlPlaneVersion === old?.version;
  const prefix = parseVersionPrefix(pinnedVersion);
  const isOnAnotherMinor = typeof prefix !== 'string' && !beginsWith(controlPlaneVersion, prefix);
  // The skew between two minors does not depend on the patch, so an unknown patch must not hide it.
  return isOnAnotherMinor && !keepsStoredVersions ? { value } : completion;
}

/** Whether the first version is incomplete and the second begins with it. */
function couldCompleteTo(incompleteVersion: string, version: string): boolean {
  const prefix = parseVersionPrefix(incompleteVersion);
  return typeof prefix !== 'string' && beginsWith(version, prefix);
}

/**
 * Completes a version to the highest supported one that begins with it, even if another patch is
 * stored. Gardener: `defaultKubernetesVersion`.
 */
export function completeVersion(
  field: VersionField,
  offers: readonly KubernetesOffer[],
  now: number | undefined,
): Completion<string> {
  const { path, version } = field;
  const buildErrors = (problem: string) =>
    completionErrors(kubernetesVersionFits, path, version, {
      problem,
      version,
      offered: offers.map((offer) => offer.version),
    });

  const prefix = parseVersionPrefix(version);
  if (prefix === 'complete') {
    // If the old manifest named no version, the step from it to this version is unknown.
    if (field.stored === '') return { value: version, unresolved: [path.toString()] };
    return { value: version };
  }
  if (prefix === 'not-a-number') return { value: version, errors: buildErrors(prefix) };
  if (offers.length === 0) return guessVersion(field, prefix);

  const candidates = offers.filter((offer) => beginsWith(offer.version, prefix));
  const supported = highestVersion(
    candidates.filter((offer) => classifyVersion(offer, now) === 'supported'),
  );
  if (supported !== undefined) return { value: supported };

  // The value still matters for an old manifest, whose errors are ignored. That manifest was
  // applied while its minor was supported, so it most likely got the last patch.
  return { value: highestVersion(candidates) ?? version, errors: buildErrors('no-version') };
}

/** Guesses the complete version when there is no list of versions to choose from. */
function guessVersion({ path, version, stored }: VersionField, prefix: Prefix): Completion<string> {
  const unresolved = [path.toString()];
  if (stored === undefined || isTooIncompleteToCompare(stored)) {
    return { value: version, unresolved };
  }
  if (beginsWith(stored, prefix)) return { value: stored, unresolved };
  // The minor changes. Whether that is an upgrade, a skip or a downgrade does not depend on the
  // patch, so the rules can judge the incomplete version.
  return { value: version };
}

/** Gardener never picks a preview or deprecated version on the user's behalf. */
export const kubernetesVersionFits: CompletionRule = {
  id: 'M-03',
  sentence: 'An incomplete Kubernetes version is the beginning of a supported one.',
  condition:
    'Invalid at the version of the Shoot or a pool when it does not have three parts and no version of classification supported begins with it.',
  source: 'defaultKubernetesVersion; checked while defaults are filled in',
  messages: {
    'M-03/not-a-number':
      '"{version}" is neither a complete version nor the beginning of one; write it like 1.34.7 or "1.34"',
    'M-03/no-version':
      'no supported Kubernetes version begins with "{version}"; write a preview or deprecated version in full. The CloudProfile lists: {offered}',
  },
};
