import {
  commandToken,
  globalFlags,
  maxPositionals,
  type Token,
  tokenize,
} from '../command-line/arguments.js';
import { type Call, type Command, flagAbout, flagValues } from '../command-line/command.js';
import { type FlagName, flagNames, flagRow, type FlagValues } from '../command-line/flags.js';
import type { RunOptions } from '../run-options.js';

/** Lines of a word and an optional description after a tab, or the wish for file names. */
type Choices = readonly string[] | 'files';

/**
 * The user waits at the prompt, so a slow cluster counts as one without names, unless
 * `--request-timeout` is on the line.
 */
const lookupMilliseconds = 2_000;

/** Names come from clusters and files, and a shell may put them on the line unquoted. */
const isPlainChoice = (choice: string): boolean => /^[\w./@+,=-][\w./@+,=:-]*(\t.*)?$/.test(choice);

/**
 * What could replace the last word, in the form that kubectl asks for: a line each, then `:0` for
 * file names or `:4` for none.
 */
export async function completions(
  words: readonly string[],
  commands: readonly Command[],
  options: RunOptions,
): Promise<string> {
  const last = words.at(-1) ?? '';
  const isInline = /^-[^=]+=/.test(last);
  const before = isInline ? words : words.slice(0, -1);
  const command = commands.find((each) => each.name === commandToken(before)?.value);
  const tokens = tokenize(before, command);
  const [name, ...positionals] = tokens
    .filter(({ flag }) => flag === undefined)
    .map(({ value = '' }) => value);
  const open = tokens.at(-1);
  const flag = flagNames.find(
    (flagName) =>
      flagName === open?.flag &&
      (isInline || (flagRow(flagName, command).type === 'string' && open.value === undefined)),
  );
  const typed = isInline ? last.slice(last.indexOf('=') + 1) : last;
  const flags = flagsIn(flag === undefined ? tokens : tokens.slice(0, -1), options);
  const call: Call = { ...options, command: name ?? '', positionals, flags };

  const choices = async (): Promise<Choices> => {
    if (flag !== undefined) return valueChoices(call, command, flag, typed);
    if (isInline || (name !== undefined && command === undefined)) return [];
    if (last.startsWith('-')) return flagChoices(command);
    return command === undefined
      ? commandChoices(commands)
      : argumentChoices(call, command, commands);
  };
  const offered = await choices();
  const lines =
    offered === 'files'
      ? [':0']
      : [...offered.filter((choice) => choice.startsWith(typed) && isPlainChoice(choice)), ':4'];
  return lines.map((line) => `${line}\n`).join('');
}

/** The flags that say where names are looked up. Not every shell expands `~` before it asks. */
function flagsIn(tokens: readonly Token[], { env }: RunOptions): FlagValues {
  const valuesOf = (name: FlagName): readonly string[] =>
    tokens
      .filter(({ flag }) => flag === name)
      .map(({ value = 'true' }) => value.replace(/^~(?=\/)/, () => env['HOME'] ?? '~'));
  const names = [...globalFlags, 'target-kubeconfig'] as const;
  const switches = ['all-namespaces', 'recursive'] as const;
  return {
    ...Object.fromEntries(names.map((name) => [name, valuesOf(name).at(-1)])),
    ...Object.fromEntries(
      switches.map((name) => [name, /^[1t]/i.test(valuesOf(name).at(-1) ?? '')]),
    ),
    ...(valuesOf('filename').length > 0 && { filename: valuesOf('filename') }),
  };
}

const commandChoices = (commands: readonly Command[]): Choices =>
  commands.map(({ name, summary }) => `${name}\t${summary}`);

const flagChoices = (command: Command | undefined): Choices =>
  [...(command?.flags ?? globalFlags), 'help' as const].map(
    (name) =>
      `--${name}\t${command === undefined ? flagRow(name).about : flagAbout(command, name)}`,
  );

async function valueChoices(
  call: Call,
  command: Command | undefined,
  flag: FlagName,
  typed: string,
): Promise<Choices> {
  const { type, value } = flagRow(flag, command);
  if (type === 'boolean') return ['true', 'false'];
  if (value === 'FILE') return 'files';
  if (flag === 'time-zone') {
    return ['UTC', ...Intl.supportedValuesOf('timeZone').filter((zone) => zone !== 'UTC')];
  }
  if (flag === 'window') return ['shoot'];
  if (flag === 'feature-gates') return ['InPlaceNodeUpdates=true', 'InPlaceNodeUpdates=false'];
  if (flag === 'context' || flag === 'namespace' || flag === 'pool') {
    return lookUp(call, [flag.toUpperCase()]);
  }
  if (flag !== 'pools') return flagValues(command, flag);
  const earlier = typed.split(',').slice(0, -1);
  return (await lookUp(call, ['POOL']))
    .filter((pool) => !earlier.includes(pool))
    .map((pool) => [...earlier, pool].join(','));
}

/** The usage line says what a command takes: words in lower case stand for themselves. */
async function argumentChoices(
  call: Call,
  command: Command,
  commands: readonly Command[],
): Promise<Choices> {
  if (call.positionals.length >= maxPositionals(command)) return [];
  const kinds: readonly string[] = command.positionals?.match(/\w+/g) ?? [];
  if (kinds.includes('FILE')) return 'files';
  if (kinds.includes('COMMAND')) return commandChoices(commands);
  if (kinds.every((kind) => kind === kind.toLowerCase())) return kinds;
  return (await lookUp(call, kinds)).filter((name) => !call.positionals.includes(name));
}

/**
 * Prints nothing and fails with nothing: completion must not disturb the line that is being typed.
 */
async function lookUp(call: Call, kinds: readonly string[]): Promise<readonly string[]> {
  const { readCompletionNames } = await import('./names.js');
  const limits =
    call.flags['request-timeout'] === undefined ? [AbortSignal.timeout(lookupMilliseconds)] : [];
  const signal = AbortSignal.any([...limits, ...(call.signal ? [call.signal] : [])]);
  const quiet: Call = { ...call, stdin: undefined, stderr: { write: () => undefined }, signal };
  return [...new Set(await readCompletionNames(quiet, kinds).catch(() => []))].sort();
}
