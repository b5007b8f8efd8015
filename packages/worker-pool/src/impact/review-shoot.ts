import {
  type FieldError,
  judgeShoot,
  type JudgeShootOptions,
  type Rule,
  type ShootJudgement,
  type ShootRequest,
  type ShootRule,
  type ShootUpdate,
} from '@gardener-inplace/validation';
import type { ProviderData } from './pool-effect.js';
import { assessImpact, type ShootImpact } from './shoot-impact.js';

/** The options of `judgeShoot`, and what is known about the provider's part of a pool's hash. */
export interface ReviewShootOptions<
  Custom extends ShootRule = Rule<ShootUpdate>,
> extends JudgeShootOptions<Custom> {
  /**
   * What the provider extension adds to a pool's hash. Default: unknown, so such changes are listed
   * under `providerDecides`.
   */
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
 * The verdict of `judgeShoot`, and the effect of the change on each pool. If you need only the
 * verdict, use `judgeShoot`.
 *
 * @throws TypeError as `judgeShoot` does. Malformed objects never throw.
 * @example
 * const { allowed, errors, impact } = reviewShoot(
 *   { old, shoot, cloudProfile },
 *   { now: new Date() },
 * );
 * impact().pools[0]?.fate; // 'inPlaceAuto'
 */
export function reviewShoot(
  request: ShootRequest,
  options: ReviewShootOptions<ShootRule>,
): ShootReview {
  const providerData = options?.providerData;
  // `judgeShoot` does not know that option, and would throw.
  const ofVerdict = providerData === undefined ? options : { ...options, providerData: undefined };
  const judgement = judgeShoot(request, ofVerdict);
  const { errors, shoot, old } = judgement;
  const impact: ShootReview['impact'] = (verdict = errors) =>
    assessImpact(old, shoot, verdict, request, providerData);
  return { impact, ...judgement };
}
