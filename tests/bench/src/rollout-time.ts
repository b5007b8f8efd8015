import {
  type Driver,
  kinds,
  loop,
  migrates,
  opensOnCordon,
  opensWhenLeft,
  recoversByNode,
  restartsItself,
  rollOut,
  workload,
  World,
} from '@gardener-inplace-tests/mixed-clusters';
import type { Comparison } from './row.js';

export const rolloutTimeRow = 'rollout against kubectl drain';

/** The operators are modelled, and their durations are assumptions. */
const situations: Readonly<Record<string, (world: World, nodes: readonly string[]) => void>> = {
  Longhorn(world, nodes) {
    workload(world, { app: 'db', kind: 'StatefulSet' }, nodes);
    opensWhenLeft(world, { app: 'instance-manager' }, 'db', nodes, 10);
  },
  'Longhorn, last replica'(world, nodes) {
    workload(world, { app: 'db', kind: 'StatefulSet' }, nodes.slice(0, 1));
    opensWhenLeft(world, { app: 'instance-manager' }, 'db', nodes.slice(0, 2), 180);
  },
  CloudNativePG: (world, nodes) =>
    opensOnCordon(world, { app: 'pg', tie: 'volume', start: 2 }, nodes.slice(0, 3)),
  'slow replicas': (world, nodes) =>
    workload(world, { app: 'model', start: 20 }, [...nodes, ...nodes, ...nodes, ...nodes], 1),
  Rook(world, nodes) {
    workload(
      world,
      { app: 'rook-ceph-mon', tie: 'selector', isCritical: true },
      nodes.slice(0, 3),
      1,
    );
    recoversByNode(world, { app: 'rook-ceph-osd', isCritical: true }, 2, 40);
  },
  Strimzi: (world, nodes) =>
    restartsItself(world, { app: 'kafka', tie: 'volume', start: 2 }, nodes.slice(0, 3), 5),
  KubeVirt: (world, nodes) =>
    migrates(world, { app: 'virt-launcher', start: 3 }, [...nodes, ...nodes, ...nodes]),
};

/**
 * The simulated time of a rollout with each kind of pool. The peer is the shell loop. A rollout
 * that kills a pod fails.
 */
export function* rolloutTimes(): Generator<Comparison> {
  for (const [situation, build] of Object.entries(situations)) {
    const minutesOf = (driver: Driver): number => {
      const world = new World(4);
      workload(world, { app: 'web' }, world.names, 1);
      build(world, world.names);
      const minutes = rollOut(world, driver, 1440);
      return world.killed.length === 0 ? minutes : Infinity;
    };
    const peer = minutesOf(loop);
    for (const [kind, driver] of Object.entries(kinds)) {
      yield {
        name: rolloutTimeRow,
        input: `${situation}; ${kind}`,
        unit: 'min',
        ours: minutesOf(driver),
        baseline: { name: 'a kubectl drain loop', value: peer },
        limit: 1.25,
      };
    }
  }
}

export const totalWorkRow = 'rollout against its total work';

/**
 * What the health gates cost. The floor is the sum of all drains and reboots, divided by the limit.
 */
export function* timesAgainstWork(): Generator<Comparison> {
  for (const limit of [1, 5]) {
    for (const [kind, driver] of Object.entries(kinds).filter(([name]) => !name.includes('hand'))) {
      const world = new World(40);
      world.rebootMinutes = (name) => 4 + ((7 * world.names.indexOf(name)) % 17);
      for (const [app, start] of Object.entries({ web: 1, api: 2, model: 8 })) {
        workload(world, { app, start }, world.names);
      }
      const floor =
        world.names.reduce((sum, name) => sum + 1 + world.rebootMinutes(name), 0) / limit;
      yield {
        name: totalWorkRow,
        input: `maxUnavailable ${limit}; ${kind}`,
        unit: 'min',
        ours: rollOut(world, driver, 1440, limit),
        baseline: { name: 'the drains and reboots alone', value: floor },
        limit: 1.15,
      };
    }
  }
}
