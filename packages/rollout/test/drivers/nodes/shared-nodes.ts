import { type InPlacePoolSpec, marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode } from '@gardener-inplace/node-state';
import { assignmentOf, poolView } from '@gardener-inplace/node-state/agent';
import { Cluster, label } from './in-place-pools.js';

export type Spec = Partial<InPlacePoolSpec> & { readonly nodes?: string };

/**
 * Pools over the same nodes, with agents that obey several. `needs` holds `POOL/NODE` for each
 * update that is due.
 */
export class Shared extends Cluster {
  readonly needs = new Set<string>();
  readonly done: string[] = [];

  constructor(nodes: string, specs: Readonly<Record<string, Spec>>) {
    super(nodes);
    this.pools.clear();
    for (const [pool, { nodes: members = nodes, ...spec }] of Object.entries(specs)) {
      for (const name of members.split('')) {
        this.patch(name, label(pool, 'true')).needs.add(`${pool}/${name}`);
      }
      this.apply({ nodeSelector: { matchLabels: { [pool]: 'true' } }, ...spec }, pool);
    }
    // The first pool marks the candidates, and so is the first to start one.
    const [first = ''] = this.pools.keys();
    this.answer().carryOut(first, this.plan(first)).carryOut(first, this.plan(first));
  }

  answer(): this {
    for (const node of this.all()) {
      const { obeyed = [] } = assignmentOf(node, [...this.pools.values()]);
      const notes = obeyed.map((pool) => {
        const state = this.needs.has(`${nameOf(pool)}/${nameOf(node)}`) ? 'outdated' : 'up-to-date';
        const report = {
          revision: assignmentOf(node, [pool]).revision,
          state,
          at: this.now(),
          agentLevel: 3,
        };
        return [
          poolView(node, nameOf(pool), obeyed.length > 1).keyOf(marks.hostReport),
          JSON.stringify(report),
        ];
      });
      this.patch(nameOf(node), { metadata: { annotations: Object.fromEntries(notes) } });
    }
    return this;
  }

  claimOn = (name: string): string | undefined =>
    decodeNode(this.node(name)).marks.claim?.target.split(':')[1];

  /** The agent finishes its update in a minute. */
  run(name: string, patch: object = {}): this {
    const job = `${this.claimOn(name)}/${name}`;
    this.event(name, 'attempt-started').minute += 1;
    this.done.push(job);
    this.needs.delete(job);
    return this.patch(name, patch).answer().event(name, 'update-succeeded');
  }

  /**
   * Updates one node after the other until nothing is left. Returns the highest number of nodes
   * that were unavailable at once.
   */
  roll(most = 40): number {
    let mostUnavailable = 0;
    for (let idle = 0; idle < 3 && this.done.length < most;) {
      const [next] = this.settle().inPhase('Ready');
      mostUnavailable = Math.max(mostUnavailable, this.away().length);
      if (next === undefined) {
        this.settle(6);
        idle += 1;
      } else {
        this.run(next);
        idle = 0;
      }
    }
    return mostUnavailable;
  }

  states = (): readonly string[] => [...this.pools.keys()].map((pool) => this.conditions(pool));

  detail = (node: string, pool: string) =>
    this.plan(pool).nodes.find((each) => each.node === node)?.detail;
}
