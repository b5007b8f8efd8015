import type { AdmissionRequest } from '@gardener-inplace/admission-handlers';
import type { CloudProfile, Shoot, ShootWorker } from '@gardener-inplace/api';
import { type GardenerQuestion, judgedAnnotations } from './matching.js';
import { canJudge, countEntries, fitsTwice } from './memory.js';

/**
 * Sizes are counted before the structure is checked, so any part may be missing or of another type.
 */
type Unchecked<T> = Partial<T> | null | undefined;

function poolsOf(shoot: Unchecked<Shoot>): readonly Unchecked<ShootWorker>[] {
  const pools = shoot?.spec?.provider?.workers;
  return Array.isArray(pools) ? pools : [];
}

/** Rules read the Shoot's kubelet settings again for each pool that inherits them. */
function shootEntries(shoot: Unchecked<Shoot>): number {
  const annotations = judgedAnnotations('shoots').map(
    (name) => shoot?.metadata?.annotations?.[name],
  );
  const heirs = poolsOf(shoot).filter(
    (pool) => typeof (pool?.kubernetes?.kubelet ?? 0) !== 'object',
  );
  return (
    countEntries([shoot?.spec, annotations]) +
    heirs.length * countEntries(shoot?.spec?.kubernetes?.kubelet)
  );
}

/** Rules compare a stored pool with every pool of its name. */
function repeatedEntries(shoot: Unchecked<Shoot>, old: Unchecked<Shoot>): number {
  const pools = poolsOf(shoot);
  const repeats = pools.length - new Set(pools.map((pool) => pool?.name)).size;
  return (
    repeats && repeats * poolsOf(old).reduce((most, pool) => Math.max(most, countEntries(pool)), 0)
  );
}

/** No rule has an error for each of a profile's machine types and regions. */
const profileEntries = (profile: Unchecked<CloudProfile>): number =>
  countEntries([profile?.spec?.machineImages, profile?.spec?.kubernetes]);

/** For each object that rules read, the entries in which they could find an error. */
const judgedEntries: Readonly<
  Record<GardenerQuestion, (object: never, old: never) => readonly number[]>
> = {
  shoots: (shoot, old) => [shootEntries(shoot) + repeatedEntries(shoot, old), shootEntries(old)],
  cloudprofiles: (profile) => [profileEntries(profile)],
  namespacedcloudprofiles: (profile, old) => [profileEntries(profile), profileEntries(old)],
  machinedeployments: () => [],
};

/**
 * Whether the errors of an object might not fit in memory, or its next update would not. The old
 * object has the same limit as the new one and takes nothing from it, so what is admitted can be
 * edited.
 */
export const isTooLarge = (
  question: GardenerQuestion,
  { object, oldObject }: AdmissionRequest,
): boolean =>
  !fitsTwice(object) ||
  !judgedEntries[question](object as never, oldObject as never).every(canJudge);
