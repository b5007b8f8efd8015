import { orderVersions } from '@gardener-inplace/api';
import type { ImageChoice, ShootAdmission } from '../../admission/admission-context.js';
import { lacksSupport, unavailability } from '../../admission/refusals.js';
import type { Params } from '../../field-error.js';
import { isReachableFrom } from '../../image/in-place-support.js';
import { invalid, notSupported, type Finding, type Rule } from '../../rule.js';
import type { Pool } from '../../shoot/pool.js';

export const imageParams = ({ name, image }: Pool): Params => ({ pool: name, image: image?.name ?? '', version: image?.version ?? '' });

export const invalidImage = (pool: Pool, params: Params = {}): Finding =>
  invalid(pool.path.child('machine', 'image'), pool.image?.version ?? '', { ...imageParams(pool), ...params });

const outOfReach = ({ pool, before, offer }: ImageChoice): Finding =>
  invalidImage(pool, { from: before?.image?.version ?? '', minimum: offer?.inPlace?.minimum ?? 'none' });

/** Machines can only be created from an image that the CloudProfile maps to one of the provider's. */
export const knownImage: Rule<ShootAdmission> = {
  id: 'V-ADM-01',
  sentence: 'A pool chooses a machine image version that the CloudProfile has.',
  condition: 'NotSupported at machine.image.version when name and version together are not in the profile.',
  exceptions:
    'V-ADM-04: a pool that keeps its image (name, version, provider configuration) and architecture; self-hosted Shoots without managed infrastructure.',
  source: 'validateMachineImagesConstraints',
  since: '1.113',
  messages: { 'V-ADM-01': 'the CloudProfile has no version "{version}" of image "{image}"' },
  check: ({ choices }) =>
    choices
      .filter(({ offer }) => !offer)
      .map(({ pool }) => notSupported(pool.path.child('machine', 'image', 'version'), pool.image?.version ?? '', imageParams(pool))),
};

/** A new pool starts on fresh machines, so only later updates matter: the version must support them. */
export const imageUsableForNewPool: Rule<ShootAdmission> = {
  id: 'V-ADM-02',
  sentence: 'A new pool that is updated in place chooses an image version that supports it.',
  condition:
    'Invalid at machine.image on creation, and for a pool that is new in an update, unless supported is true. The minimum plays no part.',
  exceptions: 'Rolled pools.',
  source: 'validateMachineImagesConstraints',
  since: '1.113',
  messages: { 'V-ADM-02': 'version {version} of image {image} does not support in-place updates' },
  check: ({ choices }) => choices.filter((choice) => !choice.before && lacksSupport(choice)).map(({ pool }) => invalidImage(pool)),
};

/** An operating system can only be updated in place from versions its makers tested. Only numbers are compared, not the image name. */
export const imageReachableInPlace: Rule<ShootAdmission> = {
  id: 'V-ADM-03',
  sentence: 'A pool that is updated in place moves only to an image version that accepts its current one.',
  condition:
    'Invalid at machine.image for an existing pool unless supported is true, a minimum is given, and the minimum is not above the old version; what cannot be compared counts as no.',
  exceptions: 'Rolled pools; V-ADM-04: a pool that keeps its image and architecture.',
  source: 'validateMachineImagesConstraints',
  since: '1.113',
  messages: { 'V-ADM-03': 'version {version} cannot be reached in place from {from} (lowest version to update from: {minimum})' },
  check: ({ choices }) => choices.filter((choice) => choice.before && lacksSupport(choice)).map(outOfReach),
};

/** An image for another architecture does not boot, and an expired one gets no more fixes. */
export const imageAvailable: Rule<ShootAdmission> = {
  id: 'V-ADM-05',
  sentence: 'A pool chooses an image version that is offered for its architecture, is already available and has not expired.',
  condition: 'Invalid at machine.image otherwise; one error together with V-ADM-02 and 03. An expiry that cannot be read counts as passed.',
  exceptions: 'Expired versions that are not lower than the current one, for existing pools; V-ADM-04.',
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
    choices.flatMap((choice) => {
      const problem = unavailability(choice, settings.now);
      return problem && !lacksSupport(choice)
        ? [invalidImage(choice.pool, { problem, architecture: choice.pool.architecture ?? 'amd64' })]
        : [];
    }),
};

/** For Gardener a partial current version covers a range, so 1592.1 meets the minimum 1592.1.5 although the node may run 1592.1.0. */
export const exactMinimum: Rule<ShootAdmission> = {
  id: 'STRICT-04',
  sentence: 'A partial current image version counts as the lowest version it may stand for.',
  condition: 'Invalid at machine.image when the minimum is met only because the current version leaves parts out.',
  source: 'ours',
  strict: true,
  messages: { 'STRICT-04': 'the current version {from} leaves parts out, so it may be below {minimum}, the lowest version to update from' },
  check: ({ choices }) =>
    choices
      .filter(({ pool, before, offer }) => {
        const [minimum, current] = [offer?.inPlace?.minimum, before?.image?.version];
        if (!pool.isInPlace || !offer || minimum === undefined || current === undefined || !isReachableFrom(offer, current)) return false;
        const order = orderVersions(minimum, current);
        return order.ok && order.value > 0;
      })
      .map(outOfReach),
};
