import { type MachineLastOperation, type MachinePhase, marks } from '@gardener-inplace/api';
import { checkDrained, drainWrites } from '../../drain/writes.js';
import { isDrainedElsewhere, markNode, type StepContext } from '../../drivers/machines/context.js';
import { hasWantedConfiguration, isConfigurationAwaited, judgeSuccess } from '../../drivers/machines/success.js';
import type { Member } from '../../drivers/machines/view.js';
import { machinePatch, machineStatus } from '../../drivers/machines/writes.js';
import { isRunOver, toldSince } from '../../node/decode.js';
import { claimTime, formatRefusal, refusalOf } from '../../node/history.js';
import { type Claim, claimId } from '../../node/marks.js';
import { transitionFor } from '../../node/transitions.js';
import { nameOf } from '../../objects/helpers.js';
import { timeoutOf } from '../../objects/time.js';
import { decide, decideEach, type Decision, type Write } from '../../objects/write.js';
import { drainOf } from '../drain.js';

/**
 * Carries every node that holds a slot one step on: drain, ready, deadline, verdict. Moving and releasing are steps of their own. A
 * machine that is being deleted is its provider's: its node is not told to begin an update that would be cut short.
 */
export function planProgress(context: StepContext): readonly Decision[] {
  return decideEach(context.view.members, (member) => {
    if (member.isGoing) return undefined;
    if (member.node === undefined) return watchLost(context, member);
    if (member.phase === 'Draining') return drain(context, member);
    if (member.phase === 'Ready' || member.phase === 'Updating') return watchDeadline(context, member);
    if (member.phase === 'Failed') return acceptFailure(context, member);
    return member.phase === 'Succeeded' ? acceptSuccess(context, member) : undefined;
  });
}

const subjectOf = ({ node }: Member): string => `Node/${nameOf(node!)}`;

function drain(context: StepContext, member: Member): Decision | undefined {
  const { node, state, deployment, isUpdated } = member;
  const claim = state?.marks.claim;
  if (node === undefined || claim === undefined) return undefined;
  const subject = subjectOf(member);
  if (claim.target !== deployment.hash && deployment.newSet !== undefined && !isUpdated) return retarget(context, member);
  if (state !== undefined && isRunOver(state.marks)) return drainAnew(context, member, claim);
  if (isDrainedElsewhere(context, member)) return undefined;
  if (hasWantedConfiguration(member, context.view.snapshot, context.now)) return finishAtOnce(context, member);
  if (!state?.marks.cordoned) return undefined;
  const plan = drainOf(context, member);
  if (plan === undefined) return undefined;
  if (plan.isDrained) return markReady(context, member);
  const { why, writes } = drainWrites(plan, context.now);
  return decide('drain', subject, why, writes);
}

/** What an agent has applied before it never reports again. */
function finishAtOnce(context: StepContext, member: Member): Decision | undefined {
  const row = transitionFor(member.phase, 'already-updated', 'orchestrator');
  return row && decide('acknowledge', subjectOf(member), row.why, markNode(context, member, row.then));
}

/** The deadline counts from now, or from the end of the run where the agent's clock is ahead. */
function drainAnew(context: StepContext, member: Member, { target }: Claim): Decision | undefined {
  const since = claimTime(member, context.now);
  const row = transitionFor('Draining', 'run-over', 'orchestrator')!;
  return decide('select', subjectOf(member), row.why, markNode(context, member, row.then, { claim: { target, since } }));
}

/**
 * The Machine's phase changes only after the node is ready. If machine-controller-manager took over in between, it would count a Machine in
 * phase `InPlaceUpdating` whose node is not selected as unavailable forever.
 */
function markReady(context: StepContext, { node, machine, state }: Member): Decision | undefined {
  const row = transitionFor('Draining', 'drained', 'orchestrator')!;
  const claim = state!.marks.claim!;
  return {
    kind: 'mark-ready',
    subject: `Node/${nameOf(node!)}`,
    why: row.why,
    writes: [
      checkDrained(nameOf(node!), claim.since),
      ...fenceMachine(context, machine, claim),
      ...markNode(context, { node, state }, row.then),
    ],
  };
}

