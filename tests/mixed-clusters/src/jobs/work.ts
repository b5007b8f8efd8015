// Work that cannot come back once it is evicted: marked Jobs, and pods without a controller.
import type { Calendar } from '../world/calendar.js';
import type { PodTemplate, World } from '../world/world.js';

const workPods = {
  'marked Job': { app: 'render', kind: 'Job', runsOnce: true, isMarked: true },
  'bare job': { app: 'build', runsOnce: true, isBare: true },
  'marked bare pod': { app: 'trainer', isBare: true, isMarked: true },
  'bare pod': { app: 'notebook', isBare: true },
} as const satisfies Record<string, PodTemplate>;

export type WorkPod = keyof typeof workPods;

/** Plans one pod. It ends by itself at `until`, or its owner deletes it then. */
export function planWork(
  world: World,
  calendar: Calendar,
  type: WorkPod,
  { from, until, name }: { readonly from: number; readonly until: number; readonly name?: string },
): void {
  calendar.add(from, () => {
    // Each pod has a controller of its own, or none.
    const pod = world.createPod(
      { ...workPods[type], revision: String(from) },
      world.names[0]!,
      name,
    );
    calendar.add(until, () => world.stop(pod));
  });
}

export const isClosed = (world: World, name: string): boolean =>
  world.node(name).spec?.taints?.some(({ key }) => key === 'inplace.gardener.cloud/closed') ===
  true;
