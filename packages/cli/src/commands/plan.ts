import { type InPlacePoolStatus, resources } from '@gardener-inplace/api';
import { type Decision, explain, type Leader, planInPlacePool, planPool, type Write } from '@gardener-inplace/state-machine';
import type { Call } from '../command-line/command.js';
import { readPolicy } from '../files/read-policy.js';
import { nowOf } from '../run-options.js';
import { advisedReport, detailOf } from '../output/advice.js';
import { writeLine } from '../output/sanitize.js';
import { formatOf, print } from '../output/print.js';
import { type Block, table } from '../output/block.js';
import { narrowPools, type PlainPool } from '../pools/find-pool.js';
import { snapshotOf, tellOfPool } from '../pools/plain-pools.js';
import { poolsOf, tellUnknowns } from '../pools/pool-objects.js';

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
  const loaded = narrowPools(await poolsOf(call), call.positionals[0]);
  const { pools, plainPools, objects } = loaded;
  tellUnknowns(call, loaded);
  const plans = pools.map(({ namespace, name, snapshot }): PoolPlan => ({
    namespace,
    pool: name,
    decisions: planPool(snapshot, policy, now),
    leader: snapshot.leader,
  }));
  for (const { pool, leader } of plans) if (leader !== undefined) writeLine(call.stderr, notes[leader](pool));
  const reports = pools.flatMap(({ snapshot }) => advisedReport(explain(snapshot, policy, now)).nodes);
  for (const plain of plainPools) {
    const snapshot = snapshotOf(plain, objects, policy);
    const plan = planInPlacePool(snapshot, now);
    plans.push({ namespace: '', pool: plain.name, decisions: [...recording(plain, plan.status), ...plan.decisions], leader: undefined });
    reports.push(...advisedReport(plan, true).nodes);
    tellOfPool(call, snapshot);
    if (plan.blocker?.code === 'POOL_INVALID') writeLine(call.stderr, `warning: pool ${plain.name}: ${detailOf(plan.blocker)}`);
  }
  // A plan has no step for a node that is worse or lost. Only a person can take one.
  for (const { blocker, detail } of reports)
    if (blocker.code === 'NODE_WORSE' || blocker.code === 'NODE_LOST') writeLine(call.stderr, `note: ${detail}`);
  print(call, {
    data: { pools: plans },
    blocks: ({ isWide }) => [blockOf(plans, isWide)],
    names: plans.flatMap(({ decisions }) => decisions.map(({ subject }) => subject)),
  });
}

/** The controller stores the record before any other write. For a control plane node, that is all that the first plan does. */
function recording({ name, pool }: PlainPool, status: InPlacePoolStatus): readonly Decision[] {
  if (status.record === pool.status?.record) return [];
  const address = { store: 'target', resource: resources.inPlacePools, object: { name }, subresource: 'status' } as const;
  const writes: readonly Write[] = [{ ...address, verb: 'patch', type: 'merge', body: { status } }];
  return [{ kind: 'record', subject: `InPlacePool/${name}`, why: 'its slots or progress changed', writes }];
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
