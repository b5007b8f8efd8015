// `kubectl inplace hold` makes a rollout skip nodes, and `kubectl inplace release` takes that back.
// Both look up every node before they change the first one.
import { marks, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { type Hold, holdPatch } from '@gardener-inplace/rollout';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import { getNode } from '../cluster/get-node.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import { type SteeredPool, warnIfIgnored } from '../pools/automatic-pools.js';
import { membersOf } from '../pools/find-node.js';
import { obeysInPlacePools } from '../pools/in-place-facts.js';
import type { PoolMember } from '../pools/pool.js';
import { requireCancelable, writeCancellation } from '../steering/cancel-drain.js';
import { classifyDrain, type DrainState } from '../steering/drain-state.js';
import { type DryRunMode, formatOutcome, parseDryRunMode } from '../steering/dry-run.js';
import { exitCodeFor } from '../steering/exit-code.js';
import { parseHold } from '../steering/hold-flags.js';
import { nodeNames } from '../steering/node-names.js';
import { releaseFailedNodes } from '../steering/release-failed.js';

export async function execute(call: Call): Promise<number> {
  const names = nodeNames(call);
  const dryRun = parseDryRunMode(call);
  const hold = call.command === 'hold' ? parseHold(call) : undefined;

  const isChanged = await withCluster(call, async (cluster) => {
    if (call.flags.failed) return releaseFailedNodes(call, cluster, names, dryRun);

    const nodes = await Promise.all(names.map((name) => getNode(cluster, name)));
    if (hold === undefined) await releaseNodes(call, cluster, nodes, dryRun);
    else if (hold.cancelDrain) await cancelDrains(call, cluster, nodes, hold, dryRun);
    else await holdNodes(call, cluster, nodes, hold, dryRun);
    return nodes.some((node) => needsPatch(node, hold));
  });
  return exitCodeFor(call, isChanged);
}

async function releaseNodes(
  call: Call,
  cluster: Cluster,
  nodes: readonly Node[],
  dryRun: DryRunMode,
): Promise<void> {
  for (const node of nodes) {
    const patched = await patchHold(cluster, node, undefined, dryRun);
    printOutcome(call, node, undefined, dryRun);

    if (decodeNode(patched).phase === 'Failed') {
      writeLine(
        call.stderr,
        `warning: node/${nameOf(node)} has failed; retry it, or release it with --failed if its pool is gone`,
      );
    }
  }
}

async function holdNodes(
  call: Call,
  cluster: Cluster,
  nodes: readonly Node[],
  hold: Hold,
  dryRun: DryRunMode,
): Promise<void> {
  for (const node of nodes) {
    const patched = await patchHold(cluster, node, hold, dryRun);
    printOutcome(call, node, hold, dryRun);

    // The server's response shows whether the node was selected before the hold arrived.
    const warning = describeLateHold(call, patched, hold);
    if (warning !== undefined) writeLine(call.stderr, `warning: node/${nameOf(node)} ${warning}`);
  }

  if (!nodes.every(obeysInPlacePools)) {
    warnIfHoldIsIgnored(call, nodes, await readMembersIfPossible(cluster));
  }
}

async function cancelDrains(
  call: Call,
  cluster: Cluster,
  nodes: readonly Node[],
  hold: Hold,
  dryRun: DryRunMode,
): Promise<void> {
  const members = membersOf(await readVisiblePools(cluster, 'none'));
  // The warning comes first, because a user whose request is refused also needs to know what can
  // stop the pool.
  warnIfHoldIsIgnored(call, nodes, members);
  const drains = nodes.map((node) => requireCancelable(call, node, members));

  for (const drain of drains) {
    const { node } = drain;
    const state =
      needsPatch(node, hold) && dryRun !== 'client'
        ? await writeCancellation(call, cluster, drain, hold, dryRun)
        : drain.state;
    printOutcome(call, node, hold, dryRun);
    writeLine(call.stderr, `note: node/${nameOf(node)} ${describeCancellation(state, dryRun)}`);
  }
}

/**
 * Writes the hold, or removes it if `hold` is undefined. Resolves to the server's response, or to
 * the node itself if nothing was sent.
 */
async function patchHold(
  { target, options }: Cluster,
  node: Node,
  hold: Hold | undefined,
  dryRun: DryRunMode,
): Promise<Node> {
  if (!needsPatch(node, hold) || dryRun === 'client') return node;
  return target.patch<Node>(
    resources.nodes,
    { name: nameOf(node) },
    { type: 'merge', body: holdPatch(hold) },
    { ...options, dryRun: dryRun === 'server' },
  );
}

function needsPatch({ metadata }: Node, hold: Hold | undefined): boolean {
  const { annotations } = holdPatch(hold).metadata;
  // In a merge patch, null means that the annotation is absent.
  return Object.entries(annotations).some(
    ([key, value]) => (metadata?.annotations?.[key] ?? null) !== value,
  );
}

function printOutcome(call: Call, node: Node, hold: Hold | undefined, dryRun: DryRunMode): void {
  const action = hold === undefined ? 'released' : `held until ${hold.until ?? 'it is released'}`;
  const outcome = formatOutcome(action, { isChanged: needsPatch(node, hold), dryRun });
  writeLine(call.stdout, `node/${nameOf(node)} ${outcome}`);
}

/** Says why a plain hold comes too late for a node. Returns undefined if the hold works. */
function describeLateHold(call: Call, node: Node, hold: Hold): string | undefined {
  const state = classifyDrain(node);
  if (state === 'none' || state === 'by-conductor') return undefined;
  if (state === 'failed') {
    return 'has failed, and a hold does not change that; retry it, or set it aside';
  }
  if (state === 'by-controller') {
    const command = commandsFor(call, '').cancelDrain(nameOf(node), hold);
    return `is being drained, and a plain hold does not stop an update that has begun; to get the node back, run ${command}`;
  }
  return 'is already selected; the hold does not stop an update that has begun';
}

function describeCancellation(state: DrainState, dryRun: DryRunMode): string {
  if (state === 'none') return 'is not being drained';
  if (dryRun !== 'none') return 'is being drained, and the hold would cancel that';
  if (state === 'by-conductor') {
    return 'is uncordoned once roll has seen the hold; the next node is then drained, unless you stop roll';
  }
  return 'is uncordoned once its controller has seen the hold; the next node is then drained, unless you pause the pool';
}

/**
 * Reads the nodes of all pools. A plain hold needs no more than the permission to patch its nodes,
 * so it must not fail because the pools cannot be read.
 */
async function readMembersIfPossible(cluster: Cluster): Promise<readonly PoolMember[]> {
  try {
    return membersOf(await readVisiblePools(cluster, 'none'));
  } catch (error) {
    if (isKubeError(error)) return [];
    throw error;
  }
}

/** Warns of pools in which Gardener selects the nodes by itself, and so ignores holds. */
function warnIfHoldIsIgnored(
  call: Call,
  nodes: readonly Node[],
  members: readonly PoolMember[],
): void {
  const poolByNode = new Map(members.map(({ name, pool }) => [name, pool]));
  const pools = nodes
    .map((node) => poolByNode.get(nameOf(node)) ?? poolFromLabel(node))
    .filter((pool) => pool !== undefined);
  warnIfIgnored(call, pools, 'the hold');
}

/** The label gives the name of a worker pool, but does not show whether the pool is automatic. */
function poolFromLabel({ metadata }: Node): SteeredPool | undefined {
  const name = metadata?.labels?.[marks.pool];
  return name === undefined ? undefined : { name, namespace: '', gardenerSelects: 'if-automatic' };
}
