import { type Decision, explain, type Leader, planPool, type Write } from '@gardener-inplace/state-machine';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { nowOf } from '../run-options.js';
import { advisedReport } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import { formatOf, print } from '../output/print.js';
import { type Block, table } from '../output/block.js';
import { onlyPool } from '../pools/find-pool.js';
import { poolsOf } from '../pools/pool-objects.js';

interface PoolPlan {
  readonly namespace: string;
  readonly pool: string;
  readonly decisions: readonly Decision[];
  /** Who would carry them out; undefined where nobody told. */
  readonly leader: Leader | undefined;
}

/** What the controller would decide now; nothing is written. */
export async function execute(call: Call): Promise<void> {
  formatOf(call);
  const policy = await readPolicy(call);
  const now = nowOf(call);
  const pools = onlyPool(await poolsOf(call), call.positionals[0]);
  const plans = pools.map(({ namespace, name, snapshot }): PoolPlan => ({
    namespace,
    pool: name,
    decisions: planPool(snapshot, policy, now),
    leader: snapshot.leader,
  }));
  for (const { pool, leader } of plans) if (leader !== undefined) writeLine(call.stderr, notes[leader](pool));
  // A plan has no step for a node that is worse or lost. Only a person can take one.
  for (const { blocker, detail } of pools.flatMap(({ snapshot }) => advisedReport(explain(snapshot, policy, now)).nodes))
    if (blocker.code === 'NODE_WORSE' || blocker.code === 'NODE_LOST') writeLine(call.stderr, `note: ${detail}`);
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

function blockOf(plans: readonly PoolPlan[], isWide: boolean): Block {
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
