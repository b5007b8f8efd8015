// Checks the promises about versions against what happens in the world. It reads the pool's status,
// and never its record.
import { noCircle } from '../world/circles.js';
import type { ModelPod, World } from '../world/world.js';
import {
  hasUnhealthyNode,
  hasShopRunLong,
  orderedNodes,
  minutesUntilStop,
  victims,
} from './version-effects.js';
import { firstTarget } from './hosts.js';
import type { Deeds } from './on-call.js';
import { applicationFaults, isOneOf, nodeFaults, soakMinutes, type Story } from './story.js';

/** What the pool says in one minute. */
export interface Told {
  readonly isComplete: boolean;
  /** The message of its alert. */
  readonly call: string | undefined;
  /** The workload that blocks the version. */
  readonly blamed: string | undefined;
}

/** A minute, and the nodes whose update could no longer be canceled by then. */
interface Moment {
  readonly at: number;
  readonly ordered: readonly string[];
}

/** Ten minutes, and two to spare because the world moves by the minute. */
const minutesFromStopToAlert = 12;
/** Enough to replace a pod and start it. */
const rescueMinutes = 8;

export class Judge {
  /** The first breach of each promise. */
  readonly breaches = new Map<string, string>();
  /** The promises that the story has put to the test. */
  readonly tested = new Set<string>();
  private failingSince: number | undefined;
  /** When the application had failed for long enough. */
  private expectedStop: Moment | undefined;
  /** When an updated node was last unhealthy. */
  private lastFault: Moment | undefined;
  private isShopProven = false;
  private hasCalled = false;
  private hasRunOnFix = false;
  private readonly hadBadVersion = new Set<string>();
  private hasVersionRun = false;
  private readonly world: World;
  private readonly story: Story;
  private readonly deeds: Readonly<Deeds>;

  constructor(world: World, story: Story, deeds: Readonly<Deeds>) {
    this.world = world;
    this.story = story;
    this.deeds = deeds;
  }

  /** Once a minute, after the pool has acted. */
  watch(told: Told): void {
    this.hasCalled ||= told.call !== undefined;
    this.hold('no pod is deleted', this.world.killed.length === 0, this.world.killed.join(', '));
    this.hold(
      noCircle,
      this.world.circles.firstCircle === undefined,
      this.world.circles.firstCircle,
    );
    if (this.story.user === undefined) return this.watchGoodVersion(told);
    for (const [name, version] of this.world.versions) {
      if (version === firstTarget) this.hadBadVersion.add(name);
    }
    this.hasVersionRun ||= this.world.names.some(this.world.isUpdated);
    if (!this.hasVersionRun) this.holdSilence(told);
    this.watchAfterFault();
    if (this.deeds.endedAt !== undefined) return this.watchFix();
    this.watchCanary();
    this.watchExpectedStop();
    if (!this.isFaultHidden()) this.hold('a bad version is not complete', !told.isComplete);
    this.watchRescue();
  }

  /** When the pool is complete, or time is up. */
  close({ isComplete, call }: Told, doesLoopFinish: () => boolean): void {
    const { world, story, deeds } = this;
    const isFinished = isComplete && world.names.every(world.isUpdated);
    if (story.user !== undefined) {
      if (this.isFaultHidden() && isFinished && deeds.endedAt === undefined) return;
      this.hold('a user hears of a bad version', deeds.reactedAt !== undefined);
      if (deeds.endedAt !== undefined) {
        this.hold(`the rollout finishes once a user ${story.user.ending}`, isFinished, call);
      }
      return;
    }
    const isExplained = story.incident !== undefined && call?.includes('shop') === true;
    this.hold('a good version finishes', isFinished || isExplained || !doesLoopFinish(), call);
  }

  /**
   * The manual warns that the fault may never show while the application stays on a host without
   * it.
   */
  private isFaultHidden(): boolean {
    const { world, story } = this;
    const hasShown = this.expectedStop !== undefined || victims(world, story).length > 0;
    return isOneOf(applicationFaults, story.fault) && world.spared.size > 0 && !hasShown;
  }

  private watchGoodVersion(told: Told): void {
    const { call } = told;
    if (this.world.minute < (this.story.incident?.from ?? Infinity)) {
      this.isShopProven ||= hasShopRunLong(this.world);
      return this.holdSilence(told);
    }
    if (call !== undefined) {
      this.hold('a call names the broken application', call.includes('apps/shop'), call);
    }
    if (this.isShopProven) {
      this.hold('two good hours on the version end the blame', told.blamed !== 'apps/shop', call);
    }
  }

  private holdSilence({ call }: Told): void {
    this.hold('no alert is raised without a reason', call === undefined, call);
  }

  /** If a user removes or repairs the canary, the pool gets one new canary. */
  private watchCanary(): void {
    const { world, story, deeds } = this;
    if (!story.hasCanary || !isOneOf(nodeFaults, story.fault)) return;
    const reached = world.updates
      .map(({ node }) => node)
      .filter((node) => !deeds.takenAway.has(node) && node !== deeds.mended);
    this.hold('a fault of the node stays on the canary', reached.length <= 1, reached.join(', '));
  }

