// A fault of an updated node, as the record remembers it after the node has recovered.
import { flag, moment, object, text } from '@gardener-inplace/node-state/internal';

/**
 * A fault that an updated node has had. It is kept after its end, because nothing shows what ended
 * it: a user may have repaired that one host, or taken the version off it.
 *
 * `observe/past-faults.ts` writes the entry. Its fields stay for as long as it does.
 */
export interface PastFault {
  /**
   * The node that had the fault. Absent if a workload has failed too briefly to make a node
   * unhealthy, or if its stop has lapsed.
   */
  readonly node?: string | undefined;
  /**
   * The workload, device, taint or condition, by the name that `mayChange` takes. Absent if it is
   * about the node as a whole.
   */
  readonly subject?: string | undefined;
  /** When it was first seen, RFC 3339. */
  readonly seenAt: string;
  /**
   * The fault needs no new canary any more: no further node has to be updated alone because of it.
   * `proof/canaries.ts` also sets this, once the next canary has passed.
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

/** Whether the entry stands for all nodes. It replaces the faults when the record is full. */
export const isAboutAll = ({ node, subject }: PastFault): boolean =>
  node === undefined && subject === undefined;
