// Checks a command line against what its command accepts, and returns the flags and positional
// arguments. Every mistake is thrown as a `USAGE` problem.
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import { type Command, maxPositionals } from './command.js';
import { flagDefinition, type FlagName, flagNames, type FlagValues, globalFlags } from './flags.js';
import { type Token, tokenize } from './tokens.js';

export interface Arguments {
  readonly positionals: readonly string[];
  /** Positional arguments beyond those that the command takes. */
  readonly extra: readonly string[];
  readonly flags: FlagValues;
}

/** The flags while they are being read. `FlagValues` has the exact type of each. */
type ParsedFlags = Partial<Record<FlagName, string | boolean | readonly string[]>>;

/**
 * Usually the last value of a repeated flag wins, as in kubectl, and scripts rely on that to
 * override a default. A user who repeats one of these flags expects both values to apply, and would
 * lose the first without noticing.
 */
const unrepeatableFlags: readonly FlagName[] = ['window', 'pools', 'secrets'];

/** The spellings that Go's `strconv.ParseBool` accepts, and therefore kubectl. */
const trueWords = ['1', 't', 'T', 'true', 'True', 'TRUE'];
const falseWords = ['0', 'f', 'F', 'false', 'False', 'FALSE'];

/**
 * Reads the flags and positional arguments of a command.
 *
 * @param words the whole command line, including the command's name and the flags before it
 * @param commandIndex the position of the command's name in `words`
 */
export function readArguments(
  command: Command,
  words: readonly string[],
  commandIndex: number,
): Arguments {
  const tokens = tokenize(words, command);
  const flags = readFlags(command, words, tokens, commandIndex);

  const values = tokens
    .filter(({ flag, index }) => flag === undefined && index !== commandIndex)
    .map(({ value = '' }) => value);
  const limit = maxPositionals(command);
  const positionals = values.slice(0, limit);
  const extra = values.slice(limit);

  const [unexpected] = extra;
  const toleratesExtra = command.ignoresExtraArguments || flags.help;
  if (unexpected !== undefined && !toleratesExtra) throw unexpectedArgument(command, unexpected);

  return { positionals, extra, flags };
}

/**
 * Refuses a flag that no command has. In the words before the command, the value of such a flag
 * would be mistaken for the command.
 */
export function refuseUnknownFlags(words: readonly string[]): void {
  const knownFlags: readonly string[] = [...flagNames, 'version'];
  const unknown = tokenize(words).find(
    ({ flag }) => flag !== undefined && !knownFlags.includes(flag),
  );
  if (unknown !== undefined) throw unknownFlag('kubectl inplace', words, unknown, flagNames);
}

function readFlags(
  command: Command,
  words: readonly string[],
  tokens: readonly Token[],
  commandIndex: number,
): FlagValues {
  const where = `kubectl inplace ${command.name}`;
  const acceptedFlags: readonly FlagName[] = [...command.flags, 'help'];
  const flags: ParsedFlags = {};

  for (const token of tokens) {
    if (token.flag === undefined) continue;

    const name = acceptedFlags.find((accepted) => accepted === token.flag);
    if (name !== undefined) {
      storeFlag(flags, command, name, token);
    } else if (!isGlobalFlagBeforeCommand(token, commandIndex)) {
      throw unknownFlag(where, words, token, acceptedFlags);
    }
  }
  return flags as FlagValues;
}

const isGlobalFlagBeforeCommand = ({ flag, index }: Token, commandIndex: number): boolean =>
  index < commandIndex && globalFlags.some((name) => name === flag);

function storeFlag(flags: ParsedFlags, command: Command, name: FlagName, token: Token): void {
  if (name in flags && unrepeatableFlags.includes(name)) {
    throw usageProblem(command, `--${name} can be given only once`);
  }

  const { type, multiple } = flagDefinition(name);
  if (type === 'boolean') {
    flags[name] = readBoolean(command, name, token);
  } else if (command.switches?.includes(name)) {
    // Other commands give this flag a value, so its type is string. See `Switches`.
    if (readBoolean(command, name, token)) flags[name] = 'true';
    else delete flags[name];
  } else if (multiple) {
    const earlierValues = (flags[name] ?? []) as readonly string[];
    flags[name] = [...earlierValues, readString(command, name, token)];
  } else {
    flags[name] = readString(command, name, token);
  }
}

function readBoolean(command: Command, name: FlagName, { value = 'true' }: Token): boolean {
  if (trueWords.includes(value)) return true;
  if (falseWords.includes(value)) return false;
  throw usageProblem(
    command,
    `${JSON.stringify(value)} is not a valid value for --${name}`,
    'use true or false',
  );
}

function readString(command: Command, name: FlagName, { value, rawName, isInline }: Token): string {
  if (value === undefined) {
    const { short } = flagDefinition(name);
    const spellings = short === undefined ? `--${name}` : `-${short}, --${name}`;
    throw usageProblem(command, `option '${spellings} <value>' argument missing`);
  }

  // A flag whose value was forgotten must not swallow the next flag, which may be --dry-run. A lone
  // dash is a value: it means stdin.
  const looksLikeFlag = /^-./.test(value);
  if (looksLikeFlag && !isInline) {
    throw usageProblem(
      command,
      `option '${rawName}' argument is ambiguous`,
      `give it a value; write --${name}=VALUE for one that begins with a dash`,
    );
  }
  return value;
}

function unexpectedArgument(command: Command, word: string): Problem {
  // In `--yes false`, the second word is a positional argument and not the flag's value.
  const isBoolean = trueWords.includes(word) || falseWords.includes(word);
  const help = isBoolean ? `write --FLAG=${word} to give a switch a value` : undefined;
  return usageProblem(command, `unexpected argument '${word}'`, help);
}

function unknownFlag(
  where: string,
  words: readonly string[],
  { rawName, index }: Token,
  knownFlags: readonly FlagName[],
): Problem {
  // `-canary` is split into one token for each letter, so the suggestion uses the whole word.
  const [typed = ''] = (words[index] ?? '').split('=');
  const candidates = knownFlags.map((name) => `--${name}`);
  return new Problem('USAGE', {
    where,
    detail: `unknown option '${rawName}'`,
    help: helpWithSuggestion(typed, candidates, `see ${where} --help`),
  });
}

function usageProblem(command: Command, detail: string, help?: string): Problem {
  const where = `kubectl inplace ${command.name}`;
  return new Problem('USAGE', { where, detail, help: help ?? `see ${where} --help` });
}
