import { type FieldError, judgeShoot, type JudgeShootOptions, type ShootJudgement, type ShootRequest } from '@gardener-inplace/validation';
import type { ProviderData } from './pool-effect.js';
import { impactOf, type ShootImpact } from './shoot-impact.js';

/** The options of `judgeShoot`, and what is known about the provider's part of a pool's hash. */
export interface ReviewShootOptions extends JudgeShootOptions {
  /** What the provider extension adds to a pool's hash. Default: unknown, so such changes are listed under `providerDecides`. */
  readonly providerData?: ProviderData | undefined;
}

/** The verdict of `judgeShoot`, and a function that computes the effect on each pool. */
export interface ShootReview extends ShootJudgement {
  /**
   * What the change does to each pool. Computed when called, so a webhook doesn't pay for it.
   *
   * @param errors the verdict of a server that was asked, in place of this one
   */
  readonly impact: (errors?: readonly FieldError[]) => ShootImpact;
}

/**
 * Decides whether a Shoot change is allowed, and reports its effect on each pool. The webhook and the CLI both use it. It is `judgeShoot`
 * plus `impact()`; use `judgeShoot` if the verdict is all you need.
 *
 * ```ts
 * const { allowed, errors, impact } = reviewShoot({ old, shoot, cloudProfile }, { now: new Date() });
 * impact().pools[0]?.fate; // 'inPlaceAuto'
 * ```
 * @throws TypeError if `shoot` or `now` is missing, or `now` is not a time. Malformed objects never throw.
 */
export function reviewShoot(request: ShootRequest, options: ReviewShootOptions): ShootReview {
  const { allowed, errors, refusedBy, shoot, old, unresolved } = judgeShoot(request, options);
  const impact: ShootReview['impact'] = (verdict = errors) => impactOf(old, shoot, verdict, options.providerData);
  return { allowed, errors, refusedBy, shoot, old, unresolved, impact };
}
