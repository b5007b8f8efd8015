import type { Node } from '@gardener-inplace/api';
import { type Effect, transitionFor } from '@gardener-inplace/node-state';
import { readMarks } from '@gardener-inplace/node-state/internal';
import { hasShownLife } from '../../node/heartbeats.js';
import { taintOfUpdate } from '../../node/taints.js';
import { nameOf } from '../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import { isCompared, isFitForRelease } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import { markNode, mirror, type UpdateContext } from './driver.js';

/**
 * Returns a node to service once the driver has stored its success: our marks, our cordon and our
 * autoscaler annotation go.
 */
export const planReleases = (rollout: UpdateContext): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    const target = member.isGoing ? undefined : reachedTarget(rollout, member);
    if (target === undefined || !rollout.driver.hasStored(member, target)) return undefined;
    const row = transitionFor('Succeeded', 'move-seen', 'orchestrator')!;
    const effects = staysProtected(rollout, member)
      ? row.then.filter((effect) => effect !== 'release autoscaler')
      : row.then;
    return decide('release', `Node/${member.name}`, row.why, [
      ...mirror(rollout, member, 'released'),
      ...markNode(
        rollout,
        member,
        rollout.policy.taintAfterUpdate ? [...effects, 'taint'] : effects,
      ),
    ]);
  });

/**
 * The target of a finished update, which may no longer be the wanted one. A node that is not
 * healthy has not finished.
 */
export function reachedTarget(rollout: UpdateContext, member: RolloutNode): string | undefined {
  if (member.phase !== 'Succeeded' || member.marks.ready || !isSettled(rollout, member)) {
    return undefined;
  }
  const success = rollout.driver.judgeSuccess(member);
  return success.is === 'confirmed' ? success.target : undefined;
}

/** Whether a node is healthy, alive, and free of the taints that its update caused. */
export const isSettled = (rollout: UpdateContext, member: RolloutNode): boolean =>
  isFitForRelease(rollout, member) &&
  hasShownLife(rollout.cluster.heartbeats, member.node, member.marks) &&
  awaitedTaint(rollout, member) === undefined;

/**
 * A taint that keeps a node cordoned after its update. A node with a baseline is compared after the
 * uncordon instead.
 */
export const awaitedTaint = (rollout: UpdateContext, member: RolloutNode): string | undefined =>
  member.marks.claim === undefined || isCompared(rollout, member)
    ? undefined
    : taintOfUpdate(member.node, member.marks, member.settings.wantedTaints, rollout.now);

/**
 * Whether the node stays protected from the autoscaler although the update is over. A soaking
 * canary is empty, so it would be removed first.
 */
export const staysProtected = (
  { driver, record, starts }: UpdateContext,
  member: RolloutNode,
): boolean =>
  driver.isProtected?.(member) === true ||
  driver.unreadable !== undefined ||
  ((record?.progress?.canaries.length ?? 0) > 0 && starts().soaking.includes(member.name));

/**
 * Takes our marks off a node that has left the pool. The ready mark goes first, so that no agent
 * begins meanwhile.
 */
export function giveBack(
  rollout: Pick<RolloutContext, 'policy' | 'now' | 'id'>,
  node: Node,
  why: string,
): Decision | undefined {
  const marks = readMarks(node);
  const effects: readonly Effect[] = marks.ready
    ? ['close gate']
    : ['clear marks', 'uncordon', 'release autoscaler', 'remember update'];
  return decide(
    'release',
    `Node/${nameOf(node)}`,
    why,
    markNode(rollout, { node, marks }, effects),
  );
}
