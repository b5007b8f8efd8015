// Joins the objects of a pool: each machine with its set, its deployment and its node. The rest of
// this driver reads the pool through that view.
import {
  type Machine,
  type MachineDeployment,
  type MachinePhase,
  type MachineSet,
  marks,
  type Node,
  orchestrationTypeOf,
  type Pod,
} from '@gardener-inplace/api';
import type { NodeState, Phase } from '@gardener-inplace/node-state';
import { decodeNode, decodeUnclaimed, holdsSlot } from '@gardener-inplace/node-state/internal';
import { indexPods } from '../../drain/pods.js';
import { findStartupTaint } from '../../node/taints.js';
import {
  countWhere,
  groupByNonEmptyKey,
  isReady,
  isTerminating,
  nameOf,
} from '../../objects/helpers.js';
import type { Unreadable } from '../../objects/read.js';
import { collectSlots, type PoolRecord, type Slot } from '../../core/record/record.js';
import { isJustMoved, machinePhaseOf } from './machine-state.js';
import {
  controllerUidOf,
  creationSortKey,
  isDeletedWithMachines,
  setsOwnedBy,
} from './ownership.js';
import { readRecords, recordHolder } from './record.js';
import { scaledDownMachines } from './scaled-down.js';
import { type PoolSnapshot, readSnapshot, type SnapshotInput, sortSnapshot } from './snapshot.js';
import { hashOfSet, hasTemplateOf, templateHashOf } from './template.js';

/** A machine with everything that belongs to it. */
export interface Member {
  readonly machine: Machine;
  readonly set: MachineSet;
  readonly deployment: DeploymentView;
  readonly node: Node | undefined;
  readonly state: NodeState | undefined;
  /** The node's phase, or `Failed` if the machine's deadline has passed. */
  readonly phase: Phase;
  /** The machine has the desired template. */
  readonly isUpdated: boolean;
  /** The node is ready, and not being deleted. */
  readonly isReady: boolean;
  /**
   * The node is ready, schedulable and past its startup taints, and holds no slot. The machine has
   * not failed, and is not being deleted.
   */
  readonly isAvailable: boolean;
  /** The machine is being deleted. */
  readonly isGoing: boolean;
  /** The machine has just changed sets, and their sizes may not reflect that yet. */
  readonly isJustMoved: boolean;
  /** The cluster autoscaler chose the machine for deletion. */
  readonly isScaledDown: boolean;
  readonly machinePhase: MachinePhase;
  readonly holdsSlot: boolean;
  readonly zone: string;
}

/** One deployment of the pool with its sets. */
export interface DeploymentView {
  readonly object: MachineDeployment;
  readonly hash: string;
  readonly isAuto: boolean;
  readonly replicas: number;
  /** Names of machines that the cluster autoscaler chose for deletion. */
  readonly scaledDown: ReadonlySet<string>;
  readonly newSet: MachineSet | undefined;
  readonly oldSets: readonly MachineSet[];
  readonly sets: readonly MachineSet[];
  readonly members: readonly Member[];
  /** The true size of each set: its machines that are not being deleted. */
  readonly owned: ReadonlyMap<MachineSet, number>;
}

/**
 * The result of `viewPool`: each machine with its set, deployment and node, and the pool's slots.
 */
export interface PoolView {
  readonly snapshot: PoolSnapshot;
  readonly deployments: readonly DeploymentView[];
  readonly members: readonly Member[];
  readonly replicas: number;
  readonly isAuto: boolean;
  readonly isPaused: boolean;
  /** A MachineDeployment is malformed, so nothing is planned. */
  readonly isUnclear: boolean;
  /** Malformed fields, which were ignored. */
  readonly unreadable: readonly Unreadable[];
  readonly holder: MachineDeployment | undefined;
  /** The merged records of the pool's deployments. */
  readonly record: PoolRecord | undefined;
  /** @internal The first deployment whose record cannot be read whole. */
  readonly damagedHolder?: MachineDeployment | undefined;
  /** The slots in the record or on the nodes, by node name. */
  readonly slots: ReadonlyMap<string, Slot>;
  /** Nodes that belong to no machine of the pool. */
  readonly orphanedNodes: readonly Node[];
  readonly podsOf: (node: string) => readonly Pod[];
}

