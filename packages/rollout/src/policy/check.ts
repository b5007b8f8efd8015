// Checks a policy. A user's policy gets a list of errors, and a planner's caller gets a TypeError.
import { isRecord, requireKind, requireKnownKeys } from '@gardener-inplace/api/internal';
import { actionErrors } from './action-errors.js';
import {
  invalid,
  maximumErrors,
  type PolicyError,
  type PolicySource,
  schemaErrors,
  type Unchecked,
} from './errors.js';
import { meaningErrors, plainObjectErrors, timeZoneErrors } from './key-errors.js';
import { policyKeys } from './keys.js';
import { type CanonicalPolicy, millisecondKeys, type PoolPolicy } from './policy.js';
import { canonicalPolicy } from './spellings.js';

type CheckResult = ReturnType<typeof checkPolicy>;

/**
 * Checks a policy from a file or a form, and reports all errors at once (at most 100). Unknown keys
 * are errors.
 *
 * @example
 * checkPolicy({ soak: '2d', window: 'Mon-Fri 22:00-04:00' });
 * // { ok: true, value: { soak: '48h', window: { … } } }
 * @example
 * checkPolicy({ soak: 60 });
 * // { ok: false, errors: [{ field: 'soak', detail: 'must be a duration such as …' }] }
 */
export function checkPolicy(value: unknown):
  | {
      /** Whether the policy is valid. */
      readonly ok: true;
      /**
       * The policy in the form of its type, with `48h` for `2d`: the same object if it had that
       * form. No defaults are filled in.
       */
      readonly value: CanonicalPolicy;
    }
  | {
      readonly ok: false;
      /** At most one for each field. */
      readonly errors: readonly PolicyError[];
    } {
  return check(value, 'new');
}

/**
 * Checks a policy that is already in use, and allows two things that `checkPolicy` refuses:
 *
 * - An ambiguous time zone such as BST, which a stored policy may have. Such a policy is kept
 *   whole, but its window stays closed with `WINDOW_UNKNOWN`.
 * - Checks and hooks without a definition, because a stored policy has only their names.
 */
export function checkPolicyInUse(value: unknown): CheckResult {
  return check(value, 'in-use');
}

function check(written: unknown, source: PolicySource): CheckResult {
  // A promise has no keys, and would pass as the default policy.
  const isPromise = isRecord(written) && typeof written['then'] === 'function';
  if (isPromise) {
    return { ok: false, errors: [invalid('', 'must be a policy, not a promise: await it first')] };
  }

  const spellingErrors: PolicyError[] = [];
  const policy = canonicalPolicy(written, (field, detail) => {
    if (spellingErrors.length < maximumErrors) spellingErrors.push(invalid(field, detail));
  });

  // The schema reports a policy that is not an object.
  const writtenFields: Unchecked = isRecord(written) ? written : {};
  const fields: Unchecked = isRecord(policy) ? policy : {};

  // Only the first error of a field is reported, so the order matters.
  const errors = keepFirstOfEachField([
    ...spellingErrors,
    ...timeZoneErrors(fields, source),
    ...plainObjectErrors(writtenFields),
    ...schemaErrors(policy),
    ...actionErrors(fields, source),
    ...meaningErrors(fields),
  ]);
  if (errors.length > 0) return { ok: false, errors };
  return { ok: true, value: policy as CanonicalPolicy };
}

function keepFirstOfEachField(errors: readonly PolicyError[]): readonly PolicyError[] {
  return errors
    .slice(0, maximumErrors)
    .filter(({ field }, index) => errors.findIndex((first) => first.field === field) === index);
}

/**
 * Throws a TypeError if a planner is given an invalid policy. Otherwise a misspelt key would drop a
 * window or a soak without notice.
 */
export function requireValidPolicy(caller: string, policy: PoolPolicy): void {
  requireKind(policy, 'policy');
  const entries = Object.entries(policy).filter(([key, value]) => !isExemptFromCheck(key, value));
  const checked = checkPolicyInUse(Object.fromEntries(entries));
  if (!checked.ok) throw new TypeError(`${caller}: ${formatErrors(checked.errors)}`);
}

/**
 * Throws a TypeError for a key that no policy has, but leaves the values to the caller. A pool with
 * Machines goes on with a default for a limit that it cannot read, and reports that.
 */
export function requireKnownPolicyKeys(policy: PoolPolicy): void {
  requireKind(policy, 'policy');
  requireKnownKeys(policy, acceptedKeys(), 'policy key');
}

/** The keys of a policy, and of the result of `resolvePolicy`. */
export const acceptedKeys = (): readonly string[] => [
  ...Object.keys(policyKeys),
  'isDrainTimeoutStated',
];

const durationsWithMillisecondKey: ReadonlySet<string> = new Set(millisecondKeys.keys());

/**
 * Returns whether a planner accepts an entry unchecked. A caller may pass a comparator, or the
 * result of `resolvePolicy`, which has a key of its own and may have a timeout in both forms.
 * `resolvePolicy` checks those durations itself.
 */
function isExemptFromCheck(key: string, value: unknown): boolean {
  if (key === 'order') return typeof value === 'function';
  return key === 'isDrainTimeoutStated' || durationsWithMillisecondKey.has(key);
}

/** Joins errors into the message of a TypeError. */
export function formatErrors(errors: readonly PolicyError[]): string {
  return errors.map(({ field, detail }) => `policy.${field} ${detail}`).join('; ');
}

/** Throws a TypeError if the policy of a Gardener pool lets pods stay during an update. */
export function refuseDrainPodSelector({ drainPodSelector }: PoolPolicy): void {
  if (drainPodSelector !== undefined) {
    throw new TypeError(
      "policy.drainPodSelector is not allowed for Gardener's pools: GEP-0031 updates only drained nodes. Remove it.",
    );
  }
}
