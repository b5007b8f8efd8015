// What a check or hook learns, and how each value reaches it as text.
import { isRecord } from '@gardener-inplace/api';
import {
  isSafeInCode,
  mayBeCode,
  replaceVariables,
  scriptIndex,
  withOlderNames,
} from '@gardener-inplace/api/helpers';
import type { Call } from '@gardener-inplace/rollout';
import { chatText, isShownInChat } from './chat-text.js';
import { CallFailure } from './failure.js';

/** A call with the name of its pool. */
export type PoolCall = Call & { readonly pool: string };

const endings = {
  updated: 'has finished',
  failed: 'has failed',
  cancelled: 'was cancelled',
} as const;

function describeProgress(when: PoolCall['when'], outcome: PoolCall['outcome']): string {
  if (when === 'before') return 'is about to start';
  return outcome === undefined ? 'has ended' : endings[outcome];
}

function describeOtherNodes(count: PoolCall['othersAway']): string {
  if (count === 0) return 'No other node is';
  if (count === 1) return '1 other node is';
  return `${count} other nodes are`;
}

function describeCall({ when, pool, node, target, othersAway, outcome, cause }: PoolCall): string {
  if (cause !== undefined) return `Pool ${pool} needs manual action: ${cause}.`;
  const news = describeProgress(when, outcome);
  const others = describeOtherNodes(othersAway);
  return `The update of node ${node} in pool ${pool}${target ? ` to ${target}` : ''} ${news}. ${others} out of service.`;
}

const buildVariables = (call: PoolCall): Readonly<Record<string, string>> => ({
  NODE_NAME: call.node,
  POOL: call.pool,
  TARGET: call.target ?? '',
  // The target of Gardener's pools begins with it.
  KUBERNETES_VERSION:
    call.kubernetesVersion ??
    /^kubelet (v?\d+\.\d+[\w.+-]*)(?:,|$)/.exec(call.target ?? '')?.[1] ??
    '',
  WHEN: call.when,
  OUTCOME: call.outcome ?? '',
  OTHERS_AWAY: String(call.othersAway),
  TEXT: describeCall(call),
});

/** `TEXT` is meant for a chat, wherever it is written. */
const buildSentVariables = (call: PoolCall): Readonly<Record<string, string>> => ({
  ...buildVariables(call),
  TEXT: chatText(describeCall(call)),
});

/** Every variable is set, so that none is inherited from the hook that started this process. */
export const buildEnvironment = (call: PoolCall): Readonly<Record<string, string>> =>
  withOlderNames(buildSentVariables(call));

/** What a value must not be or contain: it would end a quoted string, or be read as a path. */
const unsafe = {
  url: /^\.\.?$/,
  query: /["'`\\\p{Cc}]/u,
  header: /[^ -~]/,
  argument: /\0/,
  script: /\0/,
};

const isInPattern = (query: string, name: string): boolean =>
  new RegExp(`[=!]~\\s*["'\`][^"'\`]*\\$\\(${name}\\)`).test(query);

/** @throws CallFailure if a value does not fit the place, or a check would ask about nothing. */
export const expand = (
  text: string,
  call: PoolCall,
  place: keyof typeof unsafe,
  isCode = false,
): string =>
  replaceVariables(text, (name, written) => {
    // These two were always replaced in a script, and are harmless there.
    if (place === 'script' && written !== 'NODE' && written !== 'POOL') return undefined;
    const value = buildVariables(call)[name]!;
    const isName = name === 'NODE_NAME' || name === 'POOL';
    if (isName && !/^\w[\w.-]*$/.test(value)) {
      throw new CallFailure(`cannot use this name for $(${written})`);
    }
    if (value === '' && call.kind === 'check') {
      throw new CallFailure(`has no value for $(${written})`);
    }
    if (unsafe[place].test(value)) {
      throw new CallFailure(`cannot use the value of $(${written}) in its ${place}`);
    }
    if (isCode && !isSafeInCode(value)) {
      throw new CallFailure(`cannot use the value of $(${written}) where it may be read as code`);
    }
    // In a regular expression, `1.34.3+k3s1` would not match itself.
    if (place === 'query' && isInPattern(text, written) && /[+*?()[\]{}|^$]/.test(value)) {
      throw new CallFailure(`cannot use the value of $(${written}) inside a pattern`);
    }
    // A header takes only ASCII, which the text for a chat need not be.
    const sent = place === 'header' ? value : buildSentVariables(call)[name]!;
    return place === 'url' ? encodeURIComponent(sent) : sent;
  });

export function expandCommand(command: readonly string[], call: PoolCall): readonly string[] {
  const script = scriptIndex(command);
  return command.map((word, at) => {
    if (at === 0) return word;
    return expand(word, call, at === script ? 'script' : 'argument', mayBeCode(command, at));
  });
}

export const buildHeaders = (call: PoolCall): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(call.action.headers ?? {}).map(([name, value]) => [
      name.toLowerCase(),
      expand(value, call, 'header'),
    ]),
  );

const mapValues = <Value>(
  record: Readonly<Record<string, Value>>,
  change: (value: Value, key: string) => Value,
): Record<string, Value> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value, key)]));

function fill(value: unknown, values: Readonly<Record<string, string>>): unknown {
  if (typeof value === 'string') return replaceVariables(value, (name) => values[name]);
  if (Array.isArray(value)) return value.map((each) => fill(each, values));
  return isRecord(value) ? mapValues(value, (each) => fill(each, values)) : value;
}

/** Slack and Mattermost show the `text` of the default, and ignore the rest. */
export function buildHookBody(call: PoolCall): object {
  const { name, when, pool, node, target, othersAway, outcome, action } = call;
  const values = buildSentVariables(call);
  if (action.body === undefined) {
    return { hook: name, when, pool, node, target, othersAway, outcome, text: values['TEXT'] };
  }
  const forChat = mapValues(buildVariables(call), chatText);
  return mapValues(action.body, (value, key) =>
    fill(value, isShownInChat(key, action.notification === true) ? forChat : values),
  );
}

/**
 * Equal for checks that send the same request. An address in a Secret may name the node, and a
 * command always learns it.
 */
export function buildRequestKey({
  action: { url, query, headers, secret, secretDirectory },
  id,
  timeoutMilliseconds,
}: Call): string {
  const key = JSON.stringify([url, query, headers, secret, secretDirectory, timeoutMilliseconds]);
  return url === undefined ||
    replaceVariables(key, (name) => (name === 'POOL' ? undefined : '')) !== key
    ? id
    : key;
}
