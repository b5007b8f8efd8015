// Decides when `roll` exits.
//
// Nodes become candidates minutes after a Shoot is changed. So until `--wait` has passed, a pool
// without candidates is not finished, and a pool that an earlier version has stopped may still get
// its fix.
import type { ConductorPlan } from '@gardener-inplace/rollout';

interface EndOptions {
  /** `--follow`: `roll` never exits by itself. */
  readonly follow: boolean;
  /** `--wait`, counted from now. */
  readonly waitMilliseconds: number;
}

export class EndOfRoll {
  readonly #follow: boolean;
  /** In the time of `performance.now()`. */
  readonly #waitEndsAt: number;
  #hasRolloutBegun = false;

  constructor({ follow, waitMilliseconds }: EndOptions) {
    this.#follow = follow;
    this.#waitEndsAt = performance.now() + waitMilliseconds;
  }

  /** Takes note of a plan. Once a plan has shown that the rollout has begun, `--wait` is over. */
  observe(plan: ConductorPlan): void {
    if (!mayPrecedeRollout(plan)) this.#hasRolloutBegun = true;
  }

  /** Whether `roll` exits with this plan. Call `observe` with the plan first. */
  isReached({ state }: ConductorPlan): boolean {
    const isInProgress = state === 'rolling' || state === 'waiting';
    if (this.#follow || isInProgress) return false;
    return this.#hasRolloutBegun || performance.now() >= this.#waitEndsAt;
  }
}

/** Whether the pool could look like this because the change of the Shoot has not arrived yet. */
function mayPrecedeRollout({ state, blocker, poolStatus }: ConductorPlan): boolean {
  // A node may have been held since an earlier rollout.
  if (state === 'done' || state === 'held') return true;

  // A stop that the user could accept may also be ended by a fixed version.
  return blocker?.action?.type === 'accept' || poolStatus.needsPerson?.action?.type === 'accept';
}
