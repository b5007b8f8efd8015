// Decides what the agent does about its config: start, continue or abandon a run, or wait. A change
// that disrupts pods needs an order, which is the ready mark on the drained Node.
import { type InputOptions, marks, type Node, toPlain } from '@gardener-inplace/api';
import { mayStart, readiness, type Readiness } from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { needsEmptyNode, noFlags } from '@gardener-inplace/worker-pool/internal';
import type { Journal, Run } from '../journal/journal.js';
import { emptyPlan, type Plan, type PlanProblem } from '../plan/plan.js';

/** What `decideNext` decides from: the journal, the desired config and the Node. */
export interface Facts {
  /** What the agent has recorded. Before its first run, that is `{ format: 1 }`. */
  readonly journal: Journal;
  /** Checksum of the config in the Secret, if there is one. */
  readonly checksum: string | undefined;
  /** The agent's Node, if it has registered. */
  readonly node: Node | undefined;
  /** Whether the config has an in-place section. Without one, update orders are ignored. */
  readonly isInPlace: boolean;
  /**
   * The running operating system is not the one that the config wants, or cannot be determined.
   * Default: false.
   */
  readonly isOtherOs?: boolean;
  /** The changes that the config requires. Needed only if `needsPlan` is true. */
  readonly plan: Plan | PlanProblem | undefined;
}

/**
 * The agent's next action: start, continue or abandon a run, report the applied config again, or
 * wait.
 */
export type Next =
  | { readonly do: 'continue'; readonly run: Run }
  /** A newer config replaces an unfinished run that needed no update order. */
  | { readonly do: 'abandon'; readonly run: Run }
  | { readonly do: 'start'; readonly plan: Plan; readonly order: Readiness | undefined }
  /** The Node does not show the applied config, so it is reported again. */
  | { readonly do: 'report-applied' }
  | {
      readonly do: 'wait';
      readonly for: WaitReason;
      readonly problem?: PlanProblem;
      readonly plan?: Plan;
    };

/**
 * What an idle agent waits for: a config, a changed or corrected one, an order to retry, its Node,
 * or the Node's ready mark.
 */
export type WaitReason = 'config' | 'retry' | 'change' | 'corrected-config' | 'node' | 'ready';

export type StartDecision = Extract<Next, { readonly do: 'start' }>;
export type WaitDecision = Extract<Next, { readonly do: 'wait' }>;

/** The facts, and what the Node asks of the agent. */
interface Situation extends Facts {
  readonly isOtherOs: boolean;
  /** The order on the Node, unless the agent ignores it or has already answered it. */
  readonly openOrder: Readiness | undefined;
}

/**
 * Decides the agent's next action. The result depends only on the given facts.
 *
 * @source gardener-node-agent, `Reconcile` and `performInPlaceUpdate`
 * @example
 * const journal = { format: 1 } as const;
 * decideNext({ journal, checksum: undefined, node, isInPlace: true, plan: undefined });
 * // { do: 'wait', for: 'config' }
 */
export function decideNext(facts: InputOptions<Facts, 'node'>): Next {
  const situation = assessFacts(facts);
  const { journal, checksum, isOtherOs, openOrder } = situation;
  const { run } = journal;

  if (run !== undefined && yieldsToOrder(run, situation)) {
    const flags = { ...noFlags, operatingSystem: isOtherOs };
    return { do: 'start', plan: { ...run.plan, flags }, order: openOrder };
  }
  if (run !== undefined && !run.finished) {
    return isReplaced(run, situation) ? { do: 'abandon', run } : { do: 'continue', run };
  }
  if (checksum === undefined) return { do: 'wait', for: 'config' };

  const hasConfigFailed = run?.failure !== undefined && run.checksum === checksum;
  if (hasConfigFailed && openOrder === undefined) return { do: 'wait', for: 'retry' };

  if (isApplied(journal, checksum)) return decideForAppliedConfig(situation);
  return decideForPendingConfig(situation);
}

function assessFacts(facts: InputOptions<Facts, 'node'>): Situation {
  const { journal, checksum, isInPlace, isOtherOs = false, plan } = facts;
  const node = toPlain<Node | undefined>(facts.node);

  const order = node === undefined ? undefined : findUnansweredOrder(journal, node);
  const openOrder = isInPlace ? order : undefined;

  return { journal, checksum, node, isInPlace, isOtherOs, plan, openOrder };
}

