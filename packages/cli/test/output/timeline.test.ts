import { marks } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { gpuNode } from '../conductor/shoot-cluster.js';
import { runCommand } from '../run-command.js';

async function pageOf(names: readonly string[]): Promise<string> {
  const items = names.map((name) => gpuNode(name, { [marks.zone]: 'z1' }, 'UpdateSuccessful'));
  const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'NodeList', items });
  return (await runCommand(['status', '-f', '-', '-o', 'html'], { stdin })).stdout;
}

it.each([
  ['ip-1.compute.internal ip-2.compute.internal', 'ip-1 ip-2'],
  ['a.east a.west', 'a.east a.west'],
  ['10.0.0.1', '10.0.0.1'],
])('labels the rows of %s as %s', async (names, labels) => {
  expect((await pageOf(names.split(' '))).match(/(?<=<bdi>)[^<]+/g)).toEqual(labels.split(' '));
});

it('says how many updates are missing from the count of unavailable nodes', async () => {
  expect(await pageOf(['a', 'b'])).toContain('For 2 of them only the end is known');
});
