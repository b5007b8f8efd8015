import { minute, timestamp } from '../policy/calendar.js';
import type { GateInput, PolicyBlocker } from '../policy/gate-types.js';
import type { RolloutProgress } from '../policy/progress.js';
import { own } from '../readable/own.js';
import { nameOf } from './decision.js';
import type { DeploymentView, Member, PoolView } from './view.js';

/** Gardener writes the deployments of a pool within seconds. After this time, those that have not changed are taken to stay. */
const changeAllowance = 2 * minute;

interface Targets extends Pick<GateInput, 'progress' | 'isNewRollout'>, Pick<RolloutProgress, 'targets'> {
  /** Set while no node may start, because it could get the version that the pool is leaving. */
  readonly changing?: { readonly since: string; readonly blocker: Required<PolicyBlocker> };
}

/**
 * Ties the stored progress to the templates that it is about. Gardener changes the deployments of a pool one after another, so one that
 * changes before the soak has ended joins the rollout. Of one that changes later, the soak says nothing.
 */
export function followTargets({ deployments, record }: PoolView, now: string): Targets {
  const { progress, templateHash } = record ?? {};
  const stored = progress?.targets;
  const storedOf = ({ object }: DeploymentView): string | undefined => own(stored, nameOf(object));
  // A record of an earlier release names one template only.
  const isNewRollout =
    stored === undefined
      ? deployments.every(({ hash }) => hash !== templateHash)
      : deployments.some((each) => (storedOf(each) ?? each.hash) !== each.hash);
  const behind = deployments.find((each) => storedOf(each) === each.hash);
  const since = progress?.changingSince ?? now;
  const end = Date.parse(since) + changeAllowance;
  if (isNewRollout && behind !== undefined && Date.parse(now) < end) {
    const until = timestamp(end);
    const detail = `the pool has a new target, but MachineDeployment ${nameOf(behind.object)} does not yet; it has until ${until}`;
    return { targets: stored, progress, changing: { since, blocker: { code: 'POOL_CHANGING', detail, until } } };
  }
  const rolling = deployments.filter((each) => each.isAuto && (storedOf(each) !== undefined || each.members.some(isInRollout)));
  const targets = Object.fromEntries(
    rolling.map(({ object, hash }) => [nameOf(object), hash] as const).sort(([a], [b]) => (a < b ? -1 : 1)),
  );
  const late = stored !== undefined && progress?.soakedAt !== undefined ? rolling.find((each) => storedOf(each) === undefined) : undefined;
  if (progress === undefined || late === undefined) return { targets, isNewRollout, progress };
  const restartedBy = `MachineDeployment ${nameOf(late.object)} got its template after the soak`;
  return { targets, isNewRollout, progress: { ...progress, canaries: [], soakingSince: undefined, soakedAt: undefined, restartedBy } };
}

const isInRollout = ({ isUpdated, holdsSlot }: Member): boolean => !isUpdated || holdsSlot;
