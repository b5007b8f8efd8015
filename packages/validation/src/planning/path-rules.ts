import { comparisonResult, minorSkipResult, type CloudProfile } from '@gardener-inplace/api';
import { isReachableFrom, runsKubelet, whyUnreachable, type ImageCatalog } from '../model/cloud-profile.js';
import type { Expirable } from '../model/versions.js';

/** What a pool runs. */
export interface PoolVersions {
  /** `1.34.7`. A request may also have `v1.34.7`, as kubectl prints it. */
  readonly kubernetes: string;
  readonly image: { readonly name: string; readonly version: string };
}

/** One update of every node of the pool. */
export interface UpdateStep extends PoolVersions {
  /** What the step changes; both at once is still one update. */
  readonly changes: readonly ('kubernetes' | 'image')[];
  /** Ids of the rules the step breaks. Empty: it is allowed. */
  readonly rulesBroken: readonly string[];
  /** Which of the step's new versions have expired. Existing pools may still use them. Absent if none has. */
  readonly expired?: readonly ('kubernetes' | 'image')[];
}

/** Why a step is not allowed. */
export interface PathReason {
  /** Position in `steps`. */
  readonly step: number;
  readonly rule: string;
  /** Human-readable description. */
  readonly detail: string;
}

/** How to get from one pair of versions to another. */
export interface UpdatePath {
  /** Whether every step is allowed. */
  readonly possible: boolean;
  /** In order; empty when there is nothing to do. When impossible: the chain that breaks the fewest rules. */
  readonly steps: readonly UpdateStep[];
  /** One entry for each rule that a step breaks; empty when possible. */
  readonly reasons: readonly PathReason[];
}

/** The versions that a pool runs and should reach, and the CloudProfile that offers the steps between them. */
export interface UpdatePathRequest {
  /** The Kubernetes version and the image that the pool runs now. */
  readonly current: PoolVersions;
  /** The versions to reach. */
  readonly target: PoolVersions;
  /** Offers the versions in between. */
  readonly cloudProfile: CloudProfile;
  /** RFC 3339. Without it, no version counts as expired or as not available yet. */
  readonly now?: string;
  /** Versions of every API server the nodes talk to; a kubelet is never newer than the oldest. Left out: not checked. */
  readonly apiServers?: readonly string[];
}

/** The rules that only update paths name. */
export const pathRules = [
  /** The API server rejects an update to a version that the CloudProfile does not list. */
  {
    id: 'PATH-01',
    sentence: 'Every Kubernetes version on the path is offered.',
    condition: 'A step to a Kubernetes version that the CloudProfile does not have, or that is not available yet.',
    exceptions: 'Expired versions are offered to pools that exist; a path without them is preferred.',
    source: 'Gardener CloudProfile "kubernetes.versions"',
  },
  /** Preview versions are not yet recommended for production, so a path uses one only if it is the target. */
  {
    id: 'PATH-02',
    sentence: 'A path does not pass through a preview version.',
    condition: 'A step to a Kubernetes or image version of classification preview.',
    exceptions: 'The target.',
    source: 'Gardener CloudProfile "classification"',
  },
  /** The API server rejects a pool whose image does not support its kubelet, even as an intermediate step. */
  {
    id: 'PATH-03',
    sentence: 'Every image on the path supports its kubelet version.',
    condition:
      "A stop whose Kubernetes version does not meet the image's kubeletVersionConstraint; a constraint that cannot be read is not met.",
    source: 'Gardener CloudProfile "kubeletVersionConstraint"',
  },
  /** A newer kubelet may rely on APIs that an older API server does not serve. */
  {
    id: 'PATH-04',
    sentence: 'A kubelet is never newer than the oldest API server.',
    condition: 'A stop whose Kubernetes version is above one of the API servers given.',
    exceptions: 'Not checked when no API servers are given.',
    source: 'Kubernetes version skew policy',
  },
] as const;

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
  const lower = comparisonResult(to, '<', from);
  const skip = minorSkipResult(from, to);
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
    broken.push({ rule: 'PATH-02', detail: `Kubernetes ${to} is a preview and cannot be an intermediate step` });
  return broken;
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
  const lower = comparisonResult(to.version, '<', from.version);
  if (!lower.ok) broken.push({ rule: 'V-SHOOT-16', detail: `image versions ${from.version} and ${to.version} cannot be compared` });
  const isBack = holds(lower);
  if (isBack) broken.push({ rule: 'V-SHOOT-15', detail: `the image cannot go back from ${from.version} to ${to.version}` });
  if (!isReachableFrom(offer, from.version))
    broken.push({
      rule: 'V-ADM-03',
      detail: `image version ${to.version} cannot be reached in place from ${from.version}: ${whyUnreachable(offer)}`,
    });
  const stage = stageOf(offer);
  if (stage === 'unavailable') broken.push({ rule: 'V-ADM-05', detail: `image version ${to.version} is not available yet` });
  if (isBack && stage === 'expired') broken.push({ rule: 'V-ADM-05', detail: `image version ${to.version} has expired` });
  if (to.version !== target.image.version && stage === 'preview')
    broken.push({ rule: 'PATH-02', detail: `image version ${to.version} is a preview and cannot be an intermediate step` });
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
  const older = apiServers.find((server) => !holds(comparisonResult(kubernetes, '<=', server)));
  const broken: Broken[] = [];
  if (offer && !runsKubelet(offer, kubernetes))
    broken.push({
      rule: 'PATH-03',
      detail: `image version ${image.version} runs kubelets ${offer.kubeletVersionConstraint}, not ${kubernetes}`,
    });
  if (older !== undefined) broken.push({ rule: 'PATH-04', detail: `kubelet ${kubernetes} would be newer than an API server at ${older}` });
  return broken;
}
