import type { Metrics } from '@gardener-inplace/kube-runtime';

type Labels = Readonly<Record<string, string>>;

/** The value of one series, and its labels other than `pool`. */
export type Sample = readonly [value: number, labels: Labels];

/**
 * A gauge whose series are set for a whole pool at once, so that none outlasts the status that it
 * came from.
 */
export function createPoolGauge(
  metrics: Metrics,
  name: string,
  help: string,
  labelNames: readonly string[],
) {
  const gauge = metrics.gauge(name, help, ['pool', ...labelNames]);
  const current = new Map<string, readonly Sample[]>();

  function remove(labels: Labels): void {
    if (gauge.remove === undefined) gauge.set(0, labels);
    else gauge.remove(labels);
  }

  function replace(pool: string, samples: readonly Sample[]): void {
    for (const [, labels] of current.get(pool) ?? []) remove({ pool, ...labels });
    for (const [value, labels] of samples) gauge.set(value, { pool, ...labels });
    if (samples.length === 0) current.delete(pool);
    else current.set(pool, samples);
  }

  return { replace };
}
