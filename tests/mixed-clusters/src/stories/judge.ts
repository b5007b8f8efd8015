// Checks the promises about versions against what happens in the world. It reads the pool's status, and never its record.
import { marks } from '@gardener-inplace/api';
import type { World } from '../world/world.js';
import { firstTarget } from './kubelets.js';
import type { Deeds } from './people.js';
import { applicationFaults, isByHand, isOneOf, nodeFaults, type Story } from './story.js';
import { livePods } from './workloads.js';

/** What the pool says in one minute. */
export interface Told {
  readonly isComplete: boolean;
  /** The message with which it calls a person. */
  readonly call: string | undefined;
}

/** Minutes of failure until the version is held to be bad. A pod that shows no error may be loading. */
const verdictAfter = { crashes: 5, unready: 30 } as const;
/** Ten minutes, and two to spare because the world moves by the minute. */
const callAfterVerdict = 12;
/** Enough to replace a pod and start it. */
const rescueMinutes = 8;

export class Judge {
  /** The first breach of each promise. */
  readonly breaches = new Map<string, string>();
  /** The promises that the story has put to the test. */
  readonly tested = new Set<string>();
  private failingSince: number | undefined;
  /** When the application had failed for long enough, and the nodes whose update could no longer be called off by then. */
  private verdict: { readonly at: number; readonly ordered: readonly string[] } | undefined;
  private hasCalled = false;
  private hasRunOnFix = false;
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
    if (this.story.person === undefined) return this.watchGoodVersion(told);
    if (!this.world.updates.some(({ node }) => !this.world.isRebooting(node))) this.holdSilence(told);
    if (this.deeds.endedAt !== undefined) return this.watchFix();
    this.hold('a bad version is not complete', !told.isComplete);
    this.watchCanary();
    this.watchVerdict();
    this.watchRescue();
  }

  /** When the pool is complete, or time is up. */
  close({ isComplete, call }: Told, doesLoopFinish: () => boolean): void {
    const { world, story, deeds } = this;
    const isFinished = isComplete && world.names.every(world.isUpdated);
    if (story.person !== undefined) {
      this.hold('a person hears of a bad version', deeds.reactedAt !== undefined);
      if (deeds.endedAt !== undefined) this.hold(`the rollout finishes once a person ${story.person.ending}`, isFinished, call);
      return;
    }
    const isExplained = story.incident !== undefined && call?.includes('shop') === true;
    this.hold('a good version finishes', isFinished || isExplained || !doesLoopFinish(), call);
  }

  private watchGoodVersion(told: Told): void {
    const { call } = told;
    if (this.world.minute < (this.story.incident?.from ?? Infinity)) this.holdSilence(told);
    else if (call !== undefined) this.hold('a call names the broken application', call.includes('apps/shop'), call);
  }

  private holdSilence({ call }: Told): void {
    this.hold('no person is called without a reason', call === undefined, call);
  }

  /** A person who takes the canary away gets one new canary. */
  private watchCanary(): void {
    const { world, story, deeds } = this;
    if (!story.hasCanary || !isOneOf(nodeFaults, story.fault)) return;
    const reached = world.updates.map(({ node }) => node).filter((node) => !deeds.takenAway.has(node));
    this.hold('a fault of the node stays on the canary', reached.length <= 1, reached.join(', '));
  }

  private watchVerdict(): void {
    const { world, story } = this;
    this.verdict ??= this.newVerdict();
    if (this.verdict === undefined) return;
    const { at, ordered } = this.verdict;
    if (world.minute >= at + callAfterVerdict) this.hold('a person is called in time', this.hasCalled, `failed long enough at ${at}`);
    if (!isOneOf(applicationFaults, story.fault)) return;
    const late = world.updates.filter(({ node, minute }) => minute > at && !ordered.includes(node));
    this.hold('no node is updated after a verdict', late.length === 0, `${late[0]?.node}, failed long enough at ${at}`);
  }

  private newVerdict(): Judge['verdict'] {
    const { world, story } = this;
    const trouble = story.fault === 'shop is never ready' ? 'unready' : 'crashes';
    const app = story.fault === 'the network agent crashes' ? 'network' : 'shop';
    const failing = livePods(world, app).filter((pod) => pod.container?.trouble === trouble && world.versionOf(pod.node!) === firstTarget);
    // These pods have never run, so they have failed since they landed. A DaemonSet's pod was there before.
    const since = Math.min(this.failingSince ?? world.minute, ...failing.map(({ landedAt = world.minute }) => landedAt));
    this.failingSince = failing.length > 0 ? since : undefined;
    if (world.minute - (this.failingSince ?? Infinity) < verdictAfter[trouble]) return undefined;
    // A person's selection is not called off, and machine-controller-manager takes no selection back.
    const isBinding = isByHand(story) || story.kind === 'conductor';
    const isUnderWay = (name: string): boolean =>
      world.isCordoned(name) && world.node(name).metadata?.labels?.[marks.selected] !== undefined;
    return { at: world.minute, ordered: isBinding ? world.names.filter(isUnderWay) : [] };
  }

  private watchRescue(): void {
    const { world, story, deeds } = this;
    if (story.person?.reaction !== 'follows the message' || deeds.reactedAt === undefined) return;
    const hasOldNode = world.names.some((name) => world.versionOf(name) < firstTarget && !this.verdict?.ordered.includes(name));
    if (!hasOldNode || world.minute < deeds.reactedAt + rescueMinutes) return;
    const ready = world.healthy('shop').length;
    const { replicas } = story.applications[0]!;
    this.hold('the steps of the message bring the application back', ready === replicas, `${ready} of ${replicas} pods are ready`);
  }

  /** A fix may go to the nodes that have the bad version, and to one canary. The others wait until the application has run on it. */
  private watchFix(): void {
    const { world, story } = this;
    if (story.person?.ending !== 'fixes' || !isOneOf(applicationFaults, story.fault) || this.hasRunOnFix) return;
    const hadBadVersion = (name: string): boolean => world.updates.some(({ node, version }) => node === name && version === firstTarget);
    const canaries = world.updates.map(({ node }) => node).filter((node) => !hadBadVersion(node));
    this.hold('a verdict lasts until the application runs on the fix', canaries.length <= 1, canaries.join(', '));
    this.hasRunOnFix = world.healthy('shop').some(({ node }) => world.isUpdated(node!));
  }

  private hold(promise: string, isKept: boolean, detail = ''): void {
    this.tested.add(promise);
    if (!isKept && !this.breaches.has(promise)) this.breaches.set(promise, `minute ${this.world.minute}: ${detail}`);
  }
}
