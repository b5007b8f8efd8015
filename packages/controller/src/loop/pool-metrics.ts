import type { Metrics } from '@gardener-inplace/kube-runtime';
import { type Call, type ConductorPlan, type DecisionKind, type Phase, phases } from '@gardener-inplace/state-machine';

/** The metrics of rollouts. They have the same names under every driver. */
export interface PoolMetrics {
  countDecision(decision: DecisionKind): void;
  countCall(pool: string, call: Call, isOk: boolean): void;
  /** Takes one phase per node. A pool that is gone has none, so that its alerts resolve. */
  countNodes(pool: string, nodes: readonly Phase[]): void;
  setState(pool: string, state: ConductorPlan['state']): void;
}

const states: readonly ConductorPlan['state'][] = ['done', 'rolling', 'waiting', 'held', 'stopped'];

export function createPoolMetrics(metrics: Metrics): PoolMetrics {
  const decisions = metrics.counter('gardener_inplace_decisions_total', 'Decisions carried out.', ['decision']);
  const nodes = metrics.gauge('gardener_inplace_nodes', 'Nodes by pool and phase of their update.', ['pool', 'phase']);
  const rollouts = metrics.gauge('gardener_inplace_rollout_state', "1 for the state of a conductor's rollout, else 0.", ['pool', 'state']);
  const calls = metrics.counter('gardener_inplace_calls_total', 'Calls of checks and hooks.', ['pool', 'kind', 'name', 'result']);
  return {
    countDecision: (decision) => decisions.add({ decision }),
    countCall: (pool, { kind, name }, isOk) => calls.add({ pool, kind, name, result: isOk ? 'success' : 'failure' }),
    countNodes(pool, found) {
      for (const phase of phases) nodes.set(found.filter((each) => each === phase).length, { pool, phase });
    },
    setState(pool, current) {
      for (const state of states) rollouts.set(state === current ? 1 : 0, { pool, state });
    },
  };
}
