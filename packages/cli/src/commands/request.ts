// `kubectl inplace request` asks an InPlacePool to update nodes, and with `--undo` withdraws that
// request. It checks all nodes before it changes the first one.
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { annotationsOf, nameOf } from '@gardener-inplace/api/helpers';
import { listed } from '@gardener-inplace/api/internal';
import { decodeNode } from '@gardener-inplace/node-state';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import type { LoadedPools } from '../pools/cluster-objects.js';
import { indexMembers } from '../pools/find-node.js';
import { narrowPools } from '../pools/find-pool.js';
import { buildInPlacePool } from '../pools/kinds/in-place-pool.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { confirm } from '../steering/confirm.js';
import { type DryRunMode, formatOutcome, parseDryRunMode } from '../steering/dry-run.js';
import { exitCodeFor } from '../steering/exit-code.js';
import { nodeNames } from '../steering/node-names.js';
import { readReasonFlag } from '../steering/reason.js';
import { requireNodeRights } from '../steering/require-rights.js';
import { retryOnConflict } from '../steering/retry-on-conflict.js';

/**
 * The next value of a node's request annotation. As in a merge patch, null removes the annotation
 * and undefined leaves it as it is.
 */
type AnnotationChange = string | null | undefined;

/** For the check of permissions: the patch goes to the node itself, and has no subresource. */
const annotationPatch = {};

export async function execute(call: Call): Promise<number> {
  const dryRun = parseDryRunMode(call);
  const names = nodeNames(call);
  const reason = readReasonFlag(call);
  const { undo = false } = call.flags;

  return withCluster(call, async (cluster) => {
    const loaded = await readVisiblePools(cluster, 'none');
    const nodes = names.map((name) => requireNode(call, loaded, name));

    const planChange = (node: Node): AnnotationChange =>
      undo ? planWithdrawal(call, loaded, node) : planRequest(call, loaded, node, reason);
    const nodesToChange = nodes.filter((node) => planChange(node) !== undefined);
    if (nodesToChange.length > 0) {
      if (dryRun !== 'client') await requireNodeRights(cluster, [annotationPatch]);
      if (!undo) await confirmRequests(call, loaded, nodesToChange, dryRun);
    }

    const action = undo ? 'request withdrawn' : 'update requested';
    let isAnyChanged = false;
    for (const node of nodes) {
      const isChanged =
        dryRun === 'client'
          ? nodesToChange.includes(node)
          : await annotate(cluster, node, planChange, dryRun);
      const outcome = formatOutcome(action, { isChanged, dryRun });
      writeLine(call.stdout, `node/${nameOf(node)} ${outcome}`);
      isAnyChanged ||= isChanged;
    }
    return exitCodeFor(call, isAnyChanged);
  });
}

/** Finds a node, even one in no pool: a request can be withdrawn after the node has left. */
function requireNode(call: Call, loaded: LoadedPools, name: string): Node {
  const node = loaded.objects.nodes.find((each) => nameOf(each) === name);
  if (node !== undefined) return node;

  // The lookup in the pools throws the usual error for an unknown node.
  const findMember = indexMembers(call, loaded);
  return findMember(name).node;
}

/** Returns the annotation that requests the update, or undefined if the node has the request. */
function planRequest(
  call: Call,
  loaded: LoadedPools,
  node: Node,
  reason: string | undefined,
): string | undefined {
  const pool = requireInPlacePool(call, loaded, node);
  const poolName = nameOf(pool);
  const { request, selectedBy } = assignmentOf(node, loaded.objects.inPlacePools ?? []);
  const requestedPool = request?.pool;

  const isForOtherPool = requestedPool !== undefined && requestedPool !== poolName;
  if (isForOtherPool && selectedBy.includes(requestedPool)) {
    throw refusal(
      node,
      `the node already has a request for pool ${requestedPool}`,
      'wait for that update, or withdraw it with --undo',
    );
  }

  const value = reason ? `pool=${poolName} ${reason}` : `pool=${poolName}`;
  refuseIfIgnored(call, loaded, pool, withRequest(node, value));
  return requestedPool === poolName ? undefined : value;
}