  /**
   * After a fault, earlier canaries no longer prove that the version is good. This ends with an
   * acceptance or a new version.
   */
  private watchAfterFault(): void {
    const { world, story, deeds } = this;
    if (deeds.endedAt !== undefined && story.user?.ending !== 'repairs') return;
    if (hasUnhealthyNode(world, story)) this.lastFault = this.now();
    if (this.lastFault === undefined) return;
    const [next, second] = this.updatesAfter(this.lastFault);
    if (next === undefined) return;
    const aloneUntil = next.minute + story.reboot + (story.hasCanary ? soakMinutes : 0);
    const promise = story.hasCanary
      ? 'after a fault, the next node soaks'
      : 'after a fault, the next node goes alone';
    const detail = `${second?.node} follows ${next.node}`;
    this.hold(promise, second === undefined || second.minute >= aloneUntil, detail);
    if (!story.hasCanary || second?.minute !== world.minute) return;
    const isFailing = victims(world, story).some(
      ({ node, kind }) => node === next.node && kind !== 'Job',
    );
    this.hold('after a fault, the next node has a trial', !isFailing, detail);
  }

  private watchExpectedStop(): void {
    const { world, story, deeds } = this;
    // A repaired host ends the stop. A failure elsewhere brings a new one, however long the
    // application has run on that host.
    if (deeds.mended !== undefined && deeds.reactedAt === world.minute - 1) {
      this.failingSince = undefined;
      this.expectedStop = undefined;
      this.hasCalled = false;
    }
    this.expectedStop ??= this.findDueStop();
    if (this.expectedStop === undefined) return;
    const { at } = this.expectedStop;
    if (world.minute >= at + minutesFromStopToAlert) {
      this.hold('an alert is raised in time', this.hasCalled, `failed long enough at ${at}`);
    }
    if (!isOneOf(applicationFaults, story.fault)) return;
    const late = this.updatesAfter(this.expectedStop).filter(({ node }) => node !== deeds.mended);
    this.hold(
      'no node is updated after a stop',
      late.length === 0,
      `${late[0]?.node}, failed long enough at ${at}`,
    );
  }

  /**
   * A node that joined up to date may have a stale image, so its pods do not have to cause a stop.
   */
  private failingPods(): ModelPod[] {
    const { world, story } = this;
    return victims(world, story).filter(
      ({ node, container }) => container?.problem !== 'stuck' && world.wasUpdatedByPool(node!),
    );
  }

  private findDueStop(): Moment | undefined {
    const { world, story } = this;
    const problem = story.fault === 'shop is never ready' ? 'unready' : 'crashes';
    const failing = this.failingPods();
    // These pods have never run, so they have failed since they landed. A DaemonSet's pod was there
    // before.
    const since = Math.min(
      this.failingSince ?? world.minute,
      ...failing.map(({ node, landedAt = world.minute }) =>
        Math.max(landedAt, world.bootsAt.get(node!)!),
      ),
    );
    this.failingSince = failing.length > 0 ? since : undefined;
    return world.minute - (this.failingSince ?? Infinity) < minutesUntilStop[problem]
      ? undefined
      : this.now();
  }

  private updatesAfter({ at, ordered }: Moment): World['updates'] {
    return this.world.updates.filter(({ node, minute }) => minute > at && !ordered.includes(node));
  }

  private now(): Moment {
    return { at: this.world.minute, ordered: orderedNodes(this.world, this.story) };
  }

  private watchRescue(): void {
    const { world, story, deeds } = this;
    if (story.user?.reaction !== 'follows the message' || deeds.reactedAt === undefined) return;
    const hasOldNode = world.names.some(
      (name) => world.versionOf(name) < firstTarget && !this.expectedStop?.ordered.includes(name),
    );
    if (!hasOldNode || world.minute < deeds.reactedAt + rescueMinutes) return;
    const ready = world.healthy('shop').length;
    const { replicas } = story.applications[0]!;
    this.hold(
      'the steps of the message bring the application back',
      ready === replicas,
      `${ready} of ${replicas} pods are ready`,
    );
  }

  /**
   * A fix may go to the nodes that have the bad version, and to one canary. The others wait until
   * the application has run on it.
   */
  private watchFix(): void {
    const { world, story } = this;
    if (
      story.user?.ending !== 'fixes' ||
      !isOneOf(applicationFaults, story.fault) ||
      this.hasRunOnFix
    ) {
      return;
    }
    const canaries = world.updates
      .map(({ node }) => node)
      .filter((node) => !this.hadBadVersion.has(node));
    this.hold(
      'a stop lasts until the application runs on the fix',
      canaries.length <= 1,
      canaries.join(', '),
    );
    this.hasRunOnFix = world.healthy('shop').some(({ node }) => world.isUpdated(node!));
  }

  private hold(promise: string, isKept: boolean, detail = ''): void {
    this.tested.add(promise);
    if (!isKept && !this.breaches.has(promise)) {
      this.breaches.set(promise, `minute ${this.world.minute}: ${detail}`);
    }
  }
}
