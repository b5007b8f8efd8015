// Decides how long a drain may make no progress (its idle timeout). The default is extended in two
// cases, in which giving the node back would only repeat the disruption: a new pod blocks every
// drain of the node, or a Kubernetes operator is restarting its pods one by one.
import type { Pod } from '@gardener-inplace/api';
import { type DrainNote, isAdmissionDenial } from '@gardener-inplace/node-state/internal';
import { covers } from '../../drain/budget-coverage.js';
import { clockSkewMilliseconds, needsReplacement } from '../../drain/pods.js';
import { parseDrainRefusal } from '../../node/history.js';
import { controllerOf, isTerminating } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';
import {
  findBudgetedEviction,
  keepsResponses,
  lastResponseOf,
  storedRefusalOf,
} from './drain-pod-facts.js';

/** The default timeout of two hours grows to at most 16 hours. */
const maximumDoublings = 3;
/** How long an operator may wait for one restarted pod to catch up before it restarts the next. */
const catchUpMilliseconds = 8 * 60 * minute;
/** Pods that were created within this time of each other were deployed together, not restarted. */
const deploymentMilliseconds = 30 * minute;

/** The facts that the idle timeout depends on. All times and durations are in milliseconds. */
interface IdleTimeoutInput {
  /** The pods that still have to leave. */
  readonly remaining: readonly Pod[];
  readonly note: DrainNote;
  /** When the drain last made progress. */
  readonly progressAt: number;
  /** The drain's timeout before any extension. */
  readonly timeout: number;
}

/** Chooses how long the drain may make no progress, in milliseconds. */
export function chooseIdleTimeout(
  rollout: RolloutContext,
  member: RolloutNode,
  { remaining, note, progressAt, timeout }: IdleTimeoutInput,
): number {
  if (!mayExtendTimeout(rollout, member)) return timeout;

  const operatorPods = remaining.filter((pod) => isLeftToOperator(rollout, member, pod, note));
  const doubledTimeout = timeout * 2 ** countDoublings(member, remaining, operatorPods);

  const restarts = operatorPods.flatMap((pod) => listPeerRestarts(rollout, member, pod));
  if (restarts.length === 0) return doubledTimeout;

  // Wait until the pod that was restarted last has had time to catch up. A restart after the
  // drain's last progress counts as if it had happened at that progress, so the wait has an end.
  const lastRestartAt = Math.min(Math.max(...restarts), progressAt);
  const caughtUpAt = lastRestartAt + catchUpMilliseconds;
  return Math.max(doubledTimeout, caughtUpAt - progressAt);
}

/** Whether the timeout gives the node back, and is not one that a user has configured. */
function mayExtendTimeout({ policy }: RolloutContext, { settings }: RolloutNode): boolean {
  const givesBack = (policy.onDrainTimeout ?? 'give-back') === 'give-back';
  const isConfigured = policy.isDrainTimeoutStated === true || Boolean(settings.drainTimeout);
  return givesBack && !isConfigured;
}

/**
 * Counts how often the timeout is doubled: once for each canceled drain, if the node has got a new
 * job or a new pod of an operator since the last one. Each time the node is given back, a job can
 * land on it, or the operator can finish the restart that the eviction asked for. With the same
 * timeout, every drain would then fail on a new pod.
 */
function countDoublings(
  member: RolloutNode,
  remaining: readonly Pod[],
  operatorPods: readonly Pod[],
): number {
  const canceledDrain = parseDrainRefusal(member.node);
  if (canceledDrain === undefined) return 0;

  const givenBackAt = Date.parse(canceledDrain.at) - clockSkewMilliseconds;
  const newPods = remaining.filter((pod) => creationTimeOf(pod) >= givenBackAt);
  const hasNewObstacle = newPods.some((pod) => endsByItself(pod) || operatorPods.includes(pod));
  return hasNewObstacle ? Math.min(canceledDrain.count, maximumDoublings) : 0;
}

/**
 * Whether an operator seems to refuse the pod's eviction in order to restart the pod itself. Such
 * operators refuse through a webhook, as Strimzi's Drain Cleaner does, or through a disruption
 * budget that allows no eviction.
 */
function isLeftToOperator(
  rollout: RolloutContext,
  member: RolloutNode,
  pod: Pod,
  note: DrainNote,
): boolean {
  if (!mayBelongToOperator(pod) || isTerminating(pod)) return false;

  const response = lastResponseOf(rollout, pod) ?? storedRefusalOf(note, pod);
  if (response !== undefined && isAdmissionDenial(response.detail)) return true;

  const eviction = findBudgetedEviction(rollout, member, pod);
  if (eviction?.blocker !== undefined) return eviction.blocker.code === 'IMPOSSIBLE_BUDGET';

  // No budget blocks the pod now. If a budget refused the last eviction, it has just opened, which
  // is what the drain was waiting for. The drain must not time out before the next eviction.
  if (response !== undefined) return response.outcome === 'blocked';
  // A caller that keeps no eviction responses, such as one that only reads, has to assume such a
  // refusal for every pod that has a budget.
  return !keepsResponses(rollout) && eviction !== undefined;
}

/** Operators restart long-running pods that have an identity. Those of a Deployment have none. */
function mayBelongToOperator(pod: Pod): boolean {
  const kind = controllerOf(pod)?.kind;
  if (kind === undefined || kind === 'ReplicaSet') return false;
  return !endsByItself(pod);
}

/**
 * Lists when other pods of the same controller or disruption budget were restarted. A restart shows
 * that the operator does move its pods, and this pod may be waiting for the restarted one.
 */
function listPeerRestarts(
  rollout: RolloutContext,
  member: RolloutNode,
  pod: Pod,
): readonly number[] {
  const { pods, otherPods } = rollout.cluster;
  const budgets = findBudgetedEviction(rollout, member, pod)?.budgets ?? [];
  const isPeer = (other: Pod): boolean =>
    controllerOf(other)?.uid === controllerOf(pod)?.uid ||
    budgets.some((budget) => covers(budget, other));

  const deployedBy = creationTimeOf(pod) + deploymentMilliseconds;
  return [...(pods ?? []), ...(otherPods ?? [])]
    .filter((other) => isScheduled(other) && isPeer(other))
    .map(creationTimeOf)
    .filter((createdAt) => createdAt > deployedBy);
}

/** Whether the pod runs to completion, as that of a Job does. */
const endsByItself = (pod: Pod): boolean => !needsReplacement(pod);

const isScheduled = ({ spec }: Pod): boolean => Boolean(spec?.nodeName);

const creationTimeOf = ({ metadata }: Pod): number => Date.parse(metadata?.creationTimestamp ?? '');
