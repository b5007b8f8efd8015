import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { resources } from '@gardener-inplace/api';
import { controllerManifests } from '@gardener-inplace/controller';
import { readiness } from '@gardener-inplace/state-machine';
import type { Row } from '../row.js';
import { startLargeCluster } from './large-cluster.js';
import { createMemoryLimit } from './memory-limit.js';

export const controllerMemoryRow = 'peak memory of the controller';

const [nodes, pods, memoryMebibytes, maxUnavailable] = [1_000, 100_000, 256, 5];

/** The heap limits that the manifests set for a container of this size. */
function nodeOptions(): string {
  const manifests = controllerManifests({ image: 'controller:1', config: { namespace: 'shoot' }, memoryMebibytes });
  return /"NODE_OPTIONS","value":"([^"]*)"/.exec(JSON.stringify(manifests))![1]!;
}

/** Runs the real program through a first list, a wave of drains, 20,000 pod changes and two more lists. Reads /proc, so it needs Linux. */
export async function* controllerMemory(): AsyncGenerator<Row> {
  const cluster = await startLargeCluster(nodes, pods);
  const folder = mkdtempSync(join(tmpdir(), 'controller-memory-'));
  const [kubeconfig, config] = [join(folder, 'kubeconfig'), join(folder, 'config.json')];
  writeFileSync(kubeconfig, cluster.kubeconfig);
  writeFileSync(
    config,
    JSON.stringify({ namespace: 'shoot', kubeconfig, probePort: 0, leaderElection: false, logLevel: 'error', policy: { maxUnavailable } }),
  );
  const program = fileURLToPath(new URL('bin.js', import.meta.resolve('@gardener-inplace/controller')));
  const limit = memoryMebibytes * 2 ** 20;
  const cgroup = createMemoryLimit(limit);
  const [command, ...args] = [...(cgroup?.prefix ?? []), process.execPath, program, '--config', config];
  const child = spawn(command, args, {
    env: { NODE_OPTIONS: nodeOptions() },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const exited = once(child, 'exit');
  const peakAfter = async (step: string, isDone: () => boolean): Promise<Row> => {
    const deadline = Date.now() + 600_000;
    while (!isDone()) {
      const end = child.exitCode ?? child.signalCode;
      if (end !== null) throw new Error(`the controller ended with ${end} during ${step}`);
      if (Date.now() > deadline) throw new Error(`the controller did not finish ${step} in ten minutes`);
      await sleep(1000);
    }
    const bytes = Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1]) * 1024;
    return {
      name: controllerMemoryRow,
      input: `${pods} pods of 4.5 KB on ${nodes} nodes, after ${step}, ${cgroup ? 'in a cgroup of' : 'without a cgroup, against'} ${memoryMebibytes} MiB`,
      unit: 'MB',
      ours: Math.round(bytes / 1e6),
      floor: Math.round(limit / 1e6),
      ratio: Number((bytes / limit).toFixed(2)),
      goal: 1,
      met: bytes <= limit,
    };
  };
  const changePods = async (): Promise<void> => {
    for (let index = 0; index < pods; index += 5) await cluster.changePod(index);
  };
  try {
    yield await peakAfter('the first list', () => cluster.watches() > 0);
    yield await peakAfter(
      'a wave of drains',
      () => cluster.store.list(resources.nodes).filter((node) => readiness(node).ready).length === maxUnavailable,
    );
    await Promise.race([changePods(), exited]);
    const watches = cluster.watches();
    cluster.expire();
    yield await peakAfter('pod changes, a list that expires and a complete one', () => cluster.watches() > watches);
  } finally {
    child.kill('SIGKILL');
    await exited;
    cgroup?.remove();
    await cluster.stop();
    rmSync(folder, { recursive: true });
  }
}
