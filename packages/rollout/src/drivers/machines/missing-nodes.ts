// Finds the nodes that a pool lacks, and decides from its machines whether a node that leaves was
// removed on purpose.
import type { MachinePhase } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state/internal';
import { whyBeingRemoved } from '../../node/taints.js';
import { countWhere, nameOf } from '../../objects/helpers.js';
import { classifyDeparture } from '../../core/observe/nodes.js';
import { takesNoSlot } from '../../core/record/set-aside.js';
import type { Removal } from '../../core/types.js';
import { findSetAsideNodes, isDeploymentTerminating } from './limit-use.js';
import { type Member, memberNodeName, type PoolView } from './view.js';

/** The phases of a machine whose node has not joined the cluster yet. */
const phasesBeforeJoining: readonly MachinePhase[] = ['', 'Pending', 'CrashLoopBackOff'];

/** Names the Nodes that are gone although their machines stay. */
export function listLostNodes({ members }: PoolView): readonly string[] {
  return members.filter(hasLostItsNode).map(memberNodeName);
}

function hasLostItsNode({ node, isGoing, machinePhase }: Member): boolean {
  if (node !== undefined || isGoing) return false;
  return !phasesBeforeJoining.includes(machinePhase);
}

/**
 * Counts the replicas without a node, which the pool's limit counts as down. A node that a user has
 * set aside is not missed, unless the user has only accepted it as it is.
 */
export function countMissingNodes(view: PoolView): number {
  const setAside = findSetAsideNodes(view);
  const accountedFor = countWhere(view.members, (member) => {
    if (member.isGoing) return false;
    return member.node !== undefined || takesNoSlot(setAside, memberNodeName(member));
  });
  return Math.max(0, view.replicas - accountedFor);
}

/** Maps node names to members. If two machines name one node, the one that stays wins. */
export function indexMembersByNode({ members }: PoolView): ReadonlyMap<string, Member> {
  const deletedFirst = members.toSorted((a, b) => Number(b.isGoing) - Number(a.isGoing));
  return new Map(deletedFirst.map((member) => [memberNodeName(member), member]));
}

/**
 * Says why a node whose update the record follows is leaving or gone:
 *
 * - `intended`: it is being removed on purpose, is ready, and no update is at work on it.
 * - `unexplained`: it should still exist, or it leaves in any other state or with another UID.
 * - `unseen`: its Machine is gone and the pool is short of nodes, so anything may have happened.
 * - undefined: it is not leaving, or it is gone, its Machine is leaving or gone too, and the pool
 *   lacks no node.
 *
 * @param uid the UID that the record has for the node
 */
export function classifyRemoval(
  view: PoolView,
  membersByNode: ReadonlyMap<string, Member>,
  name: string,
  uid: string,
): Removal | undefined {
  const member = membersByNode.get(name);
  if (member === undefined) return classifyWithoutMachine(view, name, uid);

  const { node, state, phase } = member;
  if (node === undefined || state === undefined) {
    const isScaleDown = isLeavingPool(member) && countMissingNodes(view) === 0;
    return isScaleDown ? undefined : 'unexplained';
  }

  const isDeparting = isLeavingPool(member) || whyBeingRemoved(node) !== undefined;
  return isDeparting ? classifyDeparture(node, { ...state, phase }, uid) : undefined;
}

function classifyWithoutMachine(view: PoolView, name: string, uid: string): Removal | undefined {
  const orphan = view.orphanedNodes.find((node) => nameOf(node) === name);
  const departure = orphan && classifyDeparture(orphan, decodeNode(orphan), uid);
  if (departure === 'unexplained') return departure;

  // A scale-down would not leave the pool short of nodes. A Node that outlasts its Machine comes
  // from a lagging watch, and may only appear to be healthy.
  return countMissingNodes(view) > 0 ? 'unseen' : departure;
}

function isLeavingPool({ isGoing, isScaledDown, deployment }: Member): boolean {
  return isGoing || isScaledDown || isDeploymentTerminating(deployment);
}
