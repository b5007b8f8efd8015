import { createWorkloads, poolsOf } from '@gardener-inplace-tests/cluster';
import type { Check, StoryContext } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { resources } from '@gardener-inplace/api';
import { type Example, type PoolLayout, readExample } from '../landscape/example.js';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { look } from '../landscape/look.js';
import { simulateSeed } from '../landscape/simulated-seed.js';
import type { Leader } from '../programs/leaders.js';
import type { Originals } from '../programs/originals.js';
import { followNodes, type History } from './history.js';

/** A landscape with its Shoot, and what happened there. */
export interface Stage {
  readonly landscape: Landscape;
  readonly example: Example;
  readonly history: History;
  /** Prints a line of this scene. */
  report(line: string): void;
}

/** What every scene is given. */
export interface SceneContext extends StoryContext {
  readonly originals: Originals;
  /** Whether logs and the machines' files are kept afterwards. */
  readonly keep: boolean;
}

/** A scene that needs a whole landscape. */
export interface StagePlay {
  /** Creates the machines, and leads until a hand-over. */
  readonly leader: Leader;
  readonly agents: Leader;
  /** Default: three automatic nodes and a manual one, in one zone. */
  readonly pools?: PoolLayout;
  play(stage: Stage): AsyncIterable<Check>;
}

const limitSeconds = 180;

/** Starts a landscape, waits for its nodes and plays the scene on it. */
export async function* playOnStage(scene: StagePlay, context: SceneContext): AsyncIterable<Check> {
  const stage = await raiseStage(scene, context);
  if (context.keep) context.report(`files and logs are in ${stage.landscape.directory}`);
  const birth = await birthCheck(stage);
  yield birth;
  // Without nodes everything that follows would only wait.
  if (birth.problems.length === 0) yield* scene.play(stage);
}

/** Two clusters, a leader, a Shoot and its workload. */
async function raiseStage(
  { leader, agents, pools }: StagePlay,
  options: SceneContext,
): Promise<Stage> {
  const example = await readExample(pools);
  const landscape = await startLandscape({ ...options, agents, example });
  await simulateSeed(landscape, example, options.undo);
  await landscape.leaders.handOver(leader);
  const history = await followNodes(landscape.clusters);
  await options.undo.add(() => history.stop());
  await landscape.clusters.control.client.create(resources.shoots, example.shoot, {
    fieldValidation: 'Strict',
  });
  return { landscape, example, history, report: options.report };
}

/**
 * The leader makes machines, Gardener's machine controller boots them, their agents make nodes of
 * them.
 */
async function birthCheck({ landscape, example }: Stage): Promise<Check> {
  const { clusters, leaders } = landscape;
  const wanted = poolsOf(example).reduce((sum, { minimum = 0 }) => sum + minimum, 0);
  const title = `machines become nodes under ${leaders.leader === 'ours' ? 'our controller' : 'machine-controller-manager'}`;
  const check = await eventually(
    title,
    async () => {
      const world = await look(clusters);
      const running = world
        .machines()
        .filter(({ status }) => status?.currentStatus?.phase === 'Running').length;
      const { state } = world.shoot()?.status?.lastOperation ?? {};
      return {
        figures: `${running} machines run, ${world.nodes().length} nodes`,
        problems: [
          ...unless(
            running === wanted && world.nodes().length === wanted,
            `${running} machines run, ${world.nodes().length} nodes stand`,
          ),
          ...unless(state === 'Succeeded', `the Shoot's operation is ${state}`),
        ],
      };
    },
    limitSeconds,
  );
  await createWorkloads(example, clusters.target.client);
  return check;
}
