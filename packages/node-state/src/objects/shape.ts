import { isRecord, timeOf, toPlain } from '@gardener-inplace/api';
import { own } from '@gardener-inplace/api/helpers';

/** A part of a value that has the wrong type. */
interface Problem {
  /** Where in the object, for example `status.conditions[0].type`. */
  readonly path: string;
  /** What was expected and what was found. */
  readonly detail: string;
}

/** The usable part of a value, and why the rest was left out. */
export interface Reading<T = unknown> {
  readonly value: T | undefined;
  readonly problems: readonly Problem[];
}

/**
 * What we rely on in a value from outside. Unlike a validator, a shape keeps the parts that are
 * usable.
 */
export interface Shape {
  /** Whether the value can be used as it is. This is the common case and copies nothing. */
  readonly fits: (value: unknown) => boolean;
  /** Copies a value without the parts that do not fit. Null counts as absent. */
  readonly salvage: (value: unknown, path: string) => Reading;
}

type Fields = Readonly<Record<string, unknown>>;

const noProblems: Reading['problems'] = [];
const accepted = (value: unknown): Reading => ({ value, problems: noProblems });
const rejected = (path: string, detail: string): Reading => ({
  value: undefined,
  problems: [{ path, detail }],
});
const isAbsent = (value: unknown): boolean => value === undefined || value === null;
const child = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);

