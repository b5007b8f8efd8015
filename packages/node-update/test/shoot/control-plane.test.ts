import { describe, expect, it } from '@jest/globals';
import { marks, type OperatingSystemConfig, type Secret } from '@gardener-inplace/api';
import { createMemoryNode, type MemoryNode } from '../../src/index.js';
import { paths } from '../../src/paths.js';
import { createTokenKeeper } from '../../src/periodic-tasks/tokens.js';
import { createProblemList } from '../../src/problems/problem-list.js';
import {
  annotationsOf,
  checksumOf,
  config,
  makeReady,
  osRelease,
  plainNode,
  runUntilIdle,
  secretName,
  secretOf,
  settledNode,
  textFile,
} from '../fixture.js';

const gardenerUnit = {
  name: 'gardener-node-agent.service',
  content: '[Service]\nExecStart=/opt/bin/gardener-node-agent',
};
const staticPod = (name: string) => textFile(`/etc/kubernetes/manifests/${name}.yaml`, 'kind: Pod');

function withSerial(osc: OperatingSystemConfig, value = 'true'): Secret {
  const { metadata, ...secret } = secretOf(osc);
  const annotations = { ...metadata?.annotations, [marks.serialReconciliation]: value };
  return { ...secret, metadata: { ...metadata, annotations } };
}

const newNode = (secret: Secret, files: Record<string, string> = {}): MemoryNode =>
  createMemoryNode({ node: plainNode, secrets: [secret], osRelease: osRelease('1.0.0'), files });

const hostOf = ({ files, jobs, commands, tokenSyncs }: MemoryNode) => ({
  files: Object.fromEntries(files),
  jobs: [...jobs],
  commands: commands.length,
  tokenSyncs: tokenSyncs(),
});

function watchProblems(memory: MemoryNode) {
  const problems = createProblemList(memory.ports.clock, () => undefined);
  const run = () => runUntilIdle({ ...memory, ports: { ...memory.ports, problems } });
  return { run, problems: problems.current };
}

async function expectRefusal(memory: MemoryNode): Promise<void> {
  const before = hostOf(memory);
  const { run, problems } = watchProblems(memory);
  expect(await run()).toBe('idle');
  expect(hostOf(memory)).toEqual(before);
  expect(problems()).toMatchObject([
    {
      code: 'SELF_HOSTED_CONTROL_PLANE',
      place: `Secret ${secretName}`,
      help: expect.stringContaining('gardener-node-agent'),
    },
  ]);
}

describe('the config of the control plane of a self-hosted Shoot', () => {
  it.each([
    ['the annotation of its Secret', withSerial(config())],
    [
      "the API server in gardenlet's config",
      secretOf(config({ units: [gardenerUnit], files: [staticPod('kube-apiserver')] })),
    ],
  ])('is recognized by %s, and changes nothing', (_, secret) => expectRefusal(newNode(secret)));

  it('is not taken over from gardener-node-agent', () =>
    expectRefusal(
      newNode(withSerial(config()), {
        [paths.foreignLastApplied]: JSON.stringify(config()),
        [paths.foreignChanges]: 'operatingSystemConfigChecksum: abc',
      }),
    ));

  it.each<[string, (memory: MemoryNode) => unknown]>([
    ['staged', () => undefined],
    ['applied on a drained node', (memory) => makeReady(memory)],
    [
      'restored after a boot',
      async (memory) => {
        await memory.ports.files.remove(`${paths.units}/kubelet.service`);
        memory.reboot('boot-2');
      },
    ],
    [
      'repaired after a boot',
      async (memory) => {
        await memory.ports.files.write(`${paths.units}/kubelet.service`, '', 0o600);
        memory.reboot('boot-2');
      },
    ],
  ])('is not %s', async (_, prepare) => {
    const memory = await settledNode();
    memory.setSecret(withSerial(config({ kubelet: '1.32.0' })));
    await prepare(memory);
    await expectRefusal(memory);
  });

  it('is no longer reported once the Secret holds the config of a worker', async () => {
    const memory = newNode(withSerial(config()));
    const { run, problems } = watchProblems(memory);
    await run();
    memory.setSecret(secretOf(config()));
    await run();
    expect(problems()).toEqual([]);
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(config()));
  });
});

it.each([
  ['a worker with static pods', config({ units: [gardenerUnit], files: [staticPod('etcd')] })],
  ['an API server outside Gardener', config({ files: [staticPod('kube-apiserver')] })],
])('the config of %s is applied', async (_, osc) => {
  const memory = newNode(withSerial(osc, 'false'));
  await runUntilIdle(memory, { ownUnit: 'agent.service' });
  expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(osc));
});

it.each([
  ['the control plane', withSerial(config()), undefined, 'SELF_HOSTED_CONTROL_PLANE'],
  ['a worker', secretOf(config()), 'abc', undefined],
])('tokens are written only for a worker: %s', async (_, secret, content, code) => {
  const token = { metadata: { name: 'token' }, data: { token: btoa('abc') } };
  const { ports, files } = createMemoryNode({ secrets: [secret, token] });
  const tokens = [{ secretName: 'token', path: '/token' }];
  const problems = createProblemList(ports.clock, () => undefined);
  await createTokenKeeper([], async () => ({ tokens }), ports, secretName)
    .keep()
    .catch((error: unknown) => problems.report('tokens', error));
  expect(files.get('/token')?.content).toBe(content);
  expect(problems.current()[0]?.code).toBe(code);
});
