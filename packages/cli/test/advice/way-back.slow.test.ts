// The suite `way-back` pastes these commands into the real kubectl.
import { marks, type Pod, resources } from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { expect, it } from '@jest/globals';
import { commandsFor } from '../../src/output/advised-commands.js';
import { plainNode, plainPool, startPlainCluster } from '../plain-pools/plain-cluster.js';
import { runCommand, textInput } from '../run-command.js';
import { failedWorkload } from './situations.js';

const crash = {
  name: 'app',
  restartCount: 3,
  lastState: { terminated: { exitCode: 1, finishedAt: '2026-11-30T11:59:00Z' } },
};
const podOf = (namespace: string, name: string): Pod =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      namespace,
      name,
      ownerReferences: [
        {
          apiVersion: 'apps/v1',
          kind: 'StatefulSet',
          name: 'shop',
          uid: namespace,
          controller: true,
        },
      ],
    },
    spec: { nodeName: 'os-0' },
    status: { phase: 'Running', containerStatuses: [crash] },
  }) as Pod;

/** One old node, and so many that have joined with the version. */
function objectsOf(size: number) {
  const pool = plainPool('os', { target: 'v2' });
  const old = plainNode('old', pool, 'outdated');
  const names = Array.from({ length: size }, (_, index) => `os-${index}`);
  const exposed = names.map((name) => fnv32a(name).toString(36));
  const [workload] = failedWorkload.failedWorkloads;
  const failedWorkloads = ['apps/shop', 'lab/shop'].map((name) => ({
    ...workload,
    kind: 'StatefulSet',
    name,
    nodes: ['os-0'],
  }));
  const progress = {
    running: [],
    lastWave: [],
    durations: [],
    canaries: [],
    workloads: [],
    failedWorkloads,
    exposed,
  };
  const record = JSON.stringify({
    version: 1,
    templateHash: `${assignmentOf(old, [pool]).revision}:1`,
    selected: {},
    progress,
  });
  const updated = names.map((name) => plainNode(name, pool, 'up-to-date'));
  return [{ ...pool, status: { ...pool.status, record } }, old, ...updated];
}

async function fromFile(line: string, items: readonly object[]): Promise<string> {
  const stdin = textInput(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const { stdout, stderr } = await runCommand([...line.split(' '), '-f', '-'], { stdin });
  return stdout + stderr;
}

const commandsIn = (output: string): readonly string[] =>
  output.match(/(?<=^ {2})kubectl .*/gm) ?? [];

it.each(['status', 'status -o wide', 'explain os', 'explain old'])(
  '%s prints the same commands live and from a file',
  async (line) => {
    const objects = objectsOf(2);
    const pods = [podOf('apps', 'shop-0'), podOf('apps', 'shop-1'), podOf('lab', 'shop-0')];
    const wanted = [
      `kubectl annotate node os-0 os-1 ${marks.cordonOwner}=way-back --overwrite`,
      'kubectl cordon os-0 os-1',
      'kubectl delete pod -n apps shop-0 shop-1 --ignore-not-found --wait=false',
      'kubectl delete pod -n lab shop-0 --ignore-not-found --wait=false',
      `kubectl annotate node os-0 os-1 ${marks.cordonOwner}-`,
      'kubectl uncordon os-0 os-1',
    ];
    expect(commandsIn(await fromFile(line, [...objects, ...pods]))).toEqual(wanted);
    const landscape = await startPlainCluster(objects);
    for (const pod of pods) landscape.cluster.store.put(resources.pods, pod as never);
    const { stdout } = await runCommand([...line.split(' '), '--kubeconfig', landscape.kubeconfig]);
    await landscape.stop();
    expect(commandsIn(stdout)).toEqual(
      wanted.map((command) => `${command} --kubeconfig ${landscape.kubeconfig}`),
    );
  },
);

it('names all of 300 nodes, in lines that a terminal takes', async () => {
  const commands = commandsIn(
    await fromFile('status', [...objectsOf(300), podOf('apps', 'shop-0')]),
  );
  const namesAfter = (verb: string) =>
    commands.flatMap((line) =>
      line.startsWith(`kubectl ${verb} `) ? line.split(' ').slice(2) : [],
    );
  expect(new Set(namesAfter('cordon')).size).toBe(300);
  expect(namesAfter('uncordon')).toEqual(namesAfter('cordon'));
  expect(commands.filter(({ length }) => length >= 1024)).toEqual([]);
});

it('an alert truncates no list, and says where the commands are', async () => {
  const objects = objectsOf(9).map((each) =>
    each.metadata?.name?.startsWith('os-') ? { ...each, spec: { unschedulable: true } } : each,
  );
  expect(await fromFile('plan', objects)).toMatch(
    /needs manual action.*uncordon 9 nodes.*see kubectl inplace explain os/s,
  );
  expect(await fromFile('explain os', objects)).toContain(
    'uncordon them: os-0, os-1, os-2, os-3, os-4, os-5, os-6, os-7, os-8',
  );
});

it.each(['--all', 'a b', 'a;b', '$(b)', "a'b", 'a\nb', 'node/a'])(
  'prints no command for a pod named %j',
  async (name) => {
    const output = await fromFile('status', [...objectsOf(2), podOf('apps', name)]);
    expect([commandsIn(output), output]).toEqual([[], expect.stringContaining('invalid name')]);
  },
);

it.each([
  [{ context: 'my prod', namespace: 'x' }, "--context 'my prod'"],
  [{ kubeconfig: 'seed', context: 'seed', 'target-kubeconfig': 'shoot' }, '--kubeconfig shoot'],
])('with %j, the commands go to the cluster of the nodes', (flags, ending) => {
  const { cordon, deletePods, uncordon } = commandsFor({ flags }, 'ns');
  const lines = [...cordon(['a'], 'me'), ...deletePods('apps', ['b']), ...uncordon(['a'])];
  expect(lines.filter((line) => !line.endsWith(ending) || line.includes('seed'))).toEqual([]);
});
