import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Secret } from '@gardener-inplace/api';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';

export const nodeName = 'node-1';
export const secretName = 'gardener-node-agent-workers';

const programs = {
  systemctl: String.raw`[ "$1" = show ] || exit 0
for unit; do case $unit in *.service)
  printf 'Id=%s\nLoadState=loaded\nActiveState=active\nSubState=running\nMainPID=1\nRestartUSec=100ms\n\n' "$unit"
esac; done`,
  ctr: 'if [ "$4" = mount ]; then head -c 90000000 /dev/zero > "$6/kubelet"; fi',
  'update-os': String.raw`echo "PRETTY_NAME=\"Linux $1\"" > "$INPLACE_ROOT/etc/os-release"; echo "boot-$1" > "$INPLACE_ROOT/run/boot-id"`,
};

/**
 * A config with 200 kB in 40 files, 10 units and a kubelet of 90 MB. Every file depends on the
 * versions.
 */
export function poolSecret(os: string, kubelet: string): Secret {
  const file = (path: string, data: string) => ({
    path,
    content: { inline: { encoding: '', data } },
  });
  return nodeAgentSecretOf({
    metadata: { name: secretName },
    spec: {
      inPlaceUpdates: { operatingSystemVersion: os, kubelet },
      files: [
        file('/var/lib/kubelet/config/kubelet', '{}'),
        {
          path: '/opt/bin/kubelet',
          content: { imageRef: { image: `kubelet:${kubelet}`, filePathInImage: 'kubelet' } },
        },
        ...Array.from({ length: 40 }, (_, index) =>
          file(`/etc/settings/${index}`, os.repeat(1000)),
        ),
      ],
      units: [
        {
          name: 'kubelet.service',
          enable: true,
          content: '[Service]',
          filePaths: ['/opt/bin/kubelet'],
        },
        ...Array.from({ length: 9 }, (_, index) => ({
          name: `other-${index}.service`,
          enable: true,
          content: '[Service]',
        })),
      ],
    },
    status: { inPlaceUpdates: { osUpdate: { command: '/opt/update-os', args: [os] } } },
  });
}

/**
 * A folder that stands for a node, and its API server. That uses TLS, which accounts for several MB
 * of the agent's memory.
 */
export async function startMachine(): Promise<{
  cluster: TestCluster;
  root: string;
  config: string;
  stop: () => Promise<void>;
}> {
  const root = mkdtempSync(join(tmpdir(), 'idle-agent-'));
  const read = (path: string): string => readFileSync(join(root, path), 'utf8');
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o700 });
  };
  const request =
    'req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate -subj /CN=bench -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', request.split(' '), { cwd: root, stdio: 'pipe' });
  const cluster = await startTestCluster({
    tls: { certificate: read('certificate'), key: read('key') },
  });
  const kubelet = createServer((_, response) => response.end('ok')).listen(0, '127.0.0.1');
  await once(kubelet, 'listening');
  for (const [name, script] of Object.entries(programs)) {
    write(`opt/${name}`, `#!/bin/sh\n${script}\n`);
  }
  write('etc/os-release', 'PRETTY_NAME="Linux 1.0.0"\n');
  write('run/boot-id', 'first\n');
  write('kubeconfig', cluster.kubeconfig());
  const settings = {
    nodeName,
    root,
    kubeconfig: '/kubeconfig',
    logLevel: 'error',
    systemctl: [join(root, 'opt/systemctl')],
    ctr: [join(root, 'opt/ctr')],
    kubeletHealthURL: `http://127.0.0.1:${(kubelet.address() as AddressInfo).port}/healthz`,
    // Far more often than by default, so that a request made at each resync is counted.
    timeouts: { resync: '15s' },
  };
  write('agent.json', JSON.stringify(settings));
  const stop = async (): Promise<void> => {
    kubelet.close();
    await cluster.stop();
    rmSync(root, { recursive: true });
  };
  return { cluster, root, config: join(root, 'agent.json'), stop };
}
