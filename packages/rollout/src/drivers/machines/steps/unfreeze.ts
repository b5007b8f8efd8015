// Ends a freeze that machine-controller-manager began when a set had too many machines. A frozen
// set creates no machines, and Gardener treats a frozen deployment as unhealthy.
//
// A freeze consists of a label and a condition. One plan removes the label, and a later one the
// condition, because only the condition distinguishes this freeze from a label that a user has set.
import {
  type Condition,
  type MachineDeployment,
  type MachineSet,
  marks,
} from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import { countOwned, surgeOf } from '../limit-use.js';
import type { StepContext } from '../context.js';
import type { DeploymentView } from '../view.js';
import {
  deploymentPatch,
  deploymentStatusPatch,
  machineSetPatch,
  machineSetStatusPatch,
} from '../writes.js';

const freezeLabelRemoval = { metadata: { labels: { [marks.freeze]: null } } };

/** A freeze ends although a set still has this many machines beyond `replicas` and `maxSurge`. */
const toleratedExtraMachines = 1;

/**
 * Unfreezes the sets that no longer have too many machines, and then their deployment.
 *
 * @source machine-controller-manager, machine_safety.go
 */
export function planUnfreezing({ view }: StepContext): readonly Decision[] {
  return view.deployments.flatMap((deployment) => {
    const { object, sets } = deployment;
    const frozenSets = sets.filter(({ status }) => status?.machineSetCondition?.some(isFreeze));
    if (frozenSets.length > 0) {
      return frozenSets.filter((set) => !hasTooManyMachines(deployment, set)).map(unfreezeSet);
    }
    return object.status?.conditions?.some(isFreeze) ? [unfreezeDeployment(object)] : [];
  });
}

function isFreeze({ type }: Condition): boolean {
  return type === 'Frozen';
}

function hasTooManyMachines(deployment: DeploymentView, set: MachineSet): boolean {
  return (
    countOwned(deployment, set) > deployment.replicas + surgeOf(deployment) + toleratedExtraMachines
  );
}

function unfreezeSet(set: MachineSet): Decision {
  const machineSetCondition = withoutFreeze(set.status?.machineSetCondition);
  const write = hasFreezeLabel(set)
    ? machineSetPatch(set, freezeLabelRemoval)
    : machineSetStatusPatch(set, { machineSetCondition });
  return {
    kind: 'configure',
    subject: `MachineSet/${nameOf(set)}`,
    why: 'it no longer has too many machines, so its freeze ends',
    writes: [write],
  };
}

function unfreezeDeployment(deployment: MachineDeployment): Decision {
  const conditions = withoutFreeze(deployment.status?.conditions);
  const write = hasFreezeLabel(deployment)
    ? deploymentPatch(deployment, freezeLabelRemoval)
    : deploymentStatusPatch(deployment, { conditions });
  return {
    kind: 'configure',
    subject: `MachineDeployment/${nameOf(deployment)}`,
    why: 'none of its sets is frozen',
    writes: [write],
  };
}

function withoutFreeze(conditions: readonly Condition[] = []): readonly Condition[] {
  return conditions.filter((condition) => !isFreeze(condition));
}

function hasFreezeLabel({ metadata }: MachineDeployment | MachineSet): boolean {
  return metadata?.labels?.[marks.freeze] !== undefined;
}
