import { nameOf } from '@gardener-inplace/api/helpers';
import { type ConductorOptions, eventAccess } from '@gardener-inplace/controller';
import {
  type Check,
  createEventRecorder,
  createMetrics,
  type EventRecorder,
  type Metrics,
  missingAccess,
  type Occurrence,
  startProbeServer,
} from '@gardener-inplace/kube-runtime';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { Cluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { readLease } from './start.js';

/** What `--probe-port` turns on, for a conductor that runs as a Deployment. */
export type Probes = Pick<ConductorOptions, 'onWatching'> & { readonly metrics?: Metrics };

const unusable = (detail: string): Problem =>
  new Problem('USAGE', {
    where: 'kubectl inplace roll --probe-port',
    detail,
    help: 'use a free port such as 8081, or 0 for any',
  });

/**
 * Serves /healthz, /readyz and /metrics while `work` runs. An unreachable API server affects
 * readiness only.
 */
export async function withProbes<T>(call: Call, work: (probes: Probes) => Promise<T>): Promise<T> {
  const port = call.flags['probe-port'];
  if (port === undefined) return work({});
  if (!/^\d+$/.test(port) || Number(port) > 65_535) {
    throw unusable(`${JSON.stringify(port)} is not a port`);
  }
  const metrics = createMetrics({ program: 'kubectl-inplace', version: call.version ?? 'unknown' });
  let checks: Readonly<Record<'live' | 'ready', Check>> = {
    live: () => undefined,
    ready: () => 'the pool has not been read yet',
  };
  const server = await startProbeServer({
    port: Number(port),
    metrics,
    healthz: { loop: () => checks.live() },
    readyz: { pool: () => checks.ready() },
  }).catch((error: NodeJS.ErrnoException) => {
    throw unusable(`port ${port} cannot be opened (${error.code ?? 'unknown'})`);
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

/** A server that has just restarted must not cause a warning about permissions. */
const patienceMilliseconds = 10_000;

/**
 * The first write to the Lease comes with the first rollout, which may be weeks after the user has
 * read the log of a new Deployment.
 */
export async function warnOfMissingLease(
  call: Call,
  cluster: Cluster,
  pool: string,
): Promise<void> {
  if ((await readLease(cluster, pool)) !== undefined) return;
  const { namespace, name } = conductorLease(pool);
  const creation = [
    { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['create'] },
  ];
  const missing = await missingAccess(cluster.target, creation, {
    ...cluster.options,
    namespace,
    patienceMilliseconds,
  }).catch(() => []);
  if (missing.length === 0) return;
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

/** Events about nodes go to `default`, and those about the Lease to its namespace. */
const eventNamespaces = ['default', 'kube-system'];
const flushMilliseconds = 5000;

/** Events expire after an hour, so the log has them too. */
function eventLine({ type, reason, regarding, note }: Occurrence): string {
  const name = 'name' in regarding ? regarding.name : nameOf(regarding);
  const subject = `${regarding.kind?.toLowerCase()}/${name}`;
  return `${type === 'Warning' ? 'warning' : 'note'}: Event ${reason} on ${subject}: ${note}`;
}

/**
 * Records and logs Events while `work` runs. Older manifests do not allow that, which only deserves
 * a warning.
 */
export async function withEvents<T>(
  call: Call,
  { target, options }: Cluster,
  work: (recorder?: EventRecorder) => Promise<T>,
): Promise<T> {
  if (call.flags['probe-port'] === undefined) return work();
  const missing = await Promise.all(
    eventNamespaces.map((namespace) =>
      missingAccess(target, eventAccess, { ...options, namespace, patienceMilliseconds }).catch(
        () => [],
      ),
    ),
  );
  const refused = eventNamespaces.filter((_, at) => missing[at]?.length);
  if (refused.length > 0) {
    writeLine(
      call.stderr,
      `warning: may not record Events in ${refused.join(' and ')}; generate and apply the manifests of this Deployment again`,
    );
  }
  const recorder = createEventRecorder({
    client: target,
    reportingController: 'inplace.gardener.cloud/conductor',
  });
  const record: EventRecorder['record'] = (event) => {
    writeLine(call.stderr, eventLine(event));
    recorder.record(event);
  };
  try {
    return await work({ ...recorder, record });
  } finally {
    await recorder.stop(AbortSignal.timeout(flushMilliseconds));
  }
}
