import { resources } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { type KubeClient, KubeError } from '../../src/index.js';
import { readReplicas } from '../../src/client/read-replicas.js';

const read = (answer: object) => {
  const get = (() =>
    answer instanceof Error
      ? Promise.reject(answer)
      : Promise.resolve(answer)) as KubeClient['get'];
  return readReplicas({ get }, [
    { uid: 'web', resource: resources.replicaSets, object: { namespace: 'shop', name: 'web' } },
  ]);
};
const refusal = (code: number, reason: 'NotFound' | 'Forbidden' | 'InternalError') =>
  new KubeError({ code, reason, message: reason });

it.each([
  ['its size', { metadata: { uid: 'web' }, spec: { replicas: 3 } }, { web: 3 }],
  ['0 if it was replaced', { metadata: { uid: 'other' }, spec: { replicas: 3 } }, { web: 0 }],
  [
    '0 if it is being deleted',
    { metadata: { uid: 'web', deletionTimestamp: '2026-11-30T12:00:00Z' }, spec: { replicas: 3 } },
    { web: 0 },
  ],
  ['0 if it is gone', refusal(404, 'NotFound'), { web: 0 }],
  ['nothing without the right', refusal(403, 'Forbidden'), {}],
])('a workload gives %s', async (_, answer, replicas) => {
  expect(await read(answer)).toEqual(replicas);
});

it('a server that fails is not mistaken for a missing right', async () => {
  await expect(read(refusal(500, 'InternalError'))).rejects.toThrow('InternalError');
});
