import { durationText, unreplacedVariables } from '@gardener-inplace/api/helpers';
import { type KubeClient, systemClock } from '@gardener-inplace/kube-runtime';
import type { CallAnswer } from '@gardener-inplace/rollout';
import { runCommand } from './command.js';
import { readCredentials } from './credentials.js';
import { CallFailure, formatErrorCode } from './failure.js';
import { queryAddress, requireNoSeries } from './prometheus.js';
import { parseAddress, send } from './request.js';
import {
  buildHookBody,
  buildEnvironment,
  expand,
  buildHeaders,
  type PoolCall,
  expandCommand,
} from './variables.js';

export interface Caller {
  /** Holds the Secrets. */
  readonly target: Pick<KubeClient, 'get'>;
  /** Default: a command fails. */
  readonly allowCommands?: boolean | undefined;
  /** Asked if a call has no target, and may use one. */
  readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
}

export interface CallResult extends Omit<CallAnswer, 'at'> {
  /**
   * The end of what a failed command has printed. It may hold secrets, so it is neither stored nor
   * logged.
   */
  readonly output?: string;
  /** Set if the server wants fewer requests: how long it asks to wait, or 0 if it does not say. */
  readonly retryAfterMilliseconds?: number;
}

const keptOutputCharacters = 2000;
/** A busy process may notice an answer a little after its time is up. */
const slackMilliseconds = 2000;

const describeFailure = (error: unknown): string =>
  error instanceof CallFailure ? error.message : `could not be made${formatErrorCode(error)}`;

/** Makes one call. It never rejects, and ends at the call's timeout or when the signal aborts. */
export async function makeCall(
  call: PoolCall,
  caller: Caller,
  signal: AbortSignal,
): Promise<CallResult> {
  const limit = new AbortController();
  const abort = (): void => limit.abort();
  // A file system that hangs, or a process that may not be killed, ignores the signal.
  const aborted = new Promise<never>((_, reject) =>
    limit.signal.addEventListener('abort', () => reject(limit.signal.reason)),
  );
  // Servers and processes take real time, whatever the loop's clock is.
  const began = systemClock.now();
  const timer = systemClock.startTimer(call.timeoutMilliseconds, abort);
  signal.addEventListener('abort', abort);
  if (signal.aborted) abort();
  let output = '';
  const onOutput = (text: string): void => {
    output = (output + text).slice(-keptOutputCharacters);
  };
  try {
    const detail = await Promise.race([aborted, performCall(call, caller, onOutput, limit.signal)]);
    // Timers stand still while a laptop sleeps, and the answer may be from before that.
    if (
      call.kind === 'check' &&
      systemClock.now() - began > call.timeoutMilliseconds + slackMilliseconds
    ) {
      abort();
    }
    limit.signal.throwIfAborted();
    return { isOk: true, detail };
  } catch (error) {
    const stopped = signal.aborted
      ? 'was cancelled'
      : `timed out after ${durationText(call.timeoutMilliseconds)}`;
    const detail = limit.signal.aborted ? stopped : describeFailure(error);
    const { retryAfterMilliseconds } = error instanceof CallFailure ? error : {};
    return {
      isOk: false,
      detail,
      ...(output !== '' && { output }),
      ...(retryAfterMilliseconds !== undefined && { retryAfterMilliseconds }),
    };
  } finally {
    timer.cancel();
    signal.removeEventListener('abort', abort);
  }
}

/** Finding the target takes a request, which most checks do not need. */
async function withTarget(
  call: PoolCall,
  { describeTarget }: Caller,
  address?: string,
): Promise<PoolCall> {
  const { kind, action, target } = call;
  const mayUseIt =
    kind === 'hook' ||
    action.command !== undefined ||
    /TARGET|_VERSION/.test(JSON.stringify([action, address]));
  return { ...call, target: target ?? (mayUseIt ? await describeTarget?.() : undefined) };
}

/** Resolves with the detail of a call that has passed. */
async function performCall(
  given: PoolCall,
  caller: Caller,
  onOutput: (text: string) => void,
  signal: AbortSignal,
): Promise<string> {
  const { command, query } = given.action;
  const [[field, misspelt] = []] = unreplacedVariables(given.action);
  if (misspelt !== undefined) throw new CallFailure(`its ${field} ${misspelt}`);
  if (command !== undefined) {
    if (caller.allowCommands !== true) {
      throw new CallFailure('is a command, which this program does not run');
    }
    const call = await withTarget(given, caller);
    await runCommand(
      { words: expandCommand(command, call), env: buildEnvironment(call), onOutput },
      signal,
    );
    return 'exited with 0';
  }
  const { url: secretUrl, ...credentials } = await readCredentials(
    given.action,
    caller.target,
    signal,
  );
  const address = given.action.url ?? secretUrl;
  const [[, inSecret] = []] = unreplacedVariables({
    url: address,
    notification: given.action.notification,
  });
  // What looks like an unknown variable may be part of a token.
  if (inSecret !== undefined) {
    throw new CallFailure(
      `the url of its credentials ${inSecret.replace(/(?<=^has ).*(?=, which is unknown)/, 'a variable')}`,
    );
  }
  const call = await withTarget(given, caller, address);
  const request = {
    ...credentials,
    url: parseAddress(address && expand(address, call, 'url')),
    headers: buildHeaders(call),
  };
  signal.throwIfAborted();
  if (query === undefined) {
    return `answered ${(await send({ ...request, ...(call.kind === 'hook' && { json: buildHookBody(call) }) }, signal)).status}`;
  }
  requireNoSeries(
    (
      await send(
        { ...request, url: queryAddress(request.url, expand(query, call, 'query')) },
        signal,
      )
    ).body,
  );
  return 'returned no series';
}
