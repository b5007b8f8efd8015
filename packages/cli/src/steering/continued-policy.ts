// Chooses the policy of `roll`. Without `--policy`, a rollout that is already running keeps the
// policy in its record. Otherwise a user who continues it and leaves out the flags would skip its
// soak and its windows.
import { checkPolicy, type PoolPolicy } from '@gardener-inplace/rollout';
import { readConductorRecord, runningPolicy } from '@gardener-inplace/rollout/internal';
import type { Cluster } from '../cluster/cluster.js';
import { readConductorLease } from '../cluster/pool-leases.js';
import type { Call } from '../command-line/command.js';
import { warnOfDroppedChecksAndHooks, warnOfUnknownChecksAndHooks } from '../conductor/calls.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';

interface ChosenPolicy {
  readonly policy: PoolPolicy;
  /** The policy of the last rollout, if that is complete and no `--policy` takes its place. */
  readonly lastPolicy?: PoolPolicy | undefined;
}

/**
 * Returns the policy with which the rollout starts or continues.
 *
 * @param requested the policy from `--policy` and the other flags
 * @throws Problem if the stored policy is needed, but cannot be used.
 */
export async function choosePolicy(
  call: Call,
  cluster: Cluster,
  pool: string,
  requested: PoolPolicy,
): Promise<ChosenPolicy> {
  const lease = await readConductorLease(cluster, pool);
  const result = readConductorRecord(lease);
  const record = result.ok ? result.value : undefined;
  const isRunning = record !== undefined && record.endedAt === undefined;

  if (call.flags.policy !== undefined) {
    if (isRunning) warnOfDroppedChecksAndHooks(call, record.policy ?? {}, requested);
    return { policy: requested };
  }

  if (isRunning && record.policyError !== undefined) {
    throw new Problem('POLICY_INVALID', {
      where: `pool ${pool}`,
      detail: `the policy of the running rollout cannot be read: ${record.policyError}`,
      help: 'upgrade kubectl-inplace, or replace the policy with --policy',
    });
  }
  const policy = runningPolicy(lease, requested);
  requireValidTimeZone(pool, policy);

  const hasStoredKeys = Object.keys(policy).length > Object.keys(requested).length;
  if (hasStoredKeys) {
    writeLine(
      call.stderr,
      `note: continuing with the policy ${JSON.stringify(policy)}; use --policy to replace it`,
    );
  }
  warnOfUnknownChecksAndHooks(call, policy);

  return { policy, lastPolicy: isRunning ? undefined : record?.policy };
}

/** Refuses a zone such as BST, which a stored policy may have. The window would never open. */
function requireValidTimeZone(pool: string, { timeZone }: PoolPolicy): void {
  const result = checkPolicy({ timeZone });
  if (result.ok) return;
  throw new Problem('POLICY_INVALID', {
    where: `pool ${pool}`,
    detail: `the time zone of the running rollout ${result.errors[0]?.detail}`,
    help: 'run this command again with --time-zone; the rest of the policy is kept',
  });
}
