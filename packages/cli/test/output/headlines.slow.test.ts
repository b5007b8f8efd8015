// The first line of `status`, and how `explain` gives causes and remedies.
import { marks } from '@gardener-inplace/api';
import { afterEach, expect, it } from '@jest/globals';
import * as given from '../advice/situations.js';
import type { Landscape } from '../landscape/landscape.js';
import { plainNode, plainPool, startPlainCluster } from '../plain-pools/plain-cluster.js';

const { after, change, inPlace, marked, recording, withMachines } = given;

let landscape: Landscape;
afterEach(() => landscape.stop());

const output = async (line: string): Promise<string> =>
  (await landscape.inplace(...line.split(' '))).stdout;
const failsWith = (node: string, message: string) =>
  change(node, (before) => marked(before, {}, { [marks.updateFailureMessage]: message }));
const failedWorkload = after(inPlace(), recording(given.failedWorkload));

it.each<[string, given.Situation, string]>([
  [
    'a failed canary',
    inPlace({ policy: { canary: 1 } }, 1),
    'os: stopped. The update of os-1 failed: disk full.',
  ],
  [
    'a failed workload',
    failedWorkload,
    'os: stopped. Deployment apps/shop has failed on updated node os-9.',
  ],
  [
    'a failed workload in a paused pool',
    after(inPlace({ paused: true }), recording(given.failedWorkload)),
    'os: stopped. Deployment apps/shop has failed on updated node os-9.',
  ],
  [
    'a lost node',
    after(inPlace(), recording(given.lostNode)),
    'os: stopped. os-9 disappeared during its update.',
  ],
  [
    'an agent whose message has clauses',
    after(inPlace({}, 1), failsWith('os-1', 'exit status 1; dpkg failed, while unpacking')),
    'os: stopped. The update of os-1 failed: exit status 1; dpkg failed, while unpacking.',
  ],
  [
    'different failures',
    after(inPlace({}, 2), failsWith('os-1', 'no mirror')),
    'os: stopped. The update of os-1, os-2 failed.',
  ],
  ['a paused pool', inPlace({ paused: true }), 'os: paused. 0 of 3 nodes are updated.'],
  [
    'held nodes',
    after(inPlace(), 'hold os-1 os-2 os-3'),
    'os: waiting. os-1, os-2, os-3 are held.',
  ],
  ['a pool of unknown strategy', given.shoot(), 'gpu: waiting. gpu-1, gpu-2 are not selected yet.'],
  ['a manual pool', withMachines('Manual'), 'gpu: waiting. gpu-1, gpu-2 are not selected yet.'],
  [
    'a running drain',
    after(inPlace(), change('os-1', given.draining)),
    'os: updating. 0 of 3 nodes are updated, and os-1 is being updated.',
  ],
  [
    'a failure while other nodes go on',
    after(inPlace({ policy: { maxUnavailable: 2 } }, 1), change('os-2', given.draining)),
    'os: updating. The update of os-1 failed: disk full, which needs manual action.',
  ],
])('status begins with the state and the cause of %s', async (_, start, headline) => {
  landscape = await start();
  for (const line of ['status', 'status -o wide']) {
    expect((await output(line)).split('\n').slice(0, 2)).toEqual([headline, '']);
  }
  for (const format of ['json', 'yaml', 'name']) {
    expect(await output(`status -o ${format}`)).not.toContain(headline);
  }
});

it('status has no sentence for a complete pool, and names a stopped pool first', async () => {
  const inPool = (name: string) => ({ pool: name });
  const complete = plainPool('a', { nodeSelector: { matchLabels: inPool('a') } });
  const paused = plainPool('b', { nodeSelector: { matchLabels: inPool('b') }, paused: true });
  const stopped = plainPool('c', { nodeSelector: { matchLabels: inPool('c') } });
  landscape = await startPlainCluster([
    complete,
    paused,
    stopped,
    plainNode('a-1', complete, 'up-to-date', inPool('a')),
    plainNode('b-1', paused, 'outdated', inPool('b')),
    plainNode('c-1', stopped, 'error', inPool('c')),
  ]);
  expect(await output('status')).toMatch(/^c: stopped\. .*\nb: paused\. .*\n\nNAME /);
  expect(await output('status a')).toMatch(/^NAME /);
});

it('a selected node that waits for a pod is not being updated', async () => {
  const pool = plainPool('os', { orchestrationType: 'Manual', policy: { maxUnavailable: 2 } });
  const nodes = ['os-1', 'os-2'].map((name) => plainNode(name, pool, 'outdated'));
  landscape = await startPlainCluster([pool, ...nodes]);
  given.putPod('os-2')(landscape);
  await output('select --all --yes');
  expect(await output('status')).toMatch(/^os: updating\. .*, and os-1 is being updated\.\n/);
});

it("the first line stays short, however long the agent's message is", async () => {
  landscape = await after(inPlace({}, 1), failsWith('os-1', 'no space left, '.repeat(100)))();
  expect((await output('status')).indexOf('\n')).toBeLessThan(300);
});

it.each(['os', 'os-1'])(
  'explain %s gives the cause once, the remedies as a list, and does not advise itself',
  async (subject) => {
    landscape = await after(
      failedWorkload,
      change('os-2', (node) => ({ ...node, spec: { unschedulable: true } })),
    )();
    const text = await output(`explain ${subject}`);
    expect(text.split('Deployment apps/shop failed at')).toHaveLength(2);
    expect(text.match(/^ +- .*set-aside apps\/shop --because accepted/gm)).toHaveLength(1);
    expect(text).toMatch(/^ +- repair the application/m);
    expect(text).not.toContain('kubectl inplace explain');
  },
);

it('a semicolon in a command does not begin another remedy', async () => {
  landscape = await failedWorkload();
  const { stdout } = await landscape.inplaceWith(
    { stdin: landscape.cluster.save() },
    'explain',
    'os',
    '-f',
    '-',
    '--context',
    'a; b',
  );
  expect(stdout).toMatch(/^ +- to accept the version anyway, run kubectl .* --context 'a; b'$/m);
});

it("explain shows each agent's message whole, even if it contains that of another node", async () => {
  const locked = 'could not get the lock of the package manager in time';
  const messages = [locked, `half updated: ${locked}`, `exit status 2; ${locked}`];
  landscape = await after(
    inPlace({}, 3),
    ...messages.map((message, index) => failsWith(`os-${index + 1}`, message)),
  )();
  const text = await output('explain os');
  for (const [index, message] of messages.entries()) {
    expect(text).toContain(`FAILED: os-${index + 1}: ${message}`);
  }
});
