// Learns what the server does not allow a conductor to do: to set some marks, or to evict pods. The
// conductor goes on without those, and tries again every minute.
import type { Clock, KubeClient } from '@gardener-inplace/kube-runtime';
import { missingAccess } from '@gardener-inplace/kube-runtime/internal';
import type { ConductorWrite } from '@gardener-inplace/rollout';
import { judgeMarkDenial } from '@gardener-inplace/rollout/internal';
import type { Facts } from '../loop/driver.js';
import type { Refusal } from '../loop/perform.js';

/** `ConductorOptions` describes these. */
interface RightsOptions {
  readonly target: KubeClient;
  readonly clock: Clock;
  readonly dryRun?: string | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
}

const evictionRule = { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] };

/** After this time, a denied write is tried again and a missing right is checked again. */
const retryMilliseconds = 60_000;

export class ConductorRights {
  /** The monotonic time of the last denial of an optional mark, by the purpose of its write. */
  private readonly deniedAt = new Map<string, number>();
  private hasWarnedOfRequiredMark = false;
  /** The monotonic time and the result of the last access review for evictions. */
  private lastReview: { readonly at: number; readonly mayEvict: boolean };

  constructor(private readonly options: RightsOptions) {
    this.lastReview = { at: -Infinity, mayEvict: options.dryRun === 'client' };
  }

  /**
   * Sends an access review if one is due, and returns whether the conductor may cordon nodes and
   * evict pods. Otherwise it only selects nodes, and Gardener's drain of them ends in force.
   */
  async reviewDrainRights(evictions: Facts['evictions']): Promise<boolean> {
    const { target, clock } = this.options;
    if (this.isReviewDue(evictions)) {
      // A server that has just restarted denies everything for a moment, so a right that was there
      // has to be denied twice. Any patience above 0 makes `missingAccess` ask a second time.
      const patienceMilliseconds = this.lastReview.mayEvict ? 1 : 0;
      // If the review gets no answer, the conductor tries to drain, because a drain can be canceled
      // and a selection cannot.
      const missingRights = await missingAccess(target, [evictionRule], {
        clock,
        patienceMilliseconds,
      }).catch(() => []);
      this.lastReview = { at: clock.monotonic(), mayEvict: missingRights.length === 0 };
    }
    return this.lastReview.mayEvict && !this.isDenied('cordon');
  }

  /** Whether a write with this purpose was denied within the last minute. */
  isDenied(purpose: string): boolean {
    return this.isRecent(this.deniedAt.get(purpose) ?? -Infinity);
  }

  /** Notes a refused write, and returns whether the conductor goes on without its mark. */
  noteRefusal(write: ConductorWrite, { error }: Refusal): boolean {
    if (error === undefined) return false;
    const denial = judgeMarkDenial(write, error);
    if (denial === undefined) return false;

    const { clock, onWarning } = this.options;
    if (denial.kind === 'required') {
      const isFirstDenial = !this.hasWarnedOfRequiredMark;
      this.hasWarnedOfRequiredMark = true;
      if (isFirstDenial) onWarning?.(denial.warning);
      return false;
    }
    if (!this.deniedAt.has(write.purpose)) onWarning?.(denial.warning);
    this.deniedAt.set(write.purpose, clock.monotonic());
    return true;
  }

  private isReviewDue(evictions: Facts['evictions']): boolean {
    // A forbidden eviction only prompts an access review, and proves nothing by itself.
    const isForbidden = Object.values(evictions).some(({ outcome }) => outcome === 'forbidden');
    const isInDoubt = isForbidden || !this.lastReview.mayEvict;
    return isInDoubt && !this.isRecent(this.lastReview.at);
  }

  private isRecent(monotonicTime: number): boolean {
    return this.options.clock.monotonic() - monotonicTime < retryMilliseconds;
  }
}
