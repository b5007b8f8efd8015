import { type InPlacePool, marks, type Node, resources, timeOf } from '@gardener-inplace/api';
import { nameOf, readDuration, selectsNode } from '@gardener-inplace/api/helpers';
import { isKubeError, listAll } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { type Hold, holdPatch } from '@gardener-inplace/rollout';
import { planOrphanedNodes } from '@gardener-inplace/rollout/nodes';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import { getNode } from '../cluster/get-node.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import { type SteeredPool, warnIfIgnored } from '../pools/automatic-pools.js';
import { type LoadedPools, membersOf } from '../pools/find-pool.js';
import { obeysInPlacePools } from '../pools/in-place-facts.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import {
  readNodesAndPools,
  requireCancelable,
  writeCancellation,
} from '../steering/cancel-drain.js';
import { type DrainState, classifyDrain } from '../steering/drain-state.js';
import { parseDryRunMode, dryRunSuffix } from '../steering/dry-run.js';
import { nodeNames } from '../steering/node-names.js';
import { readReasonFlag } from '../steering/reason.js';
import { exitCodeFor } from '../steering/unchanged.js';

/** RFC 3339 has four digits for the year. */
const latestEnd = Date.parse('9999-12-31T23:59:59Z');

/** `hold` and `release`. Every node is looked up before the first one is changed. */
export async function execute(call: Call): Promise<number> {
  const names = nodeNames(call);
  const dryRun = parseDryRunMode(call);
  if (call.flags.failed) return withCluster(call, (cluster) => releaseFailed(call, cluster, names));
  const hold = call.command === 'hold' ? requestedHold(call) : undefined;
  if (hold?.cancelDrain === true) {
    return withCluster(call, (cluster) => cancelDrains(call, cluster, names, hold));
  }
  const body = holdPatch(hold);
  return withCluster(call, async (cluster) => {
    const nodes = await Promise.all(names.map((name) => getNode(cluster, name)));
    const options = { ...cluster.options, dryRun: dryRun === 'server' };
    for (const node of nodes) {
      const name = nameOf(node);
      const isSent = differs(node, hold) && dryRun !== 'client';
      // The server's answer shows whether a selection came first.
      const after = isSent
        ? await cluster.target.patch<Node>(
            resources.nodes,
            { name },
            { type: 'merge', body },
            options,
          )
        : node;
      writeLine(call.stdout, resultLine(call, node, hold));
      const warning =
        hold === undefined ? describeReleaseWarning(after) : describeHoldWarning(call, after, hold);
      if (warning !== undefined) writeLine(call.stderr, `warning: node/${name} ${warning}`);
    }
    if (hold !== undefined && !nodes.every(obeysInPlacePools)) {
      warnIfHoldIsIgnored(call, nodes, await readPoolsIfPossible(cluster));
    }
    const isChanged = nodes.some((node) => differs(node, hold));
    return exitCodeFor(call, isChanged);
  });
}

/**
 * A plain hold needs no more than the right to patch its nodes, so it must not fail because the
 * pools cannot be read.
 */
async function readPoolsIfPossible(cluster: Cluster): Promise<LoadedPools | undefined> {
  try {
    return await readVisiblePools(cluster, 'none');
  } catch (error) {
    if (isKubeError(error)) return undefined;
    throw error;
  }
}

function warnIfHoldIsIgnored(
  call: Call,
  nodes: readonly Node[],
  loaded: LoadedPools | undefined,
): void {
  const members = loaded === undefined ? [] : membersOf(loaded);
  const poolByNode = new Map(members.map(({ name, pool }) => [name, pool]));
  const pools = nodes.flatMap((node) => poolByNode.get(nameOf(node)) ?? poolByLabel(node) ?? []);
  warnIfIgnored(call, pools, 'the hold');
}

function poolByLabel({ metadata }: Node): SteeredPool | undefined {
  const name = metadata?.labels?.[marks.pool];
  return name === undefined ? undefined : { name, namespace: '', gardenerSelects: 'if-automatic' };
}

const differs = ({ metadata }: Node, hold: Hold | undefined): boolean =>
  Object.entries(holdPatch(hold).metadata.annotations).some(
    ([key, value]) => (metadata?.annotations?.[key] ?? null) !== value,
  );

function resultLine(call: Call, node: Node, hold: Hold | undefined): string {
  const result = hold === undefined ? 'released' : `held until ${hold.until ?? 'it is released'}`;
  return `node/${nameOf(node)} ${differs(node, hold) ? result + dryRunSuffix(parseDryRunMode(call)) : 'unchanged'}`;
}

const describeReleaseWarning = (node: Node): string | undefined =>
  decodeNode(node).phase === 'Failed'
    ? 'has failed; retry it, or release it with --failed if its pool is gone'
    : undefined;

function describeHoldWarning(call: Call, node: Node, hold: Hold): string | undefined {
  const state = classifyDrain(node);
  if (state === 'none' || state === 'conducted') return undefined;
  if (state === 'failed') {
    return 'has failed, and a hold does not change that; retry it, or set it aside';
  }
  if (state !== 'ours') {
    return 'is already selected; the hold does not stop an update that has begun';
  }
  const command = commandsFor(call, '').cancelDrain(nameOf(node), hold);
  return `is being drained, and a plain hold does not stop an update that has begun; to get the node back, run ${command}`;
}

