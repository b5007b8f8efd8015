// Deletes the empty old MachineSets that exceed a deployment's `revisionHistoryLimit`.
import { resources } from '@gardener-inplace/api';
import { nameOf } from '../../../objects/helpers.js';
import { minute } from '../../../objects/time.js';
import type { Decision } from '../../../objects/write.js';
import { isSetEmpty } from '../limit-use.js';
import { hashOfSet, isScaleUpDisabled, parseWantedSince } from '../template.js';
import type { DeploymentView } from '../view.js';
import { deleteRequest } from '../writes.js';

/** How long one old set is kept after a change of the template. See `oldSetKeptUntil`. */
const oldSetKeptMilliseconds = 10 * minute;

/** Deletes the oldest empty sets beyond the limit. Without a limit, all sets are kept. */
export function deleteOldSets(deployment: DeploymentView, now: string): readonly Decision[] {
  const { object, oldSets, members, newSet } = deployment;
  const { revisionHistoryLimit } = object.spec;
  if (revisionHistoryLimit === undefined || newSet === undefined) return [];

  // A set stays while a node is being updated to its template, because the machine may move there.
  const claimedTargets = new Set(members.map(({ state }) => state?.marks.claim?.target));
  const unused = oldSets.filter(
    (set) => isSetEmpty(deployment, set) && !claimedTargets.has(hashOfSet(set)),
  );

  const limit = Date.parse(now) < oldSetKeptUntil(deployment, now) ? 1 : revisionHistoryLimit;
  const excess = Math.max(0, unused.length - limit);
  return unused.slice(0, excess).map((set) => ({
    kind: 'delete-set',
    subject: `MachineSet/${nameOf(set)}`,
    why: 'it is empty and exceeds revisionHistoryLimit',
    writes: [deleteRequest(resources.machineSets, set)],
  }));
}

/**
 * Returns until when a deployment keeps one old set although its `revisionHistoryLimit` is 0, in
 * milliseconds since the epoch. After a change of the class, Gardener waits up to five minutes for
 * a moment at which the update is over and the deployment has more than one set. Returns 0, a time
 * that has always passed, if no set is kept for that reason.
 *
 * @source gardener v1.155, genericactuator/actuator_reconcile.go
 *   (waitUntilWantedMachineDeploymentsAvailable); gardener/gardener#13522
 */
export function oldSetKeptUntil({ object, newSet, oldSets }: DeploymentView, now: string): number {
  if (object.spec.revisionHistoryLimit !== 0) return 0;
  if (newSet === undefined || oldSets.length === 0) return 0;

  // If the deployment has just returned to an earlier template, that set's annotation still says
  // when it became the current one before. Its scale-up is disabled until that is renewed.
  const currentSince = isScaleUpDisabled(newSet)
    ? now
    : (parseWantedSince(newSet)?.since ?? newSet.metadata?.creationTimestamp);
  return (Date.parse(currentSince ?? '') || 0) + oldSetKeptMilliseconds;
}
