import { marks, type Pod } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';
import { isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { unwritableNodes } from '../../core/status/activity.js';
import { createStatusLine, lostLines, type StatusLine } from '../../core/status/lines.js';
import { findPodRisks } from '../../drain/check.js';
import { gatherDrainFacts } from '../../drain/facts.js';
import { podsToDrain } from '../../drain/pods.js';
import type { DrainFacts, DrainRisk } from '../../drain/risks.js';
import { conductedSince, readyMarkSince } from '../../node/other-programs.js';
import { holdBlocker } from '../../node/hold.js';
import { type PoolNode, readPoolNode } from '../../node/pool-node.js';
import { startingTaint } from '../../node/taints.js';
import { advice, blocked, type Blocker, createBlocker } from '../../objects/blocker.js';
import { lazy, podName } from '../../objects/helpers.js';
import { reasons, refusedWrites } from '../../objects/reasons.js';
import { isAboutHealth } from '../../core/gates/policy.js';
import { isJustBack } from '../../core/observe/unreleased-slots.js';
import { setAsideBlocker, type SetAsideNodes } from '../../core/record/set-aside.js';
import { awaitsItsTurn, inTurnAdvice } from '../../core/status/budget-turns.js';
import {
  asReasonOfWaitingNode,
  drainReason,
  futureDeadline,
  notReadyReason,
  updateReason,
} from '../../core/status/reasons.js';
import { judgePool } from '../../core/status/status.js';
import type { ConductorRollout } from './driver.js';
import type { NodePool } from './node-pools.js';
import type { ConductorNode, ConductorPlan, ConductorSnapshot } from './types.js';

export interface ReasonContext {
  readonly facts: () => DrainFacts;
  /** Pods that the scheduler cannot place. */
  readonly unscheduledPods: () => readonly Pod[];
  /** What the conductor's own drain of a node waits for. */
  readonly explainDrain: (node: string) => Blocker;
  /** Why the policy or the limit lets no node start. */
  readonly blocker: ConductorPlan['blocker'];
  /** How a conductor sees each node. */
  readonly conducted: ReadonlyMap<string, ConductorNode>;
  /** Updated nodes that `blocker` is about, once no node is waiting that could show it. */
  readonly unproven: ReadonlySet<string>;
  readonly unwritable: ConductorSnapshot['unwritable'];
  readonly setAside: SetAsideNodes;
  readonly updateTimeoutMilliseconds: number;
  readonly isRolling: boolean;
  readonly now: string;
}

export const keepsSlot = ({ blocker }: Partial<ConductorNode> = {}): boolean =>
  blocker?.code === 'NODE_WORSE' || blocker?.code === 'NODE_LOST';

/** What a node is waiting for, as far as the nodes show it. */
export function explainNodeWait(member: PoolNode, context: ReasonContext): Blocker {
  if (isUpdatedByGardenlet(member.node)) return reasons.gardenlet;
  const conducted = context.conducted.get(member.name);
  // Once an unhealthy node is to get its next update, what that update waits for matters more.
  const isUnproven = member.phase === 'Idle' && context.unproven.has(member.name);
  const poolBlocker = isUnproven ? context.blocker : undefined;
  const judged = keepsSlot(conducted) ? conducted?.blocker : poolBlocker;
  const recorded =
    setAsideBlocker(context.setAside, member.name) ??
    judged ??
    (member.isFailed ? undefined : refusedWrites(context.unwritable, member.name));
  if (recorded !== undefined) return recorded;
  const reason = reasonByPhase(member, context);
  const isOverdue = !member.isFailed && conducted?.state === 'failed';
  return isOverdue
    ? blocked('OVERDUE', `not back in service in time: ${reason.cause}`, {
        help: reason.help,
        action: reason.action,
      })
    : reason;
}

function reasonByPhase(member: PoolNode, context: ReasonContext): Blocker {
  switch (member.phase) {
    case 'Idle':
      return idleReason(member, context);
    case 'Candidate':
      return candidateReason(member, context);
    case 'Selected':
      return blocked('SLOT', 'selected, and the drain starts next', {
        help: "if it does not, check the Shoot's status",
      });
    case 'Draining':
      return conductedSince(member.node) === undefined
        ? drainingReason(member, context)
        : context.explainDrain(member.name);
    case 'Ready':
    case 'Updating':
    case 'Failed':
      return isTimedOut(member, context)
        ? timeoutReason(member, context)
        : updateReason(member, context.updateTimeoutMilliseconds, context.now);
    case 'Succeeded':
      return member.isReady ? reasons.move : notReadyReason(member, context.now);
  }
}

/**
 * Gardener records a timeout on the Machine only, so the policy's timeout is used in place of the
 * pool's.
 */
export const isTimedOut = (
  { name, phase, marks: nodeMarks }: PoolNode,
  { conducted, updateTimeoutMilliseconds, now }: ReasonContext,
): boolean =>
  (phase === 'Ready' || phase === 'Updating') &&
  (conducted.get(name)?.state === 'failed' ||
    Date.parse(now) - Date.parse(readyMarkSince(nodeMarks) ?? now) > updateTimeoutMilliseconds);

const timeoutReason = ({ name }: PoolNode, { updateTimeoutMilliseconds }: ReasonContext): Blocker =>
  blocked(
    'AGENT',
    `no result from the node agent in time (assuming ${durationText(updateTimeoutMilliseconds)})`,
    advice({ type: 'retry', node: name, intro: 'check its log, then wait or' }),
  );

/**
 * machine-controller-manager taints the nodes of old MachineSets before it labels them, in rolling
 * updates too.
 */
export const isOutdated = ({ node }: PoolNode): boolean =>
  node.spec?.taints?.some(({ key }) => key === marks.preferNoSchedule) === true;

function idleReason(member: PoolNode, { facts, isRolling, now }: ReasonContext): Blocker {
  const { name, node, away, updatedAt } = member;
  if (member.hasStraySelection) {
    return blocked(
      'SELECTED_WITHOUT_CANDIDATE',
      'selected with no update pending, so the next rollout drains it at once',
      advice({ type: 'deselect', node: name }),
    );
  }
  if (away === 'not-ready') return blocked('NOT_READY', 'not Ready, so it counts as unavailable');
  if (away === 'cordoned') {
    return blocked('FOREIGN_CORDON', 'cordoned, so it counts as unavailable', {
      help: 'uncordon it when it can take pods',
    });
  }
  if (away === 'starting') {
    return blocked('NODE_TAINTED', `the taint ${startingTaint(node)} keeps pods off`, {
      shownAs: isJustBack(member, Date.parse(now)) ? 'STARTING' : undefined,
      help: "if it stays, check the node's DaemonSet pods",
    });
  }
  const hold = holdBlocker(node, now);
  if (hold !== undefined) return hold;
  const risk = isRolling
    ? undefined
    : findPodRisks(podsToDrain(member.pods), facts()).find(({ effect }) => effect === 'blocks');
  if (risk !== undefined) return riskReason(risk, 'the next update may stall because ');
  if (isOutdated(member)) {
    return blocked('START', 'outdated', {
      help: 'it becomes a candidate next, or is replaced if the pool uses rolling updates',
    });
  }
  return updatedAt === undefined
    ? blocked('IDLE', 'no in-place update is pending')
    : blocked('DONE', 'updated');
}

const riskReason = ({ kind, pod, detail, help }: DrainRisk, lead = ''): Blocker =>
  createBlocker({ code: kind, cause: `${lead}pod ${pod} ${detail}`, help });

function candidateReason(
  { name, node }: PoolNode,
  { conducted, blocker, now }: ReasonContext,
): Blocker {
  const waitsFor = holdBlocker(node, now) ?? conducted.get(name)?.blocker ?? blocker;
  return waitsFor === undefined
    ? blocked(
        'SELECTION',
        'waiting to be selected',
        advice({ type: 'select', intro: 'in a manual pool,' }),
      )
    : asReasonOfWaitingNode(waitsFor);
}

/**
 * Nodes do not show the pool's drain timeout, so the end is known only if the policy states one.
 */
function drainingReason(member: PoolNode, context: ReasonContext): Blocker {
  const nodeMarks = member.marks;
  if (nodeMarks.reason === 'DrainSuccessful') return reasons.drained;
  const since = nodeMarks.claim?.since ?? nodeMarks.reasonSince;
  const until = futureDeadline(since, context.facts().drainTimeoutMilliseconds ?? NaN, context.now);
  return { ...leavingReason(member, context, since), ...(until !== undefined && { until }) };
}

function leavingReason(
  { pods, isReady }: PoolNode,
  context: ReasonContext,
  since: string | undefined,
): Blocker {
  const facts = context.facts();
  const leaving = podsToDrain(pods, since);
  const risks = findPodRisks(leaving, facts).filter(({ effect }) => effect !== 'disrupts');
  function isOrdinary({ kind, pod: name }: DrainRisk): boolean {
    const pod =
      kind === 'BUDGET_USED_UP' ? leaving.find((each) => podName(each) === name) : undefined;
    return (
      pod !== undefined && awaitsItsTurn(context, { pod, budgets: facts.budgetsOf(pod) }, since)
    );
  }
  const risk = risks.find(({ effect }) => effect === 'blocks') ?? risks[0];
  if (risk !== undefined) {
    return isReady && risks.every(isOrdinary)
      ? createBlocker({ ...riskReason(risk), ...inTurnAdvice })
      : riskReason(risk);
  }
  const [first] = leaving;
  if (first === undefined) return blocked('DRAIN', 'being drained');
  const others = leaving.length > 1 ? ` and ${leaving.length - 1} more` : '';
  return blocked('PODS_LEAVING', `waiting for pod ${podName(first)}${others} to leave`, {
    help: 'no action needed',
  });
}

export function reasonContext(
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
  blocker: ConductorPlan['blocker'],
): ReasonContext {
  const { cluster, policy, setAside, now } = rollout;
  const { isDrainTimeoutStated, drainTimeoutMilliseconds, updateTimeoutMilliseconds } = policy;
  const isDone = nodes.every(({ state }) => state === 'done');
  const unhealthy = blocker?.action?.type === 'accept' ? [blocker.action.node ?? ''] : [];
  const listUnprovenNodes = (): readonly string[] =>
    isDone ? [...rollout.starts().reliesOn, ...unhealthy] : unhealthy;
  return {
    facts: lazy(() =>
      gatherDrainFacts(cluster as NodePool['cluster'], {
        now,
        ...(isDrainTimeoutStated && { drainTimeoutMilliseconds }),
      }),
    ),
    unscheduledPods: rollout.unscheduledPods,
    explainDrain: (node) =>
      drainReason(
        rollout,
        rollout.nodes.find(({ name }) => name === node)!,
      ),
    blocker,
    conducted: new Map(nodes.map((node) => [node.name, node])),
    unproven: new Set(isAboutHealth(blocker) ? listUnprovenNodes() : []),
    unwritable: unwritableNodes(rollout),
    setAside,
    updateTimeoutMilliseconds,
    isRolling: !isDone || blocker !== undefined,
    now,
  };
}

/** @param starting the nodes that get their slot with this plan */
export function judgeConducted(
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
  blocker: ConductorPlan['blocker'],
  starting?: readonly string[],
) {
  const context = reasonContext(rollout, nodes, blocker);
  const members = rollout.nodes.map((member): StatusLine => {
    const line = createStatusLine(member, () =>
      explainNodeWait(readPoolNode(member.node, rollout.podsOn(member.name)), context),
    );
    // An update from before the pool was changed again is still one.
    return member.state === 'waiting' && member.step !== undefined
      ? { ...line, state: 'updating' }
      : line;
  });
  const starts = rollout.starts();
  const stop = blocker?.code === 'NODES_FAILED' ? reasons.nothingToSelect : blocker;
  return judgePool(rollout, {
    lines: [...members, ...lostLines(starts, members)],
    stop,
    starts,
    starting,
  });
}
