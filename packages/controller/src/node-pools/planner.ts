import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { ConductorNode, ConductorPlan, DecisionKind, EvictionAnswer, Write } from '@gardener-inplace/state-machine';
import type { NodePoolObjects, NodePoolSource } from './reader.js';

/**
 * All that a kind of pool without Machines has to supply. `runNodePool` adds the rest: reading, live reads, retries, probes, Events and
 * metrics. See `manual/conductor.ts`.
 */
export interface NodePoolPlanner<Plan extends NodePoolPlan, Snapshot> extends NodePoolSource {
  /** Called up to three times in a pass: with cached objects, with live nodes, and with the live pods of `reliesOn`. */
  plan(objects: NodePoolObjects, facts: PassFacts): Promise<{ readonly plan: Plan; readonly snapshot: Snapshot }>;
  /** For the metrics and Events. */
  kindOf(write: Plan['writes'][number]): DecisionKind;
  /** Whether the record that the plan writes is that of another rollout than the stored one. */
  startsRollout(plan: Plan, lease: KubeObject | undefined): boolean;
}

/** What the loop reads of a plan. The writes are sent in order, up to the first refusal. */
export interface NodePoolPlan extends Pick<ConductorPlan, 'state' | 'reliesOn' | 'requeueAt'> {
  readonly writes: readonly Write[];
  readonly blocker: { readonly code: string; readonly detail: string } | undefined;
  readonly nodes: readonly Pick<ConductorNode, 'name' | 'state' | 'detail'>[];
}

/** What the loop knows beside the objects. */
export interface PassFacts {
  readonly now: Date;
  /** No plan has been applied yet. */
  readonly isFirst: boolean;
  /** The pool was not observed for a while, after a start, an outage or a suspend. */
  readonly isAfterGap: boolean;
  /** Nodes that cannot be written to, each with the reason. */
  readonly skipped: ReadonlyMap<string, string>;
  /** The answers to recent evictions, by pod UID. */
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  readonly signal: AbortSignal;
}

/** A plan with what it was made from. */
export interface Planned<Plan, Snapshot = unknown> {
  readonly plan: Plan;
  readonly snapshot: Snapshot;
  readonly objects: NodePoolObjects;
}
