import { describe, expect, it } from '@jest/globals';
import { mergeCloudProfile } from '../../src/index.js';

const merged = (parent: object, own: object) =>
  mergeCloudProfile({ spec: parent }, { spec: own }).spec;
const march = '2027-03-01T00:00:00Z';
const june = '2027-06-01T00:00:00Z';
const supported = { classification: 'supported' };
const images = (...versions: readonly object[]) => ({
  machineImages: [{ name: 'gardenlinux', versions }],
});

describe('a version in both profiles', () => {
  it.each([
    [
      'gets the new date',
      { ...supported, expirationDate: march },
      { expirationDate: june },
      { ...supported, expirationDate: june },
    ],
    ['gets a Date as a string', {}, { expirationDate: new Date(june) }, { expirationDate: june }],
    ['stays without an override', { expirationDate: march }, {}, { expirationDate: march }],
    [
      'gets a life cycle instead of its date',
      { ...supported, expirationDate: march, architectures: ['arm64'] },
      { lifecycle: [supported] },
      { lifecycle: [supported], architectures: ['arm64'] },
    ],
    [
      'loses the stages after a new date',
      { lifecycle: [supported, { classification: 'deprecated', startTime: june }] },
      { expirationDate: march },
      { lifecycle: [supported, { classification: 'expired', startTime: march }] },
    ],
    [
      'loses an earlier end of its life cycle to a new date',
      { lifecycle: [supported, { classification: 'expired', startTime: march }] },
      { expirationDate: june },
      { lifecycle: [supported, { classification: 'expired', startTime: june }] },
    ],
    [
      "is the project's if the project defines it",
      { expirationDate: march },
      { architectures: ['arm64'] },
      { architectures: ['arm64'] },
    ],
  ])('%s', (_, inherited, own, expected) => {
    const version = '1.0.0';
    expect(merged(images({ version, ...inherited }), images({ version, ...own }))).toEqual(
      images({ version, ...expected }),
    );
  });
});

describe('a NamespacedCloudProfile', () => {
  it.each([
    [
      'adds image versions',
      images({ version: '1.0.0' }),
      images({ version: '2.0.0' }),
      images({ version: '1.0.0' }, { version: '2.0.0' }),
    ],
    [
      'extends Kubernetes versions but adds none',
      { kubernetes: { versions: [{ version: '1.33.2' }] } },
      {
        kubernetes: {
          versions: [{ version: '1.33.2', expirationDate: june }, { version: '1.40.0' }],
        },
      },
      { kubernetes: { versions: [{ version: '1.33.2', expirationDate: june }] } },
    ],
    [
      'adds and replaces types',
      { machineTypes: [{ name: 'a', usable: false }] },
      { machineTypes: [{ name: 'b' }, { name: 'a' }], volumeTypes: [{ name: 'c' }] },
      { machineTypes: [{ name: 'a' }, { name: 'b' }], volumeTypes: [{ name: 'c' }] },
    ],
    [
      'sets its limit and appends its CA bundle',
      { limits: { maxNodesTotal: 5 }, caBundle: 'A' },
      { limits: { maxNodesTotal: 9 }, caBundle: 'B' },
      { limits: { maxNodesTotal: 9 }, caBundle: 'AB' },
    ],
    ['inherits the rest', { type: 'metal' }, { parent: { name: 'metal' } }, { type: 'metal' }],
  ])('%s', (_, parent, own, expected) => {
    expect(merged(parent, own)).toEqual(expected);
  });
});
