// Real drains are the oracle for `checkDrain`. The scheduler breaks ties at random, so the figures
// vary a little between runs.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrograms, createUndo, programOf } from '@gardener-inplace-tests/cluster';
import { runNodeRollout } from '@gardener-inplace/controller';
import { checkDrain } from '@gardener-inplace/rollout';
import { createPodReader } from '@gardener-inplace/rollout/reading';
import type { Check, Story, StoryContext } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { spreadDeadlock } from './clusters.js';
import { playDrains, type RealDrain } from './drains.js';
import { install, raiseStage } from './stage.js';

/** Seeds below 1,000 are for tuning. These only measure. */
const firstSeed = 10_000;
const drainCount = 400;
const drainsPerControlPlane = 100;

/** From pods that are trimmed as the plugin trims them. */
function isForetoldToHang({ node, objects }: RealDrain): boolean {
  const read = createPodReader({ keepsLocalVolumes: true });
  const risks = checkDrain(
    { ...objects, pods: objects.pods.map((pod) => read(pod).value!) },
    { nodeNames: [node] },
  );
  return risks.some(({ kind, effect }) => kind === 'NO_ROOM' || effect === 'blocks');
}

function mostlyRight(title: string, drains: readonly RealDrain[], shareWrong: number): Check {
  const wrong = drains
    .filter((drain) => isForetoldToHang(drain) !== drain.hangs)
    .map(({ node }) => node);
  const figures = `right about ${drains.length - wrong.length} of ${drains.length}`;
  return {
    title,
    figures,
    problems: unless(wrong.length <= shareWrong * drains.length, `wrong about ${wrong.join(', ')}`),
  };
}

export const drainCheck: Story = async function* (context) {
  const drains: RealDrain[] = [];
  while (drains.length < drainCount) {
    const undo = createUndo();
    await context.undo.add(() => undo.run());
    const seeds = Array.from(
      { length: drainsPerControlPlane },
      (_, index) => firstSeed + drains.length + index,
    );
    drains.push(...(await playDrains(seeds, undo)));
    await undo.run();
    context.report(`${drains.length} of ${drainCount} drains`);
  }
  const hanging = drains.filter(({ hangs }) => hangs);
  const ending = drains.filter(({ hangs }) => !hangs);
  yield {
    title: 'at least 30 drains hang',
    problems: unless(hanging.length >= 30, `only ${hanging.length} do`),
  };
  yield mostlyRight('checkDrain finds nine in ten of them', hanging, 0.1);
  yield mostlyRight('it says so of at most one in a hundred other drains', ending, 0.01);
  yield* withThePlugin(context);
};

async function* withThePlugin({ undo, report }: StoryContext): AsyncIterable<Check> {
  const stage = await raiseStage(undo);
  await install(stage, [spreadDeadlock]);
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-drain-check-'));
  await undo.add(() => rm(folder, { recursive: true }));
  const kubeconfig = join(folder, 'kubeconfig');
  await writeFile(kubeconfig, stage.kubeconfig, { mode: 0o600 });
  const programs = createPrograms();
  await undo.add(() => programs.stop());
  async function says(command: string, pattern: RegExp) {
    const { code, output } = await programs.run(programOf('cli'), [
      command,
      spreadDeadlock.drained,
      '--kubeconfig',
      kubeconfig,
    ]);
    return { problems: unless(code === 0 && pattern.test(output.replaceAll(/\s+/g, ' ')), output) };
  }
  yield {
    title: 'kubectl inplace drain-check names a spread, and exits with 0',
    ...(await says('drain-check', /spread.*will not end/)),
  };

  const stopping = new AbortController();
  const pool = {
    labels: { cluster: spreadDeadlock.name },
    lease: { namespace: 'default', name: 'spread' },
    target: 'v2',
  };
  const running = runNodeRollout(
    { ...pool, client: stage.client, onWarning: report },
    stopping.signal,
  );
  running.catch((error: unknown) => report(String(error)));
  await undo.add(() => {
    stopping.abort();
    return running;
  });
  await stage.settle();
  const quote = /Draining.*the scheduler says: .*didn't match pod topology spread constraints/;
  yield await eventually(
    'a rollout begins all the same, and explain quotes the scheduler',
    () => says('explain', quote),
    90,
    1000,
  );
}
