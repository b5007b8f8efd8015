// The track of a node: what the record knows about it from the moment at which it gets a slot. A
// track outlives the Node, so that a node which disappears during its update is noticed.
import { amount, flag, list, map, object, text } from '@gardener-inplace/node-state/internal';
import { enumShape, recent } from './shapes.js';

const trackStates = [
  'updating',
  'worse',
  'back',
  'unhealthy',
  'lost',
  'lost-later',
  'waiting',
] as const;

/**
 * `observe/tracks.ts` creates a track, and `observe/follow-node.ts` brings its fields up to date in
 * every plan, except while the node is set aside for a repair. `observe/unreleased-slots.ts` marks
 * it as `worse`, and `observe/rollout-change.ts` as `waiting` for a new target. A field stays for
 * as long as the track, unless it says otherwise.
 */
export interface Track {
  readonly name: string;
  /** The UID of the Node that was last seen with this name. */
  readonly uid: string;
  /**
   * When the node got its slot, or when we began to track a node that we have not started. It is
   * set anew if the Node registers again during its update.
   */
  readonly startedAt: string;
  /**
   * How the node was last seen. The usual order is `updating`, perhaps `worse` while the node's own
   * pods start, and then `back`.
   *
   * - `updating`: its update is running or has failed.
   * - `worse`: it is updated, but is degraded compared with its baseline, or has not passed its
   *   checks yet.
   * - `back`: it is updated and Ready.
   * - `unhealthy`: it is updated, but is not Ready or is a failing canary. That is narrower than
   *   being in the progress's `ill`.
   * - `lost`: it has disappeared during its update.
   * - `lost-later`: it has disappeared afterwards.
   * - `waiting`: it needs another update, because the pool has a new target or the node is still
   *   degraded from an earlier update.
   */
  readonly state: (typeof trackStates)[number];
  /** Since when the node has been `worse` or lost. Removed when it is neither. */
  readonly since?: string | undefined;
  /**
   * The node counts as failed. In the state `updating`, its update has failed. In `worse`, `lost`
   * and `lost-later`, that may also be because the state has lasted too long. No other state has
   * this field. Removed when the node recovers, and by a new target unless the Node is gone.
   */
  readonly hasFailed?: boolean | undefined;
  /**
   * It has failed only because of a check. Removed with `hasFailed`, and when the node is degraded
   * or its update fails.
   */
  readonly hasFailedCheck?: boolean | undefined;
  /** It is a control plane node. This is stored because it still matters when the Node is gone. */
  readonly isControlPlane?: boolean | undefined;
  /**
   * How far the node had come in its wait for pods when it got its slot. Its drain continues that
   * wait. Written by `gates/stages-pods.ts`, and absent if the node had not waited.
   */
  readonly podWait?: PodWait | undefined;
  /**
   * Absent if the update was first seen after its drain. Removed when another pool updates the
   * node.
   */
  readonly baseline?: Baseline | undefined;
}

/** Since when a node has waited for its pods. */
export interface PodWait {
  /** When it was closed to new pods, which began the timeout of its jobs. */
  readonly jobsSince?: string | undefined;
  /** When the timeout of the pool's services began. */
  readonly servicesSince?: string | undefined;
  /** A user has selected this node of a Shoot, so it waits for no pod. */
  readonly isWaived?: boolean | undefined;
}

/** A track as it is stored. */
export interface StoredTrack extends Omit<Track, 'baseline'> {
  /** An index into the progress's `baselines`. */
  readonly baseline?: number | undefined;
}

/**
 * What a node was like before its update. `observe/baseline.ts` writes it once. A node that is
 * still tracked keeps it for its next update.
 */
export interface Baseline {
  /** Absent if the policy has turned the comparison off. */
  readonly node?: {
    /** The allocatable devices and huge pages. */
    readonly devices: Readonly<Record<string, string>>;
    /** The taints that keep pods off, as `key:effect`. */
    readonly taints: readonly string[];
    /** Whether each condition was true. */
    readonly conditions: Readonly<Record<string, boolean>>;
    /** The number of DRA devices, by driver. */
    readonly drivers?: Readonly<Record<string, number>> | undefined;
    /** How many of those had no taint that prevents allocation. A baseline may lack this. */
    readonly untainted?: Readonly<Record<string, number>> | undefined;
  };
  /** The static pods and DaemonSets whose pod was not ready, as `namespace/name`. */
  readonly unready: readonly string[];
}

/** The two fields of the progress that hold the tracks. */
interface PackedTracks {
  readonly tracked?: readonly StoredTrack[] | undefined;
  readonly baselines?: readonly Baseline[] | undefined;
}

/** Returns the stored tracks, each with its baseline. */
export function unpackTracks({ tracked = [], baselines = [] }: PackedTracks): readonly Track[] {
  return tracked.map((track) => ({
    ...track,
    baseline: track.baseline === undefined ? undefined : baselines[track.baseline],
  }));
}

/** The inverse of `unpackTracks`. Equal tracks give equal JSON, so that they cause no write. */
export function packTracks(tracks: readonly Track[]): PackedTracks {
  const table: BaselineTable = { baselines: [], indexByText: new Map() };
  const tracked = tracks
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((track) => packTrack(track, table));

  return {
    tracked: tracked.length > 0 ? tracked : undefined,
    baselines: table.baselines.length > 0 ? table.baselines : undefined,
  };
}

interface BaselineTable {
  readonly baselines: Baseline[];
  readonly indexByText: Map<string, number>;
}

/** Puts the fields in a fixed order, and leaves out the flags that are false. */
function packTrack(track: Track, table: BaselineTable): StoredTrack {
  const { name, uid, startedAt, state, since, isControlPlane, podWait, baseline } = track;
  return {
    name,
    uid,
    startedAt,
    state,
    since,
    hasFailed: track.hasFailed ? true : undefined,
    hasFailedCheck: track.hasFailed && track.hasFailedCheck ? true : undefined,
    ...(isControlPlane && { isControlPlane }),
    ...(podWait && { podWait }),
    baseline: baseline === undefined ? undefined : indexBaseline(baseline, table),
  };
}

/** Returns the index of a baseline. It is added to the table unless an equal one is there. */
function indexBaseline(baseline: Baseline, { baselines, indexByText }: BaselineTable): number {
  // Tracks that were unpacked share their baselines, so most need not be serialized.
  if (baselines.includes(baseline)) return baselines.indexOf(baseline);

  const serialized = JSON.stringify(baseline);
  const known = indexByText.get(serialized);
  if (known !== undefined) return known;

  const index = baselines.length;
  baselines.push(baseline);
  indexByText.set(serialized, index);
  return index;
}

export const trackShape = object(
  {
    name: text,
    uid: text,
    startedAt: recent,
    state: enumShape(...trackStates),
    since: recent,
    hasFailed: flag,
    hasFailedCheck: flag,
    isControlPlane: flag,
    podWait: object({ jobsSince: recent, servicesSince: recent, isWaived: flag }),
    baseline: amount,
  },
  ['name', 'uid', 'startedAt', 'state'],
);

export const baselineShape = object(
  {
    node: object(
      {
        devices: map(text),
        taints: list(text),
        conditions: map(flag),
        drivers: map(amount),
        untainted: map(amount),
      },
      ['devices', 'taints', 'conditions'],
    ),
    unready: list(text),
  },
  ['unready'],
);
