// The ways to update a world: the shell loop, and each kind of pool through its public planner.
import {
  type InPlacePool,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Result,
} from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import {
  type ConductorPlan,
  type ConductorSnapshot,
  explain,
  holdPatch,
  nodePools,
  type NodesPlan,
  planConductor,
  planNodes,
  planPool,
  type PoolSnapshot,
  type PoolStatus,
  type SetAside,
  setAsideWrite,
  type Write,
} from '@gardener-inplace/rollout';
import { statusOfPool } from '@gardener-inplace/rollout/internal';
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import { cordon, drainAndReboot, machineControllerOf, runAgents, selectByHand } from './actors.js';
import { clientOf } from './client.js';
import { machineIn, poolOf } from './machine-pool.js';
import type { World } from './world.js';

interface Rollout {
  /**
   * Acts for one minute, and says whether the rollout is complete. It follows the world's target.
   */
  readonly act: () => boolean;
}

/** A rollout that a user can read and steer. */
export interface Pool extends Rollout {
  /** Only after `act`. */
  readonly status: () => PoolStatus;
  readonly setPaused: (isPaused: boolean) => void;
  /** Takes a node or a workload. Returns the code of the error if the pool refuses. */
  readonly setAside: (name: string, decision: SetAside | undefined) => string | undefined;
}

/** The keys of the policy that stories set. */
export interface StoryPolicy {
  readonly canary?: number;
  readonly soak?: string;
  readonly podHoldTimeout?: string;
  readonly podHoldSelector?: string;
  readonly drainTimeout?: string;
  readonly onDrainTimeout?: 'give-back' | 'wait' | 'force';
  readonly loadBalancerDelay?: string;
}

export type Driver<T extends Rollout = Rollout> = (
  world: World,
  maxUnavailable: number,
  policy?: StoryPolicy,
) => T;
type Orchestration = 'Auto' | 'Manual';

/** For each node in turn: `kubectl drain` without a timeout, reboot, uncordon. */
export const loop: Driver = (world) => ({
  act() {
    for (const name of world.names.filter(world.isUpdated)) cordon(world, name, null);
    const next = world.names.find((name) => !world.isUpdated(name));
    if (next !== undefined) drainAndReboot(world, next);
    return next === undefined;
  },
});

/** Programs react to each other within seconds, so a minute has passes until nothing is written. */
export function settle(world: World, pass: () => boolean): void {
  world.circles.noteMinute();
  for (let count = 0; count < 50; count += 1) if (!pass()) return;
  world.circles.report('the planner does not stop writing');
}

/**
 * Returns the pool with the status of a plan. Like the controller, it writes only a status that has
 * changed.
 */
export function withStatus(
  world: World,
  pool: InPlacePool,
  status: NonNullable<InPlacePool['status']>,
): InPlacePool {
  if (JSON.stringify(status) !== JSON.stringify(pool.status)) {
    world.circles.noteWrite(`inplacepools/${pool.metadata!.name!}`, status);
  }
  return { ...pool, status };
}

/** A decision may take two writes, so this asks until there is none. */
export function decide(
  ask: () => Result<Write | undefined>,
  send: (writes: readonly Write[]) => unknown,
): string | undefined {
  for (let count = 0; count < 3; count += 1) {
    const result = ask();
    if (!result.ok) return result.error.code;
    if (result.value === undefined) return undefined;
    send([result.value]);
  }
  throw new Error('setAsideWrite does not stop writing');
}

const leaseOf = ({ store }: World) => store.list<ConductorSnapshot['lease']>('leases')[0];

/** A node that has joined gets a Machine in the set of its version. */
function addMachines({ store, names, versionOf, time }: World): void {
  const known = new Set(
    store.list<Machine>('machines').map(({ metadata }) => metadata!.labels!['node']),
  );
  for (const name of names.filter((each) => !known.has(each))) {
    const set = store
      .list<MachineSet>('machinesets')
      .find(({ spec }) => spec.template?.spec?.class?.name === `metal-v${versionOf(name)}`)!;
    store.create('machines', machineIn(set, name), time());
    store.patch('machinesets', set.metadata!.name!, {
      spec: { replicas: (set.spec.replicas ?? 0) + 1 },
    });
  }
}

