// Defines the columns of the table of policy keys in keys.ts.
import type { Value } from './values.js';

/**
 * What applies a policy. Three names are planners, and `by-hand` is a mode of two of them. In
 * particular, a program selects the nodes under `manual`, and a user does under `by-hand`.
 */
export type DriverName =
  /** `planPool`, the planner for the nodes of MachineDeployments. */
  | 'machines'
  /** `planConductor`, with which `kubectl inplace roll` updates a Shoot's manual pool. */
  | 'manual'
  /** `planNodes`, the planner for nodes without Machines, such as those of an InPlacePool. */
  | 'nodes'
  /** `machines` or `nodes`, in a pool where the planner leaves the selection of nodes to users. */
  | 'by-hand';

/** One row of the table. */
export interface KeyRow {
  readonly value: Value;
  readonly help: string;
  /** The value that applies if the key is absent. */
  readonly default?: string | number | boolean;
  /**
   * The default in words, for a key whose absence is not always the same as one of its values. The
   * manual prints it in place of `default`. Give a new key one, so that the manual prints no value
   * to copy: setting the key, even to its default, makes older agents wait.
   */
  readonly otherwise?: string;
  /** The drivers that cannot honor the key, each with the reason. All others read it. */
  readonly ignoredBy?: Readonly<Partial<Record<DriverName, string>>>;
  /**
   * The level that a node's agent needs before the node may start in an InPlacePool that sets this
   * key. An agent reports its level, a number that says which features it has. Default: 1.
   *
   * An agent of level 1 discards a whole policy that has a key it does not know, while one of level
   * 2 reads only its own keys. So a new key needs level 2, or a new level if the agent has to obey
   * it. The agent's own level is `agentLevel` in node-update/src/pools/work.ts.
   */
  readonly agentLevel?: number;
  /** What to use instead. */
  readonly deprecated?: string;
  /** Whether `resolvePolicy` fills in the default. */
  readonly isResolved?: true;
  /**
   * Set if this key is another key in milliseconds. For example, the row `drainTimeoutMilliseconds`
   * has `millisecondsOf: 'drainTimeout'`, because 60000 there means the same as `drainTimeout: 1m`.
   * Such a row has no `default` or `ignoredBy`: those of the named key apply.
   */
  readonly millisecondsOf?: string;
}
