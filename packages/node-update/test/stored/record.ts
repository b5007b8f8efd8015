import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Secret } from '@gardener-inplace/api';
import { mergePatchOf } from '@gardener-inplace/kube-runtime/internal';
import { type CommandResult, createMemoryNode, type MemoryNode } from '../../src/index.js';
import { firstNode, ordered, osRelease, secrets, superviseUntilIdle } from './updates.js';
import type { StoredNode } from './stored-node.js';

const kubeconfig = '{"clusters":[{"name":"c","cluster":{"server":"https://api"}}]}';
const installed: CommandResult = { exitCode: 0, output: '' };

interface Course {
  readonly name: string;
  readonly vocabulary: 'gep' | 'shipped';
  /** How the update command ends, run by run; it is run once more after that and succeeds. */
  readonly trouble?: readonly CommandResult[];
  /** A harmless config comes first, and another one replaces it before it is through. */
  readonly isReplaced?: boolean;
}

const courses: readonly Course[] = [
  { name: 'updated-shipped', vocabulary: 'shipped' },
  { name: 'updated-gep', vocabulary: 'gep' },
  {
    name: 'failed-shipped',
    vocabulary: 'shipped',
    trouble: [{ exitCode: 1, output: 'no space left' }],
  },
  { name: 'failed-gep', vocabulary: 'gep', trouble: [{ exitCode: 1, output: 'no space left' }] },
  {
    name: 'retried',
    vocabulary: 'shipped',
    trouble: [
      { exitCode: 1, output: 'network problems' },
      { exitCode: undefined, output: 'network problems', problem: 'killed' },
    ],
  },
  { name: 'replaced', vocabulary: 'shipped', isReplaced: true },
];

/**
 * Plays a course of events and notes the node before everything that the agent changes, as a kill
 * would leave it.
 */
async function record({
  vocabulary,
  trouble = [],
  isReplaced = false,
}: Course): Promise<readonly string[]> {
  const lines: string[] = [];
  let last: object = {};
  let secret: Secret = secrets.first;
  let release = osRelease('1.0.0');
  let bootID = 'boot-1';
  let isRecorded = false;
  let runs = 0;
  const note = (): void => {
    if (!isRecorded) return;
    const { files, pods } = memory;
    const state = {
      bootID,
      osRelease: release,
      node: memory.node(),
      pods: Object.fromEntries(pods),
      secret,
      files: Object.fromEntries(files),
    };
    const changes = mergePatchOf(last, state as Omit<StoredNode, 'now'>);
    if (changes === undefined) return;
    lines.push(JSON.stringify({ now: memory.now(), ...changes }));
    last = state;
  };
  const replace = (next: Secret): void => {
    secret = next;
    memory.setSecret(secret);
  };
  const memory: MemoryNode = createMemoryNode({
    node: firstNode,
    secrets: [secret],
    osRelease: release,
    files: {
      '/var/lib/gardener-node-agent/credentials/kubeconfig': kubeconfig,
      '/var/lib/kubelet/kubeconfig-real': kubeconfig,
      '/var/lib/kubelet/pki/kubelet-client-current.pem': 'certificate',
    },
    pods: [
      {
        metadata: { name: 'daemon', namespace: 'kube-system', uid: '1' },
        spec: { nodeName: 'node-1' },
      },
    ],
    beforeEffect: (effect) => {
      note();
      if (!isReplaced || secret !== secrets.harmless || effect !== 'remove /etc/old') return;
      // Its run is abandoned when the agent looks again, so there has to be a reason to look.
      replace(secrets.wanted);
      throw new Error('the disk is busy');
    },
    command: (_, node) => {
      const result = trouble[runs] ?? installed;
      runs += 1;
      if (result !== installed) return result;
      release = osRelease('1.1.0');
      node.setOsRelease(release);
      bootID = 'boot-2';
      node.reboot(bootID);
      return result;
    },
  });
  await superviseUntilIdle(memory);
  isRecorded = true;
  if (isReplaced) {
    replace(secrets.harmless);
    await superviseUntilIdle(memory);
  }
  replace(secrets.wanted);
  memory.setNode((node) => ordered(node, vocabulary, '2026-01-01T00:00:00Z'));
  await superviseUntilIdle(memory);
  note();
  return lines;
}

// Records the nodes that the tests beside it finish. It is run on the release that is to be
// recorded, from packages/node-update in a checkout of it, built, that this folder was copied into:
//   tsup test/stored/record.ts --no-config --format esm \
//     -d .tsbuild/record
//   node .tsbuild/record/record.js DIRECTORY
const directory = process.argv[2];
if (directory === undefined) throw new Error('usage: record.js DIRECTORY');
await mkdir(directory, { recursive: true });
for (const course of courses) {
  const lines = await record(course);
  await writeFile(join(directory, `${course.name}.golden.jsonl`), `${lines.join('\n')}\n`);
  console.log(`${course.name}: ${lines.length} states`);
}
