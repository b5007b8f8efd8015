// What the version has really done, read from pods and hosts.
import { marks } from '@gardener-inplace/api';
import { hasLabel } from '../world/actors.js';
import type { ModelPod, World } from '../world/world.js';
import { isFaulty } from './hosts.js';
import { problemFromVersion } from './kubelets.js';
import { isByHand, type Story } from './story.js';

/** Minutes of failure until the version counts as bad. A pod that shows no error may be loading. */
export const minutesUntilStop = { crashes: 5, unready: 30 } as const;
/** Two hours, and ten minutes to spare. */
const provenAfter = 130;

/** The pods that fail because of the version, on any node. */
export const victims = (world: World, story: Story): ModelPod[] =>
  world.names
    .filter((name) => isFaulty(world, name))
    .flatMap(world.podsOn)
    .filter((pod) => pod.goneAt === undefined && pod.container?.problem !== undefined)
    .filter((pod) => pod.container?.problem === problemFromVersion(story, pod));

/**
 * Whether a node that the pool has updated is down, or has a pod that has failed for long enough.
 */
export function hasUnhealthyNode(world: World, story: Story): boolean {
  function hasFailed({ node, container, landedAt = -Infinity }: ModelPod): boolean {
    const allowed =
      container?.problem === 'crashes' ? minutesUntilStop.crashes : minutesUntilStop.unready;
    return world.minute - Math.max(landedAt, world.bootsAt.get(node!)!) >= allowed;
  }
  const withFailedPod = victims(world, story).flatMap((pod) => (hasFailed(pod) ? pod.node! : []));
  return [...world.dead, ...withFailedPod].some(world.wasUpdatedByPool);
}

/** The nodes whose update can no longer be canceled. */
export function orderedNodes(world: World, story: Story): string[] {
  // A user's selection is not canceled, and machine-controller-manager takes no selection back.
  const isBinding = isByHand(story) || story.kind === 'conductor';
  return isBinding
    ? world.names.filter((name) => world.isCordoned(name) && hasLabel(world, name, marks.selected))
    : [];
}

/** Whether a pod of `shop` has run for over two hours on a node that the pool has updated. */
export const hasShopRunLong = (world: World): boolean =>
  world
    .healthy('shop')
    .some(
      ({ node, readyAt }) => world.wasUpdatedByPool(node!) && world.minute - readyAt >= provenAfter,
    );
