import type { Leader } from '@gardener-inplace/node-state';
import type { Write } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import type { Advice } from '../output/advice.js';
import { type Block, table } from '../output/block.js';
import { listManualActions, reportPools } from '../output/pool-report.js';
import { wayBackBlocks } from '../output/way-back.js';
import { requireOutputFormat, print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { narrowPools } from '../pools/find-pool.js';
import { loadPlannablePools, tellUnknowns } from '../pools/pool-objects.js';
import type { PoolPlan } from '../pools/pool.js';
import { nowOf } from '../run-options.js';

/** What the controller would decide now; nothing is written. */
export async function execute(call: Call): Promise<void> {
  requireOutputFormat(call);
  const policy = await readPolicy(call);
  const now = nowOf(call);
  const loaded = narrowPools(await loadPlannablePools(call), call.names?.[0]);
  tellUnknowns(call, loaded);
  const reports = reportPools(call, loaded, policy, now);
  const plans = loaded.pools.map((pool, index) => {
    const { decisions, leader } = pool.plan!(call, policy, now);
    const { report, advice } = reports[index]!;
    if (leader !== undefined) writeLine(call.stderr, leaderNotes[leader](advice));
    // A plan has no step for a degraded or lost node. Such a node needs manual action.
    for (const { blocker, detail } of report.nodes) {
      if (blocker.code === 'NODE_WORSE' || blocker.code === 'NODE_LOST') {
        writeLine(call.stderr, `note: ${detail}`);
      }
    }
    return { namespace: pool.namespace, pool: pool.name, decisions, leader };
  });
  print(call, {
    data: { pools: plans },
    blocks: ({ isWide }) => [
      ...planBlocks(plans, listManualActions(reports), isWide),
      ...reports.flatMap(wayBackBlocks),
    ],
    names: plans.flatMap(({ decisions }) => decisions.map(({ subject }) => subject)),
  });
}

const leaderNotes: Readonly<Record<Leader, (advice: Advice) => string>> = {
  'gardener-inplace-controller': ({ pool }) =>
    `note: pool ${pool.name} is led by gardener-inplace-controller, which applies this plan`,
  'machine-controller-manager': ({ pool: { name }, commands }) =>
    `note: pool ${name} is led by machine-controller-manager, so there is no plan to show; see ${commands.explain(name)}`,
  nobody: ({ pool }) =>
    `note: pool ${pool.name} has no running controller, so this plan is not applied`,
};

type Plans = readonly (Pick<PoolPlan, 'decisions'> & { readonly pool: string })[];

function planBlocks(plans: Plans, needs: readonly string[], isWide: boolean): readonly Block[] {
  const rows = plans.flatMap(({ pool, decisions }) =>
    decisions.map(({ kind, subject, why, writes }) => [
      pool,
      kind,
      subject,
      isWide ? writes.map(writeText).join(', ') : writes.length,
      why,
    ]),
  );
  if (rows.length === 0) return [needs.length === 0 ? ['Nothing to do right now.'] : needs];
  return [
    ...(needs.length === 0 ? [] : [needs]),
    table(['POOL', 'DECISION', 'OBJECT', 'WRITES', 'WHY'], rows),
  ];
}

const writeText = ({ verb, resource, object }: Write): string =>
  `${verb} ${resource.plural}/${object.name}`;
