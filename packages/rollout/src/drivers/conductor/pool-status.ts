// Computes the `PoolStatus` of a conducted pool, which its plans and its reports share.
import { createStatusLine, lostLines, type StatusLine } from '../../core/status/lines.js';
import { judgePool, type PoolJudgment } from '../../core/status/status.js';
import { readPoolNode } from '../../node/pool-node.js';
import type { Blocker } from '../../objects/blocker.js';
import { reasons } from '../../objects/reasons.js';
import type { ConductedNode } from './conducted-nodes.js';
import type { ConductorRollout } from './driver.js';
import { explainNodeWait } from './node-reasons.js';
import { createReasonContext, type ReasonContext } from './reason-context.js';
import type { ConductorNode } from './types.js';

/**
 * Describes each node to the core, which decides where the pool stands.
 *
 * @param blocker why the conductor starts no node
 * @param starting the nodes that get their slot with this plan
 */
export function judgeConductedPool(
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
  blocker: Blocker | undefined,
  starting?: readonly string[],
): PoolJudgment {
  const context = createReasonContext(rollout, nodes, blocker);
  const lines = rollout.nodes.map((member) => describeNode(rollout, member, context));
  const starts = rollout.starts();

  // The core does not know `NODES_FAILED`. With `NOTHING_TO_SELECT`, it shows the reason of a node
  // instead.
  const selectionBlocker = blocker?.code === 'NODES_FAILED' ? reasons.nothingToSelect : blocker;
  return judgePool(rollout, {
    lines: [...lines, ...lostLines(starts, lines)],
    selectionBlocker,
    starts,
    starting,
  });
}

function describeNode(
  rollout: ConductorRollout,
  member: ConductedNode,
  context: ReasonContext,
): StatusLine {
  const line = createStatusLine(member, () =>
    explainNodeWait(readPoolNode(member.node, rollout.podsOn(member.name)), context),
  );

  // If the pool was changed again during a node's update, the driver shows that node as waiting.
  // Its update is still running, though.
  const hasSupersededUpdate = member.state === 'waiting' && member.step !== undefined;
  return hasSupersededUpdate ? { ...line, state: 'updating' } : line;
}
