// The annotation in which a drain stores its progress on the node. The next process and programs
// that only read need it, because they do not see the eviction responses.
import { marks, type Node } from '@gardener-inplace/api';
import { parseJson } from '@gardener-inplace/api/internal';
import { amount, flag, list, moment, object, text } from '../objects/shape.js';

/** The content of the annotation `drain`. All times are in RFC 3339. */
export interface DrainNote {
  /** When the drain began. It identifies the drain that the note is about. */
  readonly since?: string | undefined;
  /** The fewest steps that were left so far. A pod takes two: its eviction and its termination. */
  readonly steps?: number | undefined;
  /** When `steps` reached its value. */
  readonly at?: string | undefined;
  /** When evictions were last known to be attempted. Kept only if the drain may end by force. */
  readonly askedAt?: string | undefined;
  /** The periods before `askedAt` in which no evictions were attempted, oldest first. */
  readonly gaps?: readonly { readonly from: string; readonly to: string }[] | undefined;
  /** A refused eviction, with the response that it got. */
  readonly refusal?:
    | { readonly pod: string; readonly outcome: string; readonly detail: string }
    | undefined;
  /**
   * The budgets that could not let all their pods go. After the first eviction, nothing else shows
   * that.
   */
  readonly deadlocks?: readonly string[] | undefined;
  /**
   * Set when a conductor selects the node, which hands it over to Gardener. It holds the marks of
   * earlier updates that the node had at that time.
   */
  readonly handedOver?: {
    readonly reasonSince?: string | undefined;
    readonly lastUpdate?: string | undefined;
  };
  /** What kept a pod on the node, if the drain was canceled. */
  readonly obstacle?: Obstacle | undefined;
}

/** What kept a pod on a node that was given back. */
export interface Obstacle {
  /** The pod, as `namespace/name`. */
  readonly pod: string;
  /** The disruption budget that refused its eviction. */
  readonly budget?: string | undefined;
  /** The UID of the pod's controller, if something other than a budget refused the eviction. */
  readonly workload?: string | undefined;
  /**
   * The budget became exhausted during the drain, so it may allow evictions again only because the
   * node was given back.
   */
  readonly isSelfMade?: boolean | undefined;
  /** Set if evicted pods found no node. */
  readonly room?: CapacitySummary | undefined;
}

/**
 * A summary of the cluster that shows whether it may have gained free capacity: the number of nodes
 * that take pods, the number of pods on the pool's other nodes, and a hash of the other relevant
 * facts.
 */
export type CapacitySummary = Readonly<Record<'nodes' | 'pods' | 'hash', number>>;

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
 * Reads the node's drain note. The result is empty if the note is missing or malformed.
 *
 * @param since the start of a drain. If it is passed, a note about another drain is ignored too.
 */
export function drainNoteOf({ metadata }: Node, since?: string): DrainNote {
  const annotation = metadata?.annotations?.[marks.drain];
  if (annotation === undefined) return {};

  const value = parseJson(annotation);
  if (!noteShape.fits(value)) return {};

  const note = value as DrainNote;
  return since === undefined || note.since === since ? note : {};
}

/**
 * Whether an eviction response is a denial by a webhook or an admission policy. A denial may come
 * with any status code.
 */
export const isAdmissionDenial = (message: string): boolean =>
  /denied (the )?request/.test(message);

/** A conductor owns its cordon under the name of its Lease, which begins with this prefix. */
export const conductorPrefix = 'inplace-conductor-';

/** The owner of the cordons with which a user keeps a failing application on old nodes. */
export const wayBackOwner = 'way-back';