function describeType(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

function mismatch(value: unknown, path: string, expected: string): Reading {
  if (isAbsent(value)) return accepted(undefined);
  return rejected(path, `expected ${expected}, found ${describeType(value)}`);
}

export const scalar = (expected: string, fits: Shape['fits']): Shape => ({
  fits,
  salvage: (value, path) =>
    value !== null && fits(value) ? accepted(value) : mismatch(value, path, expected),
});

export const text = scalar('a string', (value) => typeof value === 'string');
export const integer = scalar('an integer', Number.isSafeInteger);
/** A time that can be read, for records: a deadline could not be counted from any other. */
export const moment = scalar(
  'a time',
  (value) => typeof value === 'string' && !Number.isNaN(Date.parse(value)),
);

/** A count or a number of milliseconds, for records. */
export const amount = scalar(
  'a number that is not negative',
  (value) => typeof value === 'number' && value >= 0 && value < 1e13,
);

export const flag = scalar('true or false', (value) => typeof value === 'boolean');
/** An integer or a string such as `25%`. */
export const limit = scalar(
  'an integer or a string',
  (value) => typeof value === 'string' || Number.isSafeInteger(value),
);
/** JSON without cycles and of bounded size, which is safe to compare and copy. */
export const data = scalar(
  'JSON of a bounded size',
  (value) => countValues(value, maximumValues, maximumDepth) <= maximumValues,
);
/** A time that is only passed on. A Date is converted; no other value is an error. */
export const time: Shape = {
  fits: (value) => typeof value !== 'object' || value === null,
  salvage: accepted,
};

/**
 * Ten times the nodes that Kubernetes supports. Far above it machine names run out, and a plan
 * would never end.
 */
const maximumCount = 50_000;
const natural = scalar(
  'an integer that is not negative',
  (value) => Number.isSafeInteger(value) && Number(value) >= 0,
);
const isTooMany = (value: unknown): value is number =>
  typeof value === 'number' && value > maximumCount;
/** A number of machines. */
export const count: Shape = {
  fits: (value) => natural.fits(value) && !isTooMany(value),
  salvage: (value, path) =>
    isTooMany(value)
      ? rejected(path, `expected at most ${maximumCount}, found ${value}`)
      : natural.salvage(value, path),
};

export const list = ({ fits, salvage }: Shape): Shape => ({
  fits: (value) => Array.isArray(value) && value.every(fits),
  salvage: (value, path) => {
    if (!Array.isArray(value)) return mismatch(value, path, 'a list');
    const entries = value.map((entry, index) =>
      entry === null
        ? rejected(`${path}[${index}]`, 'expected an entry, found null')
        : salvage(entry, `${path}[${index}]`),
    );
    return {
      value: entries.flatMap((entry) => entry.value ?? []),
      problems: entries.flatMap(({ problems }) => problems),
    };
  },
});

export const map = (entry: Shape): Shape => ({
  fits: (value) => {
    if (!isRecord(value)) return false;
    for (const key in value) if (!entry.fits(value[key])) return false;
    return true;
  },
  salvage: (value, path) =>
    isRecord(value) ? salvageFields(value, path, () => entry) : mismatch(value, path, 'an object'),
});

/**
 * Fields that are not named are kept unchecked. An object that lacks a required field is left out
 * as a whole.
 */
export function object(
  fields: Readonly<Record<string, Shape>>,
  required: readonly string[] = [],
): Shape {
  const checks = Object.entries(fields).map(([name, { fits }]) => ({
    name,
    fits,
    isRequired: required.includes(name),
  }));
  return {
    fits: (value) => {
      if (!isRecord(value)) return false;
      for (const { name, fits, isRequired } of checks) {
        const entry = value[name];
        if (entry === undefined ? isRequired : !fits(entry)) return false;
      }
      return true;
    },
    salvage: (value, path) => {
      if (!isRecord(value)) return mismatch(value, path, 'an object');
      const kept = salvageFields(value, path, (key) => own(fields, key));
      const missing = required.find((field) => kept.value?.[field] === undefined);
      if (missing === undefined) return kept;
      const absence = isAbsent(value[missing])
        ? [{ path: child(path, missing), detail: 'is required' }]
        : [];
      return { value: undefined, problems: [...kept.problems, ...absence] };
    },
  };
}

/** An `object` whose other fields must be `data`. */
export function objectOfData(
  fields: Readonly<Record<string, Shape>>,
  required: readonly string[] = [],
): Shape {
  const named = object(fields, required);
  return {
    fits: (value) => named.fits(value) && data.fits(value),
    salvage: (value, path) =>
      (isRecord(value) && !data.fits(value) ? data : named).salvage(value, path),
  };
}

function salvageFields(
  value: Fields,
  path: string,
  shapeOf: (key: string) => Shape | undefined,
): Reading<Fields> {
  const fields = Object.entries(value).map(([key, entry]) => ({
    key,
    ...(shapeOf(key)?.salvage ?? accepted)(entry, child(path, key)),
  }));
  return {
    value: Object.fromEntries(
      fields.filter((field) => field.value !== undefined).map((field) => [field.key, field.value]),
    ),
    problems: fields.flatMap(({ problems }) => problems),
  };
}

const maximumDepth = 100;
const maximumValues = 100_000;

/**
 * Counts the values in a JSON value. Infinity if it is not JSON, is too deep, or has more than
 * `most`.
 */
function countValues(value: unknown, most: number, depth: number): number {
  if (most <= 0 || depth === 0) return Infinity;
  if (typeof value !== 'object' || value === null) {
    return isAbsent(value) ||
      typeof value === 'string' ||
      typeof value === 'boolean' ||
      Number.isFinite(value)
      ? 1
      : Infinity;
  }
  if (timeOf(value) !== undefined) return Infinity;
  let size = 1;
  for (const entry of Object.values(value)) size += countValues(entry, most - size, depth - 1);
  return size;
}

/**
 * Returns the value itself if it fits. Otherwise returns a copy with strings for Dates and without
 * the parts that do not fit.
 */
export function readAs<T>(value: unknown, shape: Shape): Reading<T> {
  if (value === undefined || shape.fits(value)) return accepted(value) as Reading<T>;
  const plain = toPlain(value);
  return (
    plain !== value && shape.fits(plain) ? accepted(plain) : shape.salvage(plain, '')
  ) as Reading<T>;
}
