// Parses, compares and prints Kubernetes quantities, such as `500m` or `2Gi`, with exact integers.
import { longestText } from './longest-text.js';
import { fail, ok, compareNumbers, type Order, type Result } from './result.js';

/** How a quantity was written, and so how it is printed: `1500m`, `15e2`, `1Ki`. */
export type QuantityFormat = 'decimal' | 'exponent' | 'binary';

/** A resource quantity, exact to a billionth. */
export interface Quantity {
  /** The amount in billionths (10^-9). */
  readonly nano: bigint;
  /** Suffixes that it was written with, and is printed with. */
  readonly format: QuantityFormat;
}

const nanoPerUnit = 1_000_000_000n;

/** Captures the sign, the number, and either `e` with an exponent or a suffix. */
const quantitySyntax =
  /^([+-]?)(\d+(?:\.\d*)?|\.\d+)(?:([eE])([+-]?\d+)|([numkMGTPE]|[KMGTPE]i)?)$/;

/** Suffixes of 10^-9, 10^-6 and so on. */
const decimalSuffixes = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
/** Returns the power of ten for an index into `decimalSuffixes`. */
const powerAt = (index: number): number => 3 * index - 9;

/** Suffixes of 1024^0, 1024^1 and so on. */
const binarySuffixes = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];

/** Keeps a hostile `1e999999999` from filling memory; the largest suffix is 10^18. */
const maximumExponent = 1000;

/** Divides and rounds away from zero, so that a tiny amount never becomes 0. */
const divideAwayFromZero = (dividend: bigint, divisor: bigint): bigint => {
  const quotient = dividend / divisor;
  if (dividend % divisor === 0n) return quotient;
  return quotient + (dividend < 0n ? -1n : 1n);
};

/** Converts `digits` × 10^power to billionths. */
const toNano = (digits: bigint, power: number): bigint =>
  power >= -9
    ? digits * 10n ** BigInt(power + 9)
    : divideAwayFromZero(digits, 10n ** BigInt(-power - 9));

/**
 * Reads a Kubernetes quantity: a decimal number with a suffix `n u m k M G T P E`,
 * `Ki Mi Gi Ti Pi Ei`, or an exponent such as `e3`. The amount is exact at any size, in a string of
 * at most 1000 characters; beyond nine decimal places it is rounded away from zero. Unlike
 * upstream, amounts above 2^63 - 1 are not capped.
 *
 * @source Kubernetes resource quantity grammar
 * @example
 * parseQuantity('1.5Gi'); // { ok: true, value: { nano: 1610612736000000000n, format: 'binary' } }
 */
export function parseQuantity(text: string | number): Result<Quantity> {
  if (typeof text === 'string' && text.length > longestText) {
    return fail('QUANTITY_OUT_OF_RANGE', text, `is longer than ${longestText} characters`);
  }
  const isReadable = typeof text === 'number' || typeof text === 'string';
  const match = quantitySyntax.exec(isReadable ? String(text) : '');
  if (!match) {
    return fail(
      'QUANTITY_UNPARSABLE',
      text,
      'is not a number followed by one of n u m k M G T P E Ki Mi Gi Ti Pi Ei or an exponent',
    );
  }
  const [, sign, number = '', exponentMark, exponentText, suffix = ''] = match;
  const [whole = '', fraction = ''] = number.split('.');
  const digits = (sign === '-' ? -1n : 1n) * BigInt(whole + fraction);

  if (suffix.endsWith('i')) {
    return ok({
      nano: toNano(digits * 1024n ** BigInt(binarySuffixes.indexOf(suffix)), -fraction.length),
      format: 'binary',
    });
  }

  const exponent = exponentMark ? Number(exponentText) : powerAt(decimalSuffixes.indexOf(suffix));
  if (Math.abs(exponent) > maximumExponent) {
    return fail('QUANTITY_OUT_OF_RANGE', text, `has an exponent beyond ${maximumExponent}`);
  }
  return ok({
    nano: toNano(digits, exponent - fraction.length),
    format: exponentMark ? 'exponent' : 'decimal',
  });
}

/**
 * Orders two quantities by amount; how they are written is ignored.
 *
 * ```ts
 * compareQuantities('1Ki', '1024'); // { ok: true, value: 0 }
 * ```
 */
export function compareQuantities(a: string | number, b: string | number): Result<Order> {
  const left = parseQuantity(a);
  if (!left.ok) return left;
  const right = parseQuantity(b);
  return right.ok ? ok(compareNumbers(left.value.nano, right.value.nano)) : right;
}

/** How often a number can be divided by a factor without remainder, at most `limit` times. */
const countDivisions = (value: bigint, factor: bigint, limit: number): number => {
  let divisions = 0;
  for (let quotient = value; divisions < limit && quotient % factor === 0n; quotient /= factor) {
    divisions += 1;
  }
  return divisions;
};

/**
 * Prints a quantity in its canonical form: an integer with the largest suffix that needs no
 * fraction. Binary amounts between -1024 and 1024 are printed without a binary suffix; a fraction
 * of a binary unit is rounded away from zero, and prints without a suffix where none divides it.
 * For a string, use `canonicalQuantity`.
 */
export function formatQuantity({ nano, format }: Quantity): string {
  if (nano === 0n) return '0';
  const reachesOneKi = nano >= 1024n * nanoPerUnit || nano <= -1024n * nanoPerUnit;
  if (format === 'binary' && reachesOneKi) {
    const whole = divideAwayFromZero(nano, nanoPerUnit);
    const divisions = countDivisions(whole, 1024n, binarySuffixes.length - 1);
    return `${whole / 1024n ** BigInt(divisions)}${binarySuffixes[divisions]}`;
  }

  const maxDivisions = format === 'exponent' ? Infinity : decimalSuffixes.length - 1;
  const divisions = countDivisions(nano, 1000n, maxDivisions);
  const digits = nano / 1000n ** BigInt(divisions);
  if (format !== 'exponent') return `${digits}${decimalSuffixes[divisions]}`;

  const power = powerAt(divisions);
  return power === 0 ? `${digits}` : `${digits}e${power}`;
}

/**
 * The canonical form of a quantity, as an API server stores it.
 *
 * ```ts
 * canonicalQuantity('1024Mi'); // { ok: true, value: '1Gi' }
 * canonicalQuantity('0.5'); // { ok: true, value: '500m' }
 * ```
 */
export function canonicalQuantity(text: string | number): Result<string> {
  const quantity = parseQuantity(text);
  return quantity.ok ? ok(formatQuantity(quantity.value)) : quantity;
}
