// The ways to update a world: the shell loop, and each kind of pool through its public planner.
import { type InPlacePool, type Machine, type MachineDeployment, type MachineSet, marks } from '@gardener-inplace/api';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import {
  type ConductorSnapshot,
  explain,
  type NodesPlan,
  planConductor,
  planNodes,
  planPool,
  type PoolSnapshot,
} from '@gardener-inplace/rollout';
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import { poolOf } from '../comparisons/pool-plan.js';
import { clientOf } from './client.js';
import type { World } from './world.js';

/** Returns a function that acts for one minute, and says whether the rollout is complete. */
export type Driver = (world: World, maxUnavailable: number) => () => boolean;
type Orchestration = 'Auto' | 'Manual';

const cordon = (world: World, name: string, unschedulable: true | null) => world.store.patch('nodes', name, { spec: { unschedulable } });
const label = (world: World, name: string, labels: object) => world.store.patch('nodes', name, { metadata: { labels } });
const hasLabel = (world: World, name: string, key: string): boolean => world.node(name).metadata?.labels?.[key] !== undefined;

function drainAndReboot(world: World, name: string): void {
  if (world.isDown(name)) return;
  cordon(world, name, true);
  for (const pod of world.podsOn(name)) world.evict(pod);
  if (world.podsOn(name).length === 0) world.reboot(name);
}

/** For each node in turn: `kubectl drain` without a timeout, reboot, uncordon. */
export const loop: Driver = (world) => () => {
  for (const name of world.names.filter(world.isUpdated)) cordon(world, name, null);
  const next = world.names.find((name) => !world.isUpdated(name));
  if (next !== undefined) drainAndReboot(world, next);
  return next === undefined;
};

/** Programs react to each other within seconds, so a minute has passes until nothing is written. */
function settle(world: World, pass: () => boolean): void {
  for (let count = 0; count < 50; count += 1) if (!pass()) return;
  throw new Error(`the planner does not stop writing in minute ${world.minute}`);
}

function runAgents(world: World): void {
  for (const name of world.names.filter((each) => world.isCordoned(each) && !world.isDown(each))) {
    const { phase } = decodeNode(world.node(name));
    if (phase !== 'Ready' && phase !== 'Updating') continue;
    const next = transitionNode(world.node(name), phase === 'Ready' ? 'attempt-started' : 'update-succeeded', {
      now: world.time(),
    });
    if (next.ok && clientOf(world).send(next.patches) && phase === 'Ready') world.reboot(name);
  }
}

/** A person selects nodes in the loop's order, up to the limit. They select none twice. */
function selectByHand(world: World, limit: number): void {
  for (const name of world.names.filter((each) => !world.isUpdated(each) || world.isCordoned(each)).slice(0, limit))
    if (hasLabel(world, name, marks.candidate) && !hasLabel(world, name, 'chosen'))
      label(world, name, { [marks.selected]: 'true', chosen: 'true' });
}

const machines =
  (orchestrationType: Orchestration): Driver =>
  (world, maxUnavailable) => {
    const [{ store }, { read, send }] = [world, clientOf(world)];
    const pool = poolOf(world.names.length);
    const objects = { machinedeployments: pool.deployments, machinesets: pool.machineSets, machines: pool.machines };
    for (const [plural, list] of Object.entries(objects)) for (const each of list) store.create(plural, each, world.time(-1440));
    store.patch('machinedeployments', 'pool', { spec: { strategy: { inPlaceUpdate: { maxUnavailable, orchestrationType } } } });
    const snapshot = ({ pods, ...rest } = read()): PoolSnapshot => ({
      ...rest,
      pods: pods.filter(({ spec }) => spec?.nodeName !== undefined),
      otherPods: pods.filter(({ spec }) => spec?.nodeName === undefined),
      otherNodes: [],
      deployments: store.list<MachineDeployment>('machinedeployments'),
      machineSets: store.list<MachineSet>('machinesets'),
      machines: store.list<Machine>('machines'),
    });
    return () => {
      settle(world, () => {
        runAgents(world);
        if (orchestrationType === 'Manual') selectByHand(world, maxUnavailable);
        return planPool(snapshot(), {}, world.time())
          .map(({ writes }) => send(writes))
          .includes(true);
      });
      return world.names.every(world.isUpdated) && explain(snapshot(), {}, world.time()).isComplete;
    };
  };

