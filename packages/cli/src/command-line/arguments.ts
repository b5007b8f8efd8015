import { parseArgs } from 'node:util';
import type { Command } from './command.js';
import { flagRow, type FlagName, type FlagValues } from './flags.js';
import { Problem } from '../problem/problem.js';

export interface Arguments {
  readonly positionals: readonly string[];
  /** Arguments beyond those that the command takes. */
  readonly extra: readonly string[];
  readonly flags: FlagValues;
}

/**
 * The last value of a repeated flag wins, as in kubectl, and scripts rely on that to override a default. With these flags, the user
 * expects both to apply, and would lose the first unnoticed.
 */
const singleFlags: readonly FlagName[] = ['window', 'pools', 'secrets'];

/** Reads the words after the command's name. */
export function readArguments(command: Command, words: readonly string[]): Arguments {
  const options = Object.fromEntries(
    [...command.flags, 'help' as const].map((name) => {
      const { type, short, multiple } = flagRow(name);
      return [name, { type, ...(short && { short }), ...(multiple && { multiple }) }];
    }),
  );
  try {
    const { values, positionals, tokens } = parseArgs({ args: words.flatMap(separated), options, allowPositionals: true, tokens: true });
    const extra = positionals.splice(maxPositionals(command));
    if (extra.length > 0 && !command.ignoresExtraArguments && values['help'] === undefined)
      throw new TypeError(`Unexpected argument '${extra[0]}'`);
    const repeated = singleFlags.find((name) => tokens.filter((token) => token.kind === 'option' && token.name === name).length > 1);
    if (repeated !== undefined) throw new TypeError(`--${repeated} can be given only once`);
    return { positionals, extra, flags: values as FlagValues };
  } catch (error) {
    throw new Problem('USAGE', {
      where: `kubectl inplace ${command.name}`,
      detail: sentence((error as Error).message),
      help: `see kubectl inplace ${command.name} --help`,
    });
  }
}

const maxPositionals = ({ positionals }: Command): number => (positionals === undefined ? 0 : positionals.includes('…') ? Infinity : 1);

/** kubectl also takes `-o=json`. */
const separated = (word: string): readonly string[] => (/^-[A-Za-z]=/.test(word) ? [word.slice(0, 2), word.slice(3)] : [word]);

const sentence = (message: string): string => {
  const first = message.split(/\. |\n/)[0] ?? message;
  return `${first.charAt(0).toLowerCase()}${first.slice(1)}`;
};
