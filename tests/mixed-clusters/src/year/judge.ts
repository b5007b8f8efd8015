// Judges a year by hosts, pods and what the pool says. Of the record it knows only the size.
import { livePods } from '../stories/workloads.js';
import type { World } from '../world/world.js';
import { day, week } from '../world/calendar.js';
import { noCircle } from '../world/circles.js';
import type { Plan } from '../world/in-place-pools.js';
import type { Hosts } from './hosts.js';

const longestAllowedWait = 21 * day;
/**
 * Several times what a round of this cluster needs. A record that gained an entry each week would
 * pass it.
 */
const longestAllowedRecord = 8000;

/**
 * A preview for which the pool has stopped. It never runs again, so only time and a later kernel
 * can end that.
 */
interface Blame {
  readonly kernel: number;
  /** When it last had a pod on that kernel or a later one. The seven days count from then. */
  lastPodAt: number;
}

export class YearJudge {
  /** The first breach of each promise. */
  readonly breaches = new Map<string, string>();
  readonly blamed = new Map<string, Blame>();
  longestWait = 0;
  private readonly world: World;
  private readonly hosts: Hosts;
  private readonly badKernels: ReadonlySet<number>;
  /**
   * By node: since when it waits, and for how many minutes of those the newest kernel was a good
   * one.
   */
  private waits: ReadonlyMap<string, { readonly since: number; readonly minutes: number }> =
    new Map();
  private watchedAt = 0;
  private kernelsBefore: ReadonlyMap<string, number> = new Map();

  constructor(world: World, hosts: Hosts, badKernels: ReadonlySet<number> = new Set()) {
    this.world = world;
    this.hosts = hosts;
    this.badKernels = badKernels;
  }

  watch(plans: readonly Plan[]): void {
    const { world } = this;
    this.followWaits();
    if (world.killed.length > 0) this.breach('no pod is deleted', world.killed.join());
    if (world.lostWork.length > 0) this.breach('no work is lost', world.lostWork.join());
    if (world.circles.firstCircle !== undefined) this.breach(noCircle, world.circles.firstCircle);
    for (const { record = '' } of plans.map(({ status }) => status)) {
      if (record.length > longestAllowedRecord) this.breach('the record does not grow', record);
    }
    for (const [app, blame] of this.blamed) this.followBlame(app, blame);
    for (const { poolStatus } of plans) {
      this.noteBlame(poolStatus.needsPerson?.action?.workload?.split('/')[1]);
    }
    this.kernelsBefore = new Map(world.versions);
  }

  /** While the newest kernel is bad, there is nothing to wait for. */
  private followWaits(): void {
    const { minute, target } = this.world;
    const waits = [...this.hosts.waitingSince].map(([name, since]) => {
      const before = this.waits.get(name);
      const earlier = before?.since === since ? before.minutes : 0;
      const added = this.badKernels.has(target) ? 0 : minute - Math.max(since, this.watchedAt);
      return [name, { since, minutes: earlier + added }] as const;
    });
    for (const [name, { minutes }] of waits) {
      this.longestWait = Math.max(this.longestWait, minutes);
      if (minutes > longestAllowedWait) this.breach('no node waits more than 21 days', name);
    }
    this.waits = new Map(waits);
    this.watchedAt = minute;
  }

  private noteBlame(app: string | undefined): void {
    if (!app?.startsWith('preview') || this.blamed.has(app)) return;
    const node = livePods(this.world, app)[0]?.node;
    if (node !== undefined) {
      this.blamed.set(app, { kernel: this.world.versionOf(node), lastPodAt: this.world.minute });
    }
  }

  private followBlame(app: string, blame: Blame): void {
    const { world } = this;
    if (
      livePods(world, app).some(
        ({ node }) => node !== undefined && world.versionOf(node) >= blame.kernel,
      )
    ) {
      blame.lastPodAt = world.minute;
    }
    for (const { node, version, minute } of world.updates.slice(-world.names.length)) {
      if (minute !== world.minute || (this.kernelsBefore.get(node) ?? 1) >= blame.kernel) continue;
      if (version === blame.kernel) {
        this.breach('the accused kernel stays stopped', `${node}, in spite of ${app}`);
      }
      if (minute < blame.lastPodAt + week) {
        this.breach('a stop outlasts its workload by a week', `${node}, in spite of ${app}`);
      }
    }
  }

  private breach(promise: string, detail: string): void {
    if (!this.breaches.has(promise)) {
      this.breaches.set(promise, `day ${Math.floor(this.world.minute / day)}: ${detail}`);
    }
  }
}
