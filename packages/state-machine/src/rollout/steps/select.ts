import { marks, resources } from '@gardener-inplace/api';
import { isDrainedElsewhere, markNode, type StepContext } from '../../drivers/machines/context.js';
import { formerHolders } from '../../drivers/machines/record.js';
import type { Member, PoolView } from '../../drivers/machines/view.js';
import { recordPatch } from '../../drivers/machines/writes.js';
import { isOrderOfOthers } from '../../node/decode.js';
import { claimTime } from '../../node/history.js';
import { holdBlocker } from '../../node/hold.js';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import { holdsSlot, type Phase } from '../../node/phase.js';
import { type Effect, transitionFor } from '../../node/transitions.js';
import { nameOf, own } from '../../objects/helpers.js';
import { isMoment } from '../../objects/time.js';
import type { Decision, Write } from '../../objects/write.js';
import { rulesOf } from '../../policy/rules.js';
import { fitting } from '../disruptions.js';
import { minReadyWaits } from '../facts.js';
import { mayBegin } from '../gates.js';
import { verdictText } from '../health/tracks.js';
import { timeBlocker } from '../policy-gates.js';
import { formatRecord, type Slot, slotId } from '../record.js';
import type { GateResult } from '../start-types.js';
import { type Grant, isPending, nextRecord } from './next-record.js';

/** The pool record first, then the nodes: a crash in between leaves a slot that is taken up again, never one that nobody knows of. */
export function planSelection(context: StepContext): readonly Decision[] {
  const { view } = context;
  if (view.holder === undefined) return [];
  const former = formerHolders(view.snapshot.deployments);
  // Who still decides by a former holder's record must fail on it first: two records grant more than the budget.
  const pending = former.length > 0 ? [] : grantsPending(context);
  const withdrawn = new Set(pending.map(({ member }) => member).filter((member) => isTooLate(member, context)));
  const grants = former.length > 0 ? [] : [...pending.filter(({ member }) => !withdrawn.has(member)), ...newGrants(context)];
  const claims = claimsOf(context, grants);
  const { selected, before } = nextRecord(view, grants, withdrawn);
  const gate = former.length === 0 && needsGate(context) ? context.gate() : undefined;
  const progress = gate === undefined ? view.record?.progress : gate.progress;
  const text = formatRecord({ templateHash: view.deployments[0]?.hash ?? '', selected, ...(progress && { progress }) });
  // Compared as text, so that one that nobody can read is replaced too.
  const standing = view.holder.metadata?.annotations?.[marks.poolRecord];
  const isStale = standing === undefined ? Object.keys(selected).length > 0 || progress !== undefined : standing !== text;
  const record: readonly Write[] = [
    ...before,
    ...(isStale ? [recordPatch(view.holder, text)] : []),
    ...former.map((deployment) => recordPatch(deployment, null)),
  ];
  if (record.length === 0 && claims.length === 0) return [];
  const failures = newFailures(view, gate);
  const names = grants.map(({ member }) => nameOf(member.node!));
  return [
    {
      kind: names.length > 0 ? 'select' : failures.length > 0 ? 'judge' : 'record',
      subject: `MachineDeployment/${nameOf(view.holder)}`,
      why: [...(names.length > 0 ? [`slots for ${names.join(', ')}`] : []), ...failures].join('; ') || 'the pool record is out of date',
      writes: [...record, ...claims],
      ...(gate !== undefined && gate.reliesOn.length > 0 && { reliesOn: gate.reliesOn }),
    },
  ];
}

/** Verdicts that become failures with this write. */
function newFailures({ record }: PoolView, gate: GateResult | undefined): readonly string[] {
  const known = new Set(record?.progress?.tracked?.filter(({ hasFailed }) => hasFailed).map(({ name }) => name));
  const failed = [...(gate?.verdicts ?? [])].filter(([name, { isFailed }]) => isFailed && !known.has(name));
  return failed.slice(0, 3).map(([name, verdict]) => verdictText(name, verdict));
}

const newGrants = (context: StepContext): readonly Grant[] =>
  context.view.isPaused ? [] : [...grantsToPeople(context), ...grantsByPolicy(context)];

/** A crash or a pause can leave a slot unused for hours. By then the node may be held, the window closed or a canary unhealthy. */
function isTooLate({ node, phase, deployment }: Member, { view, policy, now, gate }: StepContext): boolean {
  if (holdsSlot(phase)) return false;
  if (holdBlocker(node!, now) !== undefined) return true;
  const { progress, blocker } = deployment.isAuto ? gate() : {};
  if (blocker?.code === 'CANARY_UNHEALTHY' || blocker?.code === 'CANARY_FAILED') return !progress?.canaries.includes(nameOf(node!));
  return (
    progress !== undefined &&
    timeBlocker({ policy, rules: rulesOf(policy), shootInfo: view.snapshot.shootInfo, now }, progress) !== undefined
  );
}

