// Turns Kubernetes quantities, such as `500m` or `2Gi`, into numbers that can be added up.
import { parseQuantity } from '@gardener-inplace/api';

/** Amounts by resource name, in thousandths of the resource's unit. One CPU is 1000. */
export type ResourceAmounts = ReadonlyMap<string, number>;

const nanosPerMilli = 1_000_000n;

/** A cluster repeats a few quantities very often, so each of them is parsed only once. */
const milliValueCache = new Map<string | number, number>();
const maximumCacheSize = 10_000;

/**
 * Returns a quantity in thousandths of its unit, or NaN if it is malformed. A positive quantity is
 * rounded up, so `0.0001` gives 1.
 *
 * A negative quantity, which Kubernetes does not allow for a resource, may come out one too high:
 * `-2m` gives -1, and `-1m` gives 0. Callers treat a negative result as malformed.
 */
export function parseMilliValue(quantity: string | number): number {
  const cached = milliValueCache.get(quantity);
  if (cached !== undefined) return cached;

  const parsed = parseQuantity(quantity);
  if (!parsed.ok) return NaN;
  const milliValue = Number((parsed.value.nano + nanosPerMilli - 1n) / nanosPerMilli);

  if (milliValueCache.size >= maximumCacheSize) milliValueCache.clear();
  milliValueCache.set(quantity, milliValue);
  return milliValue;
}
