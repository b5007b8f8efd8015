import { describe, expect, it } from '@jest/globals';
import type { Pod, PodSpec } from '@gardener-inplace/api';
import {
  admit,
  admitPod,
  defaultGates,
  discover,
  podQueueingHint,
  podSignature,
  preFilter,
  preflight,
  releaseOf,
  strandedPods,
  updatePod,
} from '../src/index.js';
import { node, pod, restartAllPod } from './pods.js';

const oldName = 'DRANodeAllocatableResources';
const newName = 'DRAExtraNodeAllocatableResources';
const withDevices: Pod = {
  ...pod({ nodeName: 'n' }),
  status: { extraNodeAllocatableResources: [{ containerName: 'c' }] },
};
const twoContainers: PodSpec = { containers: [{ name: 'c' }, { name: 'd' }] };
const cluster = (declared: readonly string[]) => ({ nodes: new Map([['n', node('n', declared)]]) });

describe('the API server', () => {
  const bound = (generation: number, spec: PodSpec = {}): Pod => ({
    ...pod({ nodeName: 'n', ...spec }),
    metadata: { generation },
  });
  const update = (subresource: string, object: Pod) => ({
    operation: 'UPDATE',
    resource: 'pods',
    subresource,
    oldObject: bound(1),
    object,
  });

  it.each([
    ['1.38.0', 'dynamic', 2, false],
    ['1.38.0', 'dynamic', 1, true],
    ['1.38.0', 'ephemeralcontainers', 2, true],
    ['1.37.2', 'dynamic', 2, true],
    ['1.37.2', 'resize', 2, false],
  ])('%s, pods/%s to generation %d: allowed is %s', (version, subresource, generation, allowed) => {
    const request = update(subresource, bound(generation, { resources: {} }));
    expect(admit(request, cluster([]), { version }).allowed).toBe(allowed);
  });

  it('follows the release that it is given, whatever its version', () => {
    const request = update('', bound(2, restartAllPod().spec));
    expect(admit(request, cluster([]), { version: '1.38.0' }).allowed).toBe(false);
    expect(admit(request, cluster([]), { version: '1.38.0', release: '1.37' }).allowed).toBe(true);
  });

  it.each([
    ['1.38.0', newName, true, true],
    ['1.38.0', oldName, true, false],
    ['1.38.0', oldName, undefined, true],
    ['1.37.2', oldName, true, true],
    ['1.37.2', newName, true, false],
  ])(
    '%s, a ResourceSlice for a node with %s, gate %s: allowed is %s',
    (version, declared, gate, allowed) => {
      const object = {
        spec: { nodeName: 'n', devices: [{ name: 'd', nodeAllocatableResources: { cpu: {} } }] },
      };
      const server = { version, featureGates: gate === undefined ? {} : { [oldName]: gate } };
      expect(
        admit(
          { operation: 'CREATE', resource: 'resourceslices', object },
          cluster([declared]),
          server,
        ).allowed,
      ).toBe(allowed);
    },
  );
});

describe('the scheduler plugin', () => {
  const scheduler = { version: '1.38.0' };

  it("does not read a pod's status", () => {
    expect(preFilter(withDevices, scheduler)).toEqual({ status: 'Skip' });
    expect(podSignature(withDevices, scheduler)).toEqual({ ok: true, value: '0'.repeat(17) });
    expect(podQueueingHint(withDevices, pod(), withDevices, scheduler)).toEqual({
      hint: 'QueueSkip',
    });
  });

  it.each([
    ['1.37.2', 'Skip'],
    ['1.38.0', 'Success'],
  ])('of %s answers %s for a deferred resize', (version, status) => {
    const deferred = {
      ...restartAllPod(),
      status: { conditions: [{ type: 'PodResizePending', status: 'True', reason: 'Deferred' }] },
    };
    expect(
      preFilter(deferred, {
        version,
        featureGates: { InPlacePodVerticalScalingSchedulerPreemption: true },
      }).status,
    ).toBe(status);
  });
});

describe('the kubelet', () => {
  const lacks = (feature: string): string =>
    `Pod requires node features that are not available: ${feature}`;

  it('admits a pod with device resources only under the new name', () => {
    expect(admitPod(withDevices, { version: '1.38.0', declaredFeatures: [oldName] })).toMatchObject(
      { message: lacks(newName) },
    );
    expect(admitPod(withDevices, { version: '1.38.0', declaredFeatures: [newName] })).toEqual({
      admit: true,
    });
  });

  const podResize = lacks('InPlacePodLevelResourcesVerticalScaling');
  const debugging: PodSpec = {
    ephemeralContainers: [
      { name: 'e', volumeMounts: [{ name: 'v', bindMountOptions: ['noexec'] }] },
    ],
  };
  it.each<[string, PodSpec, string | undefined, string | undefined]>([
    ['1.37.2', { resources: {} }, podResize, undefined],
    ['1.38.0', { resources: {} }, undefined, podResize],
    ['1.37.2', debugging, undefined, undefined],
    ['1.38.0', debugging, lacks('VolumeBindMountOptions'), undefined],
    [
      '1.38.0',
      { ...debugging, ...twoContainers },
      lacks('VolumeBindMountOptions'),
      lacks('DynamicContainers'),
    ],
  ])('of %s, given %j, warns of %s and refuses for %s', (version, spec, warning, refusal) => {
    const { event, infeasible } = updatePod(pod(), pod(spec), { version, declaredFeatures: [] });
    expect([event?.message, infeasible]).toEqual([warning, refusal]);
  });
});

describe('the renamed feature in a cluster that changes', () => {
  const declaredBy = (kubeletVersion: string) =>
    discover({
      kubeletVersion,
      featureGates: { ...defaultGates(releaseOf(kubeletVersion)), [oldName]: true },
    });
  const nodeOf = (name: string, version: string) => {
    const { status, ...rest } = node(name, declaredBy(version), version);
    return { ...rest, status: { ...status, conditions: [{ type: 'Ready', status: 'True' }] } };
  };

  it('an upgrade keeps the gate, so the node trades the old name for the new one', () => {
    const { changes, order } = preflight({
      nodes: [nodeOf('n', 'v1.37.2')],
      pods: [],
      change: { kubeletVersion: '1.38.0' },
    });
    const gained = [
      newName,
      'DRAOptionalNodeOperations',
      'InPlacePodVerticalScalingMemoryBackedVolumes',
    ];
    expect({ changes, order }).toEqual({
      changes: [{ node: 'n', gained, lost: [oldName] }],
      order: ['n'],
    });
  });

  it('a downgrade strands a pod with device resources', () => {
    const change = { kubeletVersion: '1.37.2' };
    const { stranded } = preflight({
      nodes: [nodeOf('n', 'v1.38.0')],
      pods: [withDevices],
      change,
    });
    expect(stranded).toEqual([
      { namespace: 'default', name: 'p', node: 'n', missing: [newName], reason: 'no-node' },
    ]);
  });

  it.each([
    ['v1.37.2', { n: `pod default/p needs ${newName}, which no other node declares` }],
    ['v1.38.0', {}],
  ])('a drain beside a node of %s is blocked by %j', (version, blockers) => {
    const nodes = [nodeOf('n', 'v1.38.0')];
    const allNodes = [...nodes, nodeOf('other', version)];
    expect(
      strandedPods({ nodes, allNodes, podsOf: () => [withDevices], kubernetesVersion: '1.38.0' }),
    ).toEqual(blockers);
  });
});
