import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import {
  explain,
  explainNodePool,
  nodePools,
  type NodeReport,
  type PoolObjects,
  poolSnapshots,
} from '../../src/index.js';
import { type PodQuestion, readNeededPods } from '../../src/reading/needed-pods.js';
import { isFullMatrix } from '../support/matrix.js';
import { podServer } from './pod-server.js';
import { isLongAfterUpdate, now, type World, worlds } from './worlds.js';

function reportOf({ objects, policy }: World, pods: readonly Pod[]) {
  const all: PoolObjects = { ...objects, pods };
  const [pool] = poolSnapshots(all);
  if (pool !== undefined) return { ...explain(pool.snapshot, policy, now), next: [] };
  return explainNodePool(
    nodePools(all).find(({ name }) => name === 'gpu')!,
    { lease: objects.leases[0], policy, now },
  );
}

const reasonOf = ({
  notes: _notes,
  evacuations: _evacuations,
  podProblems: _podProblems,
  ...rest
}: NodeReport) => rest;
function reasonsOf(world: World, pods: readonly Pod[]) {
  const report = reportOf(world, pods);
  return { ...report, nodes: report.nodes.map(reasonOf) };
}

const answers = {
  'the reasons of all pools': [{ about: 'reasons' }, reasonsOf],
  'the reasons of a pool': [{ about: 'reasons', subject: 'gpu' }, reasonsOf],
  'the report on a pool': [{ about: 'reports', subject: 'gpu' }, reportOf],
  'the report on a node': [
    { about: 'reports', subject: 'node-03' },
    (world: World, pods: readonly Pod[]) =>
      reportOf(world, pods).nodes.find((each) => each.node === 'node-03'),
  ],
} as const satisfies Record<string, readonly [Omit<PodQuestion, 'now'>, unknown]>;

describe('the pods that a question needs', () => {
  // Making a world costs as much as the questions, so each is asked all of them.
  it('give the same reasons and reports as all pods do', async () => {
    const numRuns = Number(process.env['RUNS'] ?? (isFullMatrix ? 220 : 100));
    const partial = new Map(Object.keys(answers).map((title) => [title, 0]));
    const property = fc.asyncProperty(worlds, async (world) => {
      for (const [title, [question, answer]] of Object.entries(answers)) {
        if (question.about === 'reasons' && isLongAfterUpdate(world)) continue;
        const server = podServer(world.pods, { ...world, ...world.objects });
        const pods = await readNeededPods(world.objects, { ...question, now }, server.source);
        expect([title, answer(world, pods)]).toEqual([title, answer(world, world.pods)]);
        partial.set(title, partial.get(title)! + Number(!server.hasListedAll()));
      }
    });
    // A rare world: the reason of an idle node names the pods that a budget lacks.
    await fc.assert(property, { seed: -1_299_314_856, path: '89', numRuns: 1, endOnFailure: true });
    // Another: only a pod without a node keeps the rollout from ending.
    await fc.assert(property, { seed: -529_593_696, path: '193', numRuns: 1, endOnFailure: true });
    await fc.assert(property, { numRuns, endOnFailure: true });
    expect([...partial].filter(([, count]) => count <= numRuns / 2)).toEqual([]);
  });
});
