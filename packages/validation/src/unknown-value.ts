import { toPlain } from '@gardener-inplace/api';

/** Plain data of any shape. Nothing here is trusted to have the type its schema promises. */
export type Members = Readonly<Record<string, unknown>>;

const nothing: Members = /* @__PURE__ */ Object.freeze(/* @__PURE__ */ Object.create(null) as Members);

/** A Date as the string that it stands for; any other value unchanged. */
export const withoutDate = (value: unknown): unknown => (isDate(value) ? toPlain(value) : value);

const isDate = (value: unknown): boolean => typeof value === 'object' && typeof (value as Partial<Date> | null)?.getTime === 'function';

export const isMembers = (value: unknown): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isDate(value);

/** The members of an object; of anything else none. */
export const membersOf = (value: unknown): Members => (isMembers(value) ? value : nothing);

/** Follows own members step by step. Inherited ones, such as those of a polluted prototype, don't count; `null` is absent. */
export function memberAt(value: unknown, ...names: readonly string[]): unknown {
  let current = value;
  for (const name of names) {
    if (typeof current !== 'object' || current === null || Array.isArray(current) || !Object.hasOwn(current, name)) return undefined;
    current = (current as Members)[name];
  }
  return current ?? undefined;
}

/** The entries of a list; of anything else none. */
export const entriesOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** The string, or a Date in RFC 3339; undefined for anything else. */
export function textOf(value: unknown): string | undefined {
  const text = withoutDate(value);
  return typeof text === 'string' ? text : undefined;
}

/** The texts in a list. */
export const textsOf = (value: unknown): readonly string[] => entriesOf(value).filter((entry) => typeof entry === 'string');