/**
 * Gardener passes a new version on to the MachineDeployment, whose replicas follow the nodes that
 * come and go.
 */
function followWorld({ store, names, target }: World): void {
  for (const { metadata } of store.list<Machine>('machines')) {
    if (!names.includes(metadata!.labels!['node']!)) {
      store.table('machines').delete(metadata!.name!);
    }
  }
  const { spec } = store.list<MachineDeployment>('machinedeployments')[0]!;
  const name = `metal-v${target}`;
  if (spec.replicas === names.length && spec.template.spec?.class?.name === name) return;
  store.patch('machinedeployments', 'pool', {
    spec: { replicas: names.length, template: { spec: { class: { name } } } },
  });
}

const machines =
  (orchestrationType: Orchestration): Driver<Pool> =>
  (world, maxUnavailable, policy = {}) => {
    const { store } = world;
    const { read, send } = clientOf(world);
    const pool = poolOf(world.names.length);
    const objects = {
      machinedeployments: pool.deployments,
      machinesets: pool.machineSets,
      machines: pool.machines,
    };
    for (const [plural, list] of Object.entries(objects)) {
      for (const object of list) store.create(plural, object, world.time(-1440));
    }
    store.patch('machinedeployments', 'pool', {
      spec: { strategy: { inPlaceUpdate: { maxUnavailable, orchestrationType } } },
    });
    const snapshot = ({ pods, ...rest } = read()): PoolSnapshot => ({
      ...rest,
      pods: pods.filter(({ spec }) => spec?.nodeName !== undefined),
      otherPods: pods.filter(({ spec }) => spec?.nodeName === undefined),
      otherNodes: [],
      deployments: store.list<MachineDeployment>('machinedeployments'),
      machineSets: store.list<MachineSet>('machinesets'),
      machines: store.list<Machine>('machines'),
    });
    const named = () => ({ namespace: 'shoot', name: 'pool', snapshot: snapshot() });
    return {
      act() {
        addMachines(world);
        followWorld(world);
        settle(world, () => {
          runAgents(world);
          if (orchestrationType === 'Manual') selectByHand(world, maxUnavailable);
          return planPool(snapshot(), policy, world.time())
            .map(({ writes }) => send(writes))
            .includes(true);
        });
        return (
          world.names.every(world.isUpdated) && explain(snapshot(), policy, world.time()).isComplete
        );
      },
      status: () => statusOfPool(snapshot(), policy, world.time()),
      setPaused: (paused) => {
        store.patch('machinedeployments', 'pool', { spec: { paused } });
      },
      setAside: (name, decision) =>
        decide(
          () =>
            setAsideWrite(named(), name, decision, { now: world.time(), lease: leaseOf(world) }),
          send,
        ),
    };
  };

const conductor: Driver<Pool> = (world, maxUnavailable, policy) => {
  const { read, send } = clientOf(world);
  const reconcileMachines = machineControllerOf(world);
  let plan: Pick<ConductorPlan, 'state' | 'poolStatus'> | undefined;
  return {
    act() {
      settle(world, () => {
        reconcileMachines();
        const snapshot = { ...read(), otherNodes: [], pool: 'pool', lease: leaseOf(world) };
        const { writes, state, poolStatus } = planConductor(
          snapshot,
          { ...policy, maxUnavailable },
          world.time(),
        );
        plan = { state, poolStatus };
        send(writes);
        return writes.length > 0;
      });
      return plan!.state === 'done';
    },
    status: () => plan!.poolStatus,
    // A conductor has no pause, so a user holds every node.
    setPaused(isPaused) {
      for (const name of world.names) {
        world.store.patch('nodes', name, holdPatch(isPaused ? {} : undefined));
      }
    },
    setAside: (name, decision) =>
      decide(
        () =>
          setAsideWrite(nodePools(read())[0]!, name, decision, {
            now: world.time(),
            lease: leaseOf(world),
          }),
        send,
      ),
  };
};

