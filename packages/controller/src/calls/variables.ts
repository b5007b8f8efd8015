// Puts the variables of a check or hook, such as `$(NODE_NAME)`, into its address, query, headers,
// body or command. A value that could change the meaning of the text around it fails the call.
import {
  isRecord,
  isSafeInCode,
  mayBeCode,
  replaceVariables,
  scriptIndex,
  withOlderNames,
} from '@gardener-inplace/api/internal';
import type { Call } from '@gardener-inplace/rollout';
import { escapeForChat, isShownInChat } from './chat-text.js';
import { CallFailure } from './failure.js';

/** A call with the name of its pool. */
export type PoolCall = Call & { readonly pool: string };

type Variables = Readonly<Record<string, string>>;

/** Where a variable is written. A `script` is the word that a shell or an interpreter runs. */
type Place = 'url' | 'query' | 'header' | 'argument' | 'script';

/** One occurrence of a variable. */
interface Usage {
  readonly name: string;
  /** The name as it is written, which may be an older one, such as `NODE` for `NODE_NAME`. */
  readonly writtenName: string;
  readonly value: string;
  /** The whole string that contains the variable. */
  readonly template: string;
  readonly place: Place;
  /** Whether the command may run this string as code. */
  readonly isCode: boolean;
}

/** The values that each place refuses. */
const unsafeValues: Readonly<Record<Place, RegExp>> = {
  // `.` and `..` would be read as a path, even after encoding.
  url: /^\.\.?$/,
  // A quote, a backslash or a control character could end a quoted string.
  query: /["'`\\\p{Cc}]/u,
  // A header takes only printable ASCII.
  header: /[^ -~]/,
  // The operating system ends an argument at a NUL.
  argument: /\0/,
  script: /\0/,
};

const safeName = /^\w[\w.-]*$/;
const patternSyntax = /[+*?()[\]{}|^$]/;
/** The target of Gardener's pools begins with the version, as in `kubelet 1.36.2, OS 1592.4.0`. */
const kubeletVersionInTarget = /^kubelet (v?\d+\.\d+[\w.+-]*)(?:,|$)/;

/**
 * Replaces the variables in a string.
 *
 * @throws CallFailure if a value does not fit the place, or if a check needs an empty value.
 */
export function expand(
  template: string,
  call: PoolCall,
  place: Place,
  { isCode = false }: { readonly isCode?: boolean } = {},
): string {
  return replaceVariables(template, (name, writtenName) => {
    // In a script, `$(…)` is the shell's own syntax. Only `$(NODE)` and `$(POOL)` are replaced
    // there, because stored policies rely on that and their values are harmless.
    const isReplacedInScript = writtenName === 'NODE' || writtenName === 'POOL';
    if (place === 'script' && !isReplacedInScript) return undefined;

    const variables = buildVariables(call);
    const value = variables[name] ?? '';
    refuseUnsafeValue({ name, writtenName, value, template, place, isCode }, call);

    // A header takes only ASCII, and escaping for a chat adds other characters.
    if (place === 'header') return value;
    const escaped = withEscapedText(variables)[name] ?? '';
    return place === 'url' ? encodeURIComponent(escaped) : escaped;
  });
}

function refuseUnsafeValue(usage: Usage, { kind }: PoolCall): void {
  const { name, writtenName, value, template, place, isCode } = usage;
  const variable = `$(${writtenName})`;

  const isName = name === 'NODE_NAME' || name === 'POOL';
  if (isName && !safeName.test(value)) {
    throw new CallFailure(`cannot use this name for ${variable}`);
  }
  // A check with an empty value would ask about nothing.
  if (value === '' && kind === 'check') throw new CallFailure(`has no value for ${variable}`);
  if (unsafeValues[place].test(value)) {
    throw new CallFailure(`cannot use the value of ${variable} in its ${place}`);
  }
  if (isCode && !isSafeInCode(value)) {
    throw new CallFailure(`cannot use the value of ${variable} where it may be read as code`);
  }
  // In a regular expression, `1.34.3+k3s1` would not match itself.
  const isInPattern = place === 'query' && isInRegexMatcher(template, writtenName);
  if (isInPattern && patternSyntax.test(value)) {
    throw new CallFailure(`cannot use the value of ${variable} inside a pattern`);
  }
}

/** Whether a query has the variable in the quoted string after `=~` or `!~`. */
function isInRegexMatcher(query: string, name: string): boolean {
  return new RegExp(`[=!]~\\s*["'\`][^"'\`]*\\$\\(${name}\\)`).test(query);
}

/** Replaces the variables in the arguments of a command. The program's name is left as it is. */
export function expandCommand(command: readonly string[], call: PoolCall): readonly string[] {
  const scriptAt = scriptIndex(command);
  return command.map((word, index) => {
    if (index === 0) return word;
    const place = index === scriptAt ? 'script' : 'argument';
    return expand(word, call, place, { isCode: mayBeCode(command, index) });
  });
}

/**
 * Builds the environment of a command. Even empty variables are set, so that none is inherited from
 * a hook that started this process.
 */
export function buildEnvironment(call: PoolCall): Variables {
  return withOlderNames(withEscapedText(buildVariables(call)));
}

/** Builds the configured headers, with their names in lower case. */
export function buildHeaders(call: PoolCall): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(call.action.headers ?? {}).map(([name, value]) => [
      name.toLowerCase(),
      expand(value, call, 'header'),
    ]),
  );
}

