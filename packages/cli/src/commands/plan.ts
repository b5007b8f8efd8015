import type { Leader } from '@gardener-inplace/node-state';
import type { Write } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { advisedReport } from '../output/advice.js';
import { type Block, table } from '../output/block.js';
import { formatOf, print } from '../output/print.js';
import { writeLine } from '../output/sanitize.js';
import { narrowPools } from '../pools/find-pool.js';
import { poolsOf, tellUnknowns } from '../pools/pool-objects.js';
import type { PoolPlan } from '../pools/pool.js';
import { nowOf } from '../run-options.js';

/** What the controller would decide now; nothing is written. */
export async function execute(call: Call): Promise<void> {
  formatOf(call);
  const policy = await readPolicy(call);
  const now = nowOf(call);
  const loaded = narrowPools(await poolsOf(call), call.names?.[0]);
  tellUnknowns(call, loaded);
  const plans = loaded.pools.map((pool) => {
    const { decisions, leader, nodes } = pool.plan!(call, policy, now);
    if (leader !== undefined) writeLine(call.stderr, notes[leader](pool.name));
    // A plan has no step for a node that is worse or lost. Only a person can take one.
    for (const { blocker, detail } of advisedReport({ nodes, warnings: [] }, pool.advice).nodes)
      if (blocker.code === 'NODE_WORSE' || blocker.code === 'NODE_LOST') writeLine(call.stderr, `note: ${detail}`);
    return { namespace: pool.namespace, pool: pool.name, decisions, leader };
  });
  print(call, {
    data: { pools: plans },
    blocks: ({ isWide }) => [blockOf(plans, isWide)],
    names: plans.flatMap(({ decisions }) => decisions.map(({ subject }) => subject)),
  });
}

const notes: Readonly<Record<Leader, (pool: string) => string>> = {
  'gardener-inplace-controller': (pool) => `note: pool ${pool} is led by gardener-inplace-controller, which applies this plan`,
  'machine-controller-manager': (pool) =>
    `note: pool ${pool} is led by machine-controller-manager, so there is no plan to show; see kubectl inplace explain ${pool}`,
  nobody: (pool) => `note: pool ${pool} has no running controller, so this plan is not applied`,
};

function blockOf(plans: readonly (Pick<PoolPlan, 'decisions'> & { readonly pool: string })[], isWide: boolean): Block {
  const rows = plans.flatMap(({ pool, decisions }) =>
    decisions.map(({ kind, subject, why, writes }) => [
      pool,
      kind,
      subject,
      isWide ? writes.map(writeText).join(', ') : writes.length,
      why,
    ]),
  );
  return rows.length === 0 ? ['Nothing to do right now.'] : table(['POOL', 'DECISION', 'OBJECT', 'WRITES', 'WHY'], rows);
}

const writeText = ({ verb, resource, object }: Write): string => `${verb} ${resource.plural}/${object.name}`;
