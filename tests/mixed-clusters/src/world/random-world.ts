import * as behaviours from './behaviours.js';
import { picker } from './picker.js';
import { type PodTemplate, World } from './world.js';

/**
 * A cluster of two to four nodes with one to three behaviours. `recipe` lists them with their
 * arguments.
 */
export function randomWorld(seed: number): {
  readonly world: World;
  readonly recipe: readonly string[];
} {
  const pick = picker(seed);
  const world = new World(pick(2, 3, 3, 4));
  const recipe = [`${world.names.length} nodes`];
  const add = <Args extends unknown[]>(
    behaviour: (world: World, ...args: Args) => void,
    ...args: NoInfer<Args>
  ): void => {
    recipe.push(`${behaviour.name} ${JSON.stringify(args).replaceAll('"', '')}`);
    behaviour(world, ...args);
  };
  const anywhere = (count: number): string[] =>
    Array.from({ length: count }, () => pick(...world.names));
  const spread = (count: number, first = pick(...world.names.keys())): string[] =>
    [...world.names.slice(first), ...world.names.slice(0, first)].slice(0, count);
  const pods = (app: string): PodTemplate => ({
    app,
    start: pick(1, 2, 5),
    isCritical: pick(false, false, true),
  });
  const stateful = (app: string): PodTemplate => ({ ...pods(app), ...pick({}, { tie: 'volume' }) });
  const menu = [
    () => add(behaviours.opensOnCordon, stateful('database'), spread(pick(2, 3))),
    () => {
      add(
        behaviours.workload,
        { ...pods('user'), kind: 'StatefulSet' },
        anywhere(3),
        pick(undefined, 1),
      );
      add(behaviours.opensWhenLeft, pods('storage'), 'user', spread(pick(2, 3)), pick(0, 10, 150));
    },
    () => add(behaviours.opensAfterRecovery, stateful('search'), spread(3), pick(5, 40, 150)),
    () => add(behaviours.recoversByNode, pods('rook-ceph-osd'), pick(1, 2), pick(5, 40, 150)),
    () =>
      add(
        behaviours.migrates,
        { ...pods('machine'), start: pick(3, 20, 140) },
        anywhere(pick(1, 4)),
      ),
    () => add(behaviours.restartsItself, stateful('broker'), spread(3), pick(5, 40)),
    () =>
      add(
        behaviours.refuses,
        pods('backup'),
        anywhere(pick(1, 3)),
        pick(403, 429, 500),
        pick(30, 150, 300, 100_000),
      ),
    () =>
      add(
        behaviours.workload,
        { ...pods('slow'), start: pick(20, 45, 130) },
        anywhere(pick(2, 5)),
        pick(1, 2),
      ),
    () => add(behaviours.protectedJobs, 'job', anywhere(pick(1, 3)), pick(10, 70, 200)),
    () => add(behaviours.littleRoom, pods('large'), pick(1, 1, 2), pick(0, 60, 200, 100_000)),
    () =>
      add(
        behaviours.workload,
        { ...pods('local'), kind: 'StatefulSet', tie: 'volume' },
        anywhere(3),
        pick(1, 2),
      ),
    () =>
      add(
        behaviours.workload,
        { ...pods('lingering'), grace: pick(10, 60, 180) },
        anywhere(2),
        pick(undefined, 1),
      ),
  ];
  // Any twelve seeds in a row have every behaviour.
  for (const build of new Set([
    menu[seed % menu.length]!,
    ...Array.from({ length: pick(0, 1, 1, 2) }, () => pick(...menu)),
  ])) {
    build();
  }
  return { world, recipe };
}
