import type { CloudProfile } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { validateCloudProfile } from '../../../src/index.js';

const now = '2026-01-01T00:00:00Z';
const past = '2020-01-01T00:00:00Z';
const future = '2099-01-01T00:00:00Z';

const profileOf = (spec: object) =>
  ({
    spec: {
      type: 'local',
      kubernetes: { versions: [{ version: '1.36.2' }] },
      ...image({}),
      ...spec,
    },
  }) as unknown as CloudProfile;
const kubernetes = (...versions: readonly object[]) => ({ kubernetes: { versions } });
const image = (...versions: readonly object[]) => ({
  machineImages: [
    { name: 'linux', versions: versions.map((each) => ({ version: '1.0.0', ...each })) },
  ],
});
const stages = (...lifecycle: readonly (readonly [string, string?])[]) =>
  image({
    lifecycle: lifecycle.map(([classification, startTime]) => ({ classification, startTime })),
  });
const both = { machineCapabilities: [{ name: 'architecture', values: ['amd64', 'arm64'] }] };
const supported = { classification: 'supported' };

const ask = (spec: object, old?: object): string =>
  validateCloudProfile(profileOf(spec), { now, old: old && profileOf(old) })
    .map(
      ({ rule, type, field }) =>
        `${rule} ${type} ${field.replace('spec.machineImages[0].versions', '').replace('spec.', '')}`,
    )
    .join('; ');

it.each([
  ['nothing special', {}, ''],
  ['no Kubernetes', { kubernetes: undefined }, 'V-CP-04 Required kubernetes.versions'],
  ['an excerpt without Kubernetes', { kubernetes: undefined, type: undefined }, ''],
  ['no image', { machineImages: [] }, 'V-CP-04 Required machineImages'],
  ['an image without versions', image(), 'V-CP-04 Required '],
  ['a range', kubernetes({ version: '1.35.x' }), 'V-CP-05 Invalid kubernetes.versions[0]'],
  [
    'Kubernetes twice',
    kubernetes({ version: '1.36.2' }, { version: '1.36.2' }),
    'V-CP-05 Duplicate kubernetes.versions[1].version',
  ],
  ['an image version twice', image({}, {}), 'V-CP-05 Duplicate [1]'],
  [
    'a latest version that expires',
    kubernetes({ version: '1.9.0' }, { version: '1.10.0', expirationDate: future }),
    'V-CP-06 Invalid kubernetes.versions[1].expirationDate',
  ],
  [
    'an older version that expires',
    kubernetes({ version: '1.9.0', expirationDate: future }, { version: '1.10.0' }),
    '',
  ],
  [
    'the classification expired',
    image({ classification: 'expired' }),
    'V-CP-07 Forbidden [0].classification',
  ],
  ['a life cycle', stages(['preview'], ['supported', past], ['expired', future]), ''],
  [
    'stages out of order',
    stages(['supported'], ['preview', past]),
    'V-CP-07 Invalid [0].lifecycle[1].classification',
  ],
  [
    'times out of order',
    stages(['preview', future], ['supported', past]),
    'V-CP-07 Invalid [0].lifecycle[1]',
  ],
  [
    'a later stage without a time',
    stages(['preview'], ['supported']),
    'V-CP-07 Required [0].lifecycle[1]',
  ],
  [
    'two supported patches',
    image(supported, { ...supported, version: '1.0.1' }),
    'V-CP-08 Forbidden [0]; V-CP-08 Forbidden [1]',
  ],
  ['two supported minors', image(supported, { ...supported, version: '1.1.0' }), ''],
  ['two patches without a classification', image({}, { version: '1.0.1' }), ''],
  ['another CRI', image({ cri: [{ name: 'docker' }] }), 'V-CP-10 NotSupported [0].cri[0].name'],
  ['a constraint', image({ kubeletVersionConstraint: '>= 1.33, < 1.36 || 1.20 - 1.22' }), ''],
  [
    'a comma too many',
    image({ kubeletVersionConstraint: '>= 1.33,' }),
    'V-CP-10 Invalid [0].kubeletVersionConstraint',
  ],
  [
    'an unknown architecture',
    image({ architectures: ['x86'] }),
    'V-CP-11 NotSupported [0].architectures[0]',
  ],
  ['two architectures and no flavor', both, 'V-CP-11 Required [0].capabilityFlavors'],
  [
    'two architectures and a flavor',
    { ...both, ...image({ capabilityFlavors: [{ architecture: ['arm64'] }] }) },
    '',
  ],
])('a new profile with %s', (_, spec, errors) => {
  expect(ask(spec)).toBe(errors);
});

it.each([
  [
    'postpones a version that is available',
    stages(['supported', future]),
    {},
    'V-CP-09 Forbidden [0]',
  ],
  ['postpones one that is not', stages(['supported', future]), stages(['preview', future]), ''],
  ['adds the first capabilities', both, {}, ''],
])('an update that %s', (_, spec, old, errors) => {
  expect(ask(spec, old)).toBe(errors);
});
