import { compareQuantities, parseDuration, timeOf } from '@gardener-inplace/api';
import { isMembers } from './input.js';

/** Members that hold quantities: equal by amount, so `1Gi` is `1024Mi`. */
const quantityMaps = new Set([
  'kubeReserved',
  'systemReserved',
  'evictionMinimumReclaim',
  'capacity',
  'virtualCapacity',
]);
/** Durations: equal by length, so `1h` is `60m`. */
const durations = new Set([
  'machineDrainTimeout',
  'machineHealthTimeout',
  'machineCreationTimeout',
  'machinePreserveTimeout',
  'inPlaceUpdateTimeout',
  'scaleDownUnneededTime',
  'scaleDownUnreadyTime',
  'maxNodeProvisionTime',
  'evictionPressureTransitionPeriod',
  'rotationPeriod',
  'imageMinimumGCAge',
  'imageMaximumGCAge',
  'streamingConnectionIdleTimeout',
]);
const durationMaps = new Set(['evictionSoftGracePeriod']);
/** Maps, as opposed to sections: an empty map equals an absent one. */
const maps = new Set([
  'labels',
  'annotations',
  'sysctls',
  'featureGates',
  'capacity',
  'virtualCapacity',
]);
/** Fields that have a zero value instead of being unset, some only within one section. */
const defaults: Readonly<Record<string, unknown>> = {
  minimum: 0,
  maximum: 0,
  size: '',
  'machine.type': '',
  'image.name': '',
  'image.version': '',
  'cri.name': '',
  'taints[].value': '',
  'systemComponents.allow': false,
  'nodeLocalDNS.enabled': false,
};
/** The content of these fields belongs to extensions and is compared literally. */
const opaque = new Set([
  'providerConfig',
  'infrastructureConfig',
  'controlPlaneConfig',
  'infrastructureProviderStatus',
]);

interface Pair {
  readonly left: unknown;
  readonly right: unknown;
  /**
   * Names of the enclosing field and its parent. Empty inside lists (except taints) and in an
   * extension's content.
   */
  readonly name: string;
  readonly parent: string;
  readonly isOpaque: boolean;
}

/**
 * An extension may distinguish an empty list or `null` from an absent field. Only the section as a
 * whole is normalized.
 */
const isEmpty = (value: unknown, { name, isOpaque }: Pair): boolean =>
  value === undefined ||
  (value === null && (!isOpaque || opaque.has(name))) ||
  (!isOpaque &&
    ((Array.isArray(value) && value.length === 0) ||
      (maps.has(name) && isMembers(value) && Object.keys(value).length === 0)));

const sameQuantity = (left: unknown, right: unknown): boolean => {
  const order = compareQuantities(left as string, right as string);
  return order.ok && order.value === 0;
};

const sameDuration = (left: unknown, right: unknown): boolean => {
  const one = parseDuration(left as string);
  const other = parseDuration(right as string);
  return one.ok && other.ok && one.value === other.value;
};

/**
 * A Date has lost its spelling, so it equals every spelling of its time. Two strings do so only in
 * a member that holds a time.
 */
const sameTime = ({ left, right, name, parent, isOpaque }: Pair): boolean => {
  const holdsTime =
    !isOpaque && !maps.has(parent) && /(Time|Timestamp|Date|^timeAdded)$/.test(name);
  if (typeof left === 'string' && typeof right === 'string' && !holdsTime) return false;
  return timeOf(left) !== undefined && timeOf(left) === timeOf(right);
};

const defaultOf = ({ name, parent }: Pair): unknown =>
  [name, `${parent}.${name}`]
    .filter((key) => Object.hasOwn(defaults, key))
    .map((key) => defaults[key])[0];

