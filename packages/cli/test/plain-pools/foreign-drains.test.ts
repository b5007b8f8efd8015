// Cluster API evicts pods until the node is empty. A pod that tolerates the cordon can come back
// each time, unless Cluster API skips it.
import { rootCertificates } from 'node:tls';
import type { Pod } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';

interface Printed {
  readonly kind: string;
  readonly spec?: { readonly selector?: object; readonly template?: Pod };
}

const cordon = 'node.kubernetes.io/unschedulable';
const controlPlane = 'node-role.kubernetes.io/control-plane';
const webhook = 'webhook --kubernetes-version 1.34.3';

async function printed(words: string): Promise<readonly Printed[]> {
  const command = ['manifests', ...words.split(' '), '--image', 'own:1', '-n', 'ops', '-o', 'json'];
  const { stdout } = await runCommand(command, { stdin: rootCertificates[0] ?? '' });
  return (JSON.parse(stdout) as { items: Printed[] }).items;
}

it.each([
  { words: 'controller --in-place-pools', tolerated: [cordon, controlPlane], drain: 'skip' },
  {
    words: 'controller --in-place-pools --host-network',
    tolerated: [cordon, controlPlane],
    drain: 'skip',
  },
  { words: `${webhook} --in-place-pools`, tolerated: [controlPlane], drain: undefined },
  { words: `${webhook} --in-place-pools --ca-file -`, tolerated: [controlPlane], drain: undefined },
  { words: 'controller --pools gpu', tolerated: [], drain: undefined },
  { words: `${webhook} --ca-file -`, tolerated: [], drain: undefined },
  { words: 'conductor --pools gpu', tolerated: [], drain: undefined },
])(
  'the pods of $words either stay off a cordoned node, or Cluster API skips them',
  async ({ words, tolerated, drain }) => {
    const workloads = (await printed(words)).filter(({ spec }) => spec?.template !== undefined);
    const pods = workloads.map(({ spec }) => ({
      tolerated: spec?.template?.spec?.tolerations?.map(({ key }) => key) ?? [],
      drain: spec?.template?.metadata?.labels?.['cluster.x-k8s.io/drain'],
    }));
    expect(pods).toEqual([{ tolerated, drain }]);
  },
);

it.each([
  ['controller', 'gardener-inplace-controller'],
  [webhook, 'gardener-inplace-admission'],
])(
  '%s for InPlacePools keeps its immutable selector, and has no budget that would block the only node',
  async (words, name) => {
    const objects = await printed(`${words} --in-place-pools`);
    const deployment = objects.find(({ kind }) => kind === 'Deployment');
    expect(deployment?.spec?.selector).toEqual({ matchLabels: { 'app.kubernetes.io/name': name } });
    expect(objects.map(({ kind }) => kind)).not.toContain('PodDisruptionBudget');
  },
);
