import type { Node } from '@gardener-inplace/api';
import { isLeaving, isWorking } from '../drivers/machines/budget.js';
import { isHealthy, problemConditionsOf } from '../drivers/machines/health.js';
import { hasSlot, type Member, nodeNameOf, type PoolView, setAsideOf } from '../drivers/machines/view.js';
import { decodeNode, isRunOver } from '../node/decode.js';
import { lastUpdateTimes } from '../node/history.js';
import { holdsSlot } from '../node/phase.js';
import { removalTaints, startingTaint } from '../node/taints.js';
import { countOf, findCondition, isReady, nameOf } from '../objects/helpers.js';
import { minute, timestamp } from '../objects/time.js';
import type { PoolPolicy } from '../policy/policy.js';
import { noProgress, tracksOf } from './progress.js';
import { isLeftOut } from './set-aside.js';
import type { GateNode, PolicyBlocker, Removal } from './start-types.js';

interface Facts {
  readonly view: PoolView;
  readonly policy: PoolPolicy;
  readonly now: string;
}

/** A node is back a little after its agent reports success. This bound keeps a controller's downtime out of the measured time. */
const returnAllowance = 5 * minute;

/** Members as the rollout policy sees them. */
export function gateNodes(view: PoolView, members: readonly Member[], startable: ReadonlySet<Member> = new Set()): readonly GateNode[] {
  const running = new Set(view.record?.progress?.running.map(({ name }) => name));
  return members.flatMap((member): GateNode | [] => {
    const { node, machine, state, phase, isUpdated, isGoing, deployment } = member;
    if (node === undefined || state === undefined || isGoing) return [];
    const wantedTaints = deployment.object.spec.template.spec.nodeTemplate?.spec?.taints;
    const base = { node, isAway: !isWorking(view, member), wantedTaints, problemConditions: problemConditionsOf(machine) };
    if (phase === 'Failed') return { ...base, state: 'failed' };
    // A node that has registered again does not inherit the slot of its namesake.
    if (hasSlot(view, member) && view.slots.get(nameOf(node))?.uid === (node.metadata?.uid ?? ''))
      return {
        ...base,
        state: 'updating',
        isUntouched: isUntouched(member),
        isReturning: phase === 'Succeeded' && !isFitForRelease(view, member),
      };
    if (!isUpdated) return isLeaving(deployment) ? [] : { ...base, state: 'waiting', isBlocked: !startable.has(member) };
    const done = {
      ...base,
      state: 'done',
      hasSuccess: true,
      isUpdated: state.marks.lastUpdate?.startsWith(`${deployment.hash}@`),
    } as const;
    if (!running.has(nameOf(node))) return done;
    if (startingTaint(node) !== undefined) return { ...base, state: 'updating', isReturning: true };
    const times = lastUpdateTimes(state.marks);
    const isEndKnown = times !== undefined && times.ended > times.begun && times.ended < Date.UTC(9999, 0);
    return { ...done, endedAt: isEndKnown ? timestamp(times.ended + returnAllowance) : undefined };
  });
}

/** Whether the node is compared with a baseline after its uncordon. */
export const isCompared = ({ record }: PoolView, member: Member): boolean =>
  tracksOf(record?.progress ?? noProgress).find(({ name }) => name === nodeNameOf(member))?.baseline?.node !== undefined;

/** Whether an updated node may be uncordoned. Only the comparison can tell whether a problem is new, and a new version could not reach it. */
export const isFitForRelease = (view: PoolView, member: Member): boolean =>
  isHealthy(member.machine, member.node) || (member.isReady && isCompared(view, member));

/** Whether no update is at work on the node. A drain after an attempt is that of a retry. */
const isUntouched = ({ phase, state }: Pick<Member, 'phase' | 'state'>): boolean =>
  phase === 'Draining' ? !isRunOver(state!.marks) : !holdsSlot(phase);

