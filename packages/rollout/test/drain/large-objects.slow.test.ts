import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { checkDrain } from '../../src/index.js';
import { createPodReader } from '../../src/reading.js';
import { node, ownedBy, pod } from '../support/builders.js';

const many = <T>(length: number, make: (name: string, index: number) => T): T[] =>
  Array.from({ length }, (_, i) => make(`x${i}`, i));
const names = (length: number): string[] => many(length, (name) => name);
const mapOf = (length: number) => Object.fromEntries(many(length, (name) => [name, '1']));

const nodes = ['a', 'b'].map((name) => ({
  ...node(name, { labels: { host: name } }),
  status: { allocatable: { cpu: '4', pods: '100000' } },
}));

const replica = (
  app: string,
  index: number,
  nodeName: string,
  cpu: string,
  { metadata, spec }: Pod = {},
): Pod =>
  pod(nodeName, {
    metadata: {
      name: `${app}-${index}`,
      labels: { app },
      ...ownedBy('ReplicaSet', app),
      ...metadata,
    },
    spec: { containers: [{ name: 'main', resources: { requests: { cpu } } }], ...spec },
  });

const budgetOf = (
  app: string,
  selector: object = { matchLabels: { app } },
): PodDisruptionBudget => ({
  metadata: { namespace: 'shop', name: app },
  spec: { selector, maxUnavailable: 1 },
});

/** The replacements of `web` fit nowhere, whichever node is drained. */
const web = ['a', 'a', 'b', 'b'].map((nodeName, index) => replica('web', index, nodeName, '2'));

function check(pods: readonly Pod[], budgets: readonly PodDisruptionBudget[]) {
  const notes: string[] = [];
  const risks = checkDrain(
    { nodes, pods, budgets },
    { nodeNames: ['a', 'b'], onNote: (note) => notes.push(note) },
  );
  return {
    hanging: risks.filter(({ kind }) => kind === 'NO_ROOM').map((risk) => risk.node),
    unchecked: notes.filter((note) => note.startsWith('not checked:')),
  };
}

const avoiding = (terms: readonly object[]) => ({
  affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } },
});
const selecting = (nodeSelectorTerms: readonly object[]) => ({
  affinity: {
    nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
  },
});
const oneOf = (values: readonly string[], key = 'app') => ({
  matchExpressions: [{ key, operator: 'In', values }],
});
const spread = (topologyKey: string) => ({ topologyKey, maxSkew: 1, labelSelector: {} });

describe('one pod with long lists', () => {
  const withPod = (large: Pod): readonly Pod[] => [
    ...web,
    replica('large', 0, 'a', '0', large),
    replica('large', 1, 'a', '0'),
  ];
  const budgets = [budgetOf('web'), budgetOf('large')];

  describe.each<[string, (size: number) => { readonly metadata?: object; readonly spec?: object }]>(
    [
      [
        'namespaces and values',
        (n) => ({
          spec: avoiding([
            { topologyKey: 'host', namespaces: names(n), labelSelector: oneOf(names(n)) },
          ]),
        }),
      ],
      [
        'anti-affinity terms',
        (n) => ({ spec: avoiding(many(n, (name) => ({ topologyKey: name, labelSelector: {} }))) }),
      ],
      ['spreads', (n) => ({ spec: { topologySpreadConstraints: many(n, spread) } })],
      [
        'characters in a key',
        (n) => ({ spec: { topologySpreadConstraints: [spread('long'.repeat(2 * n))] } }),
      ],
      ['tolerations', (n) => ({ spec: { tolerations: many(n, (key) => ({ key })) } })],
      [
        'node selector terms',
        (n) => ({ spec: selecting(many(n, (name) => oneOf([name, 'b'], 'host'))) }),
      ],
      ['node selector keys', (n) => ({ spec: { nodeSelector: mapOf(n) } })],
      [
        'host ports',
        (n) => ({
          spec: { containers: [{ ports: many(n, (_, index) => ({ hostPort: index + 1 })) }] },
        }),
      ],
      [
        'claims',
        (n) => ({
          spec: {
            volumes: many(n, (name) => ({ name, persistentVolumeClaim: { claimName: name } })),
          },
        }),
      ],
      ['labels', (n) => ({ metadata: { labels: { app: 'large', ...mapOf(n) } } })],
      [
        'owners',
        (n) => ({
          metadata: {
            ownerReferences: many(n, (name) => ({
              apiVersion: 'v1',
              kind: 'Pod',
              name,
              uid: name,
            })),
          },
        }),
      ],
      [
        'sidecar requests and init containers',
        (n) => ({
          spec: {
            initContainers: [
              { restartPolicy: 'Always', resources: { requests: mapOf(n) } },
              ...many(n, () => ({})),
            ],
          },
        }),
      ],
    ],
  )('of %s', (_, make) => {
    it('is named as unread, and hides no other finding', () => {
      const whole = withPod(make(5000));
      const read = createPodReader({ keepsLocalVolumes: true });
      const expected = {
        hanging: ['a', 'b'],
        unchecked: [expect.stringContaining('too large to read (shop/large-0)')],
      };
      expect(
        [whole, whole.map((each) => read(each).value!)].map((pods) => check(pods, budgets)),
      ).toEqual([expected, expected]);
    });

    it('is read if they are merely long', () =>
      expect(check(withPod(make(20)), budgets).unchecked).toEqual([]));
  });

  it('is unread with 21 rules, however short', () => {
    const spec: object = { topologySpreadConstraints: many(21, spread) };
    expect(check(withPod({ spec }), budgets).unchecked).toHaveLength(1);
  });
});

it('a pod whose rules concern every other pod leaves time for the other nodes', () => {
  const spec: object = avoiding(
    many(20, () => ({ topologyKey: 'rack', labelSelector: {}, namespaceSelector: {} })),
  );
  const unrelatedPods = many(10_000, (name) =>
    replica('idle', 0, '', '0', { metadata: { name, namespace: 'idle' } }),
  );
  const pods = [...web, ...unrelatedPods, replica('shy', 0, 'a', '0', { spec })];
  expect(check(pods, [budgetOf('web')])).toEqual({
    hanging: ['b'],
    unchecked: [expect.stringContaining('room for the pods of a, whose')],
  });
});

it('a budget with a long selector is checked like any other', () => {
  const absent = many(20_000, (key) => ({ key, operator: 'DoesNotExist' }));
  const selector = {
    matchExpressions: [...absent, ...oneOf([...names(20_000), 'web']).matchExpressions],
  };
  const unrelatedPods = many(10_000, (_, index) => replica('idle', index, '', '0'));
  expect(check([...web, ...unrelatedPods], [budgetOf('web', selector)])).toEqual({
    hanging: ['a', 'b'],
    unchecked: [],
  });
});
