// Decides the last step of a run: it writes the result to the Node, and then removes the run from
// the journal.
import { marks, type Node } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/internal';
import { orderView } from '@gardener-inplace/node-state/agent';
import { type Notes, withNotes } from '../notes.js';
import { defaultTimeouts } from '../settings.js';
import { otherKubelet } from '../steps/await-node-status.js';
import { type KubeletSigns, type PoolAction, type PoolFacts, save, wait } from './facts.js';
import type { PoolRun } from './journal.js';
import { reportNotes } from './node-marks.js';
import { failRun } from './run-steps.js';
import { poolOf } from './work.js';

/**
 * For how many polls the kubelet's health probe must succeed. Even a kubelet that cannot run
 * responds to the probe for a moment after each start.
 */
const healthyPolls = 2;

/** Reports the run's result. A success waits for the kubelet, and comes with the host's report. */
export function reportResult(facts: PoolFacts, run: PoolRun, node: Node): PoolAction {
  const { order, work, report, failure } = run;
  const { due, endPatch } = orderView(node, order);

  const isSuccessDue = failure === undefined && due === 'result';
  if (isSuccessDue) {
    const otherAction = requireLiveKubelet(facts, run, node);
    if (otherAction !== undefined) return otherAction;
  }

  const patch = endPatch(new Date(facts.now), failure);
  if (patch === undefined) return finishRun(facts, run);
  if (failure !== undefined) return { do: 'patch', body: patch };

  const hostReport = isSuccessDue ? reportNotes(node, [{ pool: poolOf(work), report }]) : {};

  // One patch ends the attempt and its request, so no crash can repeat a request or swallow the
  // next one.
  const notes = { ...hostReport, ...removeServedRequest(run, node) };
  return { do: 'patch', body: withNotes(patch, notes) };
}

/** Returns the change that removes the Node's update request, if this run has served it. */
function removeServedRequest({ request }: PoolRun, node: Node): Notes {
  const currentRequest = node.metadata?.annotations?.[marks.updateRequest];
  const isServed = request !== undefined && currentRequest === request;
  return isServed ? { [marks.updateRequest]: null } : {};
}

/** Returns undefined if the kubelet is alive. Otherwise the run waits for it, and finally fails. */
function requireLiveKubelet(facts: PoolFacts, run: PoolRun, node: Node): PoolAction | undefined {
  // `observeForPools` reads the kubelet whenever a run has a success to report.
  const kubelet = facts.kubelet!;

  const problem = findKubeletProblem(facts, run, node, kubelet);
  if (problem === undefined) return undefined;

  const { kubeletHealth: timeout = defaultTimeouts.kubeletHealth, poll } = facts.timeouts;
  if (facts.monotonicNow - kubelet.since < timeout) return wait(poll);

  return failRun(
    facts,
    run,
    `KUBELET_UNHEALTHY: the kubelet was not back within ${durationText(timeout)}: ${problem}; repair it, then retry`,
  );
}

/**
 * Says why the kubelet does not count as alive, or returns undefined if it does. The condition
 * Ready proves nothing, because a silent node keeps it for 50 seconds.
 */
function findKubeletProblem(
  { bootID, monotonicNow, timeouts }: PoolFacts,
  run: PoolRun,
  node: Node,
  { first: firstRenewal, latest: latestRenewal, health }: KubeletSigns,
): string | undefined {
  const [versionMismatch] = otherKubelet(node, run.work.environment['KUBERNETES_VERSION'] ?? '');
  if (versionMismatch !== undefined) return `the Node still shows ${versionMismatch}`;

  // If the host has rebooted since the last command, only a kubelet that started after that command
  // can have reported the new boot ID.
  const hasRebooted = bootID !== (run.changedOn ?? run.order.attempt.bootID);
  const reportedBootID = node.status?.nodeInfo?.bootID;
  if (hasRebooted && reportedBootID === bootID) return undefined;

  if (latestRenewal !== undefined) {
    return latestRenewal === firstRenewal ? 'its Lease was not renewed' : undefined;
  }

  if (health !== undefined) {
    const isStable = health.healthy && monotonicNow - health.since >= healthyPolls * timeouts.poll;
    return isStable ? undefined : health.detail;
  }

  return hasRebooted && reportedBootID ? 'the Node still shows an earlier boot' : undefined;
}

/** Removes the run from the journal, and keeps what later runs need to know. */
function finishRun({ journal, now }: PoolFacts, run: PoolRun): PoolAction {
  const { staged, success, unfinished, others } = journal;

  // A failure drops the last success and its count of relapses, which could block a retry.
  if (run.failure !== undefined) return save({ staged, unfinished, others });
  if (run.isOnRequest === true) return save({ others, success });

  const { revision } = run.work;
  const relapses = success?.revision === revision ? success.relapses : 0;
  return save({ others, success: { revision, at: now, relapses } });
}
