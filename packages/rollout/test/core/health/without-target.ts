import { InPlace } from '../../stories/plain-pools.js';

export const kernel = (kernelVersion: string | undefined) =>
  kernelVersion === undefined ? {} : { status: { nodeInfo: { kernelVersion } } };

/** An InPlacePool whose hosts ask for reboots. */
export class WithoutTarget extends InPlace {
  override snapshot() {
    const snapshot = super.snapshot();
    const { target: _, ...spec } = snapshot.pool.spec;
    const pool = { ...snapshot.pool, spec };
    return { ...snapshot, pool, pools: [pool] };
  }

  /** The host asks for a reboot, and gets it. */
  reboot(name: string, kernelVersion?: string): this {
    this.updated.delete(name);
    this.update(name, kernel(kernelVersion));
    return this;
  }
}
