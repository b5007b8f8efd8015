import type { Result } from '@gardener-inplace/api';
import { fail, ok } from './result.js';

/** JSON has two ways to say that something isn't there. @internal */
export const isAbsent = (value: unknown): value is null | undefined => value === undefined || value === null;

/**
 * The items of a list in a manifest: none where there is something else, and without holes. Manifests are written by
 * people, and not everyone has a server check their structure first.
 *
 * @internal
 */
export const listOf = <Item>(list: readonly Item[] | null | undefined): readonly NonNullable<Item>[] =>
  Array.isArray(list) ? (list as readonly Item[]).filter((item): item is NonNullable<Item> => !isAbsent(item)) : [];

/**
 * The entry of a map under a name that people chose: a pool may be called `constructor`.
 *
 * @internal
 */
export const entryOf = <Value>(map: Readonly<Record<string, Value>> | null | undefined, name: unknown): Value | undefined =>
  typeof map === 'object' && map !== null && typeof name === 'string' && Object.hasOwn(map, name) ? (map[name] ?? undefined) : undefined;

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
  Object.fromEntries(Object.entries(members).filter(([, value]) => value !== undefined)) as Given<Members>;

/** A count from a manifest, or 0 if it is missing or invalid. @internal */
export const countOf = (value: unknown): number => (typeof value === 'number' && Number.isSafeInteger(value) ? value : 0);

/** A number of machines: 0 where nothing is said. Errors: `COUNT_EXPECTED`. @internal */
export const machineCount = (value: unknown): Result<number> =>
  isAbsent(value) || (Number.isSafeInteger(value) && (value as number) >= 0)
    ? ok(countOf(value))
    : fail('COUNT_EXPECTED', value, 'is not a non-negative integer');

/**
 * The text that a manifest holds at a place: empty where nothing is. Errors: `TEXT_EXPECTED`, for example for a number that YAML
 * made of an unquoted version.
 *
 * @internal
 */
export function textOf(value: unknown): Result<string> {
  if (isAbsent(value)) return ok('');
  return typeof value === 'string' ? ok(value) : fail('TEXT_EXPECTED', value, 'is not a string; put it in quotes in YAML');
}

/** A value as a sentence shows it: what people put into a manifest need not have a string. @internal */
export const shown = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value).slice(0, 200) : 'a non-string value';

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> => typeof value === 'object' && value !== null;

/** Members that say something: absent, null and empty lists and objects say the same, nothing. */
const isSaying = (value: unknown): boolean =>
  isObject(value) ? (Array.isArray(value) ? value.length > 0 : Object.keys(value).length > 0) : value !== undefined && value !== null;

type Pair = readonly [unknown, unknown];

/** What has to mean the same below two values; undefined when they differ already. */
function below([a, b]: Pair): readonly Pair[] | undefined {
  if (a === b) return [];
  if (!isObject(a) || !isObject(b) || Array.isArray(a) !== Array.isArray(b)) return isSaying(a) || isSaying(b) ? undefined : [];
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length ? a.map((item, at): Pair => [item, b[at]]) : undefined;
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].map((key): Pair => [entryOf(a, key), entryOf(b, key)]);
}

/** Whether two JSON values mean the same, cyclic and very deep ones too. A member that is empty counts as absent. @internal */
export function sameContent(a: unknown, b: unknown): boolean {
  const compared = new Map<unknown, Set<unknown>>();
  const pending: Pair[] = [[a, b]];
  for (let pair = pending.pop(); pair; pair = pending.pop()) {
    const [left, right] = pair;
    if (isObject(left)) {
      const partners = compared.get(left) ?? new Set();
      if (partners.has(right)) continue;
      compared.set(left, partners.add(right));
    }
    const next = below(pair);
    if (!next) return false;
    for (const each of next) pending.push(each);
  }
  return true;
}
