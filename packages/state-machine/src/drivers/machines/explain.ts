import { type Node, type Pod, requireTimestamp } from '@gardener-inplace/api';
import { causeOf } from '../../drain/budgets.js';
import { notesOf, risksOf } from '../../drain/check.js';
import { lastingBlocker } from '../../drain/override.js';
import { isMoving, podsToDrain, staysBecause } from '../../drain/pods.js';
import { agentProblemsOf } from '../../node/agent-problems.js';
import { holdBlocker } from '../../node/hold.js';
import { lint } from '../../node/lint.js';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import { countOf, nameOf, podName } from '../../objects/helpers.js';
import type { Leader } from '../../objects/leader.js';
import type { Unreadable } from '../../objects/shape.js';
import { timeoutOf } from '../../objects/time.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { drainReason } from '../../rollout/drain-reason.js';
import { isFitForRelease, minReadyWait, missingNodes } from '../../rollout/facts.js';
import { passedOver, selectionStop, type SelectionStop } from '../../rollout/gates.js';
import { whoseAreNotStarting } from '../../rollout/health/nothing-starts.js';
import { verdictText } from '../../rollout/health/tracks.js';
import { isAboutHealth } from '../../rollout/policy-gates.js';
import { agentReason, failureReason, type Reason, reasons, waitReason, withRemedy } from '../../rollout/reasons.js';
import { lostNodeReport, type NodeReport } from '../../rollout/report.js';
import { setAsideBlocker } from '../../rollout/set-aside.js';
import type { GateResult, Verdict } from '../../rollout/start-types.js';
import { missingNodeOf, whatSurgeLacks, whoIsAway, whyNoNode } from './away.js';
import { type Budget, budgetOf, isLeaving, isWorking } from './budget.js';
import { awaitedTaint, isFailedAndKept, type StepContext } from './context.js';
import { contextOf } from './create-context.js';
import { whyFull } from './deployment-limits.js';
import { managerReason, managerStop } from './explain-manager.js';
import { planPool } from './plan.js';
import { whyPreserved } from './preservation.js';
import { type PoolSnapshot, readSnapshot, type SnapshotInput } from './snapshot.js';
import { healthOf } from './steps/health.js';
import { judgeSuccess } from './success.js';
import { leftOut, type Member, nodeNameOf, setAsideOf } from './view.js';
import { isPolicyMissing, type PoolWarning, setAsideWarnings, warningsOf } from './warnings.js';

/** The state of a pool, with a reason for everything that waits. */
export interface PoolReport {
  /** How many nodes may be away, and how many are. */
  readonly budget: Budget;
  /** Number of nodes that are on the desired template and hold no slot any more. */
  readonly updated: number;
  /** Number of nodes that count as failed, without those that were set aside. */
  readonly failed: number;
  /** Every machine exists, is updated and back in service, and the policy's health checks have passed. */
  readonly isComplete: boolean;
  /** Why no more nodes are selected; undefined while selection continues. */
  readonly selection: SelectionStop | undefined;
  /** Settings and states that need attention. */
  readonly warnings: readonly PoolWarning[];
  /** One entry for each machine and each lost node, sorted by node name. */
  readonly nodes: readonly NodeReport[];
  /** What the controller does next, in words. */
  readonly next: readonly string[];
  /** Malformed fields, which were ignored. One in a MachineDeployment stops the pool; see `selection`. */
  readonly unreadable: readonly Unreadable[];
  /** Which controller manages the pool; undefined if unknown. */
  readonly leader: Leader | undefined;
}

/**
 * Explains the state of a pool and each of its nodes, using the same logic as `planPool`. Use it whenever the Machines can be read;
 * otherwise use `explainNodePool`.
 *
 * @example explain(snapshot, {}, now).nodes.filter(({ phase }) => phase === 'Draining')
 */
