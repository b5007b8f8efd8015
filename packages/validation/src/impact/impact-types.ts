// The types of what `cloudProfileImpact` takes and returns.
import type { MaintenanceUpdate } from '../planning/maintenance-forecast.js';
import type { PathReason, PoolVersions, UpdateStep } from '../planning/path-types.js';
import type { FieldError } from '../rule.js';

/** A change of a profile, and the objects of the garden. They may come straight from a parser. */
export interface CloudProfileChange {
  /** The stored CloudProfile or NamespacedCloudProfile. */
  readonly old: unknown;
  /** The same profile after the change. */
  readonly cloudProfile: unknown;
  /** The parent, if the two are NamespacedCloudProfiles. It is then required. */
  readonly parent?: unknown;
  /** The parent of `old`, if that changes at the same time. Default: `parent`. */
  readonly oldParent?: unknown;
  /** The NamespacedCloudProfiles of all projects. Default: none. */
  readonly namespacedProfiles?: Iterable<unknown> | undefined;
  /**
   * The Shoots of all projects. Those of other profiles and those in deletion are skipped. They are
   * read once and in order, so a generator can report the progress.
   */
  readonly shoots: Iterable<unknown>;
}

/** What a change of a profile does to a landscape. */
export interface CloudProfileImpact {
  /** Whether Gardener accepts the change. It also accepts one that strands pools. */
  readonly allowed: boolean;
  /**
   * Why the change is refused. If another object is in the way, `params` has its `namespace`, and
   * its name as `shoot` or `profile`.
   */
  readonly errors: readonly FieldError[];
  /** Every pool of the Shoots that use the profile. Empty if the profile itself is unreadable. */
  readonly pools: readonly PoolOutlook[];
  /** The Shoots that may use the profile, but have no entries in `pools`. */
  readonly unanswered: readonly UnansweredShoot[];
}

/** A malformed Shoot, or one whose NamespacedCloudProfile is missing or malformed. */
export interface UnansweredShoot {
  /** Its position in `shoots`. */
  readonly index: number;
  /** Empty if it has none. */
  readonly namespace: string;
  /** Its name. Empty if it has none. */
  readonly shoot: string;
  /** What is wrong with it. */
  readonly errors: readonly FieldError[];
}

/** One pool, the versions that it runs, and its future by the new profile. */
export interface PoolOutlook extends PoolVersions, Outlook {
  /** The Shoot's namespace. Empty if it has none. */
  readonly namespace: string;
  /** The Shoot's name. */
  readonly shoot: string;
  /** The pool's name. */
  readonly pool: string;
  /** Its future by the old profile. */
  readonly before: Outlook;
  /**
   * What this change makes worse. `stranded`: the pool was not stranded before. `moreSteps`: it
   * needs several updates, and more than before. `forced`: maintenance forces a further update.
   * `sooner`: it forces one earlier. `fails`: it ends in a failure, and did not before.
   */
  readonly worse: readonly ('stranded' | 'moreSteps' | 'forced' | 'sooner' | 'fails')[];
}

/** The future of a pool by one profile. */
export interface Outlook {
  /**
   * How an in-place pool gets to `newest`: it is there, by one update, by several, or not at all.
   * A `busy` pool gets there once its running update or another operation has ended. Absent for a
   * pool that is rolled, as are `newest`, `steps` and `reasons`.
   */
  readonly reach?: 'current' | 'direct' | 'steps' | 'stranded' | 'busy';
  /** The newest version of the pool's image that is neither expired nor a preview, if any. */
  readonly newest?: string;
  /** The updates that lead to `newest`. Empty if the pool is there, or stranded. */
  readonly steps?: readonly UpdateStep[];
  /** Why the pool is stranded or busy. Otherwise empty. */
  readonly reasons?: readonly Omit<PathReason, 'step'>[];
  /**
   * The updates that maintenance will force, in the order of time. An automatic update is listed
   * only if a forced one follows it. Each update, and one that is running today, is assumed to have
   * finished by the following window. In a manual pool, that takes its owner.
   */
  readonly forced: readonly ForcedUpdate[];
}

/** One update of a pool in a maintenance window. */
export interface ForcedUpdate extends Omit<MaintenanceUpdate, 'drains'> {
  /** Which of the pool's versions is updated. */
  readonly changes: 'kubernetes' | 'image';
  /** The version that the pool runs by then. */
  readonly from: string;
  /** Whether the pool's nodes are drained. Those of a failed update are not. */
  readonly drains: boolean;
  /** Whether no version qualifies, or `blockedBy` has errors. */
  readonly fails: boolean;
}
