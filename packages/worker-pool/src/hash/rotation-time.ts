import { toPlain, type CredentialRotation, type Input, type Result } from '@gardener-inplace/api';
import { listOf } from '../values.js';
import { fail, ok } from '../result.js';

/**
 * Returns the start of the last credential rotation that applies to a pool. A pool whose rollout is
 * deferred keeps its earlier time, if any.
 *
 * ```ts
 * lastInitiationTime(
 *   { lastInitiationTime: '2024-05-01T10:00:00Z', pendingWorkersRollouts: [{ name: 'a' }] },
 *   'a',
 * );
 * // undefined
 * ```
 * @source Gardener, `LastInitiationTimeForWorkerPool`
 */
export function lastInitiationTime(
  rotationInput: Input<CredentialRotation> | undefined,
  poolName: string,
): string | undefined {
  const rotation = toPlain<CredentialRotation | undefined>(rotationInput);
  const parked = listOf(rotation?.pendingWorkersRollouts).find(({ name }) => name === poolName);
  return (parked ?? rotation)?.lastInitiationTime ?? undefined;
}

const rfc3339 =
  /^(\d{4})-(\d{2})-(\d{2})T([01]\d|2[0-3]):\d{2}:\d{2}(?:\.\d+)?(?:Z|[+-]\d{2}:\d{2})$/;

/** `Date.parse` takes the 30th of February for the 1st of March. */
const hasDay = (year: string, month: string, day: string): boolean => {
  const midnight = new Date(`${year}-${month}-${day}T00:00:00Z`);
  return !Number.isNaN(midnight.getTime()) && midnight.getUTCDate() === Number(day);
};

/**
 * The text in which a time enters a hash: UTC, whole seconds, as Go prints a time.
 *
 * @internal
 */
export function hashedTime(text: string): Result<string> {
  const [, year = '', month = '', day = ''] =
    (typeof text === 'string' && rfc3339.exec(text)) || [];
  const milliseconds = hasDay(year, month, day) ? Date.parse(text) : Number.NaN;
  if (Number.isNaN(milliseconds)) {
    return fail('TIME_UNPARSABLE', text, 'is not a time such as 2024-05-01T10:00:00Z (RFC 3339)');
  }
  const [date, time = ''] = new Date(milliseconds).toISOString().split('T');
  return ok(`${date} ${time.slice(0, 8)} +0000 UTC`);
}
