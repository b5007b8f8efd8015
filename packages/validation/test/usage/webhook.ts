import { judgeShoot, toStatus, type Status } from '@gardener-inplace/validation';
import type { CloudProfile, Shoot } from '@gardener-inplace/api';

interface Review {
  readonly uid: string;
  readonly name: string;
  readonly oldObject: Shoot;
  readonly object: Shoot;
}

/**
 * The answer of a validating webhook: structure first, then rules, then what the CloudProfile
 * allows.
 */
export function review(
  { uid, name, oldObject, object }: Review,
  cloudProfile: CloudProfile,
): { uid: string; allowed: boolean; status?: Status } {
  const { allowed, errors } = judgeShoot(
    { old: oldObject, shoot: object, cloudProfile },
    {
      now: new Date(),
      featureGates: { InPlaceNodeUpdates: true },
      causes: 'first',
      unknownFields: 'ignore',
      defaults: false,
    },
  );
  return allowed
    ? { uid, allowed }
    : {
        uid,
        allowed,
        status: toStatus({ kind: 'Shoot', group: 'core.gardener.cloud' }, name, errors),
      };
}
