import { type FlagName, flagRow, type FlagValues, type Switches } from './flags.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';
import type { RunOptions } from '../run-options.js';

/** An argument, without the kind or namespace that was typed before it. */
export interface Name {
  readonly name: string;
  readonly kind?:
    | 'node'
    | 'machine'
    | PoolKind
    | 'pool'
    | 'machineset'
    | 'shoot'
    | 'cloudprofile'
    | 'namespacedcloudprofile';
  readonly namespace?: string;
}

/** The kind of object that describes a pool. */
export type PoolKind = 'inplacepool' | 'lease' | 'machinedeployment';

/** One call of a command. */
export interface Call extends RunOptions {
  readonly command: string;
  readonly positionals: readonly string[];
  /** The positionals, each with what was typed before it. */
  readonly names?: readonly Name[];
  /** The same for `--pool`. */
  readonly pool?: Name | undefined;
  readonly flags: FlagValues;
}

/**
 * Runs a command. Resolves to its exit code, or to nothing for exit code 0. A failure is thrown as
 * a `Problem`.
 */
type Execute = (call: Call, commands: readonly Command[]) => Promise<number | void>;

/** A row of the table of commands: what `--help` prints and how the command is found. */
export interface Command extends Switches {
  readonly name: string;
  /** Positional arguments as the usage line shows them; none when absent. */
  readonly positionals?: string;
  /**
   * Warns of further arguments instead of refusing them. For commands that have always accepted
   * them.
   */
  readonly ignoresExtraArguments?: true;
  readonly summary: string;
  /** The title of its group. */
  readonly group: string;
  /** More, where the summary is not enough; paragraphs. */
  readonly about?: readonly string[];
  readonly flags: readonly FlagName[];
  /** Descriptions of flags whose values or defaults differ for this command. */
  readonly flagHelp?: Readonly<Partial<Record<FlagName, string>>>;
  /** What `-o` takes, if not every format. */
  readonly formats?: readonly string[];
  readonly example: string;
  /** Beyond 0 and 1. */
  readonly exitCodes?: Readonly<Record<number, string>>;
  /** Loads the command's module only when it is called. */
  readonly load: () => Promise<{ readonly execute: Execute }>;
}

/** Commands that serve one purpose, in the order in which the help lists them. */
export interface CommandGroup {
  /** What the reader wants to do. */
  readonly title: string;
  readonly commands: readonly Omit<Command, 'group'>[];
}

export const flagAbout = ({ flagHelp }: Command, name: FlagName): string =>
  flagHelp?.[name] ?? flagRow(name).about;

/** The values of a flag that takes one of a few. Empty for any other flag. */
export function flagValues(command: Command | undefined, name: FlagName): readonly string[] {
  const {
    value = '',
    values = value.includes('|') && value === value.toLowerCase() ? value.split('|') : [],
  } = flagRow(name);
  return (name === 'output' && command?.formats) || values;
}

/** The command of that name; a `Problem` where there is none. */
export function commandNamed(commands: readonly Command[], name: string): Command {
  const command = commands.find((row) => row.name === name);
  if (command !== undefined) return command;
  const names = commands.map((row) => row.name);
  throw new Problem('USAGE', {
    where: 'kubectl inplace',
    detail: `unknown command ${JSON.stringify(name)}`,
    help: suggesting(name, names, `commands: ${names.join(', ')}`),
  });
}
