// `kubectl inplace roll` drains and selects the nodes of a manual pool a few at a time, as the
// policy allows. It checks that it can do so, runs the conductor, and prints what happens.
import { readDuration } from '@gardener-inplace/api/helpers';
import { listed } from '@gardener-inplace/api/internal';
import { type ConductorOptions, runConductor } from '@gardener-inplace/controller';
import { type KubeClient, type RequestFacts, systemClock } from '@gardener-inplace/kube-runtime';
import { type ConductorPlan, nodePools, type PoolPolicy } from '@gardener-inplace/rollout';
import { type Cluster, refuseGarden, withCluster } from '../cluster/cluster.js';
import { describeTarget } from '../cluster/configured-versions.js';
import type { Call } from '../command-line/command.js';
import { refuseCommands, refuseToDropChecksAndHooks, withoutCalls } from '../conductor/calls.js';
import {
  type Probes,
  warnOfMissingLease,
  withEvents,
  withProbes,
} from '../conductor/deployment.js';
import { throwWithAdvice } from '../conductor/error-advice.js';
import { requireRights } from '../conductor/permissions.js';
import { otherKindProblem, refuseOtherKinds, requireManual } from '../conductor/refuse-pools.js';
import { effectiveDrainPolicy, type ObjectsOf, Reporter } from '../conductor/reporter.js';
import { outlastRestart } from '../conductor/server-restart.js';
import { throwIfStopped } from '../conductor/stop.js';
import { readPolicy, requireGardenerPolicy, warnOfPolicy } from '../files/read-policy.js';
import { commandsFor } from '../output/advised-commands.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { writeBlocks } from '../output/text.js';
import { noteThatRollMayNotLead } from '../pools/automatic-pools.js';
import { findDrainRisks, formatDrainRisks } from '../pools/drain-risks.js';
import { filterPoolsByName } from '../pools/find-pool.js';
import { isPoolName } from '../pools/pool-name.js';
import { Problem } from '../problem/problem.js';
import { confirm } from '../steering/confirm.js';
import { choosePolicy } from '../steering/continued-policy.js';
import { type DryRunMode, dryRunSuffixes, parseDryRunMode } from '../steering/dry-run.js';
import { EndOfRoll } from '../steering/end-of-roll.js';

const onlyHeldNodesLeftExitCode = 3;

interface RollSettings {
  readonly pool: string;
  readonly policy: PoolPolicy;
  /** The policy of the last rollout, if that is complete and no `--policy` takes its place. */
  readonly lastPolicy?: PoolPolicy | undefined;
  readonly dryRun: DryRunMode;
  readonly end: EndOfRoll;
  readonly probes: Probes;
}

export function execute(call: Call): Promise<number> {
  return withProbes(call, async (probes) => {
    const settings = await readSettings(call, probes);

    let wasServerReached = false;
    const onRequest = (facts: RequestFacts): void => {
      // The code is 0 if there was no response, and 401 if the login was refused.
      wasServerReached ||= facts.code !== 0 && facts.code !== 401;
      probes.metrics?.observeRequest(facts);
    };
    // A user should see a wrong address or login at once. But with `--follow`, a Deployment may
    // start while the API server is down.
    const mayWaitForServer = (): boolean => {
      if (settings.dryRun !== 'none') return false;
      return wasServerReached || call.flags.follow === true;
    };

    return withCluster(
      call,
      (cluster) => prepareAndRoll(call, cluster, settings, mayWaitForServer),
      onRequest,
    );
  });
}

async function readSettings(call: Call, probes: Probes): Promise<RollSettings> {
  const pool = requirePoolName(call);
  const dryRun = parseDryRunMode(call);
  const end = new EndOfRoll({
    follow: call.flags.follow === true,
    waitMilliseconds: parseWait(call),
  });
  const policy = await readPolicy(call);
  if (call.flags['probe-port'] !== undefined) refuseCommands(policy, '--policy');
  return { pool, policy, dryRun, end, probes };
}

