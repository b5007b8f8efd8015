// `release --failed` puts a node back into service whose InPlacePool was deleted after its update
// had failed. That needs neither the pool nor the controller.
import { type InPlacePool, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { selectsNode } from '@gardener-inplace/api/internal';
import { isKubeError, listAll } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import type { PatchWrite } from '@gardener-inplace/rollout';
import { planOrphanedNodes } from '@gardener-inplace/rollout/nodes';
import type { Cluster } from '../cluster/cluster.js';
import { getNode } from '../cluster/get-node.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { type DryRunMode, formatOutcome } from './dry-run.js';
import { retryOnConflict } from './retry-on-conflict.js';

/**
 * Releases the nodes, and resolves to whether any was changed. All nodes are checked before the
 * first one is changed.
 */
export async function releaseFailedNodes(
  call: Call,
  cluster: Cluster,
  names: readonly string[],
  dryRun: DryRunMode,
): Promise<boolean> {
  const pools = await listInPlacePools(cluster);
  const nodes = await Promise.all(names.map((name) => getNode(cluster, name)));
  for (const node of nodes) requireReleasable(call, node, pools);

  const nodesToRelease = nodes.filter((node) => planNextPatch(call, node) !== undefined);
  for (const node of nodes) {
    const isChanged = nodesToRelease.includes(node);
    if (isChanged && dryRun !== 'client') await release(call, cluster, node, dryRun);
    const outcome = formatOutcome('released', { isChanged, dryRun });
    writeLine(call.stdout, `node/${nameOf(node)} ${outcome}`);
  }
  return nodesToRelease.length > 0;
}

async function listInPlacePools({ target, options }: Cluster): Promise<readonly InPlacePool[]> {
  try {
    const { items } = await listAll<InPlacePool>(target, resources.inPlacePools, options);
    return items;
  } catch (error) {
    // The CRD is not installed.
    if (isKubeError(error, 'NotFound')) return [];
    throw error;
  }
}

function requireReleasable(call: Call, node: Node, pools: readonly InPlacePool[]): void {
  const refusal = (detail: string, help: string): Problem =>
    new Problem('USAGE', { where: `node/${nameOf(node)}`, detail, help });

  // A node that a pool selects has to be retried instead, so that its update is finished.
  const pool = pools.find((each) => selectsNode(each, node));
  if (pool !== undefined) {
    throw refusal(
      `the InPlacePool ${nameOf(pool)} selects the node`,
      'retry a failed update; --failed is for nodes without a pool',
    );
  }

  const { phase } = decodeNode(node);
  if (phase === 'Updating') throw refusal('its agent is still at work', 'wait for its result');
  if (phase !== 'Idle' && planNextPatch(call, node) === undefined) {
    throw refusal(
      'the node has no finished update of an InPlacePool',
      'check its agent, or retry it in its own pool',
    );
  }
}

/** Plans the next step of the release. Returns undefined if nothing is left to do. */
function planNextPatch(call: Call, node: Node): PatchWrite | undefined {
  // No pool selects the node, so the planner may treat every pool that its marks name as deleted.
  const existingPools: readonly InPlacePool[] = [];
  const releasesFailed = true;
  const decisions = planOrphanedNodes([node], existingPools, nowOf(call), releasesFailed);
  return decisions.flatMap(({ writes }) => writes).find((write) => write.verb === 'patch');
}

/** Releases a node in several patches, because the ready mark is removed before the cordon. */
async function release(
  call: Call,
  cluster: Cluster,
  node: Node,
  dryRun: Exclude<DryRunMode, 'client'>,
): Promise<void> {
  let current: Node | undefined = node;
  while (current !== undefined) {
    current = await sendNextPatch(call, cluster, current, dryRun);
    // A dry run stores nothing for the next patch to build on.
    if (dryRun === 'server') return;
  }
}

/** Resolves to the patched node, or to undefined if nothing is left to do. */
function sendNextPatch(
  call: Call,
  cluster: Cluster,
  node: Node,
  dryRun: Exclude<DryRunMode, 'client'>,
): Promise<Node | undefined> {
  const name = nameOf(node);
  return retryOnConflict({
    initial: node,
    async write(current) {
      const patch = planNextPatch(call, current);
      if (patch === undefined) return undefined;

      return cluster.target.patch<Node>(resources.nodes, { name }, patch, {
        ...cluster.options,
        subresource: patch.subresource,
        dryRun: dryRun === 'server',
      });
    },
    reread: () => getNode(cluster, name),
  });
}
