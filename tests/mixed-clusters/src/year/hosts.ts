// Hosts that install each new kernel by themselves, and an InPlacePool without a target that
// reboots them.
import { InPlacePools, type Plan, type Policy, rebootPool } from '../world/in-place-pools.js';
import type { World } from '../world/world.js';

export class Hosts {
  /** By node: since which minute it has been waiting for a reboot. */
  readonly waitingSince = new Map<string, number>();
  /** Hosts that ask the second pool too, until their next reboot. */
  readonly waitingForSecondPool = new Set<string>();
  readonly pools: InPlacePools;
  private readonly world: World;

  constructor(world: World, policy: Policy, hasSecondPool: boolean) {
    const specs = [
      rebootPool('reboot', policy),
      ...(hasSecondPool ? [rebootPool('firmware', {})] : []),
    ];
    const asks = (pool: string, name: string): boolean =>
      (pool === 'reboot' ? this.waitingSince : this.waitingForSecondPool).has(name);
    this.world = world;
    this.pools = new InPlacePools(world, specs, asks);
  }

  installKernel(name: string): void {
    if (!this.world.isUpdated(name) && !this.waitingSince.has(name)) {
      this.waitingSince.set(name, this.world.minute);
    }
  }

  /** Kubelets, agents and the controller act for one minute. */
  act(): readonly Plan[] {
    const { world } = this;
    for (const name of this.waitingSince.keys()) {
      if (world.names.includes(name) && !world.isUpdated(name)) continue;
      this.waitingSince.delete(name);
      this.waitingForSecondPool.delete(name);
    }
    return this.pools.act();
  }
}
