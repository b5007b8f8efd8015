// The metrics of a controller's parts, named as in client-go and controller-runtime. Each function
// registers one group, and returns the function that feeds it.
import type { RequestFacts } from '../client/call.js';
import type { InformerHealth } from '../informer/health.js';
import type { ReconcileReport } from '../queue/controller.js';
import type { QueueObserver } from '../queue/queue-observer.js';
import type { MetricRegistry } from './metric-registry.js';

export function requestMetrics(registry: MetricRegistry): (facts: RequestFacts) => void {
  const requests = registry.counter(
    'rest_client_requests_total',
    'Requests to the API server by status code, method and host.',
    ['code', 'method', 'host'],
  );
  const duration = registry.histogram(
    'rest_client_request_duration_seconds',
    'Time until the response headers arrive.',
    ['method', 'host'],
  );
  return ({ method, host, code, seconds }) => {
    requests.inc({ code: code === 0 ? '<error>' : String(code), method, host });
    duration.observe({ method, host }, seconds);
  };
}

export function queueMetrics(
  registry: MetricRegistry,
): (name: string) => Omit<QueueObserver, 'running'> {
  const labels = ['name'];
  const depth = registry.gauge('workqueue_depth', 'Items waiting in the work queue.', labels);
  const adds = registry.counter('workqueue_adds_total', 'Items added to the work queue.', labels);
  const retries = registry.counter(
    'workqueue_retries_total',
    'Items added again after a failure.',
    labels,
  );
  const queueSeconds = registry.histogram(
    'workqueue_queue_duration_seconds',
    'How long items waited in the work queue.',
    labels,
  );
  const workSeconds = registry.histogram(
    'workqueue_work_duration_seconds',
    'How long items were worked on.',
    labels,
  );
  return (name) => {
    depth.set({ name }, 0);
    return {
      depth: (keys) => depth.set({ name }, keys),
      added: () => adds.inc({ name }),
      retried: () => retries.inc({ name }),
      taken: (seconds) => queueSeconds.observe({ name }, seconds),
      finished: (seconds) => workSeconds.observe({ name }, seconds),
    };
  };
}

const reconcileResults: Readonly<Record<ReconcileReport['result'], string>> = {
  success: 'success',
  requeueAfter: 'requeue_after',
  error: 'error',
  terminalError: 'error',
};

export function reconcileMetrics(
  registry: MetricRegistry,
): (report: Pick<ReconcileReport, 'controller' | 'result' | 'seconds'>) => void {
  const reconciles = registry.counter(
    'controller_runtime_reconcile_total',
    'Reconciles by result.',
    ['controller', 'result'],
  );
  const errors = registry.counter(
    'controller_runtime_reconcile_errors_total',
    'Reconciles that failed.',
    ['controller'],
  );
  const terminalErrors = registry.counter(
    'controller_runtime_terminal_reconcile_errors_total',
    'Reconciles that failed with a terminal error.',
    ['controller'],
  );
  const duration = registry.histogram(
    'controller_runtime_reconcile_time_seconds',
    'Time of one reconcile.',
    ['controller'],
  );
  return ({ controller, result, seconds }) => {
    reconciles.inc({ controller, result: reconcileResults[result] });
    duration.observe({ controller }, seconds);
    if (result === 'error' || result === 'terminalError') errors.inc({ controller });
    if (result === 'terminalError') terminalErrors.inc({ controller });
  };
}

/** For each item of a queue that is being worked on, the seconds since that began. */
type Ages = readonly number[];

export function runningWorkMetrics(
  registry: MetricRegistry,
): (queue: string, readAges: () => Ages) => void {
  const queues = new Map<string, () => Ages>();
  const gauge = (name: string, help: string, label: string, measure: (ages: Ages) => number) =>
    registry.gauge(name, help, [label], function () {
      for (const [queue, readAges] of queues) this.set({ [label]: queue }, measure(readAges()));
    });

  gauge('workqueue_unfinished_work_seconds', 'Seconds of work in progress.', 'name', (ages) =>
    ages.reduce((sum, age) => sum + age, 0),
  );
  gauge(
    'workqueue_longest_running_processor_seconds',
    'Age of the longest running work.',
    'name',
    (ages) => Math.max(0, ...ages),
  );
  gauge(
    'controller_runtime_active_workers',
    'Reconciles in progress.',
    'controller',
    (ages) => ages.length,
  );
  return (queue, readAges) => {
    queues.set(queue, readAges);
  };
}

export function informerMetrics(
  registry: MetricRegistry,
): (name: string, informer: { health(): InformerHealth }) => void {
  const informers = new Map<string, { health(): InformerHealth }>();
  const counter = (metric: string, help: string, total: keyof InformerHealth['totals']) =>
    registry.counter(metric, help, ['name'], function () {
      // A counter cannot be set, so it is counted up from zero.
      this.reset();
      for (const [name, { health }] of informers) this.inc({ name }, health().totals[total]);
    });
  const gauge = (metric: string, help: string, measure: (health: InformerHealth) => number) =>
    registry.gauge(metric, help, ['name'], function () {
      for (const [name, { health }] of informers) this.set({ name }, measure(health()));
    });

  counter('reflector_lists_total', 'List requests that a cache has started.', 'lists');
  counter('reflector_watches_total', 'Watches that a cache has started.', 'watches');
  counter('reflector_failures_total', 'Lists and watches that failed.', 'failures');
  counter(
    'reflector_missed_total',
    'Changes that a watch missed and a periodic list found.',
    'missed',
  );
  gauge('informer_objects', 'Objects in the cache.', ({ objects }) => objects);
  gauge('informer_synced', '1 once the cache is filled.', ({ hasSynced }) => (hasSynced ? 1 : 0));
  gauge(
    'informer_quiet_seconds',
    'Time since the last response from the server.',
    ({ quietMilliseconds }) => quietMilliseconds / 1000,
  );
  return (name, informer) => {
    informers.set(name, informer);
  };
}
