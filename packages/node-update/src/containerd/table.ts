import { isDeepStrictEqual } from 'node:util';
import { isRecord } from '@gardener-inplace/api/internal';
import { parse, stringify, TomlError } from 'smol-toml';

export type Table = Readonly<Record<string, unknown>>;
export type Path = readonly string[];
/** Replaces the value at a path. `undefined` removes it. */
export type Edit = readonly [path: Path, change: (value: unknown) => unknown];

/**
 * TOML tells 1 from 1.0, and so does containerd: integers are bigints here, and numbers are floats.
 */
export function readToml(text: string): Table {
  try {
    return parse(text, { integersAsBigInt: true });
  } catch (error) {
    // The parser's message quotes the file, which may hold a registry password.
    throw error instanceof TomlError
      ? new Error(`invalid TOML in line ${error.line}, column ${error.column}`)
      : error;
  }
}

export const writeToml = (table: Table): string =>
  `${stringify(table, { numbersAsFloat: true }).trimEnd()}\n`;

export const asTable = (value: unknown): Table => (isRecord(value) ? value : {});
export const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const valueAt = (table: Table, path: Path): unknown =>
  path.reduce<unknown>(
    (value, key) => (isRecord(value) && Object.hasOwn(value, key) ? value[key] : undefined),
    table,
  );

export function edited(table: Table, [[key = '', ...rest], change]: Edit): Table {
  const present = valueAt(table, [key]);
  if (present === undefined && change(undefined) === undefined) return table;
  if (rest.length === 0) return { ...table, [key]: change(present) };
  if (present !== undefined && !isRecord(present)) {
    throw new Error(`cannot set ${rest.join('.')}, because ${key} is not a table`);
  }
  return { ...table, [key]: edited(asTable(present), [rest, change]) };
}

/** Merges tables at every depth. The values of `over` win. */
export const merged = (under: Table, over: Table): Table =>
  Object.entries(over).reduce(
    (table, [key, value]) => ({
      ...table,
      [key]: isRecord(value) ? merged(asTable(table[key]), value) : value,
    }),
    under,
  );

/**
 * The path of the first value that differs. Empty tables do not count, and 1 equals 1.0, which
 * gardener-node-agent writes for it.
 */
export function firstDifference(one: unknown, other: unknown): Path | undefined {
  if (!isRecord(one) && !isRecord(other)) {
    return isDeepStrictEqual(plain(one), plain(other)) ? undefined : [];
  }
  for (const key of Object.keys({ ...asTable(one), ...asTable(other) })) {
    const rest = firstDifference(asTable(one)[key], asTable(other)[key]);
    if (rest !== undefined) return [key, ...rest];
  }
  return undefined;
}

const plain = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value ?? null, (_, entry: unknown) =>
      typeof entry === 'bigint' ? Number(entry) : entry,
    ),
  );