/** Builds the JSON body of a hook, from the configured `body` if there is one. */
export function buildHookBody(call: PoolCall): object {
  const { name, when, pool, node, target, othersAway, outcome, action } = call;
  const variables = buildVariables(call);
  const forPrograms = withEscapedText(variables);
  if (action.body === undefined) {
    // Slack and Mattermost display `text`, and ignore the other keys.
    return { hook: name, when, pool, node, target, othersAway, outcome, text: forPrograms['TEXT'] };
  }

  const forChats = mapValues(variables, escapeForChat);
  return mapValues(action.body, (value, key) =>
    expandJson(value, isShownInChat(key, action) ? forChats : forPrograms),
  );
}

function expandJson(json: unknown, variables: Variables): unknown {
  if (typeof json === 'string') return replaceVariables(json, (name) => variables[name]);
  if (Array.isArray(json)) return json.map((item) => expandJson(item, variables));
  if (isRecord(json)) return mapValues(json, (value) => expandJson(value, variables));
  return json;
}

/** Builds a key that is equal for the checks of a pool that send the same request. */
export function buildRequestKey({ action, id, timeoutMilliseconds }: Call): string {
  const { url, query, headers, secret, secretDirectory } = action;
  // An address in a Secret may name the node, and a command always gets the node's name.
  if (url === undefined) return id;

  const key = JSON.stringify([url, query, headers, secret, secretDirectory, timeoutMilliseconds]);
  return hasVariableOtherThanPool(key) ? id : key;
}

function hasVariableOtherThanPool(text: string): boolean {
  const withOnlyPool = replaceVariables(text, (name) => (name === 'POOL' ? undefined : ''));
  return withOnlyPool !== text;
}

function buildVariables(call: PoolCall): Variables {
  return {
    NODE_NAME: call.node,
    POOL: call.pool,
    TARGET: call.target ?? '',
    KUBERNETES_VERSION: call.kubernetesVersion ?? parseKubeletVersion(call.target),
    WHEN: call.when,
    OUTCOME: call.outcome ?? '',
    OTHERS_AWAY: String(call.othersAway),
    TEXT: describeCall(call),
  };
}

/** Escapes `TEXT`, which is meant for a chat wherever it is written. */
function withEscapedText(variables: Variables): Variables {
  return { ...variables, TEXT: escapeForChat(variables['TEXT'] ?? '') };
}

function parseKubeletVersion(target: string | undefined): string {
  const match = kubeletVersionInTarget.exec(target ?? '');
  return match?.[1] ?? '';
}

/** Builds the sentences of the variable `TEXT`. */
function describeCall({ when, pool, node, target, othersAway, outcome, cause }: PoolCall): string {
  if (cause !== undefined) return `Pool ${pool} needs manual action: ${cause}.`;

  const toTarget = target ? ` to ${target}` : '';
  const progress = describeProgress(when, outcome);
  const otherNodes = describeOtherNodes(othersAway);
  return `The update of node ${node} in pool ${pool}${toTarget} ${progress}. ${otherNodes} out of service.`;
}

const outcomePhrases = {
  updated: 'has finished',
  failed: 'has failed',
  cancelled: 'was cancelled',
} as const;

function describeProgress(when: PoolCall['when'], outcome: PoolCall['outcome']): string {
  if (when === 'before') return 'is about to start';
  return outcome === undefined ? 'has ended' : outcomePhrases[outcome];
}

function describeOtherNodes(count: PoolCall['othersAway']): string {
  if (count === 0) return 'No other node is';
  if (count === 1) return '1 other node is';
  return `${count} other nodes are`;
}

function mapValues<Value>(
  record: Readonly<Record<string, Value>>,
  change: (value: Value, key: string) => Value,
): Record<string, Value> {
  return Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key, change(value, key)]),
  );
}
