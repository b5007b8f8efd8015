import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { marks, type Node, resources } from '@gardener-inplace/api';
import type { Row } from '../row.js';
import { nodeOptions } from './controller-memory.js';
import { type LargeCluster, startLargeCluster } from './large-cluster.js';
import { type LimitedProgram, startLimitedProgram } from './limited-program.js';

export const conductorRows = {
  memory: 'peak memory of the conductor',
  cpu: 'processor time of the conductor for a change of a pod in another pool',
  requests: 'requests of the conductor while pods of other pools change',
} as const;

const [nodes, pods, memoryMebibytes, maxUnavailable] = [1_000, 100_000, 256, 5];
/** Every tenth node, and so every tenth pod, is in this pool. */
const pool = 'pool-0';
const [changes, goalMicroseconds, pollMilliseconds] = [1_000, 2_000, 10_000];

/** Runs the conductor as its Deployment does, through a first list, two waves, changes of pods and two more lists. */
export async function* conductorCost(): AsyncGenerator<Row> {
  const cluster = await startLargeCluster(nodes, pods, 8000);
  const withLabel = (key: string): readonly Node[] =>
    (cluster.store.list(resources.nodes) as readonly Node[]).filter(({ metadata }) => metadata?.labels?.[key]);
  const relabel = (node: Node, labels: object): unknown =>
    cluster.store.put(resources.nodes, { ...node, metadata: { ...node.metadata, labels: { [marks.pool]: pool, ...labels } } });
  for (const node of withLabel(marks.pool)) if (node.metadata?.labels?.[marks.pool] === pool) relabel(node, { [marks.candidate]: 'true' });
  const folder = mkdtempSync(join(tmpdir(), 'conductor-cost-'));
  const kubeconfig = join(folder, 'kubeconfig');
  writeFileSync(kubeconfig, cluster.kubeconfig);
  const program = fileURLToPath(new URL('bin.js', import.meta.resolve('@gardener-inplace/cli')));
  const flags = ['--follow', '--yes', '--probe-port=0', `--max-unavailable=${maxUnavailable}`, `--kubeconfig=${kubeconfig}`];
  const conductor = startLimitedProgram([program, 'roll', pool, ...flags], nodeOptions(memoryMebibytes), memoryMebibytes);
  const peakAfter = async (step: string, isDone: () => boolean): Promise<Row> => {
    await conductor.until(step, isDone);
    return conductor.peak(conductorRows.memory, `${pods} pods of 8 kB on ${nodes} nodes, after ${step}`);
  };
  const isWaveSelected = (): boolean => withLabel(marks.selected).length === maxUnavailable;
  try {
    yield await peakAfter('the first list and a wave', isWaveSelected);
    for (const node of withLabel(marks.selected)) relabel(node, {});
    await conductor.until('a second wave', isWaveSelected);
    yield* changeOtherPods(cluster, conductor);
    const watches = cluster.watches();
    cluster.expire();
    yield await peakAfter('a second wave, pod changes and a list that expires', () => cluster.watches() > watches);
  } finally {
    await conductor.stop();
    await cluster.stop();
    rmSync(folder, { recursive: true });
  }
}

/** The changes come one by one, so that none shares its cost with another. */
async function* changeOtherPods(cluster: LargeCluster, conductor: LimitedProgram): AsyncGenerator<Row> {
  // The wave's own writes cause one more plan.
  await sleep(5000);
  const [cpu, requests, begun] = [conductor.cpuMicroseconds(), cluster.requests(), performance.now()];
  for (let count = 0; count < changes; count += 1) await Promise.all([cluster.changePod(count * 10 + 1), sleep(10)]);
  await sleep(1000);
  const [ours, made] = [(conductor.cpuMicroseconds() - cpu) / changes, cluster.requests() - requests];
  const polls = Math.ceil((performance.now() - begun) / pollMilliseconds);
  const floor = parseMicroseconds(JSON.stringify(cluster.podOf(1)));
  yield {
    name: conductorRows.cpu,
    input: `${changes} changes among ${pods} pods, against parsing the pod; the goal is ${goalMicroseconds} µs`,
    ours,
    floor,
    ratio: Math.round(ours / floor),
    goal: Math.floor(goalMicroseconds / floor),
    met: ours <= goalMicroseconds,
  };
  yield {
    name: conductorRows.requests,
    input: `${changes} changes, against the reads of the Lease that are due every ${pollMilliseconds / 1000} s anyway`,
    unit: 'requests',
    ours: made,
    floor: polls,
    ratio: Number((made / polls).toFixed(2)),
    goal: 1,
    met: made <= polls,
  };
}

function parseMicroseconds(text: string): number {
  const before = process.cpuUsage();
  for (let count = 0; count < changes; count += 1) JSON.parse(text);
  const { user, system } = process.cpuUsage(before);
  return Math.max(1, Math.round((user + system) / changes));
}