const nodes: Driver<Pool> = (world, maxUnavailable, policy) => {
  const { read, send } = clientOf(world);
  const decisions = new Map<string, SetAside>();
  const steering: Record<string, string> = {};
  const isUpdated = ({ metadata }: Node): boolean => world.isUpdated(metadata!.name!);
  let plan: NodesPlan | undefined;
  return {
    act() {
      settle(world, () => {
        runAgents(world);
        const record = plan?.record;
        const snapshot = {
          ...read(),
          otherNodes: [],
          target: `v${world.target}`,
          record,
          setAside: Object.fromEntries(decisions),
        };
        // Only the caller can tell which version a node has joined with.
        const options = world.joined.size > 0 ? { isUpdated } : {};
        plan = planNodes(
          { ...snapshot, steering },
          { ...policy, maxUnavailable },
          world.time(),
          options,
        );
        if (plan.record !== record) world.circles.noteWrite('the record', plan.record);
        return (
          plan.decisions.map(({ writes }) => send(writes)).includes(true) || plan.record !== record
        );
      });
      return plan!.isComplete;
    },
    status: () => plan!.poolStatus,
    setPaused: (isPaused) => {
      steering[marks.paused] = String(isPaused);
    },
    setAside(name, decision) {
      if (decision === undefined) decisions.delete(name);
      else decisions.set(name, decision);
      return undefined;
    },
  };
};

/** The first level of the agent's protocol at which a pool may use every key of the policy. */
const agentLevel = 2;

/** Agents report every six hours, after a reboot or a downgrade, and when the pool has changed. */
function reportHosts(world: World, pool: InPlacePool, hasChanged: boolean): void {
  const areAllDue = hasChanged || world.minute % 360 === 0;
  const isDowngraded = (name: string): boolean =>
    world.versionOf(name) < world.target && hostReportOf(world.node(name))?.state === 'up-to-date';
  const isDue = (name: string): boolean =>
    areAllDue || isDowngraded(name) || world.bootsAt.get(name) === world.minute;
  for (const name of world.names.filter(isDue)) {
    const { revision } = assignmentOf(world.node(name), [pool]);
    const report = JSON.stringify({
      revision,
      state: world.isUpdated(name) ? 'up-to-date' : 'outdated',
      at: world.time(),
      agentLevel,
    });
    world.store.patch('nodes', name, { metadata: { annotations: { [marks.hostReport]: report } } });
  }
}

const inPlacePool =
  (orchestrationType: Orchestration): Driver<Pool> =>
  (world, maxUnavailable, policy) => {
    const { read, send } = clientOf(world);
    let pool: InPlacePool = {
      metadata: { name: 'pool', generation: 1 },
      spec: {
        nodeSelector: {},
        upToDate: ['check'],
        reboot: 'Always',
        orchestrationType,
        policy: { ...policy, maxUnavailable },
      },
    };
    let { target } = world;
    let plan: ReturnType<typeof planInPlacePool> | undefined;
    const snapshot = () => ({
      ...read(),
      pool,
      pools: [pool],
      review: { errors: [], refusals: {} },
    });
    const patchPool = (body: object) => {
      pool = mergePatch(pool, body) as InPlacePool;
    };
    const sendToPool = (writes: readonly Write[]) => {
      for (const write of writes) {
        if ('body' in write) patchPool(write.body);
      }
    };
    return {
      act() {
        const hasChanged = target !== world.target;
        target = world.target;
        if (hasChanged) {
          patchPool({ metadata: { generation: target }, spec: { target: `v${target}` } });
        }
        reportHosts(world, pool, hasChanged);
        settle(world, () => {
          runAgents(world);
          if (orchestrationType === 'Manual') selectByHand(world, maxUnavailable);
          const record = pool.status?.record;
          plan = planInPlacePool(snapshot(), world.time());
          pool = withStatus(world, pool, plan.status);
          return (
            plan.decisions.map(({ writes }) => send(writes)).includes(true) ||
            plan.status.record !== record
          );
        });
        return plan!.isComplete;
      },
      status: () => plan!.poolStatus,
      setPaused: (paused) => {
        patchPool({ spec: { paused } });
      },
      setAside: (name, decision) =>
        decide(() => setAsideWrite(snapshot(), name, decision, { now: world.time() }), sendToPool),
    };
  };

export const kinds: Readonly<Record<string, Driver<Pool>>> = {
  Machines: machines('Auto'),
  'Machines by hand': machines('Manual'),
  conductor,
  planNodes: nodes,
  InPlacePool: inPlacePool('Auto'),
  'InPlacePool by hand': inPlacePool('Manual'),
};
