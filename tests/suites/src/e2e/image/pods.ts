import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { type MachineDeployment, marks, resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { Check } from '../../checks/check.js';
import { type Installer, namespace, prepareInstallation } from '../manifests/install.js';
import type { Landscape } from '../real-node/landscape.js';
import { run } from '../real-node/parts/run.js';
import { onNode } from '../real-node/pool/disk.js';
import { deploymentOf } from '../real-node/pool/pool.js';
import { limitSeconds } from '../real-node/stage.js';
import { eventually, unless } from '../../checks/eventually.js';
import { imageName } from './build.js';

/**
 * The unchanged manifests on a real node: with their service accounts, probes, Service and a pod
 * network.
 */
export async function* podChecks(
  { controlPlane, client, machines }: Landscape,
  folder: string,
): AsyncIterable<Check> {
  const node = machines.get('node-1')!;
  await node.run('ctr', '--namespace=k8s.io', 'images', 'import', onNode.imageArchive);
  // Pods need a default route to reach the Service `kubernetes`.
  await node.run('sed', '-i', 's/isGateway/isDefaultGateway/', '/etc/cni/net.d/10-pods.conflist');
  await forwardKubernetesService(new URL(controlPlane.url));
  const { kubectl, apply, components } = await prepareInstallation(controlPlane, folder, imageName);
  for (const name of ['controller', 'webhook', 'conductor'] as const) {
    await apply(...components[name]);
  }
  const logs = (pod: string): Promise<string> =>
    node.run('sh', '-c', `tail -qn3 /var/log/pods/${namespace}_*${pod}*/*/*.log`).catch(String);
  const ready = await readyCheck(kubectl);
  yield ready.problems.length === 0
    ? ready
    : { ...ready, problems: [...ready.problems, ...(await logs('')).split('\n')] };

  yield await eventually(
    'pods: the strict webhook refuses a MachineDeployment that could never be updated',
    async () => {
      const answer = await client
        .create(resources.machineDeployments, pool(0), { dryRun: true })
        .then(() => 'it was accepted', String);
      return { problems: unless(answer.includes('denied the request'), answer) };
    },
  );
  await client.create(resources.machineDeployments, pool(1));
  yield await eventually(
    'pods: the webhook accepts a valid one, and the controller creates its machines',
    async () => {
      const { items } = await client.list<KubeObject>(resources.machines, { namespace });
      return { problems: unless(items.length === 2, `there are ${items.length} of 2 machines`) };
    },
    limitSeconds,
  );
  yield await eventually('pods: the conductor reports on its pool', async () => {
    const log = await logs('conductor');
    return { problems: unless(log.includes('metal') && !/error/i.test(log), log) };
  });
  const restarts = await kubectl(`get pods -n ${namespace} -o jsonpath={..restartCount}`);
  yield {
    title: 'pods: no container restarted',
    problems: unless(/^[0 ]+$/.test(restarts), `restarts: ${restarts}`),
  };
}

function readyCheck(kubectl: Installer['kubectl']): Promise<Check> {
  const title = 'pods: controller, webhook and conductor become ready';
  return kubectl(`rollout status deployment -n ${namespace} --timeout=${limitSeconds}s`).then(
    () => ({ title, problems: [] }),
    async () => ({
      title,
      problems: (await kubectl(`get pods,events -n ${namespace}`))
        .split('\n')
        .filter((line) => !line.includes('Normal')),
    }),
  );
}

function pool(maxUnavailable: number): MachineDeployment {
  const deployment = deploymentOf('workers');
  const labels = { [marks.pool]: 'workers' };
  return {
    ...deployment,
    metadata: { name: 'workers', namespace, labels },
    spec: {
      ...deployment.spec,
      selector: { matchLabels: labels },
      template: { ...deployment.spec.template, metadata: { labels } },
      strategy: {
        type: 'InPlaceUpdate',
        inPlaceUpdate: { maxSurge: 0, maxUnavailable, orchestrationType: 'Auto' },
      },
    },
  };
}

/**
 * Does kube-proxy's job for the Service `kubernetes`. The address exists only in the suite's own
 * network namespace.
 */
async function forwardKubernetesService({ hostname, port }: URL): Promise<void> {
  const address = '10.0.0.1';
  await run('ip', ['address', 'add', `${address}/32`, 'dev', 'nodes']);
  const server = createServer((socket) =>
    pipeline(socket, connect(Number(port), hostname), socket, () => socket.destroy()),
  );
  await once(server.listen(443, address), 'listening');
}
