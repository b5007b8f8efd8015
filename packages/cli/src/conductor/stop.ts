// The error with which `roll` ends when its rollout has stopped.
import type { Blocker, ConductorPlan } from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { Call } from '../command-line/command.js';
import { type Advice, formatHelp, formatBlocker, shortSentence } from '../output/advice.js';
import { shorten } from '../output/sanitize.js';
import { splitIntoClauses } from '../output/wrap.js';
import { conductorAdvice } from '../pools/pool-advice.js';
import { Problem } from '../problem/problem.js';

/**
 * The plan's blocker may be about a node, although it is a failing workload that has stopped the
 * rollout.
 */
export const findCauseOfStop = ({
  blocker,
  poolStatus: { needsPerson },
}: ConductorPlan): Blocker | undefined =>
  needsPerson?.action?.workload === undefined ? blocker : needsPerson;

export function throwIfStopped(call: Call, pool: string, plan: ConductorPlan): void {
  const blocker = findCauseOfStop(plan);
  if (plan.state !== 'stopped' || blocker === undefined) return;
  const facts = { where: `pool ${pool}`, detail: shorten(blocker.cause) };
  const help = helpWithoutList(blocker, pool);
  if (help !== undefined) throw new Problem(blocker.code, { ...facts, help });
  const remedies = listRemedies(blocker, plan, conductorAdvice(call, pool, plan));
  throw new Problem(blocker.code, {
    ...facts,
    help: 'resolve this, then run this command again to continue',
    remedies,
  });
}

function helpWithoutList({ code }: Blocker, pool: string): string | undefined {
  const { namespace, name } = conductorLease(pool);
  const helps: Readonly<Record<string, string>> = {
    POOL_SEEMS_AUTOMATIC:
      "check the pool's updateStrategy; if it is manual, stop selecting by hand and try again 10 minutes after the last update",
    RECORD_UNREADABLE: `upgrade kubectl-inplace, or stop every roll and remove the annotation from the Lease ${namespace}/${name}`,
  };
  return helps[code];
}

function listRemedies(blocker: Blocker, plan: ConductorPlan, advice: Advice): readonly string[] {
  const remedies = [
    ...unblockFix(blocker, plan, advice),
    ...splitIntoClauses(formatHelp(blocker, advice)),
  ];
  const [failure] = advice.failures();
  if (blocker.code !== 'NODES_FAILED' || failure === undefined) return remedies;
  return [
    ...remedies,
    `to go on without ${failure.node}, run ${advice.commands.setAside(failure.node, 'repair')}`,
  ];
}

/**
 * A fix goes to the node on which the workload has failed, so what blocks that node comes first.
 */
function unblockFix(
  { action }: Blocker,
  { nodes }: ConductorPlan,
  advice: Advice,
): readonly string[] {
  const node =
    action?.workload === undefined ? undefined : nodes.find(({ name }) => name === action.node);
  if (
    node?.state !== 'waiting' ||
    node.blocker === undefined ||
    node.blocker.code === 'SET_ASIDE'
  ) {
    return [];
  }
  return [
    `unblock the update of ${node.name}: ${shortSentence(formatBlocker(node.blocker, advice, [node.name]), node.blocker)}`,
  ];
}
