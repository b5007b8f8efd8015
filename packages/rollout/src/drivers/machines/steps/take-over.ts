import {
  type Condition,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  resources,
} from '@gardener-inplace/api';
import { isTerminating, nameOf } from '../../../objects/helpers.js';
import type { Decision, Write } from '../../../objects/write.js';
import { numberOwned, surgeOf } from '../budget.js';
import type { StepContext } from '../context.js';
import { controllerUidOf, mayAdopt, ownerReference } from '../ownership.js';
import type { DeploymentView, PoolView } from '../view.js';
import {
  deploymentPatch,
  deploymentStatus,
  machinePatch,
  setPatch,
  setStatus,
  unchanged,
} from '../writes.js';

/**
 * Gives sets and machines without an owner to the deployment or set that selects them. Gardener
 * restores them that way after a control plane migration. The owner is read from the server first,
 * since it may have been deleted to orphan them.
 *
 * @source machine-controller-manager, controller_ref_manager.go
 */
export function planAdoption({ snapshot, deployments }: PoolView): readonly Decision[] {
  const sets = snapshot.machineSets.filter((set) => controllerUidOf(set) === undefined);
  const machines = snapshot.machines.filter((machine) => controllerUidOf(machine) === undefined);
  return deployments.flatMap(({ object, sets: own }) => [
    ...adoptOrphans('MachineDeployment', object, sets, setPatch),
    ...(isTerminating(object) ? [] : own).flatMap((set) =>
      adoptOrphans('MachineSet', set, machines, machinePatch),
    ),
  ]);
}

function adoptOrphans<T extends MachineSet | Machine>(
  kind: 'MachineDeployment' | 'MachineSet',
  owner: MachineDeployment | MachineSet,
  orphans: readonly T[],
  patch: (object: T, body: object) => Write,
): readonly Decision[] {
  const adopted = orphans.filter((orphan) => mayAdopt(owner, orphan));
  if (adopted.length === 0) return [];
  const reference = ownerReference(kind, owner);
  const owned = ({ metadata }: T): object => ({
    metadata: {
      ownerReferences: [
        ...(metadata?.ownerReferences ?? []).filter(({ uid }) => uid !== reference.uid),
        reference,
      ],
    },
  });
  return [
    {
      kind: 'configure',
      subject: `${kind}/${nameOf(owner)}`,
      why: `${adopted.map(nameOf).join(', ')}: adopted, because the selector matches and there is no other owner`,
      writes: [
        unchanged(
          kind === 'MachineSet' ? resources.machineSets : resources.machineDeployments,
          owner,
        ),
        ...adopted.map((orphan) => patch(orphan, owned(orphan))),
      ],
    },
  ];
}

/**
 * Ends a freeze that machine-controller-manager began when a set had too many machines. A frozen
 * set creates no machines, and Gardener treats a frozen deployment as unhealthy. The condition is
 * removed last, because it distinguishes such a freeze from a label that a user set.
 *
 * @source machine-controller-manager, machine_safety.go
 */
export function planUnfreezing({ view }: StepContext): readonly Decision[] {
  return view.deployments.flatMap((deployment) => {
    const { object, sets } = deployment;
    const frozen = sets.filter(({ status }) => status?.machineSetCondition?.some(isFrozen));
    if (frozen.length > 0) {
      return frozen.filter((set) => !isOvershooting(deployment, set)).map(unfreezeSet);
    }
    const { conditions = [] } = object.status ?? {};
    if (!conditions.some(isFrozen)) return [];
    const write = hasFreezeLabel(object)
      ? deploymentPatch(object, unlabelled)
      : deploymentStatus(object, { conditions: others(conditions) });
    return [
      {
        kind: 'configure',
        subject: `MachineDeployment/${nameOf(object)}`,
        why: 'none of its sets is frozen',
        writes: [write],
      },
    ];
  });
}

const isFrozen = ({ type }: Condition): boolean => type === 'Frozen';
const others = (conditions: readonly Condition[] = []): readonly Condition[] =>
  conditions.filter((each) => !isFrozen(each));
const hasFreezeLabel = ({ metadata }: MachineDeployment | MachineSet): boolean =>
  metadata?.labels?.[marks.freeze] !== undefined;
const unlabelled = { metadata: { labels: { [marks.freeze]: null } } };

const isOvershooting = (deployment: DeploymentView, set: MachineSet): boolean =>
  numberOwned(deployment, set) > deployment.replicas + surgeOf(deployment) + 1;

const unfreezeSet = (set: MachineSet): Decision => ({
  kind: 'configure',
  subject: `MachineSet/${nameOf(set)}`,
  why: 'it no longer has too many machines, so its freeze ends',
  writes: [
    hasFreezeLabel(set)
      ? setPatch(set, unlabelled)
      : setStatus(set, { machineSetCondition: others(set.status?.machineSetCondition) }),
  ],
});
