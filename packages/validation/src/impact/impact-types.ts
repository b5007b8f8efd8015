// The types of what `cloudProfileImpact` takes and returns.
import type { MaintenanceUpdate } from '../planning/maintenance-forecast.js';
import type { Obstacle } from '../planning/obstacles.js';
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
  /** The earlier form of those that change at the same time. Default: none does. */
  readonly oldNamespacedProfiles?: Iterable<unknown> | undefined;
  /**
   * The Shoots of all projects. Those of other profiles and those in deletion are skipped. They are
   * read once and in order, so a generator can report the progress.
   */
  readonly shoots: Iterable<unknown>;
  /**
   * The earlier form of the Shoots that change at the same time, with the same namespace and name.
   * A pool's `before` is then that of its earlier form. Default: none does.
   */
  readonly oldShoots?: Iterable<unknown> | undefined;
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
  /** The control planes whose Kubernetes version no pool follows, as in a workerless Shoot. */
  readonly controlPlanes: readonly ControlPlaneOutlook[];
  /** The Shoots that may use the profile, but have no entries in `pools`. */
  readonly unanswered: readonly UnansweredShoot[];
  /** What `allowed` does not cover. */
  readonly unchecked: readonly UncheckedPart[];
}

/** Something that an answer has not looked at. */
export interface UncheckedPart {
  /** For programs, such as `providerConfig`. */
  readonly code: string;
  /** What it is, and why it is left out. */
  readonly detail: string;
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

/** A control plane, and what the change does to its Kubernetes version. */
export interface ControlPlaneOutlook extends Pick<Outlook, 'forced'> {
  /** The Shoot's namespace. Empty if it has none. */
  readonly namespace: string;
  /** The Shoot's name. */
  readonly shoot: string;
  /** The version that runs today. */
  readonly kubernetes: string;
  /**
   * Set if the Shoot is a manifest that leaves a version open. That version is then the one which
   * the old profile would give a new Shoot, and the whole outlook rests on this guess.
   */
  readonly isAssumed?: true;
  /**
   * Every update that the change causes, automatic or forced, in the order of time. By the old
   * profile, it would not happen, or on another day, or with another result.
   */
  readonly updates: readonly ForcedUpdate[];
  /**
   * What this change makes worse. `stranded`: the pool was not stranded before. `moreSteps`: it
   * needs several updates, and more than before. `forced`: maintenance forces a further update.
   * `sooner`: it forces one earlier. `fails`: it fails at a time when it did not fail before.
   */
  readonly worse: readonly ('stranded' | 'moreSteps' | 'forced' | 'sooner' | 'fails')[];
}

/** One pool, the versions that it runs, and its future by the new profile. */
export interface PoolOutlook extends ControlPlaneOutlook, PoolVersions, Outlook {
  /** The pool's name. */
  readonly pool: string;
  /** Such as `ManualInPlaceUpdate`, whose nodes are drained only when their owner selects them. */
  readonly updateStrategy: string;
  /** How many nodes it has at least and at most. */
  readonly size: { readonly minimum: number; readonly maximum: number };
  /** Its future by the old profile. */
  readonly before: Outlook;
}

/** The future of a pool by one profile. */
export interface Outlook {
  /**
   * How an in-place pool gets to `newest`: it is there, by one update, by several, or not at all.
   * A `busy` pool gets there once its running update or another operation has ended. Absent for a
   * pool that is rolled or has no image version, as are `newest`, `steps` and `reasons`.
   */
  readonly reach?: 'current' | 'direct' | 'steps' | 'stranded' | 'busy';
  /** The newest version of the pool's image that is neither expired nor a preview, if any. */
  readonly newest?: string;
  /** The updates that lead to `newest`. Empty if the pool is there, or stranded. */
  readonly steps?: readonly UpdateStep[];
  /** Why the pool is stranded or busy. Otherwise empty. */
  readonly reasons?: readonly Omit<PathReason, 'step'>[];
  /** Only for a stranded pool: what keeps it from `newest`, once it is as far as it gets. */
  readonly obstacles?: readonly Obstacle[];
  /**
   * The updates that maintenance will force, in the order of time. An automatic update is listed
   * only if a forced one follows it. Each update, and one that is running today, is assumed to have
   * finished by the following window. In a manual pool, that takes its owner.
   */
  readonly forced: readonly ForcedUpdate[];
}

/** One update in a maintenance window. Its `reason` says whether it is forced or automatic. */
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
