// Compares two Kubernetes objects by meaning, not by spelling. Gardener gets that from its Go
// types. Plain data has no types, so the tables here say by a field's name how to compare it.
import { compareQuantities, parseDuration } from '@gardener-inplace/api';
import { timeOf } from '@gardener-inplace/api/internal';
import { isMembers } from './input.js';

/** Fields that hold a quantity. Quantities are equal by amount, so `1Gi` equals `1024Mi`. */
const quantityFields = new Set(['containerLogMaxSize']);
/** Fields whose values are all quantities. */
const quantityMaps = new Set([
  'kubeReserved',
  'systemReserved',
  'evictionMinimumReclaim',
  'capacity',
  'virtualCapacity',
]);
/** Fields that hold a duration. Durations are equal by length, so `1h` equals `60m`. */
const durationFields = new Set([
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
/** Fields whose values are all durations. */
const durationMaps = new Set(['evictionSoftGracePeriod']);
/** The names of fields that hold a time, which is equal to any other spelling of that time. */
const timeFieldPattern = /(Time|Timestamp|Date|^timeAdded)$/;
/** Fields that are maps in Go. An empty map equals an absent one, unlike an empty struct. */
const mapFields = new Set([
  'labels',
  'annotations',
  'sysctls',
  'featureGates',
  'capacity',
  'virtualCapacity',
]);
/**
 * Fields that are not pointers in Gardener's internal Go types, so that an absent one equals its
 * zero value. A key is either `name` or `parent.name`.
 */
const zeroValues: Readonly<Record<string, unknown>> = {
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
const extensionFields = new Set([
  'providerConfig',
  'infrastructureConfig',
  'controlPlaneConfig',
  'infrastructureProviderStatus',
]);

/** The fast path gives up after this many objects and lists, because the input may be cyclic. */
const fastPathLimit = 500;

/** Two values to compare, and the field in which they were found. */
interface Pair {
  readonly left: unknown;
  readonly right: unknown;
  /** The name of the field. Empty for the root and for list entries, except `taints[]`. */
  readonly name: string;
  /** The name of the enclosing field. */
  readonly parent: string;
  /** Whether the field is one of the `extensionFields` or lies inside one. */
  readonly isInExtension: boolean;
}

/** The pairs that have been visited: by field, then by left value, the set of right values. */
type Visits = Map<string, Map<unknown, Set<unknown>>>;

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
  if (isLiterallyEqual(left, right, { remaining: fastPathLimit })) return true;
  return areEqualAtEveryDepth({ left, right, name: '', parent: '', isInExtension: false });
}

/** Whether two values are literally equal. Also false once the budget of objects is used up. */
function isLiterallyEqual(left: unknown, right: unknown, budget: { remaining: number }): boolean {
  if (Object.is(left, right)) return true;
  const areObjects = isMembers(left) && isMembers(right);
  const areLists = Array.isArray(left) && Array.isArray(right);
  if (!areObjects && !areLists) return false;

  budget.remaining -= 1;
  if (budget.remaining < 0) return false;

  const names = Object.keys(left);
  if (names.length !== Object.keys(right).length) return false;
  return names.every(
    (name) =>
      Object.hasOwn(right, name) &&
      isLiterallyEqual(ownField(left, name), ownField(right, name), budget),
  );
}

/** Walks both values with an explicit stack, because deep input would overflow the call stack. */
function areEqualAtEveryDepth(root: Pair): boolean {
  const pending = [root];
  const visits: Visits = new Map();

  for (let pair = pending.pop(); pair; pair = pending.pop()) {
    const { left, right } = pair;
    if (recordVisit(visits, pair) === 'repeated') continue;
    if (Object.is(left, right)) continue;
    if (countsAsAbsent(left, pair) && countsAsAbsent(right, pair)) continue;

    if (Array.isArray(left) && Array.isArray(right)) {
      if (left.length !== right.length) return false;
      for (const entry of pairEntries(left, right, pair)) pending.push(entry);
    } else if (isMembers(left) && isMembers(right)) {
      for (const field of pairFields(left, right, pair)) pending.push(field);
    } else if (!areScalarsEqual(pair)) {
      return false;
    }
  }
  return true;
}

/** Records the visit of an object or list, so that the walk ends on cyclic input. */
function recordVisit(visits: Visits, pair: Pair): 'first' | 'repeated' {
  const { left, right } = pair;
  if (!isMembers(left) && !Array.isArray(left)) return 'first';

  // Equality depends on the field, and a YAML anchor can put one object in several fields.
  const field = pair.isInExtension ? 'extension' : `at ${pair.name}`;
  const visitsOfField = visits.get(field) ?? new Map<unknown, Set<unknown>>();
  const rightValues = visitsOfField.get(left) ?? new Set();
  if (rightValues.has(right)) return 'repeated';

  rightValues.add(right);
  visitsOfField.set(left, rightValues);
  visits.set(field, visitsOfField);
  return 'first';
}

function pairEntries(left: readonly unknown[], right: readonly unknown[], list: Pair): Pair[] {
  // Taints are the only list entries that `zeroValues` refers to, so only they need a name.
  const name = list.name === 'taints' ? 'taints[]' : '';
  return left.map((entry, index) => ({
    left: entry,
    right: right[index],
    name,
    parent: list.name,
    isInExtension: list.isInExtension,
  }));
}

function pairFields(left: object, right: object, parent: Pair): Pair[] {
  const names = new Set([...Object.keys(left), ...Object.keys(right)]);
  return [...names].map((name) => ({
    left: ownField(left, name),
    right: ownField(right, name),
    name,
    parent: parent.name,
    isInExtension: parent.isInExtension || extensionFields.has(name),
  }));
}

const ownField = (value: object, name: string): unknown =>
  Object.hasOwn(value, name) ? (value as Record<string, unknown>)[name] : undefined;

function countsAsAbsent(value: unknown, { name, isInExtension }: Pair): boolean {
  if (value === undefined) return true;
  // An extension may distinguish an empty list or `null` from an absent field. So `null` counts as
  // absent only where it replaces the extension's whole section.
  if (isInExtension) return value === null && extensionFields.has(name);
  if (value === null) return true;
  if (Array.isArray(value)) return value.length === 0;
  return mapFields.has(name) && isMembers(value) && Object.keys(value).length === 0;
}

function areScalarsEqual(pair: Pair): boolean {
  if (areEqualTimes(pair)) return true;
  if (pair.isInExtension) return false;

  const zeroValue = findZeroValue(pair);
  const left = pair.left ?? zeroValue;
  const right = pair.right ?? zeroValue;
  if (Object.is(left, right)) return true;
  if (holdsQuantity(pair)) return areEqualQuantities(left, right);
  return holdsDuration(pair) && areEqualDurations(left, right);
}

function findZeroValue({ name, parent }: Pair): unknown {
  return ownField(zeroValues, name) ?? ownField(zeroValues, `${parent}.${name}`);
}

// The user chooses the keys of a map, so a label named `startTime` does not hold a time.
const holdsTime = ({ name, parent, isInExtension }: Pair): boolean =>
  !isInExtension && !mapFields.has(parent) && timeFieldPattern.test(name);

const holdsQuantity = ({ name, parent }: Pair): boolean =>
  quantityMaps.has(parent) || (quantityFields.has(name) && !mapFields.has(parent));

const holdsDuration = ({ name, parent }: Pair): boolean =>
  durationMaps.has(parent) || durationFields.has(name);

/**
 * Whether both values are the same time. Two strings are compared as times only in a field that
 * holds a time. A Date is compared as a time in any field, because it has lost its spelling.
 */
function areEqualTimes(pair: Pair): boolean {
  const { left, right } = pair;
  if (typeof left === 'string' && typeof right === 'string' && !holdsTime(pair)) return false;
  return timeOf(left) !== undefined && timeOf(left) === timeOf(right);
}

function areEqualQuantities(left: unknown, right: unknown): boolean {
  const order = compareQuantities(left as string, right as string);
  return order.ok && order.value === 0;
}

function areEqualDurations(left: unknown, right: unknown): boolean {
  const leftDuration = parseDuration(left as string);
  const rightDuration = parseDuration(right as string);
  return leftDuration.ok && rightDuration.ok && leftDuration.value === rightDuration.value;
}
