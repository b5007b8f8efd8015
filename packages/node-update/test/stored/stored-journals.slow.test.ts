import { describe, expect, it } from '@jest/globals';
import { marks, type Secret } from '@gardener-inplace/api';
import type { Journal, MemoryNode } from '../../src/index.js';
import { paths } from '../../src/paths.js';
import { readStates, type StoredNode, wakeUp } from './stored-node.js';
import { ordered, osRelease, superviseUntilIdle } from './updates.js';

const courses = [
  { folder: 'format-1', course: 'updated-shipped', states: 38, vocabulary: 'shipped' },
  { folder: 'format-1', course: 'updated-gep', states: 38, vocabulary: 'gep' },
  { folder: 'format-1', course: 'failed-shipped', states: 22, vocabulary: 'shipped' },
  { folder: 'format-1', course: 'failed-gep', states: 22, vocabulary: 'gep' },
  { folder: 'format-1', course: 'retried', states: 42, vocabulary: 'shipped' },
  { folder: 'format-1', course: 'replaced', states: 47, vocabulary: 'shipped' },
  { folder: '0.1.0', course: 'updated-shipped', states: 53, vocabulary: 'shipped' },
  { folder: '0.1.0', course: 'updated-gep', states: 53, vocabulary: 'gep' },
  { folder: '0.1.0', course: 'failed-shipped', states: 36, vocabulary: 'shipped' },
  { folder: '0.1.0', course: 'failed-gep', states: 36, vocabulary: 'gep' },
  { folder: '0.1.0', course: 'retried', states: 57, vocabulary: 'shipped' },
  { folder: '0.1.0', course: 'replaced', states: 68, vocabulary: 'shipped' },
] as const;

const success = {
  shipped: { [marks.updateResult]: 'successful' },
  gep: { [marks.updateSuccessful]: 'true' },
} as const;
const failure = {
  shipped: { [marks.updateResult]: 'failed' },
  gep: { [marks.updateFailed]: 'true' },
} as const;

const has = (memory: MemoryNode, labels: Readonly<Record<string, string>>): boolean =>
  Object.entries(labels).every(
    ([name, value]) => memory.node()?.metadata?.labels?.[name] === value,
  );

/**
 * Pods that took the place of those that an agent had deleted already: they run on the updated node
 * and are to stay.
 */
const replacementPods = ({ pods }: StoredNode): StoredNode['pods'] =>
  Object.keys(pods).length > 0
    ? {}
    : {
        'daemon-2': {
          metadata: { name: 'daemon-2', namespace: 'kube-system', uid: '2' },
          spec: { nodeName: 'node-1' },
        },
      };

/** Today's agent on the node, with the orders that the controller gives in the end. */
async function finish(
  stored: StoredNode,
  secret: Secret,
  vocabulary: 'gep' | 'shipped',
): Promise<MemoryNode> {
  const memory = await wakeUp(
    { ...stored, pods: { ...stored.pods, ...replacementPods(stored) } },
    (_, node) => {
      node.setOsRelease(osRelease('1.1.0'));
      node.reboot('boot-2');
      return { exitCode: 0, output: '' };
    },
  );
  memory.setSecret(secret);
  await superviseUntilIdle(memory);
  if (has(memory, success[vocabulary])) return memory;
  // Before the order was given, or after it failed: it is given anew.
  memory.setNode((node) => ordered(node, vocabulary, '2026-01-02T00:00:00Z'));
  await superviseUntilIdle(memory);
  return memory;
}

describe('a node whose agent was killed', () => {
  it.each(courses)(
    '$folder, $course: is brought to its wanted state from every moment',
    async ({ folder, course, states, vocabulary }) => {
      const stored = readStates(folder, course);
      const { secret } = stored.at(-1)!;
      expect(stored).toHaveLength(states);
      for (const [index, state] of stored.entries()) {
        const memory = await finish(state, secret, vocabulary);
        const { labels = {}, annotations = {} } = memory.node()?.metadata ?? {};
        const textOf = (path: string): string | undefined => memory.files.get(path)?.content;
        expect({
          index,
          isSuccessful: has(memory, success[vocabulary]),
          hasFailed: has(memory, failure[vocabulary]),
          checksum: annotations[marks.appliedChecksum],
          files: ['/etc/old', '/etc/passing', '/etc/new', '/opt/bin/kubelet'].map(textOf),
          units: ['extra.service', 'extra.service.d/10.conf'].map((unit) =>
            textOf(`/etc/systemd/system/${unit}`),
          ),
          updates: memory.commands.length,
          pods: [...memory.pods.keys()],
          secretName: labels[marks.nodeAgentSecretName],
        }).toEqual({
          index,
          isSuccessful: true,
          hasFailed: false,
          checksum: secret.metadata?.annotations?.[marks.secretChecksum],
          files: [undefined, undefined, 'new', 'kubelet:1.32.0:kubelet'],
          units: ['[Service]', 'x'],
          updates: state.osRelease === osRelease('1.1.0') ? 0 : 1,
          pods: Object.keys(replacementPods(state)),
          secretName: 'gardener-node-agent-worker-1',
        });
      }
    },
  );
});

describe('a journal of format 1 whose run has no jobs', () => {
  const journalOf = ({ files }: StoredNode) => JSON.parse(files[paths.journal]!.content) as Journal;
  const beforeRestarts = readStates('format-1', 'updated-shipped').find(
    (state) => journalOf(state).run?.done.at(-1) === 'restart-agent',
  )!;

  it.each([
    { commanded: [], restarts: 1 },
    { commanded: ['extra.service'], restarts: 0 },
  ])('with commanded $commanded, restarts a unit $restarts times', async (row) => {
    const journal = journalOf(beforeRestarts);
    const run = { ...journal.run, commanded: row.commanded };
    const file = { content: JSON.stringify({ ...journal, run }), mode: 0o600 };
    const files = { ...beforeRestarts.files, [paths.journal]: file };
    const memory = await wakeUp({ ...beforeRestarts, files }, () => ({ exitCode: 1, output: '' }));
    await superviseUntilIdle(memory);
    expect(memory.jobs).toContain('restart kubelet.service');
    expect(memory.jobs.filter((job) => job === 'restart extra.service')).toHaveLength(row.restarts);
  });
});
