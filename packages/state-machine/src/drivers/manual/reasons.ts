import { marks } from '@gardener-inplace/api';
import { risksOf } from '../../drain/check.js';
import { podsToDrain } from '../../drain/pods.js';
import type { DrainFacts } from '../../drain/risks.js';
import { toldSince } from '../../node/decode.js';
import { holdBlocker } from '../../node/hold.js';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import type { PoolNode } from '../../node/pool-node.js';
import { startingTaint } from '../../node/taints.js';
import { podName } from '../../objects/helpers.js';
import { durationText } from '../../objects/time.js';
import { agentReason, failureReason, type Reason, reasons, waitReason, withRemedy } from '../../rollout/reasons.js';
import { setAsideBlocker, type SetAsideNodes } from '../../rollout/set-aside.js';
import type { ConductorNode, ConductorPlan } from './types.js';

export interface ReasonContext {
  readonly facts: DrainFacts;
  /** Why the policy or the limit lets no node start. */
  readonly blocker: ConductorPlan['blocker'];
  /** How a conductor sees each node. */
  readonly conducted: ReadonlyMap<string, ConductorNode>;
  /** Updated nodes that `blocker` is about, once no node is waiting that could show it. */
  readonly unproven: ReadonlySet<string>;
  readonly setAside: SetAsideNodes;
  readonly updateTimeoutMilliseconds: number;
  readonly isRolling: boolean;
  readonly now: string;
}

export const hasVerdict = ({ blocker }: Partial<ConductorNode> = {}): boolean =>
  blocker?.code === 'NODE_WORSE' || blocker?.code === 'NODE_LOST';

/** What a node is waiting for, and what to do about it. */
export function reasonOf(member: PoolNode, context: ReasonContext): Reason {
  if (isUpdatedByGardenlet(member.node)) return reasons.gardenlet;
  const conducted = context.conducted.get(member.name);
  const judged = hasVerdict(conducted) ? conducted?.blocker : context.unproven.has(member.name) ? context.blocker : undefined;
  const recorded = setAsideBlocker(context.setAside, member.name) ?? judged;
  if (recorded !== undefined) return withRemedy([recorded.code, recorded.detail]);
  const [code, detail] = withRemedy(reasonByPhase(member, context));
  const isOverdue = !member.isFailed && conducted?.state === 'failed';
  return isOverdue ? ['OVERDUE', `past the conductor's deadline: ${detail}`] : [code, detail];
}

function reasonByPhase(member: PoolNode, context: ReasonContext): Reason {
  switch (member.phase) {
    case 'Idle':
      return idleReason(member, context);
    case 'Candidate':
      return candidateReason(member, context);
    case 'Selected':
      return ['SLOT', "selected, and the drain starts next; if it does not, check the Shoot's status"];
    case 'Draining':
      return drainingReason(member, context);
    case 'Ready':
    case 'Updating':
      return isTimedOut(member, context) ? timeoutReason(context) : agentReason(member.phase, member.marks);
    case 'Failed':
      return failureReason(member.marks.failureMessage ?? 'the node agent reported a failure');
    case 'Succeeded':
      return member.isReady ? reasons.move : reasons.notReady;
  }
}

/** Gardener records a timeout on the Machine only, so the policy's timeout stands in for that of the pool. */
export const isTimedOut = (
  { name, phase, marks: found }: PoolNode,
  { conducted, updateTimeoutMilliseconds, now }: ReasonContext,
): boolean =>
  (phase === 'Ready' || phase === 'Updating') &&
  (conducted.get(name)?.state === 'failed' || Date.parse(now) - Date.parse(toldSince(found) ?? now) > updateTimeoutMilliseconds);

const timeoutReason = ({ updateTimeoutMilliseconds }: ReasonContext): Reason => [
  'AGENT',
  `no result from the node agent in time (assuming ${durationText(updateTimeoutMilliseconds)}); check its log, then wait or run kubectl inplace retry`,
];

/** machine-controller-manager taints the nodes of old MachineSets before it labels them, in rolling updates too. */
export const isOutdated = ({ node }: PoolNode): boolean => node.spec?.taints?.some(({ key }) => key === marks.preferNoSchedule) === true;

function idleReason(member: PoolNode, { facts, isRolling, now }: ReasonContext): Reason {
  const { name, node, away, updatedAt } = member;
  if (member.hasStraySelection) {
    const command = `kubectl label node ${name} ${marks.selected}-`;
    return ['SELECTED_WITHOUT_CANDIDATE', `selected with no update pending, so the next rollout drains it at once; run ${command}`];
  }
  if (away === 'not-ready') return ['NOT_READY', 'not Ready, so it counts as unavailable; check its kubelet'];
  if (away === 'cordoned') return ['FOREIGN_CORDON', 'cordoned, so it counts as unavailable; uncordon it when it can take pods'];
  if (away === 'starting')
    return ['NODE_TAINTED', `the taint ${startingTaint(node)} keeps pods off; if it stays, check the node's DaemonSet pods`];
  const hold = holdBlocker(node, now);
  if (hold !== undefined) return [hold.code, hold.detail];
  const risk = isRolling ? undefined : risksOf(podsToDrain(member.pods), facts).find(({ effect }) => effect === 'blocks');
  if (risk !== undefined) return [risk.kind, `the next update will stall because pod ${risk.pod} ${risk.detail}; ${risk.help}`];
  if (isOutdated(member)) return ['START', 'outdated; it becomes a candidate next, or is replaced if the pool uses rolling updates'];
  return updatedAt === undefined ? ['IDLE', 'no in-place update is pending; nothing to do'] : ['DONE', 'updated; nothing to do'];
}

function candidateReason({ name, node }: PoolNode, { conducted, blocker, now }: ReasonContext): Reason {
  const planned = conducted.get(name);
  const found = holdBlocker(node, now) ?? planned?.blocker ?? blocker;
  if (found === undefined) return ['SELECTION', 'waiting to be selected; in a manual pool, use kubectl inplace roll or select'];
  return waitReason(found);
}

function drainingReason({ pods, marks: found }: PoolNode, { facts }: ReasonContext): Reason {
  if (found.reason === 'DrainSuccessful') return reasons.drained;
  const leaving = podsToDrain(pods, found.claim?.since ?? found.reasonSince);
  const risks = risksOf(leaving, facts);
  const risk = risks.find(({ effect }) => effect === 'blocks') ?? risks.find(({ effect }) => effect === 'delays');
  if (risk !== undefined) return [risk.kind, `pod ${risk.pod} ${risk.detail}; ${risk.help}`];
  const [first] = leaving;
  if (first === undefined) return ['DRAIN', 'being drained; no action needed'];
  const others = leaving.length > 1 ? ` and ${leaving.length - 1} more` : '';
  return ['PODS_LEAVING', `waiting for pod ${podName(first)}${others} to leave; no action needed`];
}
