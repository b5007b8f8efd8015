// Reads the input of a validation: its options, and objects that may have any shape. Rules must not
// throw on malformed objects, so they read fields through the functions here.
import { toPlain, type Vocabulary, type VocabularyConflict } from '@gardener-inplace/api';
import { requireTime } from '@gardener-inplace/api/internal';
import { fieldPath, type FieldPath } from '../rule.js';

/** The settings of the Gardener landscape that the rules are applied for, and the current time. */
export interface ValidationOptions {
  /**
   * Gardener's feature gates. `InPlaceNodeUpdates` is alpha and off by default; it guards creation
   * and new pools only.
   */
  readonly featureGates?: { readonly InPlaceNodeUpdates?: boolean };
  /**
   * The vocabulary of the server, used in error paths. `gep` also honors the GEP-0031 force
   * annotation, which no Gardener release reads. Default `shipped`.
   */
  readonly vocabulary?: Vocabulary;
  /**
   * The current time, as a Date or in RFC 3339; any other value is a TypeError. A function whose
   * answer depends on it throws without it.
   */
  readonly now?: string | Date;
  /**
   * Also close the gaps that upstream leaves open: every rule whose id starts with `STRICT`.
   * Default false.
   */
  readonly strict?: boolean;
}

/** Options with every default filled in; `now` is a time in milliseconds. */
export interface Settings {
  readonly inPlaceNodeUpdates: boolean;
  readonly vocabulary: Vocabulary;
  readonly now: number | undefined;
  readonly strict: boolean;
}

/** Fills in the defaults. Throws a TypeError if `now` is not a time. */
export const resolveSettings = (
  options?: ValidationOptions | null,
  now = options?.now === undefined ? undefined : requireTime(options.now, 'The option "now"'),
): Settings => ({
  inPlaceNodeUpdates: options?.featureGates?.InPlaceNodeUpdates === true,
  vocabulary: options?.vocabulary ?? 'shipped',
  now,
  strict: options?.strict === true,
});

/** Plain data of any shape. Nothing here is trusted to have the type its schema promises. */
export type Members = Readonly<Record<string, unknown>>;

const noMembers: Members = Object.freeze(Object.create(null) as Members);

/** A Date as the string that it stands for; any other value unchanged. */
const withoutDate = (value: unknown): unknown => (isDate(value) ? toPlain(value) : value);

const isDate = (value: unknown): boolean =>
  typeof value === 'object' && typeof (value as Partial<Date> | null)?.getTime === 'function';

export const isMembers = (value: unknown): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isDate(value);

/** The fields of an object; empty for any other value. */
export const membersOf = (value: unknown): Members => (isMembers(value) ? value : noMembers);

/**
 * Reads a nested field; undefined if it is absent or `null`. Inherited properties, such as those of
 * a polluted prototype, count as absent.
 */
export function memberAt(value: unknown, ...names: readonly string[]): unknown {
  let current = value;
  for (const name of names) {
    if (
      typeof current !== 'object' ||
      current === null ||
      Array.isArray(current) ||
      !Object.hasOwn(current, name)
    ) {
      return undefined;
    }
    current = (current as Members)[name];
  }
  return current ?? undefined;
}

/** The entries of a list; empty for any other value. */
export const entriesOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value) ? value : [];

/** The string, or a Date in RFC 3339; undefined for anything else. */
export function textOf(value: unknown): string | undefined {
  const text = withoutDate(value);
  return typeof text === 'string' ? text : undefined;
}

/** A field of an object's metadata, such as its name; empty if that is not a string. */
export const metadataOf = (object: unknown, field: string): string =>
  textOf(memberAt(object, 'metadata', field)) ?? '';

/** The strings in a list. */
export const textsOf = (value: unknown): readonly string[] =>
  entriesOf(value).filter((entry) => typeof entry === 'string');

/** A value of the wrong type at a place that rules look at. */
export interface Defect {
  readonly path: FieldPath;
  readonly value: unknown;
  readonly expected: string;
}

/** Reads fields of unchecked data. A value of the wrong type is noted and reads as absent. */
export interface Reader {
  /** Reads a required object. Unlike the other methods, it also notes a defect if it is absent. */
  object(value: unknown, path: FieldPath): Members | undefined;
  members(parent: unknown, path: FieldPath, ...names: readonly string[]): Members | undefined;
  list(parent: unknown, path: FieldPath, ...names: readonly string[]): readonly unknown[];
  /** A Date reads as its RFC 3339 string. */
  text(parent: unknown, path: FieldPath, ...names: readonly string[]): string | undefined;
  flag(parent: unknown, path: FieldPath, ...names: readonly string[]): boolean | undefined;
  /** The defects so far, one for each path, in the order of reading. */
  defects(): readonly Defect[];
}

const isText = (value: unknown): value is string => typeof value === 'string';
const isFlag = (value: unknown): value is boolean => typeof value === 'boolean';
const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** A reader with an empty list of defects. */
export function createReader(): Reader {
  const defectsByPath = new Map<string, Defect>();

  const noteDefect = (value: unknown, path: FieldPath, expected: string): undefined => {
    const place = path.toString();
    if (!defectsByPath.has(place)) defectsByPath.set(place, { path, value, expected });
    return undefined;
  };

  // Follows `names` down from `parent`. It builds a path only for a defect, because a valid object
  // has hundreds of fields and building their paths would be wasted work.
  const readField = <T>(
    parent: unknown,
    path: FieldPath,
    names: readonly string[],
    expected: string,
    hasExpectedType: (value: unknown) => value is T,
  ): T | undefined => {
    let value = parent;
    for (let step = 0; step < names.length; step += 1) {
      if (value === undefined || value === null) return undefined;
      if (!isMembers(value)) {
        return noteDefect(value, path.child(...names.slice(0, step)), 'an object');
      }
      const name = names[step] as string;
      const member = value[name];
      if (member === undefined || member === null || !Object.hasOwn(value, name)) return undefined;
      value = member;
    }
    if (value === undefined || value === null) return undefined;
    if (hasExpectedType(value)) return value;
    value = withoutDate(value);
    return hasExpectedType(value) ? value : noteDefect(value, path.child(...names), expected);
  };

  return {
    object: (value, path) => {
      if (isMembers(value)) return value;
      if (value !== undefined && value !== null) return noteDefect(value, path, 'an object');
      defectsByPath.set(path.toString(), { path, value: null, expected: 'an object' });
      return undefined;
    },
    members: (parent, path, ...names) => readField(parent, path, names, 'an object', isMembers),
    // Holes in sparse arrays become undefined, because array methods would skip them.
    list: (parent, path, ...names) => [...(readField(parent, path, names, 'a list', isList) ?? [])],
    text: (parent, path, ...names) => readField(parent, path, names, 'a string', isText),
    flag: (parent, path, ...names) => readField(parent, path, names, 'true or false', isFlag),
    defects: () => [...defectsByPath.values()],
  };
}

/** Problems found while reading an object. */
export interface InputProblems {
  readonly defects: readonly Defect[];
  readonly contradictions: readonly Contradiction[];
}

/** Converts a conflict to a contradiction, at the field's name in the server's vocabulary. */
export const contradictionAt = (
  parent: FieldPath | undefined,
  { path: [gep, shipped], detail, help }: VocabularyConflict,
  vocabulary: Vocabulary,
): Contradiction => {
  const field = vocabulary === 'gep' ? gep : shipped;
  return { path: parent ? parent.child(field) : fieldPath(field), detail, help };
};

/** A field that is set in both vocabularies, with different values. */
export interface Contradiction {
  readonly path: FieldPath;
  readonly detail: string;
  readonly help: string;
}
