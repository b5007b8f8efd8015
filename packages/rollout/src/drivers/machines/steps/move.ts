import { type MachineSet, marks } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import type { Decision, Write } from '../../../objects/write.js';
import type { ResolvedPolicy } from '../../../policy/policy.js';
import { findReachedTarget } from '../../../core/steps/release.js';
import { isSetEmpty, numberOwned } from '../budget.js';
import type { StepContext } from '../context.js';
import { setWithHash } from '../driver.js';
import { ownerReference } from '../ownership.js';
import type { DeploymentView, Member } from '../view.js';
import { machinePatch, setPatch, setSize } from '../writes.js';
import { labelsAfterMove } from './machines.js';

/** The success is written to the machine before it moves. Other machines do not wait for that. */
const isPhaseBehind = ({ machinePhase }: Member, { vocabulary }: ResolvedPolicy): boolean =>
  vocabulary === 'shipped' &&
  (machinePhase === 'InPlaceUpdating' || machinePhase === 'InPlaceUpdateFailed');

/**
 * Moves machines to the set whose template their node reached. For each set that they leave, the
 * machines are patched and then its size; the size of the new set follows in the next plan. Nothing
 * is created or deleted while a size differs from the machines owned. That also holds if
 * machine-controller-manager takes over in between, because it reads the marks of moved machines.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planMoves(context: StepContext): readonly Decision[] {
  return context.view.deployments.flatMap((deployment) => {
    const moving = new Map<MachineSet, Member[]>();
    for (const member of deployment.members) {
      if (member.phase !== 'Succeeded' || member.isGoing || isPhaseBehind(member, context.policy)) {
        continue;
      }
      const to = setWithHash(member, findReachedTarget(context, context.nodeOf(member)!));
      if (to === undefined || to === member.set) continue;
      const others = moving.get(to);
      if (others === undefined) moving.set(to, [member]);
      else others.push(member);
    }
    return [...moving].map(([to, members]) => move(deployment, to, members, context.now));
  });
}

/**
 * All machines that go to one set move in one decision. A second would find a size that the first
 * has changed.
 */
function move(
  deployment: DeploymentView,
  to: MachineSet,
  members: readonly Member[],
  now: string,
): Decision {
  const template = to.spec.template?.spec;
  const sources = [...new Set(members.map(({ set }) => set))];
  const movesFrom = (from: MachineSet): readonly Write[] => {
    const leaving = members.filter(({ set }) => set === from);
    return [
      ...leaving.map(({ machine }) =>
        machinePatch(machine, {
          metadata: {
            labels: { ...labelsAfterMove(from, to), [marks.updateResult]: 'successful' },
            ownerReferences: [ownerReference('MachineSet', to)],
          },
          spec: { class: template?.class ?? to.spec.machineClass },
        }),
      ),
      setSize(from, numberOwned(deployment, from) - leaving.length, deployment.replicas),
    ];
  };
  return {
    kind: 'move',
    subject: `MachineSet/${nameOf(to)}`,
    why: `${members.map(({ machine }) => nameOf(machine)).join(', ')} finished updating to the template of this set`,
    writes: [
      ...(isSetEmpty(deployment, to) ? fenceSet(to, members, now) : []),
      ...sources.flatMap(movesFrom),
    ],
  };
}

/**
 * Writes to an empty set, so that a deletion which was decided earlier fails on its version. The
 * value is the time of the claim, not the current time: after a crash the next plan sees that the
 * write was made, and goes on to the machines.
 */
function fenceSet(to: MachineSet, members: readonly Member[], now: string): readonly Write[] {
  const times = members.map(
    ({ state }) => state?.marks.claim?.since ?? state?.marks.reasonSince ?? now,
  );
  if (times.includes(to.metadata?.annotations?.[marks.lastMove] ?? '')) return [];
  return [setPatch(to, { metadata: { annotations: { [marks.lastMove]: times[0] } } })];
}
