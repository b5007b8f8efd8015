import { marks } from '@gardener-inplace/api';
import { annotateNode } from '../../node/patch.js';
import { requestText, stagingOf } from '../../node/staging.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { needsSlot } from '../nodes.js';
import { isAsked, stagingWait } from '../staging.js';
import type { RolloutContext, RolloutNode } from '../types.js';

/** Why a node that a person has selected is not drained yet. For the nodes that we select, `decideStarts` says that. */
export const stagingWaitOfSelected = ({ driver, policy, now }: RolloutContext, { node, isAuto, phase }: RolloutNode) =>
  !isAuto && phase === 'Selected' ? stagingWait(node, { policy, now, checksum: driver.checksum }) : undefined;

/** Asks the agents of the next nodes to stage their update, and removes our requests that the agent has left behind. */
export function planStaging(rollout: RolloutContext): readonly Decision[] {
  const { policy, now } = rollout;
  return decideEach(rollout.nodes, (each) => {
    const { name, node, phase } = each;
    const { report, request } = stagingOf(node);
    const write = (why: string, value: string | null) =>
      decide('configure', `Node/${name}`, why, [annotateNode(node, { [marks.stagingRequest]: value })])!;
    if (report === undefined || (each.isUpdated && phase === 'Idle'))
      return request?.owner === policy.owner ? write('the node has nothing to stage', null) : undefined;
    if (!needsSlot(rollout, each) || isAsked(node)) return undefined;
    const starts = each.isAuto ? rollout.starts() : undefined;
    if (!(starts?.toStage?.includes(name) ?? stagingWaitOfSelected(rollout, each) !== undefined)) return undefined;
    const decision = write('the node stages its update before the drain', requestText(node, policy.owner, now));
    // The request may rest on a soak that has just ended.
    return starts?.reliesOn.length ? { ...decision, reliesOn: starts.reliesOn } : decision;
  });
}
