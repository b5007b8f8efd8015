/** A recurring period in which nodes may be updated. */
export interface TimeWindow {
  /** Days on which it opens. Default: every day. */
  readonly days?: readonly ('Mon' | 'Tue' | 'Wed' | 'Thu' | 'Fri' | 'Sat' | 'Sun')[];
  /** Time of day, such as `22:00`. */
  readonly start: string;
  /** Time of day. It is on the next day unless it is later than `start`. */
  readonly end: string;
}

/** The part of a policy that says when a node may start. Durations are written as `90s`, `10m` or `1h30m`. */
export interface RolloutSchedule {
  /**
   * When nodes may be updated: up to 50 windows, or `shoot` for the Shoot's maintenance window. A node starts only if it is expected to
   * be back before the window closes. Default: always.
   */
  readonly window?: 'shoot' | TimeWindow | readonly TimeWindow[];
  /** IANA time zone of `window` and `excludedDays`. Default `UTC`. */
  readonly timeZone?: string;
  /** Up to 1000 days (`2026-12-24`) or inclusive ranges (`2026-12-24/2027-01-01`) on which no node is updated. Default: none. */
  readonly excludedDays?: readonly string[];
  /** Time assumed for one node until one has been measured. Changing it discards the measurements. Default `10m`. */
  readonly expectedNodeDuration?: string;
  /** Number of nodes that are updated before any other starts, at most 100. Default 0, or 1 with `soak`. */
  readonly canary?: number;
  /** How long the updated canaries must stay healthy before other nodes start. Default `0s`. */
  readonly soak?: string;
  /** Pause from the end of one wave to the start of the next. Default: none, a free slot is filled at once. */
  readonly pauseBetweenWaves?: string;
  /** No node starts while this many nodes have failed, at least 1. Default: no limit. */
  readonly stopAfterFailures?: number;
  /** Whether a wave starts only when the pods of the previous one are ready again and none is crash-looping. Default false. */
  readonly waitForPods?: boolean;
  /**
   * How long to wait for pods with a do-not-disturb mark once no other node can start. `0s` ignores the marks. Default `1h`. In
   * automatic pools, the marks of the cluster autoscaler and Karpenter count only if this is set.
   */
  readonly podHoldTimeout?: string;
  /**
   * Whether an updated node keeps its slot while it is worse than before: fewer devices or huge pages, a new taint or problem condition,
   * or a DaemonSet pod that is not ready. Default true.
   */
  readonly compareWithBaseline?: boolean;
  /** How long a node may be worse than before, or missing after its update, until it counts as failed. Default `30m`. */
  readonly recoveryTimeout?: string;
  /**
   * What may differ after an update: up to 100 names of resources, taint keys, condition types, or workloads as `namespace/name`. A name
   * that ends with `*` is a prefix. Default: none.
   */
  readonly mayChange?: readonly string[];
}
