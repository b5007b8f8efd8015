// `kubectl inplace lint` finds stale or contradictory labels and annotations on nodes. It exits
// with 1 if there are any.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { listed } from '@gardener-inplace/api/internal';
import { decodeNode, type Finding, lint } from '@gardener-inplace/node-state';
import { readMarks } from '@gardener-inplace/node-state/marks';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { type Block, table } from '../output/block.js';
import { listManualActions } from '../output/pool-lines.js';
import { reportPools } from '../output/pool-report.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import type { LoadedPools, NeededPods } from '../pools/cluster-objects.js';
import { obeysInPlacePools } from '../pools/in-place-facts.js';
import { loadLeader, loadNodes, loadObjects } from '../pools/load-pools.js';
import { requireNodes } from '../pools/missing-objects.js';
import { explainFailure, isFailedRequest } from '../problem/explain-failure.js';
import type { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

interface NodeFindings {
  readonly node: string;
  readonly findings: readonly Finding[];
}

/** The pools, or the server's reason for not showing them. */
type PoolsOrRefusal =
  | { readonly loaded: LoadedPools; readonly refusal?: never }
  | { readonly loaded?: never; readonly refusal: Problem };

export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const pools = await tryLoadPools(call, 'none');
  const nodes = await readNodes(call, pools);
  const leader = await loadLeader(call);

  const affected = nodes
    .map((node): NodeFindings => ({
      node: node.metadata?.name ?? '',
      findings: lint(node, leader),
    }))
    .filter(({ findings }) => findings.length > 0);
  if (leader === undefined && nodes.some(isClaimedOutsideInPlacePools)) {
    writeLine(
      call.stderr,
      'note: nodes do not show which controller is running; assuming gardener-inplace-controller',
    );
  }

  const isClean = affected.length === 0;
  const block = isClean ? await describeAllClear(call, pools, nodes) : findingsTable(affected);
  print(call, {
    data: { nodes: affected },
    blocks: () => [block],
    names: affected.map(({ node }) => `node/${node}`),
  });
  return isClean ? 0 : 1;
}

/** Loads the pools. The nodes are enough for this command, so a refusal must not fail it. */
async function tryLoadPools(call: Call, neededPods: NeededPods): Promise<PoolsOrRefusal> {
  try {
    return { loaded: await loadObjects(call, neededPods) };
  } catch (error) {
    if (isFailedRequest(error)) return { refusal: explainFailure(error) };
    throw error;
  }
}

/** Returns the nodes that were loaded with the pools, or else reads the nodes alone. */
async function readNodes(call: Call, { loaded }: PoolsOrRefusal): Promise<readonly Node[]> {
  if (loaded === undefined) {
    const { nodes } = await loadNodes(call);
    return nodes;
  }
  // An empty list is a server's whole answer, as for `kubectl get`. Files may be incomplete.
  if (call.flags.filename !== undefined) requireNodes(call, loaded.objects);
  return loaded.objects.nodes;
}

const isClaimedOutsideInPlacePools = (node: Node): boolean =>
  readMarks(node).claim !== undefined && !obeysInPlacePools(node);

function findingsTable(affected: readonly NodeFindings[]): Block {
  const rows = affected.flatMap(({ node, findings }) =>
    findings.map(({ code, detail, help }) => [node, code, detail, help]),
  );
  return table(['NAME', 'CODE', 'DETAIL', 'HELP'], rows);
}

/**
 * Says that the labels and annotations are in order. "No problems found" would be wrong if an
 * update has failed or a pool needs manual action, so those are listed.
 */
async function describeAllClear(
  call: Call,
  pools: PoolsOrRefusal,
  nodes: readonly Node[],
): Promise<Block> {
  if (nodes.length === 0) return ['The cluster has no nodes, so nothing was checked.'];

  const problems = [...(await findPoolProblems(call, pools))];

  // If the pools report a problem, their report is taken to cover the failed nodes.
  const isReportedByPools = pools.loaded !== undefined && problems.length > 0;
  const failed = nodes.filter((node) => decodeNode(node).phase === 'Failed').map(nameOf);
  if (failed.length > 0 && !isReportedByPools) {
    problems.unshift(`the update has failed on ${listed(failed)}`);
  }

  const gaps = pools.loaded?.objects.gaps ?? [];
  if (gaps.length > 0) problems.push(`the check may be incomplete: ${gaps.join('; ')}`);

  if (problems.length === 0) return ['No problems found.'];
  return [
    'No label or annotation is stale or contradictory, but:',
    ...problems.map((line) => `  ${line}`),
  ];
}

/** Lists the manual actions that pools need. It reads pods only if a pool seems to need one. */
async function findPoolProblems(
  call: Call,
  withoutPods: PoolsOrRefusal,
): Promise<readonly string[]> {
  // A user who may list only nodes does not expect to hear about pools.
  if (withoutPods.refusal?.code === 'Forbidden') return [];

  const problems = describePoolProblems(call, withoutPods);
  const canReadPods = !call.flags.filename && withoutPods.refusal === undefined;
  if (problems.length === 0 || !canReadPods) return problems;

  return describePoolProblems(call, await tryLoadPools(call, { about: 'reasons' }));
}

function describePoolProblems(call: Call, { loaded, refusal }: PoolsOrRefusal): readonly string[] {
  if (loaded === undefined) {
    return [`the pools could not be checked (${refusal.code}); see ${commandsFor(call).status()}`];
  }
  return listManualActions(reportPools(call, loaded, {}, nowOf(call)));
}
