import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { annotationsOf, listed, nameOf } from '@gardener-inplace/api/helpers';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import { indexMembers, type LoadedPools, narrowPools } from '../pools/find-pool.js';
import { inPlacePool } from '../pools/kinds/in-place-pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { confirm } from '../steering/confirm.js';
import { parseDryRunMode, dryRunSuffix } from '../steering/dry-run.js';
import { nodeNames } from '../steering/node-names.js';
import { nodeWriteAttempts } from '../steering/node-write.js';
import { readReasonFlag } from '../steering/reason.js';
import { requireNodeRights } from '../steering/require-rights.js';
import { exitCodeFor } from '../steering/unchanged.js';

/** The next value of a node's annotation: null removes it, and undefined leaves it. */
type Decide = (node: Node) => string | null | undefined;

/**
 * Requests the update of nodes, or withdraws that. Everything is checked before the first node is
 * touched.
 */
export async function execute(call: Call): Promise<number> {
  const dryRun = parseDryRunMode(call);
  const names = nodeNames(call);
  const reason = readReasonFlag(call);
  const { undo = false } = call.flags;
  return withCluster(call, async (cluster) => {
    const loaded = await readVisiblePools(cluster, 'none');
    // A request can also be withdrawn from a node that has left its pool.
    const nodes = names.map(
      (name) =>
        loaded.objects.nodes.find((node) => nameOf(node) === name) ??
        indexMembers(call, loaded)(name).node,
    );
    const decide: Decide = (node) =>
      undo ? decideWithdrawal(call, loaded, node) : decideRequest(call, loaded, node, reason);
    const open = nodes.filter((node) => decide(node) !== undefined);
    if (open.length > 0 && dryRun !== 'client') await requireNodeRights(cluster, [{}]);
    if (open.length > 0 && !undo) {
      for (const node of open) tellConsequences(call, requireInPlacePool(call, loaded, node), node);
      if (dryRun === 'none') await confirm(call, `drain and update ${open.map(nameOf).join(', ')}`);
    }
    const result = `${undo ? 'request withdrawn' : 'update requested'}${dryRunSuffix(dryRun)}`;
    let isChanged = false;
    for (const node of nodes) {
      const isWritten =
        dryRun === 'client'
          ? open.includes(node)
          : await annotate(cluster, node, decide, dryRun === 'server');
      writeLine(call.stdout, `node/${nameOf(node)} ${isWritten ? result : 'unchanged'}`);
      isChanged ||= isWritten;
    }
    return exitCodeFor(call, isChanged);
  });
}

const refusal = (node: Node, detail: string, help: string): Problem =>
  new Problem('REQUEST_REFUSED', { where: `node/${nameOf(node)}`, detail, help });

function requireInPlacePool(call: Call, loaded: LoadedPools, node: Node): InPlacePool {
  const { obeyed = [], selectedBy } = assignmentOf(node, loaded.objects.inPlacePools ?? []);
  const named = call.pool === undefined ? undefined : narrowPools(loaded, call.pool).pools[0]!.name;
  if (named === undefined && selectedBy.length > 1) {
    throw refusal(node, `the pools ${listed(selectedBy)} select the node`, 'name one with --pool');
  }
  const obeyedPool = obeyed.find((each) => named === undefined || nameOf(each) === named);
  if (obeyedPool !== undefined) return obeyedPool;
  const { pool } = indexMembers(call, loaded)(nameOf(node));
  if (pool.kind === 'inplacepool') {
    throw refusal(node, `the node does not obey pool ${named}`, `use --pool ${pool.name}`);
  }
  const detail = `pool ${pool.name} is not an InPlacePool: it updates a node only to a new target, and has no commands to run again`;
  throw refusal(node, detail, 'change the pool, or drain and reboot the node yourself');
}

