// The Prometheus metrics of rollouts. They are the same for every kind of pool.
import type { Clock, Metrics, Timer } from '@gardener-inplace/kube-runtime';
import type { Call, DecisionKind, PoolStatus } from '@gardener-inplace/rollout';
import type { Interruption } from './failing-reads.js';
import { StatusGauges } from './status-gauges.js';

type Counter = ReturnType<Metrics['counter']>;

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

/** Counts decisions and calls, and decides for how long a pool has gauges. */
export class PoolMetrics {
  private readonly decisions: Counter;
  private readonly calls: Counter;
  private readonly gauges: StatusGauges;
  private readonly poolsWithGauges = new Set<string>();
  /** By the pools that were removed, and still count as done. */
  private readonly removalTimers = new Map<string, Timer>();

  constructor(
    metrics: Metrics,
    private readonly clock: Clock,
  ) {
    this.decisions = metrics.counter(
      'gardener_inplace_decisions_total',
      'Steps of rollouts that were carried out, such as the release of a node.',
      ['decision'],
    );
    this.calls = metrics.counter(
      'gardener_inplace_calls_total',
      'Calls of checks and hooks, by success or failure.',
      ['pool', 'kind', 'name', 'result'],
    );
    this.gauges = new StatusGauges(metrics);
  }

  countDecision(decision: DecisionKind): void {
    this.decisions.add({ decision });
  }

  countCall(pool: string, { kind, name }: Call, isOk: boolean): void {
    this.calls.add({ pool, kind, name, result: isOk ? 'success' : 'failure' });
  }

  setStatus(pool: string, status: PoolStatus): void {
    this.keep(pool);
    this.gauges.setStatus(pool, status);
  }

  /** Shows why a pool has no status. */
  setInterrupted(pool: string, interruption: Interruption): void {
    this.keep(pool);
    this.gauges.setInterrupted(pool, interruption);
  }

  /**
   * Removes a pool that is gone, or that another replica reports. The pool counts as done for a
   * while before its gauges disappear.
   */
  remove(pool: string): void {
    if (!this.poolsWithGauges.has(pool) || this.removalTimers.has(pool)) return;

    this.gauges.setStatus(pool, emptyStatus);
    const timer = this.clock.startTimer(removalDelayMilliseconds, () => this.removeNow(pool));
    this.removalTimers.set(pool, timer);
  }

  /** Removes the gauges of all pools at once. */
  removeAll(): void {
    for (const pool of this.poolsWithGauges) this.removeNow(pool);
  }

  private keep(pool: string): void {
    this.cancelRemoval(pool);
    this.poolsWithGauges.add(pool);
  }

  private removeNow(pool: string): void {
    this.cancelRemoval(pool);
    this.poolsWithGauges.delete(pool);
    this.gauges.remove(pool);
  }

  private cancelRemoval(pool: string): void {
    this.removalTimers.get(pool)?.cancel();
    this.removalTimers.delete(pool);
  }
}
