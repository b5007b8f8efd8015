import { marks, type Node, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { lines, runCommand } from '../run-command.js';

const candidate = { [marks.candidate]: 'true' };
const failed = { ...candidate, [marks.selected]: 'true', [marks.updateResult]: 'failed' };

const node = (
  name: string,
  labels: Record<string, string>,
  reason = 'CandidateForUpdate',
  annotations = {},
): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { [marks.pool]: 'gpu', ...labels }, annotations },
  status: {
    conditions: [
      { type: 'Ready', status: 'True' },
      { type: 'InPlaceUpdate', status: 'True', reason, lastTransitionTime: '2026-11-30T11:00:00Z' },
    ],
  },
});

let shoot: Landscape;
const refuse = (resource: string, code: number): void => {
  shoot.cluster.faults.add({
    match: { resource },
    effect: { type: 'error', code, reason: code === 403 ? 'Forbidden' : 'NotFound' },
  });
};

beforeEach(async () => {
  shoot = await startLandscape([]);
  const nodes = [
    node('gpu-1', {}, 'UpdateSuccessful'),
    node('gpu-2', failed, 'UpdateFailed', {
      [marks.updateFailedReason]: 'disk full',
      [marks.updatingOsVersion]: '2.0',
    }),
    node('gpu-3', candidate),
    node('gpu-4', candidate, undefined, { 'inplace.gardener.cloud/hold': '{"reason":"exam"}' }),
  ];
  for (const shootNode of nodes) shoot.cluster.store.put(resources.nodes, shootNode);
  const spec = { nodeName: 'gpu-3', containers: [{ name: 'main', image: 'notebook' }] };
  shoot.cluster.store.put(resources.pods, {
    metadata: { namespace: 'lab', name: 'notebook' },
    spec,
    status: { phase: 'Running' },
  });
});

afterEach(() => shoot.stop());