function decideRequest(
  call: Call,
  loaded: LoadedPools,
  node: Node,
  reason: string | undefined,
): string | undefined {
  const { objects } = loaded;
  const pool = requireInPlacePool(call, loaded, node);
  const { request, selectedBy } = assignmentOf(node, objects.inPlacePools ?? []);
  if (
    request?.pool !== undefined &&
    request.pool !== nameOf(pool) &&
    selectedBy.includes(request.pool)
  ) {
    throw refusal(
      node,
      `the node already has a request for pool ${request.pool}`,
      'wait for that update, or withdraw it with --undo',
    );
  }
  const value = [`pool=${nameOf(pool)}`, ...(reason ? [reason] : [])].join(' ');
  const annotated = {
    ...node,
    metadata: {
      ...node.metadata,
      annotations: { ...annotationsOf(node), [marks.updateRequest]: value },
    },
  };
  const { warnings } = inPlacePool(pool, { ...objects, nodes: [annotated] }).report(
    {},
    nowOf(call),
  ).report;
  const ignored = warnings.find(({ code }) => code === 'REQUEST_IGNORED');
  if (ignored !== undefined) throw refusal(node, ignored.detail, ignored.help);
  return request?.pool === nameOf(pool) ? undefined : value;
}

function decideWithdrawal(call: Call, loaded: LoadedPools, node: Node): null | undefined {
  const { inPlacePools = [] } = loaded.objects;
  const { request } = assignmentOf(node, inPlacePools);
  if (request === undefined) return undefined;
  if (
    call.pool !== undefined &&
    !narrowPools(loaded, call.pool).pools.some(({ name }) => name === request.pool)
  ) {
    return undefined;
  }
  const asked = inPlacePools.filter((each) => nameOf(each) === request.pool);
  const hasBegun =
    assignmentOf(node, asked).isClaimedOnRequest === true &&
    ['Ready', 'Updating'].includes(decodeNode(node).phase);
  if (!hasBegun) return null;
  const help = `wait for the update; see ${commandsFor(call, '').explain(nameOf(node))}`;
  throw refusal(node, 'it is too late to withdraw the request, because the drain has ended', help);
}

function tellConsequences(call: Call, pool: InPlacePool, node: Node): void {
  const { reboot = 'Never', paused, orchestrationType, policy } = pool.spec;
  const name = nameOf(pool);
  const commands = commandsFor(call, '');
  const note = (text: string) =>
    writeLine(call.stderr, `note: node/${nameOf(node)}: pool ${name} ${text}`);
  if (reboot === 'Never') note('runs its commands, but does not reboot');
  if (paused === true) note(`is paused, so the request waits for ${commands.resume(name)}`);
  if (orchestrationType === 'Manual') {
    note(`is manual, so the request waits for ${commands.select(nameOf(node), name)}`);
  }
  const isCordonedByOthers =
    node.spec?.unschedulable === true && decodeNode(node).marks.claim === undefined;
  if (isCordonedByOthers && policy?.['skipForeignCordons'] !== false) {
    note(
      'skips cordoned nodes, so the request waits; to update them and keep their cordon, set skipForeignCordons: false',
    );
  }
}

/**
 * The write is conditional, so a withdrawal cannot cross the end of the drain. Resolves to whether
 * something was written.
 */
async function annotate(
  { target, options }: Cluster,
  first: Node,
  decide: Decide,
  dryRun: boolean,
): Promise<boolean> {
  const address = { name: nameOf(first) };
  let node = first;
  for (let attempt = 1; ; attempt += 1) {
    const value = decide(node);
    if (value === undefined) return false;
    const body = {
      metadata: {
        resourceVersion: node.metadata?.resourceVersion,
        annotations: { [marks.updateRequest]: value },
      },
    };
    try {
      await target.patch(resources.nodes, address, { type: 'merge', body }, { ...options, dryRun });
      return true;
    } catch (error) {
      if (!isKubeError(error, 'Conflict') || attempt === nodeWriteAttempts) throw error;
      node = await target.get<Node>(resources.nodes, address, options);
    }
  }
}
