import { Counter, Gauge, Histogram, Registry } from 'prom-client';

const secondsBuckets = [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10, 30, 60, 300];

/** Creates metrics in a registry of its own. A `collect` function is called at each scrape. */
export class MetricRegistry {
  readonly prometheus = new Registry();

  counter(
    name: string,
    help: string,
    labels: readonly string[] = [],
    collect?: (this: Counter) => void,
  ): Counter {
    return new Counter({ ...this.describe(name, help, labels), ...(collect && { collect }) });
  }

  gauge(
    name: string,
    help: string,
    labels: readonly string[] = [],
    collect?: (this: Gauge) => void,
  ): Gauge {
    return new Gauge({ ...this.describe(name, help, labels), ...(collect && { collect }) });
  }

  histogram(name: string, help: string, labels: readonly string[] = []): Histogram {
    return new Histogram({ ...this.describe(name, help, labels), buckets: secondsBuckets });
  }

  private describe(name: string, help: string, labels: readonly string[]) {
    return { name, help, labelNames: [...labels], registers: [this.prometheus] };
  }
}
