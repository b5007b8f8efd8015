// What `roll` adds when it runs as a Deployment: probes, metrics, Events, and an early warning
// about its Lease.
import { nameOf } from '@gardener-inplace/api/helpers';
import type { ConductorOptions } from '@gardener-inplace/controller';
import { eventAccess } from '@gardener-inplace/controller/internal';
import {
  type AccessRule,
  type Check,
  createEventRecorder,
  createMetrics,
  type EventRecorder,
  type Metrics,
  type Occurrence,
  startProbeServer,
} from '@gardener-inplace/kube-runtime';
import { missingAccess } from '@gardener-inplace/kube-runtime/internal';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { Cluster } from '../cluster/cluster.js';
import { readConductorLease } from '../cluster/pool-leases.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

/** The options that `--probe-port` adds to a conductor. */
export type Probes = Pick<ConductorOptions, 'onWatching'> & { readonly metrics?: Metrics };

/**
 * Serves /healthz, /readyz and /metrics while `work` runs. An unreachable API server affects
 * readiness only.
 */
export async function withProbes<T>(call: Call, work: (probes: Probes) => Promise<T>): Promise<T> {
  const port = call.flags['probe-port'];
  if (port === undefined) return work({});

  const portNumber = parsePort(port);
  const metrics = createMetrics({ program: 'kubectl-inplace', version: call.version ?? 'unknown' });

  // The conductor replaces these checks once it watches the pool.
  let checks: Readonly<Record<'live' | 'ready', Check>> = {
    live: () => undefined,
    ready: () => 'the pool has not been read yet',
  };
  const server = await startProbeServer({
    port: portNumber,
    metrics,
    healthz: { loop: () => checks.live() },
    readyz: { pool: () => checks.ready() },
  }).catch((error: NodeJS.ErrnoException) => {
    throw portProblem(`port ${port} cannot be opened (${error.code ?? 'unknown'})`);
  });
  writeLine(call.stderr, `note: serving /healthz and /readyz on port ${server.port}, and /metrics`);

  try {
    return await work({
      metrics,
      onWatching: (currentChecks) => {
        checks = currentChecks;
      },
    });
  } finally {
    await server.stop();
  }
}

const highestPort = 65_535;

function parsePort(text: string): number {
  const isPort = /^\d+$/.test(text) && Number(text) <= highestPort;
  if (!isPort) throw portProblem(`${JSON.stringify(text)} is not a port`);
  return Number(text);
}

const portProblem = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace roll --probe-port',
    detail,
    help: 'use a free port such as 8081, or 0 for any',
  });

const createLeaseRules: readonly AccessRule[] = [
  { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['create'] },
];

/**
 * Warns if the pool's Lease does not exist and may not be created. Otherwise the problem would only
 * show with the first rollout, which may be weeks after the user has read the Deployment's log.
 */
export async function warnOfMissingLease(
  call: Call,
  cluster: Cluster,
  pool: string,
): Promise<void> {
  if ((await readConductorLease(cluster, pool)) !== undefined) return;

  const { namespace, name } = conductorLease(pool);
  if (!(await lacksAccess(cluster, createLeaseRules, namespace))) return;

  const emptyLease = JSON.stringify({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { namespace, name },
  });
  const help = `create it yourself (Argo CD does not sync Leases): echo '${emptyLease}' | kubectl create -f -`;
  writeLine(
    call.stderr,
    `warning: the Lease ${namespace}/${name} does not exist and may not be created; ${help}`,
  );
}

/** How long Events that are still queued may delay the exit. */
const flushMilliseconds = 5000;

/**
 * Records Events while `work` runs, if `--probe-port` is set. Events expire after an hour, so they
 * are logged too.
 */
export async function withEvents<T>(
  call: Call,
  cluster: Cluster,
  work: (recorder?: EventRecorder) => Promise<T>,
): Promise<T> {
  if (call.flags['probe-port'] === undefined) return work();

  await warnOfMissingEventAccess(call, cluster);

  const recorder = createEventRecorder({
    client: cluster.target,
    reportingController: 'inplace.gardener.cloud/conductor',
  });
  const record: EventRecorder['record'] = (event) => {
    writeLine(call.stderr, formatEvent(event));
    recorder.record(event);
  };

  try {
    return await work({ ...recorder, record });
  } finally {
    await recorder.stop(AbortSignal.timeout(flushMilliseconds));
  }
}

/** Events about nodes go to `default`, and those about the Lease go to its namespace. */
const eventNamespaces = ['default', 'kube-system'];

/** Warns if Events may not be recorded. Older manifests do not allow that, so it is no error. */
async function warnOfMissingEventAccess(call: Call, cluster: Cluster): Promise<void> {
  const isRefused = await Promise.all(
    eventNamespaces.map((namespace) => lacksAccess(cluster, eventAccess, namespace)),
  );
  const refused = eventNamespaces.filter((_, index) => isRefused[index]);
  if (refused.length === 0) return;

  writeLine(
    call.stderr,
    `warning: may not record Events in ${refused.join(' and ')}; generate and apply the manifests of this Deployment again`,
  );
}

/** Formats an Event for the log, as in `warning: Event REASON on node/gpu-1: NOTE`. */
function formatEvent({ type, reason, regarding, note }: Occurrence): string {
  const level = type === 'Warning' ? 'warning' : 'note';
  const name = 'name' in regarding ? regarding.name : nameOf(regarding);
  return `${level}: Event ${reason} on ${regarding.kind?.toLowerCase()}/${name}: ${note}`;
}

/** Access reviews are retried this long, so that a restarted API server causes no warning. */
const patienceMilliseconds = 10_000;

/** Whether an access review refuses one of the rules. A review that fails refuses nothing. */
async function lacksAccess(
  { target, options }: Cluster,
  rules: readonly AccessRule[],
  namespace: string,
): Promise<boolean> {
  const question = { ...options, namespace, patienceMilliseconds };
  const missing = await missingAccess(target, rules, question).catch(() => []);
  return missing.length > 0;
}
