// The types of a timeline, which shows the past or expected rollout of one pool.
import type { Interval } from '../objects/time.js';
import type { RolloutForecast } from '../core/forecast/types.js';
import type { PoolVersions } from '../core/status/versions.js';

/**
 * A part of a node's update. `Away` covers the drain and the update together, if the
 * time between them is unknown.
 */
export interface TimelinePhase extends Interval {
  readonly phase: 'Draining' | 'Ready' | 'Updating' | 'Away' | 'Succeeded' | 'Failed';
}

/** One row of a timeline. */
export interface TimelineNode {
  readonly name: string;
  /** Empty if the node has no zone label. */
  readonly zone: string;
  /**
   * In order, without overlap. A phase whose length is unknown starts and ends at the same time.
   */
  readonly phases: readonly TimelinePhase[];
  readonly isCanary?: boolean | undefined;
  /** Why the update failed, even if a later attempt succeeded. */
  readonly failure?: string | undefined;
  /** What the node is waiting for, or why it has no phases. */
  readonly note?: string | undefined;
}

/** The past or expected rollout of one pool, ready to be drawn. Times are RFC 3339. */
export interface Timeline {
  readonly pool: string;
  readonly nodes: readonly TimelineNode[];
  readonly bands: RolloutForecast['bands'];
  /** Maximum number of nodes that may be unavailable at the same time, if known. */
  readonly limit?: number | undefined;
  /** From which versions to which the pool is updated, if known. */
  readonly versions?: PoolVersions | undefined;
  readonly now?: string | undefined;
  /** When the last node is expected back. */
  readonly endsAt?: string | undefined;
  /** IANA name of the time zone to show times in. Default: UTC. */
  readonly timeZone?: string | undefined;
  /** A summary for the reader. */
  readonly note?: string | undefined;
}
