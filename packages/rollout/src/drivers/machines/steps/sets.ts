import { type MachineSet, marks, resources } from '@gardener-inplace/api';
import { isTerminating, nameOf } from '../../../objects/helpers.js';
import { minute } from '../../../objects/time.js';
import type { Decision } from '../../../objects/write.js';
import { isSetEmpty, numberOwned } from '../budget.js';
import type { StepContext } from '../context.js';
import { ownerReference } from '../ownership.js';
import {
  hashOfSet,
  isGrowthOff,
  readRevisionAnnotation,
  setNameOf,
  templateHashOf,
  wantedNote,
  parseWantedSince,
} from '../template.js';
import type { DeploymentView } from '../view.js';
import { deletion, isNotedOtherwise, setPatch, setSize } from '../writes.js';

/**
 * Keeps the sets in line with the template: disables scale-up on old sets, creates the set for a
 * new template, enables scale-up again when a template returns, and deletes empty old sets.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planSets({ view, now }: StepContext): readonly Decision[] {
  const checksum = view.snapshot.expected?.checksum;
  const note = (revision: string): Readonly<Record<string, string>> =>
    wantedNote(revision, now, checksum);
  return view.deployments.flatMap((deployment) => [
    ...(isNameTaken(deployment, view.snapshot.machineSets)
      ? []
      : startNewTemplate(deployment, note)),
    ...regrow(deployment, note),
    ...(checksum === undefined ? [] : annotateCurrentSet(deployment, note)),
    ...removeEmpty(deployment, now),
  ]);
}

/** A deleted set keeps its name until its last machine is gone. */
const isNameTaken = ({ object, newSet }: DeploymentView, sets: readonly MachineSet[]): boolean =>
  newSet === undefined &&
  sets.some((set) => isTerminating(set) && nameOf(set) === setNameOf(object));

/** The annotations for a set that becomes the current one with this revision. */
type Note = (revision: string) => Readonly<Record<string, string>>;

function startNewTemplate(deployment: DeploymentView, note: Note): readonly Decision[] {
  const { object, newSet, oldSets } = deployment;
  if (object.metadata?.deletionTimestamp !== undefined || object.spec.paused === true) return [];
  const growing = oldSets.filter((set) => !isGrowthOff(set));
  const growthOff = growing.map((set) =>
    setPatch(set, { metadata: { labels: { [marks.scaleUpDisabled]: 'true' } } }),
  );
  if (newSet === undefined) {
    return [
      {
        kind: 'start',
        subject: `MachineDeployment/${nameOf(object)}`,
        why: oldSets.length === 0 ? 'the deployment has no machines yet' : 'the template changed',
        writes: [
          ...growthOff,
          {
            store: 'control',
            verb: 'create',
            resource: resources.machineSets,
            object: { namespace: object.metadata?.namespace, name: setNameOf(object) },
            body: buildNewSet(deployment, note),
          },
        ],
      },
    ];
  }
  return growthOff.length === 0
    ? []
    : [
        {
          kind: 'start',
          subject: `MachineDeployment/${nameOf(object)}`,
          why: 'old sets must not create new machines',
          writes: growthOff,
        },
      ];
}

function buildNewSet({ object: deployment, oldSets }: DeploymentView, note: Note): object {
  const revision = String(1 + highestRevision(oldSets));
  const hash = templateHashOf(deployment);
  const { template, selector, minReadySeconds, autoPreserveFailedMachineMax } = deployment.spec;
  const labels = { ...template.metadata?.labels, [marks.templateHash]: hash };
  return {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'MachineSet',
    metadata: {
      name: setNameOf(deployment),
      namespace: deployment.metadata?.namespace,
      labels,
      annotations: { [marks.revision]: revision, ...note(revision) },
      ownerReferences: [ownerReference('MachineDeployment', deployment)],
    },
    spec: {
      // A set starts empty, and grows as machines are created in it or moved to it.
      replicas: 0,
      selector: {
        ...selector,
        matchLabels: { ...selector?.matchLabels, [marks.templateHash]: hash },
      },
      template: { ...template, metadata: { ...template.metadata, labels } },
      machineClass: template.spec.class,
      ...(minReadySeconds === undefined ? {} : { minReadySeconds }),
      ...(autoPreserveFailedMachineMax === undefined ? {} : { autoPreserveFailedMachineMax }),
    },
  };
}

