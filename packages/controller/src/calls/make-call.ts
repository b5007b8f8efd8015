// Makes one call of a check or hook within its timeout: a command, an HTTP request or a Prometheus
// query.
import { durationText, unreplacedVariables } from '@gardener-inplace/api/internal';
import { type KubeClient, systemClock } from '@gardener-inplace/kube-runtime';
import type { CallAnswer } from '@gardener-inplace/rollout';
import { CommandOutput } from './command-output.js';
import { runCommand } from './command.js';
import { readCredentials } from './credentials.js';
import { CallFailure, formatErrorCode } from './failure.js';
import { queryAddress, requireNoSeries } from './prometheus.js';
import { parseAddress, type Request, send } from './request.js';
import {
  buildEnvironment,
  buildHeaders,
  buildHookBody,
  expand,
  expandCommand,
  type PoolCall,
} from './variables.js';

/** What the program that makes a call provides and allows. */
export interface Caller {
  /** The cluster that holds the Secrets. */
  readonly target: Pick<KubeClient, 'get'>;
  /** Whether a check or hook may be a command. Default: false, so such a call fails. */
  readonly allowCommands?: boolean | undefined;
  /** Describes the rollout's target, for a call that has none and may need it. */
  readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
}

export interface CallResult extends Omit<CallAnswer, 'at'> {
  /** The end of what a failed command has printed, without secrets. It is not stored. */
  readonly output?: string;
  /** Set if the server throttles us: how long it asks us to wait, or 0 if it does not say. */
  readonly retryAfterMilliseconds?: number;
}

/** A busy process may notice a response a little after the timeout. */
const timeoutSlackMilliseconds = 2000;

/** Matches `$(TARGET)`, and `$(KUBERNETES_VERSION)`, which can come from the target. */
const targetVariable = /TARGET|_VERSION/;

/** Makes one call. It never rejects, and ends at the call's timeout or when the signal aborts. */
export async function makeCall(
  call: PoolCall,
  caller: Caller,
  signal: AbortSignal,
): Promise<CallResult> {
  const attempt = new AbortController();
  const abort = (): void => attempt.abort();
  // The call cannot obey its signal if a file system hangs or a process may not be killed. So it
  // races against this promise.
  const aborted = rejectOnAbort(attempt.signal);

  // Servers and processes take real time, whichever clock the loop uses.
  const startedAt = systemClock.now();
  const timer = systemClock.startTimer(call.timeoutMilliseconds, abort);
  signal.addEventListener('abort', abort);
  if (signal.aborted) abort();

  const commandOutput = new CommandOutput();
  const onOutput = (text: string): void => commandOutput.append(text);

  function describeFailure(error: unknown): string {
    if (signal.aborted) return 'was cancelled';
    if (attempt.signal.aborted) return `timed out after ${durationText(call.timeoutMilliseconds)}`;
    if (error instanceof CallFailure) return error.message;
    return `could not be made${formatErrorCode(error)}`;
  }

  try {
    const performed = performCall(call, caller, onOutput, attempt.signal);
    const detail = await Promise.race([aborted, performed]);
    if (isStaleCheck(call, startedAt)) abort();
    attempt.signal.throwIfAborted();
    return { isOk: true, detail };
  } catch (error) {
    const retryAfterMilliseconds =
      error instanceof CallFailure ? error.retryAfterMilliseconds : undefined;
    const output = commandOutput.readEnd();
    return {
      isOk: false,
      detail: describeFailure(error),
      ...(output !== '' && { output }),
      ...(retryAfterMilliseconds !== undefined && { retryAfterMilliseconds }),
    };
  } finally {
    timer.cancel();
    signal.removeEventListener('abort', abort);
  }
}

function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason));
  });
}

/**
 * Whether a check has outlasted its timeout by the wall clock. Timers stop while a laptop sleeps,
 * so the response may date from before the sleep although the timer has not fired.
 */
function isStaleCheck({ kind, timeoutMilliseconds }: PoolCall, startedAt: number): boolean {
  if (kind !== 'check') return false;
  return systemClock.now() - startedAt > timeoutMilliseconds + timeoutSlackMilliseconds;
}

/** Runs the command, or sends the request or query. Resolves with the detail if the call passes. */
async function performCall(
  call: PoolCall,
  caller: Caller,
  onOutput: (text: string) => void,
  signal: AbortSignal,
): Promise<string> {
  refuseUnreplacedVariables(call.action);
  const { command, query } = call.action;

  if (command !== undefined) {
    if (caller.allowCommands !== true) {
      throw new CallFailure('is a command, which this program does not run');
    }
    const targetedCall = await withTarget(call, caller);
    const words = expandCommand(command, targetedCall);
    await runCommand({ words, env: buildEnvironment(targetedCall), onOutput }, signal);
    return 'exited with 0';
  }

  const { url, ...credentials } = await readCredentials(call.action, caller.target, signal);
  const address = call.action.url ?? url;
  refuseUnreplacedVariablesInAddress(address, call.action);

  const targetedCall = await withTarget(call, caller, address);
  const expandedAddress = address === undefined ? undefined : expand(address, targetedCall, 'url');
  const request: Request = {
    ...credentials,
    url: parseAddress(expandedAddress),
    headers: buildHeaders(targetedCall),
  };
  signal.throwIfAborted();

  if (query === undefined) return callEndpoint(request, targetedCall, signal);
  return queryPrometheus(request, expand(query, targetedCall, 'query'), signal);
}

async function callEndpoint(
  request: Request,
  call: PoolCall,
  signal: AbortSignal,
): Promise<string> {
  const body = call.kind === 'hook' ? { json: buildHookBody(call) } : {};
  const { status } = await send({ ...request, ...body }, signal);
  return `answered ${status}`;
}

async function queryPrometheus(
  request: Request,
  query: string,
  signal: AbortSignal,
): Promise<string> {
  const { body } = await send({ ...request, url: queryAddress(request.url, query) }, signal);
  requireNoSeries(body);
  return 'returned no series';
}

/** Fails a call with a variable that would not be replaced, such as a misspelt one. */
function refuseUnreplacedVariables(action: PoolCall['action']): void {
  const [problem] = unreplacedVariables(action);
  if (problem === undefined) return;

  const [field, detail] = problem;
  throw new CallFailure(`its ${field} ${detail}`);
}

/** Does the same for the address from a call's credentials, which may contain a token. */
function refuseUnreplacedVariablesInAddress(
  url: string | undefined,
  { notification }: PoolCall['action'],
): void {
  const [problem] = unreplacedVariables({ url, notification });
  if (problem === undefined) return;

  const [, detail, redactedDetail = detail] = problem;
  throw new CallFailure(`the url of its credentials ${redactedDetail}`);
}

/** Adds the target to a call that may use it. That takes a request, which most checks can skip. */
async function withTarget(
  call: PoolCall,
  { describeTarget }: Caller,
  address?: string,
): Promise<PoolCall> {
  if (call.target !== undefined || !mayUseTarget(call, address)) return call;
  return { ...call, target: await describeTarget?.() };
}

function mayUseTarget({ kind, action }: PoolCall, address: string | undefined): boolean {
  // The default body of a hook and the environment of a command contain the target.
  if (kind === 'hook' || action.command !== undefined) return true;
  return targetVariable.test(JSON.stringify([action, address]));
}
