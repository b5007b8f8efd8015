// What the table in keys.ts says about each key.
import type { Value } from './values.js';

/**
 * What applies a policy: `planPool` (`machines`), `planConductor` (`manual`), or `planNodes`
 * (`nodes`). `by-hand` is a pool of the first or the last whose nodes users select.
 */
export type DriverName = 'machines' | 'manual' | 'nodes' | 'by-hand';

/** One row of the table. */
export interface KeyRow {
  readonly value: Value;
  readonly help: string;
  /** The value that applies if the key is absent. */
  readonly default?: string | number | boolean;
  /**
   * The default in words, where no value always means the same as leaving the key out. The manual
   * prints it in place of `default`.
   */
  readonly otherwise?: string;
  /** The drivers that cannot honour the key, each with the reason. All others read it. */
  readonly ignoredBy?: Readonly<Partial<Record<DriverName, string>>>;
  /**
   * The lowest level of agent whose node may start in an InPlacePool that sets the key. Default: 1,
   * which discards a whole policy with a key that it does not know. So a new key needs 2, which
   * reads only its own keys, or a new level if the agent has to obey it.
   */
  readonly agentLevel?: number;
  /** What to use instead. */
  readonly deprecated?: string;
  /**
   * `resolvePolicy` fills in the default. Not for new keys: one more required field in
   * `ResolvedPolicy` would break callers.
   */
  readonly isResolved?: true;
  /**
   * The duration that this key states in milliseconds. It shares that key's default and drivers.
   */
  readonly millisecondsOf?: string;
}
