// Who acts on the nodes beside a planner: agents, machine-controller-manager, and a user who
// selects nodes.
import { marks } from '@gardener-inplace/api';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { clientOf } from './client.js';
import type { World } from './world.js';

/** A user who selects nodes passes over those with this label. */
export const leftAlone = 'left-alone';

export const cordon = (world: World, name: string, unschedulable: true | null) =>
  world.store.patch('nodes', name, { spec: { unschedulable } });
export const label = (world: World, name: string, labels: object) =>
  world.store.patch('nodes', name, { metadata: { labels } });
export const hasLabel = (world: World, name: string, key: string): boolean =>
  world.node(name).metadata?.labels?.[key] !== undefined;

/** The kubelet reports the kernel that its host has booted. */
export function reportKernel(world: World, name: string): void {
  const kernelVersion = `6.12.${world.versionOf(name)}`;
  if (world.node(name).status?.nodeInfo?.kernelVersion === kernelVersion) return;
  world.store.patch('nodes', name, { status: { nodeInfo: { kernelVersion } } });
}

export function drainAndReboot(world: World, name: string): void {
  if (world.isDown(name)) return;
  cordon(world, name, true);
  for (const pod of world.podsToDrain(name)) world.evict(pod);
  if (world.podsToDrain(name).length === 0) world.reboot(name);
}

export function runAgents(world: World): void {
  for (const name of world.names.filter((each) => world.isCordoned(each) && !world.isDown(each))) {
    const { phase } = decodeNode(world.node(name));
    if (phase !== 'Ready' && phase !== 'Updating') continue;
    const result = world.hasUpdateFailed(name) ? 'update-failed' : 'update-succeeded';
    const next = transitionNode(world.node(name), phase === 'Ready' ? 'attempt-started' : result, {
      now: world.time(),
    });
    if (next.ok && clientOf(world).send(next.patches) && phase === 'Ready') world.reboot(name);
  }
}

/** A user selects a candidate, but not twice for one version. */
export function select(world: World, name: string): void {
  const chosen = `chosen-${world.target}`;
  if (hasLabel(world, name, marks.candidate) && !hasLabel(world, name, chosen)) {
    label(world, name, { [marks.selected]: 'true', [chosen]: 'true' });
  }
}

/** A user selects nodes in the loop's order, up to the limit. */
export function selectByHand(world: World, limit: number): void {
  const open = world.names.filter(
    (each) =>
      (!world.isUpdated(each) || world.isCordoned(each)) && !hasLabel(world, each, leftAlone),
  );
  for (const name of open.slice(0, limit)) select(world, name);
}

/** machine-controller-manager drains a selected node, and deletes what is left after two hours. */
export function machineControllerOf(world: World): () => void {
  const selectedAt = new Map<string, number>();
  const report = (name: string, reason: string): void =>
    world.setCondition(name, marks.inPlaceCondition, 'True', reason);
  const otherTaints = (name: string) =>
    world.node(name).spec?.taints?.filter(({ key }) => key !== marks.preferNoSchedule);
  let target: number | undefined;

  function markCandidate(name: string): void {
    const taints = [
      ...(otherTaints(name) ?? []),
      { key: marks.preferNoSchedule, value: 'True', effect: 'PreferNoSchedule' },
    ];
    label(world, name, { [marks.pool]: 'pool', [marks.candidate]: 'true' });
    world.store.patch('nodes', name, { spec: { taints } });
    report(name, 'CandidateForUpdate');
  }

  return () => {
    if (target !== world.target) {
      world.names.filter((name) => !hasLabel(world, name, marks.candidate)).forEach(markCandidate);
    }
    target = world.target;
    for (const name of world.names.filter((each) => !hasLabel(world, each, marks.pool))) {
      if (world.isUpdated(name)) label(world, name, { [marks.pool]: 'pool' });
      else markCandidate(name);
    }
    for (const name of world.names.filter(
      (each) => hasLabel(world, each, marks.selected) && !world.isDown(each),
    )) {
      if (world.isUpdated(name)) {
        world.store.patch('nodes', name, {
          spec: { taints: otherTaints(name), unschedulable: null },
        });
        label(world, name, { [marks.candidate]: null, [marks.selected]: null });
        report(name, 'UpdateSuccessful');
        selectedAt.delete(name);
        continue;
      }
      if (!selectedAt.has(name)) {
        selectedAt.set(name, world.minute);
        report(name, 'SelectedForUpdate');
      }
      if (world.minute - selectedAt.get(name)! > 120) world.reboot(name);
      else drainAndReboot(world, name);
      if (world.isDown(name)) report(name, 'ReadyForUpdate');
    }
  };
}
