import { listed, readDuration } from '@gardener-inplace/api/helpers';
import { type ConductorOptions, runConductor } from '@gardener-inplace/controller';
import { type KubeClient, type RequestFacts, systemClock } from '@gardener-inplace/kube-runtime';
import {
  checkPolicy,
  type ConductorPlan,
  nodePools,
  type PoolPolicy,
} from '@gardener-inplace/rollout';
import { readConductorRecord, runningPolicy } from '@gardener-inplace/rollout/conductor';
import { type Cluster, refuseGarden, withCluster } from '../cluster/cluster.js';
import { describeTarget } from '../cluster/configured-versions.js';
import type { Call } from '../command-line/command.js';
import { isPoolName } from '../conductor/access.js';
import {
  refuseCommands,
  warnOfDroppedCalls,
  warnOfUnknownCalls,
  withoutCalls,
} from '../conductor/calls.js';
import {
  type Probes,
  warnOfMissingLease,
  withEvents,
  withProbes,
} from '../conductor/deployment.js';
import { effectiveDrainPolicy, type ObjectsOf, Reporter } from '../conductor/reporter.js';
import {
  outlastRestart,
  readLease,
  refuseOtherKinds,
  requireManual,
  requireRights,
  rolledByOthers,
  throwWithAdvice,
} from '../conductor/start.js';
import { throwIfStopped } from '../conductor/stop.js';
import { forGardener, readPolicy, warnOfPolicy } from '../files/read-policy.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { writeBlocks } from '../output/text.js';
import { noteThatRollMayNotLead } from '../pools/automatic-pools.js';
import { drainRisks, riskBlocks } from '../pools/drain-risks.js';
import { onlyPool } from '../pools/find-pool.js';
import { Problem } from '../problem/problem.js';
import { confirm } from '../steering/confirm.js';
import { type DryRunMode, parseDryRunMode, dryRunSuffix } from '../steering/dry-run.js';

const onlyHeldNodesLeft = 3;

/** Drains and selects the nodes of a manual pool one after another, as the policy allows. */
export const execute = (call: Call): Promise<number> =>
  withProbes(call, async (probes) => {
    const pool = requirePoolName(call);
    const dryRun = parseDryRunMode(call);
    const isFinal = finalPlans(call);
    let policy = await readPolicy(call);
    if (call.flags['probe-port'] !== undefined) refuseCommands(policy, '--policy');
    let isReached = false;
    const observe = (facts: RequestFacts): void => {
      isReached ||= facts.code !== 0 && facts.code !== 401;
      probes.metrics?.observeRequest(facts);
    };
    const restart = {
      // A user should see a wrong address or login at once. A Deployment may start while the API
      // server is down.
      mayWait: () => dryRun === 'none' && (isReached || call.flags.follow === true),
      onFailure: warnOnce(call),
    };
    const work = async (cluster: Cluster): Promise<number> => {
      const despiteRestart = <T>(check: () => Promise<T>): Promise<T> =>
        outlastRestart(check, cluster, pool, policy, restart);
      try {
        if (call.flags.follow && dryRun === 'none') {
          await despiteRestart(() => warnOfMissingLease(call, cluster, pool));
        }
        policy = await despiteRestart(() => continuedPolicy(call, cluster, pool, policy));
        // The conductor itself warns of deletions.
        warnOfPolicy(call, forGardener(policy), 'KEY_IGNORED');
        if (dryRun !== 'client') await despiteRestart(() => requireRights(cluster, pool, policy));
        if (dryRun !== 'none') policy = withoutCalls(call, policy);
        return await roll(call, cluster, { ...probes, pool, policy, isFinal }, dryRun);
      } catch (error) {
        return throwWithAdvice(call, error, cluster, pool, policy);
      }
    };
    return withCluster(call, work, observe);
  });

function warnOnce({ stderr }: Call): (error: unknown) => void {
  const said = new Set<string>();
  return (error) => {
    const { message } = error as Error;
    if (!said.has(message)) writeLine(stderr, `warning: ${message}; retrying`);
    said.add(message);
  };
}

interface Rollout extends Probes {
  readonly pool: string;
  readonly policy: PoolPolicy;
  readonly isFinal: (plan: ConductorPlan) => boolean;
}

