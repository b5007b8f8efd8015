// Compares the resource requirements of an old and a new pod, to detect a resize.
import type { ResourceRequirements } from '@gardener-inplace/api';
import { entriesOf } from '../features/entries.js';
import { areAmountsEqual, areAmountsIdentical } from './amounts.js';

type Resources = ResourceRequirements | null | undefined;
type Amounts = ResourceRequirements['requests'] | null;
type Claims = ResourceRequirements['claims'] | null;

/**
 * Whether requests, limits and claims ask for the same amounts. A missing map equals an empty one,
 * but a missing resource differs from an amount of zero.
 */
export const areResourcesEqual = (a: Resources, b: Resources): boolean =>
  areMapsEqual(a?.requests, b?.requests, areAmountsEqual) &&
  areMapsEqual(a?.limits, b?.limits, areAmountsEqual) &&
  areClaimsEqual(a?.claims, b?.claims);

/**
 * Whether requests, limits and claims are written the same way. Another spelling of an amount is a
 * difference, and so is a missing map against an empty one. An API server normalizes what it
 * stores, so this differs from `areResourcesEqual` only for an object that a client has just sent.
 */
export const areResourcesIdentical = (a: Resources, b: Resources): boolean =>
  isAbsentInBothOrNeither(a?.requests, b?.requests) &&
  isAbsentInBothOrNeither(a?.limits, b?.limits) &&
  isAbsentInBothOrNeither(a?.claims, b?.claims) &&
  areMapsEqual(a?.requests, b?.requests, areAmountsIdentical) &&
  areMapsEqual(a?.limits, b?.limits, areAmountsIdentical) &&
  areClaimsEqual(a?.claims, b?.claims);

const areMapsEqual = (a: Amounts, b: Amounts, isSame: typeof areAmountsEqual): boolean => {
  const before = isRecord(a) ? a : {};
  const after = isRecord(b) ? b : {};
  const names = Object.keys(before);
  return (
    names.length === Object.keys(after).length &&
    names.every((name) => Object.hasOwn(after, name) && isSame(before[name], after[name]))
  );
};

const areClaimsEqual = (a: Claims, b: Claims): boolean => {
  const before = entriesOf(a);
  const after = entriesOf(b);
  return (
    before.length === after.length &&
    before.every((claim, position) => {
      const other = after[position];
      return (
        (claim?.name ?? '') === (other?.name ?? '') &&
        (claim?.request ?? '') === (other?.request ?? '')
      );
    })
  );
};

const isAbsentInBothOrNeither = (a: unknown, b: unknown): boolean => isRecord(a) === isRecord(b);

const isRecord = (value: unknown): value is object => typeof value === 'object' && value !== null;