/** The objects of a pool, indexed for the join. */
interface PoolIndex {
  readonly machineSets: readonly MachineSet[];
  readonly machinesBySetUid: ReadonlyMap<string, readonly Machine[]>;
  readonly nodesByName: ReadonlyMap<string, Node>;
  /** Decodes the marks of a node. Under machine-controller-manager, it ignores our claims. */
  readonly decode: (node: Node) => NodeState;
}

/**
 * Joins a pool's deployments, sets, machines and nodes. Machines of unknown sets and malformed
 * fields are ignored. For a report, use `explain`.
 */
export function viewPool(pool: SnapshotInput): PoolView {
  const checked = readSnapshot(pool);
  const snapshot = sortSnapshot(checked.snapshot);
  const index = indexPool(snapshot);

  const deployments = snapshot.deployments.map((object) => viewDeployment(object, index));
  const members = ([] as Member[]).concat(...deployments.map((deployment) => deployment.members));
  const memberNodes = new Set(members.map(({ node }) => node));
  const orphanedNodes = snapshot.nodes.filter((node) => !memberNodes.has(node));
  const { record, damaged } = readRecords(snapshot.deployments);

  return {
    snapshot,
    deployments,
    members,
    replicas: deployments.reduce((sum, { replicas }) => sum + replicas, 0),
    isAuto: deployments.some(({ isAuto }) => isAuto),
    isPaused: snapshot.deployments.some(({ spec }) => spec.paused === true),
    isUnclear: checked.isUnclear,
    unreadable: checked.unreadable,
    holder: recordHolder(snapshot.deployments),
    record,
    damagedHolder: damaged,
    orphanedNodes,
    slots: findSlots(record, members, index),
    podsOf: indexPods(snapshot.pods ?? []),
  };
}

function indexPool(snapshot: PoolSnapshot): PoolIndex {
  const nodesByName = new Map<string, Node>();
  for (const node of snapshot.nodes) nodesByName.set(nameOf(node), node);

  return {
    machineSets: snapshot.machineSets,
    machinesBySetUid: groupByNonEmptyKey(snapshot.machines, controllerUidOf),
    nodesByName,
    decode: isLedByManager({ snapshot }) ? decodeUnclaimed : decodeNode,
  };
}

function viewDeployment(object: MachineDeployment, index: PoolIndex): DeploymentView {
  const sets = setsOwnedBy(object, index.machineSets)
    .filter((set) => !isTerminating(set))
    .sort((a, b) => (creationSortKey(a) < creationSortKey(b) ? -1 : 1));
  const newSet = sets.find((set) => hasTemplateOf(object, set));

  // Members refer to their deployment, so these two are filled after it has been created.
  const members: Member[] = [];
  const owned = new Map<MachineSet, number>();
  const deployment: DeploymentView = {
    object,
    hash: newSet === undefined ? templateHashOf(object) : hashOfSet(newSet),
    isAuto: orchestrationTypeOf(object).value !== 'Manual',
    replicas: isDeletedWithMachines(object) ? 0 : Math.max(0, object.spec.replicas ?? 0),
    scaledDown: scaledDownMachines(object),
    newSet,
    oldSets: sets.filter((set) => set !== newSet),
    sets,
    members,
    owned,
  };

  for (const set of sets) {
    const machines = index.machinesBySetUid.get(set.metadata?.uid ?? '') ?? [];
    for (const machine of machines) members.push(viewMember(machine, set, deployment, index));

    const size = countWhere(machines, (machine) => !isTerminating(machine));
    owned.set(set, size);
  }
  return deployment;
}

