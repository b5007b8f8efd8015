// When a stop has to be active, and which updates it allows. This follows the page on health, and
// reads only pods and hosts.
import { minutesUntilStop } from '../stories/version-effects.js';
import { hour, week } from '../world/calendar.js';
import type { ModelPod, World } from '../world/world.js';
import type { AffectedApp } from './affected-app.js';

/** The judge and the pool may begin to count the seven days up to an hour apart. */
const sevenDays = week - hour;
/** The world moves by the minute. */
const spareMinutes = 2;

export interface Setting {
  readonly world: World;
  readonly app: AffectedApp;
  /** Whether the pool can tell one version from the next without updating a host. */
  readonly seesVersion: () => boolean;
  /**
   * Whether the pool may update another host after seven days if it cannot. Under `roll`, a user
   * has to act instead.
   */
  readonly triesOtherHost: boolean;
  /** Nodes that a user has deleted or set aside. */
  readonly takenAway: ReadonlySet<string>;
  /** The nodes whose update can no longer be canceled. */
  readonly ordered: () => readonly string[];
}

const isFailing = ({ container }: ModelPod): boolean =>
  container?.problem === 'crashes' || container?.problem === 'unready';

/** The victims on nodes that the pool has updated, and still watches. */
const watchedVictims = ({ world, app, takenAway }: Setting): ModelPod[] =>
  app.victims.filter(({ node }) => world.wasUpdatedByPool(node!) && !takenAway.has(node!));

/** Follows the application until it has failed on the version for long enough. */
export class Suspicion {
  /** Whether the application has failed for a reason of its own. */
  hasHadOutage = false;
  private failingSince: number | undefined;
  private readonly setting: Setting;

  constructor(setting: Setting) {
    this.setting = setting;
  }

  /**
   * Returns the stop once it is due. If the pool raises its alert earlier, the stop begins then.
   */
  follow(hasAlert: boolean): ExpectedStop | undefined {
    const { world, app } = this.setting;
    const [victim] = watchedVictims(this.setting);
    const others = app.pods.filter(({ node }) => !app.badVersions.has(world.versionOf(node!)));
    this.hasHadOutage ||= others.some(isFailing);
    // Only a pod on an old node can show that an outage is over.
    const isIgnored = this.hasHadOutage && !others.some((pod) => app.isStablyHealthy(pod));
    this.failingSince =
      victim === undefined || isIgnored ? undefined : (this.failingSince ?? world.minute);
    const isDue =
      world.minute - (this.failingSince ?? Infinity) >=
      minutesUntilStop[app.problem] + spareMinutes;
    if (victim === undefined || !(isDue || hasAlert)) return undefined;
    this.failingSince = undefined;
    return new ExpectedStop(this.setting, world.versionOf(victim.node!));
  }
}

export class ExpectedStop {
  readonly at: number;
  /** The first version that it is about. */
  readonly version: number;
  private readonly setting: Setting;
  /**
   * The hosts that have that version or a later one, or whose update could no longer be canceled.
   */
  private readonly affected: Set<string>;
  /** The versions that have been tried on an old node. */
  private readonly tried: Set<number>;
  private readonly failedPods = new Set<ModelPod>();
  /** When the stop began, or an old node was last updated in spite of it. */
  private lastTryAt: number;
  private lastFailureAt: number;
  private lastFailedVersion: number;
  /** Since when the application has had no pod, or has failed on old nodes too. */
  private uselessSince: number | undefined;

  constructor(setting: Setting, version: number) {
    const { world } = setting;
    this.setting = setting;
    this.at = world.minute;
    this.lastTryAt = world.minute;
    this.lastFailureAt = world.minute;
    this.lastFailedVersion = version;
    this.version = version;
    this.tried = new Set([version]);
    this.affected = new Set([
      ...world.names.filter((name) => world.versionOf(name) >= version),
      ...setting.ordered(),
    ]);
  }

  get hasLaterVersion(): boolean {
    return this.setting.world.target > this.version;
  }

  /** Whether the pool has no host left from which it could learn of a later version. */
  get lacksHost(): boolean {
    const { world, seesVersion, takenAway } = this.setting;
    const isLeft = (name: string): boolean =>
      this.affected.has(name) && world.wasUpdatedByPool(name) && !takenAway.has(name);
    return !seesVersion() && !world.names.some(isLeft);
  }

  /** Once a minute. Returns whether the stop is still active. */
  follow(): boolean {
    const { world, app } = this.setting;
    const victims = watchedVictims(this.setting);
    for (const pod of app.pods) {
      if (isFailing(pod) && this.isOnVersion(pod)) this.failedPods.add(pod);
    }
    this.lastFailedVersion = Math.max(
      this.lastFailedVersion,
      ...victims.map(({ node }) => world.versionOf(node!)),
    );
    for (const name of world.joined) if (this.hasJoinedWithVersion(name)) this.affected.add(name);
    if (victims.length > 0) this.lastFailureAt = world.minute;
    const old = app.pods.filter((pod) => !this.isOnVersion(pod));
    const failsOnOldNodes = old.length > 0 && 2 * old.filter(isFailing).length >= old.length;
    this.uselessSince =
      app.pods.length === 0 || failsOnOldNodes ? (this.uselessSince ?? world.minute) : undefined;
    const hasLapsed =
      this.hasLaterVersion && world.minute - (this.uselessSince ?? Infinity) >= sevenDays;
    const runsOnVersion = victims.length === 0 && app.pods.some((pod) => this.clearsVersion(pod));
    // Pods may go on failing on hosts that still wait for the fix.
    const runsOnFix = world
      .healthy(app.name)
      .some(
        ({ node }) =>
          world.versionOf(node!) > this.lastFailedVersion && world.wasUpdatedByPool(node!),
      );
    return !hasLapsed && !runsOnVersion && !runsOnFix;
  }

  /** Notes that a node's update has begun, and returns whether the stop allows that. */
  admit(node: string): boolean {
    if (this.affected.has(node)) return true;
    const { world, triesOtherHost } = this.setting;
    const isAllowed =
      this.lacksHost && triesOtherHost
        ? world.minute - this.lastTryAt >= sevenDays
        : !this.tried.has(world.target);
    this.affected.add(node);
    this.tried.add(world.target);
    this.lastTryAt = world.minute;
    return isAllowed;
  }

  isOnVersion({ node }: ModelPod): boolean {
    return this.setting.world.versionOf(node!) >= this.version;
  }

  private hasJoinedWithVersion(name: string): boolean {
    const { world } = this.setting;
    return world.versionOf(name) >= this.version && !world.wasUpdatedByPool(name);
  }

  /** A pod that has stayed ready beside a failing one shows nothing. */
  private clearsVersion(pod: ModelPod): boolean {
    const isInformative = this.failedPods.has(pod) || pod.createdAt >= this.lastFailureAt;
    return isInformative && this.isOnVersion(pod) && this.setting.world.isHealthy(pod);
  }
}
