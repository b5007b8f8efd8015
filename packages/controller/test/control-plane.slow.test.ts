import { type MachineDeployment, marks, type Node, resources } from '@gardener-inplace/api';
import { isReady, nameOf } from '@gardener-inplace/api/helpers';
import { afterEach, expect, it } from '@jest/globals';
import { namespace, startVirtualPool, type VirtualPool } from './virtual-pool.js';

let pool: VirtualPool | undefined;
afterEach(async () => {
  await pool?.stop();
  pool = undefined;
});

const masters = ['node-0', 'node-1', 'node-3'];
const isUnavailable = (node: Node): boolean => node.spec?.unschedulable === true || !isReady(node);
const isUpdated = (node: Node): boolean =>
  !isUnavailable(node) && node.status?.nodeInfo?.kubeletVersion === 'v1.36.2';

/** node-0 to node-2 in one pool and the other two in a second, each with a limit of 100%. */
async function startTwoPools(): Promise<VirtualPool> {
  const labelsOf = (name: string) => ({
    ...(masters.includes(name) && { [marks.controlPlane]: '' }),
    ...(name > 'node-2' && { [marks.pool]: 'second' }),
  });
  const started = await startVirtualPool({
    replicas: 3,
    maxUnavailable: 3,
    rebootMilliseconds: [120_000],
    labelsOf,
  });
  const { spec } = started.deployment();
  const labels = { name: 'second-z1', [marks.pool]: 'second' };
  await started.client.create<MachineDeployment>(resources.machineDeployments, {
    metadata: { name: 'second-z1', namespace, labels },
    spec: {
      ...spec,
      replicas: 2,
      selector: { matchLabels: labels },
      template: { ...spec.template, metadata: { labels } },
    },
  });
  return started;
}

it.each([
  ['that keeps running', Infinity],
  ['that is restarted after every seventh write', 7],
])(
  'a controller %s takes one of three control plane nodes in two pools out of service at a time',
  async (_, lifetime) => {
    pool = await startTwoPools();
    const { time, cluster, client, ...world } = pool;
    const start = () => world.startController(undefined, { policy: { maxUnavailable: '100%' } });
    let controller = start();
    await time.runUntil(
      () =>
        world.machines().filter(({ status }) => status?.currentStatus?.phase === 'Running')
          .length === 5,
    );
    await controller.stop();

    const most = { masters: 0, nodes: 0 };
    let writes = 0;
    cluster.onWrite(() => {
      const unavailable = world.nodes().filter(isUnavailable).map(nameOf);
      most.nodes = Math.max(most.nodes, unavailable.length);
      most.masters = Math.max(
        most.masters,
        unavailable.filter((name) => masters.includes(name)).length,
      );
      writes += 1;
    });
    const body = { spec: { template: { spec: { class: { name: 'metal-v2' } } } } };
    for (const name of ['pool-z1', 'second-z1']) {
      await client.patch(
        resources.machineDeployments,
        { namespace, name },
        { type: 'merge', body },
      );
    }
    while (!world.nodes().every(isUpdated)) {
      controller = start();
      writes = 0;
      await time.runUntil(() => writes >= lifetime || world.nodes().every(isUpdated));
      await controller.stop();
    }
    expect(most).toEqual({ masters: 1, nodes: 3 });
  },
);
