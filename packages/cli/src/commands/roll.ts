import { durationMilliseconds } from '@gardener-inplace/api';
import { requireAccess } from '@gardener-inplace/kube-runtime';
import {
  conductorLease,
  type ConductorPlan,
  nodePools,
  type PoolPolicy,
  readConductorRecord,
  resolvePolicy,
  runningPolicy,
} from '@gardener-inplace/state-machine';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import type { Call } from '../command-line/command.js';
import { clusterRules, isPoolName, systemRules } from '../conductor/access.js';
import { requireManual } from '../conductor/beyond-pool.js';
import { conduct, type Conductor, decide, send } from '../conductor/conductor.js';
import { readLease, withPoolReader } from '../conductor/pool-reader.js';
import { type OnPass, withProbes } from '../conductor/probes.js';
import { Reporter } from '../conductor/reporter.js';
import { readPolicy } from '../files/read-policy.js';
import { writeLine } from '../output/sanitize.js';
import { counted, someOf } from '../output/summarize.js';
import { textOf } from '../output/text.js';
import { drainRisks, riskBlocks } from '../pools/drain-risks.js';
import { onlyPool } from '../pools/find-pool.js';
import { Problem } from '../problem/problem.js';
import { confirm } from '../steering/confirm.js';
import { type DryRun, dryRunOf, dryRunSuffix } from '../steering/dry-run.js';

const onlyHeldNodesLeft = 3;

/** Selects the nodes of a manual pool one after another, as the policy allows. */
export const execute = (call: Call): Promise<number> => withProbes(call, (onPass) => start(call, onPass));

async function start(call: Call, onPass: OnPass): Promise<number> {
  const [pool, dryRun, isFinal] = [poolOf(call), dryRunOf(call), finalPlans(call)];
  const given = await readPolicy(call);
  return withCluster(call, async (cluster) => {
    const policy = await continuedPolicy(call, cluster, pool, given);
    const needsShootInfo = policy.window === 'shoot';
    if (dryRun !== 'client') {
      await requireAccess(cluster.target, clusterRules, cluster.options);
      await requireAccess(cluster.target, systemRules(pool, needsShootInfo), {
        ...cluster.options,
        namespace: conductorLease(pool).namespace,
      });
    }
    return withPoolReader(cluster, { pool, needsShootInfo }, (reader) => {
      const reporter = new Reporter({ ...call, now: () => new Date(cluster.now()) }, policy, () => reader.objects());
      return roll(call, { cluster, reader, policy, reporter, onPass, isFinal }, dryRun);
    });
  });
}

async function roll(call: Call, conductor: Conductor, dryRun: DryRun): Promise<number> {
  const { cluster, reader, reporter } = conductor;
  const { snapshot, plan } = await decide(conductor, 'live', true);
  const names = plan.nodes.map(({ name }) => name);
  await requireManual(cluster, snapshot.pool, names);
  // A pool that is scaled to zero may get nodes later.
  if (plan.nodes.length === 0 && call.flags.follow) reporter.warn(`pool ${snapshot.pool} has no nodes`);
  else if (plan.nodes.length === 0) onlyPool(nodePools(reader.objects()), snapshot.pool);
  // Nothing that happens in the cluster can end this wait, so a pipeline would hang.
  if (plan.maxUnavailable === 0 && !call.flags.follow && plan.nodes.some(({ state }) => state === 'waiting'))
    throw usage('the limit is 0, so no node could ever start', 'pass --max-unavailable 1 or more');
  if (dryRun !== 'none') {
    reporter.beforeWrites(plan);
    for (const write of plan.writes) {
      if (dryRun === 'server') await send(cluster, write, true);
      reporter.written(write, dryRunSuffix(dryRun));
    }
    reporter.show(plan, snapshot);
    throwIfStopped(snapshot.pool, plan);
    return 0;
  }
  if (!call.flags.yes && !conductor.isFinal(plan)) await ask(call, conductor, snapshot.pool, plan);
  try {
    return conclude(call, snapshot.pool, await conduct(conductor));
  } finally {
    if (call.signal?.aborted) reporter.interrupted();
  }
}

const usage = (detail: string, help: string): Problem => new Problem('USAGE', { where: 'kubectl inplace roll', detail, help });

