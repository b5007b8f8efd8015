// The contract between the loop and a driver. The loop watches, queues and writes. A driver knows
// one kind of pool: it says which objects belong to a pool, and makes the pool's plan.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import type {
  Call,
  Decision,
  EvictionAnswer,
  Heartbeats,
  PoolStatus,
} from '@gardener-inplace/rollout';
import type { awaitedWorkloads } from '@gardener-inplace/rollout/reading';
import type { Answers } from '../calls/runner.js';
import type { Interruption } from './failing-reads.js';
import type { LiveRead } from './live-nodes.js';
import type { Refusal } from './perform.js';

export interface LoopDriver {
  /** Returns the pools that a change of a node may affect. */
  poolsOfNode(node: CheckedObject<Node>): readonly string[];
  /**
   * Returns the pools that a change of a pod may affect. It is called for every pod in the cluster,
   * so it must be cheap.
   */
  poolsOfPod(pod: CheckedObject<Pod>): readonly string[];
  /** Returns the pools that a change of a disruption budget may affect. */
  poolsOfBudget(budget: CheckedObject<PodDisruptionBudget>): readonly string[];
  /** Plans a pool. A rejection is retried with a backoff. */
  plan(pool: string, pass: Pass): Promise<LoopPlan>;
  /** Says how to report that a pool cannot be planned. Returns undefined if the pool is gone. */
  interrupted(pool: string, interruption: Interruption): InterruptionReport | undefined;
  /** Returns the pool's name for checks and hooks. Default: its key in the work queue. */
  poolNameOf?(pool: string): string;
  /** Describes what the pool is updated to, for the checks and hooks whose call has no target. */
  describeTarget?(pool: string): Promise<string | undefined>;
  /** Called after a step was applied or refused, unless its `dropIfOptional` returns true. */
  onStep?(step: Step, refusal: Refusal | undefined): void;
  /**
   * Called when a plan could not be made or applied, or when a list or watch has failed. The loop
   * retries in each case.
   */
  onFailure?(error: unknown, source: 'reconcile' | 'first-list' | 'watch'): void;
}

interface InterruptionReport {
  /** The object that gets the pool's Events. */
  readonly regarding: KubeObject;
  /** The steps that write the interruption to the pool's status. */
  readonly steps?: readonly Step[];
}

/** What the loop gives a driver for one reconcile. */
export interface Pass {
  readonly signal: AbortSignal;
  /** Returns the facts. The first call collects them, and later calls return the same. */
  readonly facts: () => Facts;
  /** Reads the desired replicas, by UID, of the workloads that the pool's record waits for. */
  readonly replicas: (
    snapshot: Parameters<typeof awaitedWorkloads>[0],
  ) => Promise<Readonly<Record<string, number>>>;
}

/** The time, and the fields of a planner's snapshot that the loop keeps in memory. */
export interface Facts {
  readonly now: Date;
  /** The responses to recent evictions, by pod UID. */
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  /** The results of checks and hooks. */
  readonly answers: Answers;
  /** The nodes to skip because they refuse writes, each with the cause. */
  readonly unwritable: Readonly<Record<string, string>>;
  /** Undefined while the pool is idle, or without the permission to list the kubelets' Leases. */
  readonly heartbeats: Heartbeats | undefined;
}

/**
 * What a driver wants to do with a pool now. The loop calls `begin`, applies the steps, and then
 * calls `calls` and `end`.
 */
export interface LoopPlan {
  /** If the plan relies on the health of some nodes, the loop has it made again from live reads. */
  readonly reliesOn?: {
    readonly nodes: readonly string[];
    replan(live: LiveRead): Promise<LoopPlan>;
  };
  /**
   * Decides whether the pool needs the kubelets' heartbeats. A plan that needs them but was made
   * without them is dropped and made again. Default: the same as in the last plan.
   */
  readonly work?: Work;
  /**
   * Computes the status for Events and metrics. `gone` removes the pool's metrics. Default: both
   * stay as they are.
   */
  readonly view?: (() => PoolView) | 'gone' | undefined;
  /** Returns the steps to apply. It is called once, and only on the plan that is applied. */
  begin(): readonly Step[];
  /**
   * Returns the checks and hooks that are due, or undefined to leave the running ones alone. It is
   * called only if the record is stored and no required step was refused.
   */
  calls?(): readonly Call[] | undefined;
  /**
   * Returns the milliseconds after which to requeue the pool. With undefined, the pool waits for
   * its next change. If a step was refused, the loop backs off instead.
   */
  end(outcome: Outcome): Promise<number | undefined> | number | undefined;
}

/** What the loop needs to know to tell a pool with work from an idle one. */
export interface Work {
  /** The names of all nodes of the pool. */
  readonly nodes: readonly string[];
  /** Whether the rollout is running, or starts with this plan. */
  readonly isRunning: boolean;
}

/** A pool as one plan sees it. */
export interface PoolView {
  readonly status: PoolStatus;
  /** The object that gets the pool's Events. */
  readonly regarding: KubeObject | undefined;
  /** Warnings about the pool's settings. Each is reported when it appears. */
  readonly warnings?: readonly string[];
  /** Reads what was reported before this process began, so that a restart repeats few Events. */
  readonly stored: () => StoredStatus;
  /** Whether another program returns the nodes to service, so that no step of the plan does. */
  readonly isReleasedByOthers?: boolean;
}

/** What the stored objects show of a pool's last status. */
interface StoredStatus {
  /** Default: true if any node is in a phase other than `Idle`. */
  readonly isRunning?: boolean | undefined;
  /** The nodes that are unavailable for their update. */
  readonly unavailableNodes?: readonly string[] | undefined;
  /** Why the pool needs manual action, as the reason of a condition. */
  readonly stopReason?: string | undefined;
  /** Whether the nodes that have failed were reported already. */
  readonly areFailuresKnown?: boolean;
}

/** What has become of a plan's steps. */
export interface Outcome {
  /** The steps whose writes were all accepted. */
  readonly applied: readonly Step[];
  /** Whether a step was refused, so that the loop backs off. */
  readonly isRefused: boolean;
}

/** A decision of the planner. Its writes are sent in order, up to the first refusal. */
export interface Step extends Omit<Decision, 'reliesOn'> {
  /** Whether a refusal drops the steps after this one. Default: they are independent of it. */
  readonly isRequired?: boolean;
  /** Whether the step stores the pool's record. Checks, hooks and status Events wait for that. */
  readonly isRecord?: boolean;
  /** Returns the object that gets the step's Event, if its subject is not a node. */
  readonly regarding?: () => KubeObject | undefined;
  /** Called when all writes of the step were accepted. */
  onApplied?(): void;
  /**
   * Called with each refusal. If the rollout can go on without the step, it has later plans leave
   * the step out, and returns true. The refusal then reaches neither `onStep` nor a node's faults.
   */
  dropIfOptional?(refusal: Refusal): boolean;
}

/** The delay that makes the loop plan a pool again at once. */
export const noDelay = 0;

/** A pool that waits for a watch event is also requeued after this long, in case it is lost. */
export const lostEventRequeueMilliseconds = 1000;

/** Builds a plan without steps. `requeueAfter` is in milliseconds. */
export const nothingToDo = (requeueAfter?: number): LoopPlan => ({
  begin: () => [],
  end: () => requeueAfter,
});

/** Builds the plan for a deleted pool. Its checks and hooks end, and its alerts resolve. */
export const poolIsGone = (requeueAfter?: number): LoopPlan => ({
  ...nothingToDo(requeueAfter),
  view: 'gone',
  calls: () => [],
});
