import { marks } from '@gardener-inplace/api';
import { planConductor, type PoolPolicy } from '@gardener-inplace/rollout';
import { describe, expect, it } from '@jest/globals';
import { candidate, gpuNode } from '../conductor/shoot-cluster.js';
import { withFiles } from '../shoots.js';

const node = { apiVersion: 'v1', kind: 'Node', ...gpuNode('a', candidate, 'CandidateForUpdate') };
const barePod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'notebook', namespace: 'lab' },
  spec: { nodeName: 'a' },
  status: { phase: 'Running' },
};

/** The Lease of a rollout that has begun while its only node was held. */
function leaseOfRoll(policy: PoolPolicy): object {
  const annotations = { 'inplace.gardener.cloud/hold': '{}' };
  const held = { ...node, metadata: { ...node.metadata, annotations } };
  const { writes } = planConductor(
    { pool: 'gpu', nodes: [held], pods: [], budgets: [], lease: undefined },
    policy,
    new Date(),
  );
  const [body] = writes.flatMap((write) => (write.verb === 'create' ? [write.body] : []));
  return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', ...body };
}

function inPlacePool(spec: object): object {
  return {
    apiVersion: 'inplace.gardener.cloud/v1alpha1',
    kind: 'InPlacePool',
    metadata: { name: 'gpu' },
    spec: { nodeSelector: {}, upToDate: ['false'], reboot: 'Always', ...spec },
  };
}
const { [marks.pool]: _, ...plainLabels } = node.metadata?.labels ?? {};
const plainNode = { ...node, metadata: { ...node.metadata, labels: plainLabels } };

describe.each(['drain-check', 'simulate'])('%s says of a pod without a controller', (command) => {
  const waits = 'BARE_POD: blocks the drain';
  const isLost = 'BARE_POD: disrupts the workload';

  it.each<[string, readonly object[], string]>([
    ['under roll', [node, leaseOfRoll({})], waits],
    ['under roll with a limit', [node, leaseOfRoll({ podHoldTimeout: '1h' })], isLost],
    ['in an InPlacePool', [plainNode, inPlacePool({})], waits],
    ['in one with a limit', [plainNode, inPlacePool({ policy: { podHoldTimeout: '1h' } })], isLost],
    ['in a manual one', [plainNode, inPlacePool({ orchestrationType: 'Manual' })], waits],
  ])('what happens to it %s', async (__, objects, finding) => {
    const { stdout } = await withFiles(command, 'gpu', '-f', [...objects, barePod]);
    expect(stdout).toContain(finding);
  });
});

it.each([
  { key: 'podHoldSelector', failOn: 'blocks', exitCode: 0, isInvalid: false },
  { key: 'podHoldSelecter', failOn: 'blocks', exitCode: 1, isInvalid: true },
  { key: 'podHoldSelecter', failOn: 'none', exitCode: 0, isInvalid: true },
])(
  'drain-check --fail-on $failOn exits with $exitCode for a policy with the key $key',
  async ({ key, failOn, exitCode, isInvalid }) => {
    const finishedPod = { ...barePod, status: { phase: 'Succeeded' } };
    const objects = [plainNode, inPlacePool({ policy: { [key]: 'app=ci' } }), finishedPod];
    const result = await withFiles('drain-check', 'gpu', '--fail-on', failOn, '-f', objects);

    expect(result.code).toBe(exitCode);
    expect(result.stdout.includes('the policy of pool gpu is invalid')).toBe(isInvalid);
    expect(result.stdout.includes('No problems found')).toBe(!isInvalid);
  },
);
