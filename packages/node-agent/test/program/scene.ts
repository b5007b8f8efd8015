import { afterEach } from '@jest/globals';
import { marks, type Node, type OperatingSystemConfig, resources } from '@gardener-inplace/api';
import type { ListedProblem } from '@gardener-inplace/node-update/internal';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { checksumOf, config, plainNode, secretOf } from '../../../node-update/test/fixture.js';
import { type MachineOptions, startMachine, until } from './machine.js';

const cleanUps: (() => Promise<void> | void)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0)) await cleanUp();
});

/** A cluster with a Node and its Secret, and a machine whose agent checks often. */
export async function startScene(
  { settings, ...options }: MachineOptions = {},
  osc: OperatingSystemConfig = config(),
) {
  const cluster = await startTestCluster();
  const health = { interval: '100ms', restartAfter: '300ms' };
  const machine = await startMachine(cluster.url, {
    ...options,
    settings: { health, ...settings },
  });
  cleanUps.push(machine.stop, () => cluster.stop());
  cluster.store.put(resources.nodes, plainNode);
  cluster.store.put(resources.secrets, secretOf(osc));
  const node = (): Node => cluster.store.get(resources.nodes, { name: 'node-1' }) as Node;
  const annotation = (key: string): string | undefined => node().metadata?.annotations?.[key];
  return {
    cluster,
    machine,
    node,
    annotation,
    annotate: (annotations: Readonly<Record<string, string>>): void => {
      const { metadata } = node();
      cluster.store.put(resources.nodes, {
        ...node(),
        metadata: { ...metadata, annotations: { ...metadata?.annotations, ...annotations } },
      });
    },
    problems: () => JSON.parse(annotation(marks.agentProblems) ?? '[]') as readonly ListedProblem[],
    applied: (wanted = osc) =>
      until(() => annotation(marks.appliedChecksum) === checksumOf(wanted)),
    /** Adds a file, and returns the function that removes it. */
    withFile: (path: string, text: string) => {
      machine.write(path, text);
      return () => machine.remove(path);
    },
  };
}

export type Scene = Awaited<ReturnType<typeof startScene>>;
