// Compares resource quantities, either by their value or by how they are written.
import { compareQuantities } from '@gardener-inplace/api';

type Amount = string | number | null | undefined;

const normalizeAmount = (amount: Amount): string | number =>
  typeof amount === 'string' ? amount.trim() : (amount ?? 0);

/**
 * Whether two quantities have the same value, as `1` and `1000m` do. A missing quantity is zero. A
 * string that is not a quantity equals only itself.
 */
export const areAmountsEqual = (a: Amount, b: Amount): boolean => {
  if (a === b) return true;
  const order = compareQuantities(normalizeAmount(a), normalizeAmount(b));
  return order.ok && order.value === 0;
};

/**
 * Whether two quantities are written the same way, as the number `1` and the string `"1"` are. An
 * API server keeps the spelling of a request until it stores the object.
 */
export const areAmountsIdentical = (a: Amount, b: Amount): boolean =>
  a === b || String(a ?? '').trim() === String(b ?? '').trim();
