import { marks } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';
import { isUnanswered, requestText, withdrawn } from '../../node/staging-requests.js';
import { isAsked } from '../gates/staging.js';
import { needsSlot } from '../observe/nodes.js';
import type { UpdateContext } from './driver.js';

/**
 * Asks the agents of the next nodes to stage their update, and removes our requests that the agent
 * has left behind.
 */
export function planStaging(rollout: UpdateContext): readonly Decision[] {
  const { policy, now } = rollout;
  return decideEach(rollout.nodes, (member) => {
    const { name, node, phase } = member;
    const { report, request } = stagingOf(node);
    const write = (why: string, value: string | null) =>
      decide('configure', `Node/${name}`, why, [
        annotateNode(node, {
          [rollout.driver.requestKeyOf?.(member) ?? marks.stagingRequest]: value,
        }),
      ])!;
    if (report === undefined || (member.isUpdated && phase === 'Idle')) {
      return request?.owner === policy.owner
        ? write('the node has nothing to stage', null)
        : undefined;
    }
    // A recurring pool asks another node instead, so agents that return must not all stage at once.
    if (rollout.driver.isRecurring === true && isAsked(node) && isUnanswered(node, now)) {
      return write(
        'the agent has not answered the request to stage',
        requestText(node, policy.owner, now, withdrawn),
      );
    }
    if (!needsSlot(rollout, member) || isAsked(node)) return undefined;
    const starts = rollout.starts();
    if (!starts.toStage?.includes(name)) return undefined;
    const decision = write(
      'the node stages its update before the drain',
      requestText(node, policy.owner, now),
    );
    // The request may rely on a soak that has just ended.
    return starts.reliesOn.length > 0 ? { ...decision, reliesOn: starts.reliesOn } : decision;
  });
}
