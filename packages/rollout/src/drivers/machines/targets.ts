import { beginAgain, classifySoak } from '../../core/proof/state.js';
import { blocked } from '../../objects/blocker.js';
import { nameOf, own } from '../../objects/helpers.js';
import { minute, shownTime, timestamp } from '../../objects/time.js';
import type { Rules } from '../../policy/rules.js';
import type { Targets } from '../../core/types.js';
import { isLeaving } from './budget.js';
import type { DeploymentView, Member, PoolView } from './view.js';

/**
 * Gardener writes the deployments of a pool within seconds. After this time, those that have not
 * changed are taken to stay.
 */
const changeAllowance = 2 * minute;

/**
 * Ties the stored progress to the templates that it is about. Gardener changes the deployments of a
 * pool one after another, so one that changes before the soak has ended joins the rollout. If it
 * changes later, the soak does not cover it.
 */
export function followTargets(
  { deployments, record, isAuto }: PoolView,
  { canary }: Rules,
  now: string,
): Targets {
  const { progress, templateHash } = record ?? {};
  const stored = progress?.targets;
  const storedHashOf = ({ object }: DeploymentView): string | undefined =>
    own(stored, nameOf(object));
  // A record of an earlier release names one template only.
  const isNewRollout =
    stored === undefined
      ? deployments.every(({ hash }) => hash !== templateHash)
      : deployments.some((each) => (storedHashOf(each) ?? each.hash) !== each.hash);
  const behind =
    isNewRollout && isAuto
      ? deployments.filter((each) => storedHashOf(each) === each.hash && !isLeaving(each))
      : [];
  const hasPassed = classifySoak(progress) === 'passed';
  // The canary of the new template would count as proof for the old one.
  const unproven = behind.find(
    ({ members }) => canary > 0 && (!hasPassed || members.some(isInRollout)),
  );
  const since = progress?.changingSince ?? now;
  const until =
    behind.length > 0 && unproven === undefined
      ? timestamp(Date.parse(since) + changeAllowance)
      : undefined;
  if (behind[0] !== undefined && (until === undefined || Date.parse(now) < Date.parse(until))) {
    const cause = `the pool has a new target, but MachineDeployment ${nameOf((unproven ?? behind[0]).object)} still has its old template`;
    const help =
      until === undefined
        ? 'if this lasts, change it too'
        : `the rollout waits until ${shownTime(until)} at most`;
    return {
      targets: stored,
      progress,
      changing: { since, blocker: blocked('POOL_CHANGING', cause, { help, until }) },
    };
  }
  const rolling = deployments.filter(
    (deployment) =>
      deployment.isAuto === isAuto &&
      (storedHashOf(deployment) !== undefined || deployment.members.some(isInRollout)),
  );
  const targets = Object.fromEntries(
    rolling
      .map(({ object, hash }) => [nameOf(object), hash] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
  const late =
    stored !== undefined && hasPassed
      ? rolling.find((each) => storedHashOf(each) === undefined)
      : undefined;
  if (progress === undefined || late === undefined) return { targets, isNewRollout, progress };
  const why = `MachineDeployment ${nameOf(late.object)} got its template after the soak`;
  return { targets, isNewRollout, progress: beginAgain(progress, [], why) };
}

const isInRollout = ({ isUpdated, holdsSlot }: Member): boolean => !isUpdated || holdsSlot;
