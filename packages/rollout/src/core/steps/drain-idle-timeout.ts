// When a drain without progress waits longer than the default timeout, because giving the node back
// would only repeat the disruption.
import type { Pod } from '@gardener-inplace/api';
import { type DrainNote, isAdmissionDenial } from '@gardener-inplace/node-state/internal';
import { covers } from '../../drain/budgets.js';
import { isReplaced } from '../../drain/evictions.js';
import { clocksDifferByMilliseconds } from '../../drain/pods.js';
import { parseDrainRefusal } from '../../node/history.js';
import { controllerOf, isTerminating, own, podName } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** How long an operator may wait for one restarted pod to catch up before it restarts the next. */
const catchUpMilliseconds = 8 * 60 * minute;
/**
 * Pods that were created closer together were deployed together, which says nothing about their
 * operator.
 */
const deployMilliseconds = 30 * minute;

/** Times are milliseconds. */
interface Standstill {
  readonly remaining: readonly Pod[];
  readonly note: DrainNote;
  readonly progressAt: number;
  /** The drain's timeout. */
  readonly idleTimeout: number;
}

/**
 * How long the drain may make no progress, in milliseconds. A timeout that the user has configured
 * is never extended.
 */
export function chooseIdleTimeout(
  rollout: RolloutContext,
  member: RolloutNode,
  { remaining, note, progressAt, idleTimeout }: Standstill,
): number {
  const { policy } = rollout;
  const isDefault =
    (policy.onDrainTimeout ?? 'give-back') === 'give-back' &&
    !policy.isDrainTimeoutStated &&
    !member.settings.drainTimeout;
  if (!isDefault) return idleTimeout;
  const operated = remaining.filter((pod) => isLeftToOperator(rollout, member.name, pod, note));
  // Whenever the node is given back, a new job lands on it, or an operator still restarts the pod
  // that it was asked for.
  const { at = '', count = 0 } = parseDrainRefusal(member.node) ?? {};
  const isNew = (pod: Pod): boolean =>
    podCreationTime(pod) >= Date.parse(at) - clocksDifferByMilliseconds;
  const hasNewPod = remaining.some(
    (pod) => isNew(pod) && (!isReplaced(pod) || operated.includes(pod)),
  );
  const restarts = operated.flatMap((pod) => restartsBeside(rollout, member.name, pod));
  // Later restarts do not count, so the wait has an end.
  const caughtUpAt = Math.min(progressAt, Math.max(...restarts)) + catchUpMilliseconds;
  return Math.max(idleTimeout * (hasNewPod ? 2 ** Math.min(count, 3) : 1), caughtUpAt - progressAt);
}

const podCreationTime = ({ metadata }: Pod): number =>
  Date.parse(metadata?.creationTimestamp ?? '');

/**
 * Whether the pod is refused in the way of operators that restart their pods themselves: by a
 * webhook or a disruption budget that allows no eviction. They manage pods that have an identity,
 * so not those of a Deployment. Strimzi's Drain Cleaner is one.
 */
function isLeftToOperator(
  { cluster, disruptions }: RolloutContext,
  node: string,
  pod: Pod,
  { refusal }: DrainNote,
): boolean {
  const kind = controllerOf(pod)?.kind;
  if (kind === undefined || kind === 'ReplicaSet' || !isReplaced(pod) || isTerminating(pod)) {
    return false;
  }
  const answer =
    own(cluster.evictions, pod.metadata?.uid ?? '') ??
    (refusal?.pod === podName(pod) ? refusal : undefined);
  if (isAdmissionDenial(answer?.detail ?? '')) return true;
  const eviction = disruptions.on(node).find((each) => each.pod === pod);
  if (eviction?.blocker !== undefined) return eviction.blocker.code === 'IMPOSSIBLE_BUDGET';
  // The budget allows evictions again, which is what the drain was waiting for. The drain must not
  // time out before the next attempt to evict the pod.
  if (answer !== undefined) return answer.outcome === 'blocked';
  return cluster.evictions === undefined && eviction !== undefined;
}

/**
 * When other pods of the same controller or budget were restarted. That shows that such pods can
 * leave, and what this one may wait for.
 */
function restartsBeside(
  { cluster, disruptions }: RolloutContext,
  node: string,
  pod: Pod,
): readonly number[] {
  const budgets = disruptions.on(node).find((each) => each.pod === pod)?.budgets ?? [];
  const isPeer = (other: Pod): boolean =>
    controllerOf(other)?.uid === controllerOf(pod)?.uid ||
    budgets.some((budget) => covers(budget, other));
  return [...(cluster.pods ?? []), ...(cluster.otherPods ?? [])]
    .filter((other) => Boolean(other.spec?.nodeName) && isPeer(other))
    .map(podCreationTime)
    .filter((created) => created > podCreationTime(pod) + deployMilliseconds);
}
