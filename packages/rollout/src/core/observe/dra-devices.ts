// The devices that DRA drivers publish for a node. A driver may leave a failed device in its slice
// and taint it: https://github.com/kubernetes-sigs/dra-driver-nvidia-gpu/issues/904
import { readAs } from '@gardener-inplace/node-state/internal';
import { own } from '../../objects/helpers.js';
import { factShapes } from '../../objects/shapes.js';
import type { Regression } from '../outcome.js';
import type { Baseline } from '../record/progress.js';

interface Slice {
  readonly spec?: {
    readonly nodeName?: string;
    readonly driver?: string;
    readonly pool?: { readonly name?: string; readonly generation?: number };
    readonly devices?: readonly {
      readonly taints?: readonly { readonly key?: string; readonly effect?: string }[];
    }[];
  };
}

/** The devices of one driver. */
interface Devices {
  readonly all: number;
  readonly untainted: number;
  /** What keeps the others from being allocated, as `key:effect`. */
  readonly taints: readonly string[];
}

type Slices = readonly object[] | undefined;
type MayChange = (name: string) => boolean;

const noDevices: Devices = { all: 0, untainted: 0, taints: [] };

/** The scheduler takes any other effect for `None`. */
const blocksAllocation = (effect: string | undefined): boolean =>
  effect === 'NoSchedule' || effect === 'NoExecute';

/**
 * By driver, in order. While a driver replaces its slices, only the newest of each pool count.
 * Undefined without the slices.
 */
export function draDevices(
  slices: Slices,
  node: string,
  mayChange: MayChange,
): ReadonlyMap<string, Devices> | undefined {
  const here = slices?.filter((slice: Slice | null) => slice?.spec?.nodeName === node);
  const specs =
    here &&
    readAs<Slice[]>(here, factShapes.resourceSlices).value?.flatMap(({ spec }) => spec ?? []);
  if (specs === undefined) return undefined;
  const byDriver = new Map<string, Devices>();
  for (const { driver = '', pool: { name, generation = 0 } = {}, devices = [] } of specs) {
    if (
      specs.some(
        (other) =>
          other.driver === driver &&
          other.pool?.name === name &&
          (other.pool?.generation ?? 0) > generation,
      )
    ) {
      continue;
    }
    const blocking = devices.map(({ taints = [] }) =>
      taints.filter(({ key = '', effect }) => blocksAllocation(effect) && !mayChange(key)),
    );
    const { all, untainted, taints } = byDriver.get(driver) ?? noDevices;
    byDriver.set(driver, {
      all: all + devices.length,
      untainted: untainted + blocking.filter((each) => each.length === 0).length,
      taints: [...taints, ...blocking.flat().map(({ key = '', effect }) => `${key}:${effect}`)],
    });
  }
  return new Map([...byDriver].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The drivers that offer fewer devices than in the baseline. */
export function lostDevices(
  before: NonNullable<Baseline['node']>,
  slices: Slices,
  node: string,
  mayChange: MayChange,
): readonly Regression[] {
  const now = before.drivers && draDevices(slices, node, mayChange);
  if (now === undefined) return [];
  return Object.entries(before.drivers ?? {}).flatMap(([driver, allBefore]) => {
    const { all, untainted, taints } = now.get(driver) ?? noDevices;
    const untaintedBefore = own(before.untainted, driver);
    // The baseline of an earlier release does not tell whether a taint is new.
    const from = untaintedBefore === undefined ? allBefore : untaintedBefore;
    const to = untaintedBefore === undefined ? all : untainted;
    if (to >= from || mayChange(driver)) return [];
    const [taint] = to < all ? taints.toSorted() : [];
    const tainted = taint === undefined ? '' : ` (${all - to} tainted, such as with ${taint})`;
    const subject =
      taint === undefined || all < allBefore ? driver : taint.slice(0, taint.lastIndexOf(':'));
    return {
      subject,
      text: `the devices of DRA driver ${driver} fell from ${from} to ${to}${tainted}`,
    };
  });
}