export function explain(pool: SnapshotInput, policy: PoolPolicy, time: string | Date): PoolReport {
  const now = requireTimestamp(time, 'explain: now');
  const snapshot = readSnapshot(pool);
  const context = contextOf(snapshot, policy, now);
  const { view } = context;
  const isManaged = view.snapshot.leader === 'machine-controller-manager';
  const gate = isManaged || view.record?.progress === undefined ? undefined : context.gate();
  const aside = leftOut(view);
  const verdicts: GateResult['verdicts'] = gate?.verdicts ?? new Map();
  const updated = countOf(view.members, (member) => member.isUpdated && !member.holdsSlot && !verdicts.has(nodeNameOf(member)));
  const isProven =
    gate === undefined || (gate.progress === undefined && !isAboutHealth(gate.blocker) && !isPolicyMissing(view, context.policy));
  // The machine of a node that is gone for good may stay.
  const members = view.members.filter((member) => member.node !== undefined || !aside.includes(member));
  const isEachUpdated = members.every(({ phase, isUpdated }) => isUpdated && phase === 'Idle');
  const shown = view.members.map(nodeNameOf);
  const failed = view.members.filter((member) => member.phase === 'Failed' && !aside.includes(member)).map(nodeNameOf);
  const stop = isManaged ? managerStop(view) : selectionStop(context);
  const stopped = stop === undefined || isManaged ? undefined : stopReason(stop, context);
  return {
    budget: budgetWith(verdicts, context),
    updated,
    failed: new Set([...failed, ...[...verdicts].filter(([, { isFailed }]) => isFailed).map(([name]) => name)]).size,
    isComplete: isProven && isEachUpdated && view.members.length === view.replicas,
    selection: stop,
    warnings: [
      ...warningsOf(view, context.policy, now),
      ...(view.snapshot.leader === 'nobody' ? [nobodyLeads] : []),
      ...setAsideWarnings(setAsideOf(view), shown),
    ],
    nodes: [
      ...view.members.map((member) => report(member, context, gate, stopped)),
      ...[...verdicts]
        .filter(([name]) => !shown.includes(name))
        .map(([name, verdict]) => lostNodeReport(name, verdictReason(name, verdict))),
    ].sort((a, b) => (a.node < b.node ? -1 : 1)),
    next: planPool(snapshot, policy, now).map(({ kind, subject, why }) => `${kind} ${subject}: ${why}`),
    unreadable: view.unreadable,
    leader: view.snapshot.leader,
  };
}

const nobodyLeads: PoolWarning = {
  code: 'NOBODY_LEADS',
  detail: 'neither gardener-inplace-controller nor machine-controller-manager is running, so the rollout cannot progress',
  help: 'start one of them',
};

function report(member: Member, context: StepContext, gate: GateResult | undefined, stopped: Reason | undefined): NodeReport {
  const isManaged = context.view.snapshot.leader === 'machine-controller-manager';
  const [waitsFor, detail] = withRemedy(
    isManaged ? managerReason(member, context) : (recordedReason(member, context, gate) ?? reason(member, context, stopped)),
  );
  const agentProblems = agentProblemsOf(member.node ?? {});
  const missingNode = missingNodeOf(member);
  return {
    node: member.node === undefined ? '' : nameOf(member.node),
    ...(missingNode !== undefined && { missingNode }),
    machine: nameOf(member.machine),
    zone: member.zone,
    phase: member.phase,
    isUpdated: member.isUpdated && gate?.verdicts.has(nodeNameOf(member)) !== true,
    waitsFor,
    detail,
    evacuations: member.node === undefined || member.holdsSlot ? [] : evacuationsOf(context.view.podsOf(nameOf(member.node))),
    findings: member.node === undefined ? [] : lint(member.node, context.view.snapshot.leader),
    ...(agentProblems.length > 0 && { agentProblems }),
    notes: notesOn(member, context),
  };
}

const evacuationsOf = (pods: readonly Pod[]): readonly string[] => pods.filter(isMoving).map(podName);

function stopReason(stop: SelectionStop, context: StepContext): Reason {
  const blocker = stop === 'POLICY' ? context.gate().blocker : undefined;
  return blocker === undefined ? [stop, whyStopped(stop, context)] : waitReason(blocker);
}

function whyStopped(stop: SelectionStop, { view, policy, now }: StepContext): string {
  if (stop === 'PODS_NOT_STARTING') return whoseAreNotStarting(view, now);
  if (stop === 'NO_FREE_SLOT') return whoIsAway(view, policy);
  return stop === 'WAITING_FOR_SURGE' ? whatSurgeLacks(view) : stops[stop];
}

