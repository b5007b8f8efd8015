import {
  toPlain,
  type CredentialsRotation,
  type Input,
  type OperatingSystemConfigInPlaceUpdates,
} from '@gardener-inplace/api';
import { isAbsent } from '../values.js';

/** For each credential, whether it was rotated between two configurations. */
export interface RotationChanges {
  readonly certificateAuthorities: boolean;
  readonly serviceAccountKey: boolean;
}

/**
 * Finds the credentials that were rotated between two configurations. If the applied one has no
 * rotation section, any new time counts. Otherwise any change of the time counts, provided that
 * both configurations list the credential. For all changes, use `diffOperatingSystemConfig`.
 *
 * ```ts
 * rotationChanges(applied.spec.inPlaceUpdates, desired.spec.inPlaceUpdates).serviceAccountKey;
 * ```
 * @source gardener-node-agent, `ComputeCredentialsRotationChanges`
 */
export function rotationChanges(
  applied: Input<Pick<OperatingSystemConfigInPlaceUpdates, 'credentialsRotation'>> | undefined,
  desired: Input<Pick<OperatingSystemConfigInPlaceUpdates, 'credentialsRotation'>> | undefined,
): RotationChanges {
  const [before, after] = [applied?.credentialsRotation, desired?.credentialsRotation].map(
    toPlain<CredentialsRotation | undefined>,
  );
  const isRotated = (credential: 'certificateAuthorities' | 'serviceAccountKey'): boolean => {
    if (isAbsent(after)) return false;
    const time = after[credential]?.lastInitiationTime;
    if (isAbsent(before)) return !isAbsent(time);
    if (isAbsent(before[credential]) || isAbsent(after[credential])) return false;
    return !isSameTime(before[credential].lastInitiationTime, time);
  };
  return {
    certificateAuthorities: isRotated('certificateAuthorities'),
    serviceAccountKey: isRotated('serviceAccountKey'),
  };
}

const isText = (value: unknown): value is string => typeof value === 'string';

/** The same moment may be written with another offset. */
const isSameTime = (a: string | null | undefined, b: string | null | undefined): boolean =>
  isAbsent(a) || isAbsent(b)
    ? isAbsent(a) && isAbsent(b)
    : a === b || (isText(a) && isText(b) && Date.parse(a) === Date.parse(b));
