// What the tutorial suggests under "Experiment".
import { until } from '@gardener-inplace-tests/cluster/until';
import { type InPlacePool, marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { annotationsOf, findCondition, isReady, nameOf } from '@gardener-inplace/api/helpers';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { installKernel } from '../src/hosts.js';
import { type Playground, startPlayground } from '../src/playground.js';

let playground: Playground;
let client: Awaited<ReturnType<typeof createKubeClient>>;
beforeEach(async () => {
  playground = await startPlayground({ inPlacePool: true, nodesOnly: false, noController: false });
  client = await createKubeClient({ kubeconfig: playground.kubeconfig, userAgent: 'test' });
});
afterEach(async () => {
  await client.close();
  await playground.stop();
});

const nodes = async () => (await client.list<Node>(resources.nodes)).items;
const pods = async () => (await client.list<Pod>(resources.pods)).items;
const pool = () => client.get<InPlacePool>(resources.inPlacePools, { name: 'reboot' });
const hosts = async (field: 'bootID' | 'kernelVersion') =>
  (await nodes()).map(({ status }) => status?.nodeInfo?.[field]);
const eventually = (what: string, holds: () => Promise<boolean>) =>
  until(what, holds, { seconds: 120, pauseMilliseconds: 200 });
const poolSays = (text: string) =>
  eventually(text, async () => JSON.stringify((await pool()).status?.conditions).includes(text));
const annotated = (key: string, value: string) =>
  ({ type: 'merge', body: { metadata: { annotations: { [key]: value } } } }) as const;
const request = (name: string) =>
  client.patch(resources.nodes, { name }, annotated(marks.updateRequest, 'pool=reboot'));

async function skip(duration: string): Promise<void> {
  await client.patch(
    resources.inPlacePools,
    { name: 'reboot' },
    annotated('playground/skip', duration),
  );
  await eventually(
    'the skip',
    async () => (await pool()).metadata?.annotations?.['playground/skip'] === undefined,
  );
}

async function isSettled(): Promise<boolean> {
  const isBusy = (node: Node): boolean =>
    node.spec?.unschedulable === true || marks.updateRequest in annotationsOf(node);
  return (
    !(await nodes()).some(isBusy) && findCondition(await pool(), 'Complete')?.status === 'True'
  );
}

test('a request reboots its node once, and no other', async () => {
  await request('metal-3');
  await eventually('the end of the request', isSettled);
  expect(await hosts('bootID')).toEqual(['boot-1', 'boot-1', 'boot-2', 'boot-1']);
});

test('a drain stays blocked by the budget until the application is scaled up', async () => {
  const web = { name: 'web', namespace: 'default' };
  await client.patch(resources.podDisruptionBudgets, web, {
    type: 'merge',
    body: { spec: { minAvailable: 4 } },
  });
  await request('metal-3');
  await poolSays('default/web');
  expect((await nodes()).filter(({ spec }) => spec?.unschedulable).map(nameOf)).toEqual([
    'metal-3',
  ]);
  expect(await hosts('bootID')).toEqual(['boot-1', 'boot-1', 'boot-1', 'boot-1']);

  await client.patch(resources.deployments, web, {
    type: 'merge',
    body: { spec: { replicas: 5 } },
  });
  await eventually('the end of the request', isSettled);
  expect(await hosts('bootID')).toEqual(['boot-1', 'boot-1', 'boot-2', 'boot-1']);
});

test('a kernel on which the application crashes stops at the canary, and a fixed one reaches all nodes', async () => {
  await installKernel(client, '6.12.2-crashing');
  await poolSays('is crash-looping');
  await skip('5m');
  await poolSays('CanaryUnhealthy');
  expect(await hosts('kernelVersion')).toEqual(['6.12.2-crashing', '6.12.1', '6.12.1', '6.12.1']);

  await installKernel(client, '6.12.3');
  await poolSays('has only just begun to run');
  await skip('1m');
  await eventually(
    'the fixed kernel',
    async () => (await isSettled()) && (await pods()).every(isReady),
  );
  expect(await hosts('kernelVersion')).toEqual(['6.12.3', '6.12.3', '6.12.3', '6.12.3']);
});
