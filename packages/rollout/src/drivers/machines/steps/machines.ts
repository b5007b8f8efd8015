import { type Machine, type MachineSet, marks, resources } from '@gardener-inplace/api';
import { countWhere, nameOf } from '../../../objects/helpers.js';
import type { Decision, Write } from '../../../objects/write.js';
import {
  isLeaving,
  maxUnavailableOf,
  numberLiving,
  numberOwned,
  wantedMachines,
} from '../budget.js';
import type { StepContext } from '../context.js';
import { ownerReference } from '../ownership.js';
import { forgetDeleted } from '../scaled-down.js';
import { machineNameOf } from '../template.js';
import { type DeploymentView, type Member, memberNodeName } from '../view.js';
import { deletion, setSize, unchanged } from '../writes.js';
import { countsAsUp, mayBeDeleted, chooseSurplus } from './surplus.js';

/**
 * Creates missing machines, and deletes those that failed permanently, were scaled down or are
 * surplus. Does nothing while a set's size differs from the number of machines it owns, because a
 * move may be in progress. For the same reason, a machine that was just moved is never surplus.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planMachines(context: StepContext): readonly Decision[] {
  const { view, policy } = context;
  // Counted for the whole pool, so that two deployments cannot both use the same allowance.
  const working = (members: readonly Member[]): number =>
    countWhere(members, (member) => countsAsUp(member, context));
  let spare = working(view.members) - (view.replicas - maxUnavailableOf(view, policy));
  const given = (
    deployment: DeploymentView,
    kind: 'delete-surplus' | 'replace',
    members: readonly Member[],
    why: string,
  ): readonly Decision[] => {
    spare -= working(members);
    return members.length === 0 ? [] : [deleteFrom(deployment, kind, members, why)];
  };
  const decideOn = (deployment: DeploymentView): readonly Decision[] => {
    const growing = growingSet(deployment);
    // Unless the deployment is paused, the set of its new template is created first.
    const isStarting = deployment.newSet === undefined && deployment.object.spec.paused !== true;
    if (isStarting || isLeaving(deployment) || hasMoveInFlight(deployment)) return [];
    const failed = deployment.members.filter(
      (member) => !member.isGoing && isLost(member, context),
    );
    if (failed.length > 0) {
      return given(deployment, 'replace', failed, 'failed permanently').map((decision) => ({
        ...decision,
        reliesOn: listNodeNames(failed),
      }));
    }
    const scaledDown = distinctMembers(
      deployment.members.filter((member) => member.isScaledDown && mayBeDeleted(member, context)),
    );
    if (scaledDown.length > 0) {
      return given(deployment, 'delete-surplus', scaledDown, 'chosen by the cluster autoscaler');
    }
    const wanted = isPausedInOneSet(deployment) ? deployment.replicas : wantedMachines(deployment);
    // However large the surge, one template never has more machines than `replicas`.
    const missing = Math.min(
      wanted - numberLiving(deployment),
      deployment.replicas - numberOwned(deployment, growing ?? deployment.newSet),
    );
    if (missing > 0) {
      return growing !== undefined && mayGrow(growing) ? create(deployment, growing, missing) : [];
    }
    const isRemovable = ({ isGoing, isJustMoved }: Member): boolean => !isGoing && !isJustMoved;
    if (countWhere(deployment.members, isRemovable) <= wanted) return [];
    const removable = distinctMembers(deployment.members.filter(isRemovable));
    // A machine that the autoscaler chose but that cannot go yet is deleted later. No other machine
    // is deleted in its place.
    const surplus =
      removable.length - wanted - countWhere(removable, ({ isScaledDown }) => isScaledDown);
    const chosen = surplus > 0 ? chooseSurplus(context, deployment, removable, surplus, spare) : [];
    return given(deployment, 'delete-surplus', chosen, 'surplus to the desired replicas');
  };
  return view.deployments.flatMap((deployment) => [
    ...decideOn(deployment),
    ...forgetDeleted(deployment.object, deployment.members),
  ]);
}

/** A machine that is listed twice must not look like a surplus. */
export const distinctMembers = (members: readonly Member[]): readonly Member[] => [
  ...new Map(
    members.map((member) => [member.machine.metadata?.uid ?? member.machine, member]),
  ).values(),
];

/**
 * Whether a machine failed permanently and may be replaced: it is not being updated, not preserved
 * and was not just moved.
 */
export const isLost = (member: Member, { preservation }: StepContext): boolean =>
  member.machinePhase === 'Failed' &&
  member.phase !== 'Updating' &&
  !preservation.kept.has(member) &&
  !member.isJustMoved;

/** A cached node may not show yet that its owner asked to preserve it. */
const listNodeNames = (members: readonly Member[]): readonly string[] =>
  members.map(memberNodeName).filter(Boolean);

/**
 * Whether a deployment is paused with all its machines in one set, even an old one. It still scales
 * then: a pause only stops rollouts.
 */
const isPausedInOneSet = ({ object: deployment, members }: DeploymentView): boolean =>
  deployment.spec.paused === true && members.every(({ set }) => set === members[0]?.set);

