// The Prometheus metrics of rollouts. They are the same for every kind of pool.
import type { Clock, Metrics, Timer } from '@gardener-inplace/kube-runtime';
import { phases } from '@gardener-inplace/node-state';
import type { Blocker, Call, DecisionKind, PoolStatus } from '@gardener-inplace/rollout';
import type { Interruption } from './failing-reads.js';
import { createPoolGauge, type PoolGauge, type Sample } from './pool-gauge.js';

export interface PoolMetrics {
  countDecision(decision: DecisionKind): void;
  countCall(pool: string, call: Call, isOk: boolean): void;
  /** Replaces all gauges of the pool. */
  setStatus(pool: string, status: PoolStatus): void;
  /**
   * Shows why a pool has no status. Once it needs manual action, only the numbers of nodes by phase
   * keep their last values.
   */
  setInterrupted(pool: string, interruption: Interruption): void;
  /**
   * Removes a pool that is gone, or that another replica reports. The pool counts as done for a
   * while before its gauges disappear.
   */
  remove(pool: string): void;
  /** Removes the gauges of all pools at once. */
  removeAll(): void;
}

type NodeStatus = PoolStatus['nodes'][number];

const poolStates: readonly PoolStatus['state'][] = [
  'done',
  'rolling',
  'waiting',
  'held',
  'stopped',
];
const nodeStates: readonly NodeStatus['state'][] = ['waiting', 'updating', 'failed', 'done'];

/**
 * How long a removed pool counts as done. Alerts keep the last value of a pool that is no longer
 * reported, so Prometheus has to see once that the pool's problem is over.
 */
const removalDelayMilliseconds = 3 * 60_000;
const emptyStatus: PoolStatus = {
  state: 'done',
  blocker: undefined,
  needsPerson: undefined,
  counts: { nodes: 0, updated: 0, updating: 0, failed: 0 },
  nodes: [],
};

export function createPoolMetrics(metrics: Metrics, clock: Clock): PoolMetrics {
  const decisions = metrics.counter(
    'gardener_inplace_decisions_total',
    'Steps of rollouts that were carried out, such as the release of a node.',
    ['decision'],
  );
  const calls = metrics.counter(
    'gardener_inplace_calls_total',
    'Calls of checks and hooks, by success or failure.',
    ['pool', 'kind', 'name', 'result'],
  );
  const gauges = createGauges(metrics);
  /** The pools that have gauges. */
  const reportedPools = new Set<string>();
  const removalTimers = new Map<string, Timer>();

  function setStatus(pool: string, status: PoolStatus): void {
    markAsReported(pool);
    setGauges(pool, status);
  }

  function setInterrupted(pool: string, { blocker, needsPerson }: Interruption): void {
    markAsReported(pool);
    gauges.blocker.replace(pool, blockerSamples(blocker));
    if (!needsPerson) return;

    setStateGauges(pool, 'stopped', blocker);
    gauges.progress.replace(pool, []);
    gauges.nodes.replace(pool, []);
  }

  function remove(pool: string): void {
    if (!reportedPools.has(pool) || removalTimers.has(pool)) return;

    setGauges(pool, emptyStatus);
    const timer = clock.startTimer(removalDelayMilliseconds, () => removeNow(pool));
    removalTimers.set(pool, timer);
  }

  function setGauges(pool: string, { state, blocker, needsPerson, nodes }: PoolStatus): void {
    gauges.phases.replace(pool, countByPhase(nodes));
    gauges.progress.replace(pool, countByState(nodes));
    gauges.nodes.replace(pool, nodes.flatMap(nodeReasonSamples));
    setStateGauges(pool, state, needsPerson);
    gauges.blocker.replace(pool, blockerSamples(blocker));
  }

  function setStateGauges(
    pool: string,
    state: PoolStatus['state'],
    problem: PoolStatus['needsPerson'],
  ): void {
    gauges.state.replace(pool, stateSamples(state));
    gauges.needsPerson.replace(pool, [{ value: problem === undefined ? 0 : 1, labels: {} }]);
    gauges.problem.replace(pool, problemSamples(problem));
  }

  function markAsReported(pool: string): void {
    cancelRemoval(pool);
    reportedPools.add(pool);
  }

  function removeNow(pool: string): void {
    cancelRemoval(pool);
    reportedPools.delete(pool);
    for (const gauge of Object.values(gauges)) gauge.replace(pool, []);
  }

  function cancelRemoval(pool: string): void {
    removalTimers.get(pool)?.cancel();
    removalTimers.delete(pool);
  }

  return {
    countDecision: (decision) => decisions.add({ decision }),
    countCall: (pool, { kind, name }, isOk) =>
      calls.add({ pool, kind, name, result: isOk ? 'success' : 'failure' }),
    setStatus,
    setInterrupted,
    remove,
    removeAll() {
      for (const pool of reportedPools) removeNow(pool);
    },
  };
}

function createGauges(metrics: Metrics) {
  const gauge = (name: string, help: string, ...labels: string[]): PoolGauge =>
    createPoolGauge(metrics, name, help, labels);
  return {
    phases: gauge('gardener_inplace_nodes', 'Number of nodes in each phase of an update.', 'phase'),
    state: gauge(
      'gardener_inplace_rollout_state',
      "1 for the current state of a pool's rollout, 0 for the other states.",
      'state',
    ),
    needsPerson: gauge(
      'gardener_inplace_rollout_needs_person',
      '1 while a pool needs manual action, otherwise 0.',
    ),
    progress: gauge(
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
    nodes: gauge(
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
