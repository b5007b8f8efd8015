import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { unless } from '../../../checks/eventually.js';
import { imageRegistry } from '../machines/registry.js';
import { agentUnit } from '../pool/operating-system.js';
import { changeFile, same, type Scene, type Stage } from '../stage.js';
import { createPod, readyPods } from '../workloads.js';
import { nodeReports } from './problems.js';

const path = '/etc/containerd/config.toml';
const cri = 'plugins."io.containerd.grpc.v1.cri"';
/** The only setting of Docker's package containerd.io. */
const docker = 'disabled_plugins = ["cri"]\n';
const wrapper = `version = 2
[${cri}.containerd]
default_runtime_name = "wrapper"
[${cri}.containerd.runtimes.wrapper.options]
BinaryName = "/usr/sbin/runc"
`;

/** Each file replaces the node's, and the next config finds it there. */
export const stockFiles: Scene = async (stage) => {
  const { drive } = stage.machine;
  const debian = await readFile(join(stage.orders.root, path), 'utf8');
  await runsPods(stage, "Debian's file");
  for (const [name, text] of Object.entries({
    "Debian's file without a version": debian.replace(/^version.*$/m, ''),
    "Docker's file": docker,
    "Docker's file with a version": `version = 2\n${docker}`,
    'short plugin names':
      '[plugins.cri]\nsystemd_cgroup = true\n[plugins.opt]\npath = "/var/opt"\n',
    'another default runtime': wrapper,
  })) {
    await drive.write(path, text);
    const arrives = await changeFile(stage);
    await arrives(`a config is applied to ${name}`);
    await runsPods(stage, name);
  }
  await stage.machine.run('sed', '-i', '/^runtime_type/d', path);
  await stage.machine.run('systemctl', 'restart', 'containerd', agentUnit);
  await runsPods(stage, 'a file without runtime_type');
  for (const [place, text, subject] of [
    [path, 'version = 3\n', 'needs containerd 2.0'],
    [path, `version = 2\n[${cri}.containerd]\ndefault_runtime_name = "absent"\n`, 'absent'],
    [
      '/etc/containerd/extra/a.toml',
      `[${cri}]\nenable_selinux = false\n`,
      'replaces all CRI settings',
    ],
  ] as const) {
    await drive.write(place, text);
    // In this order, because the agent may be checking the files just now, and would repair a
    // harmless config.toml.
    if (place !== path) {
      await drive.write(path, 'version = 2\nimports = ["/etc/containerd/extra/*.toml"]\n');
    }
    const arrives = await changeFile(stage);
    await nodeReports(stage, 'CONTAINERD_CONFIG_INVALID', subject);
    await drive.write(path, debian);
    await arrives("with Debian's file back, the config is applied and the problem is gone");
  }
  await drive.sync();
};

async function runsPods(stage: Stage, file: string): Promise<void> {
  const { client, machine } = stage;
  const name = `stock-${crypto.randomUUID()}`;
  await createPod(client, name);
  await stage.eventually(
    `from ${file}, containerd has the pool's settings and starts a pod with its own network`,
    async () => {
      const dump = await machine.run('containerd', 'config', 'dump');
      const wanted = [
        `sandbox_image = "${imageRegistry}/busybox:1"`,
        'SystemdCgroup = true',
        'restrict_oom_score_adj = true',
      ];
      return [
        ...same('ready pods', (await readyPods(client, name)).length, 1),
        ...wanted.flatMap((line) =>
          unless(dump.includes(line), `containerd config dump lacks ${line}`),
        ),
        ...unless(!dump.includes('SystemdCgroup = false'), 'a runtime has another cgroup driver'),
      ];
    },
  );
  await stage.kubectl('delete', 'pod', name);
}
