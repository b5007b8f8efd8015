import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { reviewShoot, type ReviewShootOptions, type ShootImpact } from '../../src/index.js';

export function impactOf(
  old: Shoot,
  shoot: Shoot,
  cloudProfile?: CloudProfile,
  options: Partial<ReviewShootOptions> = {},
): ShootImpact {
  const now = '2026-01-01T00:00:00Z';
  return reviewShoot(
    { old, shoot, cloudProfile },
    { now, allowMissingProfile: true, ...options },
  ).impact();
}
