import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { unless } from '../../../checks/eventually.js';
import { imageRegistry } from '../machines/registry.js';
import { agentUnit } from '../pool/operating-system.js';
import {
  conditionOf,
  getNode,
  same,
  type Scene,
  settles,
  type Stage,
  unitProperty,
} from '../stage.js';
import { createDaemonSet, readyPods } from '../workloads.js';
import { nodeReports } from './problems.js';

const memoryLimitMegabytes = 90;

interface Lease extends KubeObject {
  readonly spec?: { readonly renewTime?: string };
}

async function awaitHeartbeats(stage: Stage, count: number): Promise<void> {
  const lease = { namespace: 'kube-system', name: `gardener-node-agent-${stage.machine.name}` };
  const times = new Set<string | undefined>();
  await stage.until(
    'the Lease is renewed',
    async () =>
      times.add((await stage.client.get<Lease>(resources.leases, lease)).spec?.renewTime).size >
      count,
  );
}

/** Verb and path of each request of the agents, from the API server's audit log. */
async function agentRequests({ controlPlane }: Stage): Promise<readonly string[]> {
  const lines = (await readFile(join(controlPlane.folder ?? '', 'audit.log'), 'utf8'))
    .split('\n')
    .slice(0, -1);
  return lines
    .map((line) => JSON.parse(line) as Record<'verb' | 'requestURI', string>)
    .map(({ verb, requestURI }) => `${verb} ${requestURI}`);
}

/** Measures the process that has just installed a kubelet, not a fresh one. */
export const idle: Scene = async (stage) => {
  const { machine } = stage;
  await stage.until(
    'the units are ready',
    async () => conditionOf(await getNode(stage), 'SystemdUnitsReady')?.status === 'True',
  );
  await awaitHeartbeats(stage, 1);
  const earlier = (await agentRequests(stage)).length;
  await awaitHeartbeats(stage, 3);
  const requests = (await agentRequests(stage)).slice(earlier);
  stage.check(
    'the agent renews its Lease, and otherwise only watches',
    [
      ...unless(requests.length > 0, 'the audit log has no request'),
      ...requests.filter((request) => !/^watch |\/leases\//.test(request)),
    ],
    `${requests.length} requests`,
  );
  await stage.eventually(
    `it uses at most ${memoryLimitMegabytes} MB of resident memory`,
    async () => {
      const status = await machine.run(
        'cat',
        `/proc/${await unitProperty(machine, agentUnit, 'MainPID')}/status`,
      );
      const megabytes = (Number(/VmRSS:\s*(\d+)/.exec(status)?.[1]) * 1024) / 1e6;
      const figures = `${megabytes.toFixed(1)} MB`;
      return { figures, problems: unless(megabytes <= memoryLimitMegabytes, figures) };
    },
  );
};

/** The registry `mirrored.test` does not exist, so its images can only come from the mirror. */
export const containerd: Scene = async (stage) => {
  const { machine, registry, client } = stage;
  const sandboxImage = 'mirrored.test/sandbox:1';
  for (const name of ['sandbox:1', 'app:1']) registry.tag('busybox:1', name);
  const registries = [
    {
      upstream: 'mirrored.test',
      hosts: [{ url: `http://${imageRegistry}` }],
      readinessProbe: true,
    },
  ];
  const plugins = [
    { path: ['io.containerd.grpc.v1.cri'], values: { max_container_log_line_size: 4 } },
  ];
  await stage.configure({ containerd: { sandboxImage, registries, plugins } });
  await settles(stage, 'a config with a mirror, a sandbox image and a plugin setting is applied');
  await createDaemonSet(client, 'mirrored', {
    image: 'mirrored.test/app:1',
    command: ['sh', '-c', 'echo abcdefgh; sleep 3600'],
  });
  await stage.eventually(
    'a pod from the mirror runs in the new sandbox, and its log lines are split as configured',
    async () => {
      const containers = await machine.run('ctr', '--namespace=k8s.io', 'containers', 'list');
      const log = await machine.run('sh', '-c', 'cat /var/log/pods/default_mirrored*/main/*.log');
      return [
        ...same('ready pods', (await readyPods(client, 'mirrored')).length, 1),
        ...['app', 'sandbox'].flatMap((name) =>
          unless(
            registry.requests.includes(`/v2/${name}/manifests/1?ns=mirrored.test`),
            `the mirror was not asked for ${name}`,
          ),
        ),
        ...unless(containers.includes(sandboxImage), containers),
        ...unless(log.includes(' P abcd\n'), log),
      ];
    },
  );
  await stage.kubectl('delete', 'daemonset', 'mirrored');
};

/** SIGSTOP makes a process hang while systemd still counts it as running. */
export const hung =
  (program: 'kubelet' | 'containerd'): Scene =>
  async (stage) => {
    const { machine } = stage;
    const pid = await unitProperty(machine, program, 'MainPID');
    await machine.run('systemctl', 'kill', '--signal=STOP', '--kill-whom=main', program);
    await nodeReports(stage, 'UNIT_UNHEALTHY', program);
    await stage.eventually(`the agent restarts ${program}`, async () =>
      unless(
        ![pid, '0'].includes(await unitProperty(machine, program, 'MainPID')),
        'there is no new process',
      ),
    );
    await settles(stage, 'the node is Ready and the problem is gone');
  };
