// What a drain notes on its node, for the next process and for readers, which do not see the
// eviction responses.
import { marks, type Node } from '@gardener-inplace/api';
import { parseJson } from '@gardener-inplace/api/helpers';
import { amount, flag, list, moment, object, text } from '../objects/shape.js';

/** What kept a pod on a node that was given back. */
export interface Obstacle {
  /** `namespace/name`. */
  readonly pod: string;
  /** The disruption budget that refused it. */
  readonly budget?: string | undefined;
  /** Otherwise the UID of its controller, if something else refused it. */
  readonly workload?: string | undefined;
  /**
   * The budget became exhausted during the drain, so it may allow evictions again only because the
   * node was given back.
   */
  readonly isSelfMade?: boolean | undefined;
  /** Set if evicted pods found no node. */
  readonly room?: Room | undefined;
}

/**
 * A summary of the cluster that shows whether it may have gained free capacity: the number of nodes
 * that take pods, the number of pods on the pool's other nodes, and a hash of the other relevant
 * facts.
 */
export type Room = Readonly<Record<'nodes' | 'pods' | 'hash', number>>;

export interface DrainNote {
  /** The start of the drain that it is about. */
  readonly since?: string | undefined;
  /**
   * The least that was left to do so far, and since when. A pod takes two steps: its eviction and
   * its end.
   */
  readonly steps?: number | undefined;
  readonly at?: string | undefined;
  /**
   * When the pods were last known to be asked to leave. Kept only if the drain may end by force.
   */
  readonly askedAt?: string | undefined;
  /** The times before that in which they were not asked, oldest first. */
  readonly gaps?: readonly { readonly from: string; readonly to: string }[] | undefined;
  readonly refusal?:
    | { readonly pod: string; readonly outcome: string; readonly detail: string }
    | undefined;
  /**
   * The budgets that could not let all their pods go. After the first eviction, nothing else shows
   * that.
   */
  readonly deadlocks?: readonly string[] | undefined;
  /** The traces of earlier updates that the node had when a conductor selected it. */
  readonly handedOver?: {
    readonly reasonSince?: string | undefined;
    readonly lastUpdate?: string | undefined;
  };
  readonly obstacle?: Obstacle | undefined;
}

const room = object({ nodes: amount, pods: amount, hash: amount }, ['nodes', 'pods', 'hash']);
const noteShape = object({
  since: moment,
  steps: amount,
  at: moment,
  askedAt: moment,
  gaps: list(object({ from: moment, to: moment }, ['from', 'to'])),
  refusal: object({ pod: text, outcome: text, detail: text }, ['pod', 'outcome', 'detail']),
  deadlocks: list(text),
  handedOver: object({ reasonSince: text, lastUpdate: text }),
  obstacle: object({ pod: text, budget: text, workload: text, isSelfMade: flag, room }, ['pod']),
});

/**
 * Empty if the note is missing or damaged, or about another drain than the one that began at
 * `since`.
 */
export function drainNoteOf({ metadata }: Node, since?: string): DrainNote {
  const stored = metadata?.annotations?.[marks.drain];
  const value = stored === undefined ? undefined : parseJson(stored);
  const note = value !== undefined && noteShape.fits(value) ? (value as DrainNote) : {};
  return since === undefined || note.since === since ? note : {};
}

/**
 * Whether an eviction response is a denial by a webhook or an admission policy. A denial may come
 * with any status code.
 */
export const isDenial = (message: string): boolean => /denied (the )?request/.test(message);

/** A conductor owns its cordon under the name of its Lease. */
export const conductorPrefix = 'inplace-conductor-';

/** The owner of the cordons with which a user keeps a failing application on old nodes. */
export const wayBackOwner = 'way-back';
