import { describe, expect, it } from '@jest/globals';
import { reviewNodeConfig } from '@gardener-inplace/worker-pool';
import { checkNodeConfig } from '../../src/node-config/check-config.js';
import { kubeletConfigPath } from '../../src/node-config/kubelet-files.js';

const file = (change: object = {}) => ({
  path: '/etc/a',
  content: { inline: { data: 'a' } },
  ...change,
});
const withFiles = (...files: readonly object[]) => ({ spec: { files } });
const kubelet = (data: string) => file({ path: kubeletConfigPath, content: { inline: { data } } });
const versions = { operatingSystemVersion: '1592.4.0', kubelet: '1.36.2' };
const updated = (osUpdate: unknown) => ({ spec: {}, status: { inPlaceUpdates: { osUpdate } } });
const inPlace = (spec: object = {}) => ({
  ...updated({ command: '/update' }),
  spec: { files: [kubelet('{}')], inPlaceUpdates: versions, ...spec },
});

describe('a config that a user wrote', () => {
  it.each([
    ['an in-place config', inPlace()],
    ['no kubelet config without in-place updates', withFiles(file())],
    ['the empty purpose that gardenlet writes', inPlace({ purpose: '', type: '' })],
    ['one path for two hosts', withFiles(file({ hostName: 'a' }), file({ hostName: 'b' }))],
    [
      'a file that the extension replaces',
      { ...withFiles(file()), status: { extensionFiles: [file()], observedGeneration: 1 } },
    ],
    [
      'no OS version and no command',
      { spec: inPlace({ inPlaceUpdates: { ...versions, operatingSystemVersion: '' } }).spec },
    ],
  ])('is accepted: %s', (_, config) => {
    expect(reviewNodeConfig(config)).toEqual({ errors: [], warnings: [] });
  });

  it.each([
    ['spec.unit', 'did you mean units?', { spec: { unit: [] } }],
    ['spec.inPlaceUpdate', 'did you mean inPlaceUpdates?', { spec: { inPlaceUpdate: versions } }],
    ['spec.files[0].permisions', 'did you mean permissions?', withFiles(file({ permisions: 420 }))],
    [
      'status.inPlaceUpdate',
      'did you mean inPlaceUpdates?',
      { spec: {}, status: { inPlaceUpdate: {} } },
    ],
    [
      'status.inPlaceUpdates.osUpdate.arg',
      'did you mean args?',
      updated({ command: '/a', arg: [] }),
    ],
    [
      'status.inPlaceUpdates.osUpdate[0].arg',
      'did you mean args?',
      updated([{ command: '/a', arg: [] }]),
    ],
    [
      'spec.files[0].permissions',
      'write the mode in octal, with a leading zero and without quotes, such as 0644',
      withFiles(file({ permissions: '755' })),
    ],
  ])('is refused for the structure of %s: %s', (field, help, config) => {
    expect(reviewNodeConfig(config).errors).toMatchObject([{ code: 'STRUCTURE', field, help }]);
  });

  it.each([
    ['CONFIG_INVALID', 'spec.files[0].path', withFiles(file({ path: 'etc/a' }))],
    ['CONFIG_INVALID', 'spec.files[1].path', withFiles(file(), file({ hostName: null }))],
    ['CONFIG_INVALID', 'spec.files[0].permissions', withFiles(file({ permissions: 4755 }))],
    ['FILE_MODE_DECIMAL', 'spec.files[0].permissions', withFiles(file({ permissions: 600 }))],
    ['FILE_MODE_UNSAFE', 'spec.files[0].permissions', withFiles(file({ permissions: 755 }))],
    ['CONFIG_INVALID', 'spec.criConfig.name', { spec: { criConfig: { name: 'containred' } } }],
    ['CONFIG_INVALID', 'spec.osVersion', inPlace({ osVersion: '2.0.0' })],
    [
      'CONFIG_INVALID',
      'status.inPlaceUpdates.osUpdate[1]',
      updated([{ command: '/a' }, { command: '/b' }]),
    ],
    [
      'CONFIG_INVALID',
      'spec.inPlaceUpdates.kubelet',
      inPlace({ inPlaceUpdates: { ...versions, kubelet: 'latest' } }),
    ],
    [
      'CONFIG_INVALID',
      'spec.osVersion',
      inPlace({ inPlaceUpdates: null, osVersion: 'latest', kubeletVersion: '1.36.2' }),
    ],
    ['KUBELET_CONFIG_MISSING', 'spec.files', inPlace({ files: [] })],
    ['KUBELET_CONFIG_UNREADABLE', 'spec.files[1]', inPlace({ files: [file(), kubelet('[]')] })],
    [
      'QUANTITY_UNPARSABLE',
      'spec.files[0]',
      inPlace({ files: [kubelet('{"kubeReserved":{"memory":"1 GB"}}')] }),
    ],
  ])('is refused with %s at %s', (code, field, config) => {
    expect(reviewNodeConfig(config).errors).toMatchObject([{ code, field }]);
  });

  it.each([['OS_COMMAND_MISSING', { spec: inPlace().spec }]])(
    'is accepted with the warning %s',
    (code, config) => {
      expect(reviewNodeConfig(config)).toMatchObject({ errors: [], warnings: [{ code }] });
    },
  );

  it('does not get the content of a file into an error, although JSON.parse quotes it', () => {
    const { errors } = reviewNodeConfig(inPlace({ files: [kubelet('hunter2')] }));
    expect(errors).toMatchObject([
      { code: 'KUBELET_CONFIG_UNREADABLE', detail: expect.not.stringContaining('hunter2') },
    ]);
  });

  it.each([undefined, null, 'text', [], {}, { spec: { files: [null, 5] }, status: [] }])(
    'is refused without an exception: %j',
    (config) => {
      expect(checkNodeConfig(config).errors).not.toEqual([]);
      expect(reviewNodeConfig(config).errors).not.toEqual([]);
    },
  );
});

it.each([
  ['YQ==', 0],
  ['YWI=\n', 0],
  ['YQ', 1],
  ['Y===', 1],
  ['YQ==YQ==', 1],
])('the base64 content %j has %i errors', (data, count) => {
  expect(
    checkNodeConfig(withFiles(file({ content: { inline: { encoding: 'b64', data } } }))).errors,
  ).toHaveLength(count);
});
