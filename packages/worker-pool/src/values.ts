import { type Input, type Result, type Shoot, toPlain } from '@gardener-inplace/api';
import {
  isRecord,
  kindProblem,
  requireKind,
  sameContent as sameJson,
} from '@gardener-inplace/api/internal';
import { fail, ok } from './result.js';

/** JSON has two ways to say that something isn't there. @internal */
export const isAbsent = (value: unknown): value is null | undefined =>
  value === undefined || value === null;

/**
 * A caller's Shoot as the API server would send it. Anything else would pass for a Shoot without
 * pools, so it is a TypeError. @internal
 */
export function plainShoot(shoot: Input<Shoot>): Shoot {
  requireKind(shoot, 'Shoot');
  return toPlain<Shoot>(shoot);
}

/** The result of a function that was given an object of the wrong kind, or none. */
type Refusal = ReturnType<typeof fail>;

/** The error `WRONG_KIND` unless the value can be an object of this kind. @internal */
export function refuseKind(value: unknown, kind: string): Refusal | undefined {
  if (isAbsent(value)) return fail('WRONG_KIND', value, `the ${kind} is missing`);
  const problem = kindProblem(value, kind);
  return problem === undefined ? undefined : fail('WRONG_KIND', undefined, `expected ${problem}`);
}

/** The same for an argument that may be left out. @internal */
export const refuseOptionalKind = (value: unknown, kind: string): Refusal | undefined =>
  isAbsent(value) ? undefined : refuseKind(value, kind);

/** The error `NO_SHOOT` unless the value can be a Shoot. @internal */
export function refuseShoot(shoot: unknown): Refusal | undefined {
  const refusal = refuseKind(shoot, 'Shoot');
  return refusal && fail('NO_SHOOT', refusal.error.value, refusal.error.detail);
}

/**
 * The items of a list in a manifest, without null or undefined items. A value that is not a list
 * has no items. Users write manifests by hand, and do not always have a server check their
 * structure first.
 *
 * @internal
 */
export const listOf = <Item>(
  list: readonly Item[] | null | undefined,
): readonly NonNullable<Item>[] =>
  Array.isArray(list)
    ? (list as readonly Item[]).filter((item): item is NonNullable<Item> => !isAbsent(item))
    : [];

/**
 * The entry of a map under a name that a user chose: a pool may be called `constructor`.
 *
 * @internal
 */
export const entryOf = <Value>(
  map: Readonly<Record<string, Value>> | null | undefined,
  name: unknown,
): Value | undefined =>
  typeof map === 'object' && map !== null && typeof name === 'string' && Object.hasOwn(map, name)
    ? (map[name] ?? undefined)
    : undefined;

/** What an unchecked object holds at a path. @internal */
export const valueAt = (object: unknown, ...path: readonly string[]): unknown =>
  path.reduce((value, name) => (isRecord(value) ? entryOf(value, name) : undefined), object);

type Given<Members> = { readonly [Key in keyof Members]?: Exclude<Members[Key], undefined> };

/**
 * The members that have a value: what is written never carries a key without one.
 *
 * ```ts
 * given({ name: 'a', namespace: undefined }); // { name: 'a' }
 * ```
 * @internal
 */
export const given = <Members extends object>(members: Members): Given<Members> =>
  Object.fromEntries(
    Object.entries(members).filter(([, value]) => value !== undefined),
  ) as Given<Members>;

/** A count from a manifest, or 0 if it is missing or invalid. @internal */
export const countOf = (value: unknown): number =>
  typeof value === 'number' && Number.isSafeInteger(value) ? value : 0;

/** A number of machines: 0 where nothing is said. Errors: `COUNT_EXPECTED`. @internal */
export const machineCount = (value: unknown): Result<number> =>
  isAbsent(value) || (Number.isSafeInteger(value) && (value as number) >= 0)
    ? ok(countOf(value))
    : fail('COUNT_EXPECTED', value, 'is not a non-negative integer');

/**
 * The text that a manifest holds at a place: empty where nothing is. Errors: `TEXT_EXPECTED`, for
 * example for a number that YAML made of an unquoted version.
 *
 * @internal
 */
export function readText(value: unknown): Result<string> {
  if (isAbsent(value)) return ok('');
  return typeof value === 'string'
    ? ok(value)
    : fail('TEXT_EXPECTED', value, 'is not a string; put it in quotes in YAML');
}

/**
 * Formats a value for a message. What a user puts into a manifest may not be convertible to a
 * string.
 *
 * @internal
 */
export const shown = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? String(value).slice(0, 200)
    : 'a non-string value';

const isEmpty = (value: unknown): boolean => {
  if (typeof value !== 'object' || value === null) return isAbsent(value);
  const members = Array.isArray(value) ? value : Object.keys(value);
  return members.length === 0;
};

/** Whether two JSON values mean the same. An empty list or object counts as absent. @internal */
export const sameContent = (a: unknown, b: unknown): boolean => sameJson(a, b, isEmpty);
