import { setTimeout } from 'node:timers/promises';
import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { startLandscape } from '../landscape/landscape.js';
import { namespace, poolFixture } from '../landscape/pools.js';
import { type Given, runCommand } from '../run-command.js';
import {
  candidate,
  gpuNode,
  interruptAt,
  type ShootCluster,
  startShootCluster,
} from './shoot-cluster.js';

let shoot: ShootCluster;
beforeEach(async () => {
  shoot = await startShootCluster(['a', 'b']);
});
afterEach(() => shoot.stop());

const at = (time: string): Given => ({ now: () => new Date(`2026-11-30T${time}:00Z`) });
const withGpus = (node: Node, amount: string): Node => ({
  ...node,
  status: { ...node.status, allocatable: { 'nvidia.com/gpu': amount } },
});
const record = 'inplace.gardener.cloud/conductor-record';

function putPod(kind: string, nodeName: string, status: Pod['status']): void {
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind, name: 'app', uid: 'app', controller: true },
  ];
  shoot.cluster.store.put(resources.pods, {
    metadata: { namespace: 'lab', name: 'app-1', ownerReferences },
    spec: { nodeName },
    status,
  });
}
const running = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] } as const;

describe('roll', () => {
  it('stops at a node that has lost its GPUs, and goes on once that is accepted', async () => {
    shoot.cluster.store.put(resources.nodes, withGpus(gpuNode('a', candidate), '8'));
    await shoot.run(
      'roll gpu --yes',
      interruptAt('waiting: a is back from its update, and still starting'),
    );
    expect(await shoot.run('roll gpu --yes', at('12:30'))).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(
        /a is degraded .* nvidia.com\/gpu fell from 8 to 0 \(NODE_WORSE\)/,
      ),
    });
    expect((await shoot.run('set-aside a --because accepted')).stdout).toBe(
      'node/a set aside as accepted\n',
    );
    expect([(await shoot.run('roll gpu --yes', at('12:31'))).code, shoot.selections]).toEqual([
      0,
      ['a', 'b'],
    ]);
    expect((await shoot.run('status')).stdout).toMatch(
      /^SET_ASIDE: a\n +set aside, accepted as it is/m,
    );
  });

  it('does not pass a soak on pods from a silent watch', async () => {
    putPod('DaemonSet', 'a', running);
    await shoot.run('roll gpu --yes --soak 1h', interruptAt('lasts until'));
    shoot.cluster.faults.add({
      match: { verb: 'watch', resource: 'pods' },
      effect: { type: 'hang' },
    });
    const stop = shoot.cluster.onRequest(({ verb, resource }) => {
      if (verb !== 'watch' || resource !== 'pods') return;
      stop();
      putPod('DaemonSet', 'a', {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: 'False' }],
      });
    });
    const interrupt = new AbortController();
    const write = (line: string): unknown => /lab\/app-1|selected/.test(line) && interrupt.abort();
    // The soak ends only once the watch has been asked for, and with that the pod has changed.
    const isCrashing = (): boolean =>
      JSON.stringify(shoot.cluster.store.list(resources.pods)).includes('False');
    await shoot.run('roll gpu --yes', {
      signal: interrupt.signal,
      stdout: { write },
      now: () => at(isCrashing() ? '13:00' : '12:30').now!(),
    });
    expect(shoot.selections).toEqual(['a']);
  });

  it('goes on once a broken watch is open again, although it stays silent', async () => {
    const { cluster } = shoot;
    shoot.onSelected = () => undefined;
    const rolling = shoot.run('roll gpu --yes');
    // Nodes, pods, budgets and volumes.
    while (shoot.selections.length === 0 || cluster.watches.count < 5) await setTimeout(10);
    let attempts = 0;
    shoot.onSelected = shoot.finish;
    cluster.faults.add({
      match: { verb: 'watch', resource: 'pods' },
      effect: { type: 'error', code: 503 },
      times: 2,
    });
    cluster.onRequest(({ verb, resource }) => {
      if (verb !== 'watch' || resource !== 'pods') return;
      attempts += 1;
      if (attempts === 3) shoot.finish('a');
    });
    cluster.watches.drop('close', 'pods');
    expect([(await rolling).code, shoot.selections, attempts]).toEqual([0, ['a', 'b'], 3]);
  });

  it('counts a soaking canary as lost if it disappeared while no conductor ran', async () => {
    await shoot.run('roll gpu --yes --soak 1h', interruptAt('lasts until'));
    shoot.cluster.store.remove(resources.nodes, { name: 'a' });
    await shoot.run('roll gpu --yes', interruptAt('pool gpu:'));
    expect([(await shoot.run('roll gpu --yes', at('14:00'))).code, shoot.selections]).toEqual([
      1,
      ['a'],
    ]);
    expect(await shoot.run('simulate gpu')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('set-aside a --because gone'),
    });
  });

  it('is not done on a Lease that has changed since it was read', async () => {
    await shoot.run('roll gpu --yes --soak 1h', interruptAt('lasts until'));
    const [lease = {}] = shoot.cluster.store.list(resources.leases);
    shoot.cluster.store.remove(resources.leases, {
      namespace: 'kube-system',
      name: 'inplace-conductor-gpu',
    });
    shoot.put('b', {}, 'UpdateSuccessful');
    let lists = 0;
    let last = 0;
    shoot.cluster.onRequest(({ verb, resource }) => {
      if (verb !== 'list' || resource !== 'nodes') return;
      lists += 1;
      if (lists === last) shoot.cluster.store.put(resources.leases, lease);
    });
    // The first run counts the lists of nodes up to the final one.
    await shoot.run('roll gpu --yes');
    last = 2 * lists;
    expect((await shoot.run('roll gpu --yes --soak 1h', interruptAt('lasts until'))).code).toBe(
      130,
    );
  });

  it.each([
    [1, 'ReplicaSet lab/app has 0 of 1 pods; ', ['a']],
    [0, 'Every node of pool gpu', ['a', 'b']],
  ])(
    'reads a workload that wants %i replicas when its pod does not come back',
    async (replicas, line, selections) => {
      putPod('ReplicaSet', 'a', running);
      shoot.cluster.store.put(resources.replicaSets, {
        metadata: { namespace: 'lab', name: 'app', uid: 'app' },
        spec: { replicas },
      });
      shoot.onSelected = (name) => {
        if (name === 'a') {
          shoot.cluster.store.remove(resources.pods, { namespace: 'lab', name: 'app-1' });
        }
        shoot.finish(name);
      };
      await shoot.run('roll gpu --yes --wait-for-pods', interruptAt(line));
      expect(shoot.selections).toEqual(selections);
    },
  );

  it('stops at a stored policy that it cannot read, until the policy is replaced', async () => {
    await shoot.run('roll gpu --yes --soak 1h', interruptAt('lasts until'));
    const [lease] = shoot.cluster.store.list(resources.leases);
    const newer = JSON.stringify({
      ...(JSON.parse(lease?.metadata.annotations?.[record] ?? '') as object),
      morePolicy: { later: [] },
    });
    shoot.cluster.store.put(resources.leases, {
      ...lease,
      metadata: { ...lease?.metadata, annotations: { [record]: newer } },
    });
    expect(await shoot.run('roll gpu --yes --max-unavailable 2')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('cannot be read: later is not a known key'),
    });
    expect((await shoot.run('status')).stdout).toContain('the running rollout cannot be read');
    expect([
      (await shoot.run('roll gpu --yes --policy -', { stdin: '{}' })).code,
      shoot.selections,
    ]).toEqual([0, ['a', 'b']]);
  });
});

