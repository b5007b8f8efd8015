import { collectDefaultMetrics } from 'prom-client';
import type { RequestFacts } from '../client/call.js';
import type { InformerHealth } from '../informer/health.js';
import type { ReconcileReport } from '../queue/controller.js';
import type { QueueObserver } from '../queue/queue-observer.js';
import {
  informerMetrics,
  queueMetrics,
  reconcileMetrics,
  requestMetrics,
  runningWorkMetrics,
} from './controller-metrics.js';
import { demandOptions, isText, refuseMisspeltOptions } from './demand-options.js';
import { MetricRegistry } from './metric-registry.js';
import { type WebhookObserver, webhookMetrics } from './webhook-metrics.js';

/** The labels of `build_info`, and whether the process itself is measured. */
export interface MetricsOptions {
  /** Name of the program, a label of `build_info`. */
  readonly program: string;
  /** Version of the program, a label of `build_info`. */
  readonly version: string;
  /** Whether to collect memory, garbage collection and event loop metrics. Default: true. */
  readonly withProcess?: boolean | undefined;
}

/** A program's metrics, named as in other Kubernetes controllers. */
export interface Metrics {
  readonly contentType: string;
  /** All metrics in Prometheus' text format. */
  text(): Promise<string>;
  /** Pass this to `createKubeClient` as `onRequest`. */
  readonly observeRequest: (facts: RequestFacts) => void;
  /** Pass this to `createWorkQueue` as `observer`. */
  readonly queue: (name: string) => QueueObserver;
  /** Pass this to `runController` as `onReconciled`. */
  readonly observeReconcile: (
    report: Pick<ReconcileReport, 'controller' | 'result' | 'seconds'>,
  ) => void;
  /** Pass this to an admission server. Its metrics are registered on first use. */
  readonly webhook: WebhookObserver;
  /** Reports an informer's health from now on. */
  informer(name: string, informer: { health(): InformerHealth }): void;
  setLeader(lease: string, isLeader: boolean): void;
  /** A counter of the program's own. Labels must be bounded: never names of pods or objects. */
  counter(
    name: `${string}_total`,
    help: string,
    labels?: readonly string[],
  ): { add(labels?: Readonly<Record<string, string>>, by?: number): void };
  /**
   * A gauge of the program's own. A series stays until it is removed, so remove those that name an
   * object once it is gone.
   */
  gauge(
    name: string,
    help: string,
    labels?: readonly string[],
  ): {
    set(value: number, labels?: Readonly<Record<string, string>>): void;
    /**
     * Removes the series with exactly these labels. `createMetrics` provides it; a `Metrics` of
     * your own need not.
     */
    remove?(labels: Readonly<Record<string, string>>): void;
  };
  histogram(
    name: `${string}_seconds`,
    help: string,
    labels?: readonly string[],
  ): { observe(seconds: number, labels?: Readonly<Record<string, string>>): void };
}

/**
 * Creates a program's metrics in a separate registry. The global registry is not used.
 *
 * You cannot pass a registry of your own. Serve the metrics with `startProbeServer`, or return
 * `await metrics.text()` from your own server.
 *
 * @throws ConfigError if `program` or `version` is missing.
 * @example
 * const metrics = createMetrics({ program: 'node-labeller', version: '1.0.0' });
 * const client = await createKubeClient({ userAgent, onRequest: metrics.observeRequest });
 */
export const createMetrics = (options: MetricsOptions): Metrics => {
  demandOptions('createMetrics', options, {
    program: isText,
    version: isText,
  });
  refuseMisspeltOptions('createMetrics', options, ['withProcess']);
  const { program, version, withProcess = true } = options;
  const registry = new MetricRegistry();
  const { prometheus } = registry;

  // /metrics lists the metrics in the order in which they are registered.
  if (withProcess) collectDefaultMetrics({ register: prometheus });
  const buildInfo = { program, version, node_version: process.version };
  const buildHelp = 'Always 1. The labels identify the program and its version.';
  registry.gauge('build_info', buildHelp, Object.keys(buildInfo)).set(buildInfo, 1);
  const observeRequest = requestMetrics(registry);
  const observeQueue = queueMetrics(registry);
  const observeReconcile = reconcileMetrics(registry);
  const leader = registry.gauge('leader_election_master_status', '1 on the active replica.', [
    'name',
  ]);
  const observeRunningWork = runningWorkMetrics(registry);
  const observeInformer = informerMetrics(registry);
  let webhook: WebhookObserver | undefined;

  return {
    contentType: prometheus.contentType,
    text: () => prometheus.metrics(),
    observeRequest,
    queue: (name) => ({
      ...observeQueue(name),
      running: (readAges) => observeRunningWork(name, readAges),
    }),
    observeReconcile,
    get webhook() {
      webhook ??= webhookMetrics(prometheus);
      return webhook;
    },
    informer: observeInformer,
    setLeader: (lease, isLeader) => leader.set({ name: lease }, isLeader ? 1 : 0),
    counter: (name, help, labels) => {
      const counter = registry.counter(name, help, labels);
      return { add: (values = {}, by = 1) => counter.inc(values, by) };
    },
    gauge: (name, help, labels) => {
      const gauge = registry.gauge(name, help, labels);
      return {
        set: (value, values = {}) => gauge.set(values, value),
        remove: (values) => gauge.remove(values),
      };
    },
    histogram: (name, help, labels) => {
      const histogram = registry.histogram(name, help, labels);
      return { observe: (seconds, values = {}) => histogram.observe(values, seconds) };
    },
  };
};
