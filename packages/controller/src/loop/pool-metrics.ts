import type { Metrics } from '@gardener-inplace/kube-runtime';
import { phases } from '@gardener-inplace/node-state';
import type { Call, DecisionKind, PoolStatus } from '@gardener-inplace/rollout';

/** The metrics of rollouts. They are the same for every kind of pool. */
export interface PoolMetrics {
  countDecision(decision: DecisionKind): void;
  countCall(pool: string, call: Call, isOk: boolean): void;
  setStatus(pool: string, status: Pick<PoolStatus, 'state' | 'needsPerson' | 'nodes'>): void;
  /** For a pool that needs a person and has no status. Its nodes stay as they were last seen. */
  setStopped(pool: string): void;
}

const states: readonly PoolStatus['state'][] = ['done', 'rolling', 'waiting', 'held', 'stopped'];

export function createPoolMetrics(metrics: Metrics): PoolMetrics {
  const decisions = metrics.counter('gardener_inplace_decisions_total', 'Decisions carried out.', ['decision']);
  const nodes = metrics.gauge('gardener_inplace_nodes', 'Nodes by pool and phase of their update.', ['pool', 'phase']);
  const rollouts = metrics.gauge('gardener_inplace_rollout_state', "1 for the state of a pool's rollout, else 0.", ['pool', 'state']);
  const needs = metrics.gauge('gardener_inplace_rollout_needs_person', '1 while a pool needs a person, else 0.', ['pool']);
  const calls = metrics.counter('gardener_inplace_calls_total', 'Calls of checks and hooks.', ['pool', 'kind', 'name', 'result']);
  function setState(pool: string, current: PoolStatus['state'], needsPerson: boolean): void {
    for (const state of states) rollouts.set(Number(state === current), { pool, state });
    needs.set(Number(needsPerson), { pool });
  }
  return {
    countDecision: (decision) => decisions.add({ decision }),
    countCall: (pool, { kind, name }, isOk) => calls.add({ pool, kind, name, result: isOk ? 'success' : 'failure' }),
    setStatus(pool, status) {
      for (const phase of phases) nodes.set(status.nodes.filter((node) => node.phase === phase).length, { pool, phase });
      setState(pool, status.state, status.needsPerson !== undefined);
    },
    setStopped: (pool) => setState(pool, 'stopped', true),
  };
}
