// The kinds of pool in stories about a stop: the usual ones, one that cannot see its version, and
// two that share their nodes.
import { type Driver, kinds, type Pool } from '../world/drivers.js';
import { InPlacePools, mostUrgent, type Plan, rebootPool } from '../world/in-place-pools.js';
import type { World } from '../world/world.js';

const withoutTarget = 'InPlacePool without a target';
export const twoPools = 'two InPlacePools';

export interface StopPool extends Pool {
  /**
   * From now on, outdated hosts ask the second pool for a reboot too. That reboot brings the same
   * version.
   */
  readonly askSecondPool?: () => void;
}

/** Of two pools, the first has a target. */
const inPlacePools =
  (...names: readonly [string] | readonly [string, string]): Driver<StopPool> =>
  (world, maxUnavailable, policy) => {
    const [first, second] = names;
    const asked = new Set([first]);
    const specs = names.map((name) => rebootPool(name, { ...policy, maxUnavailable }));
    const pools = new InPlacePools(
      world,
      specs,
      (pool, node) => asked.has(pool) && !world.isUpdated(node),
    );
    let plans: readonly Plan[] = [];
    return {
      act() {
        if (second !== undefined) {
          pools.patch(first, {
            metadata: { generation: world.target },
            spec: { target: `v${world.target}` },
          });
        }
        plans = pools.act();
        return plans.every(({ isComplete }) => isComplete);
      },
      status: () => mostUrgent(plans),
      setPaused: (paused) => pools.patch(first, { spec: { paused } }),
      setAside: (name, decision) => pools.setAside(name, decision),
      ...(second !== undefined && {
        askSecondPool: () => {
          asked.add(second);
        },
      }),
    };
  };

export const stopKinds: Readonly<Record<string, Driver<StopPool>>> = {
  ...kinds,
  [withoutTarget]: inPlacePools('reboot'),
  [twoPools]: inPlacePools('packages', 'reboot'),
};

/**
 * A conductor sees a new version when a node that it has updated needs an update again, even if
 * that node is set aside.
 */
export const seesVersion = (world: World, kind: string): boolean =>
  kind === 'conductor' ? world.names.some(world.wasUpdatedByPool) : kind !== withoutTarget;
