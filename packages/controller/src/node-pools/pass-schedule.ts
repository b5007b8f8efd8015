// Remembers the last applied plan of a node pool, to decide when the planner has to run again. The
// Lease is polled more often than that, and most polls find that nothing has changed.
import { type Clock, systemClock } from '@gardener-inplace/kube-runtime';
import type { PassFacts } from './pool-kind.js';

/** The Lease and the ConfigMap `shoot-info` are not watched, so they are read this often. */
export const pollMilliseconds = 10_000;
/** The planner runs at least this often, even if nothing has changed. */
const resyncMilliseconds = 30_000;
/** After this long without an applied plan, a canary may have failed without being seen. */
const gapMilliseconds = 45_000;

/** What decides for how long a plan may be kept. */
interface Validity extends Pick<PassFacts, 'unwritable'> {
  /** Changes with the Lease, the ConfigMap `shoot-info` and the pool's settings. */
  readonly polledVersion: string;
  /** When the planner wants to run again, in milliseconds since 1970. */
  readonly requeueAt: number;
}

interface KeptPlan<PoolPlan> {
  readonly plan: PoolPlan;
  readonly polledVersion: string;
  /** In milliseconds since 1970, by the planner's clock. */
  readonly expiresAt: number;
}

/**
 * A plan expires by the planner's clock, because the planner names the time. A gap is measured by
 * the system's wall clock instead, because that clock keeps running while a laptop sleeps.
 */
export class PassSchedule<PoolPlan> {
  /** In milliseconds since 1970, by the system's clock. */
  private lastAppliedAt: number | undefined;
  private kept: KeptPlan<PoolPlan> | undefined;

  constructor(private readonly plannerClock: Clock) {}

  /** Keeps an applied plan for later passes. Returns the milliseconds until the next pass. */
  keep(plan: PoolPlan, validity: Validity): number {
    const endOfLifetime = this.plannerClock.now() + choosePlanLifetime(validity);
    const expiresAt = Math.min(endOfLifetime, validity.requeueAt);
    this.kept = { plan, polledVersion: validity.polledVersion, expiresAt };
    return this.delayUntilNextPass(this.kept);
  }

  /** Returns the kept plan, unless it has expired or was made from other polled inputs. */
  keptPlan(polledVersion: string): KeptPlan<PoolPlan> | undefined {
    if (this.kept?.polledVersion !== polledVersion) return undefined;
    return this.plannerClock.now() < this.kept.expiresAt ? this.kept : undefined;
  }

  dropKeptPlan(): void {
    this.kept = undefined;
  }

  /** Returns the milliseconds until the next poll, or until the plan expires if that is sooner. */
  delayUntilNextPass({ expiresAt }: KeptPlan<PoolPlan>): number {
    return Math.min(pollMilliseconds, expiresAt - this.plannerClock.now());
  }

  noteApplied(): void {
    this.lastAppliedAt = systemClock.now();
  }

  hasAppliedPlan(): boolean {
    return this.lastAppliedAt !== undefined;
  }

  /** Whether so much time has passed without an applied plan that a change may have been missed. */
  isAfterGap(): boolean {
    return systemClock.now() - (this.lastAppliedAt ?? 0) >= gapMilliseconds;
  }
}

/**
 * Chooses for how long a plan is kept if nothing changes. A node that refuses writes may lose its
 * slot when its kubelet reports its status. The loop does not count such a report as a change, so
 * the plan expires sooner while there is such a node.
 */
function choosePlanLifetime({ unwritable }: Validity): number {
  const hasUnwritableNode = Object.keys(unwritable).length > 0;
  return hasUnwritableNode ? pollMilliseconds : resyncMilliseconds;
}
