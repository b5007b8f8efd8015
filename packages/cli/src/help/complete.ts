// Implements the hidden command `__complete`, which kubectl and the shell scripts call to complete
// the word at the cursor.
import {
  allowedValues,
  type Call,
  type Command,
  flagDescription,
  maxPositionals,
} from '../command-line/command.js';
import {
  flagDefinition,
  type FlagName,
  flagNames,
  type FlagValues,
  globalFlags,
} from '../command-line/flags.js';
import { findCommandToken, type Token, tokenize } from '../command-line/tokens.js';
import type { RunOptions } from '../run-options.js';

/**
 * The words to offer, each with an optional description after a tab. `'files'` leaves it to the
 * shell to offer file names.
 */
type Choices = readonly string[] | 'files';

/** What the command line says about the word at the cursor. */
interface UnfinishedLine {
  /** The call as far as it has been typed. It says where names are looked up. */
  readonly call: Call;
  /** Undefined if no command has been typed yet, or an unknown one. */
  readonly command: Command | undefined;
  readonly hasUnknownCommand: boolean;
  /** The flag whose value is being typed. */
  readonly openFlag: FlagName | undefined;
  /** Whether the word has the form `--flag=value`. */
  readonly isInline: boolean;
  /** The text that a choice has to begin with. */
  readonly prefix: string;
}

/** The last line of the output tells the shell whether to offer file names, as Cobra's does. */
const offerFiles = ':0';
const offerNoFiles = ':4';

/**
 * The user waits at the prompt, so a slower cluster is treated as having no names, unless
 * `--request-timeout` is on the line.
 */
const lookupTimeoutMilliseconds = 2_000;

/** Returns what could replace the last word, one choice a line, as kubectl expects it. */
export async function completions(
  words: readonly string[],
  commands: readonly Command[],
  options: RunOptions,
): Promise<string> {
  const line = readUnfinishedLine(words, commands, options);
  const choices = await findChoices(line, commands);
  if (choices === 'files') return `${offerFiles}\n`;

  const matches = choices.filter((choice) => choice.startsWith(line.prefix) && isShellSafe(choice));
  return [...matches, offerNoFiles].map((text) => `${text}\n`).join('');
}

/**
 * Whether the word before the description has no character that is special to a shell. Names come
 * from clusters and files, and a shell may put them on the line unquoted.
 */
const isShellSafe = (choice: string): boolean => /^[\w./@+,=-][\w./@+,=:-]*(\t.*)?$/.test(choice);

function readUnfinishedLine(
  words: readonly string[],
  commands: readonly Command[],
  options: RunOptions,
): UnfinishedLine {
  // The last word is unfinished, so it is parsed only if it already names its flag.
  const lastWord = words.at(-1) ?? '';
  const isInline = /^-[^=]+=/.test(lastWord);
  const parsedWords = isInline ? words : words.slice(0, -1);

  const commandToken = findCommandToken(parsedWords);
  const command = commands.find(({ name }) => name === commandToken?.value);
  const tokens = tokenize(parsedWords, command);
  const [commandName, ...positionals] = tokens
    .filter(({ flag }) => flag === undefined)
    .map(({ value = '' }) => value);

  const lastToken = tokens.at(-1);
  const lastFlag = flagNames.find((name) => name === lastToken?.flag);
  const takesValue = lastFlag !== undefined && flagDefinition(lastFlag, command).type === 'string';
  const awaitsValue = takesValue && lastToken?.value === undefined;
  const openFlag = isInline || awaitsValue ? lastFlag : undefined;

  const finishedTokens = openFlag === undefined ? tokens : tokens.slice(0, -1);
  const flags = readLookupFlags(finishedTokens, options);
  return {
    call: { ...options, command: commandName ?? '', positionals, flags },
    command,
    hasUnknownCommand: commandName !== undefined && command === undefined,
    openFlag,
    isInline,
    prefix: isInline ? lastWord.slice(lastWord.indexOf('=') + 1) : lastWord,
  };
}

