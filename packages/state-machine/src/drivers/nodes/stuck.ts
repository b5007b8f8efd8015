// The condition Blocked of an InPlacePool.
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { isAtWork, readyMarkSince } from '../../node/decode.js';
import type { Phase } from '../../node/phase.js';
import { type Blocker, needsPerson } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import { waitingFor } from '../../rollout/control-plane.js';
import { isLeftOut } from '../../rollout/set-aside.js';
import type { RolloutContext } from '../../rollout/types.js';
import type { PoolRollout } from './pool.js';
import { type Leavers, type Line, notGivenBack, type Summary } from './summary.js';

/** A hold with an end is over without anybody. */
export const isLasting = (found: Blocker | undefined): boolean =>
  found !== undefined && needsPerson(found) && (found.code !== 'HELD' || found.until === undefined);

/** What keeps the pool from completing until a person acts, even while other nodes go on. */
export function stuckOn(
  found: PoolRollout,
  { lines }: Summary,
  phases: readonly Phase[],
  blocker: Blocker | undefined,
): Blocker | undefined {
  const { rollout, unknown, refusalOf, left } = found;
  if (blocker?.code !== 'FAILED' && isLasting(blocker)) return withNode(blocker!, blocker!.action?.node);
  const isStuck = ({ name }: Line, at: number): boolean =>
    !isLeftOut(rollout.setAside, name) &&
    (phases[at] === 'Failed' || isLasting(unknown(name)) || (phases[at] === 'Draining' && isLasting(refusalOf(name))));
  const line = lines.find(isStuck);
  if (line !== undefined) return withNode(line.reason(), line.name);
  const overdue = left.filter((each) => isOverdue(rollout, each) && !isLeftOut(rollout.setAside, nameOf(each.node)));
  return overdue.length > 0 ? notGivenBack(overdue) : brokenControlPlane(rollout);
}

/** Neither a hold nor an agent's message names its node. */
export const withNode = (blocker: Blocker, node: string | undefined): Blocker =>
  node !== undefined && (blocker.code === 'FAILED' || blocker.code === 'HELD')
    ? { ...blocker, cause: `on ${node}, ${blocker.cause}` }
    : blocker;

/** No step fails a node that has left the pool. */
const isOverdue = ({ policy, now }: RolloutContext, each: Leavers[number]): boolean =>
  isAtWork(each) && !(Date.parse(now) - Date.parse(readyMarkSince(each.marks) ?? '') <= policy.updateTimeoutMilliseconds);

/** The control plane node that has to be repaired before one of the pool's can start. */
function brokenControlPlane({ nodes, setAside, controlPlane }: RolloutContext): Blocker | undefined {
  const waiting = nodes.filter(
    ({ name, node, phase }) =>
      ['Candidate', 'Selected', 'Draining'].includes(phase) && isControlPlaneNode(node) && !isLeftOut(setAside, name),
  );
  for (const [name, { trouble }] of waiting.length === 0 ? [] : (controlPlane() ?? []))
    if (trouble?.isLasting === true && waiting.some((each) => each.name !== name)) return waitingFor(name, trouble);
  return undefined;
}
