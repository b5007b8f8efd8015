import { resources } from '@gardener-inplace/api';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  createInformer,
  createKubeClient,
  createLeaderElector,
  createWorkQueue,
  keyOf,
  listAll,
} from '../src/index.js';

const { nodes } = resources;
const node = { metadata: { name: 'a' } };

let cluster: TestCluster;
let client: Awaited<ReturnType<typeof createKubeClient>>;
beforeAll(async () => {
  cluster = await startTestCluster();
  cluster.store.put(nodes, node);
  client = await createKubeClient({ kubeconfig: cluster.kubeconfig(), userAgent: 'test/1.0.0' });
});
afterAll(async () => {
  await client.close();
  await cluster.stop();
});

it.each<[wrong: string, right: string, (key: string) => unknown]>([
  ['labelselector', 'labelSelector', (key) => client.list(nodes, { [key]: 'a=b' })],
  ['labelSelectors', 'labelSelector', (key) => listAll(client, nodes, { [key]: 'a=b' })],
  ['feildSelector', 'fieldSelector', (key) => createInformer(client, nodes, { [key]: 'a=b' })],
  ['dryrun', 'dryRun', (key) => client.delete(nodes, { name: 'a' }, { [key]: true })],
  [
    'dry_run',
    'dryRun',
    (key) => client.patch(nodes, { name: 'a' }, { type: 'merge', body: {} }, { [key]: true }),
  ],
  ['persecnd', 'perSecond', (key) => createWorkQueue({ [key]: 1 })],
  [
    'identify',
    'identity',
    (key) => createLeaderElector({ client, namespace: 'a', name: 'a', [key]: 'a' }),
  ],
])('refuses the option %s, and accepts %s', async (wrong, right, call) => {
  const attempt = async (key: string) => call(key);
  await expect(attempt(wrong)).rejects.toThrow(
    `unknown option "${wrong}": did you mean "${right}"?`,
  );
  await attempt(right);
});

it("accepts a caller's own settings among the options", () => {
  expect(() => createWorkQueue({ region: 'eu' } as never)).not.toThrow();
});

it('has no key for a watch event', () => {
  expect(keyOf(node)).toBe('a');
  expect(() => keyOf({ type: 'ADDED', object: node } as never)).toThrow(TypeError);
});
