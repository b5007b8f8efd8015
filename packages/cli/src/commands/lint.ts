import type { Node } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode, type Finding, lint } from '@gardener-inplace/node-state';
import { readMarks } from '@gardener-inplace/node-state/marks';
import type { Call } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { requireOutputFormat, print } from '../output/print.js';
import { table } from '../output/block.js';
import { listManualActions, reportPools } from '../output/pool-report.js';
import { writeLine } from '../output/sanitize.js';
import type { LoadedPools, NeededPods } from '../pools/find-pool.js';
import { obeysInPlacePools } from '../pools/in-place-facts.js';
import { loadLeader, loadObjects, nodesAndPods, noteMissingNodes } from '../pools/pool-objects.js';
import { explainFailure, isRefusal } from '../problem/explain-failure.js';
import type { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

interface NodeFindings {
  readonly node: string;
  readonly findings: readonly Finding[];
}

/** Finds stale or contradictory labels and annotations on nodes. Exits with 1 if there are any. */
export async function execute(call: Call): Promise<number> {
  requireOutputFormat(call);
  const pools = await tryPools(call, 'none');
  const { loaded } = pools;
  const { nodes } = loaded?.objects ?? (await nodesAndPods(call, false));
  if (loaded !== undefined) noteMissingNodes(call, loaded.objects);
  const leader = await loadLeader(call);
  const affected = nodes
    .map((node): NodeFindings => ({
      node: node.metadata?.name ?? '',
      findings: lint(node, leader),
    }))
    .filter(({ findings }) => findings.length > 0);
  if (
    leader === undefined &&
    nodes.some((node) => readMarks(node).claim !== undefined && !obeysInPlacePools(node))
  ) {
    writeLine(
      call.stderr,
      'note: nodes do not show which controller is running; assuming gardener-inplace-controller',
    );
  }
  const needs = affected.length === 0 ? await needsIn(call, pools) : [];
  print(call, {
    data: { nodes: affected },
    blocks: () => [
      affected.length === 0
        ? allClear(needs, nodes, loaded !== undefined)
        : table(['NAME', 'CODE', 'DETAIL', 'HELP'], affected.flatMap(findingRows)),
    ],
    names: affected.map(({ node }) => `node/${node}`),
  });
  return affected.length === 0 ? 0 : 1;
}

/** The pools, or the server's reason for not showing them. */
type PoolsOrRefusal =
  | { readonly loaded: LoadedPools; readonly refusal?: never }
  | { readonly loaded?: never; readonly refusal: Problem };

/** The nodes are enough for this command, so no other request may fail it. */
const tryPools = (call: Call, needed: NeededPods): Promise<PoolsOrRefusal> =>
  loadObjects(call, needed).then(
    (loaded) => ({ loaded }),
    (error: unknown) =>
      isRefusal(error) ? { refusal: explainFailure(error) } : Promise.reject(error as Error),
  );

/** Pods are read only if, without them, a pool seems to need manual action. */
async function needsIn(call: Call, withoutPods: PoolsOrRefusal): Promise<readonly string[]> {
  // A user who may list only nodes expects no word about pools.
  if (withoutPods.refusal?.code === 'Forbidden') return [];
  const judge = ({ loaded, refusal }: PoolsOrRefusal): readonly string[] =>
    loaded === undefined
      ? [`the pools could not be checked (${refusal.code}); see ${commandsFor(call).status()}`]
      : listManualActions(reportPools(call, loaded, {}, nowOf(call)));
  const needs = judge(withoutPods);
  return needs.length === 0 || call.flags.filename || withoutPods.refusal
    ? needs
    : judge(await tryPools(call, { about: 'reasons' }));
}

/** Marks that are in order may say that an update has failed. */
function allClear(
  needs: readonly string[],
  nodes: readonly Node[],
  knowsPools: boolean,
): readonly string[] {
  const failed = nodes.filter((node) => decodeNode(node).phase === 'Failed').map(nameOf);
  if (needs.length + failed.length === 0) return ['No problems found.'];
  const isSaid = failed.length === 0 || (knowsPools && needs.length > 0);
  const problems = isSaid ? needs : [`the update has failed on ${listed(failed)}`, ...needs];
  return [
    'No label or annotation is stale or contradictory, but:',
    ...problems.map((line) => `  ${line}`),
  ];
}

const findingRows = ({ node, findings }: NodeFindings): readonly (readonly string[])[] =>
  findings.map(({ code, detail, help }) => [node, code, detail, help]);
