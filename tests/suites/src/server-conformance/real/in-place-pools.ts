import { isDeepStrictEqual } from 'node:util';
import { type InPlacePool, resources } from '@gardener-inplace/api';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { type Check, demand, withNamespace } from './check.js';

const minimal = { nodeSelector: {}, upToDate: ['true'], reboot: 'Always' };
const url = 'http://prometheus:9090';

const complete = {
  nodeSelector: {
    matchLabels: { 'example.com/role': '' },
    matchExpressions: [{ key: 'zone', operator: 'In', values: ['a'] }],
  },
  target: 'v1.34.3',
  kubernetesVersion: 'v1.34.3+k3s1',
  upToDate: ['sh', '-c', 'test -e "$1"\n', ''],
  prepare: ['download'],
  apply: ['upgrade'],
  interval: '12h',
  after: ['control-plane'],
  policy: {
    maxUnavailable: '25%',
    maxUnavailablePer: { 'example.com/rack': 1 },
    canary: 1,
    soak: '2d',
    pauseBetweenWaves: 0,
    window: ['Mon-Fri 22:00-04:00', { days: ['Sat'], start: '08:00', end: '18:00' }],
    excludedDays: '2026-12-24',
    drainDespiteImpossibleBudgets: true,
    checks: [
      { name: 'alerts', url, query: 'ALERTS{\nseverity="critical"}', secret: 'inplace/token' },
    ],
    hooks: [
      {
        name: 'chat',
        url,
        notification: true,
        headers: { 'X-Scope-OrgID': 'a' },
        body: { cards: [{ text: '$(TEXT)', wrap: true }] },
      },
    ],
  },
};

const expression = (requirement: object): object => ({
  nodeSelector: { matchExpressions: [{ key: 'a', ...requirement }] },
});

/** What the refusal says, and the change to a minimal spec. */
const malformed: readonly (readonly [refusal: string, spec: object, name?: string])[] = [
  ['spec.nodeSelector: Required', { nodeSelector: undefined }],
  ['spec.upToDate: Required', { upToDate: null }],
  ['metadata.name: Too long', {}, 'a'.repeat(64)],
  ['spec.upToDate', { upToDate: [] }],
  ['spec.upToDate', { upToDate: 'true' }],
  ['must start with a program', { prepare: [''] }],
  ['spec.apply: Too many', { apply: Array.from({ length: 101 }, () => 'a') }],
  ['spec.target', { target: 'a\0b' }],
  ['spec.reboot: Unsupported', { reboot: 'Sometimes' }],
  ['apply is required', { reboot: 'Never' }],
  ['apply is required', { reboot: undefined }],
  ['must be from 10s to 12h', { interval: '9s' }],
  ['must be from 10s to 12h', { interval: '12h1s' }],
  ['spec.interval', { interval: '1d' }],
  ['spec.kubernetesVersion', { kubernetesVersion: '1.34' }],
  ['must not name the pool itself', { after: ['malformed'] }],
  ['the keys are matchLabels and matchExpressions', { nodeSelector: { role: 'worker' } }],
  ['operator: Unsupported', expression({ operator: 'Gt', values: ['1'] })],
  ['In and NotIn need values', expression({ operator: 'NotIn', values: [] })],
  ['In and NotIn need values', expression({ operator: 'Exists', values: ['a'] })],
  ['matchExpressions[0].key', expression({ key: 'a b', operator: 'Exists' })],
  ['has an unknown key', { policy: { canary: 1, soack: '1h' } }],
  ['spec.policy.canary', { policy: { canary: '1' } }],
  ['spec.policy.maxUnavailable', { policy: { maxUnavailable: 'half' } }],
  ['spec.policy.maxUnavailablePer', { policy: { maxUnavailablePer: { rack: 'one' } } }],
  ['needs a unit', { policy: { soak: 600 } }],
  ['spec.policy.order: Unsupported', { policy: { order: 'random' } }],
  ['spec.policy.window', { policy: { window: 22 } }],
  [
    'spec.policy.drainDespiteImpossibleBudgets',
    { policy: { drainDespiteImpossibleBudgets: 'yes' } },
  ],
  ['has an unknown key', { policy: { checks: [{ name: 'a', url, querry: 'up' }] } }],
  [
    'a pool runs nothing in the controller',
    { policy: { checks: [{ name: 'a', command: ['true'] }] } },
  ],
  [
    'a pool runs nothing in the controller',
    { policy: { hooks: [{ name: 'a', url, secretDirectory: '/var/run' }] } },
  ],
];

/** Without strict field validation, as Helm and most libraries write. */
const create = (client: KubeClient, name: string, spec: object): Promise<InPlacePool> =>
  client.create<InPlacePool>(resources.inPlacePools, { metadata: { name }, spec } as InPlacePool, {
    fieldValidation: 'Ignore',
  });

const refuses: Check = {
  title: 'the definition of InPlacePool refuses a malformed pool without a webhook',
  run: (plane) =>
    withNamespace(plane, 'malformed-pools', async (client) => {
      const wrong: string[] = [];
      for (const [refusal, spec, name = 'malformed'] of malformed) {
        const answer: unknown = await create(client, name, { ...minimal, ...spec }).catch(
          (error: unknown) => error,
        );
        if (!(answer instanceof Error)) await client.delete(resources.inPlacePools, { name });
        if (!isKubeError(answer, 'Invalid') || !answer.message.includes(refusal)) {
          wrong.push(`${JSON.stringify(spec)}: ${String(answer)}`);
        }
      }
      demand(wrong.length === 0, `not refused as expected:\n${wrong.join('\n')}`);
    }),
};

const stores: Check = {
  title: 'the definition of InPlacePool keeps a whole pool, and a status with a record of 256 kB',
  run: (plane) =>
    withNamespace(plane, 'whole-pools', async (client) => {
      const { spec, status: unseen } = await create(client, 'whole', complete);
      demand(
        isDeepStrictEqual(unseen, { observedGeneration: -1 }),
        `a new pool has the status ${JSON.stringify(unseen)}`,
      );
      demand(isDeepStrictEqual(spec, complete), `stored as ${JSON.stringify(spec)}`);
      const emptied = await create(client, 'a'.repeat(63), {
        ...minimal,
        after: null,
        policy: { soak: null },
      });
      demand(
        isDeepStrictEqual(emptied.spec, { ...minimal, policy: {} }),
        `a null was kept: ${JSON.stringify(emptied.spec)}`,
      );
      const conditions = [
        {
          type: 'Complete',
          status: 'True',
          reason: 'UpToDate',
          message: '',
          lastTransitionTime: '2026-01-02T03:04:05Z',
        },
      ];
      const status = {
        observedGeneration: 1,
        nodes: 3,
        conditions,
        record: 'x'.repeat(256 * 1024),
      };
      const patch = { type: 'merge', body: { status } } as const;
      const stored = await client.patch<InPlacePool>(
        resources.inPlacePools,
        { name: 'whole' },
        patch,
        { subresource: 'status' },
      );
      demand(
        isDeepStrictEqual(stored.status, status) && stored.metadata?.generation === 1,
        'the status was not stored as written',
      );
    }),
};

export const inPlacePools: readonly Check[] = [refuses, stores];
