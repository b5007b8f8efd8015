import { type InputOptions, marks, type Node, toPlain } from '@gardener-inplace/api';
import { mayStart, readiness, type Readiness } from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { needsEmptyNode, noFlags } from '@gardener-inplace/worker-pool';
import type { Journal, Run } from '../journal/journal.js';
import { emptyPlan, type Plan, type PlanProblem } from '../plan/plan.js';

/** What `decideNext` decides from: the journal, the desired config and the Node. */
export interface Facts {
  readonly journal: Journal;
  /** Checksum of the config in the Secret, if there is one. */
  readonly checksum: string | undefined;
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

/**
 * Decides the agent's next action. The result depends only on the given facts.
 *
 * @source gardener-node-agent, `Reconcile` and `performInPlaceUpdate`
 */
export function decideNext({
  journal,
  checksum,
  node: given,
  isInPlace,
  isOtherOs = false,
  plan,
}: InputOptions<Facts, 'node'>): Next {
  const node = toPlain<Node | undefined>(given);
  const { run } = journal;
  const order = node === undefined ? undefined : readiness(node);
  const isReady =
    node !== undefined && order !== undefined && mayStart(node, { despiteResult: true });
  const isAsked = isInPlace && isReady && !isAnswered(journal, node, order);
  if (
    isAsked &&
    run !== undefined &&
    run.checksum === checksum &&
    waitsForMirror(run) &&
    order.result !== 'successful'
  ) {
    return {
      do: 'start',
      plan: { ...run.plan, flags: { ...noFlags, operatingSystem: isOtherOs } },
      order,
    };
  }
  if (run !== undefined && !run.finished) {
    return isReplaced(run, checksum, node) ? { do: 'abandon', run } : { do: 'continue', run };
  }
  if (checksum === undefined) return { do: 'wait', for: 'config' };
  if (run?.failure !== undefined && run.checksum === checksum && !isAsked) {
    return { do: 'wait', for: 'retry' };
  }
  if (isApplied(journal, checksum)) {
    return answer(checksum, node, isAsked ? order : undefined, isOtherOs);
  }
  if (plan === undefined) return { do: 'wait', for: 'config' };
  if ('code' in plan) return { do: 'wait', for: 'corrected-config', problem: plan };
  // Only an ordered run can fail. A retry must report a result, even if the remaining work needs no
  // drain.
  const isRetry = isAsked && run?.failure !== undefined;
  if (!needsEmptyNode(plan.flags) && !isRetry) return { do: 'start', plan, order: undefined };
  if (order === undefined) return { do: 'wait', for: 'node', plan };
  // An order is used up once it has a result, because the orchestrator may already be letting pods
  // back onto the node.
  if (!isAsked) return { do: 'wait', for: 'ready', plan };
  // After a late rollback both configs name the same OS version, so comparing them finds no OS
  // update.
  return {
    do: 'start',
    plan: isOtherOs ? { ...plan, flags: { ...plan.flags, operatingSystem: true } } : plan,
    order,
  };
}

/**
 * A run may wait forever for a registry mirror, so an order replaces it. The ordered run does not
 * wait, and leaves the mirror for later.
 */
const waitsForMirror = ({ order, defersMirrors, done }: Run): boolean =>
  order === undefined && defersMirrors === true && !done.includes('configure-mirrors');

/** Whether an ordered run is unfinished. It continues whatever the Node and the Secret say. */
export const mustFinish = ({ run }: Journal): boolean =>
  run !== undefined && !run.finished && run.order !== undefined;

/**
 * Whether a newer config replaces the run. An ordered run is never replaced: it ends by itself,
 * because its steps have deadlines. A run that restores lost files is replaced only if the node is
 * marked ready for an update.
 */
const isReplaced = (run: Run, checksum: string | undefined, node: Node | undefined): boolean =>
  run.order === undefined &&
  checksum !== undefined &&
  checksum !== run.checksum &&
  (run.restores !== true || (node !== undefined && readiness(node).ready));

/** Whether the decision depends on a plan, which requires reading the disk. */
export const needsPlan = (journal: Journal, checksum: string | undefined): boolean =>
  checksum !== undefined &&
  (journal.run === undefined || journal.run.finished) &&
  !isApplied(journal, checksum);

const isApplied = (journal: Journal, checksum: string): boolean =>
  journal.applied === checksum && journal.leftovers === undefined;

/**
 * Each order gets one result. A new claim, removing and setting the ready mark, or removing the
 * result makes it a new order.
 */
const isAnswered = ({ answered }: Journal, node: Node, { claim }: Readiness): boolean =>
  answered !== undefined && answered === claim && readMarks(node).results.length > 0;

function answer(
  checksum: string,
  node: Node | undefined,
  order: Readiness | undefined,
  isOtherOs: boolean,
): Next {
  if (node === undefined) return { do: 'wait', for: 'node' };
  // An order for a config that is already applied still gets a run, so that it gets a result. The
  // journal is trusted for files and the kubelet, but not for the operating system, which may have
  // been rolled back since.
  const plan = isOtherOs
    ? { ...emptyPlan, flags: { ...noFlags, operatingSystem: true } }
    : emptyPlan;
  if (order !== undefined && (isOtherOs || !readMarks(node).results.includes('successful'))) {
    return { do: 'start', plan, order };
  }
  if (node.metadata?.annotations?.[marks.appliedChecksum] !== checksum) {
    return { do: 'report-applied' };
  }
  // After a late rollback, the plan makes the Node show that it runs the wrong operating system.
  return { do: 'wait', for: 'change', ...(isOtherOs && { plan }) };
}
