import { kubernetesOffersIn, type KubernetesOffer } from '../model/cloud-profile.js';
import type { Pool } from '../model/shoot.js';
import {
  beginsWith,
  highestVersion,
  isTooOpen,
  parseVersionPrefix,
  classifyVersion,
  type Prefix,
} from '../model/versions.js';
import { fieldPath, type FieldPath } from '../rule.js';
import {
  completionErrors,
  gathered,
  mapPools,
  withValueAt,
  type Completion,
  type CompletionRule,
  type Sources,
} from './edits.js';

interface VersionField {
  readonly path: FieldPath;
  readonly version: string;
  readonly stored: string | undefined;
}

/** The best guess without a list of versions. */
function assumedVersion(
  { path, version, stored }: VersionField,
  prefix: Prefix,
): Completion<string> {
  const unresolved = [path.toString()];
  if (stored === undefined || isTooOpen(stored)) return { value: version, unresolved };
  // Another minor is a step forward, a skip or a step back whatever its patch, so the rules can
  // judge it.
  return beginsWith(stored, prefix) ? { value: stored, unresolved } : { value: version };
}

/**
 * The highest supported version with that beginning, whatever is stored. Gardener:
 * `defaultKubernetesVersion`.
 */
export function completeVersion(
  field: VersionField,
  offers: readonly KubernetesOffer[],
  now: number | undefined,
): Completion<string> {
  const { path, version } = field;
  const refusal = (problem: string) =>
    completionErrors(kubernetesVersionFits, path, version, {
      problem,
      version,
      offered: offers.map((offer) => offer.version),
    });
  const prefix = parseVersionPrefix(version);
  if (prefix === 'complete') {
    return field.stored === ''
      ? { value: version, unresolved: [path.toString()] }
      : { value: version };
  }
  if (prefix === 'not-a-number') return { value: version, errors: refusal(prefix) };
  if (offers.length === 0) return assumedVersion(field, prefix);
  const candidates = offers.filter((offer) => beginsWith(offer.version, prefix));
  const supported = highestVersion(
    candidates.filter((offer) => classifyVersion(offer, now) === 'supported'),
  );
  // An old manifest was applied while its minor was still supported; the last patch is the
  // likeliest.
  return supported === undefined
    ? { value: highestVersion(candidates) ?? version, errors: refusal('no-version') }
    : { value: supported };
}

/** Completes the Kubernetes version of the Shoot and of the pools that have their own. */
export function completeKubernetesVersions(
  shoot: unknown,
  { sent, old, cloudProfile, settings }: Sources,
): Completion {
  const offers = kubernetesOffersIn(cloudProfile);
  const complete = (field: VersionField): Completion<string> =>
    completeVersion(field, offers, settings.now);
  const controlPlane = complete({
    path: fieldPath('spec', 'kubernetes', 'version'),
    version: sent.version,
    stored: old?.version,
  });
  const open = parseVersionPrefix(sent.version);

  const completePool = (pool: Pool): Completion => {
    const path = pool.path.child('kubernetes', 'version');
    // A pool that inherits its version is judged at this path too.
    if (pool.pinnedVersion === undefined) {
      return {
        value: undefined,
        unresolved: old && isTooOpen(old.version) ? [path.toString()] : [],
      };
    }
    const own = complete({
      path,
      version: pool.pinnedVersion,
      stored: old?.poolsByName.get(pool.name)?.version,
    });
    if (own.errors || offers.length > 0) return own;
    // Whether the pool is ahead of the control plane depends on the part that is still open.
    const isBehind =
      highestVersion([{ version: own.value }, { version: controlPlane.value }]) !== own.value;
    if (typeof open !== 'string' && beginsWith(own.value, open) && !isBehind) {
      return { ...own, unresolved: [path.toString()] };
    }
    // The skew between two minors does not depend on the patch, so an open patch must not hide it.
    const isUnchanged = own.value !== pool.pinnedVersion && controlPlane.value === old?.version;
    const prefix = parseVersionPrefix(pool.pinnedVersion);
    return isUnchanged || typeof prefix === 'string' || beginsWith(controlPlane.value, prefix)
      ? own
      : { value: own.value };
  };
  const pools = sent.pools.map(completePool);
  const versioned =
    controlPlane.value === sent.version
      ? shoot
      : withValueAt(shoot, ['spec', 'kubernetes', 'version'], controlPlane.value);
  const completed = mapPools(versioned, (pool, index) =>
    withValueAt(pool, ['kubernetes', 'version'], pools[index]?.value),
  );
  return gathered(completed, [controlPlane, ...pools]);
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
