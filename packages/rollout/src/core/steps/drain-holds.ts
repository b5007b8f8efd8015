// Finds the pods that a drain skips, because their node has not waited them out. Such a pod was
// bound just before the cordon (kubernetes-sigs/karpenter#1167), tolerates the cordon, or has
// marked itself since. The node is not given back at once: among CI runners that mark themselves
// for each build, it would hardly ever be drained.
import type { PodHold } from '../../drain/pod-holds.js';
import {
  endOfContinuedHold,
  holdContextOf,
  listRunningHolds,
  mayWaitForPods,
} from '../gates/holding-pods.js';
import type { RolloutNode } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { isHalfUpdatedByUs } from './drain-timeout.js';

/** Lists the holds that still run on a node which we drain. A forced drain ignores them. */
export function listDrainHolds(rollout: RolloutContext, member: RolloutNode): readonly PodHold[] {
  const since = drainStartOf(member);
  if (since === undefined || !mayWaitForPods(rollout, member)) return [];

  // Only the update can return such a node to service.
  if (isHalfUpdatedByUs(member)) return [];

  const context = holdContextOf(rollout);
  const podWait =
    context.progress?.tracked?.find(({ name }) => name === member.name)?.podWait ?? {};
  if (podWait.isWaived === true) return [];

  return listRunningHolds(context, member.name).filter(
    (hold) => context.time < endOfContinuedHold(hold, podWait, since),
  );
}
