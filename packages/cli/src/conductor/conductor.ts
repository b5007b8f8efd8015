import { isKubeError, type KubeError, sleep, systemClock } from '@gardener-inplace/kube-runtime';
import {
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  planConductor,
  type PoolPolicy,
  runningPolicyWrites,
} from '@gardener-inplace/state-machine';
import type { Cluster } from '../cluster/cluster.js';
import { type PoolReader, readLease } from './pool-reader.js';
import type { OnPass } from './probes.js';
import type { Reporter } from './reporter.js';

export interface Conductor {
  readonly cluster: Cluster;
  readonly reader: PoolReader;
  readonly policy: PoolPolicy;
  readonly reporter: Reporter;
  readonly onPass: OnPass;
  /** Whether to return with this plan. */
  readonly isFinal: (plan: ConductorPlan) => boolean;
}

/** Changes come in bursts; one pass handles them all. */
const settleMilliseconds = 250;
/** The Lease and the ConfigMap are not watched, so they are read at least this often. */
const resyncMilliseconds = 10_000;
/** Longer without a pass, the conductor may have missed a canary's death. The wall clock also runs while a laptop sleeps. */
const gapMilliseconds = 45_000;
/** With the backoff, a little over ten minutes: enough for a restart of the control plane. */
const maxFailures = 70;

/** Reads, decides and applies until a plan is final. Rejects when interrupted, or with an error that retrying does not fix. */
export async function conduct(conductor: Conductor): Promise<ConductorPlan> {
  const { cluster, reader, reporter, onPass } = conductor;
  const { signal } = cluster.options;
  let lastPass: number | undefined;
  for (let failures = 0; ;) {
    signal?.throwIfAborted();
    const begun = performance.now();
    try {
      const { plan, isFinal } = await reconcile(conductor, lastPass === undefined, !(Date.now() - (lastPass ?? 0) < gapMilliseconds));
      if (isFinal) return plan;
      lastPass = Date.now();
      failures = 0;
      onPass();
      // The larger the cluster, the longer a pass takes, and the more rest this process and the API server get.
      await sleep(systemClock, Math.min(resyncMilliseconds, settleMilliseconds + 2 * (performance.now() - begun)), signal);
      const due = plan.requeueAt === undefined ? Infinity : Date.parse(plan.requeueAt) - Date.parse(cluster.now());
      await reader.waitForChange(Math.max(0, Math.min(due, resyncMilliseconds)));
    } catch (error) {
      failures += 1;
      if (signal?.aborted || !isTransient(error) || failures > maxFailures) throw error;
      if (!isLostRace(error)) reporter.warn(`${error.message}; retrying`);
      onPass(isLostRace(error) ? undefined : `a request failed (${error.reason})`);
      const backoff = Math.min(resyncMilliseconds, 100 * 2 ** failures) * (0.75 + Math.random() / 2);
      await sleep(systemClock, Math.max(backoff, (error.retryAfterSeconds ?? 0) * 1000), signal);
    }
  }
}

/** Plans from the caches, or from the server: a watch can be silent for minutes without failing. */
export async function decide({ cluster, reader, policy }: Conductor, source: 'cached' | 'live', isAfterGap: boolean) {
  const found = { ...(await reader.snapshot(source)), isAfterGap };
  const plan = (snapshot: ConductorSnapshot) => ({ snapshot, plan: planConductor(snapshot, policy, now) });
  // Taken before the pods are read, so that they prove a soak up to this time even if the process is suspended.
  const now = cluster.now();
  return plan(await reader.complete(found, source === 'live' ? plan(found).plan.reliesOn : []));
}

async function reconcile(conductor: Conductor, isFirst: boolean, isAfterGap: boolean) {
  const { cluster, policy, reporter, isFinal } = conductor;
  const preview = await decide(conductor, 'cached', isAfterGap);
  const isLive = isAfterGap || preview.plan.writes.length > 0 || isFinal(preview.plan);
  const decided = isLive ? await decide(conductor, 'live', isAfterGap) : preview;
  reporter.beforeWrites(decided.plan);
  const forPolicy = isFirst ? runningPolicyWrites(decided.snapshot, decided.plan, policy) : [];
  for (const write of [...forPolicy, ...decided.plan.writes]) {
    await send(cluster, write);
    reporter.written(write);
  }
  reporter.show(decided.plan, decided.snapshot);
  return { ...decided, isFinal: isLive && isFinal(decided.plan) && (await isOnCurrentLease(cluster, decided)) };
}

/** A plan that writes no record has no precondition. Another conductor may have started a node, and lost it, between the two reads. */
async function isOnCurrentLease(cluster: Cluster, { snapshot, plan }: Awaited<ReturnType<typeof decide>>): Promise<boolean> {
  if (plan.writes.some(({ purpose }) => purpose === 'record')) return true;
  return (await readLease(cluster, snapshot.pool))?.metadata?.resourceVersion === snapshot.lease?.metadata?.resourceVersion;
}

export async function send({ target, options }: Cluster, write: ConductorWrite, dryRun = false): Promise<void> {
  options.signal?.throwIfAborted();
  // Ctrl-C does not abort a write that is on its way: it might be applied without being reported.
  const request = { ...options, signal: undefined, dryRun };
  if (write.verb === 'create') await target.create(write.resource, write.body, request);
  else await target.patch(write.resource, write.object, { type: write.type, body: write.body }, request);
}

/** Another conductor was faster, or the node changed or left after it was read. */
const isLostRace = ({ code }: KubeError): boolean => code === 409 || code === 404;

const isTransient = (error: unknown): error is KubeError =>
  isKubeError(error) &&
  (isLostRace(error) ||
    [410, 429].includes(error.code) ||
    error.code >= 500 ||
    ['ClientNetwork', 'ClientTimeout', 'ClientResponse'].includes(error.reason));
