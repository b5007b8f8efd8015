/** Words that kubectl's parser knows: `yeS` is a string. */
const words = new Map<string, boolean | number | null>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map(
    (word) => [word, true] as const,
  ),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(
    (word) => [word, false] as const,
  ),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, Number.NaN] as const),
  ...['.inf', '.Inf', '.INF']
    .flatMap((word) => [word, `+${word}`, `-${word}`])
    .map((word) => [word, Infinity] as const),
]);

/** A leading zero means octal, as in the file mode 0644. */
const withRadix = /^([-+]?)0(x[\da-f]+|b[01]+|o?[0-7]+)$/i;
const decimal = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i;
const fraction = /^\.\d+(?:_\d+)*(?:e[-+]?\d+(?:_\d+)*)?$/i;

/**
 * Only what fits into 64 bits is an integer: a volume's ID such as 0x600508b1001c4d5e6f7a is a
 * string.
 */
function parseWithRadix(text: string): number | undefined {
  const [, sign, digits] = withRadix.exec(text.replace(/^0b([-+])/, '$10b')) ?? [];
  if (digits === undefined) return undefined;
  const size = BigInt(/^\d/.test(digits) ? `0o${digits}` : `0${digits}`);
  if (!fitsInto64Bits(sign, size)) return undefined;
  return Number(sign === '-' ? -size : size);
}

/** A number without a sign may be a uint64. One with a sign must be an int64. */
function fitsInto64Bits(sign: string | undefined, size: bigint): boolean {
  if (sign === '') return size < 2n ** 64n;
  if (sign === '-') return size <= 2n ** 63n;
  return size < 2n ** 63n;
}

/** Digits may be grouped, as in 1_000. */
function parseNumber(text: string): number | undefined {
  if (!/^[-+\d][-+.\w]*$/.test(text) && !fraction.test(text)) return undefined;
  const plain = text.replaceAll('_', '');
  const value = parseWithRadix(plain) ?? (decimal.test(plain) ? Number(plain) : Number.NaN);
  // -0 is an integer there, and integers have no negative zero.
  return Number.isFinite(value) ? value + 0 : undefined;
}

/**
 * What a scalar without quotes means to kubectl: `resolve` in go-yaml, which sigs.k8s.io/yaml uses.
 * That is YAML 1.1, except that times and numbers to the base of 60, such as 22:00, stay strings.
 */
export function plainValue(text: string): string | number | boolean | null {
  const word = text.length <= 5 ? words.get(text) : undefined;
  return word === undefined ? (parseNumber(text) ?? text) : word;
}

/**
 * Whether YAML 1.2 reads a string where kubectl reads a boolean or a number, as with `on`, `no` and
 * `1_000`.
 */
export const isStringElsewhere = (text: string): boolean =>
  /^(?:[yn]|yes|no|on|off)$|_|^[-+]?0b|^[-+]0[xo]/i.test(text) || /^0[XO]/.test(text);
