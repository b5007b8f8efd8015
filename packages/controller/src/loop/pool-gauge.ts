// A gauge whose series are replaced for a whole pool at once, so that no series outlasts the status
// that it came from.
import type { Metrics } from '@gardener-inplace/kube-runtime';

type Labels = Readonly<Record<string, string>>;

/** The value of one series. */
export interface Sample {
  readonly value: number;
  /** The labels other than `pool`. */
  readonly labels: Labels;
}

export interface PoolGauge {
  /** Removes the pool's series, and sets these instead. */
  replace(pool: string, samples: readonly Sample[]): void;
}

/** Registers a gauge that has the label `pool` in addition to `labelNames`. */
export function createPoolGauge(
  metrics: Metrics,
  name: string,
  help: string,
  labelNames: readonly string[],
): PoolGauge {
  const gauge = metrics.gauge(name, help, ['pool', ...labelNames]);
  const samplesByPool = new Map<string, readonly Sample[]>();

  function replace(pool: string, samples: readonly Sample[]): void {
    for (const { labels } of samplesByPool.get(pool) ?? []) removeSeries({ pool, ...labels });
    for (const { value, labels } of samples) gauge.set(value, { pool, ...labels });

    if (samples.length === 0) samplesByPool.delete(pool);
    else samplesByPool.set(pool, samples);
  }

  /** Removes a series, or sets it to 0 if the caller's metrics cannot remove one. */
  function removeSeries(labels: Labels): void {
    if (gauge.remove === undefined) gauge.set(0, labels);
    else gauge.remove(labels);
  }

  return { replace };
}
