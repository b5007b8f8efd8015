// What the commands know of a pool. Each file in kinds/ implements it for one kind, and only the
// loading asks which.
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
import type { Call, PoolKind } from '../command-line/command.js';
import type { Advice } from '../output/advice.js';

/**
 * Where a policy is an argument, an empty one means that the user gave none. What a kind cannot do
 * throws a `Problem` that says why.
 */
export interface Pool {
  readonly name: string;
  /** Undefined if only the labels of its nodes show the pool. */
  readonly kind: PoolKind | undefined;
  /** Of its machines or its Lease. Otherwise empty. */
  readonly namespace: string;
  /** Undefined if the objects do not show it. */
  readonly isAuto: boolean | undefined;
  /** Whether `roll` may keep a Lease for it. */
  readonly mayBeConducted: boolean;
  /**
   * Whether Gardener's machine-controller-manager selects the nodes by itself, and so ignores holds
   * and nodes that are set aside. The values with `if` name what the objects do not show. Undefined
   * if it does not.
   */
  readonly gardenerSelects?: 'yes' | 'if-automatic' | 'if-in-charge' | undefined;
  /** The user's policy, or else the pool's own. Empty if neither is known. */
  policy(given: PoolPolicy): PoolPolicy;
  members(): readonly PoolMember[];
  /** Notes on what the command's answer has to do without. */
  unknowns(call: Call): readonly string[];
  report(policy: PoolPolicy, now: string): PoolFigures;
  history(policy: PoolPolicy, now: string): Timeline;
  forecast(call: Call, options: ForecastPoolOptions): PoolForecast;
  /** Absent without the machines that it needs, like `pause`. */
  plan?(call: Call, policy: PoolPolicy, now: string): PoolPlan;
  pause?(): Pause;
  setAside(
    name: string,
    decision: SetAside | undefined,
    options: Pick<ConductorSnapshot, 'lease'> & { readonly now: string },
  ): Result<Write | undefined>;
}

export interface PoolMember {
  readonly name: string;
  readonly pool: Pool;
  readonly node: Node;
  readonly phase: Phase;
  readonly marks: NodeMarks;
  readonly isAuto: boolean | undefined;
  /** Undefined if only the phase shows it. */
  readonly isUpdated?: boolean;
  /**
   * Whether Gardener's components drain the node, or would despite a hold. Undefined if only its
   * marks can show that.
   */
  readonly isDrainedByGardener?: boolean | undefined;
  /**
   * What a retry claims the node for. Undefined if Gardener's components drain it, which use no
   * claims.
   */
  readonly target: string | undefined;
  /** The policy as it applies to the node's drain. Undefined if it is unknown how that ends. */
  drainPolicy(policy: PoolPolicy): PoolPolicy | undefined;
}

/** The state of a pool, with commands in its sentences. */
export interface ReportedPool extends PoolFigures {
  readonly namespace: string;
  readonly pool: string;
  readonly orchestration: 'Auto' | 'Manual' | 'Unknown';
  readonly advice: Advice;
}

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
  /** What JSON shows beside the report: of the pool, or of one of its nodes. */
  moreData?(node?: string): object;
  readonly total: number;
  /** How many of the pool's nodes are unavailable. */
  readonly away: number;
  /** Empty if there is none. */
  readonly limit: number | string;
  /** The lines of `explain` about the limit. */
  readonly limitLines: readonly string[];
  /** Only for a pool that names its target itself. Its update need not change any version. */
  readonly target?: string;
  /** What the rules warn of. */
  readonly remarks?: readonly string[];
  /** Why the report may be out of date or incomplete. */
  readonly doubt?: Doubt | undefined;
  /** How it is known that the program which the pool waits for is not running. */
  readonly absence?: Absence | undefined;
  /** The program that the rollout waits for, if nothing shows whether it runs. */
  readonly unseenProgram?: 'roll' | 'its program' | undefined;
  /**
   * The cells of `-o wide` that only some pools have, and the line of `explain` that goes with
   * them.
   */
  readonly cells: Readonly<Partial<Record<'MACHINE' | 'AGENT', (node: NodeReport) => string>>>;
  nodeLine?(node: NodeReport): string;
}

/** Why a report may be out of date or incomplete, and what to do about it. */
export interface Doubt {
  readonly detail: string;
  readonly help: string;
  /** It ends as soon as a running program has seen the last change. */
  readonly isStale?: boolean;
}

/** The report's warning `NOBODY_LEADS` has the details. */
export interface Absence {
  /** Such as "no controller is active". */
  readonly summary: string;
  /** Of the controller's pods, if they are in the cluster of the nodes. */
  readonly namespace?: string;
}

/** What a controller would do now. */
export interface PoolPlan {
  readonly decisions: readonly Decision[];
  /** Who would carry them out. Undefined if unknown. */
  readonly leader?: Leader | undefined;
}

/**
 * The objects that pause a pool, in the order of the writes: a Lease by an annotation, and the
 * others by `spec.paused`.
 */
export interface Pause extends Pick<Write, 'store' | 'resource'> {
  readonly objects: readonly { readonly metadata?: ObjectMeta; readonly spec?: object }[];
}
