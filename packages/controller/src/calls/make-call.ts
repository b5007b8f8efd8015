import { durationText } from '@gardener-inplace/api/helpers';
import { type KubeClient, systemClock } from '@gardener-inplace/kube-runtime';
import type { Call, CallAnswer } from '@gardener-inplace/state-machine';
import { runCommand } from './command.js';
import { readCredentials } from './credentials.js';
import { CallFailure, codeOf } from './failure.js';
import { queryAddress, requireNoSeries } from './prometheus.js';
import { parseAddress, send } from './request.js';

export interface Caller {
  /** Holds the Secrets. */
  readonly target: Pick<KubeClient, 'get'>;
  /** Default: a command fails. */
  readonly allowCommands?: boolean | undefined;
  /** Asked before each hook whose call has no target. */
  readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
}

export interface CallResult extends Omit<CallAnswer, 'at'> {
  /** The end of what a failed command has printed. It may hold secrets, so it is neither stored nor logged. */
  readonly output?: string;
}

/** A call with the name of its pool. */
export type PoolCall = Call & { readonly pool: string };

const keptOutputCharacters = 2000;
/** A busy process may notice an answer a little after its time is up. */
const slackMilliseconds = 2000;

/** Makes one call. It never rejects, and ends at the call's timeout or when the signal aborts. */
export async function makeCall(call: PoolCall, caller: Caller, signal: AbortSignal): Promise<CallResult> {
  const limit = new AbortController();
  const abort = (): void => limit.abort();
  // A file system that hangs, or a process that may not be killed, ignores the signal.
  const aborted = new Promise<never>((_, reject) => limit.signal.addEventListener('abort', () => reject(limit.signal.reason)));
  // Servers and processes take real time, whatever the loop's clock is.
  const [began, timer] = [systemClock.now(), systemClock.startTimer(call.timeoutMilliseconds, abort)];
  signal.addEventListener('abort', abort);
  if (signal.aborted) abort();
  let output = '';
  const onOutput = (text: string): void => void (output = (output + text).slice(-keptOutputCharacters));
  try {
    const detail = await Promise.race([aborted, perform(call, caller, onOutput, limit.signal)]);
    // Timers stand still while a laptop sleeps, and the answer may be from before that.
    if (call.kind === 'check' && systemClock.now() - began > call.timeoutMilliseconds + slackMilliseconds) abort();
    limit.signal.throwIfAborted();
    return { isOk: true, detail };
  } catch (error) {
    const stopped = signal.aborted ? 'was cancelled' : `timed out after ${durationText(call.timeoutMilliseconds)}`;
    const detail = limit.signal.aborted ? stopped : error instanceof CallFailure ? error.message : `could not be made${codeOf(error)}`;
    return { isOk: false, detail, ...(output !== '' && { output }) };
  } finally {
    timer.cancel();
    signal.removeEventListener('abort', abort);
  }
}

/** Resolves with the detail of a call that has passed. */
async function perform(given: PoolCall, caller: Caller, onOutput: (text: string) => void, signal: AbortSignal): Promise<string> {
  const target = given.target ?? (given.kind === 'hook' ? await caller.describeTarget?.() : undefined);
  const call = { ...given, ...(target !== undefined && { target }) };
  const { command, query } = call.action;
  if (command !== undefined) {
    if (caller.allowCommands !== true) throw new CallFailure('is a command, which this program does not run');
    const words = command.map((word, at) => (at === 0 ? word : expand(word, call)));
    await runCommand({ words, env: environmentOf(call), onOutput }, signal);
    return 'exited with 0';
  }
  const { url: secretUrl, ...credentials } = await readCredentials(call.action, caller.target, signal);
  const address = call.action.url ?? secretUrl;
  const url = parseAddress(address && expand(address, call));
  signal.throwIfAborted();
  if (query === undefined) {
    const { status } = await send({ ...credentials, url, ...(call.kind === 'hook' && { json: payloadOf(call) }) }, signal);
    return `answered ${status}`;
  }
  requireNoSeries((await send({ ...credentials, url: queryAddress(url, expand(query, call)) }, signal)).body);
  return 'returned no series';
}

/** The names that pass need no escaping in an address or a quoted label value, and cannot be taken for an option or for `..`. */
const expand = (text: string, { node, pool }: PoolCall): string =>
  text.replaceAll(/\$\((NODE|POOL)\)/g, (placeholder, key) => {
    const name = key === 'NODE' ? node : pool;
    if (!/^\w[\w.-]*$/.test(name)) throw new CallFailure(`cannot use this name for ${placeholder}`);
    return name;
  });

/** Equal for checks that send the same request. An address in a Secret may name the node, and a command always learns it. */
export function requestKeyOf({ action: { url, query, secret, secretDirectory }, id, node, timeoutMilliseconds }: Call): string {
  if (url === undefined) return id;
  return JSON.stringify([url, query, secret, secretDirectory, timeoutMilliseconds, `${url} ${query}`.includes('$(NODE)') && node]);
}

/** Every variable is set, so that none is inherited from the hook that started this process. */
const environmentOf = ({ pool, node, target = '', when, outcome, othersAway }: PoolCall): Readonly<Record<string, string>> => ({
  INPLACE_POOL: pool,
  INPLACE_NODE: node,
  INPLACE_TARGET: target,
  INPLACE_WHEN: when,
  INPLACE_OUTCOME: outcome ?? '',
  INPLACE_OTHERS_AWAY: String(othersAway),
});

const endings = { updated: 'has finished', failed: 'has failed', cancelled: 'was cancelled' } as const;

/** Slack and Mattermost show `text` and ignore the rest. */
function payloadOf({ name, when, pool, node, target, othersAway, outcome }: PoolCall): object {
  const news = when === 'before' ? 'is about to start' : outcome === undefined ? 'has ended' : endings[outcome];
  const others = othersAway === 0 ? 'No other node is' : othersAway === 1 ? '1 other node is' : `${othersAway} other nodes are`;
  const text = `The update of node ${node} in pool ${pool}${target ? ` to ${target}` : ''} ${news}. ${others} away.`;
  return { hook: name, when, pool, node, target, othersAway, outcome, text };
}
