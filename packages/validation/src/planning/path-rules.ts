import { comparisonResult, type CloudProfile, type Shoot } from '@gardener-inplace/api';
import { runsKubelet, type ImageCatalog } from '../model/cloud-profile.js';
import { holds } from '../model/shoot-update.js';
import { classifyVersion } from '../model/versions.js';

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
  /**
   * Which of the step's new versions have expired. Existing pools may still use them. Absent if
   * none has.
   */
  readonly expired?: readonly ('kubernetes' | 'image')[];
  /**
   * The version that the control plane must get first, because a pool with a version of its own
   * would pass it. Otherwise absent.
   */
  readonly controlPlane?: string;
}

/** Why a step is not allowed. */
export interface PathReason {
  /** Position in `steps`. */
  readonly step: number;
  readonly rule: string;
  /**
   * The field of the Shoot that is in the way. Absent without a Shoot, and for the rules `PATH-01`
   * to `PATH-04`.
   */
  readonly field?: string;
  /** Human-readable description. */
  readonly detail: string;
}

/** How to get from one pair of versions to another. */
export interface UpdatePath {
  /** Whether every step is allowed. */
  readonly possible: boolean;
  /**
   * In order; empty when there is nothing to do. When impossible: the chain that breaks the fewest
   * rules.
   */
  readonly steps: readonly UpdateStep[];
  /** One entry for each rule that a step breaks; empty when possible. */
  readonly reasons: readonly PathReason[];
  /**
   * Why Gardener may still refuse a step. Absent if a stored Shoot and its own profile were given.
   */
  readonly warnings?: readonly string[];
}

/**
 * The versions that a pool runs and should reach, and the CloudProfile that offers the steps
 * between them.
 */
export interface UpdatePathRequest {
  /** The Kubernetes version and the image that the pool runs now. */
  readonly current: PoolVersions;
  /** The versions to reach. */
  readonly target: PoolVersions;
  /** Offers the versions in between. */
  readonly cloudProfile: CloudProfile;
  /** RFC 3339. Without it, no version counts as expired or as not available yet. */
  readonly now?: string;
  /**
   * Versions of every API server the nodes talk to; a kubelet is never newer than the oldest. Left
   * out: not checked.
   */
  readonly apiServers?: readonly string[];
}

/** The same for the pools of a Shoot, or with a part of the target left open. */
export interface PathRequest extends Omit<UpdatePathRequest, 'current' | 'target'> {
  /**
   * The stored Shoot. With it, `judgeShoot` judges every step, and `now` is required. Default: only
   * versions are checked.
   */
  readonly shoot?: Shoot;
  /**
   * The name of the Shoot's pool. Default: all its in-place pools, which must run the same
   * versions.
   */
  readonly pool?: string;
  /** What the pool runs now. Default: what the Shoot says. */
  readonly current?: Partial<PoolVersions>;
  /**
   * The versions to reach. One that is left out stays as it is, unless the other cannot be reached
   * that way.
   */
  readonly target: Partial<PoolVersions>;
}

/** The rules that only update paths name. */
export const pathRules = [
  /** The API server rejects an update to a version that the CloudProfile does not list. */
  {
    id: 'PATH-01',
    sentence: 'Every Kubernetes version on the path is offered.',
    condition:
      'A step to a Kubernetes version that the CloudProfile does not have, or that is not available yet.',
    exceptions:
      'Expired versions are offered to pools that exist; a path without them is preferred.',
    source: 'Gardener CloudProfile "kubernetes.versions"',
  },
  /**
   * Preview versions are not yet recommended for production, so a path uses one only if it is the
   * target.
   */
  {
    id: 'PATH-02',
    sentence: 'A path does not pass through a preview version.',
    condition: 'A step to a Kubernetes or image version of classification preview.',
    exceptions: 'The target.',
    source: 'Gardener CloudProfile "classification"',
  },
  /**
   * The API server rejects a pool whose image does not support its kubelet, even as an intermediate
   * step.
   */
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

/** What those rules look at. */
export interface PathContext {
  readonly target: PoolVersions;
  readonly catalog: ImageCatalog;
  readonly now: number | undefined;
  readonly apiServers: readonly string[];
}

/** A rule that a step breaks. */
export type Broken = Omit<PathReason, 'step'>;

export type Image = PoolVersions['image'];

export const isSameImage = (a: Image, b: Image): boolean =>
  a.name === b.name && a.version === b.version;

/** Undefined if the version is not offered. */
export function kubernetesStage(
  version: string,
  { catalog, now }: PathContext,
): string | undefined {
  const offer = catalog.kubernetes.find((each) => each.version === version);
  return offer && classifyVersion(offer, now);
}

export function imageStage(
  { name, version }: Image,
  { catalog, now }: PathContext,
): string | undefined {
  const offer = catalog.find(name, version);
  return offer && classifyVersion(offer, now);
}

const preview = (what: string): Broken => ({
  rule: 'PATH-02',
  detail: `${what} is a preview and cannot be an intermediate step`,
});

/** What is wrong with a step to a Kubernetes version, from whichever other. */
export function kubernetesBroken(to: string, context: PathContext): readonly Broken[] {
  const stage = kubernetesStage(to, context);
  if (stage === undefined) {
    return [{ rule: 'PATH-01', detail: `the CloudProfile does not offer Kubernetes ${to}` }];
  }
  if (stage === 'unavailable') {
    return [{ rule: 'PATH-01', detail: `Kubernetes ${to} is not available yet` }];
  }
  return stage === 'preview' && to !== context.target.kubernetes
    ? [preview(`Kubernetes ${to}`)]
    : [];
}

export const imageBroken = (to: Image, context: PathContext): readonly Broken[] =>
  imageStage(to, context) === 'preview' && to.version !== context.target.image.version
    ? [preview(`image version ${to.version}`)]
    : [];

/** What is wrong with running two versions together. */
export function togetherBroken(
  { kubernetes, image }: PoolVersions,
  { catalog, apiServers }: PathContext,
): readonly Broken[] {
  const offer = catalog.find(image.name, image.version);
  const older = apiServers.find((server) => !holds(comparisonResult(kubernetes, '<=', server)));
  const broken: Broken[] = [];
  if (offer && !runsKubelet(offer, kubernetes)) {
    broken.push({
      rule: 'PATH-03',
      detail: `image version ${image.version} runs kubelets ${offer.kubeletVersionConstraint}, not ${kubernetes}`,
    });
  }
  if (older !== undefined) {
    broken.push({
      rule: 'PATH-04',
      detail: `kubelet ${kubernetes} would be newer than an API server at ${older}`,
    });
  }
  return broken;
}
