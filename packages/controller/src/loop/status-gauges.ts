// Turns the status of a pool into Prometheus gauges.
import type { Metrics } from '@gardener-inplace/kube-runtime';
import { phases } from '@gardener-inplace/node-state';
import type { Blocker, PoolStatus } from '@gardener-inplace/rollout';
import type { Interruption } from './failing-reads.js';
import { createPoolGauge, type PoolGauge, type Sample } from './pool-gauge.js';

type NodeStatus = PoolStatus['nodes'][number];

const poolStates: readonly PoolStatus['state'][] = [
  'done',
  'rolling',
  'waiting',
  'held',
  'stopped',
];
const nodeStates: readonly NodeStatus['state'][] = ['waiting', 'updating', 'failed', 'done'];

export class StatusGauges {
  private readonly gauges: ReturnType<typeof createGauges>;

  constructor(metrics: Metrics) {
    this.gauges = createGauges(metrics);
  }

  /** Replaces all gauges of the pool. */
  setStatus(pool: string, { state, blocker, needsPerson, nodes }: PoolStatus): void {
    this.gauges.nodesByPhase.replace(pool, countByPhase(nodes));
    this.gauges.nodesByState.replace(pool, countByState(nodes));
    this.gauges.nodeReasons.replace(pool, nodes.flatMap(nodeReasonSamples));
    this.setState(pool, state, needsPerson);
    this.gauges.blocker.replace(pool, blockerSamples(blocker));
  }

  /** Once the pool needs manual action, only the numbers of nodes by phase keep their values. */
  setInterrupted(pool: string, { blocker, needsPerson }: Interruption): void {
    this.gauges.blocker.replace(pool, blockerSamples(blocker));
    if (!needsPerson) return;

    this.setState(pool, 'stopped', blocker);
    this.gauges.nodesByState.replace(pool, []);
    this.gauges.nodeReasons.replace(pool, []);
  }

  remove(pool: string): void {
    for (const gauge of Object.values(this.gauges)) gauge.replace(pool, []);
  }

  private setState(
    pool: string,
    state: PoolStatus['state'],
    problem: PoolStatus['needsPerson'],
  ): void {
    this.gauges.state.replace(pool, stateSamples(state));
    this.gauges.needsPerson.replace(pool, [{ value: problem === undefined ? 0 : 1, labels: {} }]);
    this.gauges.problem.replace(pool, problemSamples(problem));
  }
}

function createGauges(metrics: Metrics) {
  const gauge = (name: string, help: string, ...labels: string[]): PoolGauge =>
    createPoolGauge(metrics, name, help, labels);
  return {
    nodesByPhase: gauge(
      'gardener_inplace_nodes',
      'Number of nodes in each phase of an update.',
      'phase',
    ),
    state: gauge(
      'gardener_inplace_rollout_state',
      "1 for the current state of a pool's rollout, 0 for the other states.",
      'state',
    ),
    needsPerson: gauge(
      'gardener_inplace_rollout_needs_person',
      '1 while a pool needs manual action, otherwise 0.',
    ),
    nodesByState: gauge(
      'gardener_inplace_pool_nodes',
      'Number of nodes that are waiting, updating, failed or done.',
      'state',
    ),
    blocker: gauge(
      'gardener_inplace_pool_blocker',
      'Why a pool starts no further update, or is not done.',
      'reason',
    ),
    problem: gauge(
      'gardener_inplace_pool_problem',
      'Why a pool needs manual action, and on which node if any.',
      'node',
      'reason',
    ),
    nodeReasons: gauge(
      'gardener_inplace_node_reason',
      'Why a node is unavailable or unhealthy.',
      'node',
      'state',
      'reason',
    ),
  };
}

function countByPhase(nodes: readonly NodeStatus[]): readonly Sample[] {
  return phases.map((phase) => ({
    value: nodes.filter((node) => node.phase === phase).length,
    labels: { phase },
  }));
}

function countByState(nodes: readonly NodeStatus[]): readonly Sample[] {
  return nodeStates.map((state) => ({
    value: nodes.filter((node) => node.state === state).length,
    labels: { state },
  }));
}

function stateSamples(currentState: PoolStatus['state']): readonly Sample[] {
  return poolStates.map((state) => ({ value: state === currentState ? 1 : 0, labels: { state } }));
}

function problemSamples(problem: PoolStatus['needsPerson']): readonly Sample[] {
  if (problem === undefined) return [];
  return [{ value: 1, labels: { node: problem.node ?? '', reason: reasonLabel(problem.code) } }];
}

function blockerSamples(blocker: Blocker | undefined): readonly Sample[] {
  if (blocker === undefined) return [];
  return [{ value: 1, labels: { reason: reasonLabel(blocker.shownAs ?? blocker.code) } }];
}

function nodeReasonSamples(node: NodeStatus): readonly Sample[] {
  if (node.reason === undefined) return [];
  const labels = { node: node.name, state: nodeStateLabel(node), reason: reasonLabel(node.reason) };
  return [{ value: 1, labels }];
}

function nodeStateLabel({ state, isIll }: NodeStatus): string {
  if (isIll === true) return 'ill';
  return state === 'failed' || state === 'updating' ? state : 'unavailable';
}

/** Turns a code into a label value. A custom gate may return any string as its code. */
function reasonLabel(code: Blocker['code']): string {
  const isShortIdentifier = /^[A-Za-z]\w{0,62}$/.test(code);
  return isShortIdentifier ? code : 'BLOCKED';
}
