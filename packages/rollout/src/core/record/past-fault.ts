// A fault of an updated node, as the record remembers it after the node has recovered.
import { flag, moment, object, text } from '@gardener-inplace/node-state/internal';

/**
 * A fault that an updated node has had. It is kept after its end, because nothing shows what ended
 * it: a user may have repaired that one host, or taken the version off it.
 *
 * `node` and `subject` say what the entry is about:
 *
 * - Both: one thing on one node, such as a GPU that it lost or a workload that failed there.
 * - Only `node`: the node as a whole, for example because it was down.
 * - Only `subject`: a workload that has failed only briefly, or whose stop has lapsed.
 * - Neither: all nodes. One such entry replaces the others if they do not fit into the record.
 *
 * `observe/past-faults.ts` writes the entry. It replaces the entry if the fault is seen again after
 * `isAnswered` was set, or after another update of the node. No field is removed otherwise.
 */
export interface PastFault {
  /** The node that had the fault. */
  readonly node?: string | undefined;
  /** The workload, device, taint or condition, by the name that `mayChange` takes. */
  readonly subject?: string | undefined;
  /** When it was first seen, RFC 3339. It is no earlier than the end of the node's update. */
  readonly seenAt: string;
  /**
   * The fault needs no new canary any more. Until then, the next node is updated alone, to test the
   * version again.
   *
   * `proof/canaries.ts` sets this when that node is past its own trial and replaces the canaries.
   * If no soak can follow, it does so when that node is done. It is also set for a brief failure,
   * for a fault on a node that a user has accepted, and after a new target in a recurring pool.
   */
  readonly isAnswered?: boolean | undefined;
}

export const pastFaultShape = object(
  { node: text, subject: text, seenAt: moment, isAnswered: flag },
  ['seenAt'],
);

export const faultsAwaitingCanary = (faults: readonly PastFault[] = []): readonly PastFault[] =>
  faults.filter(({ isAnswered }) => isAnswered !== true);

export const markFaultsAnswered = (
  faults: readonly PastFault[] | undefined,
): readonly PastFault[] | undefined => faults?.map((fault) => ({ ...fault, isAnswered: true }));

/** Whether the entry stands for all nodes. It replaces the faults when there are too many. */
export const isAboutAll = ({ node, subject }: PastFault): boolean =>
  node === undefined && subject === undefined;