describe.each([403, 404])('in a cluster that answers %d for machines', (code) => {
  beforeEach(() =>
    ['machinedeployments', 'machinesets', 'machines', 'leases', 'configmaps'].forEach((name) =>
      refuse(name, code),
    ),
  );

  it('status shows the pool and says what it cannot know', async () => {
    expect(await shoot.inplace('status')).toEqual({
      code: 0,
      stdout: lines(
        'gpu: stopped. The update of gpu-2 failed: disk full.',
        '',
        'NAME   STRATEGY    NODES   UPDATED   FAILED   UNAVAILABLE   LIMIT       STATE',
        'gpu    <unknown>   4       1         1        1             <unknown>   Failed',
        '',
        'NAME    POOL   PHASE       UPDATED   REASON',
        'gpu-1   gpu    Idle        true      DONE',
        'gpu-2   gpu    Failed      false     FAILED',
        'gpu-3   gpu    Candidate   false     SELECTION',
        'gpu-4   gpu    Candidate   false     HELD',
        '',
        'pool gpu needs manual action (FAILED)',
        'FAILED: gpu-2',
        '  disk full; fix the cause, then run kubectl inplace retry gpu-2',
        'SELECTION: gpu-3',
        '  waiting to be selected; in a manual pool, run kubectl inplace roll gpu',
        'HELD: gpu-4',
        '  held until it is released (exam); to end the hold, run kubectl inplace release gpu-4',
      ),
      stderr: lines(
        'note: Gardener updates held nodes too if their pool is automatic, which the nodes do not show',
        ...(code === 403
          ? [
              'note: you may not read the Lease of roll, so soaks and nodes that are degraded, lost or set aside are not shown',
            ]
          : []),
      ),
    });
  });

  it.each([
    ['status', false],
    ['explain gpu-2', false],
    ['retry gpu-2 --dry-run=client', false],
    ['status -o wide', true],
    ['simulate', true],
    ['select gpu-3 --dry-run=client', true],
  ])(
    '%s mentions the machines only if its answer depends on them: %s',
    async (command, isMentioned) => {
      const { code, stderr } = await shoot.inplace(...command.split(' '));
      expect([code, stderr.includes('no machines are visible')]).toEqual([0, isMentioned]);
    },
  );

  it.each(['status', 'explain gpu', 'explain gpu-3', 'drain-check gpu', 'lint'])(
    '%s gives the same answer on files',
    async (command) => {
      const { stdout } = await shoot.inplace(...command.split(' '));
      expect(
        await runCommand([...command.split(' '), '-f', '-'], { stdin: shoot.cluster.save() }),
      ).toMatchObject({ code: 0, stdout });
    },
  );

  it('select warns about pods, labels candidates and skips held nodes', async () => {
    const { stdout, stderr } = await shoot.inplace('select', '--all', '--pool', 'gpu', '--yes');
    expect(stdout).toBe('node/gpu-3 selected\n');
    expect(stderr).toMatch(/skipping node\/gpu-4.*lab\/notebook has no controller/s);
    expect(shoot.node('gpu-3').metadata?.labels?.[marks.selected]).toBe('true');
  });

  it('retry clears the result and resets the condition, without a claim', async () => {
    expect((await shoot.inplace('retry', 'gpu-2', '--yes')).code).toBe(0);
    const { metadata, status } = shoot.node('gpu-2');
    expect({ ...metadata?.labels, ...metadata?.annotations }).toEqual({
      [marks.pool]: 'gpu',
      ...candidate,
      [marks.selected]: 'true',
    });
    expect(status?.conditions?.find(({ type }) => type === 'InPlaceUpdate')?.reason).toBe(
      'CandidateForUpdate',
    );
  });

  it.each([
    [
      'that is cordoned, with a start time',
      true,
      { [marks.gardenletDrainStart]: '2026-11-30T12:00:00.000Z' },
    ],
    ['that is not cordoned, within its limit', false, {}],
  ])(
    'retry has gardenlet drain a control plane node of a self-hosted Shoot %s',
    async (_, unschedulable, start) => {
      const failed = node(
        'gpu-2',
        { [marks.controlPlane]: '', [marks.updateResult]: 'failed' },
        'UpdateFailed',
      );
      const annotations = {
        [marks.updatingOsVersion]: '1592.4.0',
        [marks.updateFailedReason]: 'rolled back',
      };
      shoot.changeNode('gpu-2', () => ({
        ...failed,
        metadata: { ...failed.metadata, annotations },
        spec: { unschedulable },
      }));
      expect((await shoot.inplace('retry', 'gpu-2', '--yes')).code).toBe(0);
      expect(shoot.node('gpu-2').metadata?.labels).toEqual({
        [marks.pool]: 'gpu',
        [marks.controlPlane]: '',
      });
      expect(shoot.node('gpu-2').metadata?.annotations).toEqual({
        [marks.gardenletNeedsDrain]: 'true',
        ...start,
      });
    },
  );

  it('status --watch redraws in place, without access to pods', async () => {
    refuse('pods', 403);
    const interrupt = new AbortController();
    const frames: string[] = [];
    const write = (text: string): void =>
      frames.push(text) === 1
        ? shoot.changeNode('gpu-3', () => node('gpu-3', {}, 'UpdateSuccessful'))
        : interrupt.abort();
    const outcome = await shoot.inplaceWith(
      { stdout: { write, isTTY: true }, signal: interrupt.signal },
      'status',
      '--watch',
    );
    expect(outcome).toMatchObject({
      code: 130,
      stderr: expect.stringContaining('you may not list pods'),
    });
    expect(frames[1]).toContain(`\u001B[${frames[0]!.split('\n').length - 1}F`);
    expect(frames[1]).toMatch(/^gpu +<unknown> +4 +2 +1 /m);
  });
});

