// Turns a thrown value into text without secrets: with its causes for the log, and with only their
// codes for a Node.
import { programOf, redact, redactMessage } from '@gardener-inplace/api/internal';
import { describeCommandEnd, readCommandEnd } from './command-results.js';

const maxCauses = 8;
const maxObjectLength = 500;
/** Matches the names of fields that may hold credentials, a command or what that has printed. */
const privateField =
  /pass|secret|token|key|auth|cookie|credential|header|command|^(?:cause|cmd|env|output|std.*|.*arg[sv])$/i;

/** What the errors of Node.js and execa say about a command. */
interface CommandFields {
  readonly cmd?: unknown;
  readonly command?: unknown;
  readonly escapedCommand?: unknown;
  readonly message?: unknown;
  /** execa's message without the command's output. */
  readonly shortMessage?: unknown;
  /** `exec` and `execFile` put the exit code here, and their synchronous forms into `status`. */
  readonly code?: unknown;
  readonly status?: unknown;
  readonly signal?: unknown;
}

/**
 * Describes a thrown value by its message, followed by those of its causes:
 * `fetch failed: connect ECONNREFUSED 127.0.0.1:443`.
 */
export function describeErrorForLog(thrown: unknown): string {
  const chain = listCauseChain(thrown);
  return joinMessages(chain.map((error) => formatMessage(error, chain)));
}

/** Describes a thrown value by its message and its causes' codes: `fetch failed: ECONNREFUSED`. */
export function describeErrorForNode(thrown: unknown): string {
  const chain = listCauseChain(thrown);
  return joinMessages([formatMessage(thrown, chain), ...chain.map(codeOf)]);
}

/** Lists a thrown value and its causes, nearest first. Causes may form a cycle, so none repeats. */
function listCauseChain(thrown: unknown): readonly unknown[] {
  const chain = new Set<unknown>();
  const queue = [thrown];
  while (queue.length > 0 && chain.size < maxCauses) {
    const error = queue.shift();
    if (chain.has(error)) continue;

    chain.add(error);
    for (const cause of causesOf(error)) queue.push(cause);
  }
  return [...chain];
}

/** Joins messages with colons, and leaves out those that an earlier message contains. */
function joinMessages(messages: readonly string[]): string {
  const isNew = (message: string, index: number) =>
    message !== '' && !messages.slice(0, index).some((each) => each.includes(message));
  return messages.filter(isNew).join(': ') || 'no reason was given';
}

function codeOf(thrown: unknown): string {
  const { code } = Object(thrown) as { readonly code?: unknown };
  return typeof code === 'string' ? redact(code) : '';
}

/**
 * Lists the direct causes of an error. A connection that fails on several addresses throws an
 * AggregateError, which has no message but an error for each address.
 */
function causesOf(thrown: unknown): readonly unknown[] {
  const { cause } = Object(thrown) as { readonly cause?: unknown };
  return [...(thrown instanceof AggregateError ? (thrown.errors as unknown[]) : []), cause];
}

function formatMessage(thrown: unknown, chain: readonly unknown[]): string {
  if (thrown === undefined || thrown === null) return '';
  if (typeof thrown !== 'object') return redactMessage(String(thrown as string));
  const { message } = thrown as { readonly message?: unknown };
  if (typeof message !== 'string') return formatFields(thrown);

  const text = redactMessage(withoutCommands(withoutOutput(message, chain), chain));
  const code = codeOf(thrown);
  if (!text.includes(code)) return `${text} (${code})`.trim();
  // The message of Node.js does not say how the command ended.
  return message.startsWith('Command failed: ') ? text + formatEnding(thrown) : text;
}

/** Removes the output of commands from their errors' messages, wherever a message repeats them. */
function withoutOutput(message: string, errors: readonly unknown[]): string {
  let text = message;
  for (const error of errors) {
    const fields = Object(error) as CommandFields;
    if (typeof fields.message !== 'string' || fields.message === '') continue;

    text = text.split(fields.message).join(shortenMessage(fields.message, fields));
  }
  return text;
}

function shortenMessage(message: string, error: CommandFields): string {
  const { command, shortMessage } = error;
  if (typeof command === 'string' && typeof shortMessage === 'string') {
    // A caller may have put its own words before execa's message, or in its place.
    const start = message.indexOf(shortMessage);
    return start === -1 ? message : message.slice(0, start + shortMessage.length);
  }

  // The message of zx is the command's output, and that of tinyexec has its arguments.
  const isFromZxOrTinyexec = 'exitCode' in error && ('stdall' in error || 'output' in error);
  const end = isFromZxOrTinyexec ? readCommandEnd(error) : undefined;
  return end === undefined ? message : describeCommandEnd(end);
}

/** Reduces the commands of the errors to their program, wherever a message repeats them. */
function withoutCommands(message: string, errors: readonly unknown[]): string {
  let text = message;
  for (const error of errors) {
    const { cmd, command, escapedCommand } = Object(error) as CommandFields;
    for (const line of [cmd, command, escapedCommand]) {
      if (typeof line !== 'string' || !line.includes(' ')) continue;
      text = text.replaceAll(line, programOf(line) ?? '(a command)');
    }
  }
  return text;
}

function formatEnding({ code, status, signal }: CommandFields): string {
  const exitCode = code ?? status;
  if (typeof exitCode === 'number') return ` with exit code ${exitCode}`;
  return typeof signal === 'string' ? ` with ${signal}` : '';
}

/** Describes an object that has no message. */
function formatFields(thrown: object): string {
  if (thrown instanceof Response) {
    return redact(`HTTP ${thrown.status} ${thrown.statusText}`.trim());
  }
  try {
    return JSON.stringify(thrown, cleanField).slice(0, maxObjectLength);
  } catch {
    return 'an object that cannot be printed';
  }
}

function cleanField(key: string, value: unknown): unknown {
  if (privateField.test(key)) return undefined;
  return typeof value === 'string' ? redactMessage(value) : value;
}
