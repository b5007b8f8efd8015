// One cluster of one virtual machine, with a real kubelet, our agent and our controller.
import { spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type Node, resources } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { programOf } from '@gardener-inplace-tests/cluster';
import { logFolder, startControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import type { Check, StoryContext } from '../../checks/check.js';
import { installDefinitions } from '../../checks/definitions.js';
import { eventually, unless } from '../../checks/eventually.js';
import type { Kubelet } from '../real-node/parts/kubelets.js';
import { run } from '../real-node/parts/run.js';
import { CheckFailed, same } from '../real-node/stage.js';
import type { Disk } from './disk.js';
import { apiAddress, type Machine, startMachine } from './machine.js';

export interface Parts {
  readonly disk: Disk;
  readonly kubelet: Kubelet;
  /** The agent's executable. */
  readonly agent: string;
}

export const nodeName = 'vm';

/**
 * An emulated machine takes two minutes to install a kernel, and as long to boot. A busy host makes
 * that four times slower.
 */
const limitSeconds = 1200;

const kubeletConfig = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  cgroupDriver: 'systemd',
  authentication: { anonymous: { enabled: false }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
  enableServer: false,
  makeIPTablesUtilChains: false,
  resolvConf: '',
};

export type Stage = Awaited<ReturnType<typeof createStage>>;

export async function createStage(
  mode: string,
  { disk, kubelet, agent }: Parts,
  { undo }: StoryContext,
  tell: (check: Check) => void,
) {
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-vm-'));
  await undo.add(() => rm(folder, { recursive: true, force: true }));
  const controlPlane = await startControlPlane({ controllers: ['*'], readyWithinSeconds: 240 });
  await undo.add(() => controlPlane.stop());
  const client = await createKubeClient({
    kubeconfig: controlPlane.kubeconfig(),
    userAgent: 'end-to-end/1',
  });
  await undo.add(() => client.close());
  const env = {
    ...process.env,
    KUBECONFIG: join(folder, 'kubeconfig'),
    KUBECACHEDIR: join(folder, 'kubectl'),
  };
  await writeFile(env.KUBECONFIG, controlPlane.kubeconfig(), { mode: 0o600 });
  await installDefinitions(client);
  let machine: Machine | undefined;

  const kubeconfigFor = async (user: string, group: string): Promise<string> =>
    (await controlPlane.kubeconfigFor({ user, groups: [group] })).replace(
      controlPlane.url,
      `https://${apiAddress}`,
    );

  /**
   * An error counts as a problem, because the machine reboots. A check that fails throws, since the
   * next ones build on it.
   */
  async function check(
    title: string,
    look: () => readonly string[] | Promise<readonly string[]>,
    seconds = limitSeconds,
  ): Promise<void> {
    const begin = performance.now();
    const calmly = async () => ({
      problems: await (async () => look())().catch((error: unknown) => [String(error)]),
    });
    const { problems } = await eventually(title, calmly, seconds, 1000);
    if (problems.length > 0) throw new CheckFailed(title, problems);
    tell({ title, problems, figures: `${Math.round((performance.now() - begin) / 1000)} s` });
  }

  const node = (): Promise<Node> => client.get<Node>(resources.nodes, { name: nodeName });
  return {
    client,
    check,
    node,
    kubeconfigFor,
    kernels: disk.kernels,
    kubeletVersion: kubelet.version,
    machine: (): Machine => machine!,
    powerOff: async () => machine?.stop(),
    kubectl: (...args: string[]) => run(controlPlane.kubectl, args, env),
    inplace: (...args: string[]) => run(process.execPath, [programOf('cli'), ...args], env),

    /** How the Node differs from one that is Ready on this kernel. */
    async differences(kernel: string, isCordoned = false): Promise<readonly string[]> {
      const currentNode = await node();
      return [
        ...same('kernel', currentNode.status?.nodeInfo?.kernelVersion, kernel),
        ...same('Ready', findCondition(currentNode, 'Ready')?.status, 'True'),
        ...same('cordoned', currentNode.spec?.unschedulable === true, isCordoned),
      ];
    },

    /** Cuts the power while dpkg unpacks the next package. */
    async cutDuringUnpacking(start: () => Promise<unknown>): Promise<void> {
      const before = machine!.console().length;
      await start();
      await check('dpkg unpacks a kernel', () =>
        unless(machine!.console().includes('half-installed', before), 'it has not begun'),
      );
      await machine!.cutPower();
    },

    async startController(config: object): Promise<void> {
      const file = join(folder, 'controller.json');
      const output = openSync(join(folder, 'controller.log'), 'a');
      await writeFile(
        file,
        JSON.stringify({ ...config, kubeconfig: env.KUBECONFIG, probePort: 0 }),
      );
      const child = spawn(process.execPath, [programOf('controller'), '--config', file], {
        stdio: ['ignore', output, output],
      });
      await undo.add(() => {
        child.kill('SIGKILL');
      });
    },

    /** Boots the machine, starts its kubelet and installs the agent. */
    async boot(
      agentConfig: object,
      labels: Readonly<Record<string, string>>,
      more: Readonly<Record<string, string>> = {},
    ): Promise<void> {
      const root = join(folder, 'supplies');
      const supplies = join(folder, 'supplies.tar');
      const pairs = Object.entries(labels).map((pair) => pair.join('='));
      const files = {
        'etc/kubernetes/kubelet.conf': await kubeconfigFor(
          `system:node:${nodeName}`,
          'system:nodes',
        ),
        'etc/kubernetes/kubelet.json': JSON.stringify(kubeletConfig),
        'etc/kubernetes/flags': `FLAGS=--node-labels=${pairs.join()}\n`,
        'opt/bin/agent.json': JSON.stringify(agentConfig),
        ...more,
      };
      for (const [path, content] of Object.entries(files)) {
        await mkdir(dirname(join(root, path)), { recursive: true });
        await writeFile(join(root, path), content);
      }
      await symlink(kubelet.file, join(root, 'opt/bin/kubelet'));
      await symlink(agent, join(root, 'opt/bin/download'));
      await run('tar', [
        '--create',
        '--dereference',
        `--file=${supplies}`,
        `--directory=${root}`,
        'etc',
        'opt',
      ]);
      const started = await startMachine({
        disk,
        folder,
        supplies,
        apiPort: new URL(controlPlane.url).port,
      });
      machine = started;
      await undo.add(started.stop);
      await check('GRUB boots Debian with cgroup v2', async () =>
        same('cgroups', await started.run('stat -fc %T /sys/fs/cgroup'), 'cgroup2fs'),
      );
      await started.run('tar -xf /dev/vda -C / && systemctl enable --now kubelet');
      // Under emulation on a busy host, the new executable may not start within the minute that
      // `install` gives it.
      await check('the agent installs itself', () =>
        started
          .run('/opt/bin/download install --config /opt/bin/agent.json && sync')
          .then(() => []),
      );
    },

    async keepLogs(): Promise<void> {
      const logs = logFolder();
      if (logs === undefined) return;
      await mkdir(logs, { recursive: true });
      const texts = {
        console: machine?.console(),
        journal: await machine?.run("journalctl --merge --unit='gardener-*'").catch(String),
        controller: await run('cat', [join(folder, 'controller.log')]).catch(String),
        node: JSON.stringify(await node().catch(String), undefined, 2),
      };
      for (const [name, text = ''] of Object.entries(texts)) {
        await writeFile(join(logs, `${mode}-${name}.log`), text);
      }
    },
  };
}