function requirePoolName(call: Call): string {
  const { name: pool, kind } = call.names?.[0] ?? {};
  const help = `to list the pools, run ${commandsFor(call).status()}`;
  if (pool === undefined) throw usageProblem('exactly one pool is required', help);
  if (!isPoolName(pool)) {
    throw usageProblem(`${JSON.stringify(pool)} is not a valid pool name`, help);
  }
  // Otherwise a worker pool of Gardener with the same name would be rolled.
  if (kind === 'inplacepool' || kind === 'lease') throw otherKindProblem(call, pool, kind);
  return pool;
}

/** Returns the value of `--wait` in milliseconds. */
function parseWait({ flags: { wait = '0s' } }: Call): number {
  const milliseconds = readDuration(wait);
  if (milliseconds !== undefined) return milliseconds;
  throw usageProblem(
    `--wait ${JSON.stringify(wait)} is not a duration`,
    'use a value such as 90s, 15m or 2d',
  );
}

/** Settles the policy and checks the user's permissions for it. Then it rolls the pool. */
async function prepareAndRoll(
  call: Call,
  cluster: Cluster,
  settings: RollSettings,
  mayWaitForServer: () => boolean,
): Promise<number> {
  const { pool, dryRun } = settings;
  // The advice for an error depends on the policy that applies at that moment.
  let { policy } = settings;
  const restart = { mayWait: mayWaitForServer, onFailure: createRetryWarner(call) };
  const despiteRestart = <T>(check: () => Promise<T>): Promise<T> =>
    outlastRestart(check, cluster, pool, policy, restart);

  try {
    if (call.flags.follow && dryRun === 'none') {
      await despiteRestart(() => warnOfMissingLease(call, cluster, pool));
    }

    const chosen = await despiteRestart(() => choosePolicy(call, cluster, pool, policy));
    policy = chosen.policy;
    // Only ignored keys are reported here. The conductor itself warns of deletions.
    warnOfPolicy(call, requireGardenerPolicy(policy), 'KEY_IGNORED');
    if (dryRun !== 'client') await despiteRestart(() => requireRights(cluster, pool, policy));
    if (dryRun !== 'none') policy = withoutCalls(call, policy);

    return await roll(call, cluster, { ...settings, policy, lastPolicy: chosen.lastPolicy });
  } catch (error) {
    return throwWithAdvice(call, error, cluster, pool, policy);
  }
}

/** Returns a function that warns of a failed request, once for each message. */
function createRetryWarner({ stderr }: Call): (error: unknown) => void {
  const printed = new Set<string>();
  return (error) => {
    const { message } = error as Error;
    if (!printed.has(message)) writeLine(stderr, `warning: ${message}; retrying`);
    printed.add(message);
  };
}