const stops: Readonly<Record<Exclude<SelectionStop, 'NO_FREE_SLOT' | 'WAITING_FOR_SURGE' | 'PODS_NOT_STARTING'>, string>> = {
  UNREADABLE: 'a MachineDeployment of the pool is malformed, so the rollout is stopped; fix the field listed under "unreadable" in -o yaml',
  PAUSED: reasons.paused[1],
  FAILURE_BUDGET_SPENT: 'too many nodes failed; fix the cause, then run kubectl inplace retry',
  POLICY: 'the rollout policy does not allow a node to start now; wait, or change the policy',
  MANUAL: reasons.manual[1],
  NOTHING_TO_SELECT: 'no node can be selected now',
};

function reason(member: Member, context: StepContext, stopped: Reason | undefined): Reason {
  const { view } = context;
  const { node, state, phase, isUpdated, deployment } = member;
  const blocked = healthOf(context, member)?.blocked;
  if (blocked !== undefined) return ['REPLACEMENT_BLOCKED', blocked];
  if (isFailedAndKept(context, member) && !member.holdsSlot) return ['PRESERVED', whyPreserved(member)];
  if (node === undefined || state === undefined) return whyNoNode(member);
  if (member.isGoing) return reasons.deleted;
  if (isUpdatedByGardenlet(node)) return reasons.gardenlet;
  const wait = minReadyWait(member, context);
  if (wait !== undefined) return [wait.code, wait.detail];
  if (phase === 'Idle' && isUpdated) return doneReason(node, context);
  const isWaiting = phase === 'Idle' || phase === 'Candidate' || phase === 'Selected';
  if (isWaiting && isLeaving(deployment)) return ['DELETION', 'its deployment is being deleted'];
  if (phase === 'Idle' && deployment.object.spec.paused === true) return reasons.paused;
  const over = isWaiting ? passedOver(member, context) : undefined;
  if (phase === 'Idle')
    return [
      'START',
      `becomes a candidate next${over === undefined ? '' : `, but will then wait: ${withRemedy([over.code, over.detail])[1]}`}`,
    ];
  if (isWaiting) {
    if (over !== undefined) return [over.code, over.detail];
    return (
      (deployment.isAuto ? whyNoSlot(member, context, stopped) : whyNotTaken(member, context, stopped)) ?? ['SLOT', 'gets a slot next']
    );
  }
  if (phase === 'Draining') return drainReason(member, context);
  if (phase === 'Ready' || phase === 'Updating') return agentReason(phase, state.marks);
  if (phase === 'Failed') return failureReason(state.marks.failureMessage);
  if (judgeSuccess(member, view.snapshot, context.now).is !== 'confirmed') return ['UNCONFIRMED', whyUnconfirmed(view.snapshot)];
  if (!member.isReady) return reasons.notReady;
  if (!isFitForRelease(view, member))
    return ['NODE_NOT_READY', 'updated and Ready, but another condition is unhealthy, so it keeps its slot; see kubectl describe node'];
  const taint = awaitedTaint(context, member);
  if (taint !== undefined)
    return [
      'NODE_TAINTED',
      `updated, but its new taint ${taint} keeps pods off, so it keeps its slot; check the component that set the taint`,
    ];
  return reasons.move;
}

const whyUnconfirmed = ({ expected }: PoolSnapshot): string =>
  expected === undefined
    ? `its success cannot be confirmed without the Secret that holds the pool's configuration; check that the Secret exists and is readable`
    : 'it reported success but does not look updated yet; if this lasts, check the log of the node agent';

/** The deployment's own limit is named unless something else stops the whole pool. */
function whyNoSlot({ deployment }: Member, context: StepContext, stopped: Reason | undefined): Reason | undefined {
  const full = stopped === undefined || stopped[0] === 'NO_FREE_SLOT' ? whyFull(deployment, context) : undefined;
  return full === undefined ? stopped : ['NO_FREE_SLOT', full];
}

