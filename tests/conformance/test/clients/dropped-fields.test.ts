// @kubernetes/client-node drops the fields that its classes lack.
import type { Pod, PodSpec } from '@gardener-inplace/api';
import * as features from '@gardener-inplace/declared-features';
import { decodeNode } from '@gardener-inplace/node-state';
import { checkDrain, hasRelevantChange } from '@gardener-inplace/rollout';
import { afterAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { ObjectSerializer } from '@kubernetes/client-node/dist/gen/models/ObjectSerializer.js';

const warn = jest.spyOn(console, 'warn').mockImplementation(() => undefined);
beforeEach(() => {
  warn.mockClear();
});
afterAll(() => warn.mockRestore());

/**
 * A copy as a client with new classes makes it. They lack the field `dropped`, and have every
 * other.
 */
function throughClient<T>(value: T, dropped: string): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    return value.map((entry: unknown) => throughClient(entry, dropped)) as T;
  }
  const kept = Object.entries(value).filter(([name]) => name !== dropped);
  const known = [...new Set([...kept.map(([name]) => name), ...newerFields])].filter(
    (name) => name !== dropped,
  );
  const Generated = Object.assign(function () {}, {
    getAttributeTypeMap: () => known.map((name) => ({ name })),
  });
  const members = kept.map(([name, member]) => [name, throughClient<unknown>(member, dropped)]);
  return Object.assign(
    Object.create(Generated.prototype as object) as T & object,
    Object.fromEntries(members) as object,
  );
}

const container = (fields: object): PodSpec => ({ containers: [{ name: 'c', ...fields }] });

/**
 * A pod for each feature that a pod can need to run, with the field that says so if that is no
 * older than declared features.
 */
const needs: readonly (readonly [feature: string, field: string | undefined, pod: Pod])[] = [
  [
    'CgroupNamespacesSupport',
    'hostCgroupNamespace',
    { spec: container({ hostCgroupNamespace: true }) },
  ],
  [
    'CgroupOptions',
    'cgroupOptions',
    { spec: container({ securityContext: { cgroupOptions: { mountMode: 'ReadOnly' } } }) },
  ],
  [
    'DRAExtraNodeAllocatableResources',
    'extraNodeAllocatableResources',
    { spec: {}, status: { extraNodeAllocatableResources: [{}] } },
  ],
  ['NetworkIsolatedPods', 'podNetwork', { spec: { podNetwork: 'Isolated' } }],
  ['PerPodPIDLimit', undefined, { spec: { resources: { limits: { pids: '9' } } } }],
  [
    'PodCertificateMLDSA',
    'podCertificate',
    {
      spec: {
        volumes: [
          { name: 'v', projected: { sources: [{ podCertificate: { keyType: 'MLDSA44' } }] } },
        ],
      },
    },
  ],
  [
    'RestartAllContainersOnContainerExits',
    'restartPolicyRules',
    { spec: container({ restartPolicyRules: [{ action: 'RestartAllContainers' }] }) },
  ],
  [
    'SecurityProfileOCI',
    undefined,
    { spec: { securityContext: { seccompProfile: { type: 'OCI' } } } },
  ],
  [
    'UserNamespacesHostNetworkSupport',
    undefined,
    { spec: { hostNetwork: true, hostUsers: false } },
  ],
  [
    'VolumeBindMountOptions',
    'bindMountOptions',
    { spec: container({ volumeMounts: [{ name: 'v', bindMountOptions: ['noexec'] }] }) },
  ],
];

const newerFields = [
  'declaredFeatures',
  ...needs.flatMap(([, field]) => field ?? []),
  'initContainers',
  'ephemeralContainers',
].concat(['status', 'containers', 'volumes', 'projected', 'securityContext', 'volumeMounts']);
const latest = features.forVersion('latest');
const newest = '1.99.0';

describe('a pod of a client', () => {
  it('is tried for every feature that a pod can need to run', () => {
    const needed = latest.features
      .filter((feature) => 'isNeededToRun' in feature)
      .map(({ name }) => name);
    expect(needs.map(([feature]) => feature)).toEqual(needed);
  });

  it.each(needs)('needs %s quietly if the client keeps every field', (feature, _, pod) => {
    expect(features.requiredForScheduling(throughClient(pod, ''), newest)).toEqual({
      ok: true,
      value: [feature],
    });
    expect(warn).not.toHaveBeenCalled();
  });

  it.each(needs.filter(([, field]) => field !== undefined))(
    'that has lost %s with %s gets one warning',
    (_, field, pod) => {
      const typed = throughClient(pod, field!);
      expect(features.requiredForScheduling(typed, newest)).toEqual({ ok: true, value: [] });
      features.requiredForUpdate(typed, typed, newest);
      expect(warn.mock.calls).toEqual([[expect.stringContaining(field!)]]);
    },
  );

  it.each(needs.filter(([, field]) => field === undefined))(
    'needs %s through the real client too',
    (feature, _, pod) => {
      const typed = ObjectSerializer.deserialize(pod, 'V1Pod', '') as Pod;
      expect(features.requiredForScheduling(typed, newest)).toEqual({ ok: true, value: [feature] });
    },
  );

  it('gets no warning about a field that its Kubernetes version does not have', () => {
    features.requiredForScheduling(throughClient(needs.at(-1)![2], 'bindMountOptions'), '1.36.2');
    expect(warn).not.toHaveBeenCalled();
  });
});

describe('a node of a client', () => {
  const raw = { metadata: { name: 'a' }, status: { declaredFeatures: ['A'] } };
  const component = { version: '1.36.2' };
  const drain = (node: typeof raw, options: object) =>
    checkDrain({ nodes: [node], pods: [], budgets: [] }, { nodeNames: ['a'], ...options });

  const readers = Object.entries<(node: typeof raw) => unknown>({
    matchNode: (node) => features.matchNode(['A'], node),
    createNodeFeatureIndex: (node) => features.createNodeFeatureIndex([node]),
    filter: (node) => features.filter(['A'], node, component),
    nodeQueueingHint: (node) => features.nodeQueueingHint(raw, node),
    preflight: (node) => features.preflight({ nodes: [node], pods: [], change: {} }),
    checkDrain: (node) => drain(node, { requiredFeatures: () => [] }),
    hasRelevantChange: (node) => hasRelevantChange(raw, node),
  });

  it.each(readers)('gets one warning from %s if its class lacks declaredFeatures', (_, read) => {
    const typed = throughClient(raw, 'declaredFeatures');
    read(typed);
    read(typed);
    expect(warn.mock.calls).toEqual([
      [expect.stringMatching(/client-node drops status\.declaredFeatures.*raw JSON/)],
    ]);
  });

  it.each(readers)('gets no warning from %s if it only declares nothing', (_, read) => {
    const bare = { ...raw, status: {} } as typeof raw;
    read(bare);
    read(throughClient(bare, ''));
    expect(warn).not.toHaveBeenCalled();
  });

  it('gets no warning from functions that do not read its features', () => {
    const typed = throughClient(raw, 'declaredFeatures');
    decodeNode(typed);
    drain(typed, {});
    expect(warn).not.toHaveBeenCalled();
  });

  it('gets one warning for a whole list of client-node 1.4', () => {
    const { items } = ObjectSerializer.deserialize(
      { items: [raw, { ...raw, metadata: { name: 'b' } }] },
      'V1NodeList',
      '',
    ) as {
      items: [];
    };
    expect(features.createNodeFeatureIndex(items).feasible(['A']).size).toBe(0);
    expect(warn).toHaveBeenCalledTimes(1);
  });
});
