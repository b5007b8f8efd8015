// Whether Gardener's own components select and drain the nodes of a pool. They ignore holds and our
// policy, so the plugin must not promise a user that either has an effect on them.
import { durationMilliseconds } from '@gardener-inplace/api';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { isDrainedByMachineController } from '@gardener-inplace/node-state/internal';
import { hasDrainLimit, type MachineDrainSettings } from '../../drain/force.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import type { PoolSnapshot } from './snapshot.js';

type Controllers = Pick<PoolSnapshot, 'leader' | 'isMachineControllerRunning'>;

/**
 * Whether machine-controller-manager selects the pool's nodes by itself. The answer is
 * `if-in-charge` if it is unknown which controller leads, and undefined if it does not select them.
 */
export function doesGardenerSelect(
  { leader }: Controllers,
  isAutomaticPool: boolean,
): 'yes' | 'if-in-charge' | undefined {
  if (!isAutomaticPool) return undefined;
  if (leader === undefined) return 'if-in-charge';
  return leader === 'machine-controller-manager' ? 'yes' : undefined;
}

/**
 * Whether Gardener's components drain the node, or would do so despite a hold. A provider's machine
 * controller drains the candidates that are labeled as selected, whichever controller leads. The
 * answer is undefined if it is unknown whether that machine controller runs.
 */
export function isDrainedByGardener(
  { leader, isMachineControllerRunning }: Controllers,
  isAutomaticPool: boolean,
  nodeMarks: NodeMarks,
): boolean | undefined {
  if (leader === 'machine-controller-manager') {
    return isAutomaticPool || isDrainedByMachineController(nodeMarks);
  }
  return isMachineControllerRunning && isDrainedByMachineController(nodeMarks);
}

/** A policy, with what a node's Machine adds to it. */
interface DrainPolicy extends PoolPolicy {
  /** When the Machine's own limits delete the remaining pods. Absent if they do not. */
  readonly machineLimitMilliseconds?: number;
}

/**
 * The policy as it applies to the drain of one Machine. The Machine's own timeout comes first, and
 * machine-controller-manager always deletes the remaining pods when the timeout has passed.
 */
export function drainPolicyForMachine(
  { leader }: Controllers,
  machineSpec: MachineDrainSettings,
  poolPolicy: PoolPolicy,
): DrainPolicy {
  const timeout = durationMilliseconds(machineSpec.drainTimeout ?? '');
  const policy: PoolPolicy = {
    ...poolPolicy,
    ...(timeout.ok && { drainTimeoutMilliseconds: timeout.value }),
    ...(leader === 'machine-controller-manager' && { onDrainTimeout: 'force' }),
  };

  const resolved = resolvePolicy(policy);
  if (!hasDrainLimit(resolved, machineSpec)) return policy;
  return { ...policy, machineLimitMilliseconds: resolved.drainTimeoutMilliseconds };
}
