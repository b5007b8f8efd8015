// An informer for a resource that the loop can do without. Older installations lack the permission
// to read such a resource, and older clusters may lack the resource itself.
import {
  type Clock,
  createInformer,
  type Informer,
  type InformerHealth,
  isKubeError,
  type KubeClient,
  type KubeError,
  type KubeObject,
  type ListOptions,
  type ListResult,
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
  readonly onHandlerError: (error: unknown) => void;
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

/** Whether the server refuses to list the resource. */
type RefusalState =
  | 'none'
  /** A request was refused, and an access review is under way. */
  | 'confirming'
  /** Confirmed: the permission is missing. */
  | 'forbidden'
  /** Confirmed: the cluster does not have the resource. */
  | 'absent';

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
  optional: OptionalResource<T>,
  options: OptionalInformerOptions,
): OptionalInformer<T> {
  const watch = new OptionalWatch(target, optional, options);
  return {
    ...watch.informer,
    start: (signal) => watch.start(signal),
    synced: watch.synced,
    hasSynced: () => watch.recheckRefusal() || watch.informer.hasSynced(),
    isReadable: () => !watch.recheckRefusal() && watch.informer.hasSynced(),
    health: () => watch.health(),
  };
}

/** Runs an ordinary informer, and keeps track of whether the server refuses it. */
class OptionalWatch<T extends KubeObject> {
  readonly informer: Informer<T>;
  /** Resolves with the first list, or with the first confirmed refusal. */
  readonly synced: Promise<boolean>;
  private resolveSynced: ((hasSynced: boolean) => void) | undefined;
  private refusal: RefusalState = 'none';
  private stopSignal: AbortSignal | undefined;
  /** On the monotonic clock. Infinity while the informer waits for `serving`. */
  private startedAt = Infinity;

  constructor(
    private readonly target: KubeClient,
    private readonly optional: OptionalResource<T>,
    private readonly options: OptionalInformerOptions,
  ) {
    const list: KubeClient['list'] = (_, request) => this.list(request);
    this.informer = createInformer<T>({ ...target, list }, optional.resource, {
      transform: optional.transform,
      indexers: { node: optional.nodesOf },
      onFailure: (error) => this.handleFailure(error),
      onHandlerError: options.onHandlerError,
    });
    const syncedByRefusal = new Promise<boolean>((resolve) => {
      this.resolveSynced = resolve;
    });
    this.synced = Promise.race([this.informer.synced, syncedByRefusal]);
  }

  async start(signal: AbortSignal): Promise<void> {
    this.stopSignal = signal;
    await this.options.serving;
    this.startedAt = this.options.clock.monotonic();
    await this.informer.start(signal);
  }

  /** Forgets a confirmed refusal if the informer works again. Returns whether one still holds. */
  recheckRefusal(): boolean {
    if (this.refusal === 'none' || this.refusal === 'confirming') return false;

    const isWorking = this.informer.hasSynced() && this.informer.health().consecutiveFailures === 0;
    if (isWorking) this.refusal = 'none';
    return !isWorking;
  }

  health(): InformerHealth {
    // The time spent waiting for `serving` does not count as a stall.
    const stalledMilliseconds = Math.max(0, this.options.clock.monotonic() - this.startedAt);
    return {
      ...(!this.informer.hasSynced() && { stalledMilliseconds }),
      ...this.informer.health(),
      ...(this.recheckRefusal() && { hasSynced: true, refusedMilliseconds: 0 }),
    };
  }

  private async list<Item extends KubeObject>(request?: ListOptions): Promise<ListResult<Item>> {
    const isFirstPage = request?.continue === undefined;
    if (this.refusal === 'absent' && isFirstPage) {
      await sleep(this.options.clock, absentResourceRetryMilliseconds, this.stopSignal);
    }
    return this.target.list(this.optional.resource, request);
  }

  private handleFailure(error: unknown): void {
    if (!isForbiddenOrNotFound(error)) {
      this.options.onFailure(error);
      return;
    }
    if (!this.recheckRefusal() && this.refusal !== 'confirming') void this.confirmRefusal(error);
  }

  private async confirmRefusal(refusal: KubeError): Promise<void> {
    this.refusal = 'confirming';
    try {
      const isAllowed = await canList(this.target, this.optional.resource, this.stopSignal);
      if (!isAllowed) this.continueWithoutResource(refusal);
    } catch (error) {
      if (!this.stopSignal?.aborted) this.options.onFailure(error);
    } finally {
      if (this.refusal === 'confirming') this.refusal = 'none';
    }
  }

  private continueWithoutResource(refusal: KubeError): void {
    const { resource, loss } = this.optional;
    const isForbidden = refusal.code === 403;
    if (isForbidden && !this.informer.hasSynced()) {
      this.options.onRefused(`${resource.kind}s`, loss, refusal);
    }
    this.refusal = isForbidden ? 'forbidden' : 'absent';
    this.resolveSynced?.(true);
  }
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
