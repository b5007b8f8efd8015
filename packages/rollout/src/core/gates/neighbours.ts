// The rules that depend on which other nodes are unavailable: the policy's `maxUnavailablePer` and
// the caller's gates. Both are asked again after each node that gets a slot.
import type { Node } from '@gardener-inplace/api';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { listed, nameOf, own } from '../../objects/helpers.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { callerBlocker, type GateFacts } from '../gate.js';
import type { RolloutNode } from '../node.js';
import { takesNoSlot } from '../record/set-aside.js';
import type { RolloutContext, StartContext, UnavailableNodes } from '../types.js';
import { minReadyWait } from './min-ready.js';

/** Says why a node must not start while the given nodes are unavailable. */
export function neighbourBlocker(
  { policy, gates, podsOn, now }: Pick<StartContext, 'policy' | 'gates' | 'podsOn' | 'now'>,
  node: Node,
  unavailable: UnavailableNodes,
): Blocker | undefined {
  const facts: GateFacts = {
    pods: podsOn(nameOf(node)),
    now,
    // This is a getter because few gates read the list, and an outage makes it long.
    get away() {
      return listOtherNodes(unavailable, node);
    },
  };
  return labelLimitBlocker(policy, node, unavailable) ?? callerBlocker(gates, node, facts);
}

/** A node that no longer exists is listed with only its name. */
function listOtherNodes(unavailable: UnavailableNodes, node: Node): readonly Node[] {
  return [...unavailable]
    .filter(([name]) => name !== nameOf(node))
    .map(([name, other]) => other ?? { metadata: { name, labels: {} } });
}

/**
 * Applies `maxUnavailablePer`. For each of its labels, the nodes with the same value form a group,
 * and so do the nodes without the label.
 */
export function labelLimitBlocker(
  { maxUnavailablePer = {} }: PoolPolicy,
  node: Node,
  unavailable: UnavailableNodes,
): Blocker | undefined {
  // A node that is unavailable already takes nothing more from its group.
  if (unavailable.has(nameOf(node))) return undefined;

  for (const [label, limit] of Object.entries(maxUnavailablePer)) {
    const value = own(node.metadata?.labels, label);
    const peers = describeUnavailablePeers(unavailable, label, value);
    if (peers.length < limit) continue;

    const group = value === undefined ? `nodes without the label ${label}` : `${label}=${value}`;
    const cause = `maxUnavailablePer (${limit}) for ${group} is used up by ${listed(peers.sort())}`;
    const help = 'it starts once such a node is back or set aside';
    return blocked('LIMIT_PER_LABEL', cause, { help });
  }
  return undefined;
}

/** A node that no longer exists may have belonged to any group, so it counts in each. */
function describeUnavailablePeers(
  unavailable: UnavailableNodes,
  label: string,
  value: string | undefined,
): string[] {
  const peers: string[] = [];
  for (const [name, other] of unavailable) {
    if (other === undefined) peers.push(`${name} (lost, so its labels are unknown)`);
    else if (own(other.metadata?.labels, label) === value) peers.push(name);
  }
  return peers;
}

/**
 * Finds the nodes that the marks and slots show as unavailable. The stages add the nodes with an
 * unreleased slot, and those that they pick.
 */
export function findUnavailableNodes(rollout: RolloutContext): UnavailableNodes {
  const { nodes, driver, setAside } = rollout;
  const unavailable = new Map<string, Node | undefined>();

  for (const member of nodes) {
    if (takesNoSlot(setAside, member.name)) continue;
    if (isUnavailable(rollout, member)) unavailable.set(member.name, member.node);
  }
  for (const name of driver.absent?.() ?? []) {
    if (!takesNoSlot(setAside, name)) unavailable.set(name, undefined);
  }
  return unavailable;
}

function isUnavailable(rollout: RolloutContext, member: RolloutNode): boolean {
  const { state, mayHaveStarted, isAvailable } = member;
  const mayBeInUpdate = state === 'updating' || state === 'failed' || mayHaveStarted === true;
  return mayBeInUpdate || !isAvailable || minReadyWait(rollout, member) !== undefined;
}
