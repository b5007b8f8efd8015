import { EventEmitter, once } from 'node:events';
import { marks, resources } from '@gardener-inplace/api';
import type { Fault } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { lines } from '../run-command.js';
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

it('updates one node after the other, with the expected end and the pods at risk', async () => {
  shoot.cluster.store.put(resources.pods, {
    metadata: {
      namespace: 'lab',
      name: 'notebook',
      annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' },
    },
    spec: { nodeName: 'b' },
  });
  expect(await shoot.run('roll gpu --yes')).toEqual({
    code: 0,
    stderr: expect.stringMatching(
      /^note: if pool gpu is automatic.*\nwarning: pod lab\/notebook on b .*\n$/,
    ),
    stdout: lines(
      '2026-11-30T12:00:00Z node/a cordoned',
      '2026-11-30T12:00:00Z pool gpu: 0 of 2 nodes up to date, 1 unavailable (maxUnavailable 1); expected end 2026-11-30T12:20:00Z (in 20m)',
      '2026-11-30T12:00:00Z node/a selected',
      '2026-11-30T12:00:00Z node/a updated in 0s',
      '2026-11-30T12:00:00Z node/b cordoned',
      '2026-11-30T12:00:00Z pool gpu: 1 of 2 nodes up to date, 1 unavailable (maxUnavailable 1); expected end 2026-11-30T12:10:00Z (in 10m)',
      '2026-11-30T12:00:00Z node/b selected',
      '2026-11-30T12:00:00Z node/b updated in 0s',
      '2026-11-30T12:00:00Z pool gpu: 2 of 2 nodes up to date, 0 unavailable (maxUnavailable 1)',
      'Done. Every node of pool gpu is up to date.',
    ),
  });
});

it.each([false, true])('calls no node up to date before one is marked (TTY: %s)', async (isTTY) => {
  for (const name of ['a', 'b']) shoot.finish(name);
  let stdout = '';
  const write = (text: string): void => {
    stdout += text;
  };
  const { code } = await shoot.run('roll gpu --yes', { stdout: { isTTY, write } });
  expect([code, stdout]).toEqual([
    0,
    expect.stringContaining('gpu: no node is marked for an update'),
  ]);
  expect(stdout).not.toMatch(/up to date|##/);
});

it('starts nothing after Ctrl-C, and the next call continues with the same soak', async () => {
  const interrupt = new AbortController();
  shoot.cluster.onWrite(() => shoot.selections.length > 0 && interrupt.abort());
  const first = await shoot.run('roll gpu --yes --soak 1h', { signal: interrupt.signal });
  expect(first).toMatchObject({
    code: 130,
    stderr: expect.stringContaining('1 update will still finish: a.'),
  });
  const second = await shoot.run('roll gpu --yes', interruptAt('lasts until 2026-11-30T13:00:00Z'));
  expect([second.stderr, shoot.selections]).toEqual([
    expect.stringContaining('{"soak":"1h"}'),
    ['a'],
  ]);
  const third = await shoot.run('roll gpu --yes', { now: () => new Date('2026-11-30T13:00:00Z') });
  expect([third.code, shoot.selections]).toEqual([0, ['a', 'b']]);
});

it.each(['--soak 2h', '--window 22:00-23:00'])(
  'keeps %s for the next call, although it was given while nothing happened',
  async (flags) => {
    await shoot.run('roll gpu --yes --soak 1h', interruptAt('lasts until'));
    await shoot.run(`roll gpu --yes ${flags}`, interruptAt('pool gpu:'));
    await shoot.run('roll gpu --yes', {
      ...interruptAt('pool gpu:'),
      now: () => new Date('2026-11-30T13:30:00Z'),
    });
    expect(shoot.selections).toEqual(['a']);
  },
);

it('stores its policy once, and then leaves that of another conductor alone', async () => {
  await shoot.run('roll gpu --yes --soak 1h', interruptAt('lasts until'));
  const [original = {}] = shoot.cluster.store.list(resources.leases);
  const interrupt = new AbortController();
  const verbs: string[] = [];
  shoot.cluster.onRequest(({ verb, resource }) => {
    if (resource !== 'leases') return;
    if (verbs.at(-1) === 'patch') shoot.cluster.store.put(resources.leases, original);
    if (verbs.push(verb) >= 8) interrupt.abort();
    // A changed mark starts another pass.
    shoot.put('b', { ...candidate, [marks.zone]: String(verbs.length) });
  });
  await shoot.run('roll gpu --yes --soak 2h', { signal: interrupt.signal });
  expect(verbs.filter((verb) => verb === 'patch')).toEqual(['patch']);
});

it('selects each node once when two run at the same time', async () => {
  const both = await Promise.all([shoot.run('roll gpu --yes'), shoot.run('roll gpu --yes')]);
  expect([...both.map(({ code }) => code), ...shoot.selections]).toEqual([0, 0, 'a', 'b']);
});

it('does not trust a cache that has missed a cordon', async () => {
  shoot.put('c', {});
  shoot.cluster.faults.add({
    match: { resource: 'nodes' },
    effect: { type: 'watch', end: 'silence' },
  });
  shoot.cluster.onRequest(({ verb, resource }) => {
    if (verb === 'watch' && resource === 'nodes') {
      shoot.cluster.store.put(resources.nodes, {
        ...shoot.node('c'),
        spec: { unschedulable: true },
      });
    }
  });
  await shoot.run('roll gpu --yes', interruptAt('pool gpu:'));
  expect(shoot.selections).toEqual([]);
});

it.each<[string, Fault['effect']]>([
  ['leases', { type: 'reset', afterWrite: true }],
  ['nodes', { type: 'reset', afterWrite: true }],
  ['nodes', { type: 'error', code: 503 }],
])('continues after a write to %s meets %j', async (resource, effect) => {
  shoot.cluster.faults.add({ match: { resource, verb: ['create', 'patch'] }, times: 1, effect });
  expect(await shoot.run('roll gpu --yes')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('; retrying'),
  });
  expect(shoot.selections).toEqual(['a', 'b']);
});

