import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { resources } from '@gardener-inplace/api';
import { controllerManifests } from '@gardener-inplace/controller';
import { readiness } from '@gardener-inplace/node-state/agent';
import type { Ceiling } from '../row.js';
import { startLargeCluster } from './large-cluster.js';
import { startLimitedProgram } from './limited-program.js';

export const controllerMemoryRow = 'peak memory of the controller';

const nodes = 1_000;
const pods = 100_000;
const memoryMebibytes = 256;
const maxUnavailable = 5;

/** The heap limits that the manifests of every program set for a container of this size. */
export function nodeOptions(mebibytes: number): string {
  const manifests = controllerManifests({
    image: 'controller:1',
    config: { namespace: 'shoot' },
    memoryMebibytes: mebibytes,
  });
  return /"NODE_OPTIONS","value":"([^"]*)"/.exec(JSON.stringify(manifests))![1]!;
}

/**
 * Runs the real program through a first list, a wave of drains, 20,000 pod changes and two more
 * lists. Reads /proc, so it needs Linux.
 */
export async function* controllerMemory(): AsyncGenerator<Ceiling> {
  const cluster = await startLargeCluster(nodes, pods, 4500);
  const folder = mkdtempSync(join(tmpdir(), 'controller-memory-'));
  const kubeconfig = join(folder, 'kubeconfig');
  const config = join(folder, 'config.json');
  writeFileSync(kubeconfig, cluster.kubeconfig);
  writeFileSync(
    config,
    JSON.stringify({
      namespace: 'shoot',
      kubeconfig,
      probePort: 0,
      leaderElection: false,
      logLevel: 'error',
      policy: { maxUnavailable },
    }),
  );
  const program = fileURLToPath(
    new URL('bin.js', import.meta.resolve('@gardener-inplace/controller')),
  );
  const controller = startLimitedProgram(
    [program, '--config', config],
    nodeOptions(memoryMebibytes),
    memoryMebibytes,
  );
  const peakAfter = async (step: string, isDone: () => boolean): Promise<Ceiling> => {
    await controller.until(step, isDone);
    return controller.peak(
      controllerMemoryRow,
      `${pods} pods of 4.5 KB on ${nodes} nodes, after ${step}`,
    );
  };
  const changePods = async (): Promise<void> => {
    for (let index = 0; index < pods; index += 5) await cluster.changePod(index);
  };
  try {
    yield await peakAfter('the first list', () => cluster.watches() > 0);
    yield await peakAfter(
      'a wave of drains',
      () =>
        cluster.store.list(resources.nodes).filter((node) => readiness(node).ready).length ===
        maxUnavailable,
    );
    await Promise.race([changePods(), controller.exited]);
    const watches = cluster.watches();
    cluster.expire();
    yield await peakAfter(
      'pod changes, a list that expires and a complete one',
      () => cluster.watches() > watches,
    );
  } finally {
    await controller.stop();
    await cluster.stop();
    rmSync(folder, { recursive: true });
  }
}