/** Why a tracked node is leaving or gone, as far as the machines tell. */
export function removalsOf(view: PoolView): (name: string, uid: string) => Removal | undefined {
  let members: ReadonlyMap<string, Member> | undefined;
  return (name, uid) => {
    const member = (members ??= new Map(view.members.toSorted(goingFirst).map((each) => [nodeNameOf(each), each]))).get(name);
    if (member === undefined) {
      const orphan = view.orphanedNodes.find((node) => nameOf(node) === name);
      if (orphan !== undefined) return isWorkingAs(uid, orphan) && isUntouched(withState(orphan)) ? 'intended' : 'unexplained';
      // A scale-down leaves the pool short of nothing.
      return missingNodes(view) > 0 ? 'unseen' : undefined;
    }
    if (!member.deployment.isAuto) return 'elsewhere';
    const isLeavingPool = member.isGoing || member.isScaledDown || isLeaving(member.deployment);
    if (member.node === undefined) return isLeavingPool && missingNodes(view) === 0 ? undefined : 'unexplained';
    if (!isLeavingPool && !member.node.spec?.taints?.some(({ key }) => removalTaints.includes(key))) return undefined;
    return isWorkingAs(uid, member.node) && isUntouched(member) ? 'intended' : 'unexplained';
  };
}

const isWorkingAs = (uid: string, node: Node): boolean => (node.metadata?.uid ?? '') === uid && isReady(node);

const goingFirst = (a: Member, b: Member): number => Number(b.isGoing) - Number(a.isGoing);

function withState(node: Node): Pick<Member, 'phase' | 'state'> {
  const state = decodeNode(node);
  return { phase: state.phase, state };
}

/** Replicas without a node, which the pool's limit counts as down. */
export function missingNodes(view: PoolView): number {
  const setAside = setAsideOf(view);
  const isThere = (member: Member): boolean => !member.isGoing && (member.node !== undefined || isLeftOut(setAside, nodeNameOf(member)));
  return Math.max(0, view.replicas - countOf(view.members, isThere));
}

/** With `waitMinReadySeconds`, an updated node takes pods at once, but counts as away until it has been ready for long enough. */
export function minReadyWait(
  { node, state, deployment, isUpdated, isAvailable }: Member,
  { policy, now }: Facts,
): Required<PolicyBlocker> | undefined {
  const seconds = policy.waitMinReadySeconds === true ? (deployment.object.spec.minReadySeconds ?? 0) : 0;
  const times = seconds > 0 && isUpdated && isAvailable && state !== undefined ? lastUpdateTimes(state.marks) : undefined;
  if (node === undefined || times === undefined) return undefined;
  // After an update without a restart, the Ready condition is older than the update.
  const readySince = Date.parse(findCondition(node, 'Ready')?.lastTransitionTime ?? '') || 0;
  const end = Math.min(Math.max(times.ended, readySince) + seconds * 1000, Date.UTC(9999, 0));
  if (end <= Date.parse(now)) return undefined;
  const until = timestamp(end);
  return { code: 'MIN_READY', detail: `${nameOf(node)} is updated, but counts as away until ${until} because of minReadySeconds`, until };
}

/** Those of the whole pool; the first ends first. */
export const minReadyWaits = (facts: Facts): readonly PolicyBlocker[] =>
  facts.policy.waitMinReadySeconds === true
    ? facts.view.members.flatMap((member) => minReadyWait(member, facts) ?? []).sort((a, b) => Date.parse(a.until) - Date.parse(b.until))
    : [];

/** Updated nodes that take pods but still count as away: the record has not found them well yet, or they wait for `minReadySeconds`. */
export function notBack(facts: Facts): ReadonlySet<string> {
  const { members, record } = facts.view;
  const unproven = new Set(
    record?.progress?.tracked?.filter(({ state }) => state === 'updating' || state === 'worse').map(({ name }) => name),
  );
  const isAway = (member: Member): boolean => unproven.has(nodeNameOf(member)) || minReadyWait(member, facts) !== undefined;
  return new Set(members.filter((member) => member.isUpdated && member.node !== undefined && isAway(member)).map(nodeNameOf));
}
