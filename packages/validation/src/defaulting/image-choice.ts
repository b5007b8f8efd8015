import type { Image } from '../image/image-catalog.js';
import { isOfferedFor, type ImageVersion } from '../image/image-version.js';
import { isUsableInPlace } from '../image/in-place-support.js';
import { stageOf } from '../image/life-cycle.js';
import type { MachineType } from '../image/machine-types.js';
import type { Pool } from '../shoot/pool.js';
import { beginsWith, highestVersion, prefixOf } from './version-prefix.js';

/** The image a pool ends up with, or why there is none. */
export type ChosenImage =
  | { readonly ok: true; readonly name: string; readonly version: string }
  | { readonly ok: false; readonly problem: 'unknown-image' | 'no-image' | 'not-a-number' | 'no-version'; readonly name: string };

/** Unlike a Kubernetes version, the beginning of an image version may have a leading `v`. */
export const imagePrefixOf = (version: string): ReturnType<typeof prefixOf> => prefixOf(version.replace(/^v/, ''));

/** The highest version that is not a preview; a deprecated one only when there is no other. */
const best = (versions: readonly ImageVersion[], now: number | undefined): string | undefined => {
  const offered = versions.filter((version) => stageOf(version, now) !== 'preview');
  return highestVersion(offered.filter((version) => stageOf(version, now) !== 'deprecated')) ?? highestVersion(offered);
};

/**
 * Completes the image a pool asks for. Gardener: `getDefaultMachineImage`. Like the server, it may choose a version that has expired
 * or is out of reach, which the admission rules then refuse.
 */
export function chooseImage(pool: Pool, type: MachineType | undefined, images: readonly Image[], now: number | undefined): ChosenImage {
  const { name = '', version = '' } = pool.image ?? {};
  const hasArchitecture = (offer: ImageVersion): boolean => isOfferedFor(offer, pool.architecture ?? 'amd64');
  // Either is enough for the server. In a profile without capabilities, a known machine type therefore always gets the first image.
  const isDefault = ({ versions }: Image): boolean => versions.some((offer) => hasArchitecture(offer) || type?.canRun(offer));
  const image = images.find((each) => (name === '' ? isDefault(each) : each.name === name));
  if (!image) return { ok: false, problem: name === '' ? 'no-image' : 'unknown-image', name };

  const isListed = name !== '' && version !== '' && image.versions.some((offer) => offer.version === version);
  const prefix = isListed ? 'complete' : imagePrefixOf(version);
  if (prefix === 'complete') return { ok: true, name, version };
  if (prefix === 'not-a-number') return { ok: false, problem: prefix, name: image.name };
  const candidates = image.versions
    .filter((offer) => hasArchitecture(offer) && (type?.canRun(offer) ?? true))
    .filter((offer) => (!pool.isInPlace || isUsableInPlace(offer)) && beginsWith(offer.version, prefix));
  const chosen = best(candidates, now);
  return chosen === undefined ? { ok: false, problem: 'no-version', name: image.name } : { ok: true, name: image.name, version: chosen };
}