/** In a deployment that leaves the choice to people; others of the same pool may leave it to the budget. */
function whyNotTaken({ phase }: Member, { view, policy }: StepContext, stopped: Reason | undefined): Reason | undefined {
  if (stopped?.[0] === 'UNREADABLE' || stopped?.[0] === 'PAUSED') return stopped;
  if (phase === 'Candidate') return reasons.manual;
  const { manualMaximumParallel: most } = policy;
  if (most === undefined || view.slots.size < most) return undefined;
  return [
    'NO_FREE_SLOT',
    `manualMaximumParallel is ${most}, and these nodes are being updated: ${[...view.slots.keys()].sort().join(', ')}`,
  ];
}

/** A node that is worse or lost counts as down, unless it does already. */
export function budgetWith(verdicts: GateResult['verdicts'], { view, policy }: StepContext): Budget {
  const budget = budgetOf(view, policy);
  if (verdicts.size === 0) return budget;
  const judged = view.members.filter((member) => member.node !== undefined && !member.isGoing && verdicts.has(nodeNameOf(member)));
  const more = countOf(judged, (member) => isWorking(view, member)) + Math.max(0, verdicts.size - judged.length - missingNodes(view));
  return { ...budget, down: budget.down + more, free: Math.max(0, budget.free - more) };
}

export const verdictReason = (name: string, verdict: Verdict): Reason => [verdict.code, verdictText(name, verdict)];

/** What the rollout's record and the people's decisions say about a member, where that matters more than its phase. */
export function recordedReason(member: Member, { view }: StepContext, gate: GateResult | undefined): Reason | undefined {
  const name = nodeNameOf(member);
  const verdict = gate?.verdicts.get(name);
  if (verdict !== undefined && (verdict.isFailed || !member.holdsSlot) && !gate?.start.includes(name)) return verdictReason(name, verdict);
  const isJudged = member.phase === 'Idle' && member.isUpdated && gate?.reliesOn.includes(name) === true;
  // While nodes wait, their lines give the reason.
  const isLast = isJudged && gate.verdicts.size === 0 && view.members.every(({ isUpdated }) => isUpdated);
  const unproven = isLast && isAboutHealth(gate.blocker) ? gate.blocker : undefined;
  const found = setAsideBlocker(setAsideOf(view), name) ?? unproven;
  return found && [found.code, found.detail];
}

/** What to know about a node's pods before or during its drain. */
export function notesOn({ node, machine, state, isUpdated }: Member, { view, policy }: StepContext): readonly string[] {
  if (node === undefined || (isUpdated && state?.marks.claim === undefined)) return [];
  const since = state?.marks.claim?.since;
  const pods = view.podsOf(nameOf(node));
  // The node's reason covers budgets. Replicas and features cannot be judged from one pool.
  const risks = risksOf(podsToDrain(pods, since), {
    drainTimeoutMilliseconds: timeoutOf(machine.spec.drainTimeout, policy.drainTimeoutMilliseconds),
    budgetsOf: () => [],
    deadlockOf: () => undefined,
    replicasOf: () => undefined,
    localClaims: () => [],
    missingFeatures: () => [],
  });
  const returned = pods.filter((pod) => staysBecause(pod, since) === 'returned').map(podName);
  return [
    ...notesOf(risks),
    ...returned.map((name) => `pod ${name} tolerates the cordon (node.kubernetes.io/unschedulable) and came back, so it stays`),
  ];
}

/** A disruption budget that blocks the node's drain however long it waits. */
export function budgetReason(node: Node, { disruptions }: StepContext): Reason | undefined {
  const found = disruptions.on(nameOf(node)).map(lastingBlocker).find(Boolean);
  return found && [found.code, `${causeOf(found)}; ${found.help}`];
}

/** A node that is up to date, with whatever would get in the way of its next update. */
export function doneReason(node: Node, context: StepContext): Reason {
  const hold = holdBlocker(node, context.now);
  if (hold !== undefined) return ['DONE', `up to date, and ${hold.detail}`];
  const blocked = budgetReason(node, context);
  return ['DONE', blocked === undefined ? 'up to date; nothing to do' : `up to date, but its next drain will stall on ${blocked[1]}`];
}
