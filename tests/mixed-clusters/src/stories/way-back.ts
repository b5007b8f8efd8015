// The two blocks of commands that `status` prints for an application that fails on updated nodes.
import { marks } from '@gardener-inplace/api';
import type { PoolStatus } from '@gardener-inplace/rollout';
import { cordon } from '../world/actors.js';
import type { World } from '../world/world.js';

type WayBack = NonNullable<PoolStatus['wayBack']>;

function setCordon(world: World, name: string, owner: string | null): void {
  world.store.patch('nodes', name, { metadata: { annotations: { [marks.cordonOwner]: owner } } });
  cordon(world, name, owner === null ? null : true);
}

export function takeWayBack(world: World, wayBack: WayBack): void {
  for (const name of wayBack.cordon) setCordon(world, name, wayBack.cordonOwner);
  for (const pod of world.pods) {
    if (wayBack.pods.some(({ name }) => name === pod.name)) world.stop(pod);
  }
}

export function undoWayBack(world: World, nodes: readonly string[]): void {
  for (const name of nodes) setCordon(world, name, null);
}
