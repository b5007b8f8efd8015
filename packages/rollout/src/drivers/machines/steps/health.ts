// Changes the phase of Machines whose health timeout has expired, if the policy has
// `replaceUnhealthy`. Otherwise such machines are left to a user. ../health.ts has the rules.
import { nameOf } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import { type HealthVerdict, judgeHealth } from '../health.js';
import type { Member } from '../view.js';
import { machineStatusPatch } from '../writes.js';

/** The phases of a Machine in which its health timeout may be running. */
const phasesWithHealthTimeout: readonly string[] = [
  'InPlaceUpdateFailed',
  'InPlaceUpdateSuccessful',
  'Unknown',
];

/**
 * Writes the new phase of each machine whose health timeout has expired. A machine that turns
 * `Failed` is replaced, so a plan does that to at most one.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function planHealth(context: StepContext): readonly Decision[] {
  if (!context.policy.replaceUnhealthy) return [];

  const decisions: Decision[] = [];
  let hasFailedOne = false;
  for (const member of context.view.members) {
    const verdict = judgeMemberHealth(context, member);
    if (verdict === undefined || verdict.blocked !== undefined) continue;

    if (verdict.phase === 'Failed') {
      if (hasFailedOne) continue;
      hasFailedOne = true;
    }
    decisions.push(recordVerdict(member, verdict, context.now));
  }
  return decisions;
}

/**
 * Returns what happens to a machine whose health timeout has expired. The result is undefined until
 * then, or if the policy does not replace unhealthy machines.
 */
export function judgeMemberHealth(
  { view, policy, now, isMeltdown }: StepContext,
  { machine, machinePhase, node }: Member,
): HealthVerdict | undefined {
  if (!policy.replaceUnhealthy || !phasesWithHealthTimeout.includes(machinePhase)) return undefined;

  return judgeHealth({
    machine,
    node,
    now,
    healthTimeoutMilliseconds: policy.healthTimeoutMilliseconds,
    machines: view.snapshot.machines,
    missing: view.replicas - view.members.length,
    isMeltdown,
  });
}

function recordVerdict(
  { machine }: Member,
  { phase, operation }: HealthVerdict,
  now: string,
): Decision {
  const status = {
    currentStatus: { phase, lastUpdateTime: now },
    lastOperation: { ...operation, lastUpdateTime: now },
  };
  return {
    kind: 'judge',
    subject: `Machine/${nameOf(machine)}`,
    why: operation.description,
    writes: [machineStatusPatch(machine, status)],
  };
}