describe('with nodes alone', () => {
  it.each([
    ['select gpu-3 gpu-1 --yes', 'NO_CANDIDATE'],
    ['select gpu-3 gpu-4 --yes', 'HELD'],
    ['select --all --yes', 'USAGE'],
    ['retry gpu-2 gpu-3 --yes', 'NOT_FAILED'],
    ['pause gpu', 'NO_MACHINES'],
    ['drain-check cpu', 'POOL_UNKNOWN'],
    ['drain-check --fail-on all', 'USAGE'],
  ])('%s fails with %s and changes nothing', async (command, problem) => {
    refuse('machinedeployments', 404);
    const before = shoot.cluster.store.list(resources.nodes);
    expect(await shoot.inplace(...command.split(' '))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`(${problem})`),
    });
    expect(shoot.cluster.store.list(resources.nodes)).toEqual(before);
  });

  it.each([
    ['11:19', 'NOT_FAILED', 'ReadyForUpdate'],
    ['11:21', 'has only timed out', 'CandidateForUpdate'],
  ])(
    'retry at %s of a node that has waited for its agent since 11:00 says %s',
    async (time, text, reason) => {
      shoot.changeNode('gpu-3', () =>
        node('gpu-3', { ...candidate, [marks.selected]: 'true' }, 'ReadyForUpdate'),
      );
      const { stderr } = await shoot.inplaceWith(
        { now: () => new Date(`2026-11-30T${time}:00Z`) },
        'retry',
        'gpu-3',
        '--yes',
      );
      expect(stderr).toContain(text);
      expect(shoot.node('gpu-3').status?.conditions).toContainEqual(
        expect.objectContaining({ reason }),
      );
    },
  );

  it('drain-check gives kind, reason and cure, and fails on request', async () => {
    const { code, stdout } = await shoot.inplace('drain-check', 'gpu', '--fail-on', 'disrupts');
    expect({ code, stdout: stdout.replace(/autoscaler.*/, 'autoscaler') }).toEqual({
      code: 1,
      stdout: lines(
        'BARE_POD: disrupts the workload',
        '  lab/notebook on gpu-3 has no controller, so it is not recreated after eviction',
        '  help: save its work, or run it from a Deployment, StatefulSet or Job',
        '',
        'Room for pool gpu: unknown, because no node shows status.allocatable.',
        '',
        'note: not considered: the size of 4 nodes without a readable status.allocatable',
        'note: not considered: an autoscaler',
        'Checked 3 nodes. 1 pod on 1 node affected.',
      ),
    });
  });

  it('drain-check infers the features that a pod needs', async () => {
    const declared = {
      declaredFeatures: ['RestartAllContainersOnContainerExits'],
      nodeInfo: { kubeletVersion: 'v1.36.2' },
    };
    shoot.changeNode('gpu-3', (found) => ({ ...found, status: { ...found.status, ...declared } }));
    const containers = [{ name: 'main', restartPolicyRules: [{ action: 'RestartAllContainers' }] }];
    shoot.cluster.store.put(resources.pods, {
      metadata: { namespace: 'lab', name: 'trainer' },
      spec: { nodeName: 'gpu-3', containers },
    });
    expect((await shoot.inplace('drain-check', 'gpu-3')).stdout).toContain(
      'lab/trainer on gpu-3 needs RestartAllContainersOnContainerExits',
    );
  });

  it('drain-check gives no all-clear without seeing pods', async () => {
    refuse('pods', 403);
    expect((await shoot.inplace('drain-check')).stderr).toContain('(ACCESS_MISSING)');
    expect(
      (await runCommand(['drain-check', '-f', '-'], { stdin: JSON.stringify(node('a', {})) }))
        .stderr,
    ).toContain('(NO_PODS)');
  });

  it.each([{}, { nodeName: 'elsewhere' }])(
    'drain-check gives no all-clear if the only pod has the spec %j',
    async (spec) => {
      const items = [
        node('a', {}),
        { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec },
      ];
      const outcome = await runCommand(['drain-check', '-f', '-'], {
        stdin: JSON.stringify({ kind: 'List', items }),
      });
      expect(outcome).toEqual({
        code: 1,
        stdout: '',
        stderr: expect.stringContaining('spec.nodeName (NO_PODS)'),
      });
    },
  );

  it.each(['drain-check', 'simulate'])(
    '%s names local PersistentVolumes, or says that it cannot see them',
    async (command) => {
      const { store } = shoot.cluster;
      const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
      store.put(resources.pods, {
        metadata: { namespace: 'lab', name: 'db' },
        spec: { nodeName: 'gpu-3', volumes },
      });
      const spec = { claimRef: { namespace: 'lab', name: 'data' }, hostPath: { path: '/data' } };
      store.put(resources.persistentVolumes, { metadata: { name: 'disk' }, spec });
      const { stdout } = await shoot.inplace(command);
      expect(stdout).toContain(
        'lab/db on gpu-3 has persistent volumes that no other node can mount (data)',
      );
      expect((await runCommand([command, '-f', '-'], { stdin: shoot.cluster.save() })).stdout).toBe(
        stdout,
      );
      refuse('persistentvolumes', 403);
      expect(await shoot.inplace(command)).toMatchObject({
        code: 0,
        stderr: expect.stringContaining('local volumes were not checked'),
      });
    },
  );

  it.each([['status'], ['explain', 'gpu-3']])(
    '%s reads ResourceSlices only during a rollout, and does without them',
    async (...command) => {
      let reads = 0;
      shoot.cluster.onRequest(({ resource }) => {
        reads += Number(resource === 'resourceslices');
      });
      const outcome = await shoot.inplace(...command);
      refuse('resourceslices', 404);
      expect([await shoot.inplace(...command), reads]).toEqual([outcome, 2]);
      for (const { metadata } of shoot.cluster.store.list(resources.nodes)) {
        shoot.cluster.store.put(
          resources.nodes,
          node(metadata?.name ?? '', {}, 'UpdateSuccessful'),
        );
      }
      await shoot.inplace(...command);
      expect(reads).toBe(2);
    },
  );

  it('5,000 nodes fit a small terminal, failures first', async () => {
    const items = Array.from({ length: 5000 }, (_, index) => {
      if (index === 4999) return node(`gpu-${index}`, failed);
      return node(`gpu-${index}`, index < 2500 ? {} : candidate);
    });
    let text = '';
    const stdout = {
      write: (part: string) => {
        text += part;
      },
      isTTY: true,
      columns: 80,
    };
    await runCommand(['status', '-f', '-'], {
      stdin: JSON.stringify({ kind: 'List', items }),
      stdout,
    });
    expect(text).toBe(
      lines(
        'gpu: stopped. The update of gpu-4999 failed: the node agent reported a failure.',
        '',
        'gpu  Failed   [########--------] 2500/5000 updated, 1 failed, 1 unavailable',
        '',
        'pool gpu needs manual action (FAILED)',
        'FAILED: gpu-4999',
        '  the node agent reported a failure; fix the cause, then run',
        '    kubectl inplace retry gpu-4999',
        'SELECTION: gpu-2500, gpu-2501, gpu-2502, gpu-2503, gpu-2504 and 2494 more',
        '  waiting to be selected; in a manual pool, run kubectl inplace roll gpu',
        '',
        'Use -o wide to list every node.',
      ),
    );
  });
});