/** The set in which missing machines are created. Undefined while a rollout is paused. */
function growingSet(deployment: DeploymentView): MachineSet | undefined {
  if (isPausedInOneSet(deployment)) {
    return deployment.members[0]?.set ?? deployment.newSet ?? deployment.sets.findLast(mayGrow);
  }
  return deployment.object.spec.paused === true ? undefined : deployment.newSet;
}

const mayGrow = ({ metadata }: MachineSet): boolean =>
  metadata?.labels?.[marks.scaleUpDisabled] === undefined &&
  metadata?.labels?.[marks.freeze]?.toLowerCase() !== 'true';

const hasMoveInFlight = (deployment: DeploymentView): boolean =>
  deployment.sets.some((set) => (set.spec.replicas ?? 0) !== numberOwned(deployment, set));

/**
 * Each generation of a deployment has its own names. Otherwise the machines of a Shoot that wakes
 * up would be named like the deleted ones, and inherit what refers to those by name, such as local
 * volumes and certificates.
 */
const firstOrdinal = ({ object }: DeploymentView): number =>
  ((object.metadata?.generation ?? 1) - 1) * 100_000;

/**
 * Writes the set's size first. That conflicts if the machines were counted from a stale cache, so
 * no machine is created twice.
 */
function create(deployment: DeploymentView, set: MachineSet, count: number): readonly Decision[] {
  // A new machine must not reuse a name that is still on the autoscaler's deletion list.
  const taken = new Set([
    ...deployment.members.map(({ machine }) => nameOf(machine)),
    ...deployment.scaledDown,
  ]);
  const names: string[] = [];
  for (let ordinal = firstOrdinal(deployment); names.length < count; ordinal += 1) {
    const name = machineNameOf(set, ordinal);
    if (!taken.has(name)) names.push(name);
    taken.add(name);
  }
  const machines = names.map((name): Write => ({
    store: 'control',
    verb: 'create',
    resource: resources.machines,
    object: { namespace: set.metadata?.namespace, name },
    body: buildMachine(deployment, set, name),
  }));
  return [
    {
      kind: 'create-machine',
      subject: `MachineSet/${nameOf(set)}`,
      why: `the deployment is ${count} short of its replicas`,
      writes: [
        setSize(set, (set.spec.replicas ?? 0) + count, deployment.replicas),
        ...othersUnchanged(deployment, set),
        ...machines,
      ],
    },
  ];
}

/**
 * On a deployment, it overrides `creationTimeout` for new machines. The provider reads it from the
 * Machine.
 */
const creationTimeout = 'node.machine.sapcloud.io/effective-creation-timeout';

function buildMachine({ object }: DeploymentView, set: MachineSet, name: string): Machine {
  const {
    labels,
    annotations: templateAnnotations,
    finalizers,
  } = set.spec.template?.metadata ?? {};
  const timeout = object.metadata?.annotations?.[creationTimeout];
  const annotations =
    timeout === undefined
      ? templateAnnotations
      : { ...templateAnnotations, [creationTimeout]: timeout };
  return {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'Machine',
    metadata: {
      name,
      ...(set.metadata?.namespace === undefined ? {} : { namespace: set.metadata.namespace }),
      labels: { ...labels },
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [ownerReference('MachineSet', set)],
    },
    spec: set.spec.template?.spec ?? { class: set.spec.machineClass ?? {} },
  };
}

/**
 * Writes the set's size first, then checks on the server that the other sets are unchanged. If two
 * orchestrators race, at least one sees the other's write and stops, whichever sets they chose.
 * Deletes from one set only, so that a plan never fails its own check.
 */
function deleteFrom(
  deployment: DeploymentView,
  kind: 'delete-surplus' | 'replace',
  members: readonly Member[],
  why: string,
): Decision {
  const { set } = members[0]!;
  const chosen = members.filter((member) => member.set === set);
  return {
    kind,
    subject: `MachineSet/${nameOf(set)}`,
    why: `${chosen.map(({ machine }) => nameOf(machine)).join(', ')}: ${why}`,
    writes: [
      setSize(set, (set.spec.replicas ?? 0) - chosen.length, deployment.replicas),
      ...othersUnchanged(deployment, set),
      ...chosen.map(({ machine }) => deletion(resources.machines, machine)),
    ],
  };
}

const othersUnchanged = ({ sets }: DeploymentView, set: MachineSet): readonly Write[] =>
  sets.filter((other) => other !== set).map((other) => unchanged(resources.machineSets, other));

/** The label patch for a move: removes the labels of the old set, and adds those of the new one. */
export const labelsAfterMove = (
  from: MachineSet,
  to: MachineSet,
): Readonly<Record<string, string | null>> => ({
  ...Object.fromEntries(
    [
      ...Object.keys(from.spec.selector?.matchLabels ?? {}),
      ...Object.keys(from.spec.template?.metadata?.labels ?? {}),
    ].map((key) => [key, null]),
  ),
  ...to.spec.template?.metadata?.labels,
  ...to.spec.selector?.matchLabels,
  ...(to.metadata?.labels?.[marks.templateHash] === undefined
    ? {}
    : { [marks.templateHash]: to.metadata.labels[marks.templateHash]! }),
});
