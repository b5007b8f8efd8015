import { type InPlacePoolSpec, marks, type Node } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import {
  failedNode,
  plainNode,
  plainPool,
  startPlainCluster,
} from '../plain-pools/plain-cluster.js';

const names = ['hand-1', 'hand-2', 'hand-3', 'hand-4'];
const etcdRole = { 'node-role.kubernetes.io/etcd': 'true' };
const consent = { [marks.acceptEtcdOutage]: 'true' };

let landscape: Landscape;
const run = (line: string) => landscape.inplace(...line.split(' '));
const listSelected = () =>
  names.filter((name) => landscape.node(name).metadata?.labels?.[marks.selected] !== undefined);

afterEach(() => landscape.stop());

describe('a manual InPlacePool', () => {
  async function start(policy: InPlacePoolSpec['policy'] = {}, etcdMembers = 0): Promise<void> {
    const pool = plainPool('hand', { orchestrationType: 'Manual', policy });
    const nodes = names.map((name, index) =>
      plainNode(name, pool, 'outdated', index < etcdMembers ? etcdRole : {}),
    );
    landscape = await startPlainCluster([pool, ...nodes]);
  }

  it.each([
    [{}, 1, 'maxUnavailable is 1, and these nodes are being updated: hand-1'],
    [{ maxUnavailable: '50%' }, 2, 'maxUnavailable is 2, and these'],
    [{ maxUnavailable: 0 }, 0, 'maxUnavailable is 0'],
    [{ maxUnavailable: 1, manualMaximumParallel: 3 }, 3, 'manualMaximumParallel is 3, and these'],
  ])('with the policy %j has the limit %i in every command', async (policy, limit, reason) => {
    await start(policy);
    expect((await run('select --all --yes')).code).toBe(0);
    expect((await run('explain hand')).stdout).toContain(`limit: ${limit};`);
    expect((await run('explain hand-4')).stdout).toContain(reason);

    const { pools } = JSON.parse((await run('simulate hand -o json')).stdout);
    const { waves, ...forecast } = pools[0].rollout;
    expect([forecast.limit, waves[0]?.nodes.length ?? 0]).toEqual([limit, limit]);
  });

  it('names a failed node that keeps the only turn, and advises a retry', async () => {
    const pool = plainPool('hand', { orchestrationType: 'Manual' });
    const nodes = [failedNode('hand-1', pool), plainNode('hand-2', pool, 'outdated')];
    landscape = await startPlainCluster([pool, ...nodes]);
    await run('select hand-2 --yes');

    const { stdout } = await run('explain hand-2');
    expect(stdout).toContain('hand-1 counts against it because its update failed');
    expect(stdout).toContain('kubectl inplace retry hand-1');
  });

  it('lets one of two etcd members be selected, and says that it waits', async () => {
    await start({}, 2);
    const { code, stderr } = await run('select hand-1 --yes');
    expect(code).toBe(0);
    expect(stderr).toContain('note: node/hand-1: hand-1 and hand-2 are the only etcd members');
    expect((await run('explain hand-1')).stdout).toContain('TWO_ETCD_MEMBERS');
  });

  it.each([1, 3])(
    'lets all of %i etcd members be selected, and notes only the wait for pods',
    async (members) => {
      await start({}, members);
      expect(await run('select --all --yes')).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(/^note: .* may start much later, .*safe-to-evict=true\n$/),
      });
    },
  );
});

describe("a Shoot's pool that Gardener may drain", () => {
  async function start(etcdMembers: number, annotations = {}): Promise<void> {
    const pool = poolFixture('hand', 'Manual', names.length);
    const asMember = ({ metadata, ...node }: Node): Node => ({
      ...node,
      metadata: { ...metadata, labels: { ...metadata?.labels, ...etcdRole }, annotations },
    });
    const nodes = pool.nodes.map((node, index) => (index < etcdMembers ? asMember(node) : node));
    landscape = await startLandscape([{ ...pool, nodes }]);
  }

  it.each([
    { members: 2, nodes: 'hand-4 hand-1', code: 'TWO_ETCD_MEMBERS' },
    { members: 3, nodes: 'hand-1 hand-2', code: 'CONTROL_PLANE' },
  ])('refuses $nodes with $members etcd members', async ({ members, nodes, code }) => {
    await start(members);
    expect((await run(`select ${nodes} --yes`)).stderr).toContain(`(${code})`);
    expect(listSelected()).toEqual([]);
  });

  it('refuses an etcd member while another one is selected', async () => {
    await start(3);
    await run('select hand-1 --yes');
    expect((await run('select hand-2 --yes')).stderr).toContain('(CONTROL_PLANE)');
  });

  it.each([
    { members: 1, annotations: {} },
    { members: 2, annotations: consent },
    { members: 3, annotations: {} },
  ])('selects a worker and one of $members etcd members', async ({ members, annotations }) => {
    await start(members, annotations);
    await run('select hand-4 hand-1 --yes');
    expect(listSelected()).toEqual(['hand-1', 'hand-4']);
  });
});
