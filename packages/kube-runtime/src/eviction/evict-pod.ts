import { isKubeError, type KubeError } from '../client/error.js';
import type { EvictOptions, KubeClient } from '../client/port.js';

/**
 * The pod to evict. With its uid the eviction never hits a pod that was recreated under the same
 * name.
 */
export interface PodToEvict {
  /** Namespace of the pod. */
  readonly namespace: string;
  /** Name of the pod. */
  readonly name: string;
  /** If given, a newer pod with the same name is not evicted. */
  readonly uid?: string | undefined;
}

/** The outcome of an eviction. Retry delays come from the server, or are defaults. */
export type EvictionOutcome =
  /** Accepted. The pod may still be terminating. */
  | {
      /**
       * After `accepted`, the pod may still be terminating. `gone` and `replaced` mean that it has
       * left; `blocked`, that a disruption budget forbids the eviction for now.
       */
      readonly outcome: 'accepted';
    }
  /**
   * No such pod any more. A 404 that names no object has a `message`: it may come from a proxy that
   * does not pass evictions on.
   */
  | { readonly outcome: 'gone'; readonly message?: string }
  /** Another pod has the name now; this one is gone. */
  | { readonly outcome: 'replaced' }
  /** A disruption budget forbids it for now. */
  | {
      readonly outcome: 'blocked';
      /** Name of the disruption budget that refused, if the server names it. */
      readonly budget: string | undefined;
      /** The server's own words. */
      readonly message: string;
      /** How long to wait: what the server asks for, or else 5. */
      readonly retryAfterSeconds: number;
    }
  /** The server is throttling requests, or a webhook has refused with 429. */
  | { readonly outcome: 'throttled'; readonly retryAfterSeconds: number; readonly message?: string }
  /**
   * More than one budget covers the pod: the server evicts none of those, until a user changes
   * the budgets.
   */
  | { readonly outcome: 'severalBudgets'; readonly message: string }
  /** The namespace is being deleted, and the pod with it. */
  | { readonly outcome: 'namespaceTerminating'; readonly retryAfterSeconds: number }
  /** No right to create pods/eviction, or a webhook has refused with 403. */
  | { readonly outcome: 'forbidden'; readonly message: string }
  /** Any other failure, such as a server error or a broken connection. */
  | {
      readonly outcome: 'failed';
      /** The client's error. */
      readonly error: KubeError;
      /** Whether a later attempt may succeed, as after a server error or a broken connection. */
      readonly mayRetry: boolean;
    };

const defaultRetrySeconds = 5;

/**
 * A budget may refuse with 403 too: too many of its evictions are unconfirmed (`checkAndDecrement`,
 * eviction.go).
 */
const budgetRefused = /^poddisruptionbudgets?\.policy "([^"]+)" is forbidden/;

const findBudgetName = (error: KubeError): string | undefined =>
  error.causes
    .filter(({ reason }) => reason === 'DisruptionBudget')
    .map(({ message }) => /^The disruption budget (\S+) /.exec(message ?? '')?.[1])
    .find((name) => name !== undefined) ?? budgetRefused.exec(error.message)?.[1];

const isAboutBudgets = (error: KubeError): boolean =>
  error.causes.some(({ reason }) => reason === 'DisruptionBudget') ||
  error.message.includes('disruption budget') ||
  budgetRefused.test(error.message);

/** Converts the error of a failed eviction to an outcome. `evictPod` does this for you. */
export const evictionOutcomeOf = (error: KubeError): EvictionOutcome => {
  const retryAfterSeconds = error.retryAfterSeconds ?? defaultRetrySeconds;
  const { code, message, causes } = error;
  if (code === 404 && !message.includes('denied the request')) {
    return { outcome: 'gone', ...(!message.includes('" not found') && { message }) };
  }
  if (code === 409 && /UID in (the )?precondition/.test(message)) return { outcome: 'replaced' };
  if ((code === 429 || code === 403) && isAboutBudgets(error)) {
    return { outcome: 'blocked', budget: findBudgetName(error), message, retryAfterSeconds };
  }
  if (code === 429) return { outcome: 'throttled', message, retryAfterSeconds };
  if (code === 500 && message.includes('more than one PodDisruptionBudget')) {
    return { outcome: 'severalBudgets', message };
  }
  if (code === 403) {
    return causes.some(({ reason }) => reason === 'NamespaceTerminating')
      ? { outcome: 'namespaceTerminating', retryAfterSeconds }
      : { outcome: 'forbidden', message };
  }
  return {
    outcome: 'failed',
    error,
    mayRetry: code === 0 || code === 401 || code === 409 || code >= 500,
  };
};

/**
 * Requests one eviction and returns the outcome. It never retries or falls back to deletion.
 * Rejects only with errors that do not come from the client.
 *
 * @example
 * const result = await evictPod(client, { namespace: 'shop', name: 'cart-0', uid });
 * if (result.outcome === 'blocked') log.info({ budget: result.budget }, 'Budget blocked eviction');
 */
export const evictPod = async (
  client: Pick<KubeClient, 'evict'>,
  { namespace, name, uid }: PodToEvict,
  options: Omit<EvictOptions, 'uid'> = {},
): Promise<EvictionOutcome> => {
  try {
    await client.evict({ namespace, name }, { ...options, uid });
    return { outcome: 'accepted' };
  } catch (error) {
    if (!isKubeError(error)) throw error;
    return evictionOutcomeOf(error);
  }
};
