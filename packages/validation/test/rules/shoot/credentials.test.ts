import { describe, expect, it } from '@jest/globals';
import { shoot } from '../../builders.js';
import { errorsOf } from './errors.js';

describe('bindings', () => {
  const secret = { secretBindingName: 'a' };
  const credentials = { credentialsBindingName: 'a' };

  it.each([
    [secret, credentials, []],
    [secret, { ...secret, ...credentials }, ['Forbidden spec.secretBindingName']],
    [secret, {}, ['Invalid spec.secretBindingName']],
    [
      credentials,
      secret,
      ['Forbidden spec.credentialsBindingName', 'Invalid spec.secretBindingName'],
    ],
  ])('from %j to %j gives %j', (from, to, expected) => {
    expect(errorsOf(shoot({ spec: to }), shoot({ spec: from }))).toEqual(expected);
  });

  it('are refused in a Shoot without workers, like kubelet settings', () => {
    expect(errorsOf(shoot({ pools: [], spec: secret, kubernetes: { kubelet: {} } }))).toEqual([
      'Forbidden spec.secretBindingName',
      'Forbidden spec.kubernetes.kubelet',
    ]);
  });
});

describe('rotations', () => {
  const refused = ['Invalid spec.maintenance.autoRotation.credentials.sshKeypair.rotationPeriod'];

  it.each([
    ['0s', []],
    ['29m', refused],
    ['30m', []],
    ['2160h', []],
    ['2161h', refused],
    ['7d', refused],
  ])('a period of %s gives %j', (rotationPeriod, expected) => {
    const maintenance = { autoRotation: { credentials: { sshKeypair: { rotationPeriod } } } };
    expect(errorsOf(shoot({ spec: { maintenance } }))).toEqual(expected);
  });

  it.each([
    ['Completed', { resources: ['pods'] }, []],
    ['Prepared', {}, []],
    ['Prepared', { resources: ['pods'] }, ['resources']],
    ['Preparing', { provider: { type: 'secretbox' } }, ['provider.type']],
  ] as const)('with the etcd key %s, the encryption %j is refused at %j', (phase, to, fields) => {
    const status = { credentials: { rotation: { etcdEncryptionKey: { phase } } } };
    const encrypted = (encryptionConfig: object) =>
      shoot({ kubernetes: { kubeAPIServer: { encryptionConfig } }, status });
    expect(errorsOf(encrypted(to), encrypted({ provider: { type: 'aescbc' } }))).toEqual(
      fields.map((field) => `Forbidden spec.kubernetes.kubeAPIServer.encryptionConfig.${field}`),
    );
  });
});