async function roll(
  call: Call,
  cluster: Cluster,
  rollout: Rollout,
  dryRun: DryRunMode,
): Promise<number> {
  const { pool, policy, isFinal } = rollout;
  const reporter = new Reporter({ ...call, now: () => new Date(cluster.now()) }, pool, policy);
  let isRolling = false;
  let hadWork = false;
  let latest: ObjectsOf | undefined;
  const options: ConductorOptions = {
    ...rollout,
    target: withTimeout(cluster),
    dryRun: dryRun === 'none' ? undefined : dryRun,
    clock: { ...systemClock, now: () => Date.parse(cluster.now()) },
    allowCommands: true,
    describeTarget: () => describeTarget(cluster, latest?.([]).nodes ?? [], pool),
    async onStart(plan, objectsOf) {
      latest = objectsOf;
      await requireRollable(call, cluster, pool, plan, objectsOf);
      // A pool that is scaled to zero may get nodes later.
      if (plan.nodes.length === 0) reporter.warn(`pool ${pool} has no nodes`);
      reporter.warnAbout(plan);
      if (dryRun === 'none' && !call.flags.yes && !isFinal(plan)) {
        await ask(call, pool, policy, plan, objectsOf);
      }
      isRolling = dryRun === 'none';
    },
    onPlan(plan, objectsOf) {
      hadWork ||= plan.state !== 'done';
      reporter.beforeWrites(plan, objectsOf);
    },
    onWrite: (write) => reporter.written(write, dryRunSuffix(dryRun)),
    onApplied: (plan, snapshot) => reporter.show(plan, snapshot),
    onAnswer: (...answered) => reporter.answered(...answered),
    onWarning: (text) => reporter.warn(text),
  };
  const { signal = new AbortController().signal } = call;
  const last = await withEvents(call, cluster, (recorder) =>
    runConductor({ ...options, recorder }, signal),
  );
  if (last === undefined) {
    if (isRolling) reporter.interrupted();
    throw signal.reason;
  }
  throwIfStopped(call, pool, last);
  return dryRun === 'none' ? conclude(call, pool, last, hadWork) : 0;
}

/** Applies `--request-timeout` to the requests of the loop, except for its watches. */
const withTimeout = ({ target, options: { timeoutMilliseconds } }: Cluster): KubeClient => ({
  ...target,
  get: (resource, object, options) =>
    target.get(resource, object, { ...options, timeoutMilliseconds }),
  list: (resource, options) => target.list(resource, { ...options, timeoutMilliseconds }),
  create: (resource, object, options) =>
    target.create(resource, object, { ...options, timeoutMilliseconds }),
  evict: (pod, options) => target.evict(pod, { ...options, timeoutMilliseconds }),
  patch: (resource, object, patch, options) =>
    target.patch(resource, object, patch, { ...options, timeoutMilliseconds }),
});

async function requireRollable(
  call: Call,
  cluster: Cluster,
  pool: string,
  plan: ConductorPlan,
  objectsOf: ObjectsOf,
): Promise<void> {
  const names = plan.nodes.map(({ name }) => name);
  const isStrategyKnown = await requireManual(call, cluster, pool, names);
  if (names.length === 0) await refuseGarden(cluster);
  if (names.length === 0) await refuseOtherKinds(call, cluster, pool);
  if (!isStrategyKnown && (names.length > 0 || call.flags.follow)) {
    noteThatRollMayNotLead(call, pool);
  }
  if (call.flags.follow) return;
  if (names.length === 0) onlyPool(nodePools(objectsOf([])), pool);
  // Nothing that happens in the cluster can end this wait, so a pipeline would hang.
  if (plan.maxUnavailable === 0 && plan.nodes.some(({ state }) => state === 'waiting')) {
    throw usage(
      'maxUnavailable is 0, so no node could ever start',
      'pass --max-unavailable 1 or more',
    );
  }
}

const usage = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace roll', detail, help });

function requirePoolName(call: Call): string {
  const { name: pool, kind } = call.names?.[0] ?? {};
  const help = `to list the pools, run ${commandsFor(call).status()}`;
  if (pool === undefined) throw usage('exactly one pool is required', help);
  if (!isPoolName(pool)) throw usage(`${JSON.stringify(pool)} is not a valid pool name`, help);
  // A pool of Gardener may have the same name.
  if (kind === 'inplacepool' || kind === 'lease') throw rolledByOthers(call, pool, kind);
  return pool;
}

