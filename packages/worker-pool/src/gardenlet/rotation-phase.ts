import {
  pendingWorkersOf,
  type CredentialRotation,
  type Input,
  type RotationPhase,
  type Shoot,
} from '@gardener-inplace/api';
import { requireTimestamp } from '@gardener-inplace/api/internal';
import { listOf, plainShoot } from '../values.js';

/**
 * Advances credential rotations after a successful operation. A rotation becomes `Prepared` only
 * when no pool is deferred and no manual pool is pending.
 *
 * ```ts
 * const shoot = advanceRotations(current, '2025-01-01T00:00:00Z');
 * ```
 * @param time RFC 3339; recorded as the end of the first half
 * @source Gardener, `patchShootStatusOperationSuccess`
 */
export function advanceRotations(shootInput: Input<Shoot>, time: string | Date): Shoot {
  const now = requireTimestamp(time, 'advanceRotations: now');
  const shoot = plainShoot(shootInput);
  const rotation = shoot?.status?.credentials?.rotation;
  if (!rotation) return shoot;
  const isManualPending = (pendingWorkersOf(shoot).value?.manual.length ?? 0) > 0;
  const { certificateAuthorities, serviceAccountKey } = rotation;
  const advanced = {
    ...(certificateAuthorities && {
      certificateAuthorities: advance(certificateAuthorities, isManualPending, now),
    }),
    ...(serviceAccountKey && {
      serviceAccountKey: advance(serviceAccountKey, isManualPending, now),
    }),
  };
  return {
    ...shoot,
    status: {
      ...shoot.status,
      credentials: { ...shoot.status?.credentials, rotation: { ...rotation, ...advanced } },
    },
  };
}

function advance(
  rotation: CredentialRotation,
  isManualPending: boolean,
  now: string,
): CredentialRotation {
  const phase = nextPhase(rotation, isManualPending);
  if (phase === undefined) return rotation;
  if (phase === 'Prepared') return { ...rotation, phase, lastInitiationFinishedTime: now };
  return phase === 'Completed'
    ? { ...rotation, phase, lastCompletionTime: now }
    : { ...rotation, phase };
}

function nextPhase(
  { phase, pendingWorkersRollouts: parked }: CredentialRotation,
  isManualPending: boolean,
): RotationPhase | undefined {
  switch (phase) {
    case 'Preparing':
      return isManualPending ? undefined : 'Prepared';
    case 'PreparingWithoutWorkersRollout':
      return 'WaitingForWorkersRollout';
    case 'WaitingForWorkersRollout':
      return isManualPending || listOf(parked).length > 0 ? undefined : 'Prepared';
    case 'Completing':
      return 'Completed';
    default:
      return undefined;
  }
}
