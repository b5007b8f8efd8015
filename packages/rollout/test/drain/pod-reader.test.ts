import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { createPodReader, type PodReaderOptions } from '../../src/drain/pod-reader.js';

interface Row {
  readonly rule: string;
  readonly options: PodReaderOptions;
  readonly pod: object;
  /** The sections of the result that are not empty. */
  readonly kept: object;
}

const onlyVolumes = { keepsLocalVolumes: true, keepsPlacement: false };
const startTime = '2026-12-01T12:00:00Z';
const claim = { name: 'data', persistentVolumeClaim: { claimName: 'data' } };
const ephemeral = { name: 'scratch', ephemeral: { volumeClaimTemplate: {} } };
const withVolumes = {
  spec: {
    volumes: [
      { name: 'shm', emptyDir: { medium: 'Memory', sizeLimit: '1Gi' } },
      { name: 'host', hostPath: { path: '/data' } },
      { name: 'config', configMap: {} },
      ephemeral,
      claim,
    ],
  },
};
const annotations = {
  'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true',
  'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes': 'tmp',
  'scheduling.k8s.io/group-name': 'podgroup-1',
};
const annotated = { metadata: { annotations: { ...annotations, checksum: 'abc' } } };
const withGpu = {
  spec: { containers: [{ name: 'main', resources: { limits: { 'x.io/gpu': 1, cpu: 1 } } }] },
  status: { startTime },
};
const ofJob = { labels: { 'ray.io/cluster': 'train' } };
const unready = { type: 'Ready', status: 'False' };
const unscheduled = { type: 'PodScheduled', status: 'False', message: 'no node fits' };
const pending = {
  spec: { containers: [{ name: 'main', resources: { requests: { cpu: 1 } } }] },
  status: { conditions: [unscheduled, unready] },
};
const placement = {
  spec: { containers: [{ resources: { requests: { cpu: '1000m' } } }] },
  status: { conditions: [unready, unscheduled] },
};
const withFeatures = {
  spec: { hostUsers: false },
  status: { extraNodeAllocatableResources: [{ resourceClaimName: 'cpus' }] },
};

describe('a pod reader', () => {
  it.each<Row>([
    {
      rule: 'keeps only attachable volumes by default',
      options: {},
      pod: withVolumes,
      kept: { spec: { volumes: [ephemeral, claim] } },
    },
    {
      rule: 'keeps name, type and medium of local volumes on request',
      options: onlyVolumes,
      pod: withVolumes,
      kept: {
        spec: {
          volumes: [
            claim,
            { name: 'shm', emptyDir: { medium: 'Memory' } },
            { name: 'host', hostPath: {} },
            ephemeral,
          ],
        },
      },
    },
    {
      rule: "drops the drain check's annotations by default, but not the one that frees a pod",
      options: {},
      pod: annotated,
      kept: {
        metadata: { annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' } },
      },
    },
    {
      rule: "keeps the drain check's annotations on request",
      options: onlyVolumes,
      pod: annotated,
      kept: { metadata: { annotations } },
    },
    {
      rule: 'drops the devices and age of a job by default',
      options: {},
      pod: { ...withGpu, metadata: ofJob },
      kept: { metadata: ofJob },
    },
    {
      rule: 'keeps the devices and age of a job on request',
      options: onlyVolumes,
      pod: { ...withGpu, metadata: ofJob },
      kept: {
        metadata: ofJob,
        spec: { containers: [{ resources: { limits: { 'x.io/gpu': 1 } } }], resourceClaims: [] },
        status: { startTime },
      },
    },
    {
      rule: 'drops the devices and age of other pods',
      options: onlyVolumes,
      pod: withGpu,
      kept: {},
    },
    {
      rule: "keeps requests and the scheduler's reason on request",
      options: { keepsPlacement: true },
      pod: pending,
      kept: placement,
    },
    {
      rule: 'keeps the placement with local volumes by default',
      options: { keepsLocalVolumes: true },
      pod: pending,
      kept: placement,
    },
    {
      rule: 'drops the placement if that is turned off',
      options: onlyVolumes,
      pod: pending,
      kept: { status: { conditions: [unready] } },
    },
    {
      rule: 'keeps spec and device resources of a pod that needs features',
      options: { needsFeatures: () => true },
      pod: withFeatures,
      kept: withFeatures,
    },
    {
      rule: 'trims a pod that needs no features',
      options: { needsFeatures: () => false },
      pod: withFeatures,
      kept: {},
    },
  ])('$rule', ({ options, pod, kept }) => {
    const { value } = createPodReader(options)(pod as Pod);
    expect(value).toEqual({ metadata: {}, spec: {}, status: {}, ...kept });
  });
});

describe('two pods with equal labels', () => {
  const labelled = (app: string) => ({ metadata: { labels: { app } } });

  it.each([
    { rule: 'share them if they are read in a row', between: [], isShared: true },
    { rule: 'share them across other pods', between: ['db', 'cache'], isShared: true },
    // The first pod and the JSON around the long label add 25 characters.
    {
      rule: 'share them across less than a million characters',
      between: ['x'.repeat(999_974), 'db'],
      isShared: true,
    },
    {
      rule: 'do not share them across a million characters',
      between: ['x'.repeat(999_975), 'db'],
      isShared: false,
    },
    {
      rule: 'do not share them across 10,000 other values',
      between: Array.from({ length: 10_000 }, (_, index) => `app-${index}`),
      isShared: false,
    },
  ])('$rule', ({ between, isShared }) => {
    const read = createPodReader();
    const first = read(labelled('web'));
    for (const app of between) read(labelled(app));
    const second = read(labelled('web'));

    expect(second.metadata.labels === first.metadata.labels).toBe(isShared);
  });
});
