// Defines how a command is declared and what it receives when it is called, with a few functions
// that read a declaration.
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import type { RunOptions } from '../run-options.js';
import { flagDefinition, type FlagName, type FlagValues, type Switches } from './flags.js';

/** A name from the command line, with the kind or namespace that preceded it, as in `node/a`. */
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

/** One invocation of a command: its arguments, and the streams that it may use. */
export interface Call extends RunOptions {
  readonly command: string;
  /** The positional arguments as plain names, without a kind or namespace. */
  readonly positionals: readonly string[];
  /** The same arguments, each with the kind or namespace that was typed before it. */
  readonly names?: readonly Name[];
  /** The value of `--pool`, with the kind that was typed before it. */
  readonly pool?: Name | undefined;
  readonly flags: FlagValues;
  /** The formats that `-o` accepts, if the command declares its own. */
  readonly formats?: readonly string[] | undefined;
}

/**
 * Runs a command. Resolves to its exit code, or to nothing for exit code 0. A failure is thrown as
 * a `Problem`.
 */
type Execute = (call: Call, commands: readonly Command[]) => Promise<number | void>;

/** The declaration of a command: what it accepts, what its help says, and where its code is. */
export interface Command extends Switches {
  readonly name: string;
  /**
   * The positional arguments as the usage line shows them, such as `[POOL]` or `NODE…`. Parsing and
   * completion also read this. Default: the command takes none.
   */
  readonly positionals?: string;
  /**
   * Whether extra arguments cause a warning instead of an error. It is set for commands that have
   * always accepted them, because scripts may pass them.
   */
  readonly ignoresExtraArguments?: true;
  readonly summary: string;
  /** The title of the group under which the help lists the command. */
  readonly group: string;
  /** Further paragraphs of help, if the summary is not enough. */
  readonly about?: readonly string[];
  readonly flags: readonly FlagName[];
  /** Descriptions of flags whose values or defaults differ for this command. */
  readonly flagHelp?: Readonly<Partial<Record<FlagName, string>>>;
  /** The formats that `-o` accepts. Default: `formats` of flags.ts. */
  readonly formats?: readonly string[];
  /** One or more command lines, separated by newlines. The overview may show the first. */
  readonly example: string;
  /** The exit codes that have a special meaning for this command. */
  readonly exitCodes?: Readonly<Record<number, string>>;
  /** Loads the command's module only when it is called. */
  readonly load: () => Promise<{ readonly execute: Execute }>;
}

/** Commands that serve one purpose, in the order in which the help lists them. */
export interface CommandGroup {
  /** The heading in the help. It says what the user wants to do. */
  readonly title: string;
  readonly commands: readonly Omit<Command, 'group'>[];
}

/**
 * Returns the command with this name.
 *
 * @throws Problem `USAGE` if there is none.
 */
export function commandNamed(commands: readonly Command[], name: string): Command {
  const command = commands.find((each) => each.name === name);
  if (command !== undefined) return command;

  const names = commands.map((each) => each.name);
  throw new Problem('USAGE', {
    where: 'kubectl inplace',
    detail: `unknown command ${JSON.stringify(name)}`,
    help: helpWithSuggestion(name, names, `commands: ${names.join(', ')}`),
  });
}

/** Returns how many positional arguments the command takes, according to its usage line. */
export function maxPositionals({ positionals }: Command): number {
  if (positionals === undefined) return 0;
  return positionals.includes('…') ? Infinity : 1;
}

/** Returns the help text of a flag, in the command's own wording if it has one. */
export const flagDescription = (name: FlagName, command?: Command): string =>
  command?.flagHelp?.[name] ?? flagDefinition(name).about;

/** Returns the values of a flag that takes one of a fixed set. Any other flag has none. */
export function allowedValues(name: FlagName, command?: Command): readonly string[] {
  if (name === 'output' && command?.formats) return command.formats;

  const { values, value: placeholder = '' } = flagDefinition(name);
  if (values !== undefined) return values;

  // `gep|shipped` lists the values themselves, whereas `TIME|DURATION` only describes them.
  const listsValues = placeholder.includes('|') && placeholder === placeholder.toLowerCase();
  return listsValues ? placeholder.split('|') : [];
}
