// Keeps the MachineSets of a deployment in line with its template. The set with that template is
// the current one, `newSet`. Unless the deployment is paused, only that set may scale up.
import { type MachineSet, marks, resources } from '@gardener-inplace/api';
import { isTerminating, nameOf } from '../../../objects/helpers.js';
import { decide, type Decision, type Write } from '../../../objects/write.js';
import { isDeploymentTerminating } from '../limit-use.js';
import type { StepContext } from '../context.js';
import { ownerReference } from '../ownership.js';
import {
  buildWantedSinceAnnotation,
  isScaleUpDisabled,
  parseRevision,
  parseWantedSince,
  readRevisionAnnotation,
  setNameOf,
  templateHashOf,
} from '../template.js';
import type { DeploymentView } from '../view.js';
import { machineSetPatch } from '../writes.js';
import { deleteOldSets } from './old-sets.js';

type Annotations = Readonly<Record<string, string>>;

/**
 * Disables scale-up on old sets, creates the set for a new template, enables scale-up again when a
 * template returns, and deletes empty old sets.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planSets(context: StepContext): readonly Decision[] {
  const decisions = context.view.deployments.flatMap((deployment) => [
    switchToCurrentTemplate(context, deployment),
    reactivateCurrentSet(context, deployment),
    annotateCurrentSet(context, deployment),
    ...deleteOldSets(deployment, context.now),
  ]);
  return decisions.filter((decision) => decision !== undefined);
}

/** Disables scale-up on the old sets, and then creates the current set if it is missing. */
function switchToCurrentTemplate(
  context: StepContext,
  deployment: DeploymentView,
): Decision | undefined {
  const { object, newSet, oldSets } = deployment;
  if (isDeploymentTerminating(deployment) || object.spec.paused === true) return undefined;

  const subject = `MachineDeployment/${nameOf(object)}`;
  const oldSetPatches = oldSets.filter((set) => !isScaleUpDisabled(set)).map(disableScaleUp);
  if (newSet !== undefined) {
    return decide('start', subject, 'old sets must not create new machines', oldSetPatches);
  }

  // A deleted set keeps its name until its last machine is gone.
  const name = setNameOf(object);
  const { machineSets } = context.view.snapshot;
  if (machineSets.some((set) => isTerminating(set) && nameOf(set) === name)) return undefined;

  const creation: Write = {
    store: 'control',
    verb: 'create',
    resource: resources.machineSets,
    object: { namespace: object.metadata?.namespace, name },
    body: buildSet(context, deployment),
  };
  const why = oldSets.length === 0 ? 'the deployment has no machines yet' : 'the template changed';
  return decide('start', subject, why, [...oldSetPatches, creation]);
}

function disableScaleUp(set: MachineSet): Write {
  return machineSetPatch(set, { metadata: { labels: { [marks.scaleUpDisabled]: 'true' } } });
}

function buildSet(context: StepContext, { object: deployment, oldSets }: DeploymentView): object {
  const { template, selector, minReadySeconds, autoPreserveFailedMachineMax } = deployment.spec;
  const hashLabel = { [marks.templateHash]: templateHashOf(deployment) };
  const labels = { ...template.metadata?.labels, ...hashLabel };

  return {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'MachineSet',
    metadata: {
      name: setNameOf(deployment),
      namespace: deployment.metadata?.namespace,
      labels,
      annotations: nextRevisionAnnotations(context, oldSets),
      ownerReferences: [ownerReference('MachineDeployment', deployment)],
    },
    spec: {
      // A set starts empty, and grows as machines are created in it or moved to it.
      replicas: 0,
      selector: { ...selector, matchLabels: { ...selector?.matchLabels, ...hashLabel } },
      template: { ...template, metadata: { ...template.metadata, labels } },
      machineClass: template.spec.class,
      ...(minReadySeconds !== undefined && { minReadySeconds }),
      ...(autoPreserveFailedMachineMax !== undefined && { autoPreserveFailedMachineMax }),
    },
  };
}

/**
 * Enables scale-up on an earlier set whose template is the current one again. The set gets the
 * newest revision, so that a rollback leads to the template before it.
 */
function reactivateCurrentSet(
  context: StepContext,
  { newSet, oldSets }: DeploymentView,
): Decision | undefined {
  if (newSet === undefined || !isScaleUpDisabled(newSet)) return undefined;

  const metadata = {
    labels: { [marks.scaleUpDisabled]: null },
    annotations: nextRevisionAnnotations(context, oldSets),
  };
  return {
    kind: 'start',
    subject: `MachineSet/${nameOf(newSet)}`,
    why: 'the deployment returned to the template of this set',
    writes: [machineSetPatch(newSet, { metadata })],
  };
}

/**
 * Adds the annotation `wanted-since` to a current set that another controller has created or
 * reactivated. The annotation gets the current time, because the template may have just changed.
 */
function annotateCurrentSet(
  { view, now }: StepContext,
  { newSet }: DeploymentView,
): Decision | undefined {
  const checksum = view.snapshot.expected?.checksum;
  if (checksum === undefined || newSet === undefined) return undefined;
  if (isScaleUpDisabled(newSet) || parseWantedSince(newSet) !== undefined) return undefined;

  const annotations = buildWantedSinceAnnotation(readRevisionAnnotation(newSet), now, checksum);
  return {
    kind: 'start',
    subject: `MachineSet/${nameOf(newSet)}`,
    why: 'the time of the template change is not recorded yet',
    writes: [machineSetPatch(newSet, { metadata: { annotations } })],
  };
}

/** Returns the annotations of a set that becomes the current one now. */
function nextRevisionAnnotations(
  { view, now }: StepContext,
  oldSets: readonly MachineSet[],
): Annotations {
  const highestRevision = Math.max(0, ...oldSets.map(parseRevision));
  const revision = String(highestRevision + 1);
  const checksum = view.snapshot.expected?.checksum;
  return { [marks.revision]: revision, ...buildWantedSinceAnnotation(revision, now, checksum) };
}
