// The policy's checks and hooks: the call that a plan asks for, the answer that a later plan gets,
// and what the record keeps of both.
import { flag, list, object, text } from '@gardener-inplace/node-state/internal';
import type { Check } from '../../policy/values.js';
import { enumShape, recent } from './shapes.js';

/**
 * How the update of a node ended. `cancelled`: it never began, was canceled, or the node was set
 * aside or removed.
 */
type CallOutcome = 'updated' | 'failed' | 'cancelled';

/**
 * A check or hook whose answer a plan needs. Make the call, and pass its answer to later plans for
 * as long as they list it. Repeat a check, or a hook that failed, only after a plan that had the
 * last answer was stored. Never run two hooks of a pool at once. Answer a notification at once and
 * send it in the background: any answer ends it.
 */
export interface Call {
  /** The key of its answer. It changes when an earlier answer no longer counts. */
  readonly id: string;
  readonly kind: 'check' | 'hook';
  readonly name: string;
  readonly when: 'before' | 'after';
  readonly node: string;
  /** The version that the node is to run. A conductor does not know it. */
  readonly target?: string | undefined;
  /** The `kubernetesVersion` of an InPlacePool. */
  readonly kubernetesVersion?: string | undefined;
  /**
   * How many other nodes of the pool are unavailable because of their update, failed ones included.
   */
  readonly othersAway: number;
  /** Only for a hook after a node. */
  readonly outcome?: CallOutcome | undefined;
  /** Only for a notification that raises an alert: what was seen, and what to do. */
  readonly cause?: string | undefined;
  /** Its entry in the policy. */
  readonly action: Check;
  /** After this time the call has failed. */
  readonly timeoutMilliseconds: number;
}

/** How a call ended. */
export interface CallAnswer {
  /** False for an error or a timeout too. */
  readonly isOk: boolean;
  /**
   * A short phrase, such as `answered 503`. It is stored in the cluster, so it must not quote an
   * address or a response.
   */
  readonly detail: string;
  /**
   * When the call ended, RFC 3339. The answer to a check counts for 20 seconds plus the check's
   * timeout.
   */
  readonly at: string;
}

/**
 * The last result of a check, as the record stores it. `calls/checks.ts` replaces the entry when
 * the result changes.
 */
export interface CheckResult {
  readonly name: string;
  /** Whether the check runs before or after the update of a node. */
  readonly when: 'before' | 'after';
  /** Absent until the check has had a result. */
  readonly isOk?: boolean | undefined;
  /** Why it failed. Removed when it passes. */
  readonly detail?: string | undefined;
  /** The node for which it failed. Removed when it passes. */
  readonly node?: string | undefined;
  /** Since when it has passed or failed, RFC 3339. */
  readonly since?: string | undefined;
}

/**
 * What the hooks have to learn about a node, as the record stores it. `calls/hooks.ts` keeps the
 * entry from the first hook before the node's update until the last one after it.
 */
export interface HookedNode {
  readonly node: string;
  /** The target that the update began with. A conductor does not know it. */
  readonly target?: string | undefined;
  /** The node's latest event. `before`: its update is about to start, or is running. */
  readonly event: 'before' | CallOutcome;
  /** When that event became due, RFC 3339. */
  readonly since: string;
  /**
   * The hooks that have yet to succeed for that event, in order. Each is removed when it has, or
   * has left the policy. Any answer removes a notification.
   */
  readonly due: readonly string[];
  /**
   * Why the first of them failed last. Removed when that hook is no longer due, and with the next
   * event.
   */
  readonly failure?: string | undefined;
}

export const checkResultShape = object(
  {
    name: text,
    when: enumShape('before', 'after'),
    isOk: flag,
    detail: text,
    node: text,
    since: recent,
  },
  ['name', 'when'],
);

export const hookedNodeShape = object(
  {
    node: text,
    target: text,
    event: enumShape('before', 'updated', 'failed', 'cancelled'),
    since: recent,
    due: list(text),
    failure: text,
  },
  ['node', 'event', 'since', 'due'],
);