/**
 * Writes to the Machine, so that a move which a former leader decided earlier fails on its version. Once per claim is enough; repeating it
 * would keep a controller that crashes after this write from ever reaching the next one.
 */
function fenceMachine({ policy, now }: StepContext, machine: Member['machine'], claim: Claim): readonly Write[] {
  const id = claimId(claim);
  if (policy.vocabulary !== 'shipped')
    return machine.metadata?.annotations?.[marks.readyFor] === id
      ? []
      : [machinePatch(machine, { metadata: { annotations: { [marks.readyFor]: id } } })];
  const description = `In-place update: drained for ${id}`;
  return machine.status?.lastOperation?.description === description
    ? []
    : [inPlaceStatus(machine, 'Running', 'Processing', now, description)];
}

const inPlaceStatus = (
  machine: Member['machine'],
  phase: MachinePhase,
  state: MachineLastOperation['state'],
  now: string,
  description = `In-place update: ${phase}`,
): Write =>
  machineStatus(machine, {
    currentStatus: { phase, lastUpdateTime: now },
    lastOperation: { type: 'InPlaceUpdate', state, description, lastUpdateTime: now },
  });

const isUntold = ({ policy }: StepContext, { machinePhase }: Member): boolean =>
  policy.vocabulary === 'shipped' && ['', 'Available', 'Running', 'Unknown'].includes(machinePhase);

/** An agent may be through before the phase of its machine follows: then the operation alone tells that an update is under way. */
const isBeingUpdated = ({ machine: { status }, machinePhase, isUpdated }: Member): boolean =>
  machinePhase === 'InPlaceUpdating' ||
  (!isUpdated && status?.lastOperation?.type === 'InPlaceUpdate' && status.lastOperation.state === 'Processing');

/** A rebooting node must not be judged unhealthy. */
const updateMachineStatus = ({ now }: StepContext, member: Member): Decision | undefined =>
  decide('acknowledge', subjectOf(member), 'its machine is being updated', [
    inPlaceStatus(member.machine, 'InPlaceUpdating', 'Processing', now),
  ]);

function watchDeadline(context: StepContext, member: Member): Decision | undefined {
  const { policy, now } = context;
  const { node, state, machine } = member;
  const since = state && toldSince(state.marks);
  if (hasWantedConfiguration(member, context.view.snapshot, now) && state?.phase === 'Ready') return finishAtOnce(context, member);
  const timeout = timeoutOf(machine.spec.inPlaceUpdateTimeout, policy.updateTimeoutMilliseconds);
  if (node === undefined || since === undefined) return undefined;
  const isOver = Date.parse(now) - Date.parse(since) > timeout;
  if (!isOver || (state?.phase === 'Ready' && isConfigurationAwaited(member, context.view.snapshot, now)))
    return isUntold(context, member) ? updateMachineStatus(context, member) : undefined;
  const row = transitionFor(member.phase, 'deadline-passed', 'orchestrator')!;
  // In the shipped vocabulary the deadline is told by the machine alone, so that a late success of the agent still counts.
  const writes =
    policy.vocabulary === 'shipped' ? [inPlaceStatus(machine, 'InPlaceUpdateFailed', 'Failed', now)] : markNode(context, member, row.then);
  return decide('fail-overdue', subjectOf(member), row.why, writes);
}

/** Also the time of a node that is gone runs: its machine would be waited for without end. */
function watchLost(context: StepContext, { machine }: Member): Decision | undefined {
  const { phase: told, lastUpdateTime = '' } = machine.status?.currentStatus ?? {};
  const timeout = timeoutOf(machine.spec.inPlaceUpdateTimeout, context.policy.updateTimeoutMilliseconds);
  if (told !== 'InPlaceUpdating' || !(Date.parse(context.now) - Date.parse(lastUpdateTime) > timeout)) return undefined;
  return decide('fail-overdue', `Machine/${nameOf(machine)}`, 'the node is gone, and did not come back in time', [
    inPlaceStatus(machine, 'InPlaceUpdateFailed', 'Failed', context.now),
  ]);
}

