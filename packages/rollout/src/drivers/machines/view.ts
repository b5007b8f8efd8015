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
import { holdsSlot, type NodeState, type Phase } from '@gardener-inplace/node-state';
import { decodeNode, decodeUnclaimed } from '@gardener-inplace/node-state/internal';
import { indexPods } from '../../drain/pods.js';
import { startingTaint } from '../../node/taints.js';
import { countWhere, groupBy, isReady, isTerminating } from '../../objects/helpers.js';
import type { Unreadable } from '../../objects/read.js';
import { collectSlots, type PoolRecord, type Slot } from '../../core/record/record.js';
import {
  findActiveSetAside,
  type SetAsideNodes,
  takesNoSlot,
} from '../../core/record/set-aside.js';
import { controllerUidOf, isDeleted, setsOwnedBy } from './ownership.js';
import { isJustMoved } from './preserved.js';
import { readRecords, recordHolder } from './record.js';
import { scaledDownMachines } from './scaled-down.js';
import { type PoolSnapshot, readSnapshot, type SnapshotInput, sortedSnapshot } from './snapshot.js';
import { hashOfSet, isSameTemplate, templateHashOf } from './template.js';

/** The phase of a node, or `Failed` if the deadline of its machine has passed. */
function phaseBeside(machine: Machine | undefined, marked: Phase): Phase {
  const isOverdue =
    machine?.status?.currentStatus?.phase === 'InPlaceUpdateFailed' &&
    (marked === 'Ready' || marked === 'Updating');
  return isOverdue ? 'Failed' : marked;
}

/**
 * Whether a node is being updated and will return without help, so that other drains may wait for
 * it. A failed node needs manual action.
 */
export const isAwayForUpdate = (node: Node, machine?: Machine): boolean =>
  node.metadata?.annotations?.[marks.target] !== undefined &&
  phaseBeside(machine, decodeNode(node).phase) !== 'Failed';

/** A machine with everything that belongs to it. */
export interface Member {
  readonly machine: Machine;
  readonly set: MachineSet;
  readonly deployment: DeploymentView;
  /** @deprecated Use `deployment`. */
  readonly group: DeploymentView;
  readonly node: Node | undefined;
  readonly state: NodeState | undefined;
  /** The node's phase, or `Failed` if the machine's deadline has passed. */
  readonly phase: Phase;
  /** The machine has the desired template. */
  readonly isUpdated: boolean;
  /** The node is ready, and not being deleted. */
  readonly isReady: boolean;
  /**
   * Node ready, schedulable, past its startup taints and not selected by us, and the machine has
   * not failed.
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
  /** @deprecated Use `object`. */
  readonly deployment: MachineDeployment;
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
  /** @deprecated Use `deployments`. */
  readonly groups: readonly DeploymentView[];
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
  /** @deprecated Use `orphanedNodes`. */
  readonly strays: readonly Node[];
  readonly podsOf: (node: string) => readonly Pod[];
}

/** Whether a member has a slot, by its marks or by the record. */
export const memberHasSlot = ({ slots }: PoolView, { node }: Pick<Member, 'node'>): boolean =>
  slots.size > 0 && node !== undefined && slots.has(node.metadata?.name ?? '');

/** The name of a member's node, even if that does not exist. */
export const memberNodeName = ({ machine }: Pick<Member, 'machine'>): string =>
  machine.metadata?.labels?.[marks.machineNode] ?? '';

/** The nodes that a user has set aside. */
export const readSetAsideFromView = ({ snapshot, record }: PoolView): SetAsideNodes =>
  findActiveSetAside(
    snapshot.deployments.map(({ metadata }) => metadata),
    snapshot.nodes,
    record?.progress,
  );

/** The members that take no slot and do not count as down, because a user has set them aside. */
export function leftOut(view: PoolView): readonly Member[] {
  const setAside = readSetAsideFromView(view);
  return setAside.size === 0
    ? []
    : view.members.filter(
        (member) => !member.isGoing && takesNoSlot(setAside, memberNodeName(member)),
      );
}

const byAge = (a: MachineSet, b: MachineSet): number => {
  const [x, y] = [a, b].map(
    ({ metadata }) => `${metadata?.creationTimestamp ?? ''}/${metadata?.name ?? ''}`,
  ) as [string, string];
  return x < y ? -1 : 1;
};

/**
 * Joins a pool's deployments, sets, machines and nodes. Machines of unknown sets and malformed
 * fields are ignored. For a report, use `explain`.
 */
