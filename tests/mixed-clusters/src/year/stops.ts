// From seed 2000 on, every fourth kernel crashes the application `search`, and life goes on while
// the pool is stopped.
import type { PoolStatus } from '@gardener-inplace/rollout';
import { AffectedApp } from '../stops/affected-app.js';
import { happen, type Happening, type Stage } from '../stops/happenings.js';
import { StopJudge } from '../stops/judge.js';
import { takeWayBack, undoWayBack } from '../stories/way-back.js';
import { runApplication } from '../stories/workloads.js';
import { type Calendar, day, hour } from '../world/calendar.js';
import { type Picker, picker } from '../world/picker.js';
import type { World } from '../world/world.js';
import type { Hosts } from './hosts.js';

/** The year begins with kernel 1. */
const firstBadKernel = 2;
const weeksBetweenBadKernels = 4;

/** One of these follows each stop, in turn. None of them fixes anything. */
const episodes = [
  'an outage',
  'a rescue that is undone',
  'the requests of a second pool',
  'the loss of the canary',
  'an overload of the survivors',
  'the removal of the updated nodes',
] as const;

/** A second pool doubles the processor time, so only every other year has one. */
export const hasSecondPool = (seed: number): boolean => seed % 2 === 0;

export class Stops {
  readonly app: AffectedApp;
  readonly judge: StopJudge;
  private readonly stage: Stage;
  private readonly hosts: Hosts;
  private readonly seed: number;
  private readonly pick: Picker;
  private readonly takenAway = new Set<string>();
  private readonly answeredKernels = new Set<number>();

  constructor(world: World, hosts: Hosts, calendar: Calendar, seed: number, weeks: number) {
    this.hosts = hosts;
    this.seed = seed;
    this.pick = picker(`stops ${seed}`);
    this.app = new AffectedApp(world, 'search', 'crashes');
    this.judge = new StopJudge({
      world,
      app: this.app,
      seesVersion: () => false,
      triesOtherHost: true,
      takenAway: this.takenAway,
      ordered: () => [],
    });
    this.stage = { world, calendar, app: this.app, judge: this.judge };
    runApplication(world, {
      name: 'search',
      kind: 'Deployment',
      replicas: this.pick(1, 4, 8),
      home: 1,
      start: 1,
    });
    // The last bad kernel leaves time for the wait that it causes.
    for (let index = 0; index < weeks - 2; index += weeksBetweenBadKernels) {
      this.app.badVersions.add(firstBadKernel + index);
    }
  }

  /** After each plan. The episode begins with the first call about a kernel. */
  watch(status: PoolStatus): void {
    this.judge.watch(status);
    const kernel = this.judge.expectedStop?.version;
    const isCalled = status.needsPerson?.action?.workload === 'apps/search';
    if (kernel === undefined || !isCalled || this.answeredKernels.has(kernel)) return;
    const episode = episodes[(this.seed + this.answeredKernels.size) % episodes.length]!;
    this.answeredKernels.add(kernel);
    this.begin(episode, status);
  }

  private get updatedNodes(): string[] {
    const { world } = this.stage;
    return world.names.filter((name) => this.app.badVersions.has(world.versionOf(name)));
  }

  private begin(episode: (typeof episodes)[number], { wayBack }: PoolStatus): void {
    const { world, calendar } = this.stage;
    this.judge.note(
      episode === 'the requests of a second pool' && !hasSecondPool(this.seed)
        ? 'the loss of the canary'
        : episode,
    );
    switch (episode) {
      case 'a rescue that is undone':
        if (wayBack === undefined) return;
        takeWayBack(world, wayBack);
        return calendar.add(world.minute + 30, () => undoWayBack(world, wayBack.uncordon));
      case 'the requests of a second pool':
        return this.setAsideForRepair();
      case 'the loss of the canary':
        return this.deleteUpdatedNodes();
      case 'an outage':
      case 'an overload of the survivors':
      case 'the removal of the updated nodes':
        return this.schedule(episode);
    }
  }

  private schedule(happening: Happening): void {
    const { stage, pick } = this;
    const spell = { problem: pick('crashes', 'crashes', 'unready'), minutes: pick(10, 45, 120) };
    stage.calendar.add(stage.world.minute + pick(2, 9, 30) * hour, () =>
      happen(stage, happening, spell),
    );
  }

  /** While the updated nodes are set aside, no unhealthy node holds the second pool back. */
  private setAsideForRepair(): void {
    const { hosts, takenAway } = this;
    const { world, calendar } = this.stage;
    for (const name of this.updatedNodes) {
      hosts.pools.setAside(name, { as: 'repair' });
      takenAway.add(name);
      calendar.add(world.minute + 2 * day, () => {
        hosts.pools.setAside(name, undefined);
        takenAway.delete(name);
      });
    }
    calendar.add(world.minute + hour, () => {
      for (const name of hosts.waitingSince.keys()) hosts.waitingForSecondPool.add(name);
    });
  }

  private deleteUpdatedNodes(): void {
    const { world, calendar } = this.stage;
    for (const name of this.updatedNodes) {
      world.removeNode(name);
      calendar.add(world.minute + 5, () => this.hosts.pools.setAside(name, { as: 'gone' }));
    }
  }
}
