// The decisions of a running conductor that span several plans: which writes of a plan it sends,
// and which drains it finishes before it ends.
import type { ConductorPlan, ConductorWrite, DrainingPlan, DrainingWrite } from './types.js';

interface ConductorState {
  /** What `runningPolicyWrites` returns for the first plan. Empty for later plans. */
  readonly policyWrites: readonly ConductorWrite[];
  /**
   * The purposes of writes that the server has just denied, and that the conductor does without.
   */
  readonly deniedPurposes: readonly string[];
}

interface WritesToSend {
  readonly writes: readonly DrainingWrite[];
  /** The plan as the conductor's caller sees it: with these writes, except those of drains. */
  readonly plan: ConductorPlan;
}

/** Chooses the writes that a conductor sends for a plan. */
export function chooseConductorWrites(
  plan: DrainingPlan,
  { policyWrites, deniedPurposes }: ConductorState,
  now: Date,
): WritesToSend {
  // `CHECK_MISSING`: the plan waits for a check or hook that the record names and the new policy
  // lacks. Storing that policy ends the wait, so nothing else is sent, and the next plan follows at
  // once.
  const isStale = policyWrites.length > 0 && plan.blocker?.code === 'CHECK_MISSING';
  if (isStale) return { writes: policyWrites, plan: replanAtOnce(plan, policyWrites, now) };

  const allowedWrites = plan.writes.filter(({ purpose }) => !deniedPurposes.includes(purpose));
  const writes = [...policyWrites, ...allowedWrites];
  return { writes, plan: { ...plan, writes: writes.filter((write) => write.purpose !== 'drain') } };
}

const replanAtOnce = (
  plan: DrainingPlan,
  writes: readonly ConductorWrite[],
  now: Date,
): ConductorPlan => ({
  ...plan,
  writes,
  blocker: undefined,
  requeueAt: now.toISOString(),
  poolStatus: { ...plan.poolStatus, state: 'waiting', blocker: undefined, needsPerson: undefined },
});

/**
 * Names the nodes whose drains a conductor finishes before it ends. Without that wait, a caller
 * that ends after each plan would cordon a node and give it back for ever. A drain that begins
 * during the wait is not awaited.
 *
 * @param awaited the result for the previous plan, or undefined if the wait begins with this one
 */
export function findAwaitedDrains(
  plan: Pick<ConductorPlan, 'record' | 'writes'>,
  awaited: readonly string[] | undefined,
): readonly string[] {
  const selectedNodes = plan.writes
    .filter(({ purpose }) => purpose === 'select')
    .map(({ object }) => object.name);
  const drainingNodes = (plan.record?.slots ?? [])
    .filter(({ node, isDraining }) => isDraining && !selectedNodes.includes(node))
    .map(({ node }) => node);

  if (awaited === undefined) return drainingNodes;
  return drainingNodes.filter((node) => awaited.includes(node));
}
