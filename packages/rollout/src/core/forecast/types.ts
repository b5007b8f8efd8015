// The result of a forecast, as the package exports it.
import type { Blocker } from '../../objects/blocker.js';
import type { Interval } from '../../objects/time.js';
import type { PoolWarning } from '../status/warnings.js';

/** What a simulation expects for one node. */
export interface NodeForecast {
  readonly name: string;
  /** Empty if the node has no zone label. */
  readonly zone: string;
  /**
   * `done`: needs no update. `updated`: will be updated. `failed`: has already failed. `left`: will
   * not be updated.
   */
  readonly outcome: 'done' | 'updated' | 'failed' | 'left';
  /** Why it failed or is left. */
  readonly reason?: string;
  /** The same reason as a blocker, with its code, cause and help. */
  readonly blocker?: Blocker;
  readonly isCanary: boolean;
  /**
   * Empty unless the outcome is `updated`. For a node that is already being updated, the first
   * phase begins in the past.
   */
  readonly phases: readonly (Interval & { readonly phase: 'Draining' | 'Updating' })[];
}

/** Nodes that start together. */
export interface Wave {
  /** Minutes after the start of the simulation. */
  readonly afterMinutes: number;
  readonly nodes: readonly string[];
}

/** The order in which nodes would be updated, without times. */
export interface Rollout {
  readonly waves: readonly Wave[];
  /** Whether every node ends up updated. */
  readonly isComplete: boolean;
  /** Nodes that would not be updated. */
  readonly left: readonly string[];
}

/** The time that a rollout loses to PodDisruptionBudgets, and to pods that nodes wait for. */
export interface RolloutDelay {
  /** How much sooner the rollout would end without all of them. */
  readonly minutes: number;
  /** The one that adds most time by itself. Absent if they cost time only together. */
  readonly costliest?: {
    readonly kind: 'PodDisruptionBudget' | 'Pod';
    /** As `namespace/name`. */
    readonly name: string;
    readonly minutes: number;
  };
}

/** A simulated rollout with its times. */
export interface RolloutForecast extends Rollout {
  /** Start of the simulation, RFC 3339. */
  readonly now: string;
  /** When the last node that gets updated will be back, RFC 3339. Absent if none gets updated. */
  readonly endsAt?: string;
  /** Maximum number of nodes that are unavailable at the same time. */
  readonly limit: number;
  /** The time for one node that the simulation used. */
  readonly minutesPerNode: number;
  readonly nodes: readonly NodeForecast[];
  /** Present only with the option `explainsDelay`, and only if there is a delay. */
  readonly delay?: RolloutDelay;
  /** Nodes that fit no window. Absent if there are none. */
  readonly warnings?: readonly PoolWarning[];
  /** When canaries are updated and soak, the rollout pauses between waves, and windows are open. */
  readonly bands: readonly (Interval & { readonly kind: 'canary' | 'soak' | 'pause' | 'window' })[];
}
