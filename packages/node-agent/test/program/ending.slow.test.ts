import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { checksumOf, config, plainNode, secretOf } from '../../../node-update/test/fixture.js';
import { bundle, bundleProgram, exitOf, packageRoot, startMachine, until } from './machine.js';

const embedder = join(packageRoot, '.tsbuild/program/embedder.mjs');
beforeAll(() => {
  bundleProgram();
  bundle('test/program/embedder.ts', embedder);
});

let cleanUp: (() => Promise<void> | void)[] = [];
afterEach(async () => {
  for (const clean of cleanUp) await clean();
  cleanUp = [];
});

const ownUnit = { name: 'gardener-node-agent.service', content: '[Service]', enable: true };

async function clusterWith(units: Parameters<typeof config>[0]): Promise<TestCluster> {
  const cluster = await startTestCluster();
  cleanUp.push(() => cluster.stop());
  cluster.store.put(resources.nodes, plainNode);
  cluster.store.put(resources.secrets, secretOf(config(units)));
  return cluster;
}

describe('an agent that asks for its restart', () => {
  it('ends its process, and the next one starts the kubelet of the fresh node', async () => {
    const cluster = await clusterWith({ units: [ownUnit] });
    const machine = await startMachine(cluster.url);
    cleanUp.push(machine.stop);
    expect(await exitOf(machine.startAgent())).toBe(0);
    expect(machine.read('agent.log')).toContain('"end":"restart"');
    expect(machine.read('jobs.log')).not.toContain('restart -- kubelet.service');
    expect(machine.read('var/lib/gardener-inplace-node-agent/agent.lock')).toBeUndefined();

    const second = machine.startAgent();
    const applied = (): unknown =>
      (cluster.store.get(resources.nodes, { name: 'node-1' }) as Node).metadata?.annotations?.[
        marks.appliedChecksum
      ];
    await until(() => applied() === checksumOf(config({ units: [ownUnit] })));
    expect(machine.read('jobs.log')).toContain('restart -- kubelet.service');
    second.kill('SIGTERM');
    expect(await exitOf(second)).toBe(0);
  });
});

describe('a program that embeds the agent', () => {
  it.each([
    ['restart', [ownUnit], 'restart, aborted: false'],
    ['signal', [], 'stopped, aborted: true'],
    ['error', [], 'Error: the log is full, aborted: false'],
  ] as const)('has nothing left to wait for after its %s', async (wayOut, units, said) => {
    const cluster = await clusterWith({ units });
    const child = spawn(process.execPath, [embedder, cluster.url, wayOut], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    cleanUp.push(() => {
      child.kill('SIGKILL');
    });
    const exit = exitOf(child);
    expect(await text(child.stdout)).toBe(said);
    expect(await exit).toBe(0);
  });
});
