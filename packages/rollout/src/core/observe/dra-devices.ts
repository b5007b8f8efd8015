// Counts the devices that drivers of Dynamic Resource Allocation (DRA) publish for a node. Taints
// matter, because a driver may leave a failed device in its ResourceSlice and only taint it:
// https://github.com/kubernetes-sigs/dra-driver-nvidia-gpu/issues/904
// Only the taints in a ResourceSlice count. DeviceTaintRules are not read.
import { readAs } from '@gardener-inplace/node-state/internal';
import { own } from '../../objects/helpers.js';
import { factShapes } from '../../objects/shapes.js';
import type { Regression } from '../outcome.js';
import type { Baseline } from '../record/track.js';

interface ResourceSlice {
  readonly spec?: SliceSpec;
}

interface SliceSpec {
  readonly nodeName?: string;
  readonly driver?: string;
  readonly pool?: { readonly name?: string; readonly generation?: number };
  readonly devices?: readonly Device[];
}

interface Device {
  readonly taints?: readonly { readonly key?: string; readonly effect?: string }[];
}

/** The devices that one driver has on a node. */
interface DeviceCount {
  readonly all: number;
  readonly untainted: number;
  /** The taints that keep the other devices from being allocated, as `key:effect`. */
  readonly taints: readonly string[];
}

/** The cluster's ResourceSlices, not yet validated. Undefined if they were not read. */
type Slices = readonly object[] | undefined;
type MayChange = (name: string) => boolean;

const noDevices: DeviceCount = { all: 0, untainted: 0, taints: [] };

/** Returns a regression for each driver that offers fewer devices than in the baseline. */
export function compareDraDevices(
  before: NonNullable<Baseline['node']>,
  slices: Slices,
  nodeName: string,
  mayChange: MayChange,
): readonly Regression[] {
  if (before.drivers === undefined) return [];
  const counts = countDraDevices(slices, nodeName, mayChange);
  if (counts === undefined) return [];

  const regressions: Regression[] = [];
  for (const [driver, all] of Object.entries(before.drivers)) {
    const countBefore = { all, untainted: own(before.untainted, driver) };
    const loss = findLoss(driver, countBefore, counts.get(driver) ?? noDevices);
    if (loss !== undefined && !mayChange(driver)) regressions.push(loss);
  }
  return regressions;
}

function findLoss(
  driver: string,
  before: { readonly all: number; readonly untainted: number | undefined },
  now: DeviceCount,
): Regression | undefined {
  // A baseline without `untainted` does not show whether a taint is new. Tainted devices then
  // count as usable.
  const usableBefore = before.untainted ?? before.all;
  const usableNow = before.untainted === undefined ? now.all : now.untainted;
  if (usableNow >= usableBefore) return undefined;

  const text = `the devices of DRA driver ${driver} fell from ${usableBefore} to ${usableNow}`;
  const taintedCount = now.all - usableNow;
  const [taint] = now.taints.toSorted();
  if (taintedCount === 0 || taint === undefined) return { subject: driver, text };

  // The subject is the name that a user would list under `mayChange`. The taint's key is enough
  // only if no device has disappeared as well.
  const taintKey = taint.slice(0, taint.lastIndexOf(':'));
  return {
    subject: now.all < before.all ? driver : taintKey,
    text: `${text} (${taintedCount} tainted, such as with ${taint})`,
  };
}

/**
 * Returns the node's devices by driver, sorted by the driver's name. Undefined if the slices were
 * not read.
 */
export function countDraDevices(
  slices: Slices,
  nodeName: string,
  mayChange: MayChange,
): ReadonlyMap<string, DeviceCount> | undefined {
  const specs = readSliceSpecs(slices, nodeName);
  if (specs === undefined) return undefined;

  const counts = new Map<string, DeviceCount>();
  for (const { driver = '', devices = [] } of specs.filter((spec) => !isOutdated(spec, specs))) {
    const taintsByDevice = devices.map((device) => blockingTaints(device, mayChange));
    const untainted = taintsByDevice.filter((taints) => taints.length === 0);

    const sum = counts.get(driver) ?? noDevices;
    counts.set(driver, {
      all: sum.all + devices.length,
      untainted: sum.untainted + untainted.length,
      taints: [...sum.taints, ...taintsByDevice.flat()],
    });
  }
  return new Map([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns the specs of the node's slices, without the parts that are malformed. */
function readSliceSpecs(slices: Slices, nodeName: string): readonly SliceSpec[] | undefined {
  const onNode = slices?.filter(
    (slice: ResourceSlice | null) => slice?.spec?.nodeName === nodeName,
  );
  if (onNode === undefined) return undefined;

  const valid = readAs<ResourceSlice[]>(onNode, factShapes.resourceSlices).value;
  return valid?.map(({ spec }) => spec).filter((spec) => spec !== undefined);
}

/** While a driver replaces its slices, only the newest generation of each resource pool counts. */
function isOutdated({ driver = '', pool = {} }: SliceSpec, specs: readonly SliceSpec[]): boolean {
  const { name, generation = 0 } = pool;
  return specs.some((other) => {
    const isSamePool = other.driver === driver && other.pool?.name === name;
    return isSamePool && (other.pool?.generation ?? 0) > generation;
  });
}

/**
 * Returns the taints that keep a device from being allocated, as `key:effect`. The scheduler treats
 * every other effect like `None`.
 */
function blockingTaints({ taints = [] }: Device, mayChange: MayChange): readonly string[] {
  return taints
    .filter(({ effect }) => effect === 'NoSchedule' || effect === 'NoExecute')
    .filter(({ key = '' }) => !mayChange(key))
    .map(({ key = '', effect }) => `${key}:${effect}`);
}
