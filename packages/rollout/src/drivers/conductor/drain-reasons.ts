// Says what holds up a drain that Gardener runs, judging from the pods that are still on the node.
import type { Pod } from '@gardener-inplace/api';
import { awaitsItsTurn, inTurnAdvice } from '../../core/status/budget-turns.js';
import { futureDeadline } from '../../core/status/reasons.js';
import { findPodRisks } from '../../drain/check.js';
import { podsToDrain } from '../../drain/pods.js';
import type { DrainRisk } from '../../drain/risks.js';
import type { PoolNode } from '../../node/pool-node.js';
import { waitHelp } from '../../objects/blocker-codes.js';
import { blocked, type Blocker, createBlocker } from '../../objects/blocker.js';
import { podName } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import type { ReasonContext } from './reason-context.js';

/** With this timeout, `futureDeadline` returns undefined. */
const unknownTimeout = NaN;

interface GardenerDrain {
  /** When the drain began. */
  readonly since: string | undefined;
  /** The pods that have yet to leave. */
  readonly pods: readonly Pod[];
}

/** Returns what a node waits for while Gardener, and not the conductor, drains it. */
export function gardenerDrainReason(member: PoolNode, context: ReasonContext): Blocker {
  const { marks } = member;
  if (marks.reason === 'DrainSuccessful') return reasons.drained;

  // Nodes do not show the pool's drain timeout, so the end is known only if the policy sets one.
  const since = marks.claim?.since ?? marks.reasonSince;
  const timeout = context.drainFacts().drainTimeoutMilliseconds ?? unknownTimeout;
  const until = futureDeadline(since, timeout, context.now);

  const drain = { since, pods: podsToDrain(member.pods, since) };
  const reason = findDelayingRisk(member, drain, context) ?? leavingPodsReason(drain);
  return { ...reason, ...(until !== undefined && { until }) };
}

/** Returns a blocker for the pod that delays the drain. A pod that blocks it comes first. */
function findDelayingRisk(
  member: PoolNode,
  drain: GardenerDrain,
  context: ReasonContext,
): Blocker | undefined {
  // A risk that only `disrupts` an application does not hold up the drain.
  const allRisks = findPodRisks(drain.pods, context.drainFacts());
  const risks = allRisks.filter(({ effect }) => effect !== 'disrupts');
  const worstRisk = risks.find(({ effect }) => effect === 'blocks') ?? risks[0];
  if (worstRisk === undefined) return undefined;

  const reason = riskReason(worstRisk);
  const isOrdinaryWait = member.isReady && risks.every((risk) => isTurnWait(risk, drain, context));
  return isOrdinaryWait ? createBlocker({ ...reason, ...inTurnAdvice }) : reason;
}

/** Whether the risk is only that a pod waits for its turn under a disruption budget. */
function isTurnWait(risk: DrainRisk, drain: GardenerDrain, context: ReasonContext): boolean {
  if (risk.kind !== 'BUDGET_USED_UP') return false;

  const pod = drain.pods.find((each) => podName(each) === risk.pod);
  if (pod === undefined) return false;

  const budgets = context.drainFacts().budgetsOf(pod);
  return awaitsItsTurn(context, { pod, budgets }, drain.since);
}

function leavingPodsReason({ pods }: GardenerDrain): Blocker {
  const [first] = pods;
  if (first === undefined) return blocked('DRAIN', 'being drained');

  const others = pods.length > 1 ? ` and ${pods.length - 1} more` : '';
  return blocked('PODS_LEAVING', `waiting for pod ${podName(first)}${others} to leave`, {
    help: waitHelp,
  });
}

/** Turns the risk of one pod into a blocker, whose cause begins with `prefix`. */
export function riskReason({ kind, pod, detail, help }: DrainRisk, prefix = ''): Blocker {
  return createBlocker({ code: kind, cause: `${prefix}pod ${pod} ${detail}`, help });
}
