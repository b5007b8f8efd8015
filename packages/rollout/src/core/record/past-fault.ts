// A fault of an updated node, as the record remembers it after the node has recovered.
import { flag, moment, object, text } from '@gardener-inplace/node-state/internal';

/**
 * A fault that an updated node has had. It is kept after its end, because nothing shows what ended
 * it: a user may have repaired that one host, or taken the version off it.
 *
 * `observe/past-faults.ts` writes the entry. It replaces the entry if the fault is seen again after
 * `isAnswered` was set, or after another update of the node. No field is removed otherwise.
 */
export interface PastFault {
  /**
   * The node that had the fault. Absent if a workload has failed too briefly to make a node
   * unhealthy, if its stop has lapsed, or if the entry is about all nodes.
   */
  readonly node?: string | undefined;
  /**
   * The workload, device, taint or condition, by the name that `mayChange` takes. Absent if the
   * entry is about the node as a whole, or about all nodes.
   */
  readonly subject?: string | undefined;
  /** When it was first seen, RFC 3339. It is no earlier than the end of the node's update. */
  readonly seenAt: string;
  /**
   * The fault needs no new canary any more: no further node has to be updated alone because of it.
   * That holds for a brief failure, on an accepted node, and after a new target in a recurring
   * pool. `proof/canaries.ts` sets it when the next canary is past its own trial and replaces the
   * canaries. If no soak can follow, it does so when that node is done.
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
