import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import type { KubeObject, readReplicas } from '@gardener-inplace/kube-runtime';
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

/**
 * What one kind of pool adds to the loop: which objects belong to a pool, and how it is planned.
 */
export interface LoopDriver {
  /** The pools that a change of a node may affect. */
  poolsOfNode(node: CheckedObject<Node>): readonly string[];
  /**
   * The pools that a change of a pod may affect. It is called for every pod in the cluster, so it
   * must be cheap.
   */
  poolsOfPod(pod: CheckedObject<Pod>): readonly string[];
  /** The pools that a change of a disruption budget may affect. */
  poolsOfBudget(budget: CheckedObject<PodDisruptionBudget>): readonly string[];
  /** Plans a pool. A rejection is retried with a backoff. */
  plan(pool: string, pass: Pass): Promise<Plan>;
  /**
   * For a pool that cannot be planned: the object that gets its Events, and the writes that say so.
   * Undefined if the pool is gone.
   */
  interrupted(
    pool: string,
    why: Interruption,
  ): { readonly regarding: KubeObject; readonly steps?: readonly Step[] } | undefined;
  /** For the checks and hooks whose call has no target. */
  describeTarget?(pool: string): Promise<string | undefined>;
  /** Called after each step that was sent, unless the driver does without it. */
  onStep?(step: Step, refusal: Refusal | undefined): void;
  /**
   * Called when a plan could not be made or applied, or a list or watch has failed. The loop
   * retries either.
   */
  onFailure?(error: unknown, source: 'reconcile' | 'first-list' | 'watch'): void;
}

/** What the loop adds to one reconcile. */
export interface Pass {
  readonly signal: AbortSignal;
  /** The first call takes them, and later ones return the same. */
  readonly facts: () => Facts;
  /** Reads the wanted replicas of the workloads that a record waits for. */
  readonly replicas: (
    holder: Parameters<typeof awaitedWorkloads>[0],
  ) => ReturnType<typeof readReplicas>;
}

/** The time, and the fields of every planner's snapshot that no object holds. */
export interface Facts {
  readonly now: Date;
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  readonly answers: Answers;
  readonly unwritable: Readonly<Record<string, string>>;
  readonly heartbeats: Heartbeats | undefined;
}

/** The names of a pool's nodes, and whether its rollout is running or starts with this plan. */
export type Work = { readonly nodes: readonly string[]; readonly isRunning: boolean };

/** What a driver wants to do with a pool now. */
export interface Plan {
  /** The nodes that the plan trusts, and how to plan again with what the server says about them. */
  readonly reliesOn?: { readonly nodes: readonly string[]; replan(live: LiveRead): Promise<Plan> };
  /**
   * A plan that finds work is dropped if it was made without the Leases. Default: the same as in
   * the last plan.
   */
  readonly work?: Work;
  /** For Events and metrics. Default: they stay as they are. */
  readonly view?: (() => PoolView) | 'gone' | undefined;
  /**
   * The checks and hooks that are due. It is asked only once the record is stored. Undefined leaves
   * the running ones alone.
   */
  calls?(): readonly Call[] | undefined;
  /** Called once, and only on the plan that is applied. */
  begin(): readonly Step[];
  /**
   * Called after the steps. Returns the milliseconds after which to plan again, which a backoff
   * replaces if a step was refused.
   */
  end(outcome: Outcome): Promise<number | undefined> | number | undefined;
}

/** A pool as one plan sees it. */
export interface PoolView {
  readonly status: PoolStatus;
  /** The object that gets the Events of the pool. */
  readonly regarding: KubeObject | undefined;
  /**
   * What the owner of the pool should know about its settings. Each is reported when it appears.
   */
  readonly warnings?: readonly string[];
  /**
   * What the stored objects show to be reported already, so that a restart repeats few Events.
   * `cause` is a condition's reason.
   */
  readonly stored: () => {
    readonly isRunning?: boolean | undefined;
    /** The nodes that are unavailable for their update. */
    readonly away?: readonly string[] | undefined;
    readonly cause?: string | undefined;
    readonly areFailuresKnown?: boolean;
  };
  /**
   * Whether another program returns the nodes to service, so that the plan has no decision for
   * that.
   */
  readonly isReleasedByOthers?: boolean;
}

interface Outcome {
  readonly applied: readonly Step[];
  readonly isRefused: boolean;
}

/** Writes that are sent in order, up to the first refusal. */
export interface Step extends Omit<Decision, 'reliesOn'> {
  /** Whether a refusal drops the steps after this one. Default: they are independent of it. */
  readonly isRequired?: boolean;
  /** Whether it stores the pool's record. Calls and the Events of the pool wait for that. */
  readonly isRecord?: boolean;
  /** The object of its Event, if that is not a node. */
  readonly regarding?: () => KubeObject | undefined;
  onApplied?(): void;
  /** Whether the next plans do without the step. Its refusal then does not count against a node. */
  doesWithout?(refusal: Refusal): boolean;
}

/** A plan without writes. */
export const nothingToDo = (requeueAfter?: number): Plan => ({
  begin: () => [],
  end: () => requeueAfter,
});

/** The plan for a pool that no longer exists. Its calls end and its alerts resolve. */
export const poolIsGone = (requeueAfter?: number): Plan => ({
  ...nothingToDo(requeueAfter),
  view: 'gone',
  calls: () => [],
});
