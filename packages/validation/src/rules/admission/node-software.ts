import { isSameImage, type AdmittedPool, type ProfileAdmission } from '../../admission/admission-context.js';
import { fieldPath, type FieldPath } from '../../field-path.js';
import { kubernetesOffersIn } from '../../image/image-catalog.js';
import { runsKubelet, runtimesOf, runtimeTypesOf } from '../../image/image-version.js';
import { whyInactive } from '../../image/life-cycle.js';
import { invalid, notSupported, type Finding, type Rule } from '../../rule.js';
import { semanticallyEqual } from '../../semantic-equality.js';
import { memberAt } from '../../unknown-value.js';
import { imageParams, invalidImage } from './machine-images.js';
import { sameProvider } from './profile-reference.js';

interface VersionChoice {
  readonly path: FieldPath;
  readonly version: string;
  readonly isNew: boolean;
}

/** A new pool may take the version that the control plane had, even if that is no longer offered. */
function changedVersions(admission: ProfileAdmission): readonly VersionChoice[] {
  const { old, shoot, pools } = admission;
  const ofShoot = shoot.version === (old?.version ?? '') ? [] : [{ path: fieldPath('spec'), version: shoot.version, isNew: !old }];
  const ofPools = pools
    .filter(({ pool, before }) => pool.pinnedVersion !== undefined && pool.version !== (before ?? old)?.version)
    .map(({ pool, before }) => ({ path: pool.path, version: pool.version, isNew: !before }));
  return sameProvider.check(admission).length > 0 ? ofShoot : [...ofShoot, ...ofPools];
}

/** Existing clusters may move to any listed version, because forced updates pass through expired ones: gardener/gardener#8854. */
export const kubernetesOffered: Rule<ProfileAdmission> = {
  id: 'V-ADM-06',
  sentence: 'The Shoot and its pools choose Kubernetes versions that the CloudProfile offers.',
  condition:
    'NotSupported at kubernetes.version when the version is not listed; for a new Shoot or pool also when it has expired or is not available yet.',
  exceptions: 'A version that does not change; a profile that lists no Kubernetes versions.',
  source: 'validateKubernetesVersionConstraints',
  messages: {
    'V-ADM-06/unknown': 'the CloudProfile does not offer Kubernetes {version}; choose one of: {offered}',
    'V-ADM-06/expired': 'Kubernetes {version} has expired; for a new Shoot or pool, choose one of: {offered}',
    'V-ADM-06/unreadable-expiry':
      'Kubernetes {version} counts as expired because its expiry in the CloudProfile cannot be read; write it like 2027-03-31T23:59:59Z',
    'V-ADM-06/unavailable': 'Kubernetes {version} is not available yet; choose one of: {offered}',
  },
  check: (admission) => {
    const { now } = admission.settings;
    const changed = changedVersions(admission);
    const offers = changed.length === 0 ? [] : kubernetesOffersIn(admission.cloudProfile);
    if (offers.length === 0) return [];
    return changed.flatMap(({ path, version, isNew }) => {
      const offer = offers.find((each) => each.version === version);
      const problem = offer ? isNew && whyInactive(offer, now) : 'unknown';
      if (!problem) return [];
      const offered = offers.filter((each) => !whyInactive(each, now)).map((each) => each.version);
      return [notSupported(path.child('kubernetes', 'version'), version, { problem, version, offered })];
    });
  },
};

/** Checked on every change, since a pool inherits its kubelet version from the Shoot: gardener/gardener#7853. */
export const imageRunsKubelet: Rule<ProfileAdmission> = {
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
    pools
      .filter(({ pool, offer, refused }) => !refused && offer && pool.version !== '' && !runsKubelet(offer, pool.version))
      .map(({ pool, offer }) => invalidImage(pool, { constraint: offer?.kubeletVersionConstraint, kubernetes: pool.version })),
};

function missingRuntimes({ pool, before, offer, refused }: AdmittedPool): readonly Finding[] {
  if (refused || !offer || pool.cri === undefined) return [];
  const [cri, path] = [memberAt(pool.worker, 'cri'), pool.path.child('cri')];
  const offered = runtimesOf(offer, pool.cri);
  if (offered && memberAt(cri, 'containerRuntimes') === undefined) return [];
  const missing = (at: FieldPath, runtime: string): Finding => invalid(at, runtime, { ...imageParams(pool), runtime });
  const findings = offered
    ? runtimeTypesOf(cri).flatMap((type, index) =>
        offered.includes(type) ? [] : [missing(path.child('containerRuntimes').index(index).child('type'), type)],
      )
    : [missing(path.child('name'), pool.cri)];
  if (findings.length === 0 || !before) return findings;
  return isSameImage(before.image, pool.image) && semanticallyEqual(memberAt(before.worker, 'cri'), cri) ? [] : findings;
}

/** Checked when either side changes: gardener/gardener#4308. */
export const imageHasRuntimes: Rule<ProfileAdmission> = {
  id: 'V-ADM-08',
  sentence: 'The image version of a pool has the container runtimes that the pool uses.',
  condition: 'Invalid at cri.name or cri.containerRuntimes[j].type when the version does not list it.',
  exceptions: 'A pool that keeps both its image and its cri section; a pool whose machine type or image is already refused.',
  source: 'validateContainerRuntimeInterface',
  messages: {
    'V-ADM-08':
      'version {version} of image {image} does not have the runtime {runtime}; choose a version that does, or remove the runtime from the pool',
  },
  check: ({ pools }) => pools.flatMap(missingRuntimes),
};
