// The rules PATH-01 to PATH-05, which apply to the steps of an update path in addition to the
// rules for Shoots. The table describes them for the manual, and the functions below check them.
import { comparisonResult } from '@gardener-inplace/api';
import { runsKubelet, type ImageCatalog } from '../model/cloud-profile.js';
import { isTrueResult } from '../model/shoot-update.js';
import { classifyVersion } from '../model/versions.js';
import type { PathReason, PoolVersions } from './path-types.js';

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
  /** `cloudProfileImpact` leads each pool to the newest such version. */
  {
    id: 'PATH-05',
    sentence:
      "The profile has a version of the pool's image that is neither expired nor a preview.",
    condition: "No such version exists, and the pool's own has expired or is not listed.",
    source: 'this project',
  },
] as const;

/** What the path rules need to know besides the step that they check. */
export interface PathContext {
  readonly target: PoolVersions;
  readonly catalog: ImageCatalog;
  /** In milliseconds since 1970. Without it, versions neither expire nor wait for their release. */
  readonly now: number | undefined;
  /** The versions of the API servers that the kubelets talk to. */
  readonly apiServers: readonly string[];
}

/** A rule that a step breaks, and how it does so. */
export type Violation = Omit<PathReason, 'step'>;

export type Image = PoolVersions['image'];

/** Checks PATH-01 and PATH-02 for a step that changes Kubernetes to this version. */
export function findKubernetesViolations(
  version: string,
  context: PathContext,
): readonly Violation[] {
  const classification = classifyKubernetes(version, context);
  if (classification === undefined) {
    return [{ rule: 'PATH-01', detail: `the CloudProfile does not offer Kubernetes ${version}` }];
  }
  if (classification === 'unavailable') {
    return [{ rule: 'PATH-01', detail: `Kubernetes ${version} is not available yet` }];
  }
  if (classification === 'preview' && version !== context.target.kubernetes) {
    return [previewViolation(`Kubernetes ${version}`)];
  }
  return [];
}

/** Checks PATH-02 for a step that changes to this image. */
export function findImageViolations(image: Image, context: PathContext): readonly Violation[] {
  const isPreview = classifyImage(image, context) === 'preview';
  const isTarget = image.version === context.target.image.version;
  return isPreview && !isTarget ? [previewViolation(`image version ${image.version}`)] : [];
}

/** Checks PATH-03 and PATH-04: whether the kubelet fits the image and the API servers. */
export function findKubeletViolations(
  { kubernetes, image }: PoolVersions,
  { catalog, apiServers }: PathContext,
): readonly Violation[] {
  const violations: Violation[] = [];

  const offer = catalog.find(image.name, image.version);
  if (offer && !runsKubelet(offer, kubernetes)) {
    violations.push({
      rule: 'PATH-03',
      detail: `image version ${image.version} runs kubelets ${offer.kubeletVersionConstraint}, not ${kubernetes}`,
    });
  }

  const olderServer = apiServers.find(
    (server) => !isTrueResult(comparisonResult(kubernetes, '<=', server)),
  );
  if (olderServer !== undefined) {
    violations.push({
      rule: 'PATH-04',
      detail: `kubelet ${kubernetes} would be newer than an API server at ${olderServer}`,
    });
  }
  return violations;
}

const previewViolation = (versionLabel: string): Violation => ({
  rule: 'PATH-02',
  detail: `${versionLabel} is a preview and cannot be an intermediate step`,
});

/** Returns a classification such as `preview`, or undefined if the profile lacks the version. */
export function classifyKubernetes(
  version: string,
  { catalog, now }: PathContext,
): string | undefined {
  const offer = catalog.kubernetes.find((each) => each.version === version);
  return offer === undefined ? undefined : classifyVersion(offer, now);
}

/** Returns a classification such as `preview`, or undefined if the profile lacks the image. */
export function classifyImage(
  { name, version }: Image,
  { catalog, now }: PathContext,
): string | undefined {
  const offer = catalog.find(name, version);
  return offer === undefined ? undefined : classifyVersion(offer, now);
}

export const isSameImage = (a: Image, b: Image): boolean =>
  a.name === b.name && a.version === b.version;

export const areSameVersions = (a: PoolVersions, b: PoolVersions): boolean =>
  a.kubernetes === b.kubernetes && isSameImage(a.image, b.image);