/** Returns the InPlacePool that is to update the node. `--pool` chooses among several. */
function requireInPlacePool(call: Call, loaded: LoadedPools, node: Node): InPlacePool {
  const { obeyed = [], selectedBy } = assignmentOf(node, loaded.objects.inPlacePools ?? []);
  // `narrowPools` throws if no pool has the name.
  const wantedName =
    call.pool === undefined ? undefined : narrowPools(loaded, call.pool).pools[0]?.name;
  if (wantedName === undefined && selectedBy.length > 1) {
    throw refusal(node, `the pools ${listed(selectedBy)} select the node`, 'name one with --pool');
  }

  const obeyedPool = obeyed.find((each) => wantedName === undefined || nameOf(each) === wantedName);
  if (obeyedPool !== undefined) return obeyedPool;

  const findMember = indexMembers(call, loaded);
  const { pool } = findMember(nameOf(node));
  if (pool.kind === 'inplacepool') {
    throw refusal(node, `the node does not obey pool ${wantedName}`, `use --pool ${pool.name}`);
  }
  throw refusal(
    node,
    `pool ${pool.name} is not an InPlacePool: it updates a node only to a new target, and has no commands to run again`,
    'change the pool, or drain and reboot the node yourself',
  );
}

function withRequest(node: Node, value: string): Node {
  const annotations = { ...annotationsOf(node), [marks.updateRequest]: value };
  return { ...node, metadata: { ...node.metadata, annotations } };
}

/** Throws if the pool would report that it ignores the request which the node carries. */
function refuseIfIgnored(call: Call, loaded: LoadedPools, pool: InPlacePool, node: Node): void {
  const poolWithNode = buildInPlacePool(pool, { ...loaded.objects, nodes: [node] });
  const { report } = poolWithNode.report({}, nowOf(call));
  const warning = report.warnings.find(({ code }) => code === 'REQUEST_IGNORED');
  if (warning !== undefined) throw refusal(node, warning.detail, warning.help);
}

/** Returns null to remove the request, or undefined if the node has none to withdraw. */
function planWithdrawal(call: Call, loaded: LoadedPools, node: Node): null | undefined {
  const { inPlacePools = [] } = loaded.objects;
  const { request } = assignmentOf(node, inPlacePools);
  if (request === undefined) return undefined;

  if (call.pool !== undefined) {
    const { pools } = narrowPools(loaded, call.pool);
    if (!pools.some(({ name }) => name === request.pool)) return undefined;
  }

  const requestedPools = inPlacePools.filter((pool) => nameOf(pool) === request.pool);
  const { isClaimedOnRequest } = assignmentOf(node, requestedPools);
  const { phase } = decodeNode(node);
  const hasDrainEnded = phase === 'Ready' || phase === 'Updating';
  if (isClaimedOnRequest === true && hasDrainEnded) {
    throw refusal(
      node,
      'it is too late to withdraw the request, because the drain has ended',
      `wait for the update; see ${commandsFor(call, '').explain(nameOf(node))}`,
    );
  }
  return null;
}

async function confirmRequests(
  call: Call,
  loaded: LoadedPools,
  nodes: readonly Node[],
  dryRun: DryRunMode,
): Promise<void> {
  for (const node of nodes) notePoolSettings(call, requireInPlacePool(call, loaded, node), node);
  if (dryRun === 'none') await confirm(call, `drain and update ${nodes.map(nameOf).join(', ')}`);
}

/** Prints the settings of the pool that delay the request, or leave out the reboot. */
function notePoolSettings(call: Call, pool: InPlacePool, node: Node): void {
  const { reboot = 'Never', paused, orchestrationType, policy } = pool.spec;
  const poolName = nameOf(pool);
  const commands = commandsFor(call, '');
  const note = (text: string): void =>
    writeLine(call.stderr, `note: node/${nameOf(node)}: pool ${poolName} ${text}`);

  if (reboot === 'Never') note('runs its commands, but does not reboot');
  if (paused === true) note(`is paused, so the request waits for ${commands.resume(poolName)}`);
  if (orchestrationType === 'Manual') {
    note(`is manual, so the request waits for ${commands.select(nameOf(node), poolName)}`);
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
 * Patches the annotation, and resolves to whether that was needed. The patch applies only to the
 * version of the node that was checked. Otherwise a withdrawal could arrive after the drain ends.
 */
function annotate(
  { target, options }: Cluster,
  node: Node,
  planChange: (node: Node) => AnnotationChange,
  dryRun: Exclude<DryRunMode, 'client'>,
): Promise<boolean> {
  const reference = { name: nameOf(node) };

  return retryOnConflict({
    initial: node,
    async write(current) {
      const value = planChange(current);
      if (value === undefined) return false;

      const metadata = {
        resourceVersion: current.metadata?.resourceVersion,
        annotations: { [marks.updateRequest]: value },
      };
      await target.patch(
        resources.nodes,
        reference,
        { type: 'merge', body: { metadata } },
        { ...options, dryRun: dryRun === 'server' },
      );
      return true;
    },
    reread: () => target.get<Node>(resources.nodes, reference, options),
  });
}

const refusal = (node: Node, detail: string, help: string): Problem =>
  new Problem('REQUEST_REFUSED', { where: `node/${nameOf(node)}`, detail, help });