describe('set-aside', () => {
  it('frees the slot of the only node of a pool, which no longer exists', async () => {
    shoot.cluster.store.remove(resources.nodes, { name: 'b' });
    shoot.onSelected = (name) => shoot.cluster.store.remove(resources.nodes, { name });
    await shoot.run('roll gpu --yes', interruptAt('disappeared during its update'));
    expect((await shoot.run('roll gpu --yes', at('15:00'))).stderr).toContain('NODE_LOST');
    expect((await shoot.run('set-aside a --because gone')).stderr).toContain('--pool');
    expect((await shoot.run('set-aside a --because gone --pool gpu')).code).toBe(0);
    shoot.put('c', {}, 'UpdateSuccessful');
    expect((await shoot.run('roll gpu --yes', at('15:00'))).code).toBe(0);
    expect((await shoot.run('status')).stdout).toContain(
      'set aside: a, gone for good since 2026-11-30T12:00:00Z',
    );
  });

  it('leaves a node in repair out, as a hold does, until that is undone', async () => {
    await shoot.run('set-aside a --because repair --dry-run=server');
    expect(shoot.cluster.store.list(resources.leases)).toEqual([]);
    const codes = [];
    for (const line of ['--because repair', '--because repair']) {
      codes.push((await shoot.run(`set-aside a ${line} --exit-code`)).code);
    }
    expect([codes, (await shoot.run('roll gpu --yes')).code, shoot.selections]).toEqual([
      [0, 3],
      3,
      ['b'],
    ]);
    await shoot.run('set-aside a --undo');
    expect([(await shoot.run('roll gpu --yes')).code, shoot.selections]).toEqual([0, ['b', 'a']]);
  });

  it('does not take a Lease that it may not read for a missing one', async () => {
    expect((await shoot.run('set-aside a --because repair')).stderr).toContain(
      'only kubectl inplace roll will see this',
    );
    shoot.cluster.faults.add({
      match: { resource: 'leases' },
      effect: { type: 'error', code: 403 },
    });
    expect(await shoot.run('set-aside a --undo')).toMatchObject({ code: 1, stdout: '' });
    expect((await shoot.run('status')).stderr).toContain('you may not read the Lease of roll');
  });

  it('writes to the MachineDeployment of an automatic pool, also after a conflict', async () => {
    const seed = await startLandscape([poolFixture('workers', 'Auto', 2)]);
    seed.cluster.faults.add({ match: { verb: 'patch' }, effect: { type: 'conflict' }, times: 1 });
    await seed.inplace('set-aside', 'workers-1', '--because', 'repair', '--reason', 'fan');
    const deployment = seed.cluster.store.get(resources.machineDeployments, {
      namespace,
      name: 'workers-z1',
    });
    const { stdout } = await seed.inplace('explain', 'workers-1');
    await seed.stop();
    expect(Object.keys(deployment?.metadata.annotations ?? {})).toEqual([
      'inplace.gardener.cloud/set-aside',
    ]);
    expect(stdout).toContain(
      'SET_ASIDE: set aside, waiting for repair since 2026-11-30T12:00:00Z (fan)',
    );
  });

  it.each([
    ['a', '--because is required'],
    ['a --because broken', '"broken" is not a valid value'],
    ['a --undo --because gone', 'cannot be combined'],
    [`a --because gone --reason ${'x'.repeat(201)}`, '201 characters'],
    ['a --because accepted', 'NOT_IN_SERVICE'],
    ['stranger --because gone', 'NODE_UNKNOWN'],
  ])('refuses %s', async (words, text) => {
    const { code, stderr } = await shoot.run(`set-aside ${words}`);
    expect([code === 0, stderr, shoot.cluster.store.list(resources.leases)]).toEqual([
      false,
      expect.stringContaining(text),
      [],
    ]);
    expect(shoot.node('a').metadata?.labels).toHaveProperty([marks.candidate]);
  });
});

it.each([
  ['{}', false],
  ['waitForPods: true', true],
])("the conductor's manifests for %s grant access to workloads: %s", async (stdin, isGranted) => {
  const words =
    'manifests conductor --pools gpu -n tools --image example.com/inplace:1 --policy -'.split(' ');
  expect((await runCommand(words, { stdin })).stdout.includes('statefulsets')).toBe(isGranted);
});
