// Ties the stored progress of a rollout to the templates that it is about. Gardener changes the
// deployments of a pool one after another, so a new target does not reach all of them at once.
import { beginAgain, classifySoak } from '../../core/proof/state.js';
import { blocked } from '../../objects/blocker.js';
import { nameOf, own } from '../../objects/helpers.js';
import { formatTime, minute, timestamp } from '../../objects/time.js';
import type { Rules } from '../../policy/rules.js';
import type { Targets } from '../../core/types.js';
import { isDeploymentTerminating } from './limit-use.js';
import type { DeploymentView, Member, PoolView } from './view.js';

/**
 * Gardener writes the deployments of a pool within seconds. After this time, we assume that the
 * unchanged ones keep their templates.
 */
const changeTimeoutMilliseconds = 2 * minute;

/**
 * Compares the stored targets with the current templates. A deployment that changes before the soak
 * has ended joins the rollout. If it changes later, the soak does not cover it, and begins again.
 */
export function followTargets(view: PoolView, rules: Rules, now: string): Targets {
  const progress = view.record?.progress;
  const isNewRollout = hasNewTarget(view);
  if (isNewRollout && view.isAuto) {
    const changing = waitForUnchangedDeployments(view, rules, now);
    if (changing !== undefined) return { targets: progress?.targets, progress, changing };
  }

  const deployments = view.deployments.filter((deployment) => isPartOfRollout(view, deployment));
  const targets = hashesByName(deployments);
  const late = findAddedAfterSoak(view, deployments);
  if (progress === undefined || late === undefined) return { targets, isNewRollout, progress };

  // The empty list discards the canaries, so that new ones are chosen.
  const why = `MachineDeployment ${nameOf(late.object)} got its template after the soak`;
  return { targets, isNewRollout, progress: beginAgain(progress, [], why) };
}

function hasNewTarget(view: PoolView): boolean {
  const { deployments, record } = view;
  if (record?.progress?.targets === undefined) {
    // A record without `targets` names one template only.
    return deployments.every(({ hash }) => hash !== record?.templateHash);
  }

  return deployments.some((deployment) => {
    const storedHash = storedHashOf(view, deployment);
    return storedHash !== undefined && storedHash !== deployment.hash;
  });
}

function storedHashOf({ record }: PoolView, { object }: DeploymentView): string | undefined {
  return own(record?.progress?.targets, nameOf(object));
}

/** Returns the wait for deployments that do not have the pool's new target yet, if there is one. */
function waitForUnchangedDeployments(
  view: PoolView,
  { canary }: Rules,
  now: string,
): Targets['changing'] {
  const unchanged = view.deployments.filter(
    (deployment) =>
      storedHashOf(view, deployment) === deployment.hash && !isDeploymentTerminating(deployment),
  );
  const [firstUnchanged] = unchanged;
  if (firstUnchanged === undefined) return undefined;

  const since = view.record?.progress?.changingSince ?? now;

  // If an unchanged deployment still depends on the canaries, the wait has no timeout. After a
  // timeout, a canary that passes its soak with the new template would count for the old one too.
  const dependent = canary > 0 ? unchanged.find((each) => dependsOnSoak(view, each)) : undefined;
  if (dependent !== undefined) return waitForDeployment(dependent, since, undefined);

  const until = timestamp(Date.parse(since) + changeTimeoutMilliseconds);
  const isWaiting = Date.parse(now) < Date.parse(until);
  return isWaiting ? waitForDeployment(firstUnchanged, since, until) : undefined;
}

/** Whether the soak has not passed yet, or the deployment still has nodes to update after it. */
function dependsOnSoak(view: PoolView, { members }: DeploymentView): boolean {
  return !hasSoakPassed(view) || members.some(isUnfinished);
}

function hasSoakPassed({ record }: PoolView): boolean {
  return classifySoak(record?.progress) === 'passed';
}

function isUnfinished({ isUpdated, holdsSlot }: Member): boolean {
  return !isUpdated || holdsSlot;
}

/** @param until undefined if the wait has no timeout */
function waitForDeployment(
  { object }: DeploymentView,
  since: string,
  until: string | undefined,
): Targets['changing'] {
  const cause =
    'the pool has a new target, ' +
    `but MachineDeployment ${nameOf(object)} still has its old template`;
  const help =
    until === undefined
      ? 'if this lasts, change it too'
      : `the rollout waits until ${formatTime(until)} at most`;
  return { since, blocker: blocked('POOL_CHANGING', cause, { help, until }) };
}

/**
 * A deployment joins the rollout when it has a machine to update, and then stays in the stored
 * targets. The manual deployments of an automatic pool are not part of its rollout.
 */
function isPartOfRollout(view: PoolView, deployment: DeploymentView): boolean {
  if (deployment.isAuto !== view.isAuto) return false;
  return storedHashOf(view, deployment) !== undefined || deployment.members.some(isUnfinished);
}

function hashesByName(deployments: readonly DeploymentView[]): Record<string, string> {
  const entries = deployments.map(({ object, hash }) => [nameOf(object), hash] as const);
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

function findAddedAfterSoak(
  view: PoolView,
  deployments: readonly DeploymentView[],
): DeploymentView | undefined {
  if (view.record?.progress?.targets === undefined || !hasSoakPassed(view)) return undefined;
  return deployments.find((deployment) => storedHashOf(view, deployment) === undefined);
}
