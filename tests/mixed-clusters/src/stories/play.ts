// Plays a story minute by minute, with the pool, the person and the judge.
import { kinds, loop } from '../world/drivers.js';
import { rollOut } from '../world/roll-out.js';
import { World } from '../world/world.js';
import { joinNodes } from './hosts.js';
import { Judge, type Told } from './judge.js';
import { runKubelets } from './kubelets.js';
import { OnCall, pause } from './people.js';
import { pauseMinutes, soakMinutes, type Story } from './story.js';
import { runWorkloads } from './workloads.js';

/** Well over the two hours after which a drain is forced. */
const longestStory = 480;

export interface Outcome {
  readonly breaches: readonly string[];
  readonly tested: readonly string[];
  /** Updates, failing pods, what the pool said and what the person did. */
  readonly events: readonly string[];
}

export function clusterOf(story: Story) {
  const world = new World(story.nodes);
  world.rebootMinutes = () => story.reboot;
  const shop = runWorkloads(world, story);
  joinNodes(world, story);
  runKubelets(world, story);
  return { world, shop };
}

function describeShop(world: World): string {
  const pods = world.pods.filter(({ app, goneAt }) => app === 'shop' && goneAt === undefined);
  return pods.map((pod) => `${pod.node ?? 'no node'} ${pod.container?.trouble ?? (world.isHealthy(pod) ? 'ready' : 'starts')}`).join(', ');
}

const describeNodes = (world: World): string =>
  world.names
    .map(
      (name) =>
        `${name} v${world.versionOf(name)}${world.spared.has(name) ? ' spared' : ''}${world.isDown(name) ? ' down' : ''}${world.isCordoned(name) ? ' cordoned' : ''}`,
    )
    .join(', ');

export function play(story: Story): Outcome {
  const { world, shop } = clusterOf(story);
  const events: string[] = [];
  const latest = new Map<string, string>();
  const log = (text: string): void => void events.push(`${world.minute}: ${text}`);

  function logChange(subject: string, text = 'nothing'): void {
    if (text !== (latest.get(subject) ?? 'nothing')) log(`${subject}: ${text}`);
    latest.set(subject, text);
  }

  while (world.minute < 0) world.tick();
  const pool = kinds[story.kind]!(world, story.limit, story.hasCanary ? { canary: 1, soak: `${soakMinutes}m` } : {});
  const scene = { world, story, pool, shop, log };
  const hasPause = story.pausedAt !== undefined || story.person?.pauses === true;
  const lastMinute = longestStory + (hasPause ? pauseMinutes : 0);
  if (story.pausedAt !== undefined) world.at(story.pausedAt, () => pause(scene));
  const person = story.person && new OnCall(scene, story.person);
  const judge = new Judge(world, story, person?.deeds ?? { takenAway: new Set() });
  let told: Told;
  for (; ; world.tick()) {
    pool.act();
    const status = pool.status();
    told = { isComplete: status.state === 'done', call: status.needsPerson?.detail, blamed: status.blocker?.action?.workload };
    logChange('nodes', describeNodes(world));
    logChange('shop', describeShop(world));
    logChange('blocker', status.blocker?.detail);
    logChange('call', told.call);
    judge.watch(told);
    if ((told.isComplete && !person?.hasNodesToReturn) || world.minute === lastMinute) break;
    person?.look(status);
  }
  judge.close(told, () => Number.isFinite(rollOut(clusterOf(story).world, loop, longestStory)));
  return { breaches: [...judge.breaches].map(([promise, detail]) => `${promise}: broken in ${detail}`), tested: [...judge.tested], events };
}
