// The nodes that have left a pool without Machines, for example because a label has changed, and
// still have its marks. The core does not know them, so this file gives them back, and says how
// they hold up the pool meanwhile.
import type { Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import {
  decodeNode,
  holdsSlot,
  isAgentUpdatingHost,
  isUpdatedByGardenlet,
  poolAnnotation,
  readMarks,
} from '@gardener-inplace/node-state/internal';
import { isClosedBy } from '../../node/closed.js';
import { isExclusionLeftOver } from '../../node/load-balancers.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { listed, nameOf } from '../../objects/helpers.js';
import { writeFailureBlocker } from '../../objects/reasons.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import type { RolloutNode } from '../../core/node.js';
import { noProgress, type RolloutProgress } from '../../core/record/progress.js';
import { takesNoSlot } from '../../core/record/set-aside.js';
import { unwritableNodes } from '../../core/status/activity.js';
import { withNodeInText } from '../../core/status/status.js';
import { planNodeOpening } from '../../core/steps/closing.js';
import { markNode } from '../../core/steps/driver.js';
import { releaseInAnyPhase } from '../../core/steps/release.js';
import type { RolloutContext } from '../../core/types.js';

type DepartedNode = Pick<RolloutNode, 'node' | 'phase' | 'marks'>;

export type DepartedNodes = readonly DepartedNode[];

/** How the departed nodes hold up the pool. */
export interface DepartureWait {
  /** Why the pool is not complete. */
  readonly blocker: Blocker;
  /** Whether an agent is still updating one of the nodes. */
  readonly isAgentAtWork: boolean;
  /** Set if the nodes only have to be given back, which should take moments. */
  readonly pendingCleanup: Blocker | undefined;
  /** Set if the update of one of the nodes has timed out. */
  readonly alert: Blocker | undefined;
}

/** Finds the nodes outside the pool that it has made candidates, and that have no slot anywhere. */
export function findDepartedCandidates(
  otherNodes: readonly Node[],
  poolId: string | undefined,
): DepartedNodes {
  if (poolId === undefined) return [];

  return otherNodes
    .filter((node) => annotationsOf(node)[poolAnnotation] === poolId)
    .map((node) => ({ node, ...decodeNode(node) }))
    .filter(({ node, phase }) => !holdsSlot(phase) && !isUpdatedByGardenlet(node));
}

/** Removes the pool's marks from the nodes that have left it. */
export function planDepartures(
  rollout: RolloutContext,
  departed: DepartedNodes,
): readonly Decision[] {
  // Pods must not return to a node while its agent is at work.
  const releasable = departed.filter((each) => !isAgentUpdatingHost(each));
  const why = 'the node left the pool';

  return [
    ...decideEach(releasable, ({ node }) => releaseInAnyPhase(rollout, node, why)),
    ...planReturnsToLoadBalancers(rollout),
    ...decideEach(findClosedDepartedNodes(rollout), (node) => planNodeOpening(rollout, node)),
  ];
}

/**
 * Returns to the load balancers the departed nodes that a user has uncordoned. No release does that
 * for a failed node which is set aside, because such a node keeps its marks.
 */
function planReturnsToLoadBalancers(rollout: RolloutContext): readonly Decision[] {
  const { setAside, cluster } = rollout;
  if (setAside.size === 0) return [];

  return decideEach(cluster.nodes, (node) => {
    const name = nameOf(node);
    const isStillExcluded = setAside.has(name) && isExclusionLeftOver(node);
    if (!isStillExcluded || isMember(rollout, name)) return undefined;

    const writes = markNode(rollout, { node, marks: readMarks(node) }, ['rejoin load balancers']);
    return decide('configure', `Node/${name}`, 'the node is back in service', writes);
  });
}

/**
 * Finds the nodes outside the pool that it has closed to new pods. Other pools may have the same
 * owner, so only the record shows that the taint on such a node is ours.
 */
function findClosedDepartedNodes(rollout: RolloutContext): readonly Node[] {
  const { record, cluster, policy } = rollout;
  const closed = record?.progress?.closed ?? [];

  return closed
    .filter(({ name }) => !isMember(rollout, name))
    .flatMap(({ name }) => cluster.nodes.filter((node) => nameOf(node) === name))
    .filter((node) => isClosedBy(node, policy.owner));
}

function isMember({ nodes }: RolloutContext, name: string): boolean {
  return nodes.some((member) => member.name === name);
}

/**
 * Adds the departed nodes that are still closed to the next progress. They stay in the record until
 * they are open, because the caller stores the record before it sends the write that opens them.
 */
export function withClosedDepartedNodes(
  rollout: RolloutContext,
  progress: RolloutProgress | undefined,
): RolloutProgress | undefined {
  const names = findClosedDepartedNodes(rollout).map(nameOf);
  const stored = rollout.record?.progress?.closed ?? [];
  const kept = stored.filter(({ name }) => names.includes(name));
  if (kept.length === 0) return progress;

  const closed = [...(progress?.closed ?? []), ...kept];
  return { ...(progress ?? noProgress), closed };
}

/**
 * Describes the pool's wait for its departed nodes, or returns undefined if it waits for none. The
 * pool must not count as complete meanwhile: a caller that stops then would leave them cordoned.
 */
export function describeDepartureWait(
  rollout: RolloutContext,
  departed: DepartedNodes,
): DepartureWait | undefined {
  // A user can end the wait for an agent by setting its node aside.
  const awaited = departed.filter(
    (each) => !isAgentUpdatingHost(each) || !takesNoSlot(rollout.setAside, nameOf(each.node)),
  );
  if (awaited.length === 0) return undefined;

  const blocker = notGivenBack(awaited);
  const isAgentAtWork = awaited.some(isAgentUpdatingHost);
  const overdue = awaited.filter((each) => isOverdue(rollout, each));
  return {
    blocker,
    isAgentAtWork,
    pendingCleanup: isAgentAtWork ? undefined : (findRefusedWrite(rollout, awaited) ?? blocker),
    alert: overdue.length > 0 ? notGivenBack(overdue) : undefined,
  };
}

function notGivenBack(departed: DepartedNodes): Blocker {
  const names = listed(departed.map(({ node }) => nameOf(node)));
  const cause = `${names} left the pool, and returns to service once its update has ended`;
  const help = 'if this lasts, check the log of the program that updates it, or set the node aside';
  return blocked('AGENT', cause, { help });
}

/**
 * Whether the node's update has outlasted `updateTimeout`, or began at an unknown time. No step
 * marks a departed node as failed, so the status has to report that.
 */
function isOverdue({ policy, now }: RolloutContext, departed: DepartedNode): boolean {
  if (!isAgentUpdatingHost(departed)) return false;

  const elapsed = Date.parse(now) - Date.parse(readyMarkSince(departed.marks) ?? '');
  // An unknown start gives `NaN`, which is not in time.
  const isInTime = elapsed <= policy.updateTimeoutMilliseconds;
  return !isInTime;
}

/** Returns the blocker of the first node whose writes keep failing. */
function findRefusedWrite(rollout: RolloutContext, departed: DepartedNodes): Blocker | undefined {
  for (const { node } of departed) {
    const refusal = writeFailureBlocker(unwritableNodes(rollout), nameOf(node));
    if (refusal !== undefined) return withNodeInText(refusal, nameOf(node));
  }
  return undefined;
}
