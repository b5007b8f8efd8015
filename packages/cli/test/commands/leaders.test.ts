import { type Node, resources } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { namespace, poolFixture } from '../landscape/pools.js';

const prefix = 'node.machine.sapcloud.io';
let landscape: Landscape;

beforeEach(async () => {
  landscape = await startLandscape([poolFixture('workers', 'Auto', 2)]);
});

afterEach(() => landscape.stop());

/** The commands run at noon. */
const lease = (name: string, renewTime: string): unknown =>
  landscape.cluster.store.put(resources.leases, {
    metadata: { name, namespace },
    spec: { holderIdentity: 'pod-1', leaseDurationSeconds: 15, renewTime },
  } as never);

const failed = ({ metadata, ...node }: Node): Node => ({
  ...node,
  metadata: {
    ...metadata,
    labels: {
      ...metadata?.labels,
      [`${prefix}/selected-for-update`]: 'true',
      [`${prefix}/update-result`]: 'failed',
    },
    annotations: { [`node-agent.gardener.cloud/updating-operating-system-version`]: '1592.4.0' },
  },
  status: {
    ...node.status,
    conditions: [
      { type: 'InPlaceUpdate', status: 'True', reason: 'UpdateFailed' },
      ...(node.status?.conditions ?? []),
    ],
  },
});

const selected =
  (reason: string, ready: 'True' | 'Unknown', since = '11:58') =>
  ({ metadata, ...node }: Node): Node => ({
    ...node,
    metadata: {
      ...metadata,
      labels: { ...metadata?.labels, [`${prefix}/selected-for-update`]: 'true' },
    },
    status: {
      ...node.status,
      conditions: [
        {
          type: 'InPlaceUpdate',
          status: 'True',
          reason,
          lastTransitionTime: `2026-11-30T${since}:00Z`,
        },
        { type: 'Ready', status: ready },
      ],
    },
  });

describe('where machine-controller-manager leads', () => {
  beforeEach(() => {
    lease('machine-controller-manager', '2026-11-30T11:59:58Z');
  });

  it('status and explain say so, and what it does', async () => {
    landscape.changeNode('workers-1', failed);
    expect((await landscape.inplace('status')).stdout).toContain(
      'pool workers is led by machine-controller-manager\n',
    );
    const { stdout } = await landscape.inplace('explain', 'workers');
    expect(stdout).toContain('  led by machine-controller-manager\n');
    expect(stdout).toContain(
      'machine-controller-manager selects no more nodes while these are unavailable: workers-1 (failed)',
    );
    expect(stdout).not.toContain('next steps');
  });

  it.each([
    ['is being drained', 'QUEUED', selected('SelectedForUpdate', 'True')],
    ['is rebooting', 'QUEUED', selected('ReadyForUpdate', 'Unknown')],
    [
      'has been draining for too long',
      'NO_FREE_SLOT',
      selected('SelectedForUpdate', 'True', '01:00'),
    ],
    [
      'has been updating for too long',
      'NO_FREE_SLOT',
      selected('ReadyForUpdate', 'Unknown', '01:00'),
    ],
    ['went down during its drain', 'NO_FREE_SLOT', selected('SelectedForUpdate', 'Unknown')],
    ['has failed', 'NO_FREE_SLOT', failed],
  ])('status shows a node behind one that %s as %s', async (_, reason, change) => {
    landscape.changeNode('workers-1', change);
    expect((await landscape.inplace('status')).stdout).toMatch(
      new RegExp(`workers-2 .* ${reason}`),
    );
  });

  it('plan shows no decisions that nobody carries out', async () => {
    const { stdout, stderr } = await landscape.inplace('plan');
    expect(stdout).toBe('Nothing to do right now.\n');
    expect(stderr).toContain('pool workers is led by machine-controller-manager');
  });

  it('a retry leaves the node as that one drains it again', async () => {
    landscape.changeNode('workers-1', failed);
    expect((await landscape.inplace('retry', 'workers-1', '--yes')).stdout).toBe(
      'node/workers-1 retried\n',
    );
    const node = landscape.node('workers-1');
    expect(
      Object.keys(node.metadata?.labels ?? {})
        .filter((key) => key.startsWith(prefix))
        .sort(),
    ).toEqual([`${prefix}/candidate-for-update`, `${prefix}/selected-for-update`]);
    expect(node.status?.conditions?.find(({ type }) => type === 'InPlaceUpdate')?.reason).toBe(
      'CandidateForUpdate',
    );
    expect(node.metadata?.annotations ?? {}).toEqual({});
    expect(decodeNode(node).marks.claim).toBeUndefined();
  });
});

it.each([
  [
    'our controller',
    'gardener-inplace-controller',
    '2026-11-30T11:59:58Z',
    'pool workers is led by gardener-inplace-controller',
  ],
  ['nobody', 'gardener-inplace-controller', '2026-11-30T11:00:00Z', 'start one of them'],
])('status tells that %s leads', async (_, name, renewTime, line) => {
  lease(name, renewTime);
  expect((await landscape.inplace('status')).stdout).toContain(`${line}\n`);
});

it('status names no leader where only machine-controller-manager is known to be down', async () => {
  lease('machine-controller-manager', '2026-11-30T11:00:00Z');
  expect((await landscape.inplace('status')).stdout).not.toContain('is led by');
});

describe('a pool with the strategy RollingUpdate', () => {
  beforeEach(() => {
    const template = {
      metadata: { labels: { 'worker.gardener.cloud/pool': 'general' } },
      spec: { class: { name: 'general' } },
    };
    for (const name of ['general-z1', 'general-z2']) {
      landscape.cluster.store.put(resources.machineDeployments, {
        metadata: { name, namespace },
        spec: { replicas: 1, strategy: { type: 'RollingUpdate' }, template },
      } as never);
    }
  });

  it.each([
    [
      'gardener-inplace-controller',
      [
        'warning: nothing scales, repairs or updates general (RollingUpdate); remove such pools, or go back to machine-controller-manager',
      ],
    ],
    [
      'another-lease',
      [
        'note: only machine-controller-manager scales, repairs or updates general (RollingUpdate); check that it is running',
      ],
    ],
    ['machine-controller-manager', []],
  ])('is named by status beside the Lease %s', async (name, wanted) => {
    lease(name, '2026-11-30T11:59:58Z');
    const { stdout } = await landscape.inplace('status');
    expect(stdout.split('\n').filter((line) => line.includes('general'))).toEqual(wanted);
    expect((await landscape.inplace('status', '-o', 'name')).stderr).toBe(
      wanted.map((line) => `${line}\n`).join(''),
    );
  });

  it('can be asked for by name, and is in the JSON', async () => {
    lease('gardener-inplace-controller', '2026-11-30T11:59:58Z');
    expect(JSON.parse((await landscape.inplace('status', 'general', '-o', 'json')).stdout)).toEqual(
      {
        pools: [],
        otherPools: [
          {
            namespace,
            pool: 'general',
            strategy: 'RollingUpdate',
            leader: 'gardener-inplace-controller',
          },
        ],
      },
    );
  });
});