it('exits with 1 and names the node when a failure uses up the limit', async () => {
  shoot.onSelected = (name) =>
    shoot.put(
      name,
      { ...candidate, [marks.selected]: 'true', [marks.updateResult]: 'failed' },
      'UpdateFailed',
    );
  expect(await shoot.run('roll gpu --yes')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/failed on a .*NODES_FAILED.*retry/s),
  });
});

it('says once that a pool is stuck, goes on waiting, and ends when it is done', async () => {
  shoot.cluster.store.put(resources.nodes, { ...gpuNode('c', {}), spec: { unschedulable: true } });
  let now = Date.parse('2026-11-30T12:00:00Z');
  let stdout = '';
  const write = (line: string): void => {
    stdout += line;
    if (line.includes('needs manual action')) shoot.put('c', {});
    if (!line.includes('waiting:')) return;
    now += 2 * 3_600_000;
    shoot.put('b', { ...candidate, [marks.zone]: 'z' });
  };
  const { code } = await shoot.run('roll gpu --yes', {
    stdout: { write },
    now: () => new Date(now),
  });
  expect([code, stdout.match(/needs manual action/g)?.length, shoot.selections.length]).toEqual([
    0, 1, 2,
  ]);
});

it('leaves held nodes out of the question', async () => {
  await shoot.run('hold a');
  expect((await shoot.run('roll gpu')).stderr).toContain('drain and update 1 node of pool gpu');
});

it('exits with 3 when only held nodes are left, and reports a stray selection', async () => {
  shoot.put('c', { [marks.selected]: 'true' });
  await shoot.run('hold a --reason exam');
  const { code, stdout } = await shoot.run('roll gpu --yes');
  expect([code, shoot.selections]).toEqual([3, ['b']]);
  expect(stdout).toMatch(
    /node\/c unselected.*node\/a skipped: held.*exam.*Only held nodes are left: a\./s,
  );
});

