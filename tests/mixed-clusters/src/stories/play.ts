// Plays a story minute by minute, with the pool, the user and the judge.
import { kinds, loop } from '../world/drivers.js';
import { rollOut } from '../world/roll-out.js';
import { World } from '../world/world.js';
import { Chronicle, type Outcome, outcomeOf } from './chronicle.js';
import { joinNodes } from './hosts.js';
import { Judge, type Told } from './judge.js';
import { runKubelets } from './kubelets.js';
import { OnCall, pause } from './on-call.js';
import { pauseMinutes, soakMinutes, type Story } from './story.js';
import { runWorkloads } from './workloads.js';

/** Well over the two hours after which a drain is forced. */
const longestStory = 480;

export function clusterOf(story: Story) {
  const world = new World(story.nodes);
  world.rebootMinutes = () => story.reboot;
  const shop = runWorkloads(world, story);
  joinNodes(world, story);
  runKubelets(world, story);
  return { world, shop };
}

export function play(story: Story): Outcome {
  const { world, shop } = clusterOf(story);
  const chronicle = new Chronicle(world);
  while (world.minute < 0) world.tick();
  const pool = kinds[story.kind]!(
    world,
    story.limit,
    story.hasCanary ? { canary: 1, soak: `${soakMinutes}m` } : {},
  );
  const scene = { world, story, pool, shop, log: chronicle.log };
  const hasPause = story.pausedAt !== undefined || story.user?.pauses === true;
  const lastMinute = longestStory + (hasPause ? pauseMinutes : 0);
  if (story.pausedAt !== undefined) world.at(story.pausedAt, () => pause(scene));
  const user = story.user && new OnCall(scene, story.user);
  const judge = new Judge(world, story, user?.deeds ?? { takenAway: new Set() });
  let told: Told;
  for (; ; world.tick()) {
    pool.act();
    const status = pool.status();
    told = {
      isComplete: status.state === 'done',
      call: status.needsPerson?.detail,
      blamed: status.blocker?.action?.workload,
    };
    chronicle.observe(status);
    judge.watch(told);
    if (world.circles.firstCircle !== undefined) return outcomeOf(judge, chronicle);
    if ((told.isComplete && !user?.hasNodesToReturn) || world.minute === lastMinute) break;
    user?.look(status);
  }
  judge.close(told, () => Number.isFinite(rollOut(clusterOf(story).world, loop, longestStory)));
  return outcomeOf(judge, chronicle);
}
