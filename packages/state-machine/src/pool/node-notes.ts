import type { Node } from '@gardener-inplace/api';
import { notesOf, risksOf } from '../drain-check/drain-check.js';
import { causeOf } from '../drain/budgets.js';
import { lastingBlocker } from '../drain/override.js';
import { podName, podsToDrain, staysBecause } from '../drain/pods.js';
import { timeoutOf } from '../machine/health.js';
import { holdBlocker } from '../policy/hold.js';
import { nameOf } from './decision.js';
import type { Reason } from './reasons.js';
import type { StepContext } from './steps/context.js';
import type { Member } from './view.js';

/** What to know about a node's pods before or during its drain. */
export function notesOn({ node, machine, state, isUpdated }: Member, { view, policy }: StepContext): readonly string[] {
  if (node === undefined || (isUpdated && state?.marks.claim === undefined)) return [];
  const since = state?.marks.claim?.since;
  const pods = view.podsOf(nameOf(node));
  // The node's reason covers budgets. Replicas and features cannot be judged from one pool.
  const risks = risksOf(podsToDrain(pods, since), {
    drainTimeoutMilliseconds: timeoutOf(machine.spec.drainTimeout, policy.drainTimeoutMilliseconds),
    budgetsOf: () => [],
    deadlockOf: () => undefined,
    replicasOf: () => undefined,
    localClaims: () => [],
    missingFeatures: () => [],
  });
  const returned = pods.filter((pod) => staysBecause(pod, since) === 'returned').map(podName);
  return [
    ...notesOf(risks),
    ...returned.map((name) => `pod ${name} tolerates the cordon (node.kubernetes.io/unschedulable) and came back, so it stays`),
  ];
}

/** A disruption budget that blocks the node's drain however long it waits. */
export function budgetReason(node: Node, { disruptions }: StepContext): Reason | undefined {
  const found = disruptions.on(nameOf(node)).map(lastingBlocker).find(Boolean);
  return found && [found.code, `${causeOf(found)}; ${found.help}`];
}

/** A node that is up to date, with whatever would get in the way of its next update. */
export function doneReason(node: Node, context: StepContext): Reason {
  const hold = holdBlocker(node, context.now);
  if (hold !== undefined) return ['DONE', `up to date, and ${hold.detail}`];
  const blocked = budgetReason(node, context);
  return ['DONE', blocked === undefined ? 'up to date; nothing to do' : `up to date, but its next drain will stall on ${blocked[1]}`];
}
