// Writes the warnings of `runNodeRollout`, and turns thrown values into text for a warning or a
// Node.
import type { Clock } from '@gardener-inplace/kube-runtime';

const warningRepeatMilliseconds = 5 * 60_000;

/**
 * Writes to standard error. Plans and retries repeat their warnings, so the same one is written
 * only every five minutes.
 */
export function warnOnStandardError(
  pool: string,
  clock: Pick<Clock, 'monotonic'>,
): (text: string) => void {
  const writtenAt = new Map<string, number>();
  return (text) => {
    const now = clock.monotonic();
    for (const [earlier, at] of writtenAt) {
      if (now - at >= warningRepeatMilliseconds) writtenAt.delete(earlier);
    }
    if (writtenAt.has(text)) return;
    writtenAt.set(text, now);
    process.stderr.write(`warning: pool ${pool}: ${text}\n`);
  };
}

const maxCauses = 8;
const maxObjectLength = 500;
/** Matches the names of fields that may hold credentials. */
const credentialKey = /pass|secret|token|key|auth|cookie|credential/i;

/**
 * Describes a thrown value by its message, followed by those of its causes:
 * `fetch failed: connect ECONNREFUSED 127.0.0.1:443`.
 */
export const describeError = (thrown: unknown): string =>
  joinMessages(listCauseChain(thrown).map(formatMessage));

/**
 * Describes a thrown value for a Node, which many users may read. A cause may quote a command line,
 * so only its code is kept: `fetch failed: ECONNREFUSED`.
 */
export const summarizeError = (thrown: unknown): string =>
  joinMessages([formatMessage(thrown), ...listCauseChain(thrown).map(codeOf)]);

function listCauseChain(thrown: unknown): readonly unknown[] {
  // The loop also visits the causes that it adds, and the Set keeps it out of a cycle.
  const chain = new Set([thrown]);
  for (const error of chain) {
    for (const cause of causesOf(error)) if (chain.size < maxCauses) chain.add(cause);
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
  return typeof code === 'string' ? code : '';
}

/**
 * Lists the direct causes of an error. A connection that fails on several addresses throws an
 * AggregateError, which has no message but an error for each address.
 */
function causesOf(thrown: unknown): readonly unknown[] {
  const { cause } = Object(thrown) as { readonly cause?: unknown };
  return [...(thrown instanceof AggregateError ? (thrown.errors as unknown[]) : []), cause];
}

function formatMessage(thrown: unknown): string {
  if (thrown === undefined || thrown === null) return '';
  if (typeof thrown !== 'object') return String(thrown as string);
  const { message, code } = thrown as { readonly message?: unknown; readonly code?: unknown };
  if (typeof message !== 'string') return formatFields(thrown);
  return typeof code === 'string' && !message.includes(code)
    ? `${message} (${code})`.trim()
    : message;
}

/**
 * Describes an object that has no message. The text is stored on the Node, so it leaves out the
 * fields that may be credentials.
 */
function formatFields(thrown: object): string {
  if (thrown instanceof Response) return `HTTP ${thrown.status} ${thrown.statusText}`.trim();
  try {
    const withoutSecrets = (key: string, value: unknown): unknown =>
      key === 'cause' || credentialKey.test(key) ? undefined : value;
    return JSON.stringify(thrown, withoutSecrets).slice(0, maxObjectLength);
  } catch {
    return 'an object that cannot be printed';
  }
}
