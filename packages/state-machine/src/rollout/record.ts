import { formatProgress, type RolloutProgress } from './progress.js';

/** A slot held by a node. */
export interface Slot {
  readonly uid: string;
  /** Template hash that the node is to reach. */
  readonly target: string;
  /** RFC 3339. */
  readonly since: string;
}

/** How a finished update of this slot is remembered on its node. */
export const slotId = ({ target, since }: Slot): string => `${target}@${since}`;

/** The selected nodes of a pool. See "The pool record" in docs/architecture.md. */
export interface PoolRecord {
  readonly templateHash: string;
  /** By node name. */
  readonly selected: Readonly<Record<string, Slot>>;
  /** Canaries, soak and measured times. Present only while a rollout runs under a policy that needs them. */
  readonly progress?: RolloutProgress;
}

export const isSlot = (value: unknown): value is Slot => {
  if (typeof value !== 'object' || value === null) return false;
  const { uid, target, since } = value as Record<string, unknown>;
  return typeof uid === 'string' && typeof target === 'string' && typeof since === 'string';
};

/** Serializes a record. Equal records give equal strings. */
export const formatRecord = ({ templateHash, selected, progress }: PoolRecord): string =>
  JSON.stringify({
    templateHash,
    selected: Object.fromEntries(
      Object.entries(selected)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([node, { uid, target, since }]) => [node, { uid, target, since }]),
    ),
    progress: progress && (JSON.parse(formatProgress(progress)) as unknown),
  });
