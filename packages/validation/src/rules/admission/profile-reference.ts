import type { ProfileAdmission } from '../../admission/admission-context.js';
import { fieldPath } from '../../field-path.js';
import { kubernetesOffersIn } from '../../image/image-catalog.js';
import { stageOf, type Expirable } from '../../image/life-cycle.js';
import { forbidden, invalid, type Rule } from '../../rule.js';
import type { ShootView } from '../../shoot/shoot-view.js';
import { isUnmanaged } from '../../shoot/self-hosted.js';
import { memberAt, textOf } from '../../unknown-value.js';
import { volumeTypeOf, volumeTypesIn } from './hardware.js';

/** With the profile of another provider, errors about machine types and images would only mislead. */
export const sameProvider: Rule<ProfileAdmission> = {
  id: 'V-ADM-17',
  sentence: 'A Shoot has the provider type of its CloudProfile.',
  condition: 'Invalid at spec.provider.type when both name a type and they differ. The pools are then not checked.',
  source: 'validateProviderType',
  decisive: true,
  messages: { 'V-ADM-17': 'the CloudProfile is for provider {offered}, not {type}; use a profile of the same provider' },
  check: ({ shoot, cloudProfile }) => {
    const [type, offered] = [textOf(memberAt(shoot.spec, 'provider', 'type')), textOf(memberAt(cloudProfile, 'spec', 'type'))];
    return type && offered && type !== offered ? [invalid(fieldPath('spec', 'provider', 'type'), type, { type, offered })] : [];
  },
};

const referenceOf = (shoot: ShootView | undefined) => ({
  name: textOf(memberAt(shoot?.spec, 'cloudProfile', 'name') ?? memberAt(shoot?.spec, 'cloudProfileName')),
  isNamespaced: memberAt(shoot?.spec, 'cloudProfile', 'kind') === 'NamespacedCloudProfile',
});

/** What the Shoot uses and the new profile does not offer. Only a NamespacedCloudProfile has images that a switch can lose. */
function lostInSwitch(admission: ProfileAdmission, leavesNamespaced: boolean): readonly string[] {
  const { shoot, pools, machineTypes, cloudProfile, settings } = admission;
  const isUnavailable = (offer: Expirable): boolean => stageOf(offer, settings.now) === 'unavailable';
  const versions = new Set([shoot, ...shoot.pools].map(({ version }) => version));
  const kubernetes = kubernetesOffersIn(cloudProfile).filter((offer) => versions.has(offer.version) && isUnavailable(offer));
  const volumeTypes = volumeTypesIn(admission);
  const losesImages = leavesNamespaced && !isUnmanaged(shoot);
  const ofPools = pools.flatMap(({ pool, offer, machineType }) => {
    const volumeType = volumeTypeOf(pool);
    return [
      ...(pool.image && (offer ? isUnavailable(offer) : losesImages) ? [`image ${pool.image.name} ${pool.image.version}`] : []),
      ...(machineTypes.areListed && !machineType ? [`machine type ${pool.machineType}`] : []),
      ...(volumeType !== undefined && volumeTypes?.has(volumeType) === false ? [`volume type ${volumeType}`] : []),
    ];
  });
  return [...new Set([...kubernetes.map(({ version }) => `Kubernetes ${version}`), ...ofPools])];
}

/** Whether a NamespacedCloudProfile has the right parent can't be seen in the Shoot, and is left to the server. */
export const profileSwitch: Rule<ProfileAdmission> = {
  id: 'V-ADM-18',
  sentence: 'A Shoot switches only between a CloudProfile and its NamespacedCloudProfiles, to one that offers all it uses.',
  condition:
    'Forbidden at spec.cloudProfile for another CloudProfile, and when the new profile lacks an image, machine type or volume type in use, or a version in use is not available yet.',
  source: 'ValidateCloudProfileChanges',
  decisive: true,
  messages: {
    'V-ADM-18/unrelated': 'cannot change from CloudProfile {from} to {to}; a Shoot can only switch to a NamespacedCloudProfile of {from}',
    'V-ADM-18/in-use': 'profile {to} does not offer {lost}; move the Shoot to what it offers before you switch',
  },
  check: (admission) => {
    const [from, to] = [referenceOf(admission.old), referenceOf(admission.shoot)];
    if (!from.name || !to.name || (from.name === to.name && from.isNamespaced === to.isNamespaced)) return [];
    const [path, params] = [fieldPath('spec', 'cloudProfile'), { from: from.name, to: to.name }];
    if (!from.isNamespaced && !to.isNamespaced) return [forbidden(path, to.name, { ...params, problem: 'unrelated' })];
    const lost = lostInSwitch(admission, from.isNamespaced);
    return lost.length === 0 ? [] : [forbidden(path, to.name, { ...params, problem: 'in-use', lost })];
  },
};
