import type { Clock, Metrics, Timer } from '@gardener-inplace/kube-runtime';
import { phases } from '@gardener-inplace/node-state';
import type { Blocker, Call, DecisionKind, PoolStatus } from '@gardener-inplace/rollout';
import type { Interruption } from './failing-reads.js';
import { createPoolGauge, type Sample } from './pool-gauge.js';

/** The metrics of rollouts. They are the same for every kind of pool. */
export interface PoolMetrics {
  countDecision(decision: DecisionKind): void;
  countCall(pool: string, call: Call, isOk: boolean): void;
  setStatus(pool: string, status: PoolStatus): void;
  /**
   * For a pool that has no status. Once it needs manual action, only the numbers of nodes by phase
   * stay as they were last seen.
   */
  setInterrupted(pool: string, why: Interruption): void;
  /**
   * For a pool that is gone, or that another replica reports. It counts as done for a while, and
   * then its gauges are removed.
   */
  remove(pool: string): void;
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
 * Alerts keep the last value of a pool that nothing reports. So Prometheus has to see once that a
 * pool's problem is over.
 */
const lingerMilliseconds = 3 * 60_000;
const noNodes: PoolStatus = {
  state: 'done',
  blocker: undefined,
  needsPerson: undefined,
  counts: { nodes: 0, updated: 0, updating: 0, failed: 0 },
  nodes: [],
};

/** A gate of the caller's may return any text as its code. */
const formatReasonLabel = (code: Blocker['code']): string =>
  /^[A-Za-z]\w{0,62}$/.test(code) ? code : 'BLOCKED';

function buildNodeSample({ name, state, reason, isIll }: NodeStatus): readonly Sample[] {
  if (reason === undefined) return [];
  const stateUnlessUnhealthy = state === 'failed' || state === 'updating' ? state : 'unavailable';
  return [
    [
      1,
      {
        node: name,
        state: isIll === true ? 'ill' : stateUnlessUnhealthy,
        reason: formatReasonLabel(reason),
      },
    ],
  ];
}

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
  const gauge = (name: string, help: string, ...labels: string[]) =>
    createPoolGauge(metrics, name, help, labels);
  const gauges = {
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

  function setState(
    pool: string,
    current: PoolStatus['state'],
    problem: PoolStatus['needsPerson'],
  ): void {
    const states = poolStates.map((state): Sample => [Number(state === current), { state }]);
    gauges.state.replace(pool, states);
    gauges.needsPerson.replace(pool, [[Number(problem !== undefined), {}]]);
    gauges.problem.replace(
      pool,
      problem === undefined
        ? []
        : [[1, { node: problem.node ?? '', reason: formatReasonLabel(problem.code) }]],
    );
  }

  function setBlocker(pool: string, blocker: Blocker | undefined): void {
    gauges.blocker.replace(
      pool,
      blocker === undefined
        ? []
        : [[1, { reason: formatReasonLabel(blocker.shownAs ?? blocker.code) }]],
    );
  }

  function show(pool: string, { state: current, blocker, needsPerson, nodes }: PoolStatus): void {
    const byPhase = phases.map((phase): Sample => [
      nodes.filter((node) => node.phase === phase).length,
      { phase },
    ]);
    const byState = nodeStates.map((state): Sample => [
      nodes.filter((node) => node.state === state).length,
      { state },
    ]);
    gauges.phases.replace(pool, byPhase);
    gauges.progress.replace(pool, byState);
    gauges.nodes.replace(pool, nodes.flatMap(buildNodeSample));
    setState(pool, current, needsPerson);
    setBlocker(pool, blocker);
  }

  /** The pools that have gauges, each with the timer that removes them. */
  const reported = new Map<string, Timer | undefined>();

  function keep(pool: string): void {
    reported.get(pool)?.cancel();
    reported.set(pool, undefined);
  }

  function forget(pool: string): void {
    reported.get(pool)?.cancel();
    reported.delete(pool);
    for (const gauge of Object.values(gauges)) gauge.replace(pool, []);
  }

  return {
    countDecision: (decision) => decisions.add({ decision }),
    countCall: (pool, { kind, name }, isOk) =>
      calls.add({ pool, kind, name, result: isOk ? 'success' : 'failure' }),
    setStatus(pool, status) {
      keep(pool);
      show(pool, status);
    },
    setInterrupted(pool, { blocker, needsPerson }) {
      keep(pool);
      setBlocker(pool, blocker);
      if (!needsPerson) return;
      setState(pool, 'stopped', blocker);
      gauges.progress.replace(pool, []);
      gauges.nodes.replace(pool, []);
    },
    remove(pool) {
      if (!reported.has(pool) || reported.get(pool) !== undefined) return;
      show(pool, noNodes);
      reported.set(
        pool,
        clock.startTimer(lingerMilliseconds, () => forget(pool)),
      );
    },
    removeAll() {
      for (const pool of reported.keys()) forget(pool);
    },
  };
}
