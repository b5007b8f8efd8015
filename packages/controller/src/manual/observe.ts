import type { EventRecorder, Occurrence } from '@gardener-inplace/kube-runtime';
import {
  conductorLease,
  type ConductorNode,
  type ConductorPlan,
  type ConductorWrite,
  nodePools,
  type Phase,
  readConductorRecord,
} from '@gardener-inplace/state-machine';
import type { PoolMetrics } from '../loop/pool-metrics.js';
import type { Planned } from './driver.js';

/** Turns a conductor's plans into Events and metrics. */
export interface Observer {
  written(write: ConductorWrite, planned: Planned): void;
  applied(planned: Planned): void;
}

/** Reasons that the controller has too mean the same here. */
const wordings = {
  RolloutStarted: { type: 'Normal', action: 'Updating' },
  NodesSelected: { type: 'Normal', action: 'Selecting' },
  NodeReleased: { type: 'Normal', action: 'Releasing' },
  UpdateFailed: { type: 'Warning', action: 'Updating' },
  RolloutStopped: { type: 'Warning', action: 'Updating' },
  RolloutCompleted: { type: 'Normal', action: 'Updating' },
} as const;

const isOver = (state: ConductorPlan['state']): boolean => state === 'done' || state === 'held';

export function createObserver(pool: string, recorder: EventRecorder | undefined, metrics: PoolMetrics | undefined): Observer {
  const record = (reason: keyof typeof wordings, regarding: Occurrence['regarding'], note: string): void =>
    recorder?.record({ ...wordings[reason], reason, regarding, note });
  const leaseOf = ({ snapshot }: Planned): Occurrence['regarding'] => ({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: snapshot.lease?.metadata ?? conductorLease(pool),
  });
  let before: ConductorPlan['state'] | undefined;
  let nodesBefore = new Map<string, ConductorNode['state']>();

  return {
    written({ purpose, object: { name } }, planned) {
      const { snapshot, plan } = planned;
      if (purpose === 'select') record('NodesSelected', nodeOf(name, planned), `selected for the update of pool ${pool}`);
      if (purpose !== 'record') return;
      const stored = readConductorRecord(snapshot.lease);
      if (stored.ok && stored.value?.startedAt !== plan.record?.startedAt)
        record('RolloutStarted', leaseOf(planned), `the update of pool ${pool} has started`);
    },
    applied(planned) {
      const { state, blocker, nodes } = planned.plan;
      for (const node of nodes) {
        const was = nodesBefore.get(node.name);
        if (node.state === was) continue;
        if (node.state === 'failed') record('UpdateFailed', nodeOf(node.name, planned), node.detail ?? 'the update failed');
        if (node.state === 'done' && was !== undefined && was !== 'waiting')
          record('NodeReleased', nodeOf(node.name, planned), 'the node is back in service');
      }
      if (state === 'stopped' && before !== state) record('RolloutStopped', leaseOf(planned), `${blocker?.code}: ${blocker?.detail}`);
      if (isOver(state) && before !== undefined && !isOver(before))
        record('RolloutCompleted', leaseOf(planned), blocker?.detail ?? `no node of pool ${pool} is waiting for an update`);
      before = state;
      nodesBefore = new Map(nodes.map((node) => [node.name, node.state]));
      metrics?.setState(pool, state);
      metrics?.countNodes(pool, phasesOf(pool, planned));
    },
  };
}

/** A node that is lost has only its name. */
const nodeOf = (name: string, { snapshot }: Planned): Occurrence['regarding'] => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: snapshot.nodes.find(({ metadata }) => metadata?.name === name)?.metadata ?? { name },
});

/** Only the plan knows that a node has failed by being overdue, worse than before, or lost. */
function phasesOf(pool: string, { snapshot, plan }: Planned): readonly Phase[] {
  const { members = [] } = nodePools({ nodes: snapshot.nodes }).find(({ name }) => name === pool) ?? {};
  const byNode = new Map(members.map(({ name, phase }) => [name, phase]));
  for (const { name, state } of plan.nodes) if (state === 'failed') byNode.set(name, 'Failed');
  return [...byNode.values()];
}
