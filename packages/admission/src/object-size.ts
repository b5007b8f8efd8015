import type { AdmissionRequest } from '@gardener-inplace/admission-handlers';
import { poolsOf, type Unchecked } from '@gardener-inplace/admission-handlers/internal';
import type { CloudProfile, Shoot, ShootWorker } from '@gardener-inplace/api';
import { entriesIn, estimateParsedBytes } from './json-size.js';
import { type GardenerQuestion, judgedAnnotations } from './matching.js';
import { heapBytes, kibibyte, largestShareBytes, smallShareBytes } from './memory.js';
import { defaultBodyBytes } from './request-body.js';

/**
 * Each entry of a list may break several rules, and their errors take far more memory than the
 * entry.
 */
const bytesPerJudgedEntry = 8 * kibibyte;

const encodeJson = (value: unknown): Buffer => Buffer.from(JSON.stringify(value ?? null));

const countEntries = (value: unknown): number => entriesIn(encodeJson(value));

/** Whether the errors that rules could find in this many entries fit in the heap. */
const canJudge = (entries: number): boolean => entries * bytesPerJudgedEntry <= heapBytes();

/** The allowance for what a review holds besides its objects, such as the user and the options. */
const envelopeBytes = smallShareBytes;

/**
 * The review of an update holds the old and the new object. Whether such a review of this object
 * stays within the default limits of a request: the size of its body, and its share of the memory.
 */
function wouldUpdateFitInRequest(object: unknown): boolean {
  const json = encodeJson(object);
  return (
    2 * json.length + envelopeBytes <= defaultBodyBytes &&
    2 * estimateParsedBytes(json) + envelopeBytes <= largestShareBytes()
  );
}

function hasOwnKubelet(pool: Unchecked<ShootWorker>): boolean {
  const kubelet: unknown = pool?.kubernetes?.kubelet;
  return typeof kubelet === 'object' && kubelet !== null;
}

/** Rules read the Shoot's kubelet settings again for each pool that inherits them. */
function shootEntries(shoot: Unchecked<Shoot>): number {
  const annotations = judgedAnnotations('shoots').map(
    (name) => shoot?.metadata?.annotations?.[name],
  );
  const inheritingPools = poolsOf(shoot).filter((pool) => !hasOwnKubelet(pool));
  return (
    countEntries([shoot?.spec, annotations]) +
    inheritingPools.length * countEntries(shoot?.spec?.kubernetes?.kubelet)
  );
}

/** If pools share a name, rules read the stored pool of that name again for each of them. */
function repeatedEntries(shoot: Unchecked<Shoot>, old: Unchecked<Shoot>): number {
  const pools = poolsOf(shoot);
  const repeats = pools.length - new Set(pools.map((pool) => pool?.name)).size;
  if (repeats === 0) return 0;
  const storedSizes = poolsOf(old).map(countEntries);
  return repeats * storedSizes.reduce((largest, size) => Math.max(largest, size), 0);
}

/** Machine types and regions do not count, because no rule reports an error for each of them. */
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
 * Whether the errors of an object might not fit in memory, or the review of its next update would
 * not. The old and the new object each have the whole limit. Otherwise an object could be created
 * but be too large to edit.
 */
export const isTooLarge = (
  question: GardenerQuestion,
  { object, oldObject }: AdmissionRequest,
): boolean =>
  !wouldUpdateFitInRequest(object) ||
  !judgedEntries[question](object as never, oldObject as never).every(canJudge);
