// Kubelets, agents and the scheduler. They turn the ground truth into the objects that the planner
// sees.
import { type InPlacePool, marks, type Node, type Pod } from '@gardener-inplace/api';
import { merge } from '../store/merge.js';
import {
  type Host,
  hostNamed,
  isCordoned,
  type Model,
  type Replica,
  soakMinutes,
  withHost,
  type World,
} from './world.js';

const labels = { pool: 'metal' };

export const timestampOf = (minutes: number): string =>
  new Date(Date.UTC(2026, 0, 10, 0, minutes)).toISOString();

const readyCondition = (isReady: boolean, since: number) =>
  ({
    type: 'Ready',
    status: isReady ? 'True' : 'False',
    lastTransitionTime: timestampOf(since),
  }) as const;

export const patchNode = (world: World, name: string, patch: unknown, isStrategic = true): World =>
  withHost(world, name, { node: merge(hostNamed(world, name).node, patch, isStrategic) as Node });

/** The agent says whether its host needs a reboot. */
export function report(
  { subject }: Model,
  world: World,
  name: string,
  needsReboot: boolean,
): World {
  const { revision } = subject.assignmentOf(hostNamed(world, name).node, [world.pool]);
  const text = JSON.stringify({
    revision,
    state: needsReboot ? 'outdated' : 'up-to-date',
    at: timestampOf(world.time),
  });
  return patchNode(withHost(world, name, { needsReboot }), name, {
    metadata: { annotations: { [marks.hostReport]: text } },
  });
}

const crashesOn = ({ configuration }: Model, world: World, name: string): boolean =>
  !world.isRepaired && hostNamed(world, name).kernel === configuration.badKernel;

const newReplica = (model: Model, world: World, host: string): Replica => ({
  host,
  createdAt: world.time,
  since: world.time,
  isCrashing: crashesOn(model, world, host),
});

function restartPods(model: Model, world: World, isAffected: (replica: Replica) => boolean): World {
  const restart = (replica: Replica): Replica => ({
    ...newReplica(model, world, replica.host),
    createdAt: replica.createdAt,
  });
  return {
    ...world,
    replicas: world.replicas.map((replica) => (isAffected(replica) ? restart(replica) : replica)),
  };
}

export const repair = (model: Model, world: World): World =>
  restartPods(model, { ...world, isRepaired: true }, ({ isCrashing }) => isCrashing);

/** The reboot is so quick that the controller never sees the node down. */
export function boot(model: Model, world: World, name: string, kernel: number): World {
  const nodeInfo = { kernelVersion: `6.${kernel}.0`, bootID: `boot-${world.time}-${kernel}` };
  const booted = withHost(world, name, { kernel, isDown: false });
  const ready = patchNode(booted, name, {
    status: { nodeInfo, conditions: [readyCondition(true, world.time)] },
  });
  return restartPods(model, ready, ({ host }) => host === name);
}

export function goDown(model: Model, world: World, name: string): World {
  const down = patchNode(withHost(world, name, { isDown: true }), name, {
    status: { conditions: [readyCondition(false, world.time)] },
  });
  return restartPods(model, down, ({ host }) => host === name);
}

/** A new host needs no reboot, whichever kernel its image has. */
export function join(model: Model, world: World, kernel: number): World {
  const name = `n${world.hosts.length + 1}`;
  const node = {
    metadata: {
      name,
      uid: `uid-${name}`,
      resourceVersion: '1',
      labels,
      creationTimestamp: timestampOf(world.time),
    },
  };
  const added = { ...world, hosts: [...world.hosts, { name, node, kernel, needsReboot: false }] };
  const joined = report(model, boot(model, added, name, kernel), name, false);
  const { replicas } = model.configuration;
  const getsPod = replicas === 'DaemonSet' || world.replicas.length < replicas;
  return getsPod
    ? { ...joined, replicas: [...joined.replicas, newReplica(model, joined, name)] }
    : joined;
}

const podNameOf = ({ host, createdAt }: Replica, index: number): string =>
  `shop-${index}-${host}-${Math.max(0, createdAt)}`;

/**
 * The replacement starts at once. The scheduler prefers nodes without a taint, and then those with
 * the fewest pods.
 */
export function evict(model: Model, world: World, pod: string): World {
  const taintsOn = ({ node }: Host): number => node.spec?.taints?.length ?? 0;
  const podsOn = ({ name }: Host): number =>
    world.replicas.filter(({ host }) => host === name).length;
  const open = world.hosts.filter((host) => !isCordoned(host) && host.isDown !== true);
  const [best] = open.toSorted((a, b) => taintsOn(a) - taintsOn(b) || podsOn(a) - podsOn(b));
  if (best === undefined) return world;
  const replacement = newReplica(model, world, best.name);
  return {
    ...world,
    replicas: world.replicas.map((replica, index) =>
      podNameOf(replica, index) === pod ? replacement : replica,
    ),
  };
}

export function podsOf({ configuration }: Model, world: World): readonly Pod[] {
  const kind = configuration.replicas === 'DaemonSet' ? 'DaemonSet' : 'ReplicaSet';
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind, name: 'shop', uid: 'uid-shop', controller: true },
  ];
  const crashLoop = {
    restartCount: 3,
    state: { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: { terminated: { exitCode: 1, finishedAt: timestampOf(world.time) } },
  };
  return world.replicas.map((replica, index) => {
    const { host, createdAt, since, isCrashing } = replica;
    const name = podNameOf(replica, index);
    const ready = !isCrashing && hostNamed(world, host).isDown !== true;
    return {
      metadata: {
        name,
        namespace: 'apps',
        uid: `uid-${name}`,
        creationTimestamp: timestampOf(createdAt),
        ownerReferences,
      },
      spec: { nodeName: host },
      status: {
        phase: 'Running',
        conditions: [readyCondition(ready, since)],
        containerStatuses: [{ name: 'shop', ready, ...(isCrashing && crashLoop) }],
      },
    };
  });
}

/** The hosts and the application have run for a week. */
export function initialWorld(model: Model): World {
  const { nodes, maxUnavailable, hasCanary, faults } = model.configuration;
  const policy = {
    maxUnavailable,
    ...(hasCanary ? { canary: 1, soak: `${soakMinutes}m` } : { canary: 0 }),
  };
  const pool: InPlacePool = {
    metadata: { name: 'metal', generation: 1 },
    spec: {
      nodeSelector: { matchLabels: labels },
      upToDate: ['needs-no-reboot'],
      reboot: 'Always',
      policy,
    },
  };
  let world: World = {
    time: -7 * 24 * 60,
    round: 0,
    pool,
    hosts: [],
    replicas: [],
    isRepaired: false,
    faultsLeft: faults,
  };
  while (world.hosts.length < nodes) world = join(model, world, 0);
  return world.hosts.reduce((next, { name }) => report(model, next, name, false), {
    ...world,
    time: 0,
  });
}
