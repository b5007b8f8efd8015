// InPlacePools that select every node, and the agents that report to them.
import { type InPlacePool, marks } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { assignmentOf, hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import {
  type PoolStatus,
  type SetAside,
  setAsideWrite,
  type Write,
} from '@gardener-inplace/rollout';
import { planInPlacePool } from '@gardener-inplace/rollout/nodes';
import { reportKernel, runAgents } from './actors.js';
import { hour } from './calendar.js';
import { clientOf } from './client.js';
import { decide, settle, withStatus } from './drivers.js';
import type { World } from './world.js';

export type Policy = NonNullable<InPlacePool['spec']['policy']>;
export type Plan = ReturnType<typeof planInPlacePool>;
/** Whether a host tells a pool that it is outdated. */
type Asks = (pool: string, node: string) => boolean;

/** The first level of the agent's protocol at which a node obeys several pools. */
const sharingLevel = 3;

export const rebootPool = (name: string, policy: Policy): InPlacePool => ({
  metadata: { name, generation: 1 },
  spec: { nodeSelector: {}, upToDate: ['check'], reboot: 'Always', policy },
});

/**
 * The status that a user would read first: that of a pool which an application has stopped, or
 * else of one that is not done.
 */
export function mostUrgent(plans: readonly Plan[]): PoolStatus {
  const statuses = plans.map(({ poolStatus }) => poolStatus);
  const stopped = statuses.find(({ needsPerson }) => needsPerson?.action?.workload !== undefined);
  return stopped ?? statuses.find(({ state }) => state !== 'done') ?? statuses[0]!;
}

export class InPlacePools {
  /** All pools plan before the first one writes, as with two leaders or a cache that lags. */
  arePlansConcurrent = false;
  private readonly world: World;
  private readonly pools: Map<string, InPlacePool>;
  private readonly asks: Asks;
  private client: ReturnType<typeof clientOf>;

  constructor(world: World, pools: readonly InPlacePool[], asks: Asks) {
    this.world = world;
    this.pools = new Map(pools.map((pool) => [pool.metadata!.name!, pool]));
    this.asks = asks;
    this.client = clientOf(world);
  }

  /** The controller forgets all that is not in the cluster. */
  restartController(): void {
    this.client = clientOf(this.world);
  }

  patch(pool: string, body: object): void {
    this.pools.set(pool, mergePatch(this.pools.get(pool), body) as InPlacePool);
  }

  /** Applies to all pools, as the plugin's command does. Returns the code of the first refusal. */
  setAside(name: string, decision: SetAside | undefined): string | undefined {
    const refusals = [...this.pools.keys()].map((pool) =>
      decide(
        () => setAsideWrite(this.snapshotOf(pool), name, decision, { now: this.world.time() }),
        (writes: readonly Write[]) => {
          for (const write of writes) {
            if ('body' in write) this.patch(pool, write.body);
          }
        },
      ),
    );
    return refusals.find(Boolean);
  }

  /** Agents and the controller act for one minute. Returns the last plan of each pool. */
  act(): readonly Plan[] {
    const { world } = this;
    const names = [...this.pools.keys()];
    const plans = new Map<string, Plan>();
    for (const node of world.names.filter((each) => !world.isDown(each))) {
      reportKernel(world, node);
      for (const pool of names) this.report(pool, node);
    }
    settle(world, () => {
      runAgents(world);
      const earlyPlans = this.arePlansConcurrent ? names.map((pool) => this.plan(pool)) : [];
      const haveWritten = names.map((pool, index) => {
        const plan = earlyPlans[index] ?? this.plan(pool);
        plans.set(pool, plan);
        return this.carryOut(pool, plan);
      });
      return haveWritten.includes(true);
    });
    return [...plans.values()];
  }

  private snapshotOf(pool: string) {
    return {
      ...this.client.read(),
      pool: this.pools.get(pool)!,
      pools: [...this.pools.values()],
      review: { errors: [], refusals: {} },
    };
  }

  private plan(pool: string): Plan {
    return planInPlacePool(this.snapshotOf(pool), this.world.time());
  }

  /** Returns whether anything was written. */
  private carryOut(name: string, plan: Plan): boolean {
    const pool = this.pools.get(name)!;
    this.pools.set(name, withStatus(this.world, pool, plan.status));
    return (
      plan.decisions.map(({ writes }) => this.client.send(writes)).includes(true) ||
      plan.status.record !== pool.status?.record
    );
  }

  /** An agent reports each change, and otherwise every six hours. */
  private report(pool: string, name: string): void {
    const { world } = this;
    const isShared = this.pools.size > 1;
    const { node, keyOf } = poolView(world.node(name), pool, isShared);
    const { revision } = assignmentOf(node, [this.pools.get(pool)!]);
    const state = this.asks(pool, name) ? 'outdated' : 'up-to-date';
    const last = hostReportOf(node);
    const isUnchanged = last?.state === state && last.revision === revision;
    if (isUnchanged && last.at > world.time(world.minute - 6 * hour)) return;
    const report = JSON.stringify({
      revision,
      state,
      at: world.time(),
      ...(isShared && { agentLevel: sharingLevel }),
    });
    world.store.patch('nodes', name, {
      metadata: { annotations: { [keyOf(marks.hostReport)]: report } },
    });
  }
}
