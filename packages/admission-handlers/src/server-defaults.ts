// Gardener's API server fills in a Shoot's defaults before it calls a webhook. A plain CRD does
// not, so there the handler has to assume them.
import { isManualInPlace, type Shoot, type ShootWorker } from '@gardener-inplace/api';
import { type FieldError, judgeShoot } from '@gardener-inplace/validation';

/** An object whose structure is not checked yet: any part may be missing or of another type. */
export type Unchecked<T> = Partial<T> | null | undefined;

/** Returns the errors of `judgeShoot`, with defaults only if the server has left them out. */
export function judgeWithMissingDefaults(
  ...[request, options]: Parameters<typeof judgeShoot>
): readonly FieldError[] {
  const { shoot, old } = request;
  const judgeAsSent = () => judgeShoot(request, { ...options, defaults: false }).errors;

  // The spec cannot change during a deletion, and no default may block the removal of a finalizer.
  if ((shoot as Unchecked<Shoot>)?.metadata?.deletionTimestamp) return judgeAsSent();

  // The server's release and settings may give other defaults than ours.
  if (hasServerDefaults(shoot) && (!old || hasServerDefaults(old))) {
    return judgeAsSent();
  }

  // A plain CRD stores what it is sent. If a version could be dropped and later set again, the step
  // between the two would never be judged.
  if (old && changesIncompleteVersion(old, shoot)) return judgeAsSent();

  // Gardener reads a version such as 1.37.0-rc.1 as "any 1.x", and replaces it. A plain CRD stores
  // it, so a verdict on the replacement would be about another Shoot.
  const verdict = judgeShoot(request, options);
  const isSameChange = keepsVersions(shoot, verdict.shoot) && keepsVersions(old, verdict.old);
  return isSameChange ? verdict.errors : judgeAsSent();
}

/** Whether a Shoot has the values that Gardener's API server always fills in. */
export function hasServerDefaults(shoot: unknown): boolean {
  const spec = (shoot as Unchecked<Shoot>)?.spec;
  if (!spec?.['purpose']) return false;
  return isCompleteVersion(spec.kubernetes?.version) && poolsOf(shoot).every(isDefaultedPool);
}

function isDefaultedPool(pool: Unchecked<ShootWorker>): boolean {
  if (!pool?.systemComponents || !pool.cri || pool.maximum === undefined) return false;
  if (!pool.machine?.architecture || !pool.machine.image?.version) return false;

  const hasLimits = pool.maxSurge !== undefined && pool.maxUnavailable !== undefined;
  return hasLimits || isManualInPlace(pool.updateStrategy);
}

/** Whether a version changes, and is missing or incomplete before or after the change. */
function changesIncompleteVersion(old: unknown, shoot: unknown): boolean {
  const storedPools = new Map(poolsOf(old).map((pool) => [pool?.name, pool]));
  const changes = [[controlPlaneVersionOf(old), controlPlaneVersionOf(shoot)]];
  for (const pool of poolsOf(shoot)) {
    const before = storedPools.get(pool?.name);
    if (!before) continue;
    changes.push([before.machine?.image?.version, pool?.machine?.image?.version]);
    changes.push([
      before.kubernetes?.version ?? controlPlaneVersionOf(old),
      pool?.kubernetes?.version ?? controlPlaneVersionOf(shoot),
    ]);
  }
  return changes.some(
    ([from, to]) => from !== to && !(isCompleteVersion(from) && isCompleteVersion(to)),
  );
}

const isCompleteVersion = (version: unknown): boolean =>
  typeof version === 'string' && version.split('.').length >= 3;

/** Whether the defaults have at most completed the versions that were sent. */
function keepsVersions(sent: unknown, defaulted: unknown): boolean {
  const completed = versionsOf(defaulted);
  return versionsOf(sent).every(
    (version, index) => typeof version !== 'string' || String(completed[index]).startsWith(version),
  );
}

const controlPlaneVersionOf = (shoot: unknown): unknown =>
  (shoot as Unchecked<Shoot>)?.spec?.kubernetes?.version;

const versionsOf = (shoot: unknown): readonly unknown[] => [
  controlPlaneVersionOf(shoot),
  ...poolsOf(shoot).flatMap((pool) => [pool?.kubernetes?.version, pool?.machine?.image?.version]),
];

export function poolsOf(shoot: unknown): readonly Unchecked<ShootWorker>[] {
  const pools = (shoot as Unchecked<Shoot>)?.spec?.provider?.workers;
  return Array.isArray(pools) ? pools : [];
}
