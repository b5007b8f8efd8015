// Plays a story about a stop. It may last for weeks, so it skips the time in which nothing changes.
import type { PoolStatus } from '@gardener-inplace/rollout';
import { AffectedApp } from '../stops/affected-app.js';
import { happen, happenings, type Stage } from '../stops/happenings.js';
import { StopJudge } from '../stops/judge.js';
import { reportKernel } from '../world/actors.js';
import { Calendar, day, hour, week } from '../world/calendar.js';
import { World } from '../world/world.js';
import { Chronicle, type Outcome, outcomeOf } from './chronicle.js';
import { orderedNodes } from './version-effects.js';
import { firstTarget } from './hosts.js';
import { runPods, usualProblem } from './kubelets.js';
import { OnCall } from './on-call.js';
import { seesVersion, stopKinds, type StopPool } from './stop-pools.js';
import { needsLapse, startOfHappening, type StopStory } from './stop-story.js';
import { soakMinutes } from './story.js';
import { runWorkloads } from './workloads.js';

/** Enough to stop a pool, or to finish its rollout. */
const longestRollout = 10 * hour;
/** Long enough for a stop to lapse twice. */
const afterBadFix = 15 * day;

/**
 * A pod that shows no error fails after half an hour, and the pool raises an alert ten minutes
 * later.
 */
const longestDelay = 45;

function clusterOf(story: StopStory) {
  const world = new World(story.nodes);
  const app = new AffectedApp(
    world,
    'shop',
    story.fault === 'shop crashes' ? 'crashes' : 'unready',
  );
  world.rebootMinutes = () => story.reboot;
  app.onlyPod = story.onlyPod;
  app.badVersions.add(firstTarget);
  if (story.isFixBad) app.badVersions.add(firstTarget + 1);
  const shop = runWorkloads(world, story);
  world.controllers.push(() => {
    for (const name of world.names) if (!world.isDown(name)) reportKernel(world, name);
    runPods(world, (pod) => app.findProblem(pod) ?? usualProblem(world, story, pod));
  });
  while (world.minute < 0) world.tick();
  return { world, app, shop };
}

class Performance {
  private readonly story: StopStory;
  private readonly stage: Stage;
  private readonly chronicle: Chronicle;
  private readonly pool: StopPool;
  private readonly user: OnCall;
  private deadline = longestRollout;
  private promiseToFinish = 'the rollout finishes after a fix';

  constructor(story: StopStory) {
    const { world, app, shop } = clusterOf(story);
    this.story = story;
    this.chronicle = new Chronicle(world);
    this.pool = stopKinds[story.kind]!(
      world,
      story.limit,
      story.hasCanary ? { canary: 1, soak: `${soakMinutes}m` } : {},
    );
    this.user = new OnCall(
      { world, story, shop, pool: this.pool, log: this.chronicle.log },
      story.user,
    );
    const { takenAway } = this.user.deeds;
    const judge = new StopJudge({
      world,
      app,
      takenAway,
      seesVersion: () => seesVersion(world, story.kind),
      triesOtherHost: story.kind !== 'conductor',
      ordered: () => orderedNodes(world, story),
    });
    this.stage = { world, app, judge, calendar: new Calendar() };
  }

  play(): Outcome {
    const { story, stage, user } = this;
    const { world, calendar, judge } = stage;
    if (story.earlyOutageAt !== undefined) {
      calendar.add(story.earlyOutageAt, () => happenings['an outage'](stage, story.spell));
    }
    if (story.isSecondPoolEarly) this.pool.askSecondPool?.();
    for (; ; this.advance()) {
      judge.prepare();
      this.pool.act();
      const status = this.pool.status();
      this.chronicle.observe(status);
      judge.watch(status);
      judge.hold('no pod is deleted', world.killed.length === 0, world.killed.join(', '));
      if (world.circles.firstCircle !== undefined) return outcomeOf(judge, this.chronicle);
      const isOver =
        status.state === 'done' && !user.hasNodesToReturn && judge.expectedStop === undefined;
      if (isOver || world.minute >= this.deadline) return this.close(status);
      this.consultUser(status);
    }
  }

  private advance(): void {
    const { world, calendar } = this.stage;
    const quietFor = world.minute - this.chronicle.lastChangeAt;
    const stride = this.user.deeds.endedAt !== undefined && quietFor > 2 * hour ? 6 * hour : 20;
    // Its kubelet has not seen such a pod yet, so it would seem to hang.
    const hasNewPod = world.pods.some(({ createdAt }) => createdAt === world.minute);
    if (quietFor > longestDelay && !hasNewPod) {
      world.minute = calendar.nextStop(world.minute, stride) - 1;
    }
    world.tick();
    calendar.run(world.minute);
  }

  private consultUser(status: PoolStatus): void {
    const { world, judge } = this.stage;
    const { deeds } = this.user;
    this.user.look(status);
    if (deeds.reactedAt === world.minute) this.afterCall();
    if (deeds.undoneAt === world.minute) judge.note('a rescue that is undone');
    if (deeds.endedAt === world.minute) this.afterFix();
  }

  private afterCall(): void {
    const { story, stage, pool } = this;
    const { world, judge } = stage;
    this.deadline = world.minute + longestRollout;
    if (this.user.deeds.takenAway.size > 0) judge.note('the loss of the canary');
    if (pool.askSecondPool !== undefined) {
      this.schedule(20, 'hosts ask the second pool', () => {
        judge.note('the requests of a second pool');
        pool.askSecondPool?.();
      });
    }
    for (const [index, happening] of story.happenings.entries()) {
      this.schedule(startOfHappening(index), happening, () =>
        happen(stage, happening, story.spell),
      );
    }
  }

  private afterFix(): void {
    const { world, judge } = this.stage;
    if (!this.story.isFixBad) return this.expectFinish();
    judge.note('two weeks of a bad fix');
    this.deadline = Infinity;
    this.schedule(afterBadFix, 'a good version comes', () => {
      world.target += 1;
      this.expectFinish();
    });
  }

  private expectFinish(): void {
    const { world, judge } = this.stage;
    this.deadline = world.minute + longestRollout;
    if (needsLapse(this.story)) {
      this.promiseToFinish = 'a later version finishes once the stop has lapsed';
    } else if (judge.expectedStop?.lacksHost === true) {
      this.promiseToFinish = 'a fix finishes although no host with the bad version is left';
    } else {
      return;
    }
    this.deadline += week + day;
  }

  private schedule(minutes: number, title: string, act: () => void): void {
    const { world, calendar } = this.stage;
    calendar.add(world.minute + minutes, () => {
      this.chronicle.log(title);
      act();
    });
  }

  private close({ state, needsPerson, blocker }: PoolStatus): Outcome {
    const { world, judge } = this.stage;
    const isFinished = state === 'done' && world.names.every(world.isUpdated);
    if (this.user.deeds.endedAt !== undefined) {
      judge.hold(this.promiseToFinish, isFinished, (needsPerson ?? blocker)?.detail);
    }
    return outcomeOf(judge, this.chronicle);
  }
}

export const playStop = (story: StopStory): Outcome => new Performance(story).play();
