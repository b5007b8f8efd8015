// A good version is rolled out in a mixed cluster that also has one of the workloads for which a
// node may have to wait. Times are minutes.
import { clusterOf } from '../stories/play.js';
import { applicationsOf, isByHand, type Story } from '../stories/story.js';
import { select } from '../world/actors.js';
import { day } from '../world/calendar.js';
import { kinds } from '../world/drivers.js';
import { picker } from '../world/picker.js';
import { stateOf } from '../world/roll-out.js';
import type { World } from '../world/world.js';
import { takesPods } from './arrivals.js';
import { HoldJudge } from './judge.js';
import { type HoldWorkload, holdWorkloads, manual, waitingKinds } from './workloads.js';

/** Well past every deadline, to tell a pool that is late from one that is stuck. */
const lastMinute = 2 * day;
/** Plans take nearly all the processor time, so a pool in which nothing changes gets fewer. */
const quietMinutes = 10;

export interface HoldOutcome {
  readonly breaches: readonly string[];
  readonly isComplete: boolean;
  readonly minutes: number;
  readonly lostPods: number;
}

/** Any five seeds in a row have every kind of pool. Workloads begin with different kinds. */
export function holdStoryOf(workload: HoldWorkload, seed: number): Story {
  const { title, kinds: choices = waitingKinds } = workload;
  const offset = holdWorkloads.findIndex((each) => each.title === title);
  const kind = choices[(seed + offset) % choices.length]!;
  const pick = picker(`pool/${title}/${seed}`);
  const nodes = pick(3, 4, 5);
  // A manual pool asks for a user while selected nodes wait for a pod that crashes as it starts.
  const applications = applicationsOf(pick, nodes, 'none').filter(
    ({ crashesFor }) => kind !== manual || crashesFor === undefined,
  );
  return {
    kind,
    nodes,
    limit: pick(1, 2),
    hasCanary: !isByHand({ kind }) && pick(true, false),
    reboot: 5,
    applications,
    doJobsCrash: false,
    fault: 'none',
  };
}

export function playHolds(workload: HoldWorkload, seed: number): HoldOutcome {
  const story = holdStoryOf(workload, seed);
  const { world } = clusterOf(story);
  const expected = workload.start({
    world,
    pick: picker(`pods/${workload.title}/${seed}`),
    isShoot: story.kind === 'Machines',
    closedSince: followClosings(world),
  });
  const judge = new HoldJudge(world, expected, story.limit);
  world.beforeRemoval.push((pod) => judge.watchRemoval(pod));
  // The user selects all nodes at once, so they queue.
  if (story.kind === manual) {
    world.afterWrite.push(() => world.names.forEach((name) => select(world, name)));
  }
  while (world.minute < 0) world.tick();

  const canary = story.hasCanary ? { canary: 1, soak: '10m' } : {};
  const pool = kinds[story.kind]!(world, story.limit, { ...canary, ...expected.policy });
  let isComplete = false;
  let lastState = '';
  for (; world.minute < lastMinute; world.tick()) {
    judge.watchNodes();
    const state = relevantStateOf(world);
    if (state === lastState && world.minute % quietMinutes !== 0) continue;
    lastState = state;
    isComplete = pool.act();
    if (isComplete || world.circles.firstCircle !== undefined) break;
    judge.watchStatus(pool.status());
  }

  judge.close(isComplete);
  const breaches = [...judge.breaches];
  return { breaches, isComplete, minutes: world.minute, lostPods: judge.lost.length };
}

/** Ordinary pods come and go all the time, which matters only during a drain. */
function relevantStateOf(world: World): string {
  const marked = world.pods.filter(({ isMarked }) => isMarked).map(({ uid }) => uid);
  return JSON.stringify([marked, world.names.some(world.isCordoned) && stateOf(world)]);
}

/** Returns a function that says since when a node has taken no pods. */
function followClosings(world: World): (node: string) => number {
  const since = new Map<string, number>();
  world.afterWrite.push(() => {
    for (const name of world.names) {
      if (takesPods(world, name)) since.delete(name);
      else if (!since.has(name)) since.set(name, world.minute);
    }
  });
  return (node) => since.get(node) ?? Infinity;
}