/** machine-controller-manager drains a selected node, and deletes what is left after two hours. */
function machineControllerOf(world: World): () => void {
  const selectedAt = new Map<string, number>();
  const report = (name: string, reason: string): void => world.setCondition(name, marks.inPlaceCondition, 'True', reason);
  for (const name of world.names) {
    label(world, name, { [marks.pool]: 'pool', [marks.candidate]: 'true' });
    world.store.patch('nodes', name, { spec: { taints: [{ key: marks.preferNoSchedule, value: 'True', effect: 'PreferNoSchedule' }] } });
    report(name, 'CandidateForUpdate');
  }
  return () => {
    for (const name of world.names.filter((each) => hasLabel(world, each, marks.selected) && !world.isDown(each))) {
      if (world.isUpdated(name)) {
        const taints = world.node(name).spec?.taints?.filter(({ key }) => key !== marks.preferNoSchedule);
        world.store.patch('nodes', name, { spec: { taints, unschedulable: null } });
        label(world, name, { [marks.candidate]: null, [marks.selected]: null });
        report(name, 'UpdateSuccessful');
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

const conductor: Driver = (world, maxUnavailable) => {
  const [{ read, send }, reconcileMachines] = [clientOf(world), machineControllerOf(world)];
  let isComplete = false;
  return () => {
    settle(world, () => {
      reconcileMachines();
      const [lease] = world.store.list<ConductorSnapshot['lease']>('leases');
      const { state, writes } = planConductor({ ...read(), otherNodes: [], pool: 'pool', lease }, { maxUnavailable }, world.time());
      isComplete = state === 'done';
      send(writes);
      return writes.length > 0;
    });
    return isComplete;
  };
};

const nodes: Driver = (world, maxUnavailable) => {
  const { read, send } = clientOf(world);
  let plan: NodesPlan | undefined;
  return () => {
    settle(world, () => {
      runAgents(world);
      const record = plan?.record;
      plan = planNodes({ ...read(), otherNodes: [], target: 'v2', record }, { maxUnavailable }, world.time());
      return plan.decisions.map(({ writes }) => send(writes)).includes(true) || plan.record !== record;
    });
    return plan!.isComplete;
  };
};

const inPlacePool =
  (orchestrationType: Orchestration): Driver =>
  (world, maxUnavailable) => {
    const { read, send } = clientOf(world);
    let pool: InPlacePool = {
      metadata: { name: 'pool', generation: 1 },
      spec: { nodeSelector: {}, upToDate: ['check'], reboot: 'Always', orchestrationType, policy: { maxUnavailable } },
    };
    const { revision } = assignmentOf(world.node('node-0'), [pool]);
    let isComplete = false;
    return () => {
      for (const name of world.names.filter((each) => world.minute % 360 === 0 || world.bootsAt.get(each) === world.minute)) {
        const report = JSON.stringify({ revision, state: world.isUpdated(name) ? 'up-to-date' : 'outdated', at: world.time() });
        world.store.patch('nodes', name, { metadata: { annotations: { [marks.hostReport]: report } } });
      }
      settle(world, () => {
        runAgents(world);
        if (orchestrationType === 'Manual') selectByHand(world, maxUnavailable);
        const record = pool.status?.record;
        const plan = planInPlacePool({ ...read(), pool, pools: [pool], review: { errors: [], refusals: {} } }, world.time());
        [pool, isComplete] = [{ ...pool, status: plan.status }, plan.isComplete];
        return plan.decisions.map(({ writes }) => send(writes)).includes(true) || plan.status.record !== record;
      });
      return isComplete;
    };
  };

export const kinds: Readonly<Record<string, Driver>> = {
  Machines: machines('Auto'),
  'Machines by hand': machines('Manual'),
  conductor,
  planNodes: nodes,
  InPlacePool: inPlacePool('Auto'),
  'InPlacePool by hand': inPlacePool('Manual'),
};
