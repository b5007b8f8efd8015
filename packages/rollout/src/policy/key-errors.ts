// Finds the errors in the keys of a policy that the schema cannot express, or cannot explain.
// Checks and hooks have their own file, action-errors.ts.
import { isRecord } from '@gardener-inplace/api/internal';
import { readDuration } from '@gardener-inplace/api/helpers';
import { dayRange } from './calendar.js';
import {
  invalid,
  maxQuotedKeyLength,
  type PolicyError,
  type PolicySource,
  type Unchecked,
} from './errors.js';
import { policyKeys } from './keys.js';
import { parsePodSelector } from './pod-selector.js';
import { millisecondKeys } from './policy.js';
import { isAmbiguousZone, isKnownZone, zoneAdvice } from './time-zones.js';

// The schema refuses a longer zone name and more labels anyway, so those are not inspected.
const maxZoneLength = 64;
const maxInspectedLabels = 10;

const labelKey = /^([a-z0-9.-]{1,253}\/)?[A-Za-z0-9][\w.-]{0,62}$/;

/** Refuses an unknown time zone. A new policy must not have an ambiguous one either. */
export function* timeZoneErrors(
  { timeZone }: Unchecked,
  source: PolicySource,
): Generator<PolicyError> {
  if (typeof timeZone !== 'string' || timeZone.length > maxZoneLength) return;

  const mayBeAmbiguous = source === 'in-use';
  if (isKnownZone(timeZone) && (mayBeAmbiguous || !isAmbiguousZone(timeZone))) return;

  const expected = policyKeys.timeZone.value.schema.title;
  const detail = `must be ${expected}, not ${JSON.stringify(timeZone)}; ${zoneAdvice(timeZone)}`;
  yield invalid('timeZone', detail);
}

/** Refuses a `Map` of limits. The schema sees no keys in it, so it would pass for no limit. */
export function* plainObjectErrors({ maxUnavailablePer }: Unchecked): Generator<PolicyError> {
  if (maxUnavailablePer instanceof Map) {
    yield invalid('maxUnavailablePer', 'must be a plain object');
  }
}

/** Yields the errors in values that may have the right form, but make no sense. */
export function* meaningErrors(policy: Unchecked): Generator<PolicyError> {
  yield* podSelectorErrors(policy);
  yield* labelKeyErrors(policy);
  yield* excludedDayErrors(policy);
  yield* soakErrors(policy);
  yield* duplicateTimeoutErrors(policy);
}

/** What users get by removing each selector. */
const withoutSelector = [
  ['drainPodSelector', 'to drain all pods'],
  ['podHoldSelector', 'to wait only for the usual pods'],
] as const;

function* podSelectorErrors(policy: Unchecked): Generator<PolicyError> {
  for (const [key, purpose] of withoutSelector) {
    const selector = policy[key];
    if (typeof selector !== 'string') continue;

    // `all` and `true` are valid selectors. But they ask for a label of that name, so they would
    // select no pod, which is the opposite of what the user means.
    const isMeantAsAllPods = /^\s*(all|true)\s*$/i.test(selector);
    if (isMeantAsAllPods || parsePodSelector(selector) === undefined) {
      yield invalid(key, `must be ${policyKeys[key].value.schema.title}; ${purpose}, remove it`);
    }
  }
}

function* labelKeyErrors({ maxUnavailablePer }: Unchecked): Generator<PolicyError> {
  if (!isRecord(maxUnavailablePer)) return;
  for (const label of Object.keys(maxUnavailablePer).slice(0, maxInspectedLabels)) {
    if (labelKey.test(label)) continue;
    const quotedLabel = JSON.stringify(label.slice(0, maxQuotedKeyLength));
    const detail = `must have label keys such as example.com/rack, not ${quotedLabel}`;
    yield invalid('maxUnavailablePer', detail);
  }
}

function* excludedDayErrors({ excludedDays }: Unchecked): Generator<PolicyError> {
  if (!Array.isArray(excludedDays)) return;
  for (const [index, days] of excludedDays.entries()) {
    if (typeof days === 'string' && dayRange(days) === undefined) {
      const detail = 'must be a date that exists, or two of them with the earlier one first';
      yield invalid(`excludedDays[${index}]`, detail);
    }
  }
}

function* soakErrors({ canary, soak }: Unchecked): Generator<PolicyError> {
  if (canary !== 0 || typeof soak !== 'string') return;
  if (readDuration(soak)) yield invalid('soak', 'needs a canary; raise canary or set soak to 0s');
}

/** Refuses a timeout that is given both as a duration and in milliseconds. */
function* duplicateTimeoutErrors(policy: Unchecked): Generator<PolicyError> {
  for (const [durationKey, millisecondKey] of millisecondKeys) {
    if (policy[durationKey] !== undefined && policy[millisecondKey] !== undefined) {
      yield invalid(durationKey, `is also given as ${millisecondKey}; remove one of the two`);
    }
  }
}
