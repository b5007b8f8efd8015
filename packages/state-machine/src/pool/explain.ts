import { requireTimestamp, type Pod } from '@gardener-inplace/api';
import { isUpdatedByGardenlet } from '../node/gardenlet.js';
import { type Finding, lint } from '../node/lint.js';
import type { Phase } from '../node/phase.js';
import type { Unreadable } from '../readable/shape.js';
import { isMoving, podName } from '../drain/pods.js';
import { isHealthy } from '../machine/health.js';
import { taintOfUpdate } from '../machine/taints.js';
import { readSnapshot, type SnapshotInput } from '../readable/snapshot.js';
import { missingNodeOf, whatSurgeLacks, whoIsAway, whyNoNode } from './away.js';
import { type Budget, budgetOf, isLeaving } from './budget.js';
import { nameOf } from './decision.js';
import { whoseAreNotStarting } from './nothing-starts.js';
import { planPool } from './plan.js';
import { drainReason, type Reason } from './drain-reason.js';
import type { PoolPolicy } from './policy.js';
import type { PoolSnapshot } from './snapshot.js';
import { judgeSuccess } from './success.js';
import { notesOn } from './node-notes.js';
import { passedOver, selectionStop, type SelectionStop } from './steps/selectable.js';
import { healthOf } from './steps/health.js';
import { minReadyWait } from './policy-facts.js';
import type { StepContext } from './steps/context.js';
import { contextOf } from './steps/create-context.js';
import type { Member } from './view.js';
import { managerReason, managerStop } from './explain-manager.js';
import type { Leader } from './leader.js';
import { numberOf } from './number-of.js';
import { type PoolWarning, warningsOf } from './warnings.js';

/** Where one node stands and what it waits for. */
export interface NodeReport {
  readonly node: string;
  /** The node that the machine names, if its Node object was not found; `node` is then empty. */
  readonly missingNode?: string;
  readonly machine: string;
  readonly zone: string;
  readonly phase: Phase;
  readonly isUpdated: boolean;
  /** Stable code of what it waits for. */
  readonly waitsFor: string;
  /** The same in words. */
  readonly detail: string;
  /** Pods, as `namespace/name`, that their own controllers still move away although no update of ours holds the node (D18). */
  readonly evacuations: readonly string[];
  readonly findings: readonly Finding[];
  /** What happens to pods of the node when it is emptied and hardly is expected, for people. */
  readonly notes: readonly string[];
}

/** Where a pool stands: nothing ever waits without a reason shown. */
export interface PoolReport {
  readonly budget: Budget;
  readonly updated: number;
  readonly failed: number;
  readonly isComplete: boolean;
  /** Why no more nodes are selected; undefined where selection goes on. */
  readonly selection: SelectionStop | undefined;
  readonly warnings: readonly PoolWarning[];
  readonly nodes: readonly NodeReport[];
  /** What is decided right now, in words. */
  readonly next: readonly string[];
  /** Parts of the pool's objects that can't be read and count as not there. One in a deployment stops the pool: see `selection`. */
  readonly unreadable: readonly Unreadable[];
  /** Who decides about the pool; undefined where nobody told. */
  readonly leader: Leader | undefined;
}

/**
 * Why a pool is where it is: the same facts and the same decider as `planPool`, in words.
 *
 * @example explain(snapshot, {}, now).nodes.filter(({ phase }) => phase === 'Draining')
 */
export function explain(pool: SnapshotInput, policy: PoolPolicy, time: string | Date): PoolReport {
  const now = requireTimestamp(time, 'explain: now');
  const snapshot = readSnapshot(pool);
  const context = contextOf(snapshot, policy, now);
  const { view } = context;
  const updated = numberOf(view.members, ({ isUpdated, holdsSlot }) => isUpdated && !holdsSlot);
  const isManaged = view.snapshot.leader === 'machine-controller-manager';
  const stop = isManaged ? managerStop(view) : selectionStop(context);
  const stopped = stop === undefined || isManaged ? undefined : stopReason(stop, context);
  return {
    budget: budgetOf(view, context.policy),
    updated,
    failed: numberOf(view.members, ({ phase }) => phase === 'Failed'),
    isComplete: updated === view.replicas && view.members.length === view.replicas && view.members.every(({ phase }) => phase === 'Idle'),
    selection: stop,
    warnings: [...warningsOf(view, context.policy, now), ...(view.snapshot.leader === 'nobody' ? [nobodyLeads] : [])],
    nodes: view.members.map((member) => report(member, context, stopped)).sort((a, b) => (a.node < b.node ? -1 : 1)),
    next: planPool(snapshot, policy, now).map(({ kind, subject, why }) => `${kind} ${subject}: ${why}`),
    unreadable: view.unreadable,
    leader: view.snapshot.leader,
  };
}

const nobodyLeads: PoolWarning = {
  code: 'NOBODY_LEADS',
  detail: 'neither gardener-inplace-controller nor machine-controller-manager runs, so nothing is carried out',
  help: 'start one of the two; see their Leases in the namespace of the machines',
};

