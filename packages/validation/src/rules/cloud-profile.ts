import { orderVersions, parseVersion } from '@gardener-inplace/api';
import type { ImageVersion } from '../image/image-version.js';
import type { ProfileState } from '../image/profile-context.js';
import { minimumPath } from '../image/section-path.js';
import type { Settings } from '../options.js';
import { invalid, required, type Finding, type Rule } from '../rule.js';

const invalidMinimum = ({ path, image, version, inPlace }: ImageVersion, { vocabulary }: Settings): Finding =>
  invalid(minimumPath(path, vocabulary), inPlace?.minimum, { image, version, minimum: inPlace?.minimum });

/** No pool could ever meet a minimum that is not a version. */
export const readableMinimum: Rule<ProfileState> = {
  id: 'V-CP-01',
  sentence: 'The minimum of an image version is a version.',
  condition: 'Invalid when minVersionForUpdate is present and cannot be parsed; an empty string counts as present.',
  exceptions: 'Gardener accepts a minimum above the version, a minimum without support, and support without a minimum.',
  source: 'ValidateMachineImageVersion',
  since: '1.113',
  messages: { 'V-CP-01': '"{minimum}" is not a version' },
  check: ({ versions, settings }) =>
    versions
      .filter(({ inPlace }) => inPlace?.minimum !== undefined && !parseVersion(inPlace.minimum).ok)
      .map((each) => invalidMinimum(each, settings)),
};

/** Defaulting, admission and maintenance all compare versions. */
export const readableVersion: Rule<ProfileState> = {
  id: 'V-CP-02',
  sentence: 'An image version is a version.',
  condition: 'Required and Invalid when version is empty; Invalid when it cannot be parsed.',
  source: 'ValidateMachineImageVersion',
  messages: { 'V-CP-02/empty': 'must be set', 'V-CP-02/unparsable': '"{version}" is not a version' },
  check: ({ versions }) =>
    versions.flatMap(({ path, image, version }) => {
      const field = path.child('version');
      return [
        ...(version === '' ? [required(field, undefined, { problem: 'empty', image })] : []),
        ...(parseVersion(version).ok ? [] : [invalid(field, version, { problem: 'unparsable', image, version })]),
      ];
    }),
};

/** A version below its own minimum can only be reached by going back, which V-SHOOT-15 refuses. */
export const minimumWithinReach: Rule<ProfileState> = {
  id: 'STRICT-05',
  sentence: 'The minimum of an image version is not above the version.',
  condition: 'Invalid at the minimum when it is higher than the version.',
  source: 'ours',
  strict: true,
  messages: { 'STRICT-05': 'must not be above the version itself, {version}: it could only be reached by going back' },
  check: ({ versions, settings }) =>
    versions
      .filter(({ version, inPlace }) => {
        const order = orderVersions(inPlace?.minimum ?? '', version);
        return order.ok && order.value > 0;
      })
      .map((each) => invalidMinimum(each, settings)),
};
