import { compareVersions, isVersionLowerThan, skipsMinor } from '@gardener-inplace/api';
import type { ImageCatalog } from '../image/image-catalog.js';
import { runsKubelet, type ImageVersion } from '../image/image-version.js';
import { isReachableFrom } from '../image/in-place-support.js';
import type { Expirable } from '../image/life-cycle.js';
import type { PoolVersions } from './update-path.js';

/** What decides whether a step is allowed. */
export interface PathContext {
  readonly target: PoolVersions;
  readonly catalog: ImageCatalog;
  /** The stage of a version now. */
  readonly stageOf: (version: Expirable) => string;
  readonly apiServers: readonly string[];
}

/** A rule that a step breaks. */
export interface Broken {
  readonly rule: string;
  readonly detail: string;
}

const holds = (result: { readonly ok: boolean; readonly value?: boolean }): boolean => result.ok && result.value === true;

/** What is wrong with a step to another Kubernetes version. */
export function kubernetesBroken(from: string, to: string, { target, catalog, stageOf }: PathContext): readonly Broken[] {
  if (from === to) return [];
  const lower = isVersionLowerThan(to, from);
  const skip = skipsMinor(from, to);
  if (!lower.ok || !skip.ok) return [{ rule: 'V-SHOOT-13', detail: `${from} and ${to} cannot be compared` }];
  const offer = catalog.kubernetes.find(({ version }) => version === to);
  const broken: Broken[] = [];
  if (lower.value) broken.push({ rule: 'V-SHOOT-10', detail: `Kubernetes cannot go back from ${from} to ${to}` });
  if (skip.value) {
    const detail = `Kubernetes cannot go from ${from} to ${to}: a pool that is updated in place takes one minor at a time`;
    broken.push({ rule: 'V-SHOOT-11', detail });
  }
  if (!offer) broken.push({ rule: 'PATH-01', detail: `the CloudProfile does not offer Kubernetes ${to}` });
  if (offer && stageOf(offer) === 'unavailable') broken.push({ rule: 'PATH-01', detail: `Kubernetes ${to} is not available yet` });
  if (offer && to !== target.kubernetes && stageOf(offer) === 'preview')
    broken.push({ rule: 'PATH-02', detail: `Kubernetes ${to} is a preview and no place to stop` });
  return broken;
}

function needsOf({ inPlace }: ImageVersion): string {
  if (!inPlace?.supported) return 'it does not support in-place updates';
  return inPlace.minimum === undefined ? 'it has no minVersionForUpdate' : `it needs ${inPlace.minimum} or later`;
}

/** What is wrong with a step to another image version. */
export function imageBroken(
  from: PoolVersions['image'],
  to: PoolVersions['image'],
  { target, catalog, stageOf }: PathContext,
): readonly Broken[] {
  if (from.name === to.name && from.version === to.version) return [];
  const broken: Broken[] = [];
  if (from.name !== to.name) broken.push({ rule: 'V-SHOOT-07', detail: `image ${from.name} cannot become ${to.name} in place` });
  const offer = catalog.find(to.name, to.version);
  if (!offer) return [...broken, { rule: 'V-ADM-01', detail: `the CloudProfile has no version ${to.version} of image ${to.name}` }];
  const lower = isVersionLowerThan(to.version, from.version);
  if (!lower.ok) broken.push({ rule: 'V-SHOOT-16', detail: `image versions ${from.version} and ${to.version} cannot be compared` });
  const isBack = holds(lower);
  if (isBack) broken.push({ rule: 'V-SHOOT-15', detail: `the image cannot go back from ${from.version} to ${to.version}` });
  if (!isReachableFrom(offer, from.version))
    broken.push({
      rule: 'V-ADM-03',
      detail: `image version ${to.version} cannot be reached in place from ${from.version}: ${needsOf(offer)}`,
    });
  const stage = stageOf(offer);
  if (stage === 'unavailable') broken.push({ rule: 'V-ADM-05', detail: `image version ${to.version} is not available yet` });
  if (isBack && stage === 'expired') broken.push({ rule: 'V-ADM-05', detail: `image version ${to.version} has expired` });
  if (to.version !== target.image.version && stage === 'preview')
    broken.push({ rule: 'PATH-02', detail: `image version ${to.version} is a preview and no place to stop` });
  return broken;
}

/** Whether a version has expired. The server lets a pool that exists go to one, as its own forced updates do. */
export const isExpiredKubernetes = (version: string, { catalog, stageOf }: PathContext): boolean =>
  catalog.kubernetes.some((offer) => offer.version === version && stageOf(offer) === 'expired');

export const isExpiredImage = ({ name, version }: PoolVersions['image'], { catalog, stageOf }: PathContext): boolean => {
  const offer = catalog.find(name, version);
  return offer !== undefined && stageOf(offer) === 'expired';
};

/** What is wrong with running two versions together. */
export function togetherBroken({ kubernetes, image }: PoolVersions, { catalog, apiServers }: PathContext): readonly Broken[] {
  const offer = catalog.find(image.name, image.version);
  const older = apiServers.find((server) => !holds(compareVersions(kubernetes, '<=', server)));
  const broken: Broken[] = [];
  if (offer && !runsKubelet(offer, kubernetes))
    broken.push({
      rule: 'PATH-03',
      detail: `image version ${image.version} runs kubelets ${offer.kubeletVersionConstraint}, not ${kubernetes}`,
    });
  if (older !== undefined) broken.push({ rule: 'PATH-04', detail: `kubelet ${kubernetes} would be newer than an API server at ${older}` });
  return broken;
}
