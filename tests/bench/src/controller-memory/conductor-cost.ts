import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { medianRound, type Round } from '../measure.js';
import type { Ceiling, Comparison } from '../row.js';
import { nodeOptions } from './controller-memory.js';
import { type LargeCluster, startLargeCluster } from './large-cluster.js';
import { type LimitedProgram, startLimitedProgram } from './limited-program.js';

export const conductorRows = {
  memory: 'peak memory of the conductor',
  requests: 'requests of the conductor while pods of other pools change',
} as const;
export const conductorTimeRow =
  'processor time of the conductor for a change of a pod in another pool';

const nodes = 1_000;
const memoryMebibytes = 256;
const maxUnavailable = 5;
/** Every tenth node, and so every tenth pod, is in this pool. */
const pool = 'pool-0';
const pollMilliseconds = 10_000;

/** Runs the conductor through a first list, two waves, changes of pods and two more lists. */
export async function* conductorCost(): AsyncGenerator<Ceiling> {
  const pods = 100_000;
  const { cluster, conductor, isWaveSelected, finishWave, stop } = await startRollout(pods);
  const peakAfter = async (step: string, isDone: () => boolean): Promise<Ceiling> => {
    await conductor.until(step, isDone);
    return conductor.peak(
      conductorRows.memory,
      `${pods} pods of 8 kB on ${nodes} nodes, after ${step}`,
    );
  };
  try {
    yield await peakAfter('the first list and a wave', isWaveSelected);
    finishWave();
    await conductor.until('a second wave', isWaveSelected);
    yield await requestsDuringChanges(cluster);
    const watches = cluster.watches();
    cluster.expire();
    yield await peakAfter(
      'a second wave, pod changes and a list that expires',
      () => cluster.watches() > watches,
    );
  } finally {
    await stop();
  }
}

async function requestsDuringChanges(cluster: LargeCluster): Promise<Ceiling> {
  const changes = 1_000;
  // The wave's own writes cause one more plan.
  await sleep(5000);
  const before = cluster.requests();
  const begun = performance.now();
  await changeOtherPods(cluster, changes);
  await sleep(1000);
  const made = cluster.requests() - before;
  const polls = Math.ceil((performance.now() - begun) / pollMilliseconds);
  return {
    name: conductorRows.requests,
    input: `${changes} changes`,
    unit: 'requests',
    ours: made,
    baseline: { name: 'the reads of the Lease that are due anyway', value: polls },
    limit: 1,
  };
}

/**
 * The conductor receives and parses an event, as the bare process does. It may spend as much again
 * to check, trim and store the pod, and as much again to collect the garbage. That leaves nothing
 * for a plan.
 */
const highestRatio = 3;
const warmUpRounds = 10;
const measuredRounds = 31;
/** A round lasts a second, so it would also contain plans that are gathered for half a second. */
const changesPerRound = 100;

/**
 * Compares the conductor with a bare process that gets the same events at the same time. Both wake
 * up for each event with cold caches, which costs several times as much as parsing in a loop, and
 * depends on the machine's load.
 *
 * The median round counts. A few rounds contain the plan that is due every 30 seconds, or a
 * collection of the whole heap.
 */
export async function conductorTime(): Promise<Comparison> {
  const pods = 10_000;
  const { cluster, conductor, isWaveSelected, stop } = await startRollout(pods);
  const bare = startProgram([join(import.meta.dirname, 'bare-watch.js'), cluster.watchCopyUrl]);
  const measureRound = async (): Promise<Round> => {
    const before = { ours: conductor.cpuMicroseconds(), floor: bare.cpuMicroseconds() };
    await changeOtherPods(cluster, changesPerRound);
    const ours = (conductor.cpuMicroseconds() - before.ours) / changesPerRound;
    const floor = (bare.cpuMicroseconds() - before.floor) / changesPerRound;
    return { ours, baseline: floor };
  };
  try {
    await conductor.until('the first list and a wave', isWaveSelected);
    await changeOtherPods(cluster, warmUpRounds * changesPerRound);
    const rounds = [];
    while (rounds.length < measuredRounds) rounds.push(await measureRound());
    const { ours, baseline } = medianRound(rounds);
    return {
      name: conductorTimeRow,
      input: `${pods} pods, median of ${measuredRounds} rounds of ${changesPerRound} changes`,
      unit: 'µs',
      ours,
      baseline: { name: 'a process that only parses them', value: baseline },
      limit: highestRatio,
    };
  } finally {
    await bare.stop();
    await stop();
  }
}

/** The changes come one by one, so that none shares its cost with another. */
async function changeOtherPods(cluster: LargeCluster, changes: number): Promise<void> {
  for (let count = 0; count < changes; count += 1) {
    await Promise.all([cluster.changePod(count * 10 + 1), sleep(10)]);
  }
}

const startProgram = (words: readonly string[]): LimitedProgram =>
  startLimitedProgram(words, nodeOptions(memoryMebibytes), memoryMebibytes);

interface Rollout {
  readonly cluster: LargeCluster;
  readonly conductor: LimitedProgram;
  readonly isWaveSelected: () => boolean;
  /** Makes the selected nodes look updated. */
  readonly finishWave: () => void;
  readonly stop: () => Promise<void>;
}

/** Starts the conductor as its Deployment does, on a pool whose nodes all wait for an update. */
async function startRollout(pods: number): Promise<Rollout> {
  const cluster = await startLargeCluster(nodes, pods, 8000);
  const withLabel = (key: string): readonly Node[] =>
    (cluster.store.list(resources.nodes) as readonly Node[]).filter(
      ({ metadata }) => metadata?.labels?.[key],
    );
  const relabel = (node: Node, labels: object): unknown =>
    cluster.store.put(resources.nodes, {
      ...node,
      metadata: { ...node.metadata, labels: { [marks.pool]: pool, ...labels } },
    });
  for (const node of withLabel(marks.pool)) {
    if (node.metadata?.labels?.[marks.pool] === pool) relabel(node, { [marks.candidate]: 'true' });
  }
  const folder = mkdtempSync(join(tmpdir(), 'conductor-cost-'));
  const kubeconfig = join(folder, 'kubeconfig');
  writeFileSync(kubeconfig, cluster.kubeconfig);
  const program = fileURLToPath(new URL('bin.js', import.meta.resolve('@gardener-inplace/cli')));
  const flags = [
    '--follow',
    '--yes',
    '--probe-port=0',
    `--max-unavailable=${maxUnavailable}`,
    `--kubeconfig=${kubeconfig}`,
  ];
  const conductor = startProgram([program, 'roll', pool, ...flags]);
  return {
    cluster,
    conductor,
    isWaveSelected: () => withLabel(marks.selected).length === maxUnavailable,
    finishWave: () => withLabel(marks.selected).forEach((node) => relabel(node, {})),
    stop: async () => {
      await conductor.stop();
      await cluster.stop();
      rmSync(folder, { recursive: true });
    },
  };
}
