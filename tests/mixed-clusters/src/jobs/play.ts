// A good version is rolled out in a mixed cluster that also has a queue of jobs, and perhaps a pod
// that its owner has forgotten. Times are minutes.
import { clusterOf } from '../stories/play.js';
import { applicationsOf, type Story } from '../stories/story.js';
import { Calendar, day, hour } from '../world/calendar.js';
import { kinds } from '../world/drivers.js';
import { picker } from '../world/picker.js';
import type { World } from '../world/world.js';
import { isClosed, planWork, type WorkPod } from './work.js';

const automaticKinds = ['InPlacePool', 'planNodes', 'conductor', 'Machines'];
const forgottenName = 'forgotten';
/** By then all other nodes have to be updated, and the pool has to name the pod. */
const forgottenUntil = 2 * day;
const lastMinute = 5 * day;
/** The node of the forgotten pod has to take pods again after this. It outlasts the longest job. */
const longestClosure = 13 * hour;
/** Plans take nearly all the processor time, so a pool in which no node is away gets fewer. */
const quietMinutes = 20;

export interface WorkStory {
  readonly story: Story;
  /** Enough of them arrive to keep every node busy. */
  readonly jobs: { readonly type: WorkPod; readonly last: number };
  readonly forgotten: WorkPod | undefined;
}

/** Any four seeds in a row have every kind of automatic pool. */
export function workStoryOf(seed: number): WorkStory {
  const pick = picker(`work/${seed}`);
  const kind = automaticKinds[seed % automaticKinds.length]!;
  const nodes = pick(3, 4);
  const story: Story = {
    kind,
    nodes,
    limit: pick(1, 2),
    hasCanary: pick(true, false),
    reboot: 5,
    applications: applicationsOf(pick, nodes, 'none'),
    doJobsCrash: false,
    fault: 'none',
  };

  // A Shoot's automatic pool waits only for our own mark.
  const isShoot = kind === 'Machines';
  const jobType = isShoot ? 'marked Job' : pick<WorkPod>('marked Job', 'bare job');
  const service = isShoot ? 'marked bare pod' : 'bare pod';
  return {
    story,
    jobs: { type: jobType, last: pick(20, 2 * hour, 5 * hour, 9 * hour) },
    forgotten: pick<WorkPod | undefined>(undefined, jobType, service),
  };
}

export interface WorkOutcome {
  readonly breaches: readonly string[];
  readonly minutes: number;
  readonly lostPods: number;
}

export function playWork({ story, jobs, forgotten }: WorkStory): WorkOutcome {
  const { world } = clusterOf(story);
  const calendar = new Calendar();
  const interval = Math.floor(jobs.last / story.nodes);
  for (let from = -50; from < lastMinute; from += interval) {
    planWork(world, calendar, jobs.type, { from, until: from + jobs.last });
  }
  if (forgotten !== undefined) {
    planWork(world, calendar, forgotten, { from: -55, until: forgottenUntil, name: forgottenName });
  }
  world.controllers.push(() => calendar.run(world.minute));
  while (world.minute < 0) world.tick();

  const policy = story.hasCanary ? { canary: 1, soak: '10m' } : {};
  const pool = kinds[story.kind]!(world, story.limit, policy);
  const breaches = new Set<string>();
  let closedFor = 0;
  for (; world.minute < lastMinute; world.tick()) {
    closedFor = isForgottenNodeClosed(world) ? closedFor + 1 : 0;
    if (closedFor > longestClosure) breaches.add('the forgotten pod keeps its node closed');
    if (!world.names.some(world.isCordoned) && world.minute % quietMinutes !== 0) continue;
    if (pool.act()) break;

    const call = pool.status().needsPerson?.detail;
    if (call !== undefined && world.minute < 6 * hour) breaches.add(`an early alert: ${call}`);
    if (forgotten !== undefined && world.minute === forgottenUntil - quietMinutes) {
      for (const breach of judgeLongWait(world, call)) breaches.add(breach);
    }
  }

  const lost = [...world.lostWork, ...world.killed];
  if (lost.length > 0) breaches.add(`work is lost: ${lost.join(', ')}`);
  if (!world.names.every(world.isUpdated)) breaches.add('the rollout does not finish');
  if (world.circles.firstCircle !== undefined) breaches.add(world.circles.firstCircle);
  return { breaches: [...breaches], minutes: world.minute, lostPods: lost.length };
}

function isForgottenNodeClosed(world: World): boolean {
  const node = world.pods.find(({ name }) => name === forgottenName)?.node;
  return node !== undefined && isClosed(world, node);
}

function* judgeLongWait(world: World, call: string | undefined): Iterable<string> {
  const outdated = world.names.filter((name) => !world.isUpdated(name));
  if (outdated.length > 1) yield `the forgotten pod holds up ${outdated.join(', ')}`;
  if (!call?.includes(forgottenName)) yield `the forgotten pod is not named: ${call}`;
}
