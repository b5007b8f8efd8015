// An informer for a resource that the loop can do without. Older installations lack the permission
// to read such a resource, and older clusters may lack the resource itself.
import {
  type Clock,
  createInformer,
  type Informer,
  isKubeError,
  type KubeClient,
  type KubeError,
  type KubeObject,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { missingAccess, sleep } from '@gardener-inplace/kube-runtime/internal';

export interface OptionalInformer<T extends KubeObject> extends Informer<T> {
  /** Returns whether the cache is really filled. `hasSynced` is also true after a refusal. */
  isReadable(): boolean;
}

/** Reports once that an optional resource may not be listed, and what is lost without it. */
export type OnRefused = (what: string, loss: string, error: unknown) => void;

export interface OptionalInformerOptions {
  /**
   * Resolves once the API server has answered another list. The informer waits for that, because a
   * server that has just started refuses everything until it has loaded its roles.
   */
  readonly serving: Promise<boolean>;
  readonly clock: Clock;
  readonly onFailure: (error: unknown) => void;
  readonly onRefused: OnRefused;
}

/** A resource, and how to cache it. */
export interface OptionalResource<T extends KubeObject> {
  readonly resource: Resource;
  /** Reduces an object to the fields that the cache keeps. */
  readonly transform: (object: T) => T;
  /** Returns the object's keys in the index `node`. */
  readonly nodesOf: (object: T) => readonly string[];
  /** What is lost without the resource, for `onRefused`. */
  readonly loss: string;
}

/** An access review that is itself refused for this long is not refused because of a restart. */
const accessReviewTimeoutMilliseconds = 60_000;
/** A resource that the cluster lacks comes only with an upgrade, so it is rarely listed again. */
const absentResourceRetryMilliseconds = 5 * 60_000;

/**
 * Creates an informer that counts as synced and healthy while the server refuses it. It keeps
 * trying, and fills its cache once it can. A restarting server refuses requests too, so a refusal
 * counts only once it is confirmed.
 */
export function createOptionalInformer<T extends KubeObject>(
  target: KubeClient,
  { resource, transform, nodesOf, loss }: OptionalResource<T>,
  { serving, clock, onFailure, onRefused }: OptionalInformerOptions,
): OptionalInformer<T> {
  let confirmedRefusal: KubeError | undefined;
  let isConfirming = false;
  let stopSignal: AbortSignal | undefined;
  let startedAt = Infinity;
  let resolveAsSynced = (): void => undefined;
  const syncedByRefusal = new Promise<boolean>((resolve) => {
    resolveAsSynced = () => resolve(true);
  });

  const list: KubeClient['list'] = async (_, request) => {
    const isFirstPage = request?.continue === undefined;
    if (confirmedRefusal?.code === 404 && isFirstPage) {
      await sleep(clock, absentResourceRetryMilliseconds, stopSignal);
    }
    return target.list(resource, request);
  };
  const informer = createInformer<T>({ ...target, list }, resource, {
    transform,
    indexers: { node: nodesOf },
    onFailure: handleFailure,
  });

  function handleFailure(error: unknown): void {
    if (!isForbiddenOrNotFound(error)) {
      onFailure(error);
      return;
    }
    if (!isRefused() && !isConfirming) void confirmRefusal(error);
  }

  async function confirmRefusal(refusal: KubeError): Promise<void> {
    isConfirming = true;
    try {
      if (await canList(target, resource, stopSignal)) return;

      if (!informer.hasSynced() && refusal.code === 403) {
        onRefused(`${resource.kind}s`, loss, refusal);
      }
      confirmedRefusal = refusal;
      resolveAsSynced();
    } catch (error) {
      if (!stopSignal?.aborted) onFailure(error);
    } finally {
      isConfirming = false;
    }
  }

  /** Returns whether a confirmed refusal still holds. Forgets it once the informer works again. */
  function isRefused(): boolean {
    const isWorking = informer.hasSynced() && informer.health().consecutiveFailures === 0;
    if (isWorking) confirmedRefusal = undefined;
    return confirmedRefusal !== undefined;
  }

  return {
    ...informer,
    async start(signal) {
      stopSignal = signal;
      await serving;
      startedAt = clock.monotonic();
      await informer.start(signal);
    },
    synced: Promise.race([informer.synced, syncedByRefusal]),
    hasSynced: () => isRefused() || informer.hasSynced(),
    isReadable: () => !isRefused() && informer.hasSynced(),
    health: () => ({
      // The time spent waiting for `serving` does not count as a stall.
      ...(!informer.hasSynced() && {
        stalledMilliseconds: Math.max(0, clock.monotonic() - startedAt),
      }),
      ...informer.health(),
      ...(isRefused() && { hasSynced: true, refusedMilliseconds: 0 }),
    }),
  };
}

/**
 * Checks with an access review, and then with a request, whether the resource can be listed. A
 * server that allows the review has loaded its roles, so a later refusal is not due to a restart.
 */
async function canList(
  target: KubeClient,
  resource: Resource,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  const rules = [
    { apiGroups: [resource.group], resources: [resource.plural], verbs: ['list', 'watch'] },
  ];
  try {
    const missing = await missingAccess(target, rules, {
      patienceMilliseconds: accessReviewTimeoutMilliseconds,
      signal,
    });
    if (missing.length > 0) return false;

    await target.list(resource, { limit: 1, signal });
    return true;
  } catch (error) {
    if (isForbiddenOrNotFound(error)) return false;
    throw error;
  }
}

export function isForbiddenOrNotFound(error: unknown): error is KubeError {
  return isKubeError(error) && (error.code === 403 || error.code === 404);
}