/** Reads the flags that say in which cluster or files names are looked up. */
function readLookupFlags(tokens: readonly Token[], { env }: RunOptions): FlagValues {
  // Not every shell expands `~` before it asks for completions.
  const expandHome = (value: string): string => value.replace(/^~(?=\/)/, () => env['HOME'] ?? '~');
  const allValues = (name: FlagName): readonly string[] =>
    tokens.filter(({ flag }) => flag === name).map(({ value = 'true' }) => expandHome(value));
  const lastValue = (name: FlagName): string | undefined => allValues(name).at(-1);
  // Every spelling of true begins with 1 or t.
  const isOn = (name: FlagName): boolean => /^[1t]/i.test(lastValue(name) ?? '');

  const filename = allValues('filename');
  return {
    ...Object.fromEntries(globalFlags.map((name) => [name, lastValue(name)])),
    'target-kubeconfig': lastValue('target-kubeconfig'),
    'all-namespaces': isOn('all-namespaces'),
    recursive: isOn('recursive'),
    ...(filename.length > 0 && { filename }),
  };
}

async function findChoices(line: UnfinishedLine, commands: readonly Command[]): Promise<Choices> {
  const { call, command, openFlag } = line;
  if (openFlag !== undefined) return valueChoices(line, openFlag);

  const isValueOfUnknownFlag = line.isInline;
  if (isValueOfUnknownFlag || line.hasUnknownCommand) return [];
  if (line.prefix.startsWith('-')) return flagChoices(command);
  if (command === undefined) return commandChoices(commands);
  return argumentChoices(call, command, commands);
}

const commandChoices = (commands: readonly Command[]): Choices =>
  commands.map(({ name, summary }) => `${name}\t${summary}`);

function flagChoices(command: Command | undefined): Choices {
  const names: readonly FlagName[] = [...(command?.flags ?? globalFlags), 'help'];
  return names.map((name) => `--${name}\t${flagDescription(name, command)}`);
}

async function valueChoices(
  { call, command, prefix }: UnfinishedLine,
  flag: FlagName,
): Promise<Choices> {
  const { type, value: placeholder } = flagDefinition(flag, command);
  if (type === 'boolean') return ['true', 'false'];
  if (placeholder === 'FILE') return 'files';

  switch (flag) {
    case 'time-zone':
      return ['UTC', ...Intl.supportedValuesOf('timeZone').filter((zone) => zone !== 'UTC')];
    case 'window':
      return ['shoot'];
    case 'feature-gates':
      return ['InPlaceNodeUpdates=true', 'InPlaceNodeUpdates=false'];
    case 'context':
      return lookUpNames(call, ['CONTEXT']);
    case 'namespace':
      return lookUpNames(call, ['NAMESPACE']);
    case 'pool':
      return lookUpNames(call, ['POOL']);
    case 'pools':
      return poolListChoices(call, prefix);
    default:
      return allowedValues(flag, command);
  }
}

/** Completes the last entry of a comma-separated list of pools. */
async function poolListChoices(call: Call, typedList: string): Promise<Choices> {
  const earlierPools = typedList.split(',').slice(0, -1);
  const pools = await lookUpNames(call, ['POOL']);
  return pools
    .filter((pool) => !earlierPools.includes(pool))
    .map((pool) => [...earlierPools, pool].join(','));
}

/**
 * Completes a positional argument from the command's usage line. There, a word in upper case is a
 * placeholder such as `NODE`, and a word in lower case is typed as it is.
 */
async function argumentChoices(
  call: Call,
  command: Command,
  commands: readonly Command[],
): Promise<Choices> {
  if (call.positionals.length >= maxPositionals(command)) return [];

  const usageWords: readonly string[] = command.positionals?.match(/\w+/g) ?? [];
  if (usageWords.includes('FILE')) return 'files';
  if (usageWords.includes('COMMAND')) return commandChoices(commands);
  if (usageWords.every((word) => word === word.toLowerCase())) return usageWords;

  const names = await lookUpNames(call, usageWords);
  return names.filter((name) => !call.positionals.includes(name));
}

/**
 * Reads the names for these placeholders. It prints no warnings and ignores failures, because
 * completion must not disturb the line that is being typed.
 */
async function lookUpNames(
  call: Call,
  placeholders: readonly string[],
): Promise<readonly string[]> {
  const { readCompletionNames } = await import('./completion-names.js');

  const signals: AbortSignal[] = [];
  if (call.flags['request-timeout'] === undefined) {
    signals.push(AbortSignal.timeout(lookupTimeoutMilliseconds));
  }
  if (call.signal) signals.push(call.signal);

  const quietCall: Call = {
    ...call,
    stdin: undefined,
    stderr: { write: () => undefined },
    signal: AbortSignal.any(signals),
  };
  const names = await readCompletionNames(quietCall, placeholders).catch(() => []);
  return [...new Set(names)].sort();
}
