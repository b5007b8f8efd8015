import { expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';

const apiVersion = 'core.gardener.cloud/v1beta1';
const expirationDate = '2099-01-01T00:00:00Z';
const image = (
  version: string,
  minVersionForUpdate: string,
  kubeletVersionConstraint = '>= 1.30',
) => ({
  version,
  kubeletVersionConstraint,
  inPlaceUpdates: { supported: true, minVersionForUpdate },
});
const profile = {
  apiVersion,
  kind: 'CloudProfile',
  metadata: { name: 'metal' },
  spec: {
    type: 'metal',
    kubernetes: {
      versions: [
        { version: '1.34.2', expirationDate },
        { version: '1.34.4', expirationDate },
        { version: '1.35.2' },
      ],
    },
    machineImages: [
      {
        name: 'os',
        versions: [
          image('1.0.0', '1.0.0', '< 1.35'),
          image('2.0.0', '1.0.0'),
          image('4.0.0', '3.0.0'),
        ],
      },
    ],
  },
};
const pool = (version: string, more: object = {}) => ({
  name: 'a',
  minimum: 1,
  maximum: 1,
  updateStrategy: 'AutoInPlaceUpdate',
  machine: { type: 'large', image: { name: 'os', version } },
  ...more,
});

it.each<[string, readonly object[], number, RegExp]>([
  ['path --to 1.35', [pool('1.0.0')], 0, /os:2.0.0[^]*without changing the image too/],
  [
    'path --to 1.35',
    [pool('2.0.0', { kubernetes: { version: '1.34.2' } })],
    0,
    /Step 1 needs the control plane at 1.35.2/,
  ],
  [
    'path --to 1.35 --pool a',
    [pool('2.0.0'), pool('1.0.0', { name: 'b' })],
    1,
    /step 1: spec.provider.workers\[1\].machine.image/,
  ],
  [
    'path --to 1.35',
    [pool(''), pool('', { name: 'b', machine: { type: 'large' } })],
    1,
    /choose one with --pool/,
  ],
  [
    'next',
    [pool('2.0.0')],
    0,
    /^a +kubernetes +1.34.2 +1.34.4 .*update\na +kubernetes +1.34.4 +1.35.2 .*drains the nodes$/m,
  ],
  ['next', [pool('2.0.0')], 0, /no version can be reached in place[^]*it needs 3.0.0 or later/],
])('%s names what else has to happen (%#)', async (command, workers, code, text) => {
  const spec = {
    cloudProfile: { name: 'metal' },
    kubernetes: { version: '1.34.2' },
    provider: { type: 'metal', workers },
  };
  const items = [profile, { apiVersion, kind: 'Shoot', metadata: { name: 'shop' }, spec }];
  const result = await runCommand([...command.split(' '), '-f', '-'], {
    stdin: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
  });
  expect([result.code, result.stdout + result.stderr]).toEqual([code, expect.stringMatching(text)]);
});
