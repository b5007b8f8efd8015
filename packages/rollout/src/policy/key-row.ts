// Defines the columns of the table of policy keys in keys.ts.
import type { Value } from './values.js';

/**
 * The planner that applies a policy: `machines` is `planPool`, `manual` is `planConductor`, and
 * `nodes` is `planNodes`. `by-hand` is a `machines` or `nodes` pool whose nodes users select.
 */
export type DriverName = 'machines' | 'manual' | 'nodes' | 'by-hand';

/** One row of the table. */
export interface KeyRow {
  readonly value: Value;
  readonly help: string;
  /** The value that applies if the key is absent. */
  readonly default?: string | number | boolean;
  /**
   * The default in words, for a key whose absence is not always the same as one of its values. The
   * manual prints it in place of `default`.
   */
  readonly otherwise?: string;
  /** The drivers that cannot honor the key, each with the reason. All others read it. */
  readonly ignoredBy?: Readonly<Partial<Record<DriverName, string>>>;
  /**
   * The level that a node's agent needs before the node may start in an InPlacePool that sets this
   * key. Default: 1. An agent of level 1 discards a whole policy that has a key it does not know,
   * while one of level 2 reads only its own keys. So a new key needs level 2, or a new level if the
   * agent has to obey it.
   */
  readonly agentLevel?: number;
  /** What to use instead. */
  readonly deprecated?: string;
  /**
   * Whether `resolvePolicy` fills in the default. Do not set this for a new key, because one more
   * required field in `ResolvedPolicy` would break callers.
   */
  readonly isResolved?: true;
  /**
   * The name of the duration that this key gives in milliseconds. The two keys share their default
   * and their drivers.
   */
  readonly millisecondsOf?: string;
}