export function viewPool(pool: SnapshotInput): PoolView {
  const { snapshot: read, unreadable, isUnclear } = readSnapshot(pool);
  const snapshot = sortedSnapshot(read);
  const nodes = new Map<string, Node>();
  for (const node of snapshot.nodes) nodes.set(node.metadata?.name ?? '', node);
  const machinesBySet = groupBy(snapshot.machines, (machine) => controllerUidOf(machine) ?? '');
  const deployments = snapshot.deployments.map((deployment) =>
    viewDeployment(deployment, snapshot, nodes, machinesBySet),
  );
  const members = ([] as Member[]).concat(...deployments.map((deployment) => deployment.members));
  const memberNodes = new Set(members.map(({ node }) => node));
  const orphanedNodes = snapshot.nodes.filter((node) => !memberNodes.has(node));
  const holder = recordHolder(snapshot.deployments);
  const { record, damaged } = readRecords(snapshot.deployments);
  const holders = members
    .filter((member) => member.holdsSlot)
    .map(({ node, state, deployment }) => ({
      node: node!,
      marks: state!.marks,
      target: deployment.hash,
    }));
  return {
    snapshot,
    deployments,
    groups: deployments,
    members,
    replicas: deployments.reduce((sum, { replicas }) => sum + replicas, 0),
    isAuto: deployments.some(({ isAuto }) => isAuto),
    isPaused: snapshot.deployments.some(({ spec }) => spec.paused === true),
    isUnclear,
    unreadable,
    holder,
    record,
    damagedHolder: damaged,
    orphanedNodes,
    strays: orphanedNodes,
    slots: collectSlots(record, (name) => nodes.get(name), holders),
    podsOf: indexPods(snapshot.pods ?? []),
  };
}

function viewDeployment(
  object: MachineDeployment,
  snapshot: PoolSnapshot,
  nodes: ReadonlyMap<string, Node>,
  machinesBySet: ReadonlyMap<string, readonly Machine[]>,
): DeploymentView {
  const sets = setsOwnedBy(object, snapshot.machineSets)
    .filter((set) => !isTerminating(set))
    .sort(byAge);
  const newSet = sets.find(
    ({ spec }) =>
      spec.template !== undefined && isSameTemplate(spec.template, object.spec.template),
  );
  const members: Member[] = [];
  const owned = new Map<MachineSet, number>();
  const deployment: DeploymentView = {
    object,
    deployment: object,
    hash: newSet === undefined ? templateHashOf(object) : hashOfSet(newSet),
    isAuto: orchestrationTypeOf(object).value !== 'Manual',
    replicas: isDeleted(object) ? 0 : Math.max(0, object.spec.replicas ?? 0),
    scaledDown: scaledDownMachines(object),
    newSet,
    oldSets: sets.filter((set) => set !== newSet),
    sets,
    members,
    owned,
  };
  for (const set of sets) {
    const decode = snapshot.leader === 'machine-controller-manager' ? decodeUnclaimed : decodeNode;
    const ofSet = (machinesBySet.get(set.metadata?.uid ?? '') ?? []).map((machine) =>
      viewMember(machine, set, deployment, nodes, decode),
    );
    owned.set(
      set,
      countWhere(ofSet, ({ isGoing }) => !isGoing),
    );
    for (const member of ofSet) members.push(member);
  }
  return deployment;
}

function viewMember(
  machine: Machine,
  set: MachineSet,
  deployment: DeploymentView,
  nodes: ReadonlyMap<string, Node>,
  decode: (node: Node) => NodeState,
): Member {
  const node = nodes.get(machine.metadata?.labels?.[marks.machineNode] ?? '');
  const state = node && decode(node);
  const marked = state?.phase ?? 'Idle';
  const machinePhase = machine.status?.currentStatus?.phase ?? '';
  const phase = phaseBeside(machine, marked);
  const isBeingDeleted = machine.metadata?.deletionTimestamp !== undefined;
  const isUp = node !== undefined && isReady(node) && !isTerminating(node);
  const isInService = isUp && !node.spec?.unschedulable && startingTaint(node) === undefined;
  return {
    machine,
    set,
    deployment,
    group: deployment,
    node,
    state,
    phase,
    isUpdated: set === deployment.newSet,
    isReady: isUp,
    isAvailable: isInService && !holdsSlot(phase) && !isBeingDeleted && machinePhase !== 'Failed',
    isGoing: isBeingDeleted,
    isJustMoved: isJustMoved(machine),
    isScaledDown: deployment.scaledDown.has(machine.metadata?.name ?? ''),
    machinePhase,
    holdsSlot: holdsSlot(phase),
    zone: node?.metadata?.labels?.[marks.zone] ?? '',
  };
}

/** An object that cannot be read is missing from the snapshot, and it may be the last Machine. */
export const showsAllMachines = ({ unreadable }: PoolView): boolean =>
  !unreadable.some(({ object }) => /^(Machine|MachineSet)\/|^machine(s|Sets)$/.test(object));
