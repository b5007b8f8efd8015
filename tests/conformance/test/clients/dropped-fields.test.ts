// @kubernetes/client-node drops the fields that its classes lack.
import type { Pod, PodSpec } from '@gardener-inplace/api';
import * as features from '@gardener-inplace/declared-features';
import { decodeNode } from '@gardener-inplace/node-state';
import { checkDrain } from '@gardener-inplace/rollout';
import { describe, expect, it } from '@jest/globals';
import { ObjectSerializer } from '@kubernetes/client-node/dist/gen/models/ObjectSerializer.js';

const howToRead = /client-node drops .*raw JSON/;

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

  it.each(needs)('needs %s if the client keeps every field', (feature, _, pod) => {
    expect(features.requiredForScheduling(throughClient(pod, ''), newest)).toEqual({
      ok: true,
      value: [feature],
    });
  });

  it.each(needs.filter(([, field]) => field !== undefined))(
    'that has lost %s with %s is refused',
    (_, field, pod) => {
      const typed = throughClient(pod, field!);
      const error = { code: 'FIELD_DROPPED', detail: expect.stringContaining(field!) };
      expect(features.requiredForScheduling(typed, newest)).toMatchObject({ error });
      expect(features.requiredForUpdate(typed, typed, newest)).toMatchObject({ error });
    },
  );

  it.each(needs.filter(([, field]) => field === undefined))(
    'needs %s through the real client too',
    (feature, _, pod) => {
      const typed = ObjectSerializer.deserialize(pod, 'V1Pod', '') as Pod;
      const registry = features.createRegistry(
        latest.features.filter(({ name }) => name === feature),
      );
      expect(features.requiredForScheduling(typed, newest, registry)).toEqual({
        ok: true,
        value: [feature],
      });
    },
  );

  describe('that has lost bindMountOptions', () => {
    const typed = throughClient(needs.at(-1)![2], 'bindMountOptions');
    const bound = { ...typed, spec: { ...typed.spec, nodeName: 'a' } };
    const nodes = [{ metadata: { name: 'a' }, status: { nodeInfo: { kubeletVersion: '1.36.2' } } }];

    const askers = Object.entries<(version: string) => unknown>({
      feasibleNodes: (version) => features.feasibleNodes(typed, nodes, { version }),
      preflight: (kubeletVersion) =>
        features.preflight({ nodes, pods: [bound], change: { kubeletVersion } }),
      strandedPods: (kubernetesVersion) =>
        features.strandedPods({ nodes, allNodes: nodes, podsOf: () => [bound], kubernetesVersion }),
    });

    it.each(askers)('makes %s throw only for a version that has the field', (_, ask) => {
      expect(() => ask('1.37.0')).toThrow(howToRead);
      expect(() => ask('1.37.0')).toThrow(TypeError);
      expect(() => ask('1.36.2')).not.toThrow();
    });

    it('can be updated in 1.37, where no update depends on the field', () => {
      expect(features.requiredForUpdate(typed, typed, '1.37.0').ok).toBe(true);
    });
  });
});

describe('a node of a client', () => {
  const restartAll = 'RestartAllContainersOnContainerExits';
  const raw = { metadata: { name: 'a' }, status: { declaredFeatures: [restartAll] } };
  const typed = throughClient(raw, 'declaredFeatures');
  const bare = { ...raw, status: {} } as typeof raw;
  const needy = {
    spec: {
      nodeName: 'a',
      ...container({ restartPolicyRules: [{ action: 'RestartAllContainers' }] }),
    },
  };
  const component = { version: '1.36.2' };

  const throwing = Object.entries<(node: typeof raw) => unknown>({
    createNodeFeatureIndex: (node) => features.createNodeFeatureIndex([node]),
    feasibleNodes: (node) => features.feasibleNodes(needy, [node], component),
    nodeQueueingHint: (node) => features.nodeQueueingHint(raw, node),
    nodeView: (node) => features.nodeView(node, component),
    preflight: (node) => features.preflight({ nodes: [node], pods: [], change: {} }),
    checkDrain: (node) =>
      checkDrain(
        { nodes: [node], pods: [needy], budgets: [] },
        { nodeNames: ['a'], requiredFeatures: () => [restartAll] },
      ),
  });

  it.each(throwing)('makes %s throw only if its class lacks declaredFeatures', (_, read) => {
    expect(() => read(typed)).toThrow(howToRead);
    expect(() => read(typed)).toThrow(TypeError);
    expect(() => [read(bare), read(throughClient(bare, ''))]).not.toThrow();
  });

  const reporting = Object.entries<(node: typeof raw) => unknown>({
    matchNode: (node) => features.matchNode([restartAll], node),
    filter: (node) => features.filter([restartAll], node, component),
    extenderFilter: (node) =>
      features.extenderFilter({ Pod: needy, Nodes: { items: [node] } }, component),
  });

  it.each(reporting)(
    'gets an error from %s only if its class lacks declaredFeatures',
    (_, read) => {
      expect(JSON.stringify(read(typed))).toMatch(howToRead);
      expect(JSON.stringify(read(throughClient(bare, '')))).not.toMatch(howToRead);
    },
  );

  it('is accepted where the answer does not depend on its features', () => {
    expect(decodeNode(typed).phase).toBe('Idle');
    expect(features.feasibleNodes({ spec: {} }, [typed], component)).toEqual([typed]);
    expect(features.matchNode([], typed).ok).toBe(true);
    expect(() =>
      checkDrain({ nodes: [typed], pods: [], budgets: [] }, { nodeNames: ['a'] }),
    ).not.toThrow();
  });

  it('is refused if client-node 1.4 has listed it', () => {
    const { items } = ObjectSerializer.deserialize({ items: [raw] }, 'V1NodeList', '') as {
      items: [];
    };
    expect(() => features.createNodeFeatureIndex(items)).toThrow(howToRead);
  });
});