function poolOf({ positionals }: Call): string {
  const [pool] = positionals;
  if (pool === undefined) throw usage('exactly one pool is required', 'kubectl inplace status lists the pools');
  if (!isPoolName(pool)) throw usage(`${JSON.stringify(pool)} is not a valid pool name`, 'kubectl inplace status lists the pools');
  return pool;
}

/** Nodes become candidates minutes after a Shoot is changed. Until `--wait` has passed, a pool without any is not yet finished. */
function finalPlans({ flags: { follow, wait = '0s' } }: Call): Conductor['isFinal'] {
  const duration = durationMilliseconds(wait);
  if (!duration.ok || duration.value < 0) throw usage(`--wait ${JSON.stringify(wait)} is not a duration`, 'use a value such as 90s or 15m');
  let earliestEnd = performance.now() + duration.value;
  return ({ state }) => {
    if (state !== 'done') earliestEnd = 0;
    return !follow && state !== 'rolling' && state !== 'waiting' && performance.now() >= earliestEnd;
  };
}

/** Without this, someone who continues a rollout and leaves out the flags would skip its soak and its windows. */
async function continuedPolicy(call: Call, cluster: Cluster, pool: string, given: PoolPolicy): Promise<PoolPolicy> {
  if (call.flags.policy !== undefined) return given;
  const lease = await readLease(cluster, pool);
  const stored = readConductorRecord(lease);
  if (stored.ok && stored.value?.policyError !== undefined && stored.value.endedAt === undefined) {
    throw new Problem('POLICY_INVALID', {
      where: `pool ${pool}`,
      detail: `the policy of the running rollout cannot be read: ${stored.value.policyError}`,
      help: 'upgrade kubectl-inplace, or replace the policy with --policy',
    });
  }
  const policy = runningPolicy(lease, given);
  if (Object.keys(policy).length > Object.keys(given).length)
    writeLine(call.stderr, `note: continuing with the policy ${JSON.stringify(policy)}; use --policy to replace it`);
  return policy;
}

async function ask(call: Call, { reader, policy }: Conductor, pool: string, { nodes, maxUnavailable }: ConductorPlan): Promise<void> {
  const names = nodes
    .filter(
      ({ state, blocker }) => (state === 'waiting' && blocker?.code !== 'HELD' && blocker?.code !== 'SET_ASIDE') || state === 'selected',
    )
    .map(({ name }) => name);
  const risks = drainRisks(call, reader.objects(), names, resolvePolicy(policy).drainTimeoutMilliseconds);
  call.stderr.write(textOf(riskBlocks(risks, false)));
  const which = names.length === 0 || call.flags.follow ? 'every candidate' : counted(names.length, 'node');
  await confirm(call, `drain and update ${which} of pool ${pool}, ${maxUnavailable} at a time`);
}

function throwIfStopped(pool: string, { state, blocker }: ConductorPlan): void {
  if (state === 'stopped' && blocker !== undefined) {
    throw new Problem(blocker.code, { where: `pool ${pool}`, detail: blocker.detail, help: helpFor(blocker.code, pool) });
  }
}

function conclude({ stdout }: Call, pool: string, plan: ConductorPlan): number {
  throwIfStopped(pool, plan);
  const held = plan.nodes.filter((node) => node.state === 'waiting').map(({ name }) => name);
  const which = plan.nodes.some(({ blocker }) => blocker?.code === 'SET_ASIDE') ? 'nodes that are set aside or held' : 'held nodes';
  writeLine(stdout, held.length === 0 ? `No node of pool ${pool} is waiting for an update.` : `Only ${which} are left: ${someOf(held)}.`);
  return held.length === 0 ? 0 : onlyHeldNodesLeft;
}

function helpFor(code: string, pool: string): string {
  const { namespace, name } = conductorLease(pool);
  const helps: Readonly<Record<string, string>> = {
    POOL_SEEMS_AUTOMATIC:
      "check the pool's updateStrategy; if it is manual, stop selecting by hand and try again 10 minutes after the last update",
    RECORD_UNREADABLE: `upgrade kubectl-inplace, or stop all conductors and remove the annotation from the Lease ${namespace}/${name}`,
    NODES_FAILED: 'fix the cause and run kubectl inplace retry NODE, or set-aside NODE; then run this command again',
  };
  return helps[code] ?? 'afterwards, run this command again to continue';
}
