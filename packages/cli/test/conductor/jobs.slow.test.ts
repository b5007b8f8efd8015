import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { marks, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { interruptAt, type ShootCluster, startShootCluster } from './shoot-cluster.js';

const program = fileURLToPath(new URL('../../dist/bin.js', import.meta.url));
const closing = 'node/a tainted NoSchedule';
const ownTaint = { key: marks.closed, value: 'inplace-conductor-gpu', effect: 'NoSchedule' };
const dedicated = { key: 'dedicated', effect: 'NoSchedule' } as const;

let shoot: ShootCluster;
const putJob = (phase: string): void => {
  shoot.cluster.store.put(resources.pods, {
    metadata: {
      namespace: 'lab',
      name: 'training',
      annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' },
    },
    spec: { nodeName: 'a', restartPolicy: 'Never' },
    status: { phase },
  });
};
const taints = () => shoot.node('a').spec?.taints;

beforeEach(async () => {
  shoot = await startShootCluster(['a']);
  shoot.cluster.store.put(resources.nodes, { ...shoot.node('a'), spec: { taints: [dedicated] } });
  putJob('Running');
});
afterEach(() => shoot.stop());

/**
 * Sends the signal to the built program once it has closed the node. Resolves with its exit code.
 */
async function stopped(signal: NodeJS.Signals): Promise<unknown> {
  const child = spawn(process.execPath, [
    program,
    'roll',
    'gpu',
    '--yes',
    '--kubeconfig',
    shoot.kubeconfig,
  ]);
  child.stdout.on('data', (text: Buffer) => {
    if (text.includes(closing)) child.kill(signal);
  });
  const exit: readonly unknown[] = await once(child, 'exit');
  return exit[0];
}

it('closes the node, and cordons it once its job has ended', async () => {
  const stdout = { write: (line: string) => line.includes(closing) && putJob('Succeeded') };
  const atCordon: unknown[] = [];
  shoot.cluster.onWrite(() => {
    if (atCordon.length === 0 && shoot.node('a')?.spec?.unschedulable) atCordon.push(taints());
  });
  expect([(await shoot.run('roll gpu --yes', { stdout })).code, atCordon]).toEqual([
    0,
    [[dedicated, ownTaint]],
  ]);
});

it.each(['SIGINT', 'SIGTERM'] as const)('opens the node at %s', async (signal) => {
  expect([await stopped(signal), taints(), shoot.selections]).toEqual([130, [dedicated], []]);
  expect((await shoot.run('status gpu')).stdout).not.toContain('tainted NoSchedule by');
});

it('after a kill, status shows the closed node, and the next run opens it if it is not wanted', async () => {
  expect([await stopped('SIGKILL'), taints()]).toEqual([null, [dedicated, ownTaint]]);
  expect((await shoot.run('status gpu')).stdout).toContain(
    'tainted NoSchedule by inplace-conductor-gpu: a',
  );
  await shoot.run('hold a');
  expect(await shoot.run('roll gpu --yes')).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('node/a untainted'),
  });
  expect(taints()).toEqual([dedicated]);
});

it('opens a node that has left the pool', async () => {
  shoot.cluster.store.put(resources.nodes, {
    metadata: { name: 'gone' },
    spec: { taints: [ownTaint] },
  });
  putJob('Succeeded');
  expect([(await shoot.run('roll gpu --yes')).code, shoot.node('gone').spec?.taints]).toEqual([
    0,
    undefined,
  ]);
});

it('says so if it cannot open the node', async () => {
  const { signal, stdout } = interruptAt(closing);
  signal?.addEventListener('abort', () =>
    shoot.cluster.faults.add({ match: { verb: 'patch' }, effect: { type: 'error', code: 500 } }),
  );
  const { stderr } = await shoot.run('roll gpu --yes', { signal: signal!, stdout: stdout! });
  expect(stderr).toContain('nodes of pool gpu may still be tainted');
});

it('warns once and goes on if it may not close nodes', async () => {
  const match = { verb: 'patch', resource: 'nodes' } as const;
  shoot.cluster.faults.add({
    match,
    effect: { type: 'error', code: 403, message: 'the conductor may not change spec' },
    times: 1,
  });
  const stdout = { write: (line: string) => line.includes('is next') && putJob('Succeeded') };
  const { code, stderr } = await shoot.run('roll gpu --yes', { stdout });
  expect([code, shoot.selections, stderr.match(/may not taint node a/g)?.length]).toEqual([
    0,
    ['a'],
    1,
  ]);
});

it.each(['client', 'server'])('closes nothing with --dry-run=%s', async (mode) => {
  expect([(await shoot.run(`roll gpu --dry-run=${mode}`)).stdout, taints()]).toEqual([
    expect.stringContaining(closing),
    [dedicated],
  ]);
});
