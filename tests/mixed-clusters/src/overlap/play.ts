// Plays and judges a story about pools that share their nodes: they stop, get their fixes, and have
// to finish.
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { Chronicle, type Outcome, outcomeOf } from '../stories/chronicle.js';
import { livePods } from '../stories/workloads.js';
import { Calendar, hour } from '../world/calendar.js';
import { noCircle } from '../world/circles.js';
import { clientOf } from '../world/client.js';
import { InPlacePools, mostUrgent, type Plan, rebootPool } from '../world/in-place-pools.js';
import { World } from '../world/world.js';
import { Hosts } from './hosts.js';
import type { OverlapStory, PoolSpec } from './story.js';

const firstFixAt = 2 * hour;
const longestRollout = 8 * hour;
/** A pool that cannot go on has to say so after this time. */
const longestSilence = 65;
/** Once the cluster has been unchanged for so long, the pools plan only every ten minutes. */
const quietMinutes = 15;

const isBlocked = ({ status }: Plan): boolean =>
  status.conditions?.some((each) => each.type === 'Blocked' && each.status === 'True') === true;

class Performance {
  readonly breaches = new Map<string, string>();
  readonly tested = new Set<string>();
  private readonly story: OverlapStory;
  private readonly world: World;
  private readonly hosts: Hosts;
  private readonly pools: InPlacePools;
  private readonly chronicle: Chronicle;
  private readonly calendar = new Calendar();

  constructor(story: OverlapStory) {
    this.story = story;
    this.world = new World(story.nodes);
    this.world.rebootMinutes = () => 3;
    this.hosts = new Hosts(this.world, story);
    this.chronicle = new Chronicle(this.world);
    const specs = story.pools.map(({ name, limit, hasCanary }) =>
      rebootPool(name, { maxUnavailable: limit, ...(hasCanary && { canary: 1, soak: '5m' }) }),
    );
    this.pools = new InPlacePools(this.world, specs, this.hosts.isOutdated);
    this.pools.arePlansConcurrent = story.arePlansConcurrent;
    for (const [index, pool] of story.pools.entries()) {
      if (pool.hasTarget) this.pools.patch(pool.name, { spec: { target: 'bad' } });
      this.calendar.add(firstFixAt + index * story.betweenFixes, () => this.fix(pool));
    }
  }

  play(): Outcome {
    const { world, story } = this;
    const lastFixAt = firstFixAt + (story.pools.length - 1) * story.betweenFixes;
    while (world.minute < 0) world.tick();
    for (; this.breaches.size === 0; this.advance()) {
      const plans = this.act();
      const areComplete = plans.every(({ isComplete }) => isComplete);
      const isFinished =
        areComplete && !this.hasOutdatedHost() && !world.names.some(world.isCordoned);
      const isOver = isFinished || world.minute >= lastFixAt + longestRollout;
      if (world.minute < lastFixAt) continue;
      if (world.minute >= this.chronicle.lastChangeAt + quietMinutes) this.answerCalls(plans);
      if (!isOver) continue;
      this.hold('all pools finish once all have a fix', isFinished, this.describe(plans));
      break;
    }
    return outcomeOf(this, this.chronicle);
  }

  private advance(): void {
    const { world, calendar, chronicle, story } = this;
    const isQuiet = world.minute > Math.max(chronicle.lastChangeAt, story.showsAt) + quietMinutes;
    if (isQuiet) world.minute = calendar.nextStop(world.minute, 10) - 1;
    world.tick();
    calendar.run(world.minute);
  }