function report(member: Member, context: StepContext, stopped: Reason | undefined): NodeReport {
  const isManaged = context.view.snapshot.leader === 'machine-controller-manager';
  const [waitsFor, detail] = isManaged ? managerReason(member) : reason(member, context, stopped);
  const missingNode = missingNodeOf(member);
  return {
    node: member.node === undefined ? '' : nameOf(member.node),
    ...(missingNode !== undefined && { missingNode }),
    machine: nameOf(member.machine),
    zone: member.zone,
    phase: member.phase,
    isUpdated: member.isUpdated,
    waitsFor,
    detail,
    evacuations: member.node === undefined || member.holdsSlot ? [] : evacuationsOf(context.view.podsOf(nameOf(member.node))),
    findings: member.node === undefined ? [] : lint(member.node, context.view.snapshot.leader),
    notes: notesOn(member, context),
  };
}

const evacuationsOf = (pods: readonly Pod[]): readonly string[] => pods.filter(isMoving).map(podName);

function stopReason(stop: SelectionStop, context: StepContext): Reason {
  const blocker = stop === 'POLICY' ? context.gate().blocker : undefined;
  return blocker === undefined ? [stop, whyStopped(stop, context)] : [blocker.code, blocker.detail];
}

function whyStopped(stop: SelectionStop, { view, policy, now }: StepContext): string {
  if (stop === 'PODS_NOT_STARTING') return whoseAreNotStarting(view, now);
  if (stop === 'NO_FREE_SLOT') return whoIsAway(view, policy);
  return stop === 'WAITING_FOR_SURGE' ? whatSurgeLacks(view) : stops[stop];
}

const stops: Readonly<Record<Exclude<SelectionStop, 'NO_FREE_SLOT' | 'WAITING_FOR_SURGE' | 'PODS_NOT_STARTING'>, string>> = {
  UNREADABLE: 'a deployment of the pool can not be read, so nothing is decided',
  PAUSED: 'the deployment is paused',
  FAILURE_BUDGET_SPENT: 'too many nodes failed; repair or retry them',
  POLICY: 'the rollout policy lets no node start now',
  MANUAL: 'label the node as selected to update it',
  NOTHING_TO_SELECT: 'no node can be selected now',
};

function reason(member: Member, context: StepContext, stopped: Reason | undefined): Reason {
  const { view } = context;
  const { node, state, phase, isUpdated, deployment } = member;
  const blocked = healthOf(context, member)?.blocked;
  if (blocked !== undefined) return ['REPLACEMENT_BLOCKED', blocked];
  if (node === undefined || state === undefined) return whyNoNode(member);
  if (member.isGoing) return ['DELETION', 'its machine is being deleted'];
  if (isUpdatedByGardenlet(node)) return ['GARDENLET', 'gardenlet updates the node by itself'];
  const wait = minReadyWait(member, context);
  if (wait !== undefined) return [wait.code, wait.detail];
  if (phase === 'Idle' && isUpdated) return ['DONE', 'runs the wanted template'];
  const isWaiting = phase === 'Idle' || phase === 'Candidate' || phase === 'Selected';
  if (isWaiting && isLeaving(deployment)) return ['DELETION', 'its deployment is being deleted'];
  if (phase === 'Idle' && deployment.object.spec.paused === true) return ['PAUSED', stops.PAUSED];
  const over = isWaiting ? passedOver(member, context) : undefined;
  if (phase === 'Idle') return ['START', `becomes a candidate next${over === undefined ? '' : `, and waits then: ${over.detail}`}`];
  if (isWaiting) {
    if (over !== undefined) return [over.code, over.detail];
    return (deployment.isAuto ? stopped : whyNotTaken(member, context, stopped)) ?? ['SLOT', 'gets a slot next'];
  }
  if (phase === 'Draining') return drainReason(member, context);
  if (phase === 'Ready') return ['AGENT', 'the agent has not begun yet'];
  if (phase === 'Updating') return ['AGENT', `the agent has been updating since ${state.marks.attempt?.started ?? 'an unknown time'}`];
  if (phase === 'Failed') return ['FAILED', state.marks.failureMessage ?? 'the update did not finish in time'];
  if (judgeSuccess(member, view.snapshot, context.now).is !== 'confirmed') return ['UNCONFIRMED', whyUnconfirmed(view.snapshot)];
  if (!member.isReady) return ['NODE_NOT_READY', 'it reported success but is not ready; it keeps its slot until it is'];
  if (!isHealthy(member.machine, node))
    return [
      'NODE_NOT_READY',
      'it reported success and is ready, but shows a condition that its machine lists as trouble; it keeps its slot',
    ];
  const taint = taintOfUpdate(node, state.marks, deployment.object, context.now);
  if (taint !== undefined)
    return ['NODE_TAINTED', `it is updated, and its new taint ${taint} keeps pods off; it keeps its slot until that is gone`];
  return ['MOVE', 'its machine is moved to the new set'];
}

const whyUnconfirmed = ({ expected }: PoolSnapshot): string =>
  expected === undefined
    ? `the agent records no attempt, and the Secret with the pool's configuration can't be read, which tells whether the node applied it`
    : 'the agent records no attempt and the node does not look updated yet';

/** In a deployment that leaves the choice to people; others of the same pool may leave it to the budget. */
function whyNotTaken({ phase }: Member, { view, policy }: StepContext, stopped: Reason | undefined): Reason | undefined {
  if (stopped?.[0] === 'UNREADABLE' || stopped?.[0] === 'PAUSED') return stopped;
  if (phase === 'Candidate') return ['MANUAL', stops.MANUAL];
  const { manualMaximumParallel: most } = policy;
  if (most === undefined || view.slots.size < most) return undefined;
  return ['NO_FREE_SLOT', `manualMaximumParallel is ${most}, and being updated: ${[...view.slots.keys()].sort().join(', ')}`];
}
