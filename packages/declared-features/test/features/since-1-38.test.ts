import { describe, expect, it } from '@jest/globals';
import type { Container, Pod, PodSpec, PodVolume } from '@gardener-inplace/api';
import { createRegistry, requiredForScheduling, requiredForUpdate } from '../../src/index.js';
import { pod, restartAllPod } from '../pods.js';

const needs = (...value: string[]) => ({ ok: true, value });
const one = (fields: Partial<Container>): readonly Container[] => [{ name: 'c', ...fields }];
const oci = { seccompProfile: { type: 'OCI' } };
const certificate = (keyType: string): PodSpec => ({
  volumes: [
    { name: 'v', projected: { sources: [{ secret: {} }, { podCertificate: { keyType } }] } },
  ],
});

describe('to run', () => {
  it.each<[string, PodSpec]>([
    ['CgroupNamespacesSupport', { containers: one({ hostCgroupNamespace: true }) }],
    ['CgroupNamespacesSupport', { initContainers: one({ hostCgroupNamespace: false }) }],
    [
      'CgroupOptions',
      { containers: one({ securityContext: { cgroupOptions: { mountMode: 'ReadOnly' } } }) },
    ],
    [
      'CgroupOptions',
      {
        ephemeralContainers: one({
          securityContext: { cgroupOptions: { mountMode: 'ReadWrite' } },
        }),
      },
    ],
    ['NetworkIsolatedPods', { podNetwork: 'Isolated' }],
    ['PerPodPIDLimit', { resources: { limits: { pids: 0 } } }],
    ['PodCertificateMLDSA', certificate('MLDSA44')],
    ['PodCertificateMLDSA', certificate('MLDSA87')],
    ['SecurityProfileOCI', { securityContext: oci }],
    ['SecurityProfileOCI', { initContainers: one({ securityContext: oci }) }],
  ])('%s is needed from 1.38 on by %j', (feature, spec) => {
    expect(requiredForScheduling(pod(spec), '1.38.0-rc.0')).toEqual(needs(feature));
    expect(requiredForScheduling(pod(spec), '1.37.2')).toEqual(needs());
  });

  it.each<PodSpec>([
    { ephemeralContainers: one({ hostCgroupNamespace: true }) },
    {
      containers: one({
        securityContext: { cgroupOptions: {}, seccompProfile: { type: 'RuntimeDefault' } },
      }),
    },
    { podNetwork: 'Default' },
    {
      resources: { requests: { pids: 9 } },
      containers: one({ resources: { limits: { pids: 9 } } }),
    },
    certificate('ED25519'),
  ])('nothing is needed by %j', (spec) => {
    expect(requiredForScheduling(pod(spec), '1.38.0')).toEqual(needs());
  });

  it.each([
    [[{ containerName: 'c' }], '1.38.0', ['DRAExtraNodeAllocatableResources']],
    [[{ containerName: 'c' }], '1.37.2', []],
    [[], '1.38.0', []],
  ])(
    'device resources %j in the status need in %s: %j',
    (extraNodeAllocatableResources, version, features) => {
      expect(
        requiredForScheduling({ ...pod(), status: { extraNodeAllocatableResources } }, version),
      ).toEqual(needs(...features));
    },
  );
});

describe('to update', () => {
  const containers = 'DynamicContainers';
  const volumes = 'DynamicNodeLocalEphemeralVolumes';
  const memory = 'InPlacePodVerticalScalingMemoryBackedVolumes';
  const named = (...names: string[]) => names.map((name) => ({ name }));
  const inMemory = (sizeLimit?: string): PodVolume => ({
    name: 'm',
    emptyDir: { medium: 'Memory', ...(sizeLimit && { sizeLimit }) },
  });
  const onDisk: PodVolume = { name: 'm', emptyDir: { sizeLimit: '1Gi' } };

  it.each<[string, PodSpec, PodSpec, string[], string[]]>([
    [
      'a container is added',
      { containers: named('a') },
      { containers: named('a', 'b') },
      [],
      [containers],
    ],
    [
      'containers swap places',
      { containers: named('a', 'b') },
      { containers: named('b', 'a') },
      [],
      [containers],
    ],
    ['a plain ephemeral container is added', {}, { ephemeralContainers: named('a') }, [], []],
    ['a volume is removed', { volumes: named('a') }, {}, [], [volumes]],
    [
      'a size limit is added',
      { volumes: [inMemory()] },
      { volumes: [inMemory('1Gi')] },
      [],
      [memory],
    ],
    [
      'a size limit is removed',
      { volumes: [inMemory('1Gi')] },
      { volumes: [inMemory()] },
      [],
      [memory],
    ],
    [
      'a size limit is changed',
      { volumes: [inMemory('1Gi')] },
      { volumes: [inMemory('2Gi')] },
      [memory],
      [memory],
    ],
    [
      'a size limit is respelt',
      { volumes: [inMemory('1Gi')] },
      { volumes: [inMemory('1024Mi')] },
      [],
      [],
    ],
    [
      'a resized volume moves',
      { volumes: [inMemory('1Gi')] },
      { volumes: [...named('a'), inMemory('2Gi')] },
      [],
      [volumes, memory],
    ],
    [
      'a volume moves into memory',
      { volumes: [onDisk] },
      { volumes: [inMemory('2Gi')] },
      [memory],
      [],
    ],
    [
      'the pod begins to need a feature',
      {},
      restartAllPod().spec!,
      [],
      ['RestartAllContainersOnContainerExits'],
    ],
    ['the pod goes on needing a feature', restartAllPod().spec!, restartAllPod().spec!, [], []],
    ['the pod stops needing a feature', restartAllPod().spec!, {}, [], []],
  ])('%s', (_, before, after, in137, in138) => {
    expect(requiredForUpdate(pod(before), pod(after), '1.37.2')).toEqual(needs(...in137));
    expect(requiredForUpdate(pod(before), pod(after), '1.38.0')).toEqual(needs(...in138));
  });

  it('a custom feature follows the rule of the version too', () => {
    const isNeededToRun = ({ spec }: Pod) => spec?.priority === 1;
    const registry = createRegistry([
      { name: 'Own', requirements: { featureGates: [] }, isDeclaredBy: () => true, isNeededToRun },
    ]);
    expect(requiredForUpdate(pod(), pod({ priority: 1 }), '1.37.2', registry)).toEqual(needs());
    expect(requiredForUpdate(pod(), pod({ priority: 1 }), '1.38.0', registry)).toEqual(
      needs('Own'),
    );
  });
});
