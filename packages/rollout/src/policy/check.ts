import { isRecord, nearestName } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import { parsePodSelector } from './pod-selector.js';
import { actionErrors } from './actions.js';
import { dayRange } from './calendar.js';
import { type KeyName, keyRows, policyKeys } from './keys.js';
import { type CanonicalPolicy, type PoolPolicy, twoSpellings } from './policy.js';
import { canonicalPolicy } from './spellings.js';
import { isAmbiguousZone, isKnownZone, zoneAdvice } from './time-zones.js';
import { validate } from './validate.generated.js';

/** One thing that is wrong with a policy. */
export interface PolicyError {
  readonly code: 'POLICY_INVALID';
  /** Path inside the policy, such as `window[0].start`. Empty for the policy itself. */
  readonly field: string;
  /** What is wrong and what to write instead, as a sentence without its subject. */
  readonly detail: string;
}

interface SchemaError {
  readonly instancePath: string;
  readonly params: { readonly additionalProperty?: string; readonly missingProperty?: string };
  readonly parentSchema: { readonly title: string; readonly properties?: object };
}

const maximumErrors = 100;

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
  return check(value, false);
}

/**
 * For a policy that is already in use. Earlier releases took a zone such as BST, and may have
 * stored it. Such a policy is kept whole, but its window stays closed with `WINDOW_UNKNOWN`. A
 * stored policy also has only the names of its checks and hooks.
 */
export const checkPolicyInUse: typeof checkPolicy = (value) => check(value, true);

function check(written: unknown, isInUse: boolean): ReturnType<typeof checkPolicy> {
  const isZone = (name: string): boolean =>
    isKnownZone(name) && (isInUse || !isAmbiguousZone(name));
  const misspelt: PolicyError[] = [];
  const value = canonicalPolicy(written, (field, detail) => {
    if (misspelt.length < maximumErrors) misspelt.push(invalid(field, detail));
  });
  const zone = isRecord(value) ? value['timeZone'] : undefined;
  if (typeof zone === 'string' && zone.length <= 64 && !isZone(zone)) {
    misspelt.push(
      invalid(
        'timeZone',
        `must be ${policyKeys.timeZone.value.schema.title}, not ${JSON.stringify(zone)}; ${zoneAdvice(zone)}`,
      ),
    );
  }
  // It has no keys, so it would pass for no limit.
  if (isRecord(written) && written['maxUnavailablePer'] instanceof Map) {
    misspelt.push(invalid('maxUnavailablePer', 'must be a plain object'));
  }
  const matchesSchema: { (value: unknown): boolean; errors?: readonly SchemaError[] } = validate;
  const structural = matchesSchema(value)
    ? []
    : (matchesSchema.errors ?? []).slice(0, maximumErrors).map(describeSchemaError);
  const allErrors = [
    ...misspelt,
    ...structural,
    ...(isRecord(value) ? errorsOfMeaning(value, isInUse) : []),
  ];
  const errors = allErrors
    .slice(0, maximumErrors)
    .filter(({ field }, index) => allErrors.findIndex((first) => first.field === field) === index);
  return errors.length === 0
    ? { ok: true, value: value as CanonicalPolicy }
    : { ok: false, errors };
}

/**
 * For planners: a misspelt key would drop a window or a soak without notice. A comparator and the
 * result of `resolvePolicy` are accepted. The timeouts that have two spellings are left to
 * `resolvePolicy`.
 */
export function requireValidPolicy(caller: string, policy: PoolPolicy): void {
  const isChecked = ([key, value]: readonly [string, unknown]): boolean =>
    key !== 'isDrainTimeoutStated' &&
    !twoSpellings.has(key as KeyName) &&
    !(key === 'order' && typeof value === 'function');
  const checked = checkPolicyInUse(Object.fromEntries(Object.entries(policy).filter(isChecked)));
  if (!checked.ok) {
    throw new TypeError(
      `${caller}: ${checked.errors.map(({ field, detail }) => `policy.${field} ${detail}`).join('; ')}`,
    );
  }
}

/** For the planners of Gardener's pools. */
export function refuseStayingPods({ drainPodSelector }: PoolPolicy): void {
  if (drainPodSelector !== undefined) {
    throw new TypeError(
      "policy.drainPodSelector is not allowed for Gardener's pools: GEP-0031 updates only drained nodes. Remove it.",
    );
  }
}

const isRecommended = (name: string): boolean =>
  !keyRows.some(([each, { deprecated }]) => each === name && deprecated !== undefined);

const invalid = (field: string, detail: string): PolicyError => ({
  code: 'POLICY_INVALID',
  field,
  detail,
});

function describeSchemaError({
  instancePath,
  params: { additionalProperty, missingProperty },
  parentSchema,
}: SchemaError): PolicyError {
  const path = instancePath
    .replace(/\/(\d+)/g, '[$1]')
    .replaceAll('/', '.')
    .replaceAll('~1', '/');
  if (missingProperty !== undefined) {
    return invalid(`${path}.${missingProperty}`.slice(1), 'is required');
  }
  if (additionalProperty === undefined) {
    return invalid(path.slice(1), `must be ${parentSchema.title}`);
  }
  const written = additionalProperty.slice(0, 100);
  const known = Object.keys(parentSchema.properties ?? {});
  const meant = nearestName(written, known);
  const advice =
    meant === undefined
      ? `the keys are ${known.filter(isRecommended).join(', ')}`
      : `did you mean ${meant}?`;
  return invalid(`${path}.${written}`.slice(1), `is not a known key; ${advice}`);
}

/** What a schema cannot express. */
function* errorsOfMeaning(
  policy: Partial<Record<keyof PoolPolicy, unknown>>,
  isInUse: boolean,
): Generator<PolicyError> {
  for (const [field, detail] of actionErrors(policy, isInUse)) yield invalid(field, detail);
  const { excludedDays, canary, soak, drainPodSelector, maxUnavailablePer } = policy;
  // These would select no pod that anyone has, which is the opposite of what they say.
  if (
    typeof drainPodSelector === 'string' &&
    (!parsePodSelector(drainPodSelector) || /^\s*(all|true)\s*$/i.test(drainPodSelector))
  ) {
    yield invalid(
      'drainPodSelector',
      `must be ${policyKeys.drainPodSelector.value.schema.title}; to drain all pods, remove it`,
    );
  }
  for (const label of Object.keys(isRecord(maxUnavailablePer) ? maxUnavailablePer : {}).slice(
    0,
    10,
  )) {
    if (!/^([a-z0-9.-]{1,253}\/)?[A-Za-z0-9][\w.-]{0,62}$/.test(label)) {
      yield invalid(
        'maxUnavailablePer',
        `must have label keys such as example.com/rack, not ${JSON.stringify(label.slice(0, 100))}`,
      );
    }
  }
  for (const [index, days] of (Array.isArray(excludedDays)
    ? (excludedDays as unknown[])
    : []
  ).entries()) {
    if (typeof days === 'string' && dayRange(days) === undefined) {
      yield invalid(
        `excludedDays[${index}]`,
        'must be a date that exists, or two of them with the earlier one first',
      );
    }
  }
  if (canary === 0 && typeof soak === 'string' && readDuration(soak)) {
    yield invalid('soak', 'needs a canary; raise canary or set soak to 0s');
  }
  for (const [key, other] of twoSpellings) {
    if (policy[key] !== undefined && policy[other] !== undefined) {
      yield invalid(key, `is also given as ${other}; remove one of the two`);
    }
  }
}
