import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import { afterEach, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { failedNode, plainNode, plainPool, startPlainCluster } from './plain-cluster.js';

const manual = { orchestrationType: 'Manual', nodeSelector: { matchLabels: { all: '' } } } as const;
const boot = plainPool('boot', manual);
const os = plainPool('os', manual);

/** The node with a report for each pool, from an agent that obeys several. */
function shared(node: Node, pools: readonly InPlacePool[]): Node {
  const { [marks.hostReport]: _, ...others } = node.metadata!.annotations!;
  const reports = pools.map((pool) => [
    poolView(node, pool.metadata!.name!, true).keyOf(marks.hostReport),
    JSON.stringify({ ...hostReportOf(plainNode('', pool, 'outdated')), agentLevel: 3 }),
  ]);
  return {
    ...node,
    metadata: {
      ...node.metadata,
      annotations: { ...others, ...(Object.fromEntries(reports) as object) },
    },
    status: {
      ...node.status,
      nodeInfo: { ...node.status?.nodeInfo, kernelVersion: '6.12.48-amd64' },
    },
  };
}

let landscape: Landscape;
const run = (line: string) => landscape.inplace(...line.split(' '));
afterEach(() => landscape.stop());

it('a node of two manual pools is selected for the one that is named', async () => {
  landscape = await startPlainCluster([
    boot,
    os,
    shared(plainNode('a', boot, 'outdated'), [boot, os]),
  ]);
  expect(await run('select a --yes')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('name one with --pool'),
  });
  for (const pool of ['os', 'boot']) {
    expect((await run(`select a --yes --pool ${pool}`)).stdout).toBe('node/a selected\n');
    expect(landscape.node('a').metadata).toMatchObject({
      labels: { [marks.selected]: 'true' },
      annotations: { [marks.selectedFor]: pool },
    });
  }
});

it('a failed node is explained by each of its pools, with its kernel, and set aside in all', async () => {
  landscape = await startPlainCluster([boot, os, shared(failedNode('a', boot), [boot, os])]);
  const { stdout } = await run('explain a');
  for (const text of ['disk full', 'a has failed under pool boot', '6.12.48-amd64']) {
    expect(stdout).toContain(text);
  }
  expect((await run('status boot')).stdout).toContain('6.12.48-amd64');
  expect((await run('set-aside a --because repair')).code).toBe(0);
  expect((await run('explain a')).stdout.match(/SET_ASIDE/g)).toHaveLength(2);
});
