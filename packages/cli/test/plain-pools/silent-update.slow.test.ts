// A process of `runNodeRollout` that is killed during an update, as `status`, `explain` and `retry`
// see it. The programs are real processes, and time is real.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { resources } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { namespace } from '../landscape/pools.js';
import { refuse, startPlainCluster } from './plain-cluster.js';

const timeoutMilliseconds = 180_000;

/** Its `update` never ends, and ignores its signal. */
const program = `
  import { runNodeRollout } from '@gardener-inplace/controller';
  import { createKubeClient } from '@gardener-inplace/kube-runtime';
  const [url, namespace, updateTimeout] = process.argv.slice(1);
  await runNodeRollout({
    client: await createKubeClient({ server: { url }, userAgent: 'firmware' }),
    labels: { pool: 'metal' },
    lease: { namespace, name: 'metal' },
    target: 'v2',
    policy: { updateTimeout },
    update: () => new Promise(() => console.log('update')),
  });`;

let landscape: Landscape;
let processes: ChildProcess[];
let updates: number;

const phase = (): string => decodeNode(landscape.node('m1')).phase;
const run = (line: string, minutesLater = 0) =>
  landscape.inplaceWith(
    { now: () => new Date(Date.now() + minutesLater * 60_000) },
    ...line.split(' '),
  );

function start(updateTimeout = '45m'): ChildProcess {
  const child = spawn(
    process.execPath,
    ['--input-type=module', '-e', program, landscape.cluster.url, namespace, updateTimeout],
    { cwd: fileURLToPath(new URL('../..', import.meta.url)), stdio: ['ignore', 'pipe', 'ignore'] },
  );
  child.stdout.on('data', () => {
    updates += 1;
  });
  processes.push(child);
  return child;
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

async function until(condition: () => unknown): Promise<void> {
  while (!(await condition())) await sleep(250);
}

beforeEach(async () => {
  processes = [];
  updates = 0;
  landscape = await startPlainCluster([
    {
      kind: 'Node',
      metadata: { name: 'm1', labels: { pool: 'metal' } },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    },
  ]);
  refuse(landscape, 'inplacepools', 404);
});

afterEach(async () => {
  await Promise.all(processes.map(kill));
  await landscape.stop();
});

it(
  'is not taken over while it lives, and at once after it was killed and a user has confirmed that',
  async () => {
    const first = start();
    await until(() => updates === 1);
    start();
    expect((await run('status')).stdout).not.toContain('silent');
    // By this clock the heartbeat is old, but it goes on.
    expect((await run('retry m1 --yes', 10)).stderr).toContain('(NOT_FAILED)');

    await kill(first);
    await until(async () => (await run('status')).stdout.includes('UPDATE_SILENT'));
    expect((await run('status')).stdout).toMatch(
      /^metal: waiting\. The process that updates m1 is silent, so the update is repeated at 20/,
    );
    const { report } = JSON.parse((await run('explain m1 -o json')).stdout);
    expect(Math.ceil((Date.parse(report.blocker.until) - Date.now()) / 300_000) * 5).toBe(45);
    expect(report.detail).toMatch(/the process is gone, then run kubectl inplace retry m1/);

    expect((await run('retry m1')).stderr).toMatch(/updated m1 is gone.*\(NOT_CONFIRMED\)/);
    expect((await run('retry m1 --dry-run=server')).code).toBe(0);
    expect([updates, (await run('status')).stdout.includes('silent')]).toEqual([1, true]);

    expect(await run('retry m1 --yes')).toMatchObject({ code: 0, stdout: 'node/m1 retried\n' });
    await until(() => updates === 2);
    expect((await run('status')).stdout).not.toContain('silent');
  },
  timeoutMilliseconds,
);

it(
  'is reported without any replica, and a retry says that it waits for one',
  async () => {
    const first = start();
    await until(() => updates === 1);
    await kill(first);

    expect((await run('explain m1', 2)).stdout).toMatch(
      /silent, and no replica waits to take over\s+- start the program, and the update is repeated 45m0s later/,
    );
    const stopped = 'update of m1 has stopped, and is repeated when the program runs';
    const stdout = `node/m1 is marked for a retry, but the pool's program has not reacted; the ${stopped}\n`;
    expect(await run('retry m1 --yes')).toMatchObject({ code: 0, stdout });
    expect((await run('status')).stdout).toContain(`metal: waiting. The ${stopped}`);
    expect(await run('retry m1 --yes')).toMatchObject({ code: 0, stdout, stderr: '' });
    start();
    await until(() => updates === 2);
  },
  timeoutMilliseconds,
);

it(
  'keeps a node that has timed out from a retry for as long as its call runs',
  async () => {
    const first = start('1s');
    await until(() => updates === 1 && phase() === 'Failed');
    expect((await run('retry m1 --yes')).stderr).toContain('(UPDATE_RUNNING)');
    expect(phase()).toBe('Failed');

    await kill(first);
    start();
    expect((await run('retry m1 --yes')).stdout).toBe('node/m1 retried\n');
    await until(() => updates === 2);
  },
  timeoutMilliseconds,
);

it(
  'is not taken over if it comes back while the user is asked',
  async () => {
    const first = start();
    await until(() => updates === 1);
    first.kill('SIGSTOP');

    const notes = () =>
      JSON.stringify(
        landscape.cluster.store.get(resources.leases, { namespace, name: 'metal-updates' }),
      );
    async function* answer(): AsyncGenerator<string> {
      const before = notes();
      first.kill('SIGCONT');
      await until(() => notes() !== before);
      yield 'y\n';
    }
    const stdin = Object.assign(answer(), { isTTY: true });
    const { stderr } = await landscape.inplaceWith({ stdin }, 'retry', 'm1');
    expect([stderr.includes('(UPDATE_RUNNING)'), notes().includes('stopped')]).toEqual([
      true,
      false,
    ]);
  },
  timeoutMilliseconds,
);

it(
  'counts as running when it begins a drain that takes time',
  async () => {
    const first = start('1s');
    await until(() => updates === 1 && phase() === 'Failed');
    await kill(first);
    start();
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'db', controller: true },
    ];
    landscape.cluster.store.put(resources.pods, {
      metadata: { name: 'db-0', namespace: 'default', ownerReferences },
      spec: { nodeName: 'm1' },
      status: { phase: 'Running' },
    });
    expect((await run('retry m1 --yes')).stdout).toBe('node/m1 retried\n');
    expect(phase()).toBe('Draining');
  },
  timeoutMilliseconds,
);
