import type { Node } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { ConductorNode, ConductorPlan, Decision, DecisionKind, EvictionAnswer, Write } from '@gardener-inplace/state-machine';
import type { Answers } from '../calls/runner.js';
import type { Refusal } from '../loop/perform.js';
import type { NodePoolObjects, NodePoolSource } from './reader.js';

/**
 * All that a kind of pool without Machines has to supply. `runNodePool` adds the rest: reading, live reads, retries, probes, Events and
 * metrics. See `conductor.ts` and `node-rollout.ts`.
 */
export interface NodePoolPlanner<Plan extends NodePoolPlan, Snapshot> extends NodePoolSource {
  /** Called up to three times in a pass: with cached objects, with live nodes, and with the live pods of `reliesOn`. */
  plan(objects: NodePoolObjects, facts: PassFacts): Promise<{ readonly plan: Plan; readonly snapshot: Snapshot }>;
  /** What the plan depends on beside the objects. It is read with every poll, and a change causes a new plan. */
  settings?(): unknown;
  /** Whether the next plans do without a write that was refused. The refusal then does not count against its node. */
  doesWithout?(write: Plan['writes'][number], refusal: Refusal): boolean;
  /** For the metrics and Events. */
  kindOf(write: Plan['writes'][number]): DecisionKind;
  /** Whether the record that the plan writes is that of another rollout than the stored one. */
  startsRollout(plan: Plan, lease: KubeObject | undefined): boolean;
  /** The nodes that were not back when the record was stored, or undefined if no rollout was running. For Events after a restart. */
  updating(lease: KubeObject | undefined): readonly string[] | undefined;
}

/** What the loop reads of a plan. */
export interface NodePoolPlan extends Pick<ConductorPlan, 'state' | 'reliesOn' | 'requeueAt' | 'calls'> {
  /** Sent in order, up to the first refusal. */
  readonly writes: readonly Write[];
  /** Sent once all `writes` are accepted. They are independent of each other. */
  readonly decisions?: readonly Decision[];
  readonly blocker: { readonly code: string; readonly detail: string } | undefined;
  readonly nodes: readonly Pick<ConductorNode, 'name' | 'state' | 'detail'>[];
}

/** What the loop knows beside the objects. */
interface PassFacts {
  readonly now: Date;
  /** No plan has been applied yet. */
  readonly isFirst: boolean;
  /** The pool was not observed for a while, after a start, an outage or a suspend. */
  readonly isAfterGap: boolean;
  /** Nodes that cannot be written to, each with the reason. */
  readonly skipped: ReadonlyMap<string, string>;
  /** The cached nodes outside the pool. */
  readonly otherNodes: () => readonly Node[];
  /** The answers to recent evictions, by pod UID. */
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  /** The latest answers of checks and hooks. Undefined if none are called. */
  readonly answers: Answers | undefined;
  readonly signal: AbortSignal;
}

/** A plan with what it was made from. */
export interface Planned<Plan, Snapshot = unknown> {
  readonly plan: Plan;
  readonly snapshot: Snapshot;
  readonly objects: NodePoolObjects;
}
