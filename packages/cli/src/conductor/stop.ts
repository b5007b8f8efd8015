// Builds the error with which `roll` exits when its rollout has stopped.
import type { Blocker, ConductorPlan } from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import type { Call } from '../command-line/command.js';
import { type Advice, formatHelp, formatBlocker, shortSentence } from '../output/advice.js';
import { shorten } from '../output/sanitize.js';
import { splitIntoClauses } from '../output/wrap.js';
import { conductorAdvice } from '../pools/pool-advice.js';
import { Problem } from '../problem/problem.js';

/**
 * Ends `roll` if the plan says that the rollout has stopped.
 *
 * @throws Problem with the code of the blocker, and its remedies
 */
export function throwIfStopped(call: Call, pool: string, plan: ConductorPlan): void {
  const blocker = findCauseOfStop(plan);
  if (plan.state !== 'stopped' || blocker === undefined) return;

  const facts = { where: `pool ${pool}`, detail: shorten(blocker.cause) };
  const help = findSpecificHelp(blocker, pool);
  if (help !== undefined) throw new Problem(blocker.code, { ...facts, help });

  throw new Problem(blocker.code, {
    ...facts,
    help: 'resolve this, then run this command again to continue',
    remedies: listRemedies(blocker, plan, conductorAdvice(call, pool, plan)),
  });
}

/**
 * Finds what has stopped the rollout. A failing workload takes priority, because the plan's blocker
 * may then be about a node.
 */
export function findCauseOfStop({ blocker, poolStatus }: ConductorPlan): Blocker | undefined {
  const { needsPerson } = poolStatus;
  return needsPerson?.action?.workload === undefined ? blocker : needsPerson;
}

/** Returns the help for the codes that get a single sentence instead of a list of remedies. */
function findSpecificHelp({ code }: Blocker, pool: string): string | undefined {
  if (code === 'POOL_SEEMS_AUTOMATIC') {
    return "check the pool's updateStrategy; if it is manual, stop selecting by hand and try again 10 minutes after the last update";
  }
  if (code === 'RECORD_UNREADABLE') {
    const { namespace, name } = conductorLease(pool);
    return `upgrade kubectl-inplace, or stop every roll and remove the annotation from the Lease ${namespace}/${name}`;
  }
  return undefined;
}

function listRemedies(blocker: Blocker, plan: ConductorPlan, advice: Advice): readonly string[] {
  const remedies = [
    ...remediesForBlockedFix(blocker, plan, advice),
    ...splitIntoClauses(formatHelp(blocker, advice)),
  ];

  const [failure] = advice.failures();
  if (blocker.code === 'NODES_FAILED' && failure !== undefined) {
    const command = advice.commands.setAside(failure.node, 'repair');
    remedies.push(`to go on without ${failure.node}, run ${command}`);
  }
  return remedies;
}

/**
 * Says how to unblock the node on which a workload has failed. A fixed version is installed on that
 * node, so this remedy comes first.
 */
function remediesForBlockedFix(
  { action }: Blocker,
  { nodes }: ConductorPlan,
  advice: Advice,
): readonly string[] {
  if (action?.workload === undefined) return [];

  const node = nodes.find(({ name }) => name === action.node);
  if (node?.state !== 'waiting') return [];

  const { name, blocker } = node;
  if (blocker === undefined || blocker.code === 'SET_ASIDE') return [];

  const reason = shortSentence(formatBlocker(blocker, advice, [name]), blocker);
  return [`unblock the update of ${name}: ${reason}`];
}
