import { parseArgs } from 'node:util';
import { type Command, flagValues } from './command.js';
import { flagNames, flagRow, type FlagName, type FlagValues } from './flags.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';

export interface Arguments {
  readonly positionals: readonly string[];
  /** Arguments beyond those that the command takes. */
  readonly extra: readonly string[];
  readonly flags: FlagValues;
}

/**
 * The last value of a repeated flag wins, as in kubectl, and scripts rely on that to override a
 * default. With these flags, the user expects both to apply, and would lose the first unnoticed.
 */
const singleFlags: readonly FlagName[] = ['window', 'pools', 'secrets'];

/**
 * An alias may put these before any command, so there a command that needs no cluster ignores them.
 */
export const globalFlags: readonly FlagName[] = [
  'kubeconfig',
  'context',
  'namespace',
  'request-timeout',
];

const buildParserOptions = (names: readonly FlagName[], command: Command | undefined) =>
  Object.fromEntries(
    names.map((name) => {
      const { type, short, multiple } = flagRow(name, command);
      return [name, { type, ...(short && { short }), ...(multiple && { multiple }) }];
    }),
  );

/** A flag or an argument. */
export interface Token {
  /** The flag's long name, which may be unknown. Undefined for an argument. */
  readonly flag: string | undefined;
  /** The flag as it was typed. */
  readonly rawName: string;
  readonly value: string | undefined;
  /** The value is in the same word as the flag. */
  readonly isInline?: boolean | undefined;
  /** Position of its word. */
  readonly index: number;
}

/** Splits words into flags and arguments, also before the command is known. It refuses nothing. */
export function tokenize(words: readonly string[], command?: Command): readonly Token[] {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  // kubectl also takes `-o=json`.
  const args = words.map((word, index) => {
    const name =
      index < end && word[2] === '='
        ? flagNames.find((each) => word.startsWith(`-${flagRow(each).short}=`))
        : undefined;
    return name === undefined ? word : `--${name}${word.slice(2)}`;
  });
  return parseArgs({
    args,
    options: buildParserOptions(flagNames, command),
    strict: false,
    tokens: true,
  }).tokens.flatMap((token): Token | [] => {
    if (token.kind === 'option-terminator') return [];
    const { value, index } = token;
    return token.kind === 'option'
      ? { flag: token.name, rawName: token.rawName, value, isInline: token.inlineValue, index }
      : { flag: undefined, rawName: '', value, index };
  });
}

/** As in kubectl, `--dry-run` without a mode means `client`. */
export function withDryRunMode(words: readonly string[]): readonly string[] {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const hasMode = (index: number): boolean =>
    flagValues(undefined, 'dry-run').includes(words[index + 1] ?? '');
  return words.map((word, index) =>
    word === '--dry-run' && index < end && !hasMode(index) ? '--dry-run=client' : word,
  );
}

/** The first word that is neither a flag nor its value. */
export const commandToken = (words: readonly string[]): Token | undefined =>
  tokenize(words).find(({ flag }) => flag === undefined);

/** Refuses a flag that no command has. Its value, if it has one, would be taken for the command. */
export function refuseUnknownFlags(words: readonly string[]): void {
  const unknown = tokenize(words).find(
    ({ flag }) =>
      flag !== undefined && flag !== 'version' && !flagNames.some((name) => name === flag),
  );
  if (unknown !== undefined) throw unknownFlag('kubectl inplace', words, unknown, flagNames);
}

/** Reads all words of a call. `at` is the position of the command's name. */
export function readArguments(command: Command, words: readonly string[], at: number): Arguments {
  const where = `kubectl inplace ${command.name}`;
  const usage = (detail: string, help = `see ${where} --help`): Problem =>
    new Problem('USAGE', { where, detail, help });
  const known = [...command.flags, 'help' as const];
  const positionals: string[] = [];
  const flags: Record<string, string | boolean | readonly string[]> = {};
  for (const token of tokenize(words, command)) {
    const { flag, rawName, value, index } = token;
    const name = known.find((each) => each === flag);
    if (flag === undefined && index !== at) positionals.push(value ?? '');
    if (
      flag === undefined ||
      (name === undefined && index < at && globalFlags.includes(flag as FlagName))
    ) {
      continue;
    }
    if (name === undefined) throw unknownFlag(where, words, token, known);
    if (name in flags && singleFlags.includes(name)) {
      throw usage(`--${name} can be given only once`);
    }
    const { type, multiple, short } = flagRow(name, command);
    if (type === 'boolean') {
      const meaning = booleans.get(value ?? 'true');
      if (meaning === undefined) {
        throw usage(
          `${JSON.stringify(value)} is not a valid value for --${name}`,
          'use true or false',
        );
      }
      if (flagRow(name).type === 'boolean') flags[name] = meaning;
      else if (meaning) flags[name] = 'true';
      else delete flags[name];
      continue;
    }
    const title = `option '${short === undefined ? '' : `-${short}, `}--${name} <value>'`;
    if (value === undefined) throw usage(`${title} argument missing`);
    // A forgotten value must not swallow the next flag, which may be --dry-run.
    if (/^-./.test(value) && !token.isInline) {
      throw usage(
        `option '${rawName}' argument is ambiguous`,
        `give it a value; write --${name}=VALUE for one that begins with a dash`,
      );
    }
    flags[name] = multiple ? [...((flags[name] ?? []) as readonly string[]), value] : value;
  }
  const extra = positionals.splice(maxPositionals(command));
  if (extra.length > 0 && !command.ignoresExtraArguments && flags['help'] !== true) {
    const isValue = booleans.has(extra[0] ?? '');
    throw usage(
      `unexpected argument '${extra[0]}'`,
      isValue ? `write --FLAG=${extra[0]} to give a switch a value` : undefined,
    );
  }
  return { positionals, extra, flags: flags as FlagValues };
}

/** As Go's `strconv.ParseBool`, which kubectl uses. */
const booleans = new Map([
  ...['1', 't', 'T', 'true', 'True', 'TRUE'].map((word) => [word, true] as const),
  ...['0', 'f', 'F', 'false', 'False', 'FALSE'].map((word) => [word, false] as const),
]);

export function maxPositionals({ positionals }: Command): number {
  if (positionals === undefined) return 0;
  return positionals.includes('…') ? Infinity : 1;
}

function unknownFlag(
  where: string,
  words: readonly string[],
  { rawName, index }: Token,
  known: readonly FlagName[],
): Problem {
  // `-canary` is split into letters, so the suggestion goes by the whole word.
  const [typed = ''] = (words[index] ?? '').split('=');
  const names = known.map((name) => `--${name}`);
  return new Problem('USAGE', {
    where,
    detail: `unknown option '${rawName}'`,
    help: suggesting(typed, names, `see ${where} --help`),
  });
}

/** Adds a suggestion to a command's complaint about the value of a flag. */
export function withSuggestedValue(error: unknown, command: Command, flags: FlagValues): unknown {
  if (!(error instanceof Problem)) return error;
  const { where, detail, help } = error.facts;
  for (const name of command.flags) {
    const typed = flags[name];
    const values = flagValues(command, name);
    if (
      typeof typed !== 'string' ||
      values.length === 0 ||
      values.includes(typed) ||
      /did you mean/.test(detail + help)
    ) {
      continue;
    }
    if (where.endsWith(`--${name}`) || detail.includes(JSON.stringify(typed))) {
      return new Problem(error.code, { where, detail, help: suggesting(typed, values, help) });
    }
  }
  return error;
}
