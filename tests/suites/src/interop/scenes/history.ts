import { startRecording, type StoredChange } from '../../checks/recording.js';
import { marks, type Node, resources } from '@gardener-inplace/api';
import type { Clusters } from '../landscape/clusters.js';

/** Everything that was stored of nodes since it began, in order. */
export interface History {
  /** Goes on from here: what was before belongs to an earlier rollout. */
  mark(): void;
  /** How often something became true of a node since the mark, by node. */
  countOf(becomes: (before: Node, after: Node) => boolean): ReadonlyMap<string, number>;
  /** Whether the watch has reported everything that is stored now. */
  isCurrent(): Promise<boolean>;
  stop(): Promise<void>;
}

export async function followNodes({ target }: Clusters): Promise<History> {
  const stopping = new AbortController();
  const recording = await startRecording(target.client, [resources.nodes], stopping.signal);
  let from = 0;
  const nodes = (): readonly StoredChange[] => recording.changes();
  return {
    mark: () => {
      from = nodes().at(-1)?.revision ?? 0;
    },
    countOf: (becomes) => {
      const last = new Map<string, Node>();
      const counts = new Map<string, number>();
      for (const { type, object, revision } of nodes()) {
        const name = object.metadata?.name ?? '';
        const before = last.get(name);
        if (
          before !== undefined &&
          type === 'MODIFIED' &&
          revision > from &&
          becomes(before, object as Node)
        ) {
          counts.set(name, (counts.get(name) ?? 0) + 1);
        }
        last.set(name, object as Node);
      }
      return counts;
    },
    isCurrent: async () => (await recording.settled()) !== undefined,
    stop: async () => {
      stopping.abort();
      await recording.ended.catch(() => undefined);
    },
  };
}

const reasonOf = ({ status }: Node): string | undefined =>
  status?.conditions?.find(({ type }) => type === marks.inPlaceCondition)?.reason;

/** Somebody closed the node to drain it. */
export const isCordoned = (before: Node, after: Node): boolean =>
  before.spec?.unschedulable !== true && after.spec?.unschedulable === true;
/** The agent was told to begin. */
export const isOrdered = (before: Node, after: Node): boolean =>
  reasonOf(before) !== 'ReadyForUpdate' && reasonOf(after) === 'ReadyForUpdate';
/** The agent reported that it did so. */
export const isReported = (before: Node, after: Node): boolean =>
  before.metadata?.labels?.[marks.updateResult] !== 'successful' &&
  after.metadata?.labels?.[marks.updateResult] === 'successful';
