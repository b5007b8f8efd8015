// `kubectl inplace plan` shows what the controller would decide now. It writes nothing.
import type { Leader } from '@gardener-inplace/node-state';
import type { Write } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import type { Advice } from '../output/advice.js';
import { type Block, table } from '../output/block.js';
import { listManualActions } from '../output/pool-lines.js';
import { reportPools } from '../output/pool-report.js';
import { print, requireOutputFormat } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { wayBackBlocks } from '../output/way-back.js';
import { narrowPools } from '../pools/find-pool.js';
import { loadPlannablePools, printVisibilityNotes } from '../pools/load-pools.js';
import { requirePools } from '../pools/missing-objects.js';
import type { PoolPlan, ReportedPool } from '../pools/pool.js';
import { nowOf } from '../run-options.js';

/** One entry of `pools` in the JSON output. */
interface PlannedPool extends PoolPlan {
  readonly namespace: string;
  readonly pool: string;
}

export async function execute(call: Call): Promise<void> {
  requireOutputFormat(call);
  const policy = await readPolicy(call);
  const now = nowOf(call);
  const loaded = narrowPools(await loadPlannablePools(call), call.names?.[0]);
  printVisibilityNotes(call, loaded);
  requirePools(call, loaded);

  const reports = reportPools(call, loaded, policy, now);
  const plans: PlannedPool[] = [];
  for (const [index, pool] of loaded.pools.entries()) {
    // `loadPlannablePools` returns only pools with `plan`, and there is one report for each pool.
    const { decisions, leader } = pool.plan!(call, policy, now);
    printNotes(call, reports[index]!, leader);
    plans.push({ namespace: pool.namespace, pool: pool.name, decisions, leader });
  }

  print(call, {
    data: { pools: plans },
    blocks: ({ isWide }) => [
      ...planBlocks(plans, listManualActions(reports), isWide),
      ...reports.flatMap(wayBackBlocks),
    ],
    names: plans.flatMap(({ decisions }) => decisions.map(({ subject }) => subject)),
  });
}

/** Prints which controller would apply the plan, and which nodes the plan cannot help. */
function printNotes({ stderr }: Call, pool: ReportedPool, leader: Leader | undefined): void {
  if (leader !== undefined) writeLine(stderr, leaderNotes[leader](pool.advice));

  // A plan has no step for a degraded or lost node. Such a node needs manual action.
  for (const { blocker, detail } of pool.report.nodes) {
    if (blocker.code === 'NODE_WORSE' || blocker.code === 'NODE_LOST') {
      writeLine(stderr, `note: ${detail}`);
    }
  }
}

const leaderNotes: Readonly<Record<Leader, (advice: Advice) => string>> = {
  'gardener-inplace-controller': ({ pool }) =>
    `note: pool ${pool.name} is led by gardener-inplace-controller, which applies this plan`,
  'machine-controller-manager': ({ pool: { name }, commands }) =>
    `note: pool ${name} is led by machine-controller-manager, so there is no plan to show; see ${commands.explain(name)}`,
  nobody: ({ pool }) =>
    `note: pool ${pool.name} has no running controller, so this plan is not applied`,
};

function planBlocks(
  plans: readonly PlannedPool[],
  manualActions: readonly string[],
  isWide: boolean,
): readonly Block[] {
  const rows = plans.flatMap(({ pool, decisions }) =>
    decisions.map(({ kind, subject, why, writes }) => [
      pool,
      kind,
      subject,
      isWide ? writes.map(formatWrite).join(', ') : writes.length,
      why,
    ]),
  );

  const blocks: Block[] = [];
  if (manualActions.length > 0) blocks.push(manualActions);
  if (rows.length > 0) blocks.push(table(['POOL', 'DECISION', 'OBJECT', 'WRITES', 'WHY'], rows));
  return blocks.length > 0 ? blocks : [['Nothing to do right now.']];
}

const formatWrite = ({ verb, resource, object }: Write): string =>
  `${verb} ${resource.plural}/${object.name}`;
