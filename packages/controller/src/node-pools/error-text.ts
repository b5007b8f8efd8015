// Turns a thrown value into text: in full for the log, and without the messages of its causes for a
// Node, which many users may read.

const maxCauses = 8;
const maxObjectLength = 500;
/** Matches the names of fields that may hold credentials. */
const credentialKey = /pass|secret|token|key|auth|cookie|credential/i;

/**
 * Describes a thrown value by its message, followed by those of its causes:
 * `fetch failed: connect ECONNREFUSED 127.0.0.1:443`. A cause may reveal a secret, so do not store
 * this text in the cluster.
 */
export const describeErrorForLog = (thrown: unknown): string =>
  joinMessages(listCauseChain(thrown).map(formatMessage));

/**
 * Describes a thrown value for a Node, which many users may read. A cause may quote a command line,
 * so only its code is kept: `fetch failed: ECONNREFUSED`.
 */
export const describeErrorForNode = (thrown: unknown): string =>
  joinMessages([formatMessage(thrown), ...listCauseChain(thrown).map(codeOf)]);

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
