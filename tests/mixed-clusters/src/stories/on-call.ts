// The user on call. They know the pool only by its status. They react once, think, accept or fix
// the version, and undo their reaction.
import { marks } from '@gardener-inplace/api';
import type { Blocker, PoolStatus, SetAside } from '@gardener-inplace/rollout';
import { cordon, hasLabel, label, leftAlone, select } from '../world/actors.js';
import type { Pool } from '../world/drivers.js';
import type { ModelPod, World } from '../world/world.js';
import { bootOldKernel, downgradePackage, repair } from './hosts.js';
import { isByHand, pauseMinutes, type User, type Story } from './story.js';
import { takeWayBack, undoWayBack } from './way-back.js';
import { livePods, type Spec } from './workloads.js';

/** What the user has done so far, for the judge. */
export interface Deeds {
  reactedAt?: number;
  /** The host that they have repaired or downgraded. */
  mended?: string;
  /** When they undid their reaction, although nothing was fixed. */
  undoneAt?: number;
  /** When they accepted, fixed or repaired the version. */
  endedAt?: number;
  /** Nodes that they have deleted or set aside. */
  readonly takenAway: Set<string>;
}

export interface Scene {
  readonly world: World;
  readonly story: Story;
  readonly pool: Pool;
  readonly shop: Spec;
  readonly log: (text: string) => void;
}

export function pause({ world, pool, log }: Scene): void {
  log(`a user pauses the pool until minute ${world.minute + pauseMinutes}`);
  pool.setPaused(true);
  world.at(world.minute + pauseMinutes, () => pool.setPaused(false));
}

export class OnCall {
  readonly deeds: Deeds = { takenAway: new Set() };
  private readonly cordoned = new Set<string>();
  private readonly inRepair = new Set<string>();
  /** The workload that was accepted only to let `roll` start a fix. */
  private acceptedForFix: string | undefined;
  private draining: string | undefined;
  private readonly scene: Scene;
  private readonly user: User;

  constructor(scene: Scene, user: User) {
    this.scene = scene;
    this.user = user;
  }

  /**
   * A pool may be complete without a node that is set aside, and has to go on when that is undone.
   */
  get hasNodesToReturn(): boolean {
    return this.inRepair.size + this.cordoned.size > 0;
  }

  /** Once a minute. */
  look({ blocker, needsPerson, wayBack }: PoolStatus): void {
    const { world } = this.scene;
    const { isWatching, reaction, undoesAfter = Infinity, thinksFor, tidiesAfter } = this.user;
    const { reactedAt, endedAt } = this.deeds;
    const offer = blocker?.action?.type === 'accept' ? blocker : undefined;
    const noticedBlocker = needsPerson ?? (isWatching ? offer : undefined);
    if (reactedAt === undefined && noticedBlocker !== undefined) {
      this.react(reaction, noticedBlocker, wayBack);
    }
    if (this.draining !== undefined) {
      for (const pod of world.podsToDrain(this.draining)) world.evict(pod);
    }
    const sinceReaction = world.minute - (reactedAt ?? Infinity);
    if (sinceReaction === undoesAfter) this.undo(wayBack);
    if (endedAt === undefined && sinceReaction >= thinksFor) this.end();
    if (endedAt === undefined) return;
    this.undoAcceptanceForFix();
    this.followAdvice(needsPerson ?? offer);
    if (world.minute >= endedAt + tidiesAfter) this.tidy(wayBack);
  }

  private react(
    reaction: User['reaction'],
    blocker: Blocker,
    wayBack: PoolStatus['wayBack'],
  ): void {
    const { world, shop, log } = this.scene;
    const node = blocker.action?.node ?? /node-\d+/.exec(blocker.detail)?.[0];
    if (node === undefined) return;
    log(`a user ${reaction} (${node})`);
    this.deeds.reactedAt = world.minute;
    if (this.user.pauses) pause(this.scene);
    switch (reaction) {
      case 'waits':
        return;
      case 'repairs the host':
        return this.mend(node, repair);
      case 'boots the old kernel':
        return this.mend(node, bootOldKernel);
      case 'downgrades the package':
        return this.mend(node, downgradePackage);
      case 'drains the node':
        this.draining = node;
        return this.cordon(node);
      case 'deletes the pods':
        return this.deleteUnready(world.podsToDrain(node));
      case 'deletes the node':
        return this.remove(node);
      case 'sets it aside for repair':
        if (!this.setAside(node, { as: 'repair' })) return;
        label(world, node, { [leftAlone]: 'true' });
        this.inRepair.add(node);
        this.deeds.takenAway.add(node);
        return;
      case 'sets it aside as gone':
        this.remove(node);
        this.setAside(node, { as: 'gone' });
        return;
      case 'scales to zero':
        shop.replicas = 0;
        return;
      case 'follows the message':
        return this.rescue(wayBack);
    }
  }

  private mend(name: string, how: (world: World, name: string) => void): void {
    how(this.scene.world, name);
    this.deeds.mended = name;
  }

