// Hosts that install each new kernel by themselves, and one InPlacePool without a target that reboots them.
import { type InPlacePool, marks } from '@gardener-inplace/api';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import { runAgents } from '../world/actors.js';
import { clientOf } from '../world/client.js';
import { settle } from '../world/drivers.js';
import type { World } from '../world/world.js';
import { hour } from './calendar.js';

export type Policy = NonNullable<InPlacePool['spec']['policy']>;
export type Plan = ReturnType<typeof planInPlacePool>;

export class Hosts {
  /** By node: since which minute it has been waiting for a reboot. */
  readonly waitingSince = new Map<string, number>();
  private readonly world: World;
  private pool: InPlacePool;
  private client: ReturnType<typeof clientOf>;

  constructor(world: World, policy: Policy) {
    this.world = world;
    this.client = clientOf(world);
    this.pool = { metadata: { name: 'reboot', generation: 1 }, spec: { nodeSelector: {}, upToDate: ['check'], reboot: 'Always', policy } };
  }

  installKernel(name: string): void {
    if (!this.world.isUpdated(name) && !this.waitingSince.has(name)) this.waitingSince.set(name, this.world.minute);
  }

  /** The controller forgets all that is not in the cluster. */
  restartController(): void {
    this.client = clientOf(this.world);
  }

  /** Kubelets, agents and the controller act for one minute. */
  act(): Plan {
    const { world, client } = this;
    for (const name of this.waitingSince.keys()) if (!world.names.includes(name) || world.isUpdated(name)) this.waitingSince.delete(name);
    for (const name of world.names.filter((each) => !world.isDown(each))) this.report(name);
    let plan: Plan | undefined;
    settle(world, () => {
      const { pool } = this;
      runAgents(world);
      plan = planInPlacePool({ ...client.read(), pool, pools: [pool], review: { errors: [], refusals: {} } }, world.time());
      this.pool = { ...pool, status: plan.status };
      return plan.decisions.map(({ writes }) => client.send(writes)).includes(true) || plan.status.record !== pool.status?.record;
    });
    return plan!;
  }

  private report(name: string): void {
    const { world } = this;
    const node = world.node(name);
    const state = this.waitingSince.has(name) ? 'outdated' : 'up-to-date';
    const last = hostReportOf(node);
    if (last?.state === state && last.at > world.time(world.minute - 6 * hour)) return;
    const report = JSON.stringify({ revision: assignmentOf(node, [this.pool]).revision, state, at: world.time() });
    world.store.patch('nodes', name, {
      metadata: { annotations: { [marks.hostReport]: report } },
      status: { nodeInfo: { kernelVersion: `6.12.${world.versionOf(name)}` } },
    });
  }
}
