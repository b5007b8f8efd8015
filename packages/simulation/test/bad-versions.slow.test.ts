import { afterEach, describe, expect, it } from '@jest/globals';
import { type Node, type Pod, resources } from '@gardener-inplace/api';
import {
  type MemoryHost,
  memoryHost,
  type Reboot,
  startKubelets,
  startNodeLifecycle,
  startScheduler,
  startWorkloads,
} from '../src/index.js';
import { nodeNamed, startVirtualWorld } from './world.js';

const minute = 60_000;
let world: Awaited<ReturnType<typeof startVirtualWorld>>;
let actors: readonly { readonly stopped: Promise<void> }[];
let host: MemoryHost;
afterEach(() => world.stop(...actors));

const node = (): Node | undefined => world.list<Node>(resources.nodes)[0];
const pods = (): readonly Pod[] => world.list<Pod>(resources.pods);
const conditionsOf = (object: Node | Pod | undefined) =>
  Object.fromEntries((object?.status?.conditions ?? []).map(({ type, status }) => [type, status]));

async function wait(milliseconds: number): Promise<void> {
  let isOver = false;
  world.time.clock.startTimer(milliseconds, () => {
    isOver = true;
  });
  await world.time.runUntil(() => isOver);
}

/** One node with one pod, ten seconds after a reboot. */
async function rebootInto(
  reboot: Pick<Reboot, 'facts' | 'later'>,
  kind: 'DaemonSet' | 'Deployment' = 'DaemonSet',
): Promise<void> {
  world = await startVirtualWorld();
  const { surroundings, signal, time } = world;
  const kubelets = startKubelets({ ...surroundings, leases: 'none' }, signal);
  const scheduler = startScheduler({ ...surroundings, features: { version: '1.36.2' } }, signal);
  actors = [
    kubelets,
    scheduler,
    startWorkloads(surroundings, signal),
    startNodeLifecycle(surroundings, signal),
  ];
  host = memoryHost({
    osImage: 'Garden Linux 1443.8.0',
    kubeletVersion: '1.36.2',
    conditions: { KernelDeadlock: false },
  });
  const spec = { taints: [{ key: 'dedicated', effect: 'PreferNoSchedule' as const }] };
  kubelets.join(
    {
      ...nodeNamed('n1'),
      spec,
      status: { allocatable: { memory: '64Gi', 'nvidia.com/gpu': '8' } },
    },
    host,
  );
  await surroundings.client.create(
    kind === 'DaemonSet' ? resources.daemonSets : resources.deployments,
    {
      metadata: { name: 'app', namespace: 'default' },
      spec: {
        template: { spec: { containers: [{ name: 'main', image: 'registry.example/app:1' }] } },
      },
    },
  );
  await time.runUntil(() => conditionsOf(pods()[0])['Ready'] === 'True');
  void host.reboot({ ...reboot, clock: time.clock, signal });
  await wait(minute + 10_000);
}

describe('a host that comes back degraded', () => {
  it('reports fewer devices, and keeps the other resources', async () => {
    await rebootInto({ facts: { allocatable: { 'nvidia.com/gpu': '0' } } });
    expect(node()?.status?.allocatable).toEqual({ memory: '64Gi', 'nvidia.com/gpu': '0' });
  });

  it('reports a problem condition beside Ready', async () => {
    await rebootInto({ facts: { conditions: { KernelDeadlock: true } } });
    expect(conditionsOf(node())).toEqual({ Ready: 'True', KernelDeadlock: 'True' });
  });

  it('has a taint for as long as its facts list it, and keeps those of others', async () => {
    const keys = () => node()?.spec?.taints?.map(({ key }) => key);
    await rebootInto({ facts: { taints: [{ key: 'example.com/xid', effect: 'NoSchedule' }] } });
    expect(keys()).toEqual(['dedicated', 'example.com/xid']);
    host.change({ taints: [] });
    await wait(1000);
    expect(keys()).toEqual(['dedicated']);
  });

  it('shows a late fault only when it is due', async () => {
    await rebootInto({
      later: { milliseconds: 5 * minute, facts: { allocatable: { 'nvidia.com/gpu': '7' } } },
    });
    await wait(4 * minute);
    expect(node()?.status?.allocatable?.['nvidia.com/gpu']).toBe('8');
    await wait(minute);
    expect(node()?.status?.allocatable?.['nvidia.com/gpu']).toBe('7');
  });

  it('loses a late fault with the next reboot', async () => {
    await rebootInto({ later: { milliseconds: 5 * minute, facts: { isUp: false } } });
    void host.reboot({ clock: world.time.clock });
    await wait(10 * minute);
    expect(conditionsOf(node())['Ready']).toBe('True');
  });
});

describe('a pod on such a host', () => {
  it.each([
    ['unready', 'False', { restartCount: 0, state: { running: {} } }],
    [
      'crash-looping',
      'False',
      {
        restartCount: 5,
        state: { waiting: { reason: 'CrashLoopBackOff' } },
        lastState: { terminated: { exitCode: 1 } },
      },
    ],
    [
      'completing',
      'True',
      { restartCount: 3, state: { running: {} }, lastState: { terminated: { exitCode: 0 } } },
    ],
  ] as const)(
    'that is %s has Ready=%s after 21 minutes, and recovers with the host',
    async (behavior, ready, container) => {
      await rebootInto({ facts: { podBehavior: () => behavior } });
      await wait(21 * minute);
      expect(conditionsOf(pods()[0])['Ready']).toBe(ready);
      expect(pods()[0]?.status).toMatchObject({ phase: 'Running', containerStatuses: [container] });
      host.change({ podBehavior: () => 'healthy' });
      await wait(1000);
      expect(conditionsOf(pods()[0])['Ready']).toBe('True');
      expect(pods()[0]?.status?.containerStatuses?.[0]?.state).toEqual({
        running: { startedAt: expect.any(String) },
      });
    },
  );

  it.each([
    ['DaemonSet', 1],
    ['Deployment', 12],
  ] as const)(
    'is rejected again and again, ever more slowly; after half an hour a %s has %i failed pods',
    async (kind, count) => {
      await rebootInto({ facts: { podBehavior: () => 'rejected' } }, kind);
      await wait(30 * minute);
      expect(pods().map(({ status }) => `${status?.phase} ${status?.reason}`)).toEqual(
        Array(count).fill('Failed UnexpectedAdmissionError'),
      );
    },
  );
});

describe('a host that dies', () => {
  it.each([
    ['in the reboot', { facts: { isUp: false } }],
    ['later', { later: { milliseconds: 2 * minute, facts: { isUp: false } } }],
  ])('%s loses its Node and pods for good once the Node is deleted', async (_, reboot) => {
    await rebootInto(reboot);
    await wait(5 * minute);
    expect(conditionsOf(node())['Ready']).toBe('Unknown');
    await world.surroundings.client.delete(resources.nodes, { name: 'n1' });
    await wait(minute);
    expect([node(), pods()]).toEqual([undefined, []]);
  });

  it('registers a new Node when it comes back', async () => {
    await rebootInto({
      facts: { isUp: false },
      later: { milliseconds: 5 * minute, facts: { isUp: true } },
    });
    const uid = node()?.metadata?.uid;
    await world.surroundings.client.delete(resources.nodes, { name: 'n1' });
    await wait(6 * minute);
    expect(node()?.metadata?.uid).not.toBe(uid);
    expect([conditionsOf(node())['Ready'], conditionsOf(pods()[0])['Ready']]).toEqual([
      'True',
      'True',
    ]);
  });
});
