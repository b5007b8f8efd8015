// Moves the Machine of an updated node to the MachineSet whose template the node now has.
import { type Machine, type MachineSet, marks } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import type { Decision, Write } from '../../../objects/write.js';
import { findReachedTarget } from '../../../core/steps/release.js';
import { countOwned, isSetEmpty } from '../limit-use.js';
import type { StepContext } from '../context.js';
import { ownerReference } from '../ownership.js';
import { type DeploymentView, findSetWithHash, type Member } from '../view.js';
import { machinePatch, machineSetPatch } from '../writes.js';
import { sizePatch } from './set-size.js';

/**
 * Patches the machines that move, and then the size of the set that they leave. The size of the new
 * set follows in the next plan. Nothing is created or deleted while a set's size differs from the
 * number of its machines. That also holds if machine-controller-manager takes over in between,
 * because it reads the label of moved machines.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planMoves(context: StepContext): readonly Decision[] {
  return context.view.deployments.flatMap((deployment) => {
    // All machines that go to one set move in one decision. A second decision would find a size
    // that the first has changed.
    const moves = groupByDestination(context, deployment.members);
    return [...moves].map(([to, members]) => moveToSet(deployment, to, members, context.now));
  });
}

function groupByDestination(
  context: StepContext,
  members: readonly Member[],
): ReadonlyMap<MachineSet, readonly Member[]> {
  const groups = new Map<MachineSet, Member[]>();
  for (const member of members) {
    const destination = findDestination(context, member);
    if (destination === undefined) continue;

    const group = groups.get(destination) ?? [];
    group.push(member);
    groups.set(destination, group);
  }
  return groups;
}

/** Returns the set to which a machine moves now, if any. */
function findDestination(context: StepContext, member: Member): MachineSet | undefined {
  const { phase, machinePhase, isGoing } = member;
  if (phase !== 'Succeeded' || isGoing) return undefined;

  // The Machine's phase has to show the success before it moves. Other machines do not wait for it.
  const lacksSuccess = machinePhase === 'InPlaceUpdating' || machinePhase === 'InPlaceUpdateFailed';
  if (context.policy.vocabulary === 'shipped' && lacksSuccess) return undefined;

  const machineNode = context.nodeOf(member);
  const set = machineNode && findSetWithHash(member, findReachedTarget(context, machineNode));
  return set === member.set ? undefined : set;
}

function moveToSet(
  deployment: DeploymentView,
  to: MachineSet,
  members: readonly Member[],
  now: string,
): Decision {
  const fence = isSetEmpty(deployment, to) ? fenceSet(to, members, now) : [];

  const sources = new Set(members.map(({ set }) => set));
  const moves = [...sources].flatMap((from) => {
    const leaving = members.filter(({ set }) => set === from);
    return [
      ...leaving.map(({ machine }) => movePatch(machine, from, to)),
      sizePatch(deployment, from, countOwned(deployment, from) - leaving.length),
    ];
  });

  const names = members.map(({ machine }) => nameOf(machine)).join(', ');
  return {
    kind: 'move',
    subject: `MachineSet/${nameOf(to)}`,
    why: `${names} finished updating to the template of this set`,
    writes: [...fence, ...moves],
  };
}

/**
 * Keeps an empty set from being deleted while machines move into it. Writing its annotation
 * `last-move` changes its resourceVersion, so an earlier decision to delete it fails.
 *
 * The value is the time of a moving node's claim, not the current time. So after a crash, the next
 * plan sees that the write was made, and goes on to the machines.
 */
function fenceSet(set: MachineSet, members: readonly Member[], now: string): readonly Write[] {
  const times = members.map(
    ({ state }) => state?.marks.claim?.since ?? state?.marks.reasonSince ?? now,
  );
  const isFenced = times.includes(set.metadata?.annotations?.[marks.lastMove] ?? '');
  if (isFenced) return [];
  return [machineSetPatch(set, { metadata: { annotations: { [marks.lastMove]: times[0] } } })];
}

/** Gives a machine the labels, owner and class of its new set, and labels it as just moved. */
function movePatch(machine: Machine, from: MachineSet, to: MachineSet): Write {
  return machinePatch(machine, {
    metadata: {
      labels: { ...buildLabelPatch(from, to), [marks.updateResult]: 'successful' },
      ownerReferences: [ownerReference('MachineSet', to)],
    },
    spec: { class: to.spec.template?.spec.class ?? to.spec.machineClass },
  });
}

/** Returns a patch that removes the labels of the old set, and adds those of the new one. */
function buildLabelPatch(
  from: MachineSet,
  to: MachineSet,
): Readonly<Record<string, string | null>> {
  const oldKeys = [
    ...Object.keys(from.spec.selector?.matchLabels ?? {}),
    ...Object.keys(from.spec.template?.metadata?.labels ?? {}),
  ];
  const hash = to.metadata?.labels?.[marks.templateHash];
  return {
    ...Object.fromEntries(oldKeys.map((key) => [key, null])),
    ...to.spec.template?.metadata?.labels,
    ...to.spec.selector?.matchLabels,
    ...(hash !== undefined && { [marks.templateHash]: hash }),
  };
}
