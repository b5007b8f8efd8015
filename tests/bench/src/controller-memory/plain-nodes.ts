import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { findCondition, mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import {
  assignmentOf,
  attemptPatch,
  type HostReport,
  readiness,
  resultPatch,
  stagingOf,
  type StagingReport,
} from '@gardener-inplace/node-state/agent';
import type { Ceiling } from '../row.js';
import { nodeOptions } from './controller-memory.js';
import { type LargeCluster, startLargeCluster } from './large-cluster.js';
import { startLimitedProgram } from './limited-program.js';

export const plainNodeRows = {
  memory: 'plain nodes: peak memory of the controller',
  writes: 'plain nodes: API writes per updated node',
} as const;

const mostWrites = 12;

/**
 * The status is written at the start, when the staging begins and at the end, however many nodes
 * are updated.
 */
const writesPerRollout = 3;

/** The record is written for each wave, so one node at a time costs the most. */
const rollouts = [
  { outdated: 200, maxUnavailable: 50 },
  { outdated: 10, maxUnavailable: 1 },
];

/** With `prepare`, a node costs three more writes than without. */
export const pool: InPlacePool = {
  metadata: { name: 'all' },
  spec: {
    nodeSelector: {},
    upToDate: ['test', '!', '-e', '/run/reboot-required'],
    prepare: ['download'],
    reboot: 'Always',
  },
};

/** Plays the agents in the store, and counts what they write beside the controller's writes. */
function startAgents({ store, onWrite }: LargeCluster) {
  let writes = 0;
  const patch = (node: Node, ...patches: readonly object[]): Node => {
    writes += 1;
    return store.put(
      resources.nodes,
      patches.reduce((all: object, each) => mergePatch(all, each) as object, node),
    ) as Node;
  };
  const notes = (annotations: object): object => ({ metadata: { annotations } });
  const stagingText = (node: Node, state: StagingReport['state']): string =>
    JSON.stringify({
      state,
      checksum: assignmentOf(node, [pool]).revision,
      os: state === 'waiting' ? 'wanted' : 'begun',
    });
  const reportOf = (node: Node, state: HostReport['state']): object =>
    notes({
      [marks.hostReport]: JSON.stringify({
        revision: assignmentOf(node, [pool]).revision,
        state,
        at: new Date().toISOString(),
      }),
      [marks.staging]: state === 'outdated' ? stagingText(node, 'waiting') : null,
      [marks.stagingRequest]: null,
    });
  const stage = (node: Node, state: StagingReport['state']): Node =>
    patch(node, notes({ [marks.staging]: stagingText(node, state) }));
  function update(name: string): void {
    const node = store.get(resources.nodes, { name }) as Node;
    const { request, report } = stagingOf(node);
    if (request !== undefined && report?.state === 'waiting') {
      stage(stage(node, 'staging'), 'staged');
    }
    const { ready, result, vocabulary, target = '' } = readiness(node);
    if (!ready || result !== undefined) return;
    const attempt = { target, bootID: 'boot', started: new Date().toISOString() };
    const begun = patch(node, attemptPatch(node, attempt));
    const outcome = {
      result: 'successful',
      attempt: { ...attempt, ended: new Date().toISOString() },
    } as const;
    patch(begun, resultPatch(begun, vocabulary, outcome), reportOf(begun, 'up-to-date'));
  }
  onWrite(({ resource, name }) => {
    if (resource.kind !== 'Event' && resource.kind !== 'Pod') writes += 1;
    if (resource.kind === 'Node') setImmediate(update, name);
  });
  return {
    writes: () => writes,
    report: (node: Node, state: HostReport['state']) => patch(node, reportOf(node, state)),
  };
}

/**
 * Runs the real program over one pool of all nodes: a first list, two rollouts, and another list.
 * Reads /proc, so it needs Linux.
 */
export async function* plainNodes(
  nodes = 5000,
  pods = 100_000,
  memoryMebibytes = 256,
): AsyncGenerator<Ceiling> {
  const cluster = await startLargeCluster(nodes, pods, 4500, false);
  const { store } = cluster;
  const agents = startAgents(cluster);
  const all = (): readonly Node[] => store.list(resources.nodes) as readonly Node[];
  const stored = (): InPlacePool =>
    store.get(resources.inPlacePools, { name: nameOf(pool) }) as unknown as InPlacePool;
  const isComplete = (): boolean => {
    const complete = findCondition(stored(), 'Complete');
    return (
      complete?.status === 'True' && complete.observedGeneration === stored().metadata?.generation
    );
  };
  for (const node of all()) {
    agents.report(
      mergePatch(node, { metadata: { labels: { [marks.pool]: null } } }) as Node,
      'up-to-date',
    );
  }
  store.put(resources.inPlacePools, { ...pool, metadata: { ...pool.metadata, generation: 1 } });

  const folder = mkdtempSync(join(tmpdir(), 'plain-nodes-'));
  const kubeconfig = join(folder, 'kubeconfig');
  const config = join(folder, 'config.json');
  writeFileSync(kubeconfig, cluster.kubeconfig);
  writeFileSync(
    config,
    JSON.stringify({
      namespace: 'ops',
      inPlacePools: true,
      kubeconfig,
      probePort: 0,
      leaderElection: false,
      logLevel: 'error',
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
  const peakAfter = (step: string): Ceiling =>
    controller.peak(
      plainNodeRows.memory,
      `${pods} pods of 4.5 KB on ${nodes} nodes, after ${step}`,
    );
  try {
    await controller.until('the first list', isComplete);
    yield peakAfter('the first list');
    let first = 0;
    for (const { outdated: most, maxUnavailable } of rollouts) {
      const outdated = Math.min(most, nodes / 2);
      const before = agents.writes();
      const { metadata, spec } = stored();
      const outdatedNodes = all().slice(first, first + outdated);
      first += outdated;
      for (const node of outdatedNodes) agents.report(node, 'outdated');
      const generation = (metadata?.generation ?? 0) + 1;
      store.put(resources.inPlacePools, {
        ...stored(),
        metadata: { ...metadata, generation },
        spec: { ...spec, policy: { maxUnavailable } },
      });
      const isUpdated = (node: Node): boolean =>
        node.metadata?.annotations?.[marks.lastUpdate] !== undefined;
      await controller.until(
        'a rollout',
        () => isComplete() && all().filter(isUpdated).length === first,
      );
      const ours = Number(((agents.writes() - before - writesPerRollout) / outdated).toFixed(1));
      const input = `${outdated} of ${nodes} nodes, ${maxUnavailable} at a time, by controller and agent`;
      yield { name: plainNodeRows.writes, input, unit: 'requests', ours, limit: mostWrites };
    }
    const watches = cluster.watches();
    cluster.expire();
    await controller.until('another list', () => cluster.watches() > watches);
    yield peakAfter('two rollouts, a list that expires and a complete one');
  } finally {
    await controller.stop();
    await cluster.stop();
    rmSync(folder, { recursive: true });
  }
}
