// Rules that check the Kubernetes versions of a Shoot, and the machine image and container runtimes
// of each pool, against what the CloudProfile offers.

import { orderVersions } from '@gardener-inplace/api';
import {
  imageParams,
  isSamePoolImage,
  lacksInPlaceSupport,
  whyImageUnavailable,
  type CheckedPool,
  type ImageChoice,
  type AdmissionContext,
  type ImageRulesContext,
} from '../../model/admission.js';
import {
  isReachableFrom,
  kubernetesOffersIn,
  runsKubelet,
  findRuntimes,
  runtimeTypesOf,
  whyUnreachable,
} from '../../model/cloud-profile.js';
import { memberAt } from '../../model/input.js';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import type { Pool } from '../../model/shoot.js';
import { listActiveVersions, whyInactive } from '../../model/versions.js';
import {
  fieldPath,
  invalid,
  notSupported,
  type FieldPath,
  type Finding,
  type Params,
  type Rule,
} from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';
import { sameProvider } from './placement.js';

/** Reports the machine image of a pool as invalid. */
const invalidImage = (pool: Pool, params: Params = {}): Finding =>
  invalid(pool.path.child('machine', 'image'), pool.image?.version ?? '', {
    ...imageParams(pool),
    ...params,
  });

/** Reports an image version that the pool cannot reach in place from its current one. */
const unreachableImage = ({ pool, before, offer }: ImageChoice): Finding =>
  invalidImage(pool, {
    from: before?.image?.version ?? '',
    minimum: offer?.inPlace?.minimum ?? 'none',
    ...(offer && { why: whyUnreachable(offer) }),
  });

/**
 * Machines can only be created from an image that the CloudProfile maps to one of the provider's.
 */
export const knownImage: Rule<ImageRulesContext> = {
  id: 'V-ADM-01',
  sentence: 'A pool chooses a machine image version that the CloudProfile has.',
  condition:
    'NotSupported at machine.image.version when name and version together are not in the profile.',
  exceptions:
    'A pool that keeps its image (name, version, provider configuration) and architecture; self-hosted Shoots without managed infrastructure.',
  source: 'validateMachineImagesConstraints',
  since: '1.113',
  messages: { 'V-ADM-01': 'the CloudProfile has no version "{version}" of image "{image}"' },
  check: ({ choices }) =>
    choices
      .filter(({ offer }) => !offer)
      .map(({ pool }) =>
        notSupported(
          pool.path.child('machine', 'image', 'version'),
          pool.image?.version ?? '',
          imageParams(pool),
        ),
      ),
};

/**
 * A new pool starts on fresh machines, so only later updates matter: the version must support them.
 */
export const imageUsableForNewPool: Rule<ImageRulesContext> = {
  id: 'V-ADM-02',
  sentence: 'A new pool that is updated in place chooses an image version that supports it.',
  condition:
    'Invalid at machine.image on creation, and for a pool that is new in an update, unless supported is true. The minimum is ignored.',
  exceptions: 'Rolled pools.',
  source: 'validateMachineImagesConstraints',
  since: '1.113',
  messages: { 'V-ADM-02': 'version {version} of image {image} does not support in-place updates' },
  check: ({ choices }) =>
    choices
      .filter((choice) => !choice.before && lacksInPlaceSupport(choice))
      .map(({ pool }) => invalidImage(pool)),
};

/**
 * An operating system can only be updated in place from versions its makers tested. Only numbers
 * are compared, not the image name.
 */
export const imageReachableInPlace: Rule<ImageRulesContext> = {
  id: 'V-ADM-03',
  sentence:
    'A pool that is updated in place moves only to an image version that accepts its current one.',
  condition:
    'Invalid at machine.image for an existing pool unless supported is true, a minimum is given, and the minimum is not above the old version; what cannot be compared counts as no.',
  exceptions: 'Rolled pools; a pool that keeps its image and architecture.',
  source: 'validateMachineImagesConstraints',
  since: '1.113',
  messages: { 'V-ADM-03': 'version {version} cannot be reached in place from {from}: {why}' },
  check: ({ choices }) =>
    choices.filter((choice) => choice.before && lacksInPlaceSupport(choice)).map(unreachableImage),
};

