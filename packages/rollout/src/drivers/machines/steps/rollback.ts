import {
  isRecord,
  type MachineDeployment,
  type MachineSet,
  type MachineTemplate,
  marks,
} from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import type { Decision } from '../../../objects/write.js';
import type { StepContext } from '../context.js';
import { isSameTemplate } from '../template.js';
import type { DeploymentView } from '../view.js';
import { deploymentPatch } from '../writes.js';

/**
 * Handles `rollbackTo`: restores the template of an earlier revision, and clears the request in the
 * same patch. If the revision is unknown or already current, only the request is cleared.
 *
 * @source machine-controller-manager, deployment_rollback.go
 */
export function planRollbacks({ view }: StepContext): readonly Decision[] {
  return view.deployments.flatMap((deployment) => {
    const { object } = deployment;
    const wanted = object.spec.rollbackTo?.revision;
    if (object.spec.rollbackTo === undefined || object.spec.rollbackTo === null) return [];
    const template = findRevision(deployment, wanted ?? 0)?.spec.template;
    const isNew = template !== undefined && !isSameTemplate(template, object.spec.template);
    return [
      {
        kind: 'rollback' as const,
        subject: `MachineDeployment/${nameOf(object)}`,
        why: isNew ? 'a rollback was requested' : 'there is no earlier template to roll back to',
        writes: [
          deploymentPatch(object, {
            spec: { rollbackTo: null, ...(isNew ? { template: replacing(object, template) } : {}) },
          }),
        ],
      },
    ];
  });
}

const parseSetRevision = ({ metadata }: MachineSet): number =>
  Number.parseInt(metadata?.annotations?.[marks.revision] ?? '0', 10) || 0;

/** Revision 0 means the newest one other than the current. */
function findRevision({ sets, newSet }: DeploymentView, revision: number): MachineSet | undefined {
  if (revision > 0) return sets.find((set) => parseSetRevision(set) === revision);
  return sets
    .filter((set) => set !== newSet)
    .sort((a, b) => parseSetRevision(b) - parseSetRevision(a))[0];
}

/**
 * A merge patch that replaces the template, and removes the fields that only the current one has.
 */
function replacing({ spec }: MachineDeployment, template: MachineTemplate): object {
  const { [marks.templateHash]: _, ...labels } = template.metadata?.labels ?? {};
  return over(spec.template, { ...template, metadata: { ...template.metadata, labels } }) as object;
}

const over = (present: unknown, wanted: unknown): unknown =>
  isRecord(present) && isRecord(wanted)
    ? Object.fromEntries(
        [...new Set([...Object.keys(present), ...Object.keys(wanted)])].map((key) => [
          key,
          key in wanted ? over(present[key], wanted[key]) : null,
        ]),
      )
    : wanted;
