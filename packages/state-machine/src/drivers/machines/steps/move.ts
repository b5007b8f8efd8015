import { type MachineSet, marks } from '@gardener-inplace/api';
import { transitionFor } from '../../../node/transitions.js';
import { nameOf } from '../../../objects/helpers.js';
import { decide, decideEach, type Decision, type Write } from '../../../objects/write.js';
import type { ResolvedPolicy } from '../../../policy/policy.js';
import { isFitForRelease } from '../../../rollout/facts.js';
import { isEmpty, numberOwned } from '../budget.js';
import { awaitedTaint, markNode, staysProtected, type StepContext } from '../context.js';
import { ownerReference } from '../ownership.js';
import { judgeSuccess } from '../success.js';
import { hashOfSet } from '../template.js';
import type { DeploymentView, Member } from '../view.js';
import { machinePatch, machineStatus, setPatch, setSize } from '../writes.js';
import { labelsAfterMove } from './machines.js';

/**
 * The template that a node reached: mostly the claim's, which a newer one may have made an old one. Undefined where it isn't finished:
 * success is believed of a node that works, and one that is not healthy keeps its slot.
 */
function reachedTarget(context: StepContext, member: Member): string | undefined {
  if (member.phase !== 'Succeeded' || member.state?.marks.ready !== false || !isSettled(member, context)) return undefined;
  const success = judgeSuccess(member, context.view.snapshot, context.now);
  return success.is === 'confirmed' ? success.target : undefined;
}

const setOf = ({ deployment }: Member, target: string | undefined): MachineSet | undefined =>
  target === undefined ? undefined : deployment.sets.find((set) => hashOfSet(set) === target);

/** Whether the node of a member is healthy and free of the taints that its update caused. */
const isSettled = (member: Member, context: StepContext): boolean =>
  isFitForRelease(context.view, member) && awaitedTaint(context, member) === undefined;

/** Its success is written to the machine first; the others don't wait for that. */
const isUntold = ({ machinePhase }: Member, { vocabulary }: ResolvedPolicy): boolean =>
  vocabulary === 'shipped' && (machinePhase === 'InPlaceUpdating' || machinePhase === 'InPlaceUpdateFailed');

/**
 * Moves machines to the set whose template their node reached: a note on the new set where it is empty, then for each set that they leave the machines and
 * its size. The size of the new set follows in the next plan. Sizes are absolute, and nothing creates or deletes while they differ; nor
 * does machine-controller-manager, should it take over in between: the marks of moved machines tell it what is missing.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planMoves(context: StepContext): readonly Decision[] {
  return context.view.deployments.flatMap((deployment) => {
    const moving = new Map<MachineSet, Member[]>();
    for (const member of deployment.members) {
      if (member.isGoing || isUntold(member, context.policy)) continue;
      const to = setOf(member, reachedTarget(context, member));
      if (to === undefined || to === member.set) continue;
      const others = moving.get(to);
      if (others === undefined) moving.set(to, [member]);
      else others.push(member);
    }
    return [...moving].map(([to, members]) => move(deployment, to, members, context.now));
  });
}

/** All that goes to a set goes at once: of two moves the second would find a size that the first has changed. */
function move(deployment: DeploymentView, to: MachineSet, members: readonly Member[], now: string): Decision {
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
    writes: [...(isEmpty(deployment, to) ? fenceSet(to, members, now) : []), ...sources.flatMap(movesFrom)],
  };
}

/**
 * Writes to an empty set, so that a deletion which was decided earlier fails on its version. The value is the time of the claim, not the
 * current time: after a crash the next plan sees that the write was made, and goes on to the machines.
 */
function fenceSet(to: MachineSet, members: readonly Member[], now: string): readonly Write[] {
  const times = members.map(({ state }) => state?.marks.claim?.since ?? state?.marks.reasonSince ?? now);
  if (times.includes(to.metadata?.annotations?.[marks.lastMove] ?? '')) return [];
  return [setPatch(to, { metadata: { annotations: { [marks.lastMove]: times[0] } } })];
}

/** Gives a node back once its machine is seen in the set it reached: marks off, uncordon and autoscaler where they were ours. */
export function planReleases(context: StepContext): readonly Decision[] {
  return decideEach(context.view.members, (member) => {
    const { node, machine, machinePhase, phase } = member;
    if (node === undefined || member.isGoing) return undefined;
    if (phase === 'Idle' && machinePhase === 'InPlaceUpdateSuccessful' && isSettled(member, context)) {
      return decide('acknowledge', `Node/${nameOf(node)}`, 'the node is no longer being updated', [running(context, member)]);
    }
    const target = reachedTarget(context, member);
    if (target === undefined) return undefined;
    const set = setOf(member, target);
    // The wanted set is only not seen yet; a set of an older template may be gone for good.
    if (set === undefined ? target === member.deployment.hash : set !== member.set) return undefined;
    const row = transitionFor('Succeeded', 'move-seen', 'orchestrator')!;
    const isMarked = machine.status?.currentStatus?.phase?.startsWith('InPlaceUpdat') === true;
    const effects = staysProtected(context, member) ? row.then.filter((effect) => effect !== 'release autoscaler') : row.then;
    return decide('release', `Node/${nameOf(node)}`, row.why, [
      ...(isMarked ? [running(context, member)] : []),
      ...markNode(context, member, context.policy.taintAfterUpdate ? [...effects, 'taint'] : effects),
    ]);
  });
}

const running = ({ now }: StepContext, { machine }: Member) =>
  machineStatus(machine, {
    currentStatus: { phase: 'Running', lastUpdateTime: now },
    lastOperation: {
      type: 'HealthCheck',
      state: 'Successful',
      description: 'The node is ready after its in-place update',
      lastUpdateTime: now,
    },
  });
