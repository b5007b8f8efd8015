// Copies the settings that start no update, such as `drainTimeout`, from a deployment to its
// current set, and from every set to its machines.
import { marks } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import { decideEach, type Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import { buildInheritedPatch, listConfiguredFields } from '../inherited.js';
import type { DeploymentView, Member } from '../view.js';
import { machinePatch, machineSetPatch } from '../writes.js';

/**
 * Patches the sets and machines whose settings are out of date. The patch of a machine also removes
 * the label that marks it as just moved, which machine-controller-manager leaves behind too.
 *
 * @source machine-controller-manager, machineset.go
 */
export function planConfiguration({ view }: StepContext): readonly Decision[] {
  return view.deployments.flatMap((deployment) => [
    ...configureCurrentSet(deployment),
    ...configureMachines(deployment),
  ]);
}

function configureCurrentSet({ object: deployment, newSet }: DeploymentView): readonly Decision[] {
  if (newSet === undefined) return [];

  const { template } = newSet.spec;
  const specPatch = template && buildInheritedPatch(template.spec, deployment.spec.template.spec);
  const { autoPreserveFailedMachineMax = 0 } = deployment.spec;
  const hasPreserveLimitChanged =
    (newSet.spec.autoPreserveFailedMachineMax ?? 0) !== autoPreserveFailedMachineMax;
  if (specPatch === undefined && !hasPreserveLimitChanged) return [];

  const spec = {
    ...(specPatch && { template: { spec: specPatch } }),
    ...(hasPreserveLimitChanged && { autoPreserveFailedMachineMax }),
  };
  return [
    {
      kind: 'configure',
      subject: `MachineSet/${nameOf(newSet)}`,
      why: 'the configuration of the deployment changed',
      writes: [machineSetPatch(newSet, { spec })],
    },
  ];
}

function configureMachines({ members, sets }: DeploymentView): readonly Decision[] {
  // A set may have thousands of machines, so its fields are listed only once.
  const fieldsBySet = new Map(
    sets.map((set) => {
      const { template } = set.spec;
      return [set, template === undefined ? [] : listConfiguredFields(template.spec)];
    }),
  );

  return decideEach(members, (member) => {
    const fields = fieldsBySet.get(member.set) ?? [];
    if (fields.length === 0 && !member.isJustMoved) return undefined;

    const { template } = member.set.spec;
    const specPatch = template && buildInheritedPatch(member.machine.spec, template.spec, fields);
    return configureMachine(member, specPatch);
  });
}

function configureMachine(
  { machine, isJustMoved }: Member,
  specPatch: object | undefined,
): Decision | undefined {
  const hasNewSettings = specPatch !== undefined;
  if (!hasNewSettings && !isJustMoved) return undefined;

  const patch = machinePatch(machine, {
    ...(isJustMoved && { metadata: { labels: { [marks.updateResult]: null } } }),
    ...(hasNewSettings && { spec: specPatch }),
  });
  return {
    kind: 'configure',
    subject: `Machine/${nameOf(machine)}`,
    why: hasNewSettings
      ? 'the configuration of its set changed'
      : 'it has finished moving to the new set',
    writes: [patch],
  };
}
