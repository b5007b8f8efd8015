import { marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { EventRecorder, Occurrence } from '@gardener-inplace/kube-runtime';
import { type ConductorNode, type Decision, type DecisionKind, nodePools, type Phase } from '@gardener-inplace/state-machine';
import { recordEvent } from '../loop/events.js';
import type { PoolMetrics } from '../loop/pool-metrics.js';
import { isRecordWrite } from './driver.js';
import type { NodePoolPlan, NodePoolPlanner, Planned } from './planner.js';

/** Turns plans into Events and metrics. */
export interface Observer<P extends NodePoolPlan> {
  written(write: P['writes'][number], planned: Planned<P>): void;
  decided(decision: Decision, planned: Planned<P>): void;
  applied(planned: Planned<P>): void;
}

/** The others are routine, or are reported from the state of the node, as for a conductor. */
const reported: ReadonlySet<DecisionKind> = new Set(['select', 'give-up', 'mark-ready', 'fail-overdue', 'judge', 'repair']);

const isOver = (state: NodePoolPlan['state']): boolean => state === 'done' || state === 'held';

export function createObserver<P extends NodePoolPlan>(
  planner: NodePoolPlanner<P, unknown>,
  recorder: EventRecorder | undefined,
  metrics: PoolMetrics | undefined,
): Observer<P> {
  const { pool } = planner;
  const record = recordEvent.bind(undefined, recorder);
  const leaseOf = ({ objects }: Planned<P>): Occurrence['regarding'] => ({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: objects.lease?.metadata ?? { namespace: planner.lease.namespace ?? 'default', name: planner.lease.name },
  });
  let before: NodePoolPlan['state'] | undefined;
  let nodesBefore: ReadonlyMap<string, ConductorNode['state']> | undefined;

  /** Before the first plan is applied, only the record says how things were. The plan's own write replaces it. */
  function recall({ objects }: Planned<P>): ReadonlyMap<string, ConductorNode['state']> {
    if (nodesBefore !== undefined) return nodesBefore;
    const names = planner.updating?.(objects.lease) ?? [];
    if (names.length > 0) before = 'rolling';
    return (nodesBefore = new Map(names.map((name) => [name, 'updating'])));
  }

  return {
    written(write, planned) {
      recall(planned);
      const isSelection = planner.kindOf(write) === 'select';
      if (isSelection) record('select', nodeOf(write.object.name, planned), `selected for the update of pool ${pool}`);
      if (isRecordWrite(write) && planner.startsRollout(planned.plan, planned.objects.lease))
        record('start', leaseOf(planned), `the update of pool ${pool} has started`);
    },
    decided({ kind, subject, why }, planned) {
      if (reported.has(kind)) record(kind, nodeOf(subject.replace('Node/', ''), planned), why);
    },
    applied(planned) {
      const { state, blocker, nodes } = planned.plan;
      const earlier = recall(planned);
      for (const node of nodes) {
        const was = earlier.get(node.name);
        if (node.state === was) continue;
        if (node.state === 'failed') record('failed', nodeOf(node.name, planned), node.detail ?? 'the update failed');
        if (node.state === 'done' && was !== undefined && was !== 'waiting')
          record('release', nodeOf(node.name, planned), 'the node is back in service');
      }
      if (state === 'stopped' && before !== state) record('stopped', leaseOf(planned), `${blocker?.code}: ${blocker?.detail}`);
      if (isOver(state) && before !== undefined && !isOver(before))
        record('completed', leaseOf(planned), blocker?.detail ?? `no node of pool ${pool} is waiting for an update`);
      before = state;
      nodesBefore = new Map(nodes.map((node) => [node.name, node.state]));
      metrics?.setState(pool, state);
      metrics?.countNodes(pool, phasesOf(planned));
    },
  };
}

/** A node that is lost has only its name. */
const nodeOf = (name: string, { objects }: Planned<NodePoolPlan>): Occurrence['regarding'] => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: objects.nodes.find((node) => nameOf(node) === name)?.metadata ?? { name },
});

/** Only the plan knows that a node has failed by being overdue, worse than before, or lost. */
function phasesOf({ objects, plan }: Planned<NodePoolPlan>): readonly Phase[] {
  // A node shows its phase whatever its pool is, so all are put in one.
  const nodes = objects.nodes.map((node) => ({
    ...node,
    metadata: { ...node.metadata, labels: { ...node.metadata?.labels, [marks.pool]: 'all' } },
  }));
  const shown = new Map(nodePools({ nodes })[0]?.members.map(({ name, phase }) => [name, phase]));
  return plan.nodes.flatMap(({ name, state }) => (state === 'failed' ? 'Failed' : (shown.get(name) ?? [])));
}
