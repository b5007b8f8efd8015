// `kubectl inplace set-aside` lets a rollout continue without a node, or despite a failed workload.
// With `--undo`, it takes that decision back.
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { SetAside, Write } from '@gardener-inplace/rollout';
import { type Cluster, withCluster } from '../cluster/cluster.js';
import { readConductorLease } from '../cluster/pool-leases.js';
import { readVisiblePools } from '../cluster/read-pools.js';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { warnIfIgnored } from '../pools/automatic-pools.js';
import { findSelectingPools } from '../pools/find-node.js';
import { Problem } from '../problem/problem.js';
import { type DryRunMode, formatOutcome, parseDryRunMode } from '../steering/dry-run.js';
import { exitCodeFor } from '../steering/exit-code.js';
import { nodeNames } from '../steering/node-names.js';
import {
  choosePlan,
  formatSubject,
  isWorkload,
  planInEachPool,
  type SetAsidePlan,
  type SetAsideRequest,
  unknownSubjectProblem,
} from '../steering/set-aside-pools.js';

const becauseValues: readonly SetAside['as'][] = ['gone', 'repair', 'accepted'];
const maxReasonLength = 200;
/** A running rollout writes to the same object, so conflicts are to be expected. */
const maxAttempts = 10;

/** The help for each code with which a pool refuses a decision. */
const helpByCode: Readonly<Record<string, string>> = {
  NOT_IN_SERVICE: 'use --because repair or --because gone',
  NOT_A_NODE: 'use --because accepted',
  UPDATE_RUNNING:
    'try again when it has ended or failed; explain says what a drain waits for, and hold with --cancel-drain gives back a node that is not half updated',
  TOO_MANY_SET_ASIDE: 'take the decision back with --undo for nodes that are gone',
};

export async function execute(call: Call): Promise<number> {
  const [subject = ''] = nodeNames(call);
  const decision = parseDecision(call);
  const dryRun = parseDryRunMode(call);

  return withCluster(call, async (cluster) => {
    const request = { subject, decision };
    const { isChanged, firstPlan } = await storeDecision(call, cluster, request, dryRun);

    const action = decision === undefined ? 'counts again' : `set aside as ${decision.as}`;
    const outcome = formatOutcome(action, { isChanged, dryRun });
    writeLine(call.stdout, `${formatSubject(subject)} ${outcome}`);
    if (decision !== undefined && firstPlan !== undefined) {
      warnIfDecisionIsIgnored(call, subject, firstPlan);
    }
    return exitCodeFor(call, isChanged);
  });
}

/** Reads `--because` and `--reason`. Returns undefined for `--undo`. */
function parseDecision({ flags: { because, reason, undo } }: Call): SetAside | undefined {
  if (undo) {
    if (because === undefined && reason === undefined) return undefined;
    throw usageProblem('--undo cannot be combined with --because or --reason', 'leave them out');
  }

  const help = 'pass --because gone (for good), --because repair, or --because accepted (as it is)';
  if (because === undefined) throw usageProblem('--because is required', help);
  const as = becauseValues.find((value) => value === because);
  if (as === undefined) {
    throw usageProblem(`${JSON.stringify(because)} is not a valid value for --because`, help);
  }

  if (reason !== undefined && reason.length > maxReasonLength) {
    throw usageProblem(
      `the reason has ${reason.length} characters`,
      `use at most ${maxReasonLength}`,
    );
  }
  return { as, reason };
}

interface StoreResult {
  readonly isChanged: boolean;
  /** The plan from before any write. */
  readonly firstPlan: SetAsidePlan | undefined;
}

/**
 * Reads, plans and writes until nothing is left to write. One write may not be enough: a manual
 * pool with machines stores the decision for its conductor and for its controller.
 */
async function storeDecision(
  call: Call,
  cluster: Cluster,
  request: SetAsideRequest,
  dryRun: DryRunMode,
): Promise<StoreResult> {
  const { subject } = request;
  let isChanged = false;
  let firstPlan: SetAsidePlan | undefined;

  for (let attempt = 1; ; attempt += 1) {
    const loaded = await readVisiblePools(cluster, 'none');
    const plans = await planInEachPool(call, cluster, loaded, request);
    // After `--undo`, no pool remembers a node that is gone.
    if (plans.length === 0 && isChanged) break;
    if (plans.length === 0) throw unknownSubjectProblem(call, loaded, subject, cluster.now());

    const plan = choosePlan(plans, findSelectingPools(loaded, subject));
    if (plan === undefined) throw severalPoolsProblem(subject);
    firstPlan ??= plan;

    const write = await requireAccepted(cluster, subject, plan);
    if (write === undefined) break;
    if (attempt > maxAttempts) throw conflictProblem(subject);

    if (await trySend(cluster, write, dryRun)) isChanged = true;
    // A dry run stores nothing, so it would plan the same write again.
    if (isChanged && dryRun !== 'none') break;
  }
  return { isChanged, firstPlan };
}

/**
 * Resolves to the write of a plan, or to undefined if the pool already has the decision.
 *
 * @throws Problem if the pool refuses the decision, KubeError if its Lease cannot be read.
 */
async function requireAccepted(
  cluster: Cluster,
  subject: string,
  { pool, hasLease, result }: SetAsidePlan,
): Promise<Write | undefined> {
  // The plan treats a Lease that the user may not read as missing. This read throws in that case.
  if (!hasLease && pool.mayBeConducted) await readConductorLease(cluster, pool.name);
  if (result.ok) return result.value;

  const { code, detail } = result.error;
  throw new Problem(code, { where: formatSubject(subject), detail, help: helpByCode[code] ?? '' });
}

/** Sends a write. Resolves to false if the object was changed or created in the meantime. */
async function trySend(cluster: Cluster, write: Write, dryRun: DryRunMode): Promise<boolean> {
  if (dryRun === 'client') return true;

  const client = write.store === 'control' ? cluster.control : cluster.target;
  const options = { ...cluster.options, dryRun: dryRun === 'server' };
  try {
    if (write.verb === 'create') {
      await client.create(write.resource, write.body, options);
    } else if (write.verb === 'patch') {
      const patch = { type: write.type, body: write.body };
      await client.patch(write.resource, write.object, patch, options);
    }
    return true;
  } catch (error) {
    // Both Conflict and AlreadyExists have this status.
    if (isKubeError(error) && error.code === 409) return false;
    throw error;
  }
}

/** Warns if the program that updates the pool may not see or obey the decision. */
function warnIfDecisionIsIgnored(call: Call, subject: string, plan: SetAsidePlan): void {
  const { pool, hasLease } = plan;
  if (!hasLease && pool.isAuto === undefined) {
    writeLine(
      call.stderr,
      'warning: no machines are visible, so only kubectl inplace roll will see this; for a pool of gardener-inplace-controller, pass the namespace of its machines with -n',
    );
  }
  // A user who accepts a workload wants the rollout to go on, which Gardener does anyway.
  if (!isWorkload(subject)) warnIfIgnored(call, [pool], 'this decision');
}

const usageProblem = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace set-aside', detail, help });

const severalPoolsProblem = (subject: string): Problem =>
  usageProblem(
    `several pools know ${formatSubject(subject)}`,
    'name one with --pool, and its namespace with -n',
  );

const conflictProblem = (subject: string): Problem =>
  new Problem('Conflict', {
    where: formatSubject(subject),
    detail: 'its pool keeps changing',
    help: 'try again',
  });
