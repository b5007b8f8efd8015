import { type Machine, type MachineSet, marks, resources } from '@gardener-inplace/api';
import { countOf, nameOf } from '../../../objects/helpers.js';
import type { Decision, Write } from '../../../objects/write.js';
import { isLeaving, maxUnavailableOf, numberLiving, numberOwned, wantedMachines } from '../budget.js';
import type { StepContext } from '../context.js';
import { ownerReference } from '../ownership.js';
import { forgetDeleted } from '../scaled-down.js';
import { machineNameOf } from '../template.js';
import { type DeploymentView, type Member, nodeNameOf } from '../view.js';
import { deletion, setSize, unchanged } from '../writes.js';
import { countsAsUp, mayBeDeleted, surplusOf } from './surplus.js';

/**
 * Creates machines that are missing and deletes those that failed for good, were scaled down or are too many. Nothing is created or deleted while the
 * size of a set differs from the machines it owns: a move may be in flight. For the same reason machines that were just moved are no
 * surplus.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planMachines(context: StepContext): readonly Decision[] {
  const { view, policy } = context;
  // Of the pool, not of each deployment: what one of them gives up, another can't give up too.
  const working = (members: readonly Member[]): number => countOf(members, (member) => countsAsUp(member, context));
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
    const failed = deployment.members.filter((member) => !member.isGoing && isLost(member, context));
    if (failed.length > 0)
      return given(deployment, 'replace', failed, 'failed permanently').map((decision) => ({ ...decision, reliesOn: nodesOf(failed) }));
    const scaledDown = distinct(deployment.members.filter((member) => member.isScaledDown && mayBeDeleted(member, context)));
    if (scaledDown.length > 0) return given(deployment, 'delete-surplus', scaledDown, 'chosen by the cluster autoscaler');
    const wanted = isAtRest(deployment) ? deployment.replicas : wantedMachines(deployment);
    // However large the surge, a template never has more machines than are wanted.
    const missing = Math.min(
      wanted - numberLiving(deployment),
      deployment.replicas - numberOwned(deployment, growing ?? deployment.newSet),
    );
    if (missing > 0) return growing !== undefined && mayGrow(growing) ? create(deployment, growing, missing) : [];
    const isRemovable = ({ isGoing, isJustMoved }: Member): boolean => !isGoing && !isJustMoved;
    if (countOf(deployment.members, isRemovable) <= wanted) return [];
    const removable = distinct(deployment.members.filter(isRemovable));
    // What was scaled down and can't go yet goes later: no other machine goes in its stead.
    const surplus = removable.length - wanted - countOf(removable, ({ isScaledDown }) => isScaledDown);
    const chosen = surplus > 0 ? surplusOf(context, deployment, removable, surplus, spare) : [];
    return given(deployment, 'delete-surplus', chosen, 'surplus to the desired replicas');
  };
  return view.deployments.flatMap((deployment) => [...decideOn(deployment), ...forgetDeleted(deployment.object, deployment.members)]);
}

/** A machine that a list names twice is no surplus. */
const distinct = (members: readonly Member[]): readonly Member[] => [
  ...new Map(members.map((member) => [member.machine.metadata?.uid ?? member.machine, member])).values(),
];

/** Failed for good, and neither kept for a person, nor just moved, nor in the hands of the agent. */
const isLost = (member: Member, { preservation }: StepContext): boolean =>
  member.machinePhase === 'Failed' && member.phase !== 'Updating' && !preservation.kept.has(member) && !member.isJustMoved;

/** A cached node may not show yet that its owner asked to preserve it. */
const nodesOf = (members: readonly Member[]): readonly string[] => members.map(nodeNameOf).filter(Boolean);

/** A pause stops rollouts, and no deployment whose machines all have one template, even a former one, from following its number. */
const isAtRest = ({ object: deployment, members }: DeploymentView): boolean =>
  deployment.spec.paused === true && members.every(({ set }) => set === members[0]?.set);

/** The set in which missing machines are made; none while a rollout is paused. */
function growingSet(deployment: DeploymentView): MachineSet | undefined {
  if (isAtRest(deployment)) return deployment.members[0]?.set ?? deployment.newSet ?? deployment.sets.findLast(mayGrow);
  return deployment.object.spec.paused === true ? undefined : deployment.newSet;
}

const mayGrow = ({ metadata }: MachineSet): boolean =>
  metadata?.labels?.[marks.scaleUpDisabled] === undefined && metadata?.labels?.[marks.freeze]?.toLowerCase() !== 'true';

const hasMoveInFlight = (deployment: DeploymentView): boolean =>
  deployment.sets.some((set) => (set.spec.replicas ?? 0) !== numberOwned(deployment, set));

/** The size first: it is refused where the machines were counted on an older version, so that nobody makes a machine twice. */
function create(deployment: DeploymentView, set: MachineSet, count: number): readonly Decision[] {
  // A new machine must not bear the name of one that is still listed as scaled down.
  const taken = new Set([...deployment.members.map(({ machine }) => nameOf(machine)), ...deployment.scaledDown]);
  const names: string[] = [];
  for (let ordinal = 0; names.length < count; ordinal += 1) {
    const name = machineNameOf(set, ordinal);
    if (!taken.has(name)) names.push(name);
    taken.add(name);
  }
  const machines = names.map((name): Write => ({
    store: 'control',
    verb: 'create',
    resource: resources.machines,
    object: { namespace: set.metadata?.namespace, name },
    body: machineOf(deployment, set, name),
  }));
  return [
    {
      kind: 'create-machine',
      subject: `MachineSet/${nameOf(set)}`,
      why: `the deployment is ${count} short of its replicas`,
      writes: [setSize(set, (set.spec.replicas ?? 0) + count, deployment.replicas), ...othersUnchanged(deployment, set), ...machines],
    },
  ];
}

/** On a deployment, it overrides `creationTimeout` for new machines. The provider reads it from the Machine. */
const creationTimeout = 'node.machine.sapcloud.io/effective-creation-timeout';

function machineOf({ object }: DeploymentView, set: MachineSet, name: string): Machine {
  const { labels, annotations: stated, finalizers } = set.spec.template?.metadata ?? {};
  const timeout = object.metadata?.annotations?.[creationTimeout];
  const annotations = timeout === undefined ? stated : { ...stated, [creationTimeout]: timeout };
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
 * The own size first, then a live look at the other sets: of two orchestrators that count on different versions, whichever set each
 * chose, at least one finds the other's size and stops. One set at a time, so that a plan never stops itself.
 */
function deleteFrom(deployment: DeploymentView, kind: 'delete-surplus' | 'replace', members: readonly Member[], why: string): Decision {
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

/** Labels of the template that a machine reached, without those of its former one, for a move. */
export const labelsAfterMove = (from: MachineSet, to: MachineSet): Readonly<Record<string, string | null>> => ({
  ...Object.fromEntries(
    [...Object.keys(from.spec.selector?.matchLabels ?? {}), ...Object.keys(from.spec.template?.metadata?.labels ?? {})].map((key) => [
      key,
      null,
    ]),
  ),
  ...to.spec.template?.metadata?.labels,
  ...to.spec.selector?.matchLabels,
  ...(to.metadata?.labels?.[marks.templateHash] === undefined ? {} : { [marks.templateHash]: to.metadata.labels[marks.templateHash]! }),
});
