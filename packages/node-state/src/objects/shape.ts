// Shapes describe the types that we rely on in data from outside. `readAs` checks a value against a
// shape, and leaves out the parts that do not fit.
import { toPlain } from '@gardener-inplace/api';
import { isMoment, isRecord, own, timeOf } from '@gardener-inplace/api/internal';

/** A part of a value that has the wrong type. */
interface Problem {
  /** Where in the object, for example `status.conditions[0].type`. */
  readonly path: string;
  /** What was expected and what was found. */
  readonly detail: string;
}

/** The usable part of a value, and why the rest was left out. */
export interface Reading<T = unknown> {
  /** Undefined if the value is absent, or if no part of it is usable. */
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

/**
 * Returns the value itself if it fits. Otherwise returns a copy with strings for Dates and without
 * the parts that do not fit.
 */
export function readAs<T>(value: unknown, shape: Shape): Reading<T> {
  if (value === undefined || shape.fits(value)) return accepted(value) as Reading<T>;

  // Some clients parse times into Dates, which may be all that is wrong.
  const plain = toPlain(value);
  if (plain !== value && shape.fits(plain)) return accepted(plain) as Reading<T>;

  return shape.salvage(plain, '') as Reading<T>;
}

// Shapes of single values

/**
 * Makes the shape of a value that is kept or left out as a whole.
 *
 * @param expected describes the value in a problem, such as `a string`
 */
export function scalar(expected: string, fits: Shape['fits']): Shape {
  return {
    fits,
    salvage: (value, path) =>
      value !== null && fits(value) ? accepted(value) : mismatch(value, path, expected),
  };
}

/** Makes the shape of a string that must be one of the listed ones. */
export function oneOf(choices: readonly string[]): Shape {
  return scalar(choices.join(' or '), (value) => choices.some((choice) => choice === value));
}

export const text = scalar('a string', (value) => typeof value === 'string');

export const integer = scalar('an integer', Number.isSafeInteger);

export const flag = scalar('true or false', (value) => typeof value === 'boolean');

/** An integer or a string such as `25%`. */
export const limit = scalar(
  'an integer or a string',
  (value) => typeof value === 'string' || Number.isSafeInteger(value),
);

/** A time in one of our records. It must be parsable, because deadlines are counted from it. */
export const moment = scalar(
  'a time',
  (value) => typeof value === 'string' && !Number.isNaN(Date.parse(value)),
);

/** A time that must be parsable, like a `moment`, and also of limited length. */
export const timestamp = scalar('a time', (value) => typeof value === 'string' && isMoment(value));

/**
 * A time that is only passed on, so any value is accepted. An object does not fit, which makes
 * `readAs` convert a Date to a string.
 */
export const time: Shape = {
  fits: (value) => typeof value !== 'object' || value === null,
  salvage: accepted,
};

/** In milliseconds, this is more than 300 years. */
const amountLimit = 1e13;

/** A count or a number of milliseconds in one of our records. */
export const amount = scalar(
  'a number that is not negative',
  (value) => typeof value === 'number' && value >= 0 && value < amountLimit,
);

/**
 * This is ten times the number of nodes that Kubernetes supports. Far above it, machine names run
 * out, and planning would never end.
 */
const maximumCount = 50_000;

const nonNegativeInteger = scalar(
  'an integer that is not negative',
  (value) => Number.isSafeInteger(value) && Number(value) >= 0,
);

const isTooMany = (value: unknown): value is number =>
  typeof value === 'number' && value > maximumCount;

/** A number of machines. */
export const count: Shape = {
  fits: (value) => nonNegativeInteger.fits(value) && !isTooMany(value),
  salvage: (value, path) =>
    isTooMany(value)
      ? rejected(path, `expected at most ${maximumCount}, found ${value}`)
      : nonNegativeInteger.salvage(value, path),
};

const maximumDepth = 100;
const maximumValues = 100_000;

/** JSON without cycles and of bounded size, which is safe to compare and copy. */
export const data = scalar(
  'JSON of a bounded size',
  (value) => countValues(value, maximumValues, maximumDepth) <= maximumValues,
);

/**
 * Counts the values in a JSON value. Returns Infinity if the value is not JSON, is too deep, or has
 * too many values.
 */
function countValues(value: unknown, valuesLeft: number, depthLeft: number): number {
  if (valuesLeft <= 0 || depthLeft === 0) return Infinity;
  if (typeof value !== 'object' || value === null) return isJsonPrimitive(value) ? 1 : Infinity;

  const isDate = timeOf(value) !== undefined;
  if (isDate) return Infinity;

  let size = 1;
  for (const entry of Object.values(value)) {
    size += countValues(entry, valuesLeft - size, depthLeft - 1);
  }
  return size;
}

function isJsonPrimitive(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  return isAbsent(value) || typeof value === 'string' || typeof value === 'boolean';
}

// Shapes of lists and objects

type Fields = Readonly<Record<string, unknown>>;

/** Makes the shape of a list. Entries that do not fit are left out. */
export function list({ fits, salvage }: Shape): Shape {
  return {
    fits: (value) => Array.isArray(value) && value.every(fits),
    salvage: (value, path) => {
      if (!Array.isArray(value)) return mismatch(value, path, 'a list');

      const readings = value.map((entry, index) => {
        const entryPath = `${path}[${index}]`;
        if (entry === null) return rejected(entryPath, 'expected an entry, found null');
        return salvage(entry, entryPath);
      });
      return {
        value: readings.flatMap((reading) => reading.value ?? []),
        problems: readings.flatMap(({ problems }) => problems),
      };
    },
  };
}

/** Makes the shape of an object with any keys, such as labels, whose values have one shape. */
export function map(entry: Shape): Shape {
  return {
    fits: (value) => {
      if (!isRecord(value)) return false;
      for (const key in value) {
        if (!entry.fits(value[key])) return false;
      }
      return true;
    },
    salvage: (value, path) =>
      isRecord(value)
        ? salvageFields(value, path, () => entry)
        : mismatch(value, path, 'an object'),
  };
}

/**
 * Makes the shape of an object with named fields. Other fields are kept unchecked. An object that
 * lacks a required field is left out as a whole.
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
        const field = value[name];
        const isUsable = field === undefined ? !isRequired : fits(field);
        if (!isUsable) return false;
      }
      return true;
    },
    salvage: (value, path) => {
      if (!isRecord(value)) return mismatch(value, path, 'an object');

      const reading = salvageFields(value, path, (key) => own(fields, key));
      const missing = required.find((name) => reading.value?.[name] === undefined);
      if (missing === undefined) return reading;

      // A required field that is there but does not fit has been reported already.
      if (!isAbsent(value[missing])) return { value: undefined, problems: reading.problems };

      const problem = { path: fieldPath(path, missing), detail: 'is required' };
      return { value: undefined, problems: [...reading.problems, problem] };
    },
  };
}

/** Makes the shape of an `object` that must also be `data` as a whole, with all its fields. */
export function objectOfData(
  fields: Readonly<Record<string, Shape>>,
  required: readonly string[] = [],
): Shape {
  const namedFields = object(fields, required);
  return {
    fits: (value) => namedFields.fits(value) && data.fits(value),
    salvage: (value, path) => {
      if (isRecord(value) && !data.fits(value)) return data.salvage(value, path);
      return namedFields.salvage(value, path);
    },
  };
}

/** Copies the usable fields of an object. A field without a shape is kept as it is. */
function salvageFields(
  fields: Fields,
  path: string,
  shapeOf: (key: string) => Shape | undefined,
): Reading<Fields> {
  const readings = Object.entries(fields).map(([key, field]) => {
    const salvage = shapeOf(key)?.salvage ?? accepted;
    return { key, ...salvage(field, fieldPath(path, key)) };
  });

  const usable = readings.filter(({ value }) => value !== undefined);
  return {
    value: Object.fromEntries(usable.map(({ key, value }) => [key, value])),
    problems: readings.flatMap(({ problems }) => problems),
  };
}

// Readings and their problems

const noProblems: readonly Problem[] = [];

function accepted(value: unknown): Reading {
  return { value, problems: noProblems };
}

function rejected(path: string, detail: string): Reading {
  return { value: undefined, problems: [{ path, detail }] };
}

/** Rejects a value of the wrong type. An absent value is not a problem. */
function mismatch(value: unknown, path: string, expected: string): Reading {
  if (isAbsent(value)) return accepted(undefined);
  return rejected(path, `expected ${expected}, found ${describeType(value)}`);
}

function describeType(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

function isAbsent(value: unknown): boolean {
  return value === undefined || value === null;
}

function fieldPath(path: string, key: string): string {
  return path === '' ? key : `${path}.${key}`;
}
