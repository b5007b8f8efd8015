import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import type { RequestFacts } from '../client/call.js';
import type { InformerHealth } from '../informer/health.js';
import type { ReconcileReport } from '../queue/controller.js';
import type { QueueObserver } from '../queue/queue-observer.js';
import { demandOptions, isText, refuseMisspeltOptions } from './demand-options.js';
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

const reconcileResults: Readonly<Record<ReconcileReport['result'], string>> = {
  success: 'success',
  requeueAfter: 'requeue_after',
  error: 'error',
  terminalError: 'error',
};

const durations = [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10, 30, 60, 300];

/**
 * Creates a program's metrics in a separate registry. The global registry is not used.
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
  const registry = new Registry();
  const registers = [registry];
  const createCounter = (name: string, help: string, labelNames: readonly string[] = []) =>
    new Counter({ name, help, labelNames: [...labelNames], registers });
  const createGauge = (name: string, help: string, labelNames: readonly string[] = []) =>
    new Gauge({ name, help, labelNames: [...labelNames], registers });
  const createHistogram = (name: string, help: string, labelNames: readonly string[] = []) =>
    new Histogram({ name, help, labelNames: [...labelNames], buckets: durations, registers });

  if (withProcess) collectDefaultMetrics({ register: registry });
  createGauge('build_info', 'Always 1. The labels identify the program and its version.', [
    'program',
    'version',
    'node_version',
  ]).set({ program, version, node_version: process.version }, 1);

  const requests = createCounter(
    'rest_client_requests_total',
    'Requests to the API server by status code, method and host.',
    ['code', 'method', 'host'],
  );
  const requestSeconds = createHistogram(
    'rest_client_request_duration_seconds',
    'Time until the response headers arrive.',
    ['method', 'host'],
  );
  const depth = createGauge('workqueue_depth', 'Items waiting in the work queue.', ['name']);
  const adds = createCounter('workqueue_adds_total', 'Items added to the work queue.', ['name']);
  const retries = createCounter('workqueue_retries_total', 'Items added again after a failure.', [
    'name',
  ]);
  const queueSeconds = createHistogram(
    'workqueue_queue_duration_seconds',
    'How long items waited in the work queue.',
    ['name'],
  );
  const workSeconds = createHistogram(
    'workqueue_work_duration_seconds',
    'How long items were worked on.',
    ['name'],
  );
  const reconciles = createCounter('controller_runtime_reconcile_total', 'Reconciles by result.', [
    'controller',
    'result',
  ]);
  const reconcileErrors = createCounter(
    'controller_runtime_reconcile_errors_total',
    'Reconciles that failed.',
    ['controller'],
  );
  const terminalErrors = createCounter(
    'controller_runtime_terminal_reconcile_errors_total',
    'Reconciles that failed with a terminal error.',
    ['controller'],
  );
  const reconcileSeconds = createHistogram(
    'controller_runtime_reconcile_time_seconds',
    'Time of one reconcile.',
    ['controller'],
  );
  const leader = createGauge('leader_election_master_status', '1 on the active replica.', ['name']);

  const ages = new Map<string, () => readonly number[]>();
  const collected = (
    name: string,
    help: string,
    label: string,
    reduce: (ages: readonly number[]) => number,
  ) =>
    new Gauge({
      name,
      help,
      labelNames: [label],
      registers,
      collect() {
        for (const [queue, read] of ages) this.set({ [label]: queue }, reduce(read()));
      },
    });
  collected('workqueue_unfinished_work_seconds', 'Seconds of work in progress.', 'name', (all) =>
    all.reduce((sum, age) => sum + age, 0),
  );
  collected(
    'workqueue_longest_running_processor_seconds',
    'Age of the longest running work.',
    'name',
    (all) => Math.max(0, ...all),
  );
  collected(
    'controller_runtime_active_workers',
    'Reconciles in progress.',
    'controller',
    (all) => all.length,
  );

  const informers = new Map<string, { health(): InformerHealth }>();
  const registerInformerCounter = (
    name: string,
    help: string,
    read: (health: InformerHealth) => number,
  ) =>
    new Counter({
      name,
      help,
      labelNames: ['name'],
      registers,
      collect() {
        this.reset();
        for (const [informer, { health }] of informers) {
          this.inc({ name: informer }, read(health()));
        }
      },
    });
  registerInformerCounter(
    'reflector_lists_total',
    'List requests that a cache has started.',
    ({ totals }) => totals.lists,
  );
  registerInformerCounter(
    'reflector_watches_total',
    'Watches that a cache has started.',
    ({ totals }) => totals.watches,
  );
  registerInformerCounter(
    'reflector_failures_total',
    'Lists and watches that failed.',
    ({ totals }) => totals.failures,
  );
  registerInformerCounter(
    'reflector_missed_total',
    'Changes that a watch missed and a periodic list found.',
    ({ totals }) => totals.missed,
  );
  const registerInformerGauge = (
    name: string,
    help: string,
    read: (health: InformerHealth) => number,
  ) =>
    new Gauge({
      name,
      help,
      labelNames: ['name'],
      registers,
      collect() {
        for (const [informer, { health }] of informers) {
          this.set({ name: informer }, read(health()));
        }
      },
    });
  registerInformerGauge('informer_objects', 'Objects in the cache.', ({ objects }) => objects);
  registerInformerGauge('informer_synced', '1 once the cache is filled.', ({ hasSynced }) =>
    hasSynced ? 1 : 0,
  );
  registerInformerGauge(
    'informer_quiet_seconds',
    'Time since the last response from the server.',
    ({ quietMilliseconds }) => quietMilliseconds / 1000,
  );

  let webhook: WebhookObserver | undefined;
  return {
    contentType: registry.contentType,
    text: () => registry.metrics(),
    observeRequest: ({ method, host, code, seconds }) => {
      requests.inc({ code: code === 0 ? '<error>' : String(code), method, host });
      requestSeconds.observe({ method, host }, seconds);
    },
    queue: (name) => {
      depth.set({ name }, 0);
      return {
        depth: (keys) => depth.set({ name }, keys),
        added: () => adds.inc({ name }),
        retried: () => retries.inc({ name }),
        taken: (seconds) => queueSeconds.observe({ name }, seconds),
        finished: (seconds) => workSeconds.observe({ name }, seconds),
        running: (read) => {
          ages.set(name, read);
        },
      };
    },
    observeReconcile: ({ controller, result, seconds }) => {
      reconciles.inc({ controller, result: reconcileResults[result] });
      reconcileSeconds.observe({ controller }, seconds);
      if (result === 'error' || result === 'terminalError') reconcileErrors.inc({ controller });
      if (result === 'terminalError') terminalErrors.inc({ controller });
    },
    get webhook() {
      webhook ??= webhookMetrics(registry);
      return webhook;
    },
    informer: (name, informer) => {
      informers.set(name, informer);
    },
    setLeader: (lease, isLeader) => leader.set({ name: lease }, isLeader ? 1 : 0),
    counter: (name, help, labels) => {
      const own = createCounter(name, help, labels);
      return { add: (values = {}, by = 1) => own.inc(values, by) };
    },
    gauge: (name, help, labels) => {
      const own = createGauge(name, help, labels);
      return {
        set: (value, values = {}) => own.set(values, value),
        remove: (values) => own.remove(values),
      };
    },
    histogram: (name, help, labels) => {
      const own = createHistogram(name, help, labels);
      return { observe: (seconds, values = {}) => own.observe(values, seconds) };
    },
  };
};
