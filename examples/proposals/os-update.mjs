// Runs the OS update of GEP-0031 on a machine in memory.
import { createMemoryNode, runNodeAgent } from '@gardener-inplace/node-update';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';

const content = { inline: { data: 'kind: KubeletConfiguration' } };
const files = [{ path: '/var/lib/kubelet/config/kubelet', content }];
const osUpdate = [
  { command: '/opt/gardener/bin/inplace-update.sh', args: ['--version', '1631.0'] },
];
const secret = nodeAgentSecretOf({
  metadata: { name: 'cpu' },
  spec: {
    type: 'gardenlinux',
    purpose: 'reconcile',
    osVersion: '1631.0',
    kubeletVersion: '1.30.4',
    files,
  },
  status: { inPlaceUpdates: { osUpdate } },
});
const labels = {
  'worker.gardener.cloud/gardener-node-agent-secret-name': secret.metadata.name,
  'node.machine.sapcloud.io/ready-for-update': 'true',
};

const firstBoot = new AbortController();
const machine = createMemoryNode({
  node: { metadata: { name: 'metal-1', labels }, spec: { unschedulable: true } },
  secrets: [secret],
  osRelease: 'PRETTY_NAME="Garden Linux 1443.8.0"',
  command() {
    machine.setOsRelease('PRETTY_NAME="Garden Linux 1631.0"');
    machine.reboot('second-boot');
    firstBoot.abort();
    return { exitCode: 0, output: '' };
  },
});
await runNodeAgent({ ports: machine.ports, nodeName: 'metal-1', signal: firstBoot.signal });

const secondBoot = new AbortController();
const result = () =>
  Object.keys(machine.node().metadata.labels).find((label) => label.includes('/update-'));
machine.ports.api.watchNode(() => result() && secondBoot.abort(), secondBoot.signal);
await runNodeAgent({ ports: machine.ports, nodeName: 'metal-1', signal: secondBoot.signal });

console.log(result());
