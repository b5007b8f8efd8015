import { marks, type Node, resources } from '@gardener-inplace/api';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import { describe, expect, it } from '@jest/globals';
import { changeText } from '../../src/output/versions.js';
import { gpuNode } from '../conductor/shoot-cluster.js';
import { startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { belowHeadlines, type Given, lines, runCommand } from '../run-command.js';

const candidate = { [marks.candidate]: 'true' };
const selected = { ...candidate, [marks.selected]: 'true' };
const running = (node: Node, kubelet: string, os: string): Node => ({
  ...node,
  kind: 'Node',
  status: {
    ...node.status,
    nodeInfo: { kubeletVersion: `v${kubelet}`, osImage: `Garden Linux ${os}` },
  },
});
const old = (
  name: string,
  labels: Record<string, string> = candidate,
  reason = 'CandidateForUpdate',
): Node => running(gpuNode(name, labels, reason), '1.35.4', '1592.1');
const done = running(gpuNode('gpu-1', {}, 'UpdateSuccessful'), '1.36.2', '1592.4');
const both = 'kubelet 1.35.4 -> 1.36.2; OS Garden Linux 1592.1 -> 1592.4';

async function shown(line: string, items: readonly object[], given: Given = {}): Promise<string> {
  const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  return (await runCommand([...line.split(' '), '-f', '-'], { stdin, ...given })).stdout;
}
const poolRow = async (items: readonly object[]): Promise<readonly string[]> =>
  belowHeadlines(await shown('status -o wide', items))
    .split('\n')[1]!
    .split(/ {3,}/);

it.each([
  [['1.0'], '1.0', '1.0'],
  [[], '2.0', '2.0'],
  [['1.0'], undefined, '1.0 -> <unknown>'],
  [['OS 1', 'OS 2', 'OS 3'], 'OS 3', 'OS 1, 2 -> 3'],
  [['1', '2', '3'], '4', '1 and 2 more -> 4'],
  [['Ubuntu 24.04'], 'Garden Linux 1592', 'Ubuntu 24.04 -> Garden Linux 1592'],
  [[], undefined, undefined],
])('from %j to %s reads %s', (from, to, text) => {
  expect(changeText({ from, to })).toBe(text);
});

describe('status', () => {
  const versions = ['1.35.4 -> 1.36.2', 'Garden Linux 1592.1 -> 1592.4'];

  it.each<[string, readonly Node[], readonly string[]]>([
    ['Waiting', [done, old('gpu-2')], versions],
    ['Updating', [done, old('gpu-2', selected, 'SelectedForUpdate')], versions],
    ['Complete', [done], ['1.36.2', 'Garden Linux 1592.4']],
  ])('shows the versions of a pool that is %s', async (state, nodes, cells) => {
    expect((await poolRow(nodes)).slice(-3)).toEqual([state, ...cells]);
    expect(await shown('status', nodes)).toContain(`\npool gpu: kubelet ${cells.join('; OS ')}\n`);
  });

  it('shows them for each node in the wide table', async () => {
    expect(await shown('status -o wide', [done, old('gpu-2')])).toMatch(
      /^gpu-2 .* 1\.35\.4 +Garden Linux 1592\.1 +Candidate/m,
    );
  });

  it('shows them in the summary of a large cluster', async () => {
    let text = '';
    const nodes = Array.from({ length: 101 }, (_, index) => old(`old-${index}`));
    await shown('status', [done, ...nodes], {
      stdout: {
        isTTY: true,
        write: (part) => {
          text += part;
        },
      },
    });
    expect(belowHeadlines(text).split('\n')[1]).toBe(`  ${both}`);
  });

  it("shows a conductor's limit beside the machines", async () => {
    const { deployment, oldSet, machines } = poolFixture('gpu', 'Manual', 2);
    const record = {
      version: 1,
      startedAt: '2026-11-30T11:00:00Z',
      maxUnavailable: 2,
      slots: [],
      finished: [],
      finishedCount: 0,
    };
    const annotations = { 'inplace.gardener.cloud/conductor-record': JSON.stringify(record) };
    const lease = { kind: 'Lease', metadata: { ...conductorLease('gpu'), annotations } };
    const row = await poolRow([deployment, oldSet, ...machines, old('gpu-1'), old('gpu-2'), lease]);
    expect(row.slice(0, 8)).toEqual(['gpu', 'Manual', '2', '0', '0', '0', '2', 'Waiting']);
  });
});

describe("before the first node is updated, the agents' Secret", () => {
  const config = (os: string): string =>
    `spec:\n  inPlaceUpdates: {kubelet: 1.36.2, operatingSystemVersion: ${os}}\n`;
  const open = ['1.35.4 -> <unknown>', 'Garden Linux 1592.1 -> <unknown>'];

  it.each([
    [
      'gives the target',
      'new',
      config('1592.4.0'),
      ['1.35.4 -> 1.36.2', 'Garden Linux 1592.1 -> 1592.4.0'],
    ],
    [
      'may keep the operating system',
      'new',
      config('1592.1.0'),
      ['1.35.4 -> 1.36.2', 'Garden Linux 1592.1'],
    ],
    ['says nothing while the nodes have applied it', 'old', config('1592.4.0'), open],
    ['may be damaged', 'new', 'spec: [', open],
    ['may hold something else', 'new', 'spec: {inPlaceUpdates: 5}', open],
    ['may be missing', 'new', undefined, open],
  ])('%s', async (_, checksum, text, cells) => {
    const shoot = await startLandscape([]);
    const node = old('gpu-1', { ...candidate, [marks.nodeAgentSecretName]: 'agents' });
    shoot.cluster.store.put(resources.nodes, {
      ...node,
      metadata: { ...node.metadata, annotations: { [marks.appliedChecksum]: 'old' } },
    });
    const metadata = {
      namespace: 'kube-system',
      name: 'agents',
      annotations: { [marks.secretChecksum]: checksum },
    };
    if (text !== undefined) {
      shoot.cluster.store.put(resources.secrets, { metadata, data: { 'osc.yaml': btoa(text) } });
    }
    const { stdout, stderr } = await shoot.inplace('status');
    await shoot.stop();
    expect([/: kubelet (.*); OS (.*)/.exec(stdout)?.slice(1), stderr]).toEqual([cells, '']);
  });
});

it('explain leads with the failure, and keeps transitions for -o wide', async () => {
  const { deployment, oldSet, machines } = poolFixture('gpu', 'Manual', 1);
  const items = [
    deployment,
    oldSet,
    ...machines,
    old('gpu-1', { ...selected, [marks.updateResult]: 'failed' }, 'UpdateFailed'),
  ];
  expect(await shown('explain gpu-1', items)).toBe(
    lines(
      'node/gpu-1 of pool gpu: Failed',
      '  FAILED: the node agent reported a failure; fix the cause, then run kubectl inplace retry gpu-1 -n shoot--dev--demo',
      '  versions: kubelet 1.35.4 -> <unknown>; OS Garden Linux 1592.1 -> <unknown>',
      '  machine: machine-gpu-1, outdated',
    ),
  );
  expect(await shown('explain gpu-1 -o wide', items)).toContain('possible transitions:');
});

describe('the timeline', () => {
  const shootInfo = {
    kind: 'ConfigMap',
    metadata: { namespace: 'kube-system', name: 'shoot-info' },
    data: { projectName: 'dev', shootName: '<demo>' },
  };

  it.each(['status', 'simulate'])('of %s names the cluster and the versions', async (command) => {
    const page = await shown(`${command} -o html`, [done, old('gpu-2'), shootInfo]);
    expect(page).toMatch(/<h1>[\w ]+: dev\/&lt;demo&gt;<\/h1>/);
    expect(page).toContain(both.replaceAll('->', '→'));
  });

  it('has canary and soak in its legend, and the zone beside each time', async () => {
    const page = await shown('simulate -o html --soak 1h --time-zone Asia/Tokyo', [
      old('gpu-1'),
      old('gpu-2'),
    ]);
    expect(/<ul class="legend">.*<\/ul>/.exec(page)?.[0]).toMatch(/Canary.*Soak/);
    expect(page).toContain('Soak: Nov 30, 21:10:00 to Nov 30, 22:10:00 (Asia/Tokyo)');
  });
});
