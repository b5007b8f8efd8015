// Lets `retry` take an update over from a silent process of `runNodeRollout`. No replica begins an
// update while the note of another call is open, so the retry has to end that note.
import { setTimeout as sleep } from 'node:timers/promises';
import { resources } from '@gardener-inplace/api';
import { callKeysOf, updatesLeaseOf } from '@gardener-inplace/controller/internal';
import { isKubeError, type KubeObject, requireAccess } from '@gardener-inplace/kube-runtime';
import { isAgentUpdatingHost } from '@gardener-inplace/node-state/internal';
import { type OpenCall, shortestSilenceMilliseconds } from '@gardener-inplace/rollout/internal';
import type { Cluster } from '../cluster/cluster.js';
import { openCallOf } from '../cluster/open-calls.js';
import { isHidden } from '../cluster/visible.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import type { PoolMember } from '../pools/pool.js';
import { Problem } from '../problem/problem.js';
import type { DryRunMode } from './dry-run.js';
import { retryOnConflict } from './retry-on-conflict.js';

const pollMilliseconds = 1000;

/** A call of `update` whose process has stopped showing life. */
export interface SilentCall extends OpenCall {
  readonly member: PoolMember;
  readonly lease: ReturnType<typeof updatesLeaseOf>;
}

/**
 * Returns the open call of a node if it has stopped or its process is silent. Unless a replica has
 * seen the silence, the call is watched for several renewals, because its note has another clock.
 *
 * @throws Problem if the node has failed, but its call is still running.
 */
export async function findSilentCall(
  call: Call,
  cluster: Cluster,
  member: PoolMember,
): Promise<SilentCall | undefined> {
  const { name, node, phase, pool } = member;
  const mayHaveCall = phase === 'Ready' || phase === 'Updating' || phase === 'Failed';
  if (pool.kind !== 'lease' || !mayHaveCall) return undefined;

  const lease = updatesLeaseOf(pool);
  const readCall = async () => openCallOf(node, await readLease(cluster, lease, member));
  const first = await readCall();
  if (first === undefined) return undefined;
  if (first.hasStopped) return { ...first, member, lease };
  if (first.report === undefined) {
    const seconds = shortestSilenceMilliseconds / 1000;
    writeLine(
      call.stderr,
      `note: waiting up to ${seconds}s for a heartbeat of the process that updates node/${name}`,
    );
  }

  let current: OpenCall | undefined = first;
  for (let waited = 0; current?.sign === first.sign; waited += pollMilliseconds) {
    const isSilent = current.report !== undefined || waited >= shortestSilenceMilliseconds;
    if (isSilent) return { ...current, member, lease };

    await sleep(pollMilliseconds, undefined, { signal: call.signal });
    current = await readCall();
  }

  if (current !== undefined && phase === 'Failed') throw stillRunning(member);
  return undefined;
}

/** Resolves to undefined if there is no Lease. A refusal is an error if a call may be running. */
async function readLease(
  { target, options }: Cluster,
  lease: SilentCall['lease'],
  member: PoolMember,
): Promise<KubeObject | undefined> {
  try {
    return await target.get(resources.leases, lease, options);
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    if (isHidden(error) && !isAgentUpdatingHost(member)) return undefined;
    throw error;
  }
}

/** Checks that the user may end the calls. Throws as `requireNodeRights`. */
export async function requireRightsToEnd(
  { target, options }: Cluster,
  calls: readonly SilentCall[],
): Promise<void> {
  for (const { lease } of calls) {
    const rule = {
      apiGroups: [resources.leases.group],
      resources: [resources.leases.plural],
      resourceNames: [lease.name],
      verbs: ['patch'],
    };
    await requireAccess(target, [rule], { ...options, namespace: lease.namespace });
  }
}

/**
 * Notes that the call is over, as its process would have done at a clean stop.
 *
 * @throws Problem if the call has shown life meanwhile, as while the user was asked.
 */
export async function endSilentCall(
  cluster: Cluster,
  { member, lease, sign, endNote }: SilentCall,
  dryRun: Exclude<DryRunMode, 'client'>,
): Promise<void> {
  const { target, options } = cluster;
  const keys = callKeysOf(member.name);
  const annotations = { [keys.note]: JSON.stringify(endNote), [keys.report]: null };
  const read = () => target.get(resources.leases, lease, options);

  await retryOnConflict({
    initial: await read(),
    async write(stored) {
      if (openCallOf(member.node, stored)?.sign !== sign) throw stillRunning(member);

      const body = { metadata: { resourceVersion: stored.metadata?.resourceVersion, annotations } };
      await target.patch(
        resources.leases,
        lease,
        { type: 'merge', body },
        { ...options, dryRun: dryRun === 'server' },
      );
    },
    reread: read,
  });
}

const stillRunning = ({ name, pool }: PoolMember): Problem =>
  new Problem('UPDATE_RUNNING', {
    where: `node/${name} of pool ${pool.name}`,
    detail: 'a process has shown that it is still at work on the node',
    help: 'wait until its update ends, or stop that process',
  });
