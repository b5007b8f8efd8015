// Handles `spec.rollbackTo` of a MachineDeployment, which asks for the template of an earlier set.
import type { MachineSet, MachineTemplate } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { nameOf } from '../../../objects/helpers.js';
import { decideEach, type Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import { isSameTemplate, labelsWithoutHash, parseRevision } from '../template.js';
import type { DeploymentView } from '../view.js';
import { deploymentPatch } from '../writes.js';

/**
 * Restores the template of an earlier revision, and clears the request in the same patch. If the
 * revision is unknown or already current, only the request is cleared.
 *
 * @source machine-controller-manager, deployment_rollback.go
 */
export function planRollbacks({ view }: StepContext): readonly Decision[] {
  return decideEach(view.deployments, planRollback);
}

function planRollback(deployment: DeploymentView): Decision | undefined {
  const { object } = deployment;
  const { rollbackTo, template: current } = object.spec;
  if (rollbackTo === undefined || rollbackTo === null) return undefined;

  const earlier = findSetByRevision(deployment, rollbackTo.revision ?? 0)?.spec.template;
  const canRollBack = earlier !== undefined && !isSameTemplate(earlier, current);
  const spec = {
    rollbackTo: null,
    ...(canRollBack && { template: buildReplacingPatch(current, withoutHashLabel(earlier)) }),
  };
  return {
    kind: 'rollback',
    subject: `MachineDeployment/${nameOf(object)}`,
    why: canRollBack ? 'a rollback was requested' : 'there is no earlier template to roll back to',
    writes: [deploymentPatch(object, { spec })],
  };
}

/** Returns the set with this revision. Revision 0 means the newest set except the current one. */
function findSetByRevision(
  { sets, oldSets }: DeploymentView,
  revision: number,
): MachineSet | undefined {
  if (revision > 0) return sets.find((set) => parseRevision(set) === revision);
  return oldSets.toSorted((a, b) => parseRevision(b) - parseRevision(a))[0];
}

function withoutHashLabel(template: MachineTemplate): MachineTemplate {
  const labels = labelsWithoutHash(template);
  return { ...template, metadata: { ...template.metadata, labels } };
}

/** Returns a merge patch with all of `wanted`, which also removes what only `current` has. */
function buildReplacingPatch(current: unknown, wanted: unknown): unknown {
  if (!isRecord(current) || !isRecord(wanted)) return wanted;

  const keys = new Set([...Object.keys(current), ...Object.keys(wanted)]);
  const entries = [...keys].map((key) => {
    const patch = key in wanted ? buildReplacingPatch(current[key], wanted[key]) : null;
    return [key, patch];
  });
  return Object.fromEntries(entries);
}
