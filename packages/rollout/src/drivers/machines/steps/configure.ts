import { marks } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import { decideEach, type Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import { inheritedChange, listConfiguredFields } from '../inherited.js';
import type { DeploymentView } from '../view.js';
import { machinePatch, setPatch } from '../writes.js';

/**
 * Copies settings that start no update from a deployment to its current set, and from every set to
 * its machines. Also removes the label that machine-controller-manager leaves on a machine that it
 * has moved.
 *
 * @source machine-controller-manager, machineset.go
 */
export function planConfiguration({ view }: StepContext): readonly Decision[] {
  return view.deployments.flatMap((deployment) => [
    ...configureSet(deployment),
    ...configureMachines(deployment),
  ]);
}

function configureSet({ object: deployment, newSet }: DeploymentView): readonly Decision[] {
  const spec =
    newSet?.spec.template &&
    inheritedChange(newSet.spec.template.spec, deployment.spec.template.spec);
  const { autoPreserveFailedMachineMax = 0 } = deployment.spec;
  const isLimitSame =
    (newSet?.spec.autoPreserveFailedMachineMax ?? 0) === autoPreserveFailedMachineMax;
  if (newSet === undefined || (spec === undefined && isLimitSame)) return [];
  return [
    {
      kind: 'configure',
      subject: `MachineSet/${nameOf(newSet)}`,
      why: 'the configuration of the deployment changed',
      writes: [
        setPatch(newSet, {
          spec: {
            ...(spec && { template: { spec } }),
            ...(!isLimitSame && { autoPreserveFailedMachineMax }),
          },
        }),
      ],
    },
  ];
}

function configureMachines({ members, sets }: DeploymentView): readonly Decision[] {
  const configuredFields = new Map(
    sets.map((set) => [
      set,
      set.spec.template === undefined ? [] : listConfiguredFields(set.spec.template.spec),
    ]),
  );
  const inheriting = members.filter(
    ({ set, isJustMoved }) => isJustMoved || (configuredFields.get(set)?.length ?? 0) > 0,
  );
  return decideEach(inheriting, ({ machine, set, isJustMoved }) => {
    const spec =
      set.spec.template &&
      inheritedChange(machine.spec, set.spec.template.spec, configuredFields.get(set));
    const metadata = cleared(isJustMoved);
    if (spec === undefined && metadata === undefined) return undefined;
    return {
      kind: 'configure',
      subject: `Machine/${nameOf(machine)}`,
      why:
        spec === undefined
          ? 'it has finished moving to the new set'
          : 'the configuration of its set changed',
      writes: [
        machinePatch(machine, {
          ...(metadata === undefined ? {} : { metadata }),
          ...(spec === undefined ? {} : { spec }),
        }),
      ],
    };
  });
}

const cleared = (isJustMoved: boolean): object | undefined =>
  isJustMoved ? { labels: { [marks.updateResult]: null } } : undefined;