function claimsOf(context: StepContext, grants: readonly Grant[]): readonly Write[] {
  const writes = grants.flatMap(({ member, slot }) => claim(context, member, slot));
  return writes.length === 0 ? [] : [...othersUnchanged(context.view, grants), ...writes];
}

/** The record's version tells nothing about the other deployments: whether one of theirs was paused meanwhile, a live read does. */
const othersUnchanged = ({ deployments, holder }: PoolView, grants: readonly Grant[]): readonly Write[] =>
  deployments
    .filter((deployment) => deployment.object !== holder && grants.some(({ member }) => member.deployment === deployment))
    .map(({ object: deployment }) => ({
      store: 'control',
      verb: 'check-unchanged',
      resource: resources.machineDeployments,
      object: { namespace: deployment.metadata?.namespace, name: nameOf(deployment) },
      resourceVersion: deployment.metadata?.resourceVersion ?? '',
    }));

function claim(context: StepContext, member: Member, { target, since }: Slot): readonly Write[] {
  const { phase } = member;
  if (phase === 'Draining' && !isDrainedElsewhere(context, member))
    // What is drained by nobody any more is drained from the start.
    return markNode(context, member, grantedTo('Selected'), { claim: { target, since } });
  const effects = holdsSlot(phase)
    ? transitionFor(phase === 'Updating' ? 'Ready' : phase, 'taken-over', 'orchestrator')?.then
    : grantedTo(phase);
  return markNode(context, member, effects ?? [], { claim: { target, since } });
}

const grantedTo = (phase: Phase): readonly Effect[] => transitionFor(phase, 'slot-granted', 'orchestrator')?.then ?? [];

/** Since when a node has the order of another orchestrator: a claim that is younger would take it back. */
const orderedSince = ({ state }: Member): string | undefined =>
  state && isOrderOfOthers(state.marks) ? state.marks.reasonSince : undefined;

/** Slots that the record grants and whose node does not show it yet; also nodes that another orchestrator took up. */
function grantsPending({ view, now }: StepContext): readonly Grant[] {
  if (view.isPaused) return [];
  return view.members.flatMap((member) => {
    const { node, state, phase, deployment, isUpdated } = member;
    // A success without a claim needs none any more.
    if (phase === 'Idle' || phase === 'Succeeded') return [];
    if (node === undefined || state === undefined || state.marks.claim !== undefined || isUpdated || deployment.newSet === undefined)
      return [];
    if (member.isGoing || isUpdatedByGardenlet(node)) return [];
    const slot = own(view.record?.selected, nameOf(node));
    const isRecorded =
      slot !== undefined && slot.uid === node.metadata?.uid && state.marks.lastUpdate !== slotId(slot) && isPending(slot, member);
    const ordered = phase === 'Ready' || phase === 'Updating' ? orderedSince(member) : undefined;
    const isTakenUp = phase === 'Draining' || phase === 'Failed' || ordered !== undefined;
    if (!isTakenUp && (!isRecorded || holdsSlot(phase))) return [];
    const since = ordered ?? (slot !== undefined && isMoment(slot.since) ? slot.since : claimTime(member, now));
    return [
      {
        member,
        slot: { uid: node.metadata?.uid ?? '', target: deployment.hash, since },
      },
    ];
  });
}

/** In a manual pool the person is the budget; a bound of one's own may be set. */
function grantsToPeople(context: StepContext): readonly Grant[] {
  const { view, policy, now } = context;
  const selected = view.members.filter((member) => !member.deployment.isAuto && member.phase === 'Selected' && mayBegin(member, context));
  const chosen = fitting(context, selected);
  const room =
    policy.manualMaximumParallel === undefined
      ? chosen.length
      : Math.max(0, policy.manualMaximumParallel - view.slots.size - minReadyWaits(context).length);
  return chosen.slice(0, room).map((member) => grant(member, now));
}

function grantsByPolicy(context: StepContext): readonly Grant[] {
  const start = needsGate(context) ? context.gate().start : [];
  if (start.length === 0) return [];
  const members = new Map(context.view.members.map((member) => [member.node?.metadata?.name, member]));
  return start.flatMap((name) => members.get(name) ?? []).map((member) => grant(member, context.now));
}

const needsGate = ({ view }: StepContext): boolean =>
  view.record?.progress !== undefined || view.members.some(({ phase, deployment }) => deployment.isAuto && phase !== 'Idle');

const grant = (member: Member, now: string): Grant => ({
  member,
  slot: { uid: member.node?.metadata?.uid ?? '', target: member.deployment.hash, since: claimTime(member, now) },
});