function acceptFailure(context: StepContext, member: Member): Decision | undefined {
  const { node, state, deployment, machine } = member;
  if (node === undefined || state === undefined) return undefined;
  const { claim } = state.marks;
  if (deployment.isAuto && claim !== undefined && claim.target !== deployment.hash && deployment.newSet !== undefined)
    return retarget(context, member);
  // Told by the deadline alone: the gate stays open, a late success still counts.
  if (state.phase !== 'Failed') return undefined;
  const row = transitionFor('Failed', 'acknowledged', 'orchestrator')!;
  const isTold = context.policy.vocabulary !== 'shipped' || !isBeingUpdated(member);
  return decide('acknowledge', subjectOf(member), row.why, [
    ...(isTold ? [] : [inPlaceStatus(machine, 'InPlaceUpdateFailed', 'Failed', context.now)]),
    ...(state.marks.ready ? markNode(context, member, row.then) : []),
  ]);
}

function acceptSuccess(context: StepContext, member: Member): Decision | undefined {
  const { node, state, machine, deployment } = member;
  if (node === undefined || state === undefined) return undefined;
  const success = judgeSuccess(member, context.view.snapshot, context.now);
  if (success.is === 'for another target') return reject(context, member);
  if (success.is === 'outdated') return deployment.newSet === undefined ? undefined : retarget(context, member);
  if (success.is === 'unconfirmed' && state.marks.claim !== undefined) return undefined;
  const row = transitionFor('Succeeded', 'acknowledged', 'orchestrator')!;
  const isTold = context.policy.vocabulary !== 'shipped' || !(isBeingUpdated(member) || member.machinePhase === 'InPlaceUpdateFailed');
  return decide('acknowledge', subjectOf(member), row.why, [
    ...(isTold ? [] : [inPlaceStatus(machine, 'InPlaceUpdateSuccessful', 'Successful', context.now)]),
    ...(state.marks.ready ? markNode(context, member, row.then) : []),
  ]);
}

/** Another run may bring the right target, but not for ever: whoever watches must be told. */
function reject(context: StepContext, member: Member): Decision | undefined {
  const { attempt, claim, rejectedResults } = member.state!.marks;
  const isHopeless = rejectedResults >= context.policy.maximumRejectedResults;
  const row = transitionFor('Succeeded', isHopeless ? 'rejected-too-often' : 'result-rejected', 'orchestrator')!;
  const message = `The agent keeps reporting success for ${attempt?.target ?? 'no target'} instead of ${claim?.target ?? 'no target'}`;
  return decide('repair', subjectOf(member), row.why, markNode(context, member, row.then, { message }));
}

/** The node is claimed for the wanted template, and drained for it again. */
function retarget(context: StepContext, member: Member): Decision | undefined {
  const { node, deployment, phase } = member;
  const row = transitionFor(phase, 'retargeted', 'orchestrator');
  if (node === undefined || row === undefined) return undefined;
  const claim = { target: deployment.hash, since: claimTime(member, context.now) };
  return decide('select', subjectOf(member), row.why, markNode(context, member, row.then, { claim }));
}

/**
 * Gives nodes back whose pods can't leave because of a disruption budget: a node that is cordoned for nothing helps nobody, and a pod is
 * not killed because the budget is used up. The node is asked again after a pause that grows.
 */
export function planGivenUp(context: StepContext): readonly Decision[] {
  return decideEach(context.view.members, (member) => {
    const { node, phase, isGoing } = member;
    if (node === undefined || phase !== 'Draining' || isGoing || isDrainedElsewhere(context, member)) return undefined;
    const reason = drainOf(context, member)?.givenUp;
    if (reason === undefined) return undefined;
    const row = transitionFor('Draining', 'drain-given-up', 'orchestrator')!;
    const message = formatRefusal(refusalOf(node), reason);
    return decide('give-up', `Node/${nameOf(node)}`, `${reason}; ${row.why}`, markNode(context, member, row.then, { message }));
  });
}
