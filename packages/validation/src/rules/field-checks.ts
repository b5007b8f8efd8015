import { isIntOrPercent, parseDuration, parseQuantity } from '@gardener-inplace/api';
import { memberAt, membersOf } from '../model/input.js';
import type { Pool, ShootView } from '../model/shoot.js';
import { fieldPath, invalid, notSupported, type FieldPath, type Finding } from '../rule.js';

export type Findings = readonly Finding[];

/**
 * The findings of all items. Unlike `flatMap`, it costs almost nothing when there are none, which
 * is the usual case.
 */
export function collect<T>(
  items: readonly T[],
  check: (item: T, index: number) => Findings,
): Findings {
  const findings: Finding[] = [];
  for (let index = 0; index < items.length; index += 1) {
    const more = check(items[index] as T, index);
    if (more.length > 0) for (const finding of more) findings.push(finding);
  }
  return findings;
}

/** Checks one field of every pool that sets it. */
export function inPools(
  { pools }: ShootView,
  field: string,
  check: (value: unknown, path: FieldPath, pool: Pool) => Findings,
): Findings {
  const findings: Finding[] = [];
  for (const pool of pools) {
    const value = pool.worker[field] === undefined ? undefined : memberAt(pool.worker, field);
    if (value !== undefined) {
      for (const finding of check(value, pool.path.child(field), pool)) findings.push(finding);
    }
  }
  return findings;
}

/** Reports the problem `unknown` for a value that is set and is not one of `supported`. */
export const oneOf = (value: unknown, path: FieldPath, supported: readonly unknown[]): Findings =>
  value === undefined || supported.includes(value)
    ? []
    : [notSupported(path, value, { problem: 'unknown', value, supported })];

/** Reports every key that occurred earlier in the list. */
export function repeated(
  keys: readonly string[],
  report: (key: string, index: number) => Finding,
): Findings {
  const earlierKeys = new Set<string>();
  return collect(keys, (key, index) =>
    earlierKeys.size === earlierKeys.add(key).size ? [report(key, index)] : [],
  );
}

/** The string in a field. Empty when it is absent, as it is for the server. */
export function stringAt(parent: unknown, ...names: readonly string[]): string {
  const value = memberAt(parent, ...names);
  return typeof value === 'string' ? value : '';
}

/** The number in a field. NaN when it is absent, so that no comparison with it holds. */
export function numberAt(parent: unknown, name: string): number {
  const value = memberAt(parent, name);
  return typeof value === 'number' ? value : Number.NaN;
}

/**
 * Checks the kubelet settings of the Shoot and of each pool that has a `kubernetes` section. Such a
 * pool may run an older version, so the server checks the settings that it inherits again, at the
 * pool.
 */
export function inKubelets(
  shoot: ShootView,
  check: (kubelet: unknown, path: FieldPath, version: string) => Findings,
): Findings {
  const ofPools = collect(shoot.pools, ({ kubelet, worker, path, version }) =>
    kubelet === undefined || memberAt(worker, 'kubernetes') === undefined
      ? []
      : check(kubelet, path.child('kubernetes', 'kubelet'), version),
  );
  const shared = memberAt(shoot.spec, 'kubernetes', 'kubelet');
  if (shared === undefined || shoot.pools.length === 0) return ofPools;
  return [...check(shared, fieldPath('spec', 'kubernetes', 'kubelet'), shoot.version), ...ofPools];
}

/**
 * The range of a number, of a duration if its ends are strings, or of a quantity that must not be
 * negative.
 */
export type Limit =
  | readonly [min: number, max?: number]
  | readonly [min: string, max?: string]
  | 'quantity';

/** Limits by field name. */
export type Limits = Readonly<Record<string, Limit>>;

/** A duration in seconds; NaN for anything else. */
export function parseSeconds(value: unknown): number {
  const duration = parseDuration(value as string);
  return duration.ok ? Number(duration.value) / 1e9 : Number.NaN;
}

/**
 * Whether a value is a quantity of zero or more. The server reads one without digits, such as `Mi`,
 * as zero.
 */
export function isAmount(value: unknown): boolean {
  if (
    typeof value === 'string' &&
    /^(?=.)(?:\d{1,1000}|[+-]?\.?)(?:[numkMGTPE]|[KMGT]i)?$/.test(value)
  ) {
    return true;
  }
  const quantity = parseQuantity(value as string);
  return quantity.ok && quantity.value.nano >= 0n;
}

const findLimitProblem = (value: unknown, limit: Limit): string | undefined => {
  if (limit === 'quantity') {
    const trimmed = typeof value === 'string' ? value.trim() : value;
    return isAmount(trimmed) ? undefined : 'quantity';
  }
  const [min, max] = limit;
  if (typeof min === 'number') {
    if (typeof value !== 'number') return undefined;
    if (value < min) return 'low';
    return value > Number(max) ? 'high' : undefined;
  }
  // Nearly all durations are plain and only have to be positive, which needs no arithmetic.
  if (
    min === '0s' &&
    max === undefined &&
    typeof value === 'string' &&
    /^(?:\d{1,5}[hms]){1,3}$/.test(value)
  ) {
    return undefined;
  }
  const seconds = parseSeconds(value);
  if (Number.isNaN(seconds)) return 'duration';
  if (seconds < parseSeconds(min)) return 'low';
  return max !== undefined && seconds > parseSeconds(max) ? 'high' : undefined;
};

/**
 * Gardener's errors spell some kubelet settings differently than its manifests do. Ours name the
 * same paths as the server.
 */
