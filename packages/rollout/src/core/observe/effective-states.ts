// A driver derives the state of a node from its marks and its slot. The gates need another state
// for two kinds of node: those that a user has set aside, and those that keep their slot although
// no update is running on them.
import { marks, type Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import { nodeInState, type RolloutNode } from '../node.js';
import { takesNoSlot } from '../record/set-aside.js';
import type { StartContext } from '../types.js';
import type { Tracking } from './tracks.js';

/**
 * Returns the context with the nodes as the gates count them.
 *
 * @param currentZone the zone whose turn it is
 */
export function withEffectiveStates(
  context: StartContext,
  { tracks, unreleasedSlots }: Pick<Tracking, 'tracks' | 'unreleasedSlots'>,
  currentZone: string | undefined,
): StartContext {
  const hasSetAside = context.setAside.size > 0;
  if (!hasSetAside && unreleasedSlots.size === 0) return context;

  const overrides = new Map([
    ...overrideSetAsideNodes(context, tracks),
    ...overrideUnreleasedNodes(context, unreleasedSlots, currentZone),
  ]);
  const unchanged = context.nodes.filter(({ node }) => !overrides.has(nameOf(node)));
  return {
    ...context,
    nodes: [...unchanged, ...overrides.values()],
    nodeNamed: (name) => overrides.get(name) ?? context.nodeNamed(name),
  };
}

/**
 * A node that is set aside as gone or for a repair takes no slot, so it counts as waiting. It stays
 * done only if it has finished its update, and has no track or one in the state `back`.
 */
function overrideSetAsideNodes(
  { setAside, nodeNamed }: StartContext,
  tracks: Tracking['tracks'],
): ReadonlyMap<string, RolloutNode> {
  const overrides = new Map<string, RolloutNode>();
  for (const name of setAside.keys()) {
    const member = nodeNamed(name);
    if (member === undefined || !takesNoSlot(setAside, name)) continue;

    const track = tracks.get(name);
    const hasFinished = member.state === 'done' && (track === undefined || track.state === 'back');
    if (!hasFinished) overrides.set(name, nodeInState(member.node, 'waiting', member.selection));
  }
  return overrides;
}

/** A node that keeps its slot counts as updating or failed, even if it no longer exists. */
function overrideUnreleasedNodes(
  { nodeNamed }: StartContext,
  unreleasedSlots: Tracking['unreleasedSlots'],
  currentZone: string | undefined,
): ReadonlyMap<string, RolloutNode> {
  const overrides = new Map<string, RolloutNode>();
  for (const [name, { isFailed }] of unreleasedSlots) {
    const member = nodeNamed(name);
    const node = member?.node ?? placeholderForLostNode(name, currentZone);
    overrides.set(name, {
      ...nodeInState(node, isFailed ? 'failed' : 'updating', member?.selection),
      isOnRequest: member?.isOnRequest === true,
    });
  }
  return overrides;
}

/** A track does not store the node's zone, so a lost node counts in the zone whose turn it is. */
function placeholderForLostNode(name: string, currentZone: string | undefined): Node {
  return { metadata: { name, labels: { [marks.zone]: currentZone ?? '' } } };
}
