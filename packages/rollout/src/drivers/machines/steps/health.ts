import { nameOf } from '../../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import { type HealthVerdict, judgeHealth } from '../health.js';
import type { Member } from '../view.js';
import { machineStatus } from '../writes.js';

/**
 * What happens to a member whose health timeout has expired. Undefined until then, or if the policy
 * does not replace unhealthy machines.
 */
export function judgeMemberHealth(
  { view, policy, now, isMeltdown }: StepContext,
  { machine, node }: Member,
): HealthVerdict | undefined {
  if (!policy.replaceUnhealthy || !mayBeOver(machine.status?.currentStatus?.phase)) {
    return undefined;
  }
  const missing = view.replicas - view.members.length;
  return judgeHealth({
    machine,
    node,
    now,
    healthTimeoutMilliseconds: policy.healthTimeoutMilliseconds,
    machines: view.snapshot.machines,
    missing,
    isMeltdown,
  });
}

const mayBeOver = (phase: string | undefined): boolean =>
  phase === 'InPlaceUpdateFailed' || phase === 'InPlaceUpdateSuccessful' || phase === 'Unknown';

/**
 * Updates the phase of machines whose health timeout has expired; at most one per plan turns
 * `Failed`. Without `replaceUnhealthy` they are left to an operator.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function planHealth(context: StepContext): readonly Decision[] {
  if (!context.policy.replaceUnhealthy) return [];
  let isReplacing = false;
  return decideEach(context.view.members, (member) => {
    const verdict = judgeMemberHealth(context, member);
    if (
      verdict === undefined ||
      verdict.blocked !== undefined ||
      (isReplacing && verdict.phase === 'Failed')
    ) {
      return undefined;
    }
    isReplacing ||= verdict.phase === 'Failed';
    const { phase, operation } = verdict;
    const status = {
      currentStatus: { phase, lastUpdateTime: context.now },
      lastOperation: { ...operation, lastUpdateTime: context.now },
    };
    return decide('judge', `Machine/${nameOf(member.machine)}`, operation.description, [
      machineStatus(member.machine, status),
    ]);
  });
}