  private act(): readonly Plan[] {
    const { world, hosts, chronicle } = this;
    const updatesBefore = world.updates.length;
    const cordonedBefore = world.names.filter(world.isCordoned);
    const plans = this.pools.act();
    for (const { node } of world.updates.slice(updatesBefore)) {
      hosts.install(node);
      chronicle.log(`${hosts.updaterOf(node)} updates ${node}`);
    }
    chronicle.observe(mostUrgent(plans));
    this.hold(noCircle, world.circles.firstCircle === undefined, world.circles.firstCircle);
    this.hold('no pod is deleted', world.killed.length === 0, world.killed.join(', '));
    const taken = world.names.filter(
      (node) => world.isCordoned(node) && !cordonedBefore.includes(node),
    );
    this.watchLimits(taken);
    if (world.minute < chronicle.lastChangeAt + longestSilence) return plans;
    const hasSaidSo = plans.every((plan) => plan.isComplete || isBlocked(plan));
    this.hold('a pool that cannot go on says so', hasSaidSo, this.describe(plans));
    return plans;
  }

  /** A degraded node counts as unavailable already, so its update does not reduce availability. */
  private watchLimits(taken: readonly string[]): void {
    const { world, hosts } = this;
    if (taken.every(hosts.isDegraded)) return;
    const unavailable = world.names.filter((node) => world.isCordoned(node) || world.isDown(node));
    for (const { name, limit } of this.story.pools) {
      const hasWork = world.names.some((node) => hosts.isOutdated(name, node));
      if (hasWork) {
        this.hold(
          'the limit of each pool holds',
          unavailable.length <= limit,
          `${unavailable.join(', ')} in pool ${name}`,
        );
      }
    }
  }

  /**
   * The user also does what no update can: they bring dead hosts back, and retry the pool's failed
   * nodes.
   */
  private fix({ name, hasTarget }: PoolSpec): void {
    const { world, hosts } = this;
    this.chronicle.log(`${name} gets its fix`);
    hosts.offerFix(name);
    if (hasTarget) {
      this.pools.patch(name, { metadata: { generation: 2 }, spec: { target: 'fixed' } });
    }
    const isLastFix = name === this.story.pools.at(-1)!.name;
    if (isLastFix && this.story.fault === 'the node dies') world.isFaultRepaired = true;
    const failed = world.names.filter(
      (node) => decodeNode(world.node(node)).phase === 'Failed' && hosts.updaterOf(node) === name,
    );
    for (const node of hasTarget ? [] : failed) {
      const retry = transitionNode(world.node(node), 'retry-requested', { now: world.time() });
      if (retry.ok) clientOf(world).send(retry.patches);
    }
  }

  /**
   * The user follows the status only where the pools cannot tell by themselves that they have a
   * fix.
   */
  private answerCalls(plans: readonly Plan[]): void {
    const { world, hosts, chronicle } = this;
    for (const { poolStatus } of plans) {
      const { detail = '', action } = poolStatus.needsPerson ?? {};
      if (action?.workload !== undefined && detail.includes('have a new pod of it start')) {
        chronicle.log(`the user restarts the pods of ${action.workload}`);
        for (const pod of livePods(world, action.workload.replace('apps/', ''))) world.stop(pod);
      }
    }
    if (!plans.some(isBlocked)) return;
    for (const node of hosts.beyondUpdates()) {
      chronicle.log(`the user removes the bad packages from ${node}`);
      hosts.removeBadPackages(node);
    }
  }

  private hasOutdatedHost(): boolean {
    return this.story.pools.some(({ name }) =>
      this.world.names.some((node) => this.hosts.isOutdated(name, node)),
    );
  }

  private describe(plans: readonly Plan[]): string {
    const waits = plans.map(
      ({ poolStatus }) =>
        (poolStatus.needsPerson ?? poolStatus.blocker)?.detail ?? poolStatus.state,
    );
    return this.story.pools.map(({ name }, index) => `${name}: ${waits[index]}`).join('\n');
  }

  private hold(promise: string, isKept: boolean, detail = ''): void {
    this.tested.add(promise);
    if (!isKept && !this.breaches.has(promise)) {
      this.breaches.set(promise, `minute ${this.world.minute}: ${detail}`);
    }
  }
}

export const playOverlap = (story: OverlapStory): Outcome => new Performance(story).play();
