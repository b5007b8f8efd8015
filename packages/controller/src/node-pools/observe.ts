import { marks } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { EventRecorder, Occurrence } from '@gardener-inplace/kube-runtime';
import { type Decision, type DecisionKind, nodePools, type Phase } from '@gardener-inplace/state-machine';
import { recordEvent } from '../loop/events.js';
import type { PoolMetrics } from '../loop/pool-metrics.js';
import { isRecordWrite } from './driver.js';
import type { NodePoolPlan, NodePoolPlanner, Planned } from './planner.js';

/** Turns plans into Events and metrics. */
export interface Observer<P extends NodePoolPlan> {
  written(write: P['writes'][number], planned: Planned<P>): void;
  decided(decision: Decision, planned: Planned<P>): void;
  stuck(node: string, cause: string, planned: Planned<P>): void;
  applied(planned: Planned<P>): void;
}

/** The others are routine, or are reported from the state of the node, as for a conductor. */
const reported: ReadonlySet<DecisionKind> = new Set(['select', 'give-up', 'mark-ready', 'fail-overdue', 'judge', 'repair']);

export const isOver = (state: NodePoolPlan['state']): boolean => state === 'done' || state === 'held';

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
  let before: Pick<NodePoolPlan, 'state' | 'nodes'> | undefined;
  /** What still needs an Event when it ends. */
  let open: { readonly isRunning: boolean; readonly nodes: ReadonlySet<string> } | undefined;

  function recordEnds(planned: Planned<P>): void {
    const { state, blocker, nodes } = planned.plan;
    for (const node of nodes)
      if (node.state === 'done' && open?.nodes.has(node.name)) record('release', nodeOf(node.name, planned), 'the node is back in service');
    if (isOver(state) && open?.isRunning)
      record('completed', leaseOf(planned), blocker?.detail ?? `no node of pool ${pool} is waiting for an update`);
    const away = nodes.filter((node) => node.state !== 'done' && node.state !== 'waiting');
    open = { isRunning: !isOver(state), nodes: new Set(away.map(({ name }) => name)) };
  }

  return {
    written(write, planned) {
      const { plan, objects } = planned;
      if (planner.kindOf(write) === 'select')
        record('select', nodeOf(write.object.name, planned), `selected for the update of pool ${pool}`);
      if (!isRecordWrite(write)) return;
      // After a restart, only the record knows what was open. It is reported by the write that replaces it, and so only once.
      const updating = open === undefined ? planner.updating(objects.lease) : undefined;
      open ??= { isRunning: updating !== undefined, nodes: new Set(updating) };
      if (planner.startsRollout(plan, objects.lease)) record('start', leaseOf(planned), `the update of pool ${pool} has started`);
      recordEnds(planned);
    },
    decided({ kind, subject, why }, planned) {
      if (reported.has(kind)) record(kind, nodeOf(subject.replace('Node/', ''), planned), why);
    },
    stuck: (node, cause, planned) => record('unwritable', nodeOf(node, planned), `the update of pool ${pool} cannot finish: ${cause}`),
    applied(planned) {
      const { state, blocker, nodes } = planned.plan;
      const failed = new Set(before?.nodes.filter((node) => node.state === 'failed').map(({ name }) => name));
      for (const node of nodes)
        if (node.state === 'failed' && !failed.has(node.name))
          record('failed', nodeOf(node.name, planned), node.detail ?? 'the update failed');
      if (state === 'stopped' && before?.state !== state) record('stopped', leaseOf(planned), `${blocker?.code}: ${blocker?.detail}`);
      before = { state, nodes };
      recordEnds(planned);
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
