import { flag, moment, object, text } from '@gardener-inplace/node-state/internal';

/**
 * A fault that an updated node has had. It is kept after its end, because nothing shows what ended
 * it: a user may have repaired that one host, or taken the version off it.
 */
export interface Harm {
  /**
   * Absent if a workload has failed too briefly to make a node unhealthy, or if its stop has
   * lapsed.
   */
  readonly node?: string | undefined;
  /**
   * The workload, device, taint or condition, by the name that `mayChange` takes. Absent if it is
   * about the node as a whole.
   */
  readonly subject?: string | undefined;
  /** When it was first seen, RFC 3339. */
  readonly seenAt: string;
  /** No further node has to go alone because of it. */
  readonly isAnswered?: boolean | undefined;
}

export const harmShape = object({ node: text, subject: text, seenAt: moment, isAnswered: flag }, [
  'seenAt',
]);

export const unanswered = (harms: readonly Harm[] = []): readonly Harm[] =>
  harms.filter(({ isAnswered }) => isAnswered !== true);

export const answered = (harms: readonly Harm[] | undefined): readonly Harm[] | undefined =>
  harms?.map((harm) => ({ ...harm, isAnswered: true }));

/** One such entry replaces all faults when the record cannot hold them. */
export const isAboutAll = ({ node, subject }: Harm): boolean =>
  node === undefined && subject === undefined;