it.each([
  ['--wait 1h', 0],
  ['--follow', 130],
])('with %s picks up a rollout that begins later', async (flag, expected) => {
  for (const name of ['a', 'b']) shoot.put(name, {});
  const interrupt = new AbortController();
  const write = (line: string): void => {
    if (line.includes('no node is marked')) shoot.put('b', candidate);
    if (line.includes('2 of 2')) interrupt.abort();
  };
  const { code } = await shoot.run(`roll gpu --yes ${flag}`, {
    stdout: { write },
    signal: interrupt.signal,
  });
  expect([code, shoot.selections]).toEqual([expected, ['b']]);
});

it('with --wait does not end because a node is held since an earlier rollout', async () => {
  await shoot.run('hold a');
  shoot.put('b', {});
  const write = (line: string): unknown =>
    line.includes('node/a skipped') && shoot.put('b', candidate);
  expect([
    (await shoot.run('roll gpu --yes --wait 1h', { stdout: { write } })).code,
    shoot.selections,
  ]).toEqual([3, ['b']]);
});

it.each([
  ['roll gpu --dry-run=client', 0, 'node/a selected (dry run)'],
  ['roll gpu --dry-run=server', 0, 'node/a selected (server dry run)'],
  ['roll gpu --dry-run=client --window 01:00-01:05', 1, 'WINDOW_TOO_SHORT'],
  ['roll gpu --yes --max-unavailable 0', 1, 'maxUnavailable is 0'],
  ['roll gpu --yes --max-unavailable 0%', 1, 'maxUnavailable is 0'],
  ['roll gpu', 1, 'drain and update 2 nodes of pool gpu, 1 at a time'],
  ['roll --yes', 1, 'exactly one pool'],
  ['roll cpu --yes', 1, 'available pools: gpu'],
  ['roll gpu,a=b --yes', 1, 'not a valid pool name'],
  ['roll gpu --yes --wait soon', 1, 'not a duration'],
  ['roll gpu --yes --probe-port http', 1, 'not a port'],
  ['roll gpu --yes --soak long', 1, 'POLICY_INVALID'],
])('%s writes nothing', async (line, expected, text) => {
  const before = shoot.cluster.save();
  const { code, stdout, stderr } = await shoot.run(line);
  expect([code, stdout + stderr]).toEqual([expected, expect.stringContaining(text)]);
  expect(shoot.cluster.save()).toBe(before);
});

it('stays alive but is not ready while the API server fails', async () => {
  const output = new EventEmitter();
  const interrupt = new AbortController();
  const stream = (name: string) => ({ write: (text: string) => output.emit(name, text) });
  shoot.onSelected = () => undefined;
  const serving = once(output, 'stderr');
  const selected = once(output, 'stdout');
  const running = shoot.run('roll gpu --yes --probe-port 0', {
    stdout: stream('stdout'),
    stderr: stream('stderr'),
    signal: interrupt.signal,
  });
  const port = /\d+/.exec(String(await serving))?.[0];
  const probe = () =>
    Promise.all(
      ['healthz', 'readyz', 'metrics'].map(
        async (path) => (await fetch(`http://127.0.0.1:${port}/${path}`)).status,
      ),
    );
  await selected;
  const before = await probe();
  shoot.cluster.faults.add({ match: { resource: 'leases' }, effect: { type: 'error', code: 500 } });
  shoot.finish('a');
  await once(output, 'stderr');
  const after = await probe();
  interrupt.abort();
  expect({ before, after, code: (await running).code }).toEqual({
    before: [200, 200, 200],
    after: [200, 503, 200],
    code: 130,
  });
});

it('select hands over a node that a conductor has only cordoned', async () => {
  const { metadata, ...node } = shoot.node('a');
  const annotations = {
    [marks.cordonOwner]: 'inplace-conductor-gpu',
    [marks.drain]: '{"since":"2026-01-01T00:00:00Z"}',
  };
  shoot.cluster.store.put(resources.nodes, {
    ...node,
    metadata: { ...metadata, annotations },
    spec: { unschedulable: true },
  });
  const { stdout } = await shoot.run('select a --yes');
  expect([stdout, shoot.selections]).toEqual(['node/a selected\n', ['a']]);
});
