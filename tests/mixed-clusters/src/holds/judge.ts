// Checks what a workload expects. It sees pods, hosts and the pool's status, and never the record.
import type { PoolStatus } from '@gardener-inplace/rollout';
import { hour } from '../world/calendar.js';
import type { ModelPod, World } from '../world/world.js';
import type { Expectation } from './workloads.js';

/** Minutes for a node's drain, its reboot, the start of its pods, and a canary's soak. */
const minutesPerNode = 30;
/** A pool asks for a user once a node has waited this long. */
const patience = 6 * hour;

export class HoldJudge {
  readonly breaches = new Set<string>();
  readonly lost: string[] = [];
  private readonly world: World;
  private readonly expected: Expectation;
  private readonly limit: number;
  /** By node: the last minute in which it was not cordoned. */
  private readonly inServiceAt = new Map<string, number>();

  constructor(world: World, expected: Expectation, limit: number) {
    this.world = world;
    this.expected = expected;
    this.limit = limit;
  }

  get deadline(): number {
    return this.expected.delay + this.world.names.length * minutesPerNode;
  }

  watchRemoval(pod: ModelPod): void {
    if (pod.goneAt !== undefined || !this.expected.keeps(pod)) return;
    this.lost.push(`${pod.name} on ${pod.node} at minute ${this.world.minute}`);
  }

  watchNodes(): void {
    const { world } = this;
    for (const name of world.names) {
      if (world.isCordoned(name)) this.watchDrain(name);
      else this.inServiceAt.set(name, world.minute);
    }
    if (world.names.filter(world.isCordoned).length > this.limit) {
      this.breaches.add('more nodes are cordoned than the limit allows');
    }
  }

  watchStatus({ needsPerson }: PoolStatus): void {
    if (needsPerson === undefined || this.expected.mayAlert) return;
    if (this.world.minute < patience) this.breaches.add(`an early alert: ${needsPerson.detail}`);
  }

  close(isComplete: boolean): void {
    const { world, breaches, lost, deadline } = this;
    const outdated = world.names.filter((name) => !world.isUpdated(name));
    const isForced = this.expected.policy?.onDrainTimeout === 'force';
    if (lost.length > 0) breaches.add(`work is lost: ${lost.join(', ')}`);
    if (world.killed.length > 0 && !isForced) breaches.add(`killed: ${world.killed.join(', ')}`);
    if (!isComplete || outdated.length > 0) {
      breaches.add(`the rollout does not finish, and has not updated [${outdated.join(', ')}]`);
    } else if (world.minute > deadline) {
      breaches.add(`the rollout takes ${world.minute} minutes, and may take ${deadline}`);
    }
    if (world.circles.firstCircle !== undefined) breaches.add(world.circles.firstCircle);
  }

  private watchDrain(name: string): void {
    const { world } = this;
    const { longestDrain = 2 * hour } = this.expected;
    const minutes = world.minute - (this.inServiceAt.get(name) ?? 0);
    if (minutes > longestDrain + minutesPerNode) {
      this.breaches.add(`${name} stays cordoned after the drain's timeout`);
    }

    // Every mixed cluster has this Deployment, and its pods have no mark.
    const hasOrdinaryPod = world.podsOn(name).some(({ app }) => app === 'api');
    if (minutes > minutesPerNode && hasOrdinaryPod) {
      this.breaches.add(`the drain of ${name} does not evict the ordinary pods`);
    }
  }
}