  private rescue(wayBack: PoolStatus['wayBack']): void {
    if (wayBack === undefined) return;
    takeWayBack(this.scene.world, wayBack);
    for (const name of wayBack.cordon) this.cordoned.add(name);
  }

  private undo(wayBack: PoolStatus['wayBack']): void {
    this.scene.log('a user undoes that, although nothing is fixed');
    this.deeds.undoneAt = this.scene.world.minute;
    this.tidy(wayBack);
  }

  private end(): void {
    const { world, shop, log } = this.scene;
    log(`a user ${this.user.ending} the version`);
    this.deeds.endedAt = world.minute;
    this.draining = undefined;
    // The application will run nowhere, so its budget would stop any drain.
    if (this.user.ending === 'accepts') shop.hasBudget = false;
    else if (this.user.ending === 'repairs') world.isFaultRepaired = true;
    else world.target += 1;
    for (const name of world.dead) world.revive(name);
  }

  /** As the pool advises, so that the workload can stop a bad fix. */
  private undoAcceptanceForFix(): void {
    const { world } = this.scene;
    if (this.acceptedForFix === undefined || !world.names.some(world.wasUpdatedByPool)) return;
    this.setAside(this.acceptedForFix, undefined);
    this.acceptedForFix = undefined;
  }

  private followAdvice(blocker: Blocker | undefined): void {
    const { world, story } = this.scene;
    const { type, node, workload } = blocker?.action ?? {};
    if (type === 'give-up' && node !== undefined && !world.names.includes(node)) {
      this.setAside(node, { as: 'gone' });
    }
    // Kubernetes evicts no pod of a budget that is short of ready ones, so the failing pods have to
    // be deleted.
    if (blocker?.detail.includes('unhealthyPodEvictionPolicy')) {
      this.deleteUnready(livePods(world, 'shop'));
    }
    if (type !== 'accept') return;
    if (this.user.ending === 'accepts' && workload !== undefined) {
      this.setAside(workload, { as: 'accepted' });
    }
    const isConductor = story.kind === 'conductor';
    // A conductor sees no new target once the nodes that it has updated are gone.
    const isFixUnseen = isConductor && !world.names.some(world.wasUpdatedByPool);
    if (isFixUnseen && workload !== undefined) {
      this.setAside(workload, { as: 'accepted' });
      if (this.user.neverAccepts === true) this.acceptedForFix = workload;
    }
    // These pools run no workload trial of their own.
    const needsHelp = isByHand(story) || (isConductor && this.user.neverAccepts === true);
    if (needsHelp && blocker?.detail.includes('have a new pod of it start')) {
      this.restartOne(workload!.replace('apps/', ''));
    }
    // A fix goes to the unhealthy node first.
    if (
      this.user.ending === 'fixes' &&
      isByHand(story) &&
      node !== undefined &&
      world.names.includes(node)
    ) {
      select(world, node);
    }
  }

  /** Only once a node with the fix takes pods. */
  private restartOne(app: string): void {
    const { world } = this.scene;
    const isFixed = (name: string): boolean => world.isUpdated(name) && !world.isCordoned(name);
    const pods = livePods(world, app);
    if (
      this.user.ending !== 'accepts' &&
      world.names.some(isFixed) &&
      pods.every(world.isHealthy) &&
      pods[0]
    ) {
      world.stop(pods[0]);
    }
  }

  private tidy(wayBack: PoolStatus['wayBack']): void {
    const { world, story, shop } = this.scene;
    shop.replicas = story.applications[0]!.replicas;
    for (const name of this.inRepair) {
      if (this.setAside(name, undefined)) this.inRepair.delete(name);
    }
    const rescued = wayBack?.uncordon.filter((each) => this.cordoned.has(each)) ?? [];
    undoWayBack(world, rescued);
    for (const name of rescued) this.cordoned.delete(name);
    for (const name of this.cordoned) {
      const isInUpdate =
        hasLabel(world, name, marks.selected) ||
        world.node(name).metadata?.annotations?.[marks.cordonOwner] !== undefined;
      if (isInUpdate) continue;
      cordon(world, name, null);
      this.cordoned.delete(name);
    }
    for (const name of world.names) {
      if (hasLabel(world, name, leftAlone)) label(world, name, { [leftAlone]: null });
    }
  }

  private deleteUnready(pods: readonly ModelPod[]): void {
    const { world } = this.scene;
    for (const pod of pods) if (!world.isHealthy(pod)) world.stop(pod);
  }

  private cordon(name: string): void {
    cordon(this.scene.world, name, true);
    this.cordoned.add(name);
  }

  private remove(name: string): void {
    this.scene.world.removeNode(name);
    this.deeds.takenAway.add(name);
  }

  private setAside(name: string, decision: SetAside | undefined): boolean {
    const refusal = this.scene.pool.setAside(name, decision);
    this.scene.log(
      `a user sets ${name} aside as ${decision?.as ?? 'nothing'}${refusal === undefined ? '' : `, but gets ${refusal}`}`,
    );
    return refusal === undefined;
  }
}
