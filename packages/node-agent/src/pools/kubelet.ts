import type { Node } from '@gardener-inplace/api';
import { monotonic } from '../monotonic.js';
import type { PoolFacts } from './facts.js';
import type { PoolRun } from './journal.js';
import type { PoolPorts } from './observe.js';

/** What this process has seen of the kubelet since the update's last step. Times are monotonic. */
export interface KubeletSigns {
  readonly since: number;
  /** The first and the latest `renewTime` of its Lease. They are compared with each other, never with a clock. */
  readonly first: string | undefined;
  readonly latest: string | undefined;
  /** The health endpoint is asked only without a Lease. `since` is when it began to give this answer. */
  readonly health: { readonly healthy: boolean; readonly detail: string; readonly since: number } | undefined;
}

export async function readKubelet(before: KubeletSigns | undefined, ports: PoolPorts, signal: AbortSignal): Promise<KubeletSigns> {
  const latest = await ports.api.getLeaseRenewal?.();
  const answer = latest === undefined ? await ports.kubelet?.check(signal) : undefined;
  const now = monotonic(ports.clock);
  const health = answer && { ...answer, since: before?.health?.healthy === answer.healthy ? before.health.since : now };
  return { since: before?.since ?? now, first: before?.first ?? latest, latest, health };
}

/** Why the kubelet does not count as alive; undefined if it does. Ready proves nothing: a silent node keeps it for 50 seconds. */
export function silenceOf({ kubelet, bootID, since, timeouts }: PoolFacts, run: PoolRun, { status }: Node): string | undefined {
  const { first, latest, health } = kubelet!;
  const shownBoot = bootID === (run.changedOn ?? run.order.attempt.bootID) ? undefined : status?.nodeInfo?.bootID;
  if (shownBoot === bootID) return undefined;
  if (latest !== undefined) return latest === first ? 'its Lease was not renewed' : undefined;
  // A kubelet that cannot run answers too, for a moment after each start.
  if (health !== undefined) return health.healthy && since - health.since >= 2 * timeouts.poll ? undefined : health.detail;
  return shownBoot ? 'the Node still shows an earlier boot' : undefined;
}
