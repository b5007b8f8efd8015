import { marks, type Node } from '@gardener-inplace/api';
import { readMarks, readiness, type Readiness } from '@gardener-inplace/state-machine';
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
  /** The running operating system is not the one that the config wants, or cannot be told. Default false. */
  readonly isOtherOs?: boolean;
  /** Needed only where `needsPlan`. */
  readonly plan: Plan | PlanProblem | undefined;
}

/** The agent's next action: start, continue or abandon a run, report the applied config again, or wait. */
export type Next =
  | { readonly do: 'continue'; readonly run: Run }
  /** A newer config replaces one that needed no order and is not through yet. */
  | { readonly do: 'abandon'; readonly run: Run }
  | { readonly do: 'start'; readonly plan: Plan; readonly order: Readiness | undefined }
  /** The Node does not show the applied config, so it is reported again. */
  | { readonly do: 'report-applied' }
  | { readonly do: 'wait'; readonly for: WaitReason; readonly problem?: PlanProblem; readonly plan?: Plan };

/** What an idle agent waits for: a config, a changed or corrected one, an order to retry, its Node, or the Node's ready mark. */
export type WaitReason = 'config' | 'retry' | 'change' | 'corrected-config' | 'node' | 'ready';

/**
 * Decides the agent's next action. The result depends only on the given facts.
 *
 * @source gardener-node-agent, `Reconcile` and `performInPlaceUpdate`
 */
export function decideNext({ journal, checksum, node, isInPlace, isOtherOs = false, plan }: Facts): Next {
  const { run } = journal;
  const order = node === undefined ? undefined : readiness(node);
  const isAsked = isInPlace && node !== undefined && order !== undefined && order.ready && !isAnswered(journal, node, order);
  if (isAsked && run !== undefined && run.checksum === checksum && waitsForMirror(run) && order.result !== 'successful') {
    return { do: 'start', plan: { ...run.plan, flags: { ...noFlags, operatingSystem: isOtherOs } }, order };
  }
  if (run !== undefined && !run.finished) return isReplaced(run, checksum, node) ? { do: 'abandon', run } : { do: 'continue', run };
  if (checksum === undefined) return { do: 'wait', for: 'config' };
  if (run?.failure !== undefined && run.checksum === checksum && !isAsked) return { do: 'wait', for: 'retry' };
  if (isApplied(journal, checksum)) return answer(checksum, node, isAsked ? order : undefined, isOtherOs);
  if (plan === undefined) return { do: 'wait', for: 'config' };
  if ('code' in plan) return { do: 'wait', for: 'corrected-config', problem: plan };
  if (!needsEmptyNode(plan.flags)) return { do: 'start', plan, order: undefined };
  if (order === undefined) return { do: 'wait', for: 'node', plan };
  // An answered order is none any more: who gave it may be filling the node again.
  if (!isAsked) return { do: 'wait', for: 'ready', plan };
  // After a late rollback both configs name the same system, so comparing them finds no OS update.
  return { do: 'start', plan: isOtherOs ? { ...plan, flags: { ...plan.flags, operatingSystem: true } } : plan, order };
}

/** Such a run may wait forever, so an order takes its place. An ordered run leaves the mirror for later. */
const waitsForMirror = ({ order, defersMirrors, done }: Run): boolean =>
  order === undefined && defersMirrors === true && !done.includes('configure-mirrors');

/** Whether the journal alone tells what comes next. */
export const mustFinish = ({ run }: Journal): boolean => run !== undefined && !run.finished && run.order !== undefined;

/** What was ordered is brought to its end; every part of it has a deadline. What is put back on the node gives way only to an order. */
const isReplaced = (run: Run, checksum: string | undefined, node: Node | undefined): boolean =>
  run.order === undefined &&
  checksum !== undefined &&
  checksum !== run.checksum &&
  (run.restores !== true || (node !== undefined && readiness(node).ready));

/** Whether the decision depends on a plan, which takes reading the disk. */
export const needsPlan = (journal: Journal, checksum: string | undefined): boolean =>
  checksum !== undefined && (journal.run === undefined || journal.run.finished) && !isApplied(journal, checksum);

const isApplied = (journal: Journal, checksum: string): boolean => journal.applied === checksum && journal.leftovers === undefined;

/** One answer to one order. It is asked again by another claim, by closing and opening the gate, or by taking the answer away. */
const isAnswered = ({ answered }: Journal, node: Node, { claim }: Readiness): boolean =>
  answered !== undefined && answered === claim && readMarks(node).results.length > 0;

function answer(checksum: string, node: Node | undefined, order: Readiness | undefined, isOtherOs: boolean): Next {
  if (node === undefined) return { do: 'wait', for: 'node' };
  // An order for what is applied already is carried out and so answered, instead of passed over. Files and kubelet are as the
  // journal says; the operating system is looked at, because nobody else vouches for it.
  const plan = isOtherOs ? { ...emptyPlan, flags: { ...noFlags, operatingSystem: true } } : emptyPlan;
  if (order !== undefined && (isOtherOs || !readMarks(node).results.includes('successful'))) return { do: 'start', plan, order };
  if (node.metadata?.annotations?.[marks.appliedChecksum] !== checksum) return { do: 'report-applied' };
  // After a late rollback people see on the Node that the operating system is not the desired one.
  return { do: 'wait', for: 'change', ...(isOtherOs && { plan }) };
}