async function cancelDrains(
  call: Call,
  cluster: Cluster,
  names: readonly string[],
  hold: Hold,
): Promise<number> {
  const dryRun = parseDryRunMode(call);
  const read = await readNodesAndPools(cluster, names);
  // A user whose request is refused also needs to know what can stop the pool.
  warnIfHoldIsIgnored(call, read.nodes, read.loaded);
  const drains = requireCancelable(call, read);
  for (const drain of drains) {
    const name = nameOf(drain.node);
    const isSent = differs(drain.node, hold) && dryRun !== 'client';
    const state = isSent
      ? await writeCancellation(call, cluster, drain, holdPatch(hold), dryRun === 'server')
      : drain.state;
    writeLine(call.stdout, resultLine(call, drain.node, hold));
    writeLine(call.stderr, `note: node/${name} ${noteOn(state, dryRun !== 'none')}`);
  }
  const isChanged = drains.some(({ node }) => differs(node, hold));
  return exitCodeFor(call, isChanged);
}

function noteOn(state: DrainState, isDryRun: boolean): string {
  if (state === 'none') return 'is not being drained';
  if (isDryRun) return 'is being drained, and the hold would cancel that';
  if (state === 'conducted') {
    return 'is uncordoned once roll has seen the hold; the next node is then drained, unless you stop roll';
  }
  return 'is uncordoned once its controller has seen the hold; the next node is then drained, unless you pause the pool';
}

/**
 * Needs neither the pool nor the controller. A node that a pool selects is retried instead, so that
 * its update is finished.
 */
async function releaseFailed(
  call: Call,
  cluster: Cluster,
  names: readonly string[],
): Promise<number> {
  const { target, options } = cluster;
  const dryRun = parseDryRunMode(call);
  const { items: pools } = await listAll<InPlacePool>(
    target,
    resources.inPlacePools,
    options,
  ).catch((error: unknown) =>
    isKubeError(error, 'NotFound') ? { items: [] } : Promise.reject(error as Error),
  );
  const planWrites = (node: Node) =>
    planOrphanedNodes([node], [], nowOf(call), true).flatMap(({ writes }) =>
      writes.filter((each) => 'body' in each),
    );
  const nodes = await Promise.all(names.map((name) => getNode(cluster, name)));
  for (const node of nodes) {
    const pool = pools.find((each) => selectsNode(each, node));
    const { phase } = decodeNode(node);
    const refuse = (detail: string, help: string) =>
      new Problem('USAGE', { where: `node/${nameOf(node)}`, detail, help });
    if (pool !== undefined) {
      throw refuse(
        `the InPlacePool ${nameOf(pool)} selects the node`,
        'retry a failed update; --failed is for nodes without a pool',
      );
    }
    if (phase === 'Updating') throw refuse('its agent is still at work', 'wait for its result');
    if (phase !== 'Idle' && planWrites(node).length === 0) {
      throw refuse(
        'the node has no finished update of an InPlacePool',
        'check its agent, or retry it in its own pool',
      );
    }
  }
  const taken = nodes.filter((node) => planWrites(node).length > 0);
  for (const node of nodes) {
    const name = nameOf(node);
    // The ready mark goes before the cordon, so this takes several writes.
    for (
      let [write] = taken.includes(node) && dryRun !== 'client' ? planWrites(node) : [];
      write?.verb === 'patch';
    ) {
      const sent = { ...options, subresource: write.subresource, dryRun: dryRun === 'server' };
      const after = await target
        .patch<Node>(resources.nodes, { name }, write, sent)
        .catch((error: unknown) =>
          isKubeError(error, 'Conflict') ? getNode(cluster, name) : Promise.reject(error as Error),
        );
      [write] = dryRun === 'none' ? planWrites(after) : [];
    }
    writeLine(
      call.stdout,
      `node/${name} ${taken.includes(node) ? `released${dryRunSuffix(dryRun)}` : 'unchanged'}`,
    );
  }
  return exitCodeFor(call, taken.length > 0);
}

const usage = (flag: string, detail: string, help: string): Problem =>
  new Problem('USAGE', { where: `kubectl inplace hold --${flag}`, detail, help });

function requestedHold(call: Call): Hold {
  const { until, 'cancel-drain': cancelDrain } = call.flags;
  const reason = readReasonFlag(call);
  return {
    ...(until !== undefined && { until: parseHoldEnd(until, Date.parse(nowOf(call))) }),
    ...(reason && { reason }),
    ...(cancelDrain && { cancelDrain }),
  };
}

/**
 * A time without an offset is refused: a hold that ends hours earlier than intended would go
 * unnoticed.
 */
function parseHoldEnd(text: string, now: number): string {
  const duration = readDuration(text);
  // `date` prints a space before the time with --rfc-3339, and an offset without a colon for %z.
  const stamp = text
    .toUpperCase()
    .replace(/(?<=^[\d-]{10}) /, 'T')
    .replace(/([+-]\d\d)(\d\d)$/, '$1:$2');
  const time = /T.+(Z|[+-]\d\d:\d\d)$/.test(stamp) ? timeOf(stamp) : undefined;
  const end = duration === undefined ? time : now + duration;
  const help = 'use a duration such as 8h or 3d, or a time such as 2030-01-31T18:00:00+01:00';
  if (end === undefined) {
    throw usage(
      'until',
      `${JSON.stringify(text)} is neither a duration nor a time with a UTC offset`,
      help,
    );
  }
  if (end <= now) throw usage('until', `${JSON.stringify(text)} is not in the future`, help);
  if (end > latestEnd) {
    throw usage(
      'until',
      `${JSON.stringify(text)} is too far in the future`,
      'leave out --until to hold the node until it is released',
    );
  }
  return new Date(Math.ceil(end / 1000) * 1000).toISOString().replace('.000', '');
}
