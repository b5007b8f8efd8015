// Remembers how the API server has answered recent evictions, so that plans know when to retry an
// eviction and how often it was tried.
import { redact } from '@gardener-inplace/api/internal';
import type { EvictionOutcome } from '@gardener-inplace/kube-runtime';
import { isAdmissionDenial } from '@gardener-inplace/node-state/internal';
import type { EvictionAnswer } from '@gardener-inplace/rollout';
import { evictionIntervalMilliseconds } from '@gardener-inplace/rollout/internal';

/**
 * The API server's responses to recent evictions. It is kept in memory only and is safe to lose.
 */
export interface EvictionMemory {
  /** Stores the response to the eviction of the pod with this UID. `sendWrites` calls it. */
  remember(uid: string, outcome: EvictionOutcome): void;
  /** For `evictions` of a snapshot, by pod UID. Responses older than an hour are dropped. */
  answers(now?: Date): Readonly<Record<string, EvictionAnswer>>;
}

/** What the response to an eviction means for the drain. */
interface EvictionResponse {
  readonly outcome: EvictionAnswer['outcome'];
  readonly detail: string;
  /** The delay after which the eviction is retried, even if nothing has changed. */
  readonly retryAfterSeconds: number;
}

interface StoredAnswer extends EvictionAnswer {
  readonly attempts: number;
  /** The time of the last counted attempt, in milliseconds. */
  readonly countedAt: number;
}

const slowRetrySeconds = 30;
const quickRetrySeconds = 5;
const forgottenAfterMilliseconds = 60 * 60_000;
/**
 * A drain retries within seconds. After this long it has ended, and the next one counts its own
 * attempts.
 */
const drainOverAfterMilliseconds = 5 * 60_000;

/**
 * Creates the memory that paces evictions. Pass it to `sendWrites`, and put its `answers()` in the
 * next snapshot as `evictions`.
 *
 * @param clock default: the system clock.
 * @example
 * const evictions = createEvictionMemory();
 * await sendWrites(decision.writes, kubeConfig, { evictions });
 * const next = { ...snapshot, evictions: evictions.answers() };
 */
export function createEvictionMemory(clock: () => Date = () => new Date()): EvictionMemory {
  const answersByPod = new Map<string, StoredAnswer>();
  return {
    remember(uid, outcome) {
      const response = interpretEvictionOutcome(outcome);
      answersByPod.set(uid, nextAnswer(answersByPod.get(uid), response, clock().getTime()));
    },
    answers(now = clock()) {
      for (const [uid, answer] of answersByPod) {
        const overdue = now.getTime() - Date.parse(answer.retryAt);
        if (overdue >= forgottenAfterMilliseconds) {
          answersByPod.delete(uid);
        } else if (overdue >= drainOverAfterMilliseconds) {
          answersByPod.set(uid, { ...answer, attempts: 0 });
        }
      }
      return Object.fromEntries(answersByPod);
    },
  };
}

/** Returns what to store about a pod after another response. */
function nextAnswer(
  previous: StoredAnswer | undefined,
  { outcome, detail, retryAfterSeconds }: EvictionResponse,
  now: number,
): StoredAnswer {
  const { attempts = 0, countedAt = -Infinity } = previous ?? {};
  const retryAt = new Date(now + retryAfterSeconds * 1000).toISOString();

  // Server errors do not count as attempts, and quick retries count as one.
  const isDecided = outcome === 'blocked' || outcome === 'accepted';
  const isNewAttempt = isDecided && now - countedAt >= evictionIntervalMilliseconds;
  if (isNewAttempt) return { outcome, detail, retryAt, attempts: attempts + 1, countedAt: now };
  return { outcome, detail, retryAt, attempts, countedAt };
}

/** Translates the result of `evictPod` into the planner's terms, and chooses when to retry. */
export function interpretEvictionOutcome(result: EvictionOutcome): EvictionResponse {
  // An admission webhook may have written the message.
  const message = redact(messageOf(result));
  if (isAdmissionDenial(message)) return interpretDenial(result, message);

  switch (result.outcome) {
    case 'accepted':
      return {
        outcome: 'accepted',
        detail: 'eviction accepted',
        retryAfterSeconds: quickRetrySeconds,
      };
    case 'gone':
    case 'replaced':
      return interpretMissingPod(message);
    case 'blocked': {
      const budget =
        result.budget === undefined ? 'a disruption budget' : `disruption budget ${result.budget}`;
      return {
        outcome: 'blocked',
        detail: `${budget} does not allow it now`,
        retryAfterSeconds: result.retryAfterSeconds,
      };
    }
    case 'throttled':
      return {
        outcome: 'throttled',
        detail: message || 'the API server or an admission webhook asked to retry later',
        retryAfterSeconds: Math.max(slowRetrySeconds, result.retryAfterSeconds),
      };
    case 'severalBudgets':
      return {
        outcome: 'several-budgets',
        detail: message,
        retryAfterSeconds: slowRetrySeconds,
      };
    case 'namespaceTerminating':
      return {
        outcome: 'accepted',
        detail: 'its namespace is being deleted',
        retryAfterSeconds: result.retryAfterSeconds,
      };
    case 'forbidden':
      return {
        outcome: 'forbidden',
        detail: `the controller may not create pods/eviction: ${message}`,
        retryAfterSeconds: slowRetrySeconds,
      };
    case 'failed':
      return {
        outcome: 'error',
        detail: message,
        retryAfterSeconds: quickRetrySeconds,
      };
  }
}

/** A denial is retried slowly, because a webhook that migrates the pod must not be asked often. */
function interpretDenial(result: EvictionOutcome, message: string): EvictionResponse {
  const { outcome } = result;
  const requestedSeconds = 'retryAfterSeconds' in result ? result.retryAfterSeconds : 0;
  return {
    outcome: outcome === 'blocked' || outcome === 'throttled' ? outcome : 'error',
    detail: message,
    retryAfterSeconds: Math.max(slowRetrySeconds, requestedSeconds),
  };
}

function interpretMissingPod(message: string): EvictionResponse {
  // `evictPod` passes the message of a 404 on only if it names no object.
  if (message !== '') {
    return {
      outcome: 'error',
      detail: 'the eviction was answered with 404; a proxy may not be passing it on',
      retryAfterSeconds: quickRetrySeconds,
    };
  }
  // A stale cache still shows the pod. Without a stored response, the eviction would be repeated
  // without a pause.
  return {
    outcome: 'accepted',
    detail: 'it is gone already',
    retryAfterSeconds: quickRetrySeconds,
  };
}

function messageOf(result: EvictionOutcome): string {
  if ('error' in result) return result.error.message ?? '';
  if ('message' in result) return result.message ?? '';
  return '';
}
