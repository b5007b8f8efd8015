import { marks, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { interruptAt, type ShootCluster, startShootCluster } from './shoot-cluster.js';

let shoot: ShootCluster;
beforeEach(async () => {
  shoot = await startShootCluster(['a', 'b']);
});
afterEach(() => shoot.stop());

const requestOf = (name: string): string | undefined =>
  shoot.node(name)?.metadata?.annotations?.[marks.stagingRequest];
const requestBy = (owner: string) => ({
  [marks.stagingRequest]: JSON.stringify({ owner, checksum: 'new', since: '2026-11-30T12:00:00Z' }),
});

function report(name: string, state: string, detail?: string, more: object = {}): void {
  const node = shoot.node(name);
  const annotations = {
    [marks.staging]: JSON.stringify({ state, checksum: 'new', detail }),
    ...more,
  };
  shoot.cluster.store.put(resources.nodes, {
    ...node,
    metadata: { ...node?.metadata, annotations },
  });
}

it('roll asks each node to stage, and selects it once it has', async () => {
  const asked: string[] = [];
  for (const name of ['a', 'b']) report(name, 'waiting');
  shoot.cluster.onWrite(({ name, resource }) => {
    if (resource.plural !== 'nodes' || requestOf(name) === undefined) return;
    asked.push(`${name} after ${shoot.selections.length} selections`);
    report(name, 'staged');
  });
  expect((await shoot.run('roll gpu --yes')).code).toBe(0);
  expect([asked, shoot.selections]).toEqual([
    ['a after 0 selections', 'b after 1 selections'],
    ['a', 'b'],
  ]);
});

it("roll takes back its request when it is interrupted, and leaves another owner's", async () => {
  report('a', 'waiting');
  report('b', 'waiting', undefined, requestBy('other'));
  const requests: boolean[] = [];
  shoot.cluster.onWrite(({ name }) => name === 'a' && requests.push(requestOf('a') !== undefined));
  expect((await shoot.run('roll gpu --yes', interruptAt('pool gpu:'))).code).toBe(130);
  expect([requests, requestOf('b'), shoot.selections]).toEqual([
    [true, false],
    expect.stringContaining('other'),
    [],
  ]);
});

it('roll warns once and goes on if it may not ask nodes to stage, but leaves a node whose staging has failed', async () => {
  report('a', 'failed', 'kubelet:2: not found');
  report('b', 'waiting');
  const effect = {
    type: 'error',
    code: 403,
    message: 'the conductor may change only some annotations',
  } as const;
  shoot.cluster.faults.add({ match: { verb: 'patch', resource: 'nodes' }, effect, times: 1 });
  const interrupt = new AbortController();
  shoot.onSelected = () => interrupt.abort();
  shoot.cluster.onWrite(() => requestOf('b') !== undefined && interrupt.abort());
  const { stderr } = await shoot.run('roll gpu --yes', { signal: interrupt.signal });
  expect([
    shoot.selections,
    stderr.match(/may not ask node b to stage.*apply the manifests again/g)?.length,
  ]).toEqual([['b'], 1]);
});

it.each([
  ['status', 'staging in pool gpu: 1 failed, 1 staging; requested by gardener-inplace on b'],
  ['explain gpu', 'staging: 1 failed, 1 staging; requested by gardener-inplace on b'],
  ['explain a', 'STAGING_FAILED: staging failed: kubelet:2: not found'],
  [
    'explain b',
    'staging: staging: fetching kubelet:2; requested by gardener-inplace at 2026-11-30T12:00:00Z',
  ],
])('%s shows how far the nodes are staged', async (line, text) => {
  report('a', 'failed', 'kubelet:2: not found');
  report('b', 'staging', 'fetching kubelet:2', requestBy('gardener-inplace'));
  expect((await shoot.run(line)).stdout).toContain(text);
});
