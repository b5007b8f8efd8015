// Defines the output of a plan: decisions, and the API requests that carry them out.
import type { Condition, Node } from '@gardener-inplace/api';
import type { PatchWrite } from '@gardener-inplace/node-state';
import { type Addressed, nodePatch } from '@gardener-inplace/node-state/internal';

/**
 * One API request. Send the writes of a decision in order. If one fails, drop the rest and plan
 * again; never resend it.
 */
export type Write =
  | (Addressed & { readonly verb: 'create'; readonly body: object })
  | PatchWrite
  | (Addressed & {
      readonly verb: 'delete';
      readonly uid: string;
      readonly resourceVersion?: string;
      readonly gracePeriodSeconds?: number;
      /** Says why the object is deleted. Write it to the status first, if permitted. */
      readonly condition?: Condition;
    })
  | (Addressed & { readonly verb: 'evict'; readonly uid: string })
  /** Read the object from the server, and continue only if its version is unchanged. */
  | (Addressed & { readonly verb: 'check-unchanged'; readonly resourceVersion: string })
  /** Read the object from the server, and continue only if none with this UID exists. */
  | (Addressed & { readonly verb: 'check-gone'; readonly uid: string })
  /**
   * List the node's pods from the server, and continue only if `podsToDrain` returns none for this
   * time and selector.
   */
  | (Addressed & {
      readonly verb: 'check-drained';
      readonly cordonedSince?: string;
      readonly podSelector?: string;
    });

/** The step of a rollout that a decision takes, such as `select` or `drain`. */
export type DecisionKind =
  | 'start'
  | 'size'
  | 'create-machine'
  | 'delete-surplus'
  | 'delete-set'
  | 'candidate'
  | 'select'
  | 'repair'
  | 'drain'
  | 'give-up'
  | 'mark-ready'
  | 'fail-overdue'
  | 'acknowledge'
  | 'move'
  | 'release'
  | 'rollback'
  | 'judge'
  | 'replace'
  | 'record'
  | 'configure'
  | 'status';

/** What to do now, and why. */
export interface Decision {
  /** The step that it takes, such as `select` or `drain`. */
  readonly kind: DecisionKind;
  /** The object it is about, as `kind/name`. */
  readonly subject: string;
  /** The reason in words, for a log or an Event. */
  readonly why: string;
  /** The requests to send, in order. `sendWrites` in `@gardener-inplace/controller` sends them. */
  readonly writes: readonly Write[];
  /**
   * Nodes whose health or pods the decision depends on. If they or their pods came from a cache,
   * read them from the server and plan again.
   */
  readonly reliesOn?: readonly string[];
}

/** Makes a decision, unless there is nothing to write. */
export const decide = (
  kind: Decision['kind'],
  subject: string,
  why: string,
  writes: Decision['writes'],
): Decision | undefined => (writes.length === 0 ? undefined : { kind, subject, why, writes });

/** Collects at most one decision per item. */
export function decideEach<T>(
  items: readonly T[],
  decideOn: (item: T) => Decision | undefined,
): readonly Decision[] {
  const decisions: Decision[] = [];
  for (const item of items) {
    const decision = decideOn(item);
    if (decision !== undefined) decisions.push(decision);
  }
  return decisions;
}

/** Returns a patch that sets or removes annotations. It fails if the node has changed meanwhile. */
export function annotateNode(
  node: Node,
  annotations: Readonly<Record<string, string | null>>,
): Write {
  const { resourceVersion } = node.metadata ?? {};
  return nodePatch(node, {
    subresource: undefined,
    body: { metadata: { ...(resourceVersion !== undefined && { resourceVersion }), annotations } },
  });
}