const sameScalar = (pair: Pair): boolean => {
  const { left, right, name, parent, isOpaque } = pair;
  if (sameTime(pair)) return true;
  if (isOpaque) return false;
  const fallback = defaultOf(pair);
  const one = left ?? fallback;
  const other = right ?? fallback;
  if (Object.is(one, other)) return true;
  if (quantityMaps.has(parent) || (name === 'containerLogMaxSize' && !maps.has(parent))) {
    return sameQuantity(one, other);
  }
  return (durations.has(name) || durationMaps.has(parent)) && sameDuration(one, other);
};

const memberOf = (value: object, name: string): unknown =>
  Object.hasOwn(value, name) ? (value as Record<string, unknown>)[name] : undefined;

/** The pairs below two values; undefined when the two differ already. */
const below = (pair: Pair): readonly Pair[] | undefined => {
  const { left, right, name, isOpaque } = pair;
  if (Object.is(left, right) || (isEmpty(left, pair) && isEmpty(right, pair))) return [];
  if (Array.isArray(left) && Array.isArray(right)) {
    if (left.length !== right.length) return undefined;
    return left.map((entry, index) => ({
      left: entry,
      right: right[index],
      name: name === 'taints' ? 'taints[]' : '',
      parent: name,
      isOpaque,
    }));
  }
  if (isMembers(left) && isMembers(right)) {
    const names = new Set([...Object.keys(left), ...Object.keys(right)]);
    return [...names].map((field) => ({
      left: memberOf(left, field),
      right: memberOf(right, field),
      name: field,
      parent: name,
      isOpaque: isOpaque || opaque.has(field),
    }));
  }
  return sameScalar(pair) ? [] : undefined;
};

/** Maximum number of values to visit, because objects may be cyclic. */
const most = 500;

/** Whether two values are literally equal. Also false if they are too large to compare quickly. */
const isSame = (left: unknown, right: unknown, looked: { count: number }): boolean => {
  if (Object.is(left, right)) return true;
  if (!((isMembers(left) && isMembers(right)) || (Array.isArray(left) && Array.isArray(right)))) {
    return false;
  }
  looked.count += 1;
  if (looked.count > most) return false;
  const names = Object.keys(left);
  return (
    names.length === Object.keys(right).length &&
    names.every(
      (name) =>
        Object.hasOwn(right, name) && isSame(memberOf(left, name), memberOf(right, name), looked),
    )
  );
};

/**
 * Compares two values as the Kubernetes API does. Absent and empty lists or maps are equal, but an
 * absent section differs from an empty one. Quantities, times and durations are compared by value,
 * and provider configuration literally. Handles cyclic and deeply nested input.
 *
 * ```ts
 * semanticallyEqual(
 *   { kubeReserved: { memory: '1Gi' }, zones: [] },
 *   { kubeReserved: { memory: '1024Mi' } },
 * );
 * // true
 * semanticallyEqual({ kubernetes: {} }, {}); // false
 * ```
 * @source equality.Semantic.DeepEqual of apimachinery, on Gardener's types
 */
export function semanticallyEqual(left: unknown, right: unknown): boolean {
  // Fast path: most values have not changed at all.
  if (isSame(left, right, { count: 0 })) return true;
  const pending: Pair[] = [{ left, right, name: '', parent: '', isOpaque: false }];
  // Equality depends on the field, and a YAML anchor can put one object in several fields.
  const compared = new Map<string, Map<unknown, Set<unknown>>>();
  for (let pair = pending.pop(); pair; pair = pending.pop()) {
    if (isMembers(pair.left) || Array.isArray(pair.left)) {
      const place = pair.isOpaque ? 'opaque' : `at ${pair.name}`;
      const known = compared.get(place) ?? new Map<unknown, Set<unknown>>();
      const partners = known.get(pair.left) ?? new Set();
      if (partners.has(pair.right)) continue;
      compared.set(place, known.set(pair.left, partners.add(pair.right)));
    }
    const next = below(pair);
    if (!next) return false;
    for (const childPair of next) pending.push(childPair);
  }
  return true;
}
