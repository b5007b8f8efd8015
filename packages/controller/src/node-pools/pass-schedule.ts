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

export interface PassSchedule<PoolPlan> {
  /** Whether no plan has been applied yet. */
  isFirst(): boolean;
  /** Whether so much time has passed without an applied plan that a change may have been missed. */
  isAfterGap(): boolean;
  /** Notes that a plan was applied just now. */
  noteApplied(): void;
  /** Keeps an applied plan for later passes. Returns the milliseconds until the next pass. */
  keep(plan: PoolPlan, validity: Validity): number;
  /** Returns the kept plan, unless it has expired or was made from other polled inputs. */
  keptPlan(polledVersion: string): KeptPlan<PoolPlan> | undefined;
  /** Returns the milliseconds until the next poll, or until the plan expires if that is sooner. */
  delayUntilNextPass(kept: KeptPlan<PoolPlan>): number;
  /** Drops the kept plan. */
  forget(): void;
}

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
 * Creates the schedule of one pool. A plan expires by the planner's clock, because the planner
 * names the time. A gap is measured by the system's wall clock instead, because that clock keeps
 * running while a laptop sleeps.
 */
export function createPassSchedule<PoolPlan>(plannerClock: Clock): PassSchedule<PoolPlan> {
  let lastAppliedAt: number | undefined;
  let kept: KeptPlan<PoolPlan> | undefined;

  function keep(plan: PoolPlan, validity: Validity): number {
    const expiresAt = Math.min(
      plannerClock.now() + choosePlanLifetime(validity),
      validity.requeueAt,
    );
    kept = { plan, polledVersion: validity.polledVersion, expiresAt };
    return delayUntilNextPass(kept);
  }

  function keptPlan(polledVersion: string): KeptPlan<PoolPlan> | undefined {
    if (kept?.polledVersion !== polledVersion) return undefined;
    return plannerClock.now() < kept.expiresAt ? kept : undefined;
  }

  function delayUntilNextPass({ expiresAt }: KeptPlan<PoolPlan>): number {
    return Math.min(pollMilliseconds, expiresAt - plannerClock.now());
  }

  return {
    isFirst: () => lastAppliedAt === undefined,
    isAfterGap: () => systemClock.now() - (lastAppliedAt ?? 0) >= gapMilliseconds,
    noteApplied() {
      lastAppliedAt = systemClock.now();
    },
    keep,
    keptPlan,
    delayUntilNextPass,
    forget() {
      kept = undefined;
    },
  };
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
