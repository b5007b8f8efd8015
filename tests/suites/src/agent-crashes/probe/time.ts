import timers from 'node:timers/promises';
import { ask, settings } from './channel.js';

interface Sleeper {
  readonly until: number;
  readonly isPoll: boolean;
  readonly wake: () => void;
}

const longestPoll = 2000;
const sleepers = new Set<Sleeper>();
let now = settings.now;
let pending = 0;
let nextCheck: NodeJS.Immediate | undefined;

/**
 * Time passes only while the agent is idle. Waiting costs nothing, and a busy computer cannot make
 * a deadline expire.
 */
export function useVirtualTime(): void {
  Date.now = () => now;
  process.hrtime.bigint = () => BigInt(now) * 1_000_000n;
  Object.assign(timers, { setTimeout: sleep });
  // Keeps the process alive like a real sleep would, and asks again if an expected event did not
  // wake the agent.
  const keepAlive = setInterval(checkSoon, 5000).unref();
  process.on('beforeExit', () => {
    if (sleepers.size > 0) keepAlive.ref();
  });
  const { subtle } = crypto;
  for (const name of ['generateKey', 'exportKey', 'importKey', 'sign', 'digest'] as const) {
    const original = subtle[name].bind(subtle) as (...args: unknown[]) => Promise<unknown>;
    Object.assign(subtle, {
      [name]: (...args: unknown[]) => original(...args).finally(holdTime()),
    });
  }
}

/** Stops time until the returned function is called. */
export function holdTime(): () => void {
  let isReleased = false;
  pending += 1;
  return () => {
    if (!isReleased) pending -= 1;
    isReleased = true;
    checkSoon();
  };
}

export function checkSoon(): void {
  clearImmediate(nextCheck);
  // The second turn of the event loop delivers watch events that have already arrived.
  nextCheck = setImmediate(() => {
    nextCheck = setImmediate(reportIfIdle);
  });
}

/**
 * The agent's own child that has not exited yet. The harness lets it run at the first idle report.
 */
export const child: { state: 'none' | 'started' | 'awaited' } = { state: 'none' };

function reportIfIdle(): void {
  if (pending > 0 || child.state === 'awaited' || (sleepers.size === 0 && child.state === 'none')) {
    return;
  }
  const all = [...sleepers];
  const reply = ask({
    when: 'idle',
    wakesAt: Math.min(...all.map(({ until }) => until)),
    isPolling: all.some(({ isPoll }) => isPoll),
  });
  if (child.state === 'started') child.state = 'awaited';
  if (reply.now === undefined) return;
  now = reply.now;
  for (const sleeper of all) if (sleeper.until <= now) sleeper.wake();
}

const sleep = (
  milliseconds: number,
  value: unknown,
  { signal }: { readonly signal?: AbortSignal } = {},
): Promise<unknown> =>
  new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const wake = (): void => {
      sleepers.delete(sleeper);
      signal?.removeEventListener('abort', wake);
      checkSoon();
      if (signal?.aborted === true) reject(new Error('aborted'));
      else resolve(value);
    };
    const sleeper = {
      until: now + Math.ceil(milliseconds),
      isPoll: milliseconds <= longestPoll,
      wake,
    };
    sleepers.add(sleeper);
    signal?.addEventListener('abort', wake);
    checkSoon();
  });
