// Finds out whether a retry that is written to the cluster really begins. The write alone does
// nothing: the pool's program has to run, and must not be held back.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Node, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { sameContent } from '@gardener-inplace/api/internal';
import { listAll } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import type { blockerCodes } from '@gardener-inplace/rollout';
import type { Cluster } from '../cluster/cluster.js';
import { getNode } from '../cluster/get-node.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import { ifVisible } from '../cluster/visible.js';
import type { Call } from '../command-line/command.js';
import { formatBlockerDetail } from '../output/advice.js';
import { isAboutMissingLeader, reportPools } from '../output/pool-report.js';
import type { PoolMember, ReportedPool } from '../pools/pool.js';
import { nowOf } from '../run-options.js';

const pollMilliseconds = 500;
/** A running program of `runNodeRollout` takes a retried node up within this time. */
const reactionMilliseconds = 10_000;
/** The server's times have whole seconds, and this computer's clock may differ a little. */
const clockToleranceMilliseconds = 5000;

/** The reasons for which a retried node is not drained, or not updated after its drain. */
const holdingCodes: readonly string[] = [
  'UNREADABLE',
  'RECORD_UNREADABLE',
  'POOL_INVALID',
  'POOL_OVERLAP',
  'OTHER_POOL_FIRST',
  'PAUSED',
  'CONTROL_PLANE',
  'TWO_ETCD_MEMBERS',
  'NODE_UNREACHABLE',
  'KUBELET_SILENT',
  'DELETION',
] satisfies (keyof typeof blockerCodes)[];

/** A node whose retry is written. */
export interface RetriedNode {
  readonly member: PoolMember;
  /** The Node as the retry has left it. */
  readonly node: Node;
}

/** Returns why each retry does not begin, by node name. A retry that begins has no entry. */
export async function findWaitingRetries(
  call: Call,
  cluster: Cluster,
  retried: readonly RetriedNode[],
): Promise<ReadonlyMap<string, string>> {
  const pools = await readReports(call, cluster, retried);
  const reasons = new Map<string, string>();

  async function addReason({ member, node }: RetriedNode): Promise<void> {
    const { name, kind, namespace } = member.pool;
    const pool = pools.find(
      (each) =>
        each.pool === name && each.namespace === namespace && each.advice.pool.kind === kind,
    );
    const reason = pool && findObstacle(member.name, pool);
    if (reason !== undefined) {
      reasons.set(member.name, reason);
    } else if (kind === 'lease' && !(await isTakenUp(call, cluster, node))) {
      const blocker = pool?.report.nodes.find((each) => each.node === member.name)?.blocker;
      const next = blocker?.code === 'UPDATE_SILENT' ? blocker.cause : 'check that it is running';
      reasons.set(member.name, `the pool's program has not reacted; ${next}`);
    }
  }

  await Promise.all(retried.map(addReason));
  return reasons;
}

/** Reads the pools as `status` does, or without pods if the user may not list them. */
async function readReports(
  call: Call,
  cluster: Cluster,
  [first, ...others]: readonly RetriedNode[],
): Promise<readonly ReportedPool[]> {
  const subject = others.length === 0 ? first?.member.name : undefined;
  const loaded =
    (await ifVisible(readVisiblePools(cluster, { about: 'reasons', subject }))) ??
    (await readVisiblePools(cluster, 'none'));
  return reportPools(call, loaded, {}, nowOf(call));
}

function findObstacle(name: string, { report, absence, advice }: ReportedPool): string | undefined {
  const warning = absence && report.warnings.find(isAboutMissingLeader);
  if (warning !== undefined) return `${warning.detail}; ${warning.help}`;

  const blocker = report.nodes.find(({ node }) => node === name)?.blocker;
  if (blocker === undefined || !holdingCodes.includes(blocker.code)) return undefined;
  return formatBlockerDetail(blocker, advice, [name]);
}

/**
 * Waits for the program to take the next step on the node. Between two updates such a program
 * renews no Lease, so nothing else shows that it runs.
 */
async function isTakenUp({ signal }: Call, cluster: Cluster, retried: Node): Promise<boolean> {
  for (let waited = 0; waited < reactionMilliseconds; waited += pollMilliseconds) {
    await sleep(pollMilliseconds, undefined, { signal });
    const node = await getNode(cluster, nameOf(retried));
    if (!sameContent(node.metadata?.annotations, retried.metadata?.annotations)) return true;
    if (await hasEvictedPod(cluster, retried)) return true;
  }
  return false;
}

/** A drain that makes progress writes nothing to its Node, so only its pods show it. */
async function hasEvictedPod({ target, options }: Cluster, node: Node): Promise<boolean> {
  const fieldSelector = `spec.nodeName=${nameOf(node)}`;
  const pods = await ifVisible(listAll<Pod>(target, resources.pods, { ...options, fieldSelector }));
  const claimedAt = Date.parse(decodeNode(node).marks.claim?.since ?? '');

  return (pods?.items ?? []).some(({ metadata }) => {
    const graceMilliseconds = (metadata?.deletionGracePeriodSeconds ?? 0) * 1000;
    const evictedAt = Date.parse(metadata?.deletionTimestamp ?? '') - graceMilliseconds;
    return evictedAt >= claimedAt - clockToleranceMilliseconds;
  });
}