/** Runs the conductor until the rollout ends or the user interrupts it. */
async function roll(call: Call, cluster: Cluster, settings: RollSettings): Promise<number> {
  const { pool, policy, lastPolicy = {}, dryRun, end, probes } = settings;
  const reporter = new Reporter({ ...call, now: () => new Date(cluster.now()) }, pool, policy);
  let objectsAtStart: ObjectsOf | undefined;
  let isRolling = false;
  let hadWork = false;

  const options: ConductorOptions = {
    ...probes,
    pool,
    policy,
    isFinal(plan) {
      // Some plans are passed only to this callback, so `onPlan` cannot do the observing.
      end.observe(plan);
      return end.isReached(plan);
    },
    target: withTimeout(cluster),
    dryRun: dryRun === 'none' ? undefined : dryRun,
    clock: { ...systemClock, now: () => Date.parse(cluster.now()) },
    allowCommands: true,
    describeTarget: () => describeTarget(cluster, objectsAtStart?.([]).nodes ?? [], pool),
    async onStart(plan, objectsOf) {
      objectsAtStart = objectsOf;
      await requireRollable(call, cluster, pool, plan, objectsOf);
      end.observe(plan);
      if (!end.isReached(plan)) refuseToDropChecksAndHooks(pool, lastPolicy);

      // This is not an error, because a pool that is scaled to zero may get nodes later.
      if (plan.nodes.length === 0) reporter.warn(`pool ${pool} has no nodes`);
      reporter.warnAbout(plan);

      if (dryRun !== 'none') return;
      if (!call.flags.yes) await confirmRollout(call, settings, plan, objectsOf);
      isRolling = true;
    },
    onPlan(plan, objectsOf) {
      hadWork ||= plan.state !== 'done';
      reporter.beforeWrites(plan, objectsOf);
    },
    onWrite: (write) => reporter.reportWrite(write, dryRunSuffixes[dryRun]),
    onApplied: (plan, snapshot) => reporter.show(plan, snapshot),
    onAnswer: (...args) => reporter.reportAnswer(...args),
    onWarning: (text) => reporter.warn(text),
  };

  const { signal = new AbortController().signal } = call;
  const finalPlan = await withEvents(call, cluster, (recorder) =>
    runConductor({ ...options, recorder }, signal),
  );

  if (finalPlan === undefined) {
    if (isRolling) reporter.reportInterruption();
    throw signal.reason;
  }
  throwIfStopped(call, pool, finalPlan);
  return dryRun === 'none' ? printResult(call, pool, finalPlan, { hadWork }) : 0;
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

/** Throws unless the first plan is that of a manual pool whose rollout can make progress. */
async function requireRollable(
  call: Call,
  cluster: Cluster,
  pool: string,
  plan: ConductorPlan,
  objectsOf: ObjectsOf,
): Promise<void> {
  const names = plan.nodes.map(({ name }) => name);
  const hasNodes = names.length > 0;
  const isStrategyKnown = await requireManual(call, cluster, pool, names);
  if (!hasNodes) {
    await refuseGarden(cluster);
    await refuseOtherKinds(call, cluster, pool);
  }

  const mayUpdateNodes = hasNodes || call.flags.follow;
  if (!isStrategyKnown && mayUpdateNodes) noteThatRollMayNotLead(call, pool);
  if (call.flags.follow) return;

  // `filterPoolsByName` throws the usual error for an unknown pool.
  if (!hasNodes) filterPoolsByName(nodePools(objectsOf([])), pool);
  // Nothing that happens in the cluster can end this wait, so a pipeline would hang.
  if (plan.maxUnavailable === 0 && plan.nodes.some(({ state }) => state === 'waiting')) {
    throw usageProblem(
      'maxUnavailable is 0, so no node could ever start',
      'pass --max-unavailable 1 or more',
    );
  }
}

/** Shows what the drains would do to pods and asks the user, unless `roll` ends with this plan. */
async function confirmRollout(
  call: Call,
  { pool, policy, end }: RollSettings,
  plan: ConductorPlan,
  objectsOf: ObjectsOf,
): Promise<void> {
  if (end.isReached(plan)) return;

  const names = plan.nodes.filter(willBeDrained).map(({ name }) => name);
  const risks = findDrainRisks(call, objectsOf(names), names, {
    policy: effectiveDrainPolicy(plan, policy),
    podHolds: 'all',
  });
  writeBlocks(call.stderr, formatDrainRisks(risks));

  const nodes =
    names.length === 0 || call.flags.follow ? 'every candidate' : counted(names.length, 'node');
  await confirm(
    call,
    `drain and update ${nodes} of pool ${pool}, ${plan.maxUnavailable} at a time`,
  );
}

function willBeDrained({ state, blocker }: ConductorPlan['nodes'][number]): boolean {
  if (state === 'waiting') return blocker?.code !== 'HELD' && blocker?.code !== 'SET_ASIDE';
  return state === 'selected' || state === 'draining';
}

/** Prints how the rollout has ended, and returns the exit code. */
function printResult(
  { stdout }: Call,
  pool: string,
  { nodes }: ConductorPlan,
  { hadWork }: { readonly hadWork: boolean },
): number {
  const skipped = nodes.filter(({ state }) => state === 'waiting').map(({ name }) => name);
  if (skipped.length > 0) {
    const isAnySetAside = nodes.some(({ blocker }) => blocker?.code === 'SET_ASIDE');
    const description = isAnySetAside ? 'nodes that are set aside or held' : 'held nodes';
    writeLine(stdout, `Only ${description} are left: ${listed(skipped)}.`);
    return onlyHeldNodesLeftExitCode;
  }

  // A pool that never had a candidate may still be outdated, because nodes become candidates only
  // minutes after a Shoot is changed.
  writeLine(
    stdout,
    hadWork
      ? `Done. Every node of pool ${pool} is up to date.`
      : `No node of pool ${pool} is waiting for an update.`,
  );
  return 0;
}

const usageProblem = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace roll', detail, help });