function findUnansweredOrder(journal: Journal, node: Node): Readiness | undefined {
  const order = readiness(node);
  if (!mayStart(node, { despiteResult: true })) return undefined;
  return isAnswered(journal, node, order) ? undefined : order;
}

/**
 * Whether the agent has reported a result for this order. Each order gets one result. A new claim,
 * removing and setting the ready mark, or removing the result makes it a new order.
 */
function isAnswered({ answered }: Journal, node: Node, { claim }: Readiness): boolean {
  if (answered === undefined || answered !== claim) return false;
  return readMarks(node).results.length > 0;
}

/**
 * Whether an order for the same config replaces a run that waits for a registry mirror. That wait
 * may never end. The ordered run does not wait, and leaves the mirror for later.
 */
function yieldsToOrder(run: Run, { checksum, openOrder }: Situation): boolean {
  if (openOrder === undefined || openOrder.result === 'successful') return false;
  if (run.order !== undefined || run.checksum !== checksum) return false;
  return run.defersMirrors === true && !run.done.includes('configure-mirrors');
}

/** Whether a newer config replaces the unfinished run. */
function isReplaced(run: Run, { checksum, node }: Situation): boolean {
  // An ordered run is never replaced. It ends by itself, because its steps have deadlines.
  if (run.order !== undefined) return false;

  const hasNewerConfig = checksum !== undefined && checksum !== run.checksum;
  if (!hasNewerConfig) return false;

  // A run that restores lost files is replaced only if the node is marked as ready for an update.
  if (run.restores === true) return node !== undefined && readiness(node).ready;
  return true;
}

/** Decides what to do when the journal says that the desired config is applied. */
function decideForAppliedConfig({ checksum, node, isOtherOs, openOrder }: Situation): Next {
  if (node === undefined) return { do: 'wait', for: 'node' };

  // The journal is trusted for files and the kubelet, but not for the operating system, which may
  // have been rolled back since.
  const plan = isOtherOs ? withOsUpdate(emptyPlan) : emptyPlan;

  // An order gets a run even if there is nothing to change, because only a run reports a result.
  if (openOrder !== undefined) {
    const needsRun = isOtherOs || !readMarks(node).results.includes('successful');
    if (needsRun) return { do: 'start', plan, order: openOrder };
  }

  const reportedChecksum = node.metadata?.annotations?.[marks.appliedChecksum];
  if (reportedChecksum !== checksum) return { do: 'report-applied' };

  // After a late rollback, the plan makes the Node show that it runs the wrong operating system.
  return isOtherOs ? { do: 'wait', for: 'change', plan } : { do: 'wait', for: 'change' };
}

/** Decides what to do when the desired config is not applied, or not completely. */
function decideForPendingConfig({ journal, node, plan, isOtherOs, openOrder }: Situation): Next {
  if (plan === undefined) return { do: 'wait', for: 'config' };
  if ('code' in plan) return { do: 'wait', for: 'corrected-config', problem: plan };

  // Only an ordered run can fail. A retry must report a result, even if the remaining work needs no
  // drain.
  const isRetry = openOrder !== undefined && journal.run?.failure !== undefined;
  if (!needsEmptyNode(plan.flags) && !isRetry) return { do: 'start', plan, order: undefined };

  if (node === undefined) return { do: 'wait', for: 'node', plan };

  // An order is used up once it has a result, because the orchestrator may already be letting pods
  // back onto the node.
  if (openOrder === undefined) return { do: 'wait', for: 'ready', plan };

  // After a late rollback both configs name the same OS version, so the plan lacks the OS update.
  return { do: 'start', plan: isOtherOs ? withOsUpdate(plan) : plan, order: openOrder };
}

function withOsUpdate(plan: Plan): Plan {
  return { ...plan, flags: { ...plan.flags, operatingSystem: true } };
}

/** Whether an ordered run is unfinished. It continues whatever the Node and the Secret say. */
export function mustFinish({ run }: Journal): boolean {
  if (run === undefined || run.finished) return false;
  return run.order !== undefined;
}

/** Whether the decision depends on a plan, which requires reading the disk. */
export function needsPlan(journal: Journal, checksum: string | undefined): boolean {
  const hasUnfinishedRun = journal.run !== undefined && !journal.run.finished;
  if (checksum === undefined || hasUnfinishedRun) return false;
  return !isApplied(journal, checksum);
}

function isApplied(journal: Journal, checksum: string): boolean {
  return journal.applied === checksum && journal.leftovers === undefined;
}