/** An image for another architecture does not boot, and an expired one gets no more fixes. */
export const imageAvailable: Rule<ImageRulesContext> = {
  id: 'V-ADM-05',
  sentence:
    'A pool chooses an image version that is offered for its architecture, is already available and has not expired.',
  condition:
    'Invalid at machine.image otherwise; one error together with V-ADM-02 and 03. An expiry that cannot be read counts as passed.',
  exceptions:
    'Expired versions that are not lower than the current one, for existing pools; a pool that keeps its image and architecture.',
  source: 'validateMachineImagesConstraints',
  since: '1.113',
  messages: {
    'V-ADM-05/architecture': 'version {version} is not offered for {architecture}',
    'V-ADM-05/expired': 'version {version} has expired',
    'V-ADM-05/unreadable-expiry':
      'version {version} counts as expired because its expiry in the CloudProfile cannot be read; write it like 2027-03-31T23:59:59Z',
    'V-ADM-05/unavailable':
      'version {version} is not available yet; choose another, or wait for the startTime of its lifecycle in the CloudProfile',
  },
  check: ({ choices, settings }) =>
    collect(choices, (choice) => {
      const problem = whyImageUnavailable(choice, settings.now);
      // Gardener reports one error for an image. If in-place support is missing too, V-ADM-02 or
      // V-ADM-03 reports that error.
      if (!problem || lacksInPlaceSupport(choice)) return [];
      const architecture = choice.pool.architecture ?? 'amd64';
      return [invalidImage(choice.pool, { problem, architecture })];
    }),
};

/**
 * For Gardener a partial current version covers a range, so 1592.1 meets the minimum 1592.1.5
 * although the node may run 1592.1.0.
 */
export const exactMinimum: Rule<ImageRulesContext> = {
  id: 'STRICT-04',
  sentence: 'A partial current image version counts as the lowest version it may stand for.',
  condition:
    'Invalid at machine.image when the minimum is met only because the current version leaves parts out.',
  source: 'this project',
  strict: true,
  messages: {
    'STRICT-04':
      'the current version {from} leaves parts out, so it may be below {minimum}, the lowest version to update from',
  },
  check: ({ choices }) => choices.filter(meetsMinimumOnlyAsRange).map(unreachableImage),
};

function meetsMinimumOnlyAsRange({ pool, before, offer }: ImageChoice): boolean {
  if (!pool.isInPlace || !offer) return false;
  const minimum = offer.inPlace?.minimum;
  const current = before?.image?.version;
  if (minimum === undefined || current === undefined) return false;
  if (!isReachableFrom(offer, current)) return false;

  // Unlike `isReachableFrom`, `orderVersions` reads a part that is left out as 0.
  const order = orderVersions(minimum, current);
  return order.ok && order.value > 0;
}

/**
 * Existing clusters may move to any listed version, because forced updates pass through expired
 * ones: gardener/gardener#8854.
 */
export const kubernetesOffered: Rule<AdmissionContext> = {
  id: 'V-ADM-06',
  sentence: 'The Shoot and its pools choose Kubernetes versions that the CloudProfile offers.',
  condition:
    'NotSupported at kubernetes.version when the version is not listed; for a new Shoot or pool also when it has expired or is not available yet.',
  exceptions: 'A version that does not change; a profile that lists no Kubernetes versions.',
  source: 'validateKubernetesVersionConstraints',
  messages: {
    'V-ADM-06/unknown':
      'the CloudProfile does not offer Kubernetes {version}; choose one of: {offered}',
    'V-ADM-06/expired':
      'Kubernetes {version} has expired; for a new Shoot or pool, choose one of: {offered}',
    'V-ADM-06/unreadable-expiry':
      'Kubernetes {version} counts as expired because its expiry in the CloudProfile cannot be read; write it like 2027-03-31T23:59:59Z',
    'V-ADM-06/unavailable': 'Kubernetes {version} is not available yet; choose one of: {offered}',
  },
  check: (admission) => {
    const changes = findVersionChanges(admission);
    if (changes.length === 0) return [];
    const offers = admission.kubernetes ?? kubernetesOffersIn(admission.cloudProfile);
    if (offers.length === 0) return [];

    const { now } = admission.settings;
    // Only error messages need this list, so it is built at the first error.
    let offered = admission.activeKubernetes;
    return collect(changes, ({ path, version, isNew }) => {
      const offer = offers.find((each) => each.version === version);
      if (offer && !isNew) return [];
      const problem = offer ? whyInactive(offer, now) : 'unknown';
      if (!problem) return [];

      offered ??= listActiveVersions(offers, now);
      return [
        notSupported(path.child('kubernetes', 'version'), version, { problem, version, offered }),
      ];
    });
  },
};