/**
 * Nodes become candidates minutes after a Shoot is changed. Until `--wait` has passed, a pool
 * without any is not yet finished, and one that an earlier version has stopped may still get its
 * fix.
 */
function finalPlans({ flags: { follow, wait = '0s' } }: Call): (plan: ConductorPlan) => boolean {
  const duration = readDuration(wait);
  if (duration === undefined) {
    throw usage(
      `--wait ${JSON.stringify(wait)} is not a duration`,
      'use a value such as 90s, 15m or 2d',
    );
  }
  let earliestEnd = performance.now() + duration;
  return ({ state, blocker, poolStatus }) => {
    const mayAwaitFix = [blocker, poolStatus.needsPerson].some(
      (each) => each?.action?.type === 'accept',
    );
    // A node may be held since an earlier rollout.
    if (state !== 'done' && state !== 'held' && !mayAwaitFix) earliestEnd = 0;
    return (
      !follow && state !== 'rolling' && state !== 'waiting' && performance.now() >= earliestEnd
    );
  };
}

/**
 * Without this, someone who continues a rollout and leaves out the flags would skip its soak and
 * its windows.
 */
async function continuedPolicy(
  call: Call,
  cluster: Cluster,
  pool: string,
  given: PoolPolicy,
): Promise<PoolPolicy> {
  const lease = await readLease(cluster, pool);
  const stored = readConductorRecord(lease);
  if (call.flags.policy !== undefined) {
    if (stored.ok && stored.value?.endedAt === undefined) {
      warnOfDroppedCalls(call, stored.value?.policy ?? {}, given);
    }
    return given;
  }
  if (stored.ok && stored.value?.policyError !== undefined && stored.value.endedAt === undefined) {
    throw new Problem('POLICY_INVALID', {
      where: `pool ${pool}`,
      detail: `the policy of the running rollout cannot be read: ${stored.value.policyError}`,
      help: 'upgrade kubectl-inplace, or replace the policy with --policy',
    });
  }
  const policy = runningPolicy(lease, given);
  // Earlier releases stored zones such as BST, with which the window would never open.
  const zone = checkPolicy({ timeZone: policy.timeZone });
  if (!zone.ok) {
    throw new Problem('POLICY_INVALID', {
      where: `pool ${pool}`,
      detail: `the time zone of the running rollout ${zone.errors[0]?.detail}`,
      help: 'run this command again with --time-zone; the rest of the policy is kept',
    });
  }
  if (Object.keys(policy).length > Object.keys(given).length) {
    writeLine(
      call.stderr,
      `note: continuing with the policy ${JSON.stringify(policy)}; use --policy to replace it`,
    );
  }
  warnOfUnknownCalls(call, policy);
  return policy;
}

async function ask(
  call: Call,
  pool: string,
  policy: PoolPolicy,
  plan: ConductorPlan,
  objectsOf: ObjectsOf,
): Promise<void> {
  const { nodes, maxUnavailable } = plan;
  const names = nodes
    .filter(
      ({ state, blocker }) =>
        (state === 'waiting' && blocker?.code !== 'HELD' && blocker?.code !== 'SET_ASIDE') ||
        state === 'selected' ||
        state === 'draining',
    )
    .map(({ name }) => name);
  const risks = drainRisks(call, objectsOf(names), names, effectiveDrainPolicy(plan, policy));
  writeBlocks(call.stderr, riskBlocks(risks, false));
  const which =
    names.length === 0 || call.flags.follow ? 'every candidate' : counted(names.length, 'node');
  await confirm(call, `drain and update ${which} of pool ${pool}, ${maxUnavailable} at a time`);
}

/**
 * @param hadWork false if the pool had no candidates, which may only be because they come minutes
 *   after a Shoot is changed
 */
function conclude({ stdout }: Call, pool: string, plan: ConductorPlan, hadWork: boolean): number {
  const held = plan.nodes.filter((node) => node.state === 'waiting').map(({ name }) => name);
  if (held.length === 0) {
    writeLine(
      stdout,
      hadWork
        ? `Done. Every node of pool ${pool} is up to date.`
        : `No node of pool ${pool} is waiting for an update.`,
    );
    return 0;
  }
  const which = plan.nodes.some(({ blocker }) => blocker?.code === 'SET_ASIDE')
    ? 'nodes that are set aside or held'
    : 'held nodes';
  writeLine(stdout, `Only ${which} are left: ${listed(held)}.`);
  return onlyHeldNodesLeft;
}
