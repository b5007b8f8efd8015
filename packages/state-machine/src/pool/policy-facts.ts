import { startingTaint } from '../machine/taints.js';
import { lastUpdateTimes } from '../node/update-times.js';
import { minute, timestamp } from '../policy/calendar.js';
import type { GateNode, PolicyBlocker } from '../policy/gate-types.js';
import { isLeaving } from './budget.js';
import { nameOf } from './decision.js';
import type { PoolPolicy } from './policy.js';
import { hasSlot, type Member, type PoolView } from './view.js';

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
    const { node, state, phase, isUpdated, isGoing, deployment } = member;
    if (node === undefined || state === undefined || isGoing) return [];
    if (phase === 'Failed') return { node, state: 'failed' };
    if (hasSlot(view, member)) return { node, state: 'updating' };
    if (!isUpdated) return isLeaving(deployment) ? [] : { node, state: 'waiting', isBlocked: !startable.has(member) };
    if (!running.has(nameOf(node))) return { node, state: 'done' };
    if (startingTaint(node) !== undefined) return { node, state: 'updating' };
    const times = lastUpdateTimes(state.marks);
    const isEndKnown = times !== undefined && times.ended > times.begun && times.ended < Date.UTC(9999, 0);
    return { node, state: 'done', endedAt: isEndKnown ? timestamp(times.ended + returnAllowance) : undefined };
  });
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
  const readySince = Date.parse(node.status?.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? '') || 0;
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
