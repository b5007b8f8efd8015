// Reads the label selectors of a policy: `drainPodSelector` and `podHoldSelector`.
import type { LabelSelector } from '@gardener-inplace/api';

type Requirement = NonNullable<LabelSelector['matchExpressions']>[number];

const maxSelectorLength = 2000;

const word = String.raw`[A-Za-z\d](?:[\w.-]{0,61}[A-Za-z\d])?`;
const labelKey = String.raw`(?:[a-z\d.-]{1,253}/)?${word}`;

/** Matches `app` and `!app`. */
const existenceTerm = new RegExp(`^(! *)?(${labelKey})$`);
/** Matches `app=web`, `app==web` and `app!=web`. The value may be empty. */
const equalityTerm = new RegExp(`^(${labelKey}) *(!=|==?) *(${word})?$`);
/** Matches `app in (web,api)` and `app notin (web,api)`. */
const setTerm = new RegExp(
  String.raw`^(${labelKey}) +(in|notin) *\( *(${word}(?: *, *${word})*) *\)$`,
);
const commaOutsideParentheses = /,(?![^()]*\))/;

/** @throws TypeError if the selector is malformed */
export function requirePodSelector(text: string): LabelSelector {
  const selector = parsePodSelector(text);
  if (selector === undefined) throw new TypeError(`${JSON.stringify(text)} is not a pod selector.`);
  return selector;
}

/**
 * Reads a selector as kubectl does, such as `app!=etcd,tier in (web,api)`, but without `<` and `>`.
 * The result is undefined if the selector is malformed.
 */
export function parsePodSelector(text: string): LabelSelector | undefined {
  if (text.length > maxSelectorLength) return undefined;

  const matchExpressions: Requirement[] = [];
  for (const untrimmed of text.split(commaOutsideParentheses)) {
    const term = untrimmed.trim();
    const requirement = parseEquality(term) ?? parseSet(term) ?? parseExistence(term);
    if (requirement === undefined) return undefined;
    matchExpressions.push(requirement);
  }
  return { matchExpressions };
}

function parseEquality(term: string): Requirement | undefined {
  const [, key, sign, value = ''] = equalityTerm.exec(term) ?? [];
  if (key === undefined) return undefined;
  return { key, operator: sign === '!=' ? 'NotIn' : 'In', values: [value] };
}

function parseSet(term: string): Requirement | undefined {
  const [, key, keyword, values = ''] = setTerm.exec(term) ?? [];
  if (key === undefined) return undefined;
  return { key, operator: keyword === 'notin' ? 'NotIn' : 'In', values: values.split(/ *, */) };
}

function parseExistence(term: string): Requirement | undefined {
  const [, negation, key] = existenceTerm.exec(term) ?? [];
  if (key === undefined) return undefined;
  return { key, operator: negation === undefined ? 'Exists' : 'DoesNotExist' };
}
