// The warnings that `runNodeRollout` shows to its user.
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
  const written = new Map<string, number>();
  return (text) => {
    const now = clock.monotonic();
    for (const [earlier, at] of written) {
      if (now - at >= warningRepeatMilliseconds) written.delete(earlier);
    }
    if (written.has(text)) return;
    written.set(text, now);
    process.stderr.write(`warning: pool ${pool}: ${text}\n`);
  };
}

const mostCauses = 8;
const longestObject = 500;
const secretKey = /pass|secret|token|key|auth|cookie|credential/i;

/**
 * The message of a thrown value, followed by those of its causes: `fetch failed: connect
 * ECONNREFUSED 127.0.0.1:443`.
 */
export const describeError = (thrown: unknown): string =>
  joined(listCauseChain(thrown).map(formatMessage));

/**
 * For a Node, which many may read. A cause may quote a command line, so only its code is kept:
 * `fetch failed: ECONNREFUSED`.
 */
export const summarizeError = (thrown: unknown): string =>
  joined([formatMessage(thrown), ...listCauseChain(thrown).map(codeOf)]);

function listCauseChain(thrown: unknown): readonly unknown[] {
  const chain = new Set([thrown]);
  for (const error of chain) {
    for (const cause of causesOf(error)) if (chain.size < mostCauses) chain.add(cause);
  }
  return [...chain];
}

/** Leaves out what an earlier message has said already. */
function joined(messages: readonly string[]): string {
  const isNew = (message: string, index: number) =>
    message !== '' && !messages.slice(0, index).some((each) => each.includes(message));
  return messages.filter(isNew).join(': ') || 'no reason was given';
}

function codeOf(thrown: unknown): string {
  const { code } = Object(thrown) as { readonly code?: unknown };
  return typeof code === 'string' ? code : '';
}

/** A connection that fails on several addresses has no message, but an error for each. */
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

/** The text is stored on the Node, so it leaves out what may be a credential. */
function formatFields(thrown: object): string {
  if (thrown instanceof Response) return `HTTP ${thrown.status} ${thrown.statusText}`.trim();
  try {
    const withoutSecrets = (key: string, value: unknown): unknown =>
      key === 'cause' || secretKey.test(key) ? undefined : value;
    return JSON.stringify(thrown, withoutSecrets).slice(0, longestObject);
  } catch {
    return 'an object that cannot be printed';
  }
}