function viewMember(
  machine: Machine,
  set: MachineSet,
  deployment: DeploymentView,
  { nodesByName, decode }: PoolIndex,
): Member {
  const node = nodesByName.get(memberNodeName({ machine }));
  const state = node && decode(node);
  const phase = effectivePhase(machine, state?.phase ?? 'Idle');
  const machinePhase = machinePhaseOf(machine);

  const isBeingDeleted = isTerminating(machine);
  const hasSlot = holdsSlot(phase);
  const isNodeUp = node !== undefined && isUp(node);
  const isMachineUp = !isBeingDeleted && machinePhase !== 'Failed';
  const isInService = isNodeUp && isMachineUp && acceptsPods(node);

  return {
    machine,
    set,
    deployment,
    node,
    state,
    phase,
    isUpdated: set === deployment.newSet,
    isReady: isNodeUp,
    isAvailable: isInService && !hasSlot,
    isGoing: isBeingDeleted,
    isJustMoved: isJustMoved(machine),
    isScaledDown: deployment.scaledDown.has(nameOf(machine)),
    machinePhase,
    holdsSlot: hasSlot,
    zone: node?.metadata?.labels?.[marks.zone] ?? '',
  };
}

/**
 * Returns the phase that a node's marks show, or `Failed` if its update has timed out. A timeout is
 * recorded only on the Machine, so that the agent can still report a late success on the Node.
 */
function effectivePhase(machine: Machine | undefined, markedPhase: Phase): Phase {
  const awaitsResult = markedPhase === 'Ready' || markedPhase === 'Updating';
  return awaitsResult && machinePhaseOf(machine) === 'InPlaceUpdateFailed' ? 'Failed' : markedPhase;
}

function isUp(node: Node): boolean {
  return isReady(node) && !isTerminating(node);
}

function acceptsPods(node: Node): boolean {
  return !node.spec?.unschedulable && findStartupTaint(node) === undefined;
}

function findSlots(
  record: PoolRecord | undefined,
  members: readonly Member[],
  { nodesByName }: PoolIndex,
): ReadonlyMap<string, Slot> {
  const slotHolders = members
    .filter((member) => member.holdsSlot)
    .flatMap(({ node, state, deployment }) =>
      node && state ? { node, marks: state.marks, target: deployment.hash } : [],
    );
  return collectSlots(record, (name) => nodesByName.get(name), slotHolders);
}

/**
 * Whether a node is being updated and will return without help, so that other drains may wait for
 * it. A failed node needs manual action.
 */
export function isAwayForUpdate(node: Node, machine?: Machine): boolean {
  const isClaimed = node.metadata?.annotations?.[marks.target] !== undefined;
  return isClaimed && effectivePhase(machine, decodeNode(node).phase) !== 'Failed';
}

/** Whether machine-controller-manager manages the pool, so that we only report on it. */
export function isLedByManager({ snapshot }: Pick<PoolView, 'snapshot'>): boolean {
  return snapshot.leader === 'machine-controller-manager';
}

/** Whether a member has a slot, by its marks or by the record. */
export function memberHasSlot({ slots }: PoolView, { node }: Pick<Member, 'node'>): boolean {
  return slots.size > 0 && node !== undefined && slots.has(nameOf(node));
}

/** Returns the name of a member's node, even if that Node does not exist. Empty if it has none. */
export function memberNodeName({ machine }: Pick<Member, 'machine'>): string {
  return machine.metadata?.labels?.[marks.machineNode] ?? '';
}

/**
 * Whether all Machines and MachineSets could be read. If not, the view may lack a set's last
 * Machine, and the set would look empty.
 */
export function showsAllMachines({ unreadable }: PoolView): boolean {
  return !unreadable.some(({ object }) => machineOrSetPattern.test(object));
}

/** Matches one object, such as `Machine/a`, or a whole list of the snapshot, such as `machines`. */
const machineOrSetPattern = /^(Machine|MachineSet)\/|^machine(s|Sets)$/;

/** Removes duplicates, because a machine that is listed twice must not look like a surplus. */
export function distinctMembers(members: readonly Member[]): readonly Member[] {
  const byUid = new Map(
    members.map((member) => [member.machine.metadata?.uid ?? member.machine, member]),
  );
  return [...byUid.values()];
}

/** Finds the set of a member's deployment that has this template hash. */
export function findSetWithHash(
  { deployment }: Member,
  hash: string | undefined,
): MachineSet | undefined {
  return deployment.sets.find((set) => hashOfSet(set) === hash);
}