interface ChangedKubernetesVersion {
  /** The path of the Shoot's spec or of a pool. */
  readonly path: FieldPath;
  readonly version: string;
  /** Whether this request creates the Shoot or the pool. */
  readonly isNew: boolean;
}

/**
 * Finds the Kubernetes versions that this request chooses. A new pool is compared with the old
 * control plane, so it may take that version even if the CloudProfile no longer offers it.
 */
function findVersionChanges(admission: AdmissionContext): readonly ChangedKubernetesVersion[] {
  const { old, shoot, pools } = admission;
  const changes: ChangedKubernetesVersion[] = [];
  if (shoot.version !== (old?.version ?? '')) {
    changes.push({ path: fieldPath('spec'), version: shoot.version, isNew: !old });
  }

  // Gardener does not check pools against the CloudProfile of another provider.
  const hasWrongProvider = sameProvider.check(admission).length > 0;
  if (hasWrongProvider) return changes;

  for (const { pool, before } of pools) {
    const oldVersion = before ? before.version : old?.version;
    if (pool.pinnedVersion !== undefined && pool.version !== oldVersion) {
      changes.push({ path: pool.path, version: pool.version, isNew: !before });
    }
  }
  return changes;
}

/**
 * Checked on every change, since a pool inherits its kubelet version from the Shoot:
 * gardener/gardener#7853.
 */
export const imageRunsKubelet: Rule<AdmissionContext> = {
  id: 'V-ADM-07',
  sentence: "The image version of a pool supports the pool's Kubernetes version.",
  condition:
    'Invalid at machine.image when the Kubernetes version does not meet kubeletVersionConstraint, even if the pool does not change.',
  exceptions: 'A pool whose machine type or image is already refused.',
  source: 'validateKubeletVersion',
  messages: {
    'V-ADM-07':
      'version {version} of image {image} runs kubelets {constraint}, not {kubernetes}; change the image too, or give the pool a kubernetes.version that fits',
  },
  check: ({ pools }) =>
    collect(pools, ({ pool, offer, refused }) => {
      if (refused || !offer) return [];
      if (pool.version === '' || runsKubelet(offer, pool.version)) return [];
      const params = { constraint: offer.kubeletVersionConstraint, kubernetes: pool.version };
      return [invalidImage(pool, params)];
    }),
};

/**
 * Pods cannot use a runtime that the image lacks. Checked when either side changes:
 * gardener/gardener#4308.
 */
export const imageHasRuntimes: Rule<AdmissionContext> = {
  id: 'V-ADM-08',
  sentence: 'The image version of a pool has the container runtimes that the pool uses.',
  condition:
    'Invalid at cri.name or cri.containerRuntimes[j].type when the version does not list it.',
  exceptions:
    'A pool that keeps both its image and its cri section; a pool whose machine type or image is already refused.',
  source: 'validateContainerRuntimeInterface',
  messages: {
    'V-ADM-08':
      'version {version} of image {image} does not have the runtime {runtime}; choose a version that does, or remove the runtime from the pool',
  },
  check: ({ pools }) =>
    collect(pools, (admitted) => {
      const findings = checkRuntimesOffered(admitted);
      // The comparison with the old pool is slow, so it runs only if there is something to report.
      return findings.length > 0 && keepsImageAndCri(admitted) ? [] : findings;
    }),
};

function checkRuntimesOffered({ pool, offer, refused }: CheckedPool): Findings {
  if (refused || !offer) return [];
  if (pool.cri === undefined) return [];
  const missingRuntime = (path: FieldPath, runtime: string): Finding =>
    invalid(path, runtime, { ...imageParams(pool), runtime });

  const offeredTypes = findRuntimes(offer, pool.cri);
  if (!offeredTypes) return [missingRuntime(pool.path.child('cri', 'name'), pool.cri)];

  const cri = memberAt(pool.worker, 'cri');
  if (memberAt(cri, 'containerRuntimes') === undefined) return [];
  const listPath = pool.path.child('cri', 'containerRuntimes');
  return runtimeTypesOf(cri).flatMap((type, index) =>
    offeredTypes.includes(type) ? [] : [missingRuntime(listPath.index(index).child('type'), type)],
  );
}

function keepsImageAndCri({ pool, before }: CheckedPool): boolean {
  if (!before) return false;
  return (
    isSamePoolImage(before.image, pool.image) &&
    semanticallyEqual(memberAt(before.worker, 'cri'), memberAt(pool.worker, 'cri'))
  );
}
