// Splits the words of a command line into flags and positional arguments, as kubectl does. Nothing
// is rejected here, so that shell completion can use it on an unfinished line.
import { parseArgs } from 'node:util';
import { allowedValues, type Command } from './command.js';
import { flagDefinition, flagNames } from './flags.js';

/** A flag or a positional argument. */
export interface Token {
  /** The flag's long name, which may be unknown. Undefined for a positional argument. */
  readonly flag: string | undefined;
  /** The flag as it was typed, such as `-o`. */
  readonly rawName: string;
  readonly value: string | undefined;
  /** Whether the value is in the same word as the flag, as in `--output=json`. */
  readonly isInline?: boolean | undefined;
  /** The position of the token's word on the command line. */
  readonly index: number;
}

/** Splits words into tokens. Without a command, every flag has its usual type. */
export function tokenize(words: readonly string[], command?: Command): readonly Token[] {
  const end = endOfFlags(words);
  const { tokens } = parseArgs({
    args: words.map((word, index) => (index < end ? expandShortFlag(word) : word)),
    options: buildParserOptions(command),
    strict: false,
    tokens: true,
  });

  return tokens
    .filter((token) => token.kind !== 'option-terminator')
    .map((token) => {
      const { value, index } = token;
      if (token.kind === 'positional') return { flag: undefined, rawName: '', value, index };
      return {
        flag: token.name,
        rawName: token.rawName,
        value,
        isInline: token.inlineValue,
        index,
      };
    });
}

/** Finds the command's name, which is the first word that is neither a flag nor a flag's value. */
export const findCommandToken = (words: readonly string[]): Token | undefined =>
  tokenize(words).find(({ flag }) => flag === undefined);

/** Rewrites a `--dry-run` without a mode to `--dry-run=client`, which is how kubectl reads it. */
export function withDryRunMode(words: readonly string[]): readonly string[] {
  const end = endOfFlags(words);
  const modes = allowedValues('dry-run');

  return words.map((word, index) => {
    if (word !== '--dry-run' || index >= end) return word;
    const isFollowedByMode = modes.includes(words[index + 1] ?? '');
    return isFollowedByMode ? word : '--dry-run=client';
  });
}

/** Returns the position of `--`, after which no word is a flag, or else the number of words. */
const endOfFlags = (words: readonly string[]): number =>
  words.includes('--') ? words.indexOf('--') : words.length;

/**
 * Rewrites `-o=json` to `--output=json`. kubectl accepts both, but `parseArgs` would read the value
 * of the first as `=json`.
 */
function expandShortFlag(word: string): string {
  if (!word.startsWith('-') || word[2] !== '=') return word;
  const name = flagNames.find((flagName) => flagDefinition(flagName).short === word[1]);
  return name === undefined ? word : `--${name}${word.slice(2)}`;
}

function buildParserOptions(command: Command | undefined) {
  const entries = flagNames.map((name) => {
    const { type, short, multiple } = flagDefinition(name, command);
    // `parseArgs` rejects a key whose value is undefined.
    return [name, { type, ...(short && { short }), ...(multiple && { multiple }) }] as const;
  });
  return Object.fromEntries(entries);
}
