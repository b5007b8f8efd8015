import type { EvictionOutcome } from '@gardener-inplace/kube-runtime';
import { isDenial } from '@gardener-inplace/node-state/internal';
import type { EvictionAnswer } from '@gardener-inplace/rollout';
import { evictionIntervalMilliseconds } from '@gardener-inplace/rollout/drain';

/**
 * The API server's responses to recent evictions. It is kept in memory only and is safe to lose.
 */
export interface EvictionMemory {
  /** Stores the response to the eviction of the pod with this UID. `sendWrites` calls it. */
  remember(uid: string, outcome: EvictionOutcome): void;
  /** For `evictions` of a snapshot, by pod UID. Responses older than an hour are dropped. */
  answers(now?: Date): Readonly<Record<string, EvictionAnswer>>;
}

/** Delays after which an eviction is retried even if nothing has changed. */
const slowRetrySeconds = 30;
const acceptedRetrySeconds = 5;
const forgottenAfterMilliseconds = 60 * 60 * 1000;
/**
 * A drain retries within seconds. After this long it has ended, and the next one counts its own
 * attempts.
 */
const drainOverAfterMilliseconds = 5 * 60 * 1000;

/**
 * Creates the memory that paces evictions. Pass it to `sendWrites`, and put its `answers()` in the
 * next snapshot as `evictions`.
 *
 * @param clock default: the system clock.
 */
export function createEvictionMemory(clock: () => Date = () => new Date()): EvictionMemory {
  const known = new Map<string, Remembered>();
  return {
    remember: (uid, outcome) => {
      known.set(
        uid,
        remembered(interpretEvictionOutcome(outcome), clock().getTime(), known.get(uid)),
      );
    },
    answers: (now = clock()) => {
      for (const [uid, answer] of known) {
        const idle = now.getTime() - Date.parse(answer.retryAt);
        if (idle >= forgottenAfterMilliseconds) known.delete(uid);
        else if (idle >= drainOverAfterMilliseconds) known.set(uid, { ...answer, attempts: 0 });
      }
      return Object.fromEntries(known);
    },
  };
}

interface Remembered extends EvictionAnswer {
  readonly attempts: number;
  /** Time of the last counted attempt, in milliseconds. */
  readonly countedAt: number;
}

/** Server errors do not count as attempts, and quick retries count as one. */
function remembered(
  { outcome, detail, seconds }: Answer,
  now: number,
  before: Remembered | undefined,
): Remembered {
  const { attempts = 0, countedAt = Number.NEGATIVE_INFINITY } = before ?? {};
  const isAttempt =
    (outcome === 'blocked' || outcome === 'accepted') &&
    now - countedAt >= evictionIntervalMilliseconds;
  const count = isAttempt ? { attempts: attempts + 1, countedAt: now } : { attempts, countedAt };
  return { outcome, detail, retryAt: new Date(now + seconds * 1000).toISOString(), ...count };
}

interface Answer {
  readonly outcome: EvictionAnswer['outcome'];
  readonly detail: string;
  readonly seconds: number;
}

const notPassedOn = 'the eviction was answered with 404; a proxy may not be passing it on';

function readMessage(result: EvictionOutcome): string {
  if ('error' in result) return result.error.message ?? '';
  if ('message' in result) return result.message ?? '';
  return '';
}

export function interpretEvictionOutcome(result: EvictionOutcome): Answer {
  const message = readMessage(result);
  // A webhook that migrates the pod itself must not be asked too often.
  if (isDenial(message)) {
    const outcome =
      result.outcome === 'blocked' || result.outcome === 'throttled' ? result.outcome : 'error';
    return {
      outcome,
      detail: message,
      seconds: Math.max(
        slowRetrySeconds,
        'retryAfterSeconds' in result ? result.retryAfterSeconds : 0,
      ),
    };
  }
  switch (result.outcome) {
    case 'gone':
    case 'replaced':
      if (message !== '') {
        return { outcome: 'error', detail: notPassedOn, seconds: acceptedRetrySeconds };
      }
      // A stale cache still shows the pod. Without a stored response, the eviction would be
      // repeated without a pause.
      return { outcome: 'accepted', detail: 'it is gone already', seconds: acceptedRetrySeconds };
    case 'accepted':
      return { outcome: 'accepted', detail: 'eviction accepted', seconds: acceptedRetrySeconds };
    case 'blocked':
      return {
        outcome: 'blocked',
        detail: `${result.budget === undefined ? 'a disruption budget' : `disruption budget ${result.budget}`} does not allow it now`,
        seconds: result.retryAfterSeconds,
      };
    case 'throttled':
      return {
        outcome: 'throttled',
        detail: message || 'the API server or an admission webhook asked to retry later',
        seconds: Math.max(slowRetrySeconds, result.retryAfterSeconds),
      };
    case 'severalBudgets':
      return { outcome: 'several-budgets', detail: result.message, seconds: slowRetrySeconds };
    case 'namespaceTerminating':
      return {
        outcome: 'accepted',
        detail: 'its namespace is being deleted',
        seconds: result.retryAfterSeconds,
      };
    case 'forbidden':
      return {
        outcome: 'forbidden',
        detail: `the controller may not create pods/eviction: ${result.message}`,
        seconds: slowRetrySeconds,
      };
    case 'failed':
      return { outcome: 'error', detail: result.error.message, seconds: acceptedRetrySeconds };
  }
}