export const spelledInErrors = (field: string): string =>
  field.replace('FS', 'fs').replace('Pids', 'PIDs');

/** Checks those fields of a section that are set and have a limit. */
export const withinLimits = (section: unknown, path: FieldPath, limits: Limits): Findings =>
  collect(Object.keys(membersOf(section)), (field) => {
    const limit = Object.hasOwn(limits, field) ? limits[field] : undefined;
    const value = limit && memberAt(section, field);
    if (limit === undefined || value === undefined) return [];
    const problem = findLimitProblem(value, limit);
    if (problem === undefined) return [];
    const fieldPath = path.child(spelledInErrors(field));
    if (problem === 'low') return [invalid(fieldPath, value, { problem, min: limit[0] })];
    if (problem === 'high') return [invalid(fieldPath, value, { problem, max: limit[1] })];
    return [invalid(fieldPath, value, { problem })];
  });

/** How far a bound goes: a percentage, a number, or nothing that can be read. */
export type Bound =
  | { readonly kind: 'absent' }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'percent'; readonly value: number }
  | { readonly kind: 'unreadable' };

/** Reads `maxSurge` or `maxUnavailable`. */
export function parseBound(given: unknown): Bound {
  if (given === undefined || given === null) return { kind: 'absent' };
  if (!isIntOrPercent(given)) return { kind: 'unreadable' };
  return typeof given === 'number'
    ? { kind: 'number', value: given }
    : { kind: 'percent', value: Number(given.slice(0, -1)) };
}

const leadingNumber = /^[+-]?\d{1,15}$/;

/**
 * Whether a bound lets nothing happen. Upstream reads a string that is neither number nor
 * percentage as 0, so an unreadable bound is reported twice: for its form, and as one half of a
 * pair of zeros.
 */
export function isZero(given: unknown): boolean {
  const bound = parseBound(given);
  if (bound.kind === 'unreadable') {
    return !(typeof given === 'string' && leadingNumber.test(given) && Number(given) !== 0);
  }
  return bound.kind === 'absent' || bound.value === 0;
}

// Formats of strings in the Kubernetes API. Lengths are tested first, so that no pattern runs over
// a huge string.

/** A DNS label of RFC 1123: `cpu-worker`. */
export const isDnsLabel = (text: string): boolean =>
  text.length <= 63 && /^(?!-)[a-z\d-]*[a-z\d]$/.test(text);

/** A DNS name of RFC 1123: `example.com`. */
const isDnsName = (text: string): boolean =>
  text.length <= 253 && /^[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*$/.test(text);

/** The value of a label or taint; it may be empty. */
export const isLabelValue = (text: string): boolean =>
  text === '' || (text.length <= 63 && /^(?![-_.])[\w.-]*[A-Za-z\d]$/.test(text));

/** The key of a label or taint: `tier` or `example.com/tier`. */
export function isLabelKey(text: string): boolean {
  const slash = text.indexOf('/');
  return (
    slash < text.length - 1 &&
    isLabelValue(text.slice(slash + 1)) &&
    (slash < 0 || isDnsName(text.slice(0, slash)))
  );
}

/** The length in UTF-8, which is what the server's limits count. */
export function byteLength(text: string): number {
  let bytes = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit > 0x7f) bytes += unit > 0x7ff && (unit < 0xd800 || unit > 0xdfff) ? 2 : 1;
  }
  return bytes;
}

/**
 * A kernel parameter: `net.core.somaxconn`, with `*` for any part but the last. Each part is a file
 * name below /proc/sys.
 */
export const isSysctlKey = (text: string): boolean =>
  text.length <= 4086 &&
  text
    .split('.')
    .every(
      (part, index, { length }) =>
        part.length <= 255 &&
        (index < length - 1 ? /^(?:\*|(?![_/])[\w/-]+)$/ : /^[\w/-]*[a-z\d]$/i).test(part),
    );

const registry = /^(?:[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*|\[[a-f\d:]+\])(?::\d+)?\//i;
const repository = /^[a-z\d]+(?:(?:[./]|__?|-+)[a-z\d]+)*$/;

/** A container image without tag or digest: `registry.example.com:5000/team/app`. */
export function isImageName(text: string): boolean {
  if (text.length > 1000) return false;
  const path = text.replace(registry, '');
  return path.length <= 255 && repository.test(path);
}

const base64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/**
 * Whether the first PEM block is a certificate that is as long as it declares. Its fields are not
 * decoded.
 */
export function isPemCertificate(text: string): boolean {
  // The length of a certificate is read from two bytes, so a longer block can't match.
  const block = text.slice(text.search(/^-----BEGIN /m)).slice(0, 200_000);
  const body =
    /^-----BEGIN CERTIFICATE-----[ \t\r]*\n([^-]*)\n-----END CERTIFICATE-----/
      .exec(block)?.[1]
      ?.replace(/\s/g, '') ?? '';
  if (body.length % 4 !== 0 || !/^MI[A-Za-z\d+/]+={0,2}$/.test(body)) return false;
  // The first four bytes: 30 82 and a length of two bytes, or 30 81 and a length of one.
  const head = Math.floor(
    [0, 1, 2, 3, 4, 5].reduce((bits, index) => bits * 64 + base64.indexOf(body.charAt(index)), 0) /
      16,
  );
  const declared = head >> 16 === 0x3082 ? 4 + (head & 0xffff) : 3 + ((head >> 8) & 0xff);
  return declared === Math.floor((body.replaceAll('=', '').length * 3) / 4);
}
