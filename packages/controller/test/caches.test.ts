import { expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { requiredForScheduling } from '@gardener-inplace/declared-features';
import { createPlanPodReader, hasPodChanged, readNode } from '../src/loop/cached-objects.js';

const replica = (name: string, more: Partial<Pod> = {}): Pod => ({
  metadata: { name, labels: { app: 'web' }, ...more.metadata },
  spec: { nodeName: 'node-01', containers: [{ name: 'main', image: 'web' }], ...more.spec },
  status: { phase: 'Running', ...more.status },
});

it('stores the labels and status of replicas once, and no containers or images', () => {
  const [a, b] = [replica('a'), replica('b')].map(createPlanPodReader(undefined));
  expect(a?.value).toEqual({ ...replica('a'), spec: { nodeName: 'node-01' } });
  expect(a?.metadata.labels).toBe(b?.metadata.labels);
  expect(a?.value?.status).toBe(b?.value?.status);
  expect(readNode({ status: { images: [{}], volumesInUse: ['data'] } as never }).value).toEqual({
    status: { volumesInUse: ['data'] },
  });
});

it.each<[string, Partial<Pod>]>([
  ['UserNamespacesHostNetworkSupport', { spec: { hostNetwork: true, hostUsers: false } }],
  [
    'PodCertificateMLDSA',
    {
      spec: {
        volumes: [
          { name: 'v', projected: { sources: [{ podCertificate: { keyType: 'MLDSA65' } }] } },
        ],
      },
    },
  ],
  [
    'DRAExtraNodeAllocatableResources',
    { status: { extraNodeAllocatableResources: [{ containerName: 'main' }] } },
  ],
])('keeps what tells that a pod requires %s', (feature, fields) => {
  const { value } = createPlanPodReader('1.38.0')(replica('a', fields));
  expect(requiredForScheduling(value!, '1.38.0')).toEqual({ ok: true, value: [feature] });
});

it('ignores a change of a pod that no decision reads', () => {
  const read = createPlanPodReader(undefined);
  expect(
    hasPodChanged(
      read(replica('a')),
      read(replica('a', { metadata: { resourceVersion: '2', annotations: { a: 'b' } } })),
    ),
  ).toBe(false);
  expect(
    hasPodChanged(read(replica('a')), read(replica('a', { status: { phase: 'Failed' } }))),
  ).toBe(true);
});
