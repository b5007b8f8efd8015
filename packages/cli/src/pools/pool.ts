// Defines the interface through which commands use a pool of any kind. The files in kinds/
// implement it, so only the code that loads pools has to tell the kinds apart.
import type { Node, ObjectMeta, Result } from '@gardener-inplace/api';
import type { Leader, NodeMarks, Phase } from '@gardener-inplace/node-state';
import type {
  ConductorSnapshot,
  Decision,
  ForecastPoolOptions,
  NodeReport,
  PoolForecast,
  PoolPolicy,
  PoolReport,
  SetAside,
  Timeline,
  Write,
} from '@gardener-inplace/rollout';
import type { drainPolicyForMachine, WaveLimit } from '@gardener-inplace/rollout/internal';
import type { Call, PoolKind } from '../command-line/command.js';
import type { Advice } from '../output/advice.js';

/**
 * A pool of any kind. An empty policy as an argument means that the user gave none. If a kind of
 * pool does not support an operation, the method throws a `Problem` that says why.
 */
export interface Pool {
  readonly name: string;
  /** Undefined if only the labels of its nodes show the pool. */
  readonly kind: PoolKind | undefined;
  /** The namespace of its machines or its Lease. Empty if it has neither. */
  readonly namespace: string;
  /** Whether nodes are selected automatically. Undefined if the objects do not show that. */
  readonly isAuto: boolean | undefined;
  /** Whether `roll` may keep a Lease for it. */
  readonly mayBeConducted: boolean;
  /**
   * Whether Gardener's machine-controller-manager selects the nodes by itself, and so ignores holds
   * and nodes that are set aside. Undefined if it does not.
   *
   * - `yes`: it does.
   * - `if-automatic`: it does if the pool is automatic, which the objects do not show.
   * - `if-in-charge`: it does if it is the active controller, which the objects do not show.
   */
  readonly gardenerSelects?: 'yes' | 'if-automatic' | 'if-in-charge' | undefined;
  /** Returns the user's policy, or else that of the pool. Empty if neither is known. */
  policy(userPolicy: PoolPolicy): PoolPolicy;
  members(): readonly PoolMember[];
  /** Returns notes about information that the command has to do without. */
  unknowns(call: Call): readonly string[];
  report(policy: PoolPolicy, now: string): PoolFigures;
  /** Returns the timeline of the pool's rollout. */
  history(policy: PoolPolicy, now: string): Timeline;
  forecast(call: Call, options: ForecastPoolOptions): PoolForecast;
  /**
   * Returns how many nodes may be away at once under this policy. Undefined if that is unknown.
   *
   * @param isConducted whether `roll` selects the nodes
   */
  waveLimit(policy: PoolPolicy, isConducted: boolean): WaveLimit | undefined;
  /** Returns what a controller would do now. Absent if the machines are not visible. */
  plan?(call: Call, policy: PoolPolicy, now: string): PoolPlan;
  /** Returns the objects to change for a pause. Absent if the machines are not visible. */
  pause?(): Pause;
  /** Returns the write that sets a node or workload aside. Without a decision, it undoes that. */
  setAside(
    name: string,
    decision: SetAside | undefined,
    options: Pick<ConductorSnapshot, 'lease'> & { readonly now: string },
  ): Result<Write | undefined>;
}

/** A policy, with what a node's Machine adds to it, if the node has one. */
export type DrainPolicy = ReturnType<typeof drainPolicyForMachine>;

export interface PoolMember {
  readonly name: string;
  readonly pool: Pool;
  readonly node: Node;
  readonly phase: Phase;
  readonly marks: NodeMarks;
  readonly isAuto: boolean | undefined;
  /** Whether the node has the target. Undefined if only its phase can show that. */
  readonly isUpdated?: boolean;
  /**
   * Whether Gardener's components drain the node, or would despite a hold. Undefined if only its
   * marks can show that.
   */
  readonly isDrainedByGardener?: boolean | undefined;
  /** The same, once a user has selected the node. */
  readonly wouldGardenerDrain?: boolean | undefined;
  /**
   * The target that a retry claims the node for. Undefined if Gardener's components drain the node,
   * because they use no claims.
   */
  readonly target: string | undefined;
  /**
   * Returns the policy as it applies to the node's drain. Undefined if it is unknown how that drain
   * ends.
   */
  drainPolicy(policy: PoolPolicy): DrainPolicy | undefined;
}

/** The state of a pool, whose messages already name the commands to run. */
export interface ReportedPool extends PoolFigures {
  readonly namespace: string;
  readonly pool: string;
  readonly orchestration: 'Auto' | 'Manual' | 'Unknown';
  readonly advice: Advice;
}

/** The state of a pool, as `status` and `explain` show it. */
export interface PoolFigures {
  readonly report: Pick<
    PoolReport,
    | 'updated'
    | 'failed'
    | 'isComplete'
    | 'poolStatus'
    | 'versions'
    | 'checks'
    | 'warnings'
    | 'nodes'
  > &
    Partial<Pick<PoolReport, 'leader' | 'next'>> & {
      readonly selection?: string | undefined;
      readonly isRolling?: boolean;
    };
  /** Returns further fields for JSON output, about the pool or about one of its nodes. */
  moreData?(node?: string): object;
  /** How many nodes the pool has. */
  readonly total: number;
  readonly unavailable: number;
  /** How many nodes may be unavailable at once. Undefined if there is no limit. */
  readonly limit: number | string | undefined;
  /** The lines of `explain` about the limit. */
  readonly limitLines: readonly string[];
  /** Set only for a pool that names its own target. Its update need not change any version. */
  readonly target?: string;
  readonly validationWarnings?: readonly string[];
  /** Why the report may be out of date or incomplete. */
  readonly doubt?: Doubt | undefined;
  /** Set if the program that the pool waits for is known not to be running. */
  readonly absence?: Absence | undefined;
  /** The program that the rollout waits for, if nothing shows whether it runs. */
  readonly unseenProgram?: 'roll' | 'its program' | undefined;
  /** The columns of `-o wide` that only some kinds of pool have. */
  readonly cells: Readonly<Partial<Record<'MACHINE' | 'AGENT', (node: NodeReport) => string>>>;
  /** Returns the line of `explain` with the same facts as those columns. */
  nodeLine?(node: NodeReport): string;
  /** Lists the files on the node's host that have the output of a command that may have failed. */
  commandLogs?(node: NodeReport): readonly string[];
}

/** Why a report may be out of date or incomplete, and what to do about it. */
export interface Doubt {
  readonly detail: string;
  readonly help: string;
  /** Whether the doubt ends as soon as a running program has seen the last change. */
  readonly isStale?: boolean;
}

/**
 * Says that a pool's program is not running. The report's warning `NOBODY_LEADS` has the details.
 */
export interface Absence {
  /** A short description, such as "no controller is active". */
  readonly summary: string;
  /** The namespace of the controller's pods, if they are in the cluster of the nodes. */
  readonly namespace?: string;
}

/** What a controller would do now. */
export interface PoolPlan {
  readonly decisions: readonly Decision[];
  /** The controller that would carry out the decisions. Undefined if unknown. */
  readonly leader?: Leader | undefined;
}

/**
 * The objects to change for a pause, in the order of the writes. A Lease is paused by an
 * annotation, and any other object by `spec.paused`.
 */
export interface Pause extends Pick<Write, 'store' | 'resource'> {
  readonly objects: readonly { readonly metadata?: ObjectMeta; readonly spec?: object }[];
}