it.each([false, true])(
  "explain follows a conductor's policy and the Shoot's window (machines visible: %s)",
  async (hasMachines) => {
    const { store } = shoot.cluster;
    const { deployment, oldSet, machines } = poolFixture('gpu', 'Manual', 4);
    if (hasMachines) {
      store.put(resources.machineDeployments, deployment);
      store.put(resources.machineSets, oldSet);
      for (const machine of machines) store.put(resources.machines, machine);
    }
    const record = {
      version: 1,
      startedAt: '2026-11-30T11:00:00Z',
      maxUnavailable: 2,
      slots: [],
      finished: [],
      finishedCount: 0,
      policy: { window: 'shoot' },
    };
    const annotations = { 'inplace.gardener.cloud/conductor-record': JSON.stringify(record) };
    store.put(resources.leases, {
      metadata: { namespace: 'kube-system', name: 'inplace-conductor-gpu', annotations },
    });
    const data = { maintenanceBegin: '220000+0000', maintenanceEnd: '230000+0000' };
    store.put(resources.configMaps, {
      metadata: { namespace: 'kube-system', name: 'shoot-info' },
      data,
    });
    expect((await shoot.inplace('explain', 'gpu-3')).stdout).toContain('HELD_BY_POD');

    store.put(resources.pods, {
      metadata: { namespace: 'lab', name: 'notebook' },
      spec: { nodeName: 'gpu-3' },
      status: { phase: 'Succeeded' },
    });
    const { stdout } = await shoot.inplace('explain', 'gpu-3');
    expect(stdout).toMatch(/WINDOW_CLOSED: .*can start at 2026-11-30T22:00/);
    expect(
      (await runCommand(['explain', 'gpu-3', '-f', '-'], { stdin: shoot.cluster.save() })).stdout,
    ).toBe(stdout);
  },
);
