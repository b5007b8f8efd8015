// Builds the writes that change the size of a MachineSet, and that create or delete its machines.
// The size is `spec.replicas`, and should equal the number of machines that the set owns.
//
// A size is always written as an absolute number, never as an increment. A Machine may still be
// created or deleted after the process that decided it has died. If that leaves one too many or too
// few, a later plan corrects it.
import { type Machine, type MachineSet, marks, resources } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import { decideEach, type Decision, type Write } from '../../../objects/write.js';
import { countOwned } from '../limit-use.js';
import type { StepContext } from '../context.js';
import { ownerReference } from '../ownership.js';
import { machineNameOf } from '../template.js';
import type { DeploymentView, Member } from '../view.js';
import { checkUnchanged, deleteRequest, machineSetPatch } from '../writes.js';

/** The annotations of a set in which machine-controller-manager notes the deployment's replicas. */
const replicaAnnotations: readonly string[] = [marks.desiredReplicas, marks.maxReplicas];

/**
 * A deployment's annotation that overrides `creationTimeout` for new machines. The provider reads
 * it from the Machine.
 */
const creationTimeoutAnnotation = 'node.machine.sapcloud.io/effective-creation-timeout';

/**
 * Each generation of a deployment has its own range of machine names. Otherwise the machines of a
 * Shoot that wakes up would be named like the deleted ones, and inherit what refers to those by
 * name, such as local volumes and certificates.
 */
const namesPerGeneration = 100_000;

/**
 * Sets the size of each set to the number of machines that it owns. This repairs an interrupted
 * move, creation or deletion. It also updates the replica annotations of a non-empty set after its
 * deployment was scaled.
 */
export function planSizes({ view }: StepContext): readonly Decision[] {
  return view.deployments.flatMap((deployment) =>
    decideEach(deployment.sets, (set) => {
      const why = whyResize(deployment, set);
      if (why === undefined) return undefined;

      const write = sizePatch(deployment, set, countOwned(deployment, set));
      return { kind: 'size', subject: `MachineSet/${nameOf(set)}`, why, writes: [write] };
    }),
  );
}

function whyResize(deployment: DeploymentView, set: MachineSet): string | undefined {
  const { replicas } = deployment;
  const owned = countOwned(deployment, set);
  if (!hasCorrectSize(deployment, set)) return `the set owns ${owned} machines`;
  if (owned === 0) return undefined;

  // If machine-controller-manager took over, it would take a stale annotation for a scaling event.
  const isStale = listReplicaAnnotations(set).some(([, value]) => value !== String(replicas));
  return isStale ? `the deployment wants ${replicas} machines` : undefined;
}

/** Whether the size of a set equals the number of machines that it owns. */
export function hasCorrectSize(deployment: DeploymentView, set: MachineSet): boolean {
  return (set.spec.replicas ?? 0) === countOwned(deployment, set);
}

/**
 * Writes the size of a set, and updates those replica annotations that the set has.
 *
 * @source machine-controller-manager, deployment_sync.go
 */
export function sizePatch({ replicas }: DeploymentView, set: MachineSet, size: number): Write {
  const updated = listReplicaAnnotations(set).map(([key]) => [key, String(replicas)] as const);
  return machineSetPatch(set, {
    ...(updated.length > 0 && { metadata: { annotations: Object.fromEntries(updated) } }),
    spec: { replicas: size },
  });
}

function listReplicaAnnotations({ metadata }: MachineSet): readonly (readonly [string, string])[] {
  const annotations = Object.entries(metadata?.annotations ?? {});
  return annotations.filter(([key]) => replicaAnnotations.includes(key));
}

/** Creates `count` machines in a set. */
export function createMachines(
  deployment: DeploymentView,
  set: MachineSet,
  count: number,
): Decision {
  const creations = chooseMachineNames(deployment, set, count).map((name): Write => ({
    store: 'control',
    verb: 'create',
    resource: resources.machines,
    object: { namespace: set.metadata?.namespace, name },
    body: buildMachine(deployment, set, name),
  }));
  return {
    kind: 'create-machine',
    subject: `MachineSet/${nameOf(set)}`,
    why: `the deployment is ${count} short of its replicas`,
    writes: [...resizeAndCheckOtherSets(deployment, set, count), ...creations],
  };
}

/**
 * Deletes those members that are in the same set as the first. The others wait for a later plan.
 * A second decision for their set would check that the first set is unchanged, and so would fail.
 */
export function deleteMachines(
  deployment: DeploymentView,
  members: readonly Member[],
  { kind, why }: Pick<Decision, 'kind' | 'why'>,
): Decision | undefined {
  const set = members[0]?.set;
  if (set === undefined) return undefined;

  const machines = members.filter((member) => member.set === set).map(({ machine }) => machine);
  const deletions = machines.map((machine) => deleteRequest(resources.machines, machine));
  return {
    kind,
    subject: `MachineSet/${nameOf(set)}`,
    why: `${machines.map(nameOf).join(', ')}: ${why}`,
    writes: [...resizeAndCheckOtherSets(deployment, set, -machines.length), ...deletions],
  };
}

/**
 * Returns the writes that must succeed before a machine is created or deleted. The set's size is
 * written first. That conflicts if the machines were counted from a stale cache, so no machine is
 * created twice. The other sets are then read from the server. If two controllers race, at least
 * one sees the other's write and stops, whichever sets they chose.
 */
function resizeAndCheckOtherSets(
  deployment: DeploymentView,
  set: MachineSet,
  difference: number,
): readonly Write[] {
  const otherSets = deployment.sets.filter((other) => other !== set);
  return [
    sizePatch(deployment, set, (set.spec.replicas ?? 0) + difference),
    ...otherSets.map((other) => checkUnchanged(resources.machineSets, other)),
  ];
}

function chooseMachineNames(
  { object: deployment, members, scaledDown }: DeploymentView,
  set: MachineSet,
  count: number,
): readonly string[] {
  // A new machine must not reuse a name that is still on the autoscaler's deletion list.
  const taken = new Set([...members.map(({ machine }) => nameOf(machine)), ...scaledDown]);
  const firstOrdinal = ((deployment.metadata?.generation ?? 1) - 1) * namesPerGeneration;

  const names = new Set<string>();
  for (let ordinal = firstOrdinal; names.size < count; ordinal += 1) {
    const name = machineNameOf(set, ordinal);
    if (!taken.has(name)) names.add(name);
  }
  return [...names];
}

function buildMachine({ object }: DeploymentView, set: MachineSet, name: string): Machine {
  const { template, machineClass } = set.spec;
  const { labels, annotations: inherited, finalizers } = template?.metadata ?? {};
  const namespace = set.metadata?.namespace;

  const timeout = object.metadata?.annotations?.[creationTimeoutAnnotation];
  const annotations =
    timeout === undefined ? inherited : { ...inherited, [creationTimeoutAnnotation]: timeout };

  return {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'Machine',
    metadata: {
      name,
      ...(namespace !== undefined && { namespace }),
      labels: { ...labels },
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [ownerReference('MachineSet', set)],
    },
    spec: template?.spec ?? { class: machineClass ?? {} },
  };
}