const highestRevision = (sets: readonly MachineSet[]): number =>
  Math.max(0, ...sets.map((set) => Number.parseInt(readRevisionAnnotation(set), 10) || 0));

/**
 * A template that returns gets the newest revision, so that a rollback leads to the template before
 * it.
 */
function regrow({ newSet, oldSets }: DeploymentView, note: Note): readonly Decision[] {
  if (newSet === undefined || !isGrowthOff(newSet)) return [];
  const revision = String(1 + highestRevision(oldSets));
  const metadata = {
    labels: { [marks.scaleUpDisabled]: null },
    annotations: { [marks.revision]: revision, ...note(revision) },
  };
  return [
    {
      kind: 'start',
      subject: `MachineSet/${nameOf(newSet)}`,
      why: 'the deployment returned to the template of this set',
      writes: [setPatch(newSet, { metadata })],
    },
  ];
}

/**
 * Annotates a current set that another controller created or enabled again. The template may have
 * changed just now.
 */
const annotateCurrentSet = ({ newSet }: DeploymentView, note: Note): readonly Decision[] =>
  newSet === undefined || isGrowthOff(newSet) || parseWantedSince(newSet) !== undefined
    ? []
    : [
        {
          kind: 'start',
          subject: `MachineSet/${nameOf(newSet)}`,
          why: 'the time of the template change is not recorded yet',
          writes: [
            setPatch(newSet, { metadata: { annotations: note(readRevisionAnnotation(newSet)) } }),
          ],
        },
      ];

/**
 * Until when, in milliseconds, a deployment keeps an old set although its `revisionHistoryLimit`
 * is 0. After a change of the class, Gardener waits up to five minutes for a moment at which the
 * update is over and the deployment has more than one set.
 *
 * @source gardener v1.155, genericactuator/actuator_reconcile.go
 *   (waitUntilWantedMachineDeploymentsAvailable); gardener/gardener#13522
 */
export function oldSetKeptUntil({ object, newSet, oldSets }: DeploymentView, now: string): number {
  if (object.spec.revisionHistoryLimit !== 0 || newSet === undefined || oldSets.length === 0) {
    return 0;
  }
  // A template that has just returned still has the time of its last turn.
  const since = isGrowthOff(newSet)
    ? now
    : (parseWantedSince(newSet)?.since ?? newSet.metadata?.creationTimestamp);
  return (Date.parse(since ?? '') || 0) + 10 * minute;
}

/**
 * Deletes empty old sets beyond `revisionHistoryLimit`; without a limit all are kept. A set also
 * stays while a node is being updated to its template, because the machine may yet move there.
 */
function removeEmpty(deployment: DeploymentView, now: string): readonly Decision[] {
  const { object, oldSets, members, newSet } = deployment;
  const { revisionHistoryLimit } = object.spec;
  if (revisionHistoryLimit === undefined || newSet === undefined) return [];
  const claimed = new Set(members.map(({ state }) => state?.marks.claim?.target));
  const empty = oldSets.filter(
    (set) => isSetEmpty(deployment, set) && !claimed.has(hashOfSet(set)),
  );
  const kept = Date.parse(now) < oldSetKeptUntil(deployment, now) ? 1 : revisionHistoryLimit;
  return empty.slice(0, Math.max(0, empty.length - kept)).map((set) => ({
    kind: 'delete-set' as const,
    subject: `MachineSet/${nameOf(set)}`,
    why: 'it is empty and exceeds revisionHistoryLimit',
    writes: [deletion(resources.machineSets, set)],
  }));
}

/**
 * Sets the size of each set to the number of machines it owns. This repairs an interrupted move,
 * creation or deletion. It also updates the replica annotations of a non-empty set after its
 * deployment was scaled.
 */
export function planSizes({ view }: StepContext): readonly Decision[] {
  return view.deployments.flatMap((deployment) =>
    deployment.sets.flatMap((set) => {
      const owned = numberOwned(deployment, set);
      const isSized = (set.spec.replicas ?? 0) === owned;
      if (isSized && (owned === 0 || !isNotedOtherwise(set, deployment.replicas))) return [];
      return [
        {
          kind: 'size' as const,
          subject: `MachineSet/${nameOf(set)}`,
          why: isSized
            ? `the deployment wants ${deployment.replicas} machines`
            : `the set owns ${owned} machines`,
          writes: [setSize(set, owned, deployment.replicas)],
        },
      ];
    }),
  );
}
