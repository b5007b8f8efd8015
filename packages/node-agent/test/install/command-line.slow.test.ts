import { execFileSync, spawn } from 'node:child_process';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { marks, resources } from '@gardener-inplace/api';
import { paths } from '@gardener-inplace/node-update/internal';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { acquireAgentLock } from '../../src/adapters/agent-lock.js';
import { runInstaller } from '../../src/install/command-line.js';
import { exitCodeOf } from '../../src/install/pool-installer.js';
import { layout, poolService } from '../../src/install/layout.js';
import { usualWork } from '../../../node-update/test/pools/fixture.js';
import { agentConfig, entry, shootNode, unit } from './machine.js';

const scratch = mkdtempSync(join(tmpdir(), 'inplace-install-'));
afterAll(() => rmSync(scratch, { recursive: true }));

function createFolder() {
  const folder = mkdtempSync(join(scratch, 'machine-'));
  const root = join(folder, 'root');
  mkdirSync(root);
  const read = (path: string): string => readFileSync(join(root, path), 'utf8');
  const files = (): Record<string, string> =>
    Object.fromEntries(
      readdirSync(root, { recursive: true, encoding: 'utf8' })
        .filter((path) => !lstatSync(join(root, path)).isDirectory())
        .map((path) => [`/${path}`, read(path)]),
    );
  return { folder, root, read, files };
}

function prepare(settings: (root: string) => object = () => ({}), script = 'exit 0') {
  const machine = createFolder();
  const put = (name: string, text: string): string => {
    writeFileSync(join(machine.folder, name), text, { mode: 0o755 });
    return join(machine.folder, name);
  };
  const systemctl = [put('systemctl', '#!/bin/sh\necho "$1" >> "$INPLACE_ROOT/jobs"')];
  const config = put(
    'agent.yaml',
    JSON.stringify({
      nodeName: 'node-1',
      kubeconfig: '/kubeconfig',
      systemctl,
      ...settings(machine.root),
    }),
  );
  const executable = put('agent', `#!/bin/sh\n${script}`);
  return {
    ...machine,
    config,
    install: (...args: string[]) =>
      runInstaller('install', ['--root', machine.root, '--config', config, ...args], executable),
  };
}

describe('install --root', () => {
  it('enables the unit of a machine image without calling systemctl', async () => {
    const { install, root } = prepare();
    expect(await install()).toContain('starts at the next boot');
    expect(
      readlinkSync(
        join(root, 'etc/systemd/system/multi-user.target.wants/gardener-node-agent.service'),
      ),
    ).toBe(unit);
    expect(statSync(join(root, agentConfig)).mode & 0o777).toBe(0o600);
    expect(existsSync(join(root, 'jobs'))).toBe(false);
  });

  it('can be repeated, and uninstall then restores the files of gardener-node-agent', async () => {
    const { install, root, read, files } = prepare();
    const before = shootNode('v1');
    for (const [path, text] of Object.entries(before)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    await install();
    await install();
    expect(read(entry)).toBe('#!/bin/sh\nexit 0');
    await runInstaller('uninstall', ['--root', root], 'unused');
    rmSync(join(root, 'etc/systemd/system/multi-user.target.wants'), { recursive: true });
    expect(files()).toEqual(before);
  });

  it('reads the config only once, so it may come from a pipe', async () => {
    const { install, folder, read } = prepare();
    execFileSync('mkfifo', ['pipe'], { cwd: folder });
    // The loop gives a second reader nothing, as a closed standard input would.
    const writer = spawn(
      'sh',
      ['-c', 'echo "kubeconfig: /piped" > pipe; while :; do : > pipe; done'],
      { cwd: folder },
    );
    await install('--config', join(folder, 'pipe')).finally(() => writer.kill());
    expect(read(agentConfig)).toBe('kubeconfig: /piped\n');
  });

  it('uses the systemctl of a config for that root', async () => {
    const { install, read } = prepare((root) => ({ root }));
    await install();
    expect(read('jobs')).toBe('daemon-reload\nenable\nrestart\nshow\n');
  });

  it.each<[string, string, (root: string) => object, string[]]>([
    ['a misspelt key', 'CONFIG_INVALID', () => ({ nodename: 'a' }), []],
    [
      'a config for another root',
      'ARGUMENTS_INVALID',
      (root) => ({ root: join(root, 'other') }),
      [],
    ],
    ['an option of another command', 'ARGUMENTS_INVALID', () => ({}), ['--force']],
  ])('refuses %s and writes nothing', async (_, code, settings, args) => {
    const { install, files } = prepare(settings);
    await expect(install(...args)).rejects.toMatchObject({ code });
    expect(files()).toEqual({});
  });

  it('refuses a root that does not exist', async () => {
    const { install, root } = prepare();
    await expect(install('--root', join(root, 'absent'))).rejects.toThrow(
      '--root must be an existing directory',
    );
  });

  it('runs the copy of the executable before it switches', async () => {
    const { install, files } = prepare(undefined, 'echo "cannot run"; exit 1');
    await expect(install()).rejects.toThrow('cannot run');
    expect(files()).toEqual({});
  });

  it('does not run beside another installer', async () => {
    const { install, root } = prepare();
    const lock = await acquireAgentLock(join(root, 'run/gardener-inplace-installer'));
    await expect(install()).rejects.toMatchObject({ code: 'INSTALLER_RUNNING' });
    if (lock.isAcquired) await lock.release();
  });
});

describe('uninstall', () => {
  it.each([
    ['successful', { foreign: 'x' }],
    ['failed', { foreign: 'x', [marks.attempt]: 'x' }],
  ])('removes the annotations that would go stale, after a %s update', async (result, kept) => {
    const cluster = await startTestCluster();
    try {
      const annotations = {
        foreign: 'x',
        [marks.attempt]: 'x',
        [marks.heldBack]: 'x',
        [marks.agentProblems]: 'x',
      };
      cluster.store.put(resources.nodes, {
        metadata: { name: 'node-1', annotations, labels: { [marks.updateResult]: result } },
      });
      const machine = prepare((root) => ({ root, kubeconfig: undefined, server: cluster.url }));
      await machine.install();
      expect(await runInstaller('uninstall', ['--root', machine.root], 'unused')).toBe(
        'Removed the agent.',
      );
      expect(cluster.store.get(resources.nodes, { name: 'node-1' })?.metadata?.annotations).toEqual(
        kept,
      );
    } finally {
      await cluster.stop();
    }
  });

  it('works without access to the API server, and says what is left to do', async () => {
    const machine = prepare((root) => ({ root }));
    await machine.install();
    expect(await runInstaller('uninstall', ['--root', machine.root], 'unused')).toMatch(
      /^Removed the agent.*kubectl annotate node/s,
    );
  });
});

// These configs name no root, so the folder is a machine image and systemctl is never called.
describe('inPlacePools', () => {
  function preparePools(inPlacePools: boolean) {
    const machine = prepare(() => ({ inPlacePools }));
    const { root, config } = machine;
    return {
      ...machine,
      configure: (settings: object) =>
        writeFileSync(config, JSON.stringify({ kubeconfig: '/kubeconfig', ...settings })),
      // The link that enables the unit points outside the folder.
      installed: () =>
        [layout.executable, layout.config, layout.unit, poolService.unit].map((path) =>
          textIfAny(join(root, path)),
        ),
    };
  }
  const textIfAny = (path: string): string | undefined =>
    existsSync(path) ? readFileSync(path, 'utf8') : undefined;

  it.each([true, false])('cannot be changed from %s before an uninstall', async (inPlacePools) => {
    const { install, installed, configure, root } = preparePools(inPlacePools);
    await install();
    const before = installed();
    configure({ inPlacePools: !inPlacePools });
    await expect(install()).rejects.toMatchObject({ code: 'OTHER_MODE_INSTALLED' });
    expect(installed()).toEqual(before);
    await runInstaller('uninstall', ['--root', root], 'unused');
    await install();
    expect([layout.unit, poolService.unit].map((path) => existsSync(join(root, path)))).toEqual([
      inPlacePools,
      !inPlacePools,
    ]);
  });

  it.each([
    ['/etc/kubernetes/kubelet.conf', undefined, '/var/lib/rancher/k3s/agent/kubelet.kubeconfig'],
    ['/etc/kubernetes/kubelet.conf', undefined, '/var/lib/rancher/rke2/agent/kubelet.kubeconfig'],
    ['/etc/kubernetes/kubelet.conf', undefined, '/var/lib/k0s/kubelet.conf'],
    ['/etc/kubernetes/kubelet.conf', undefined, '/var/lib/kubelet/kubeconfig'],
    ['/etc/kubernetes/kubelet.conf', undefined, '/usr/bin/kubeadm'],
    ['/etc/kubernetes/kubelet.conf', 'KUBECONFIG_NOT_FOUND', '/var/snap/kubelet.config'],
    ['/etc/misspelt.conf', 'KUBECONFIG_NOT_FOUND', '/var/lib/k0s/kubelet.conf'],
  ])(
    'with the kubeconfig %s is refused with %s on a running machine that has %s',
    async (kubeconfig, code, path) => {
      const { install, root } = prepare((folder) => ({
        root: folder,
        inPlacePools: true,
        kubeconfig,
      }));
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), '');
      const refusal = await install().then(
        () => undefined,
        (error: { code: string }) => error.code,
      );
      expect([refusal, existsSync(join(root, poolService.unit))]).toEqual([
        code,
        code === undefined,
      ]);
    },
  );

  it('is never installed by update', async () => {
    const { root, config, files } = preparePools(true);
    await expect(
      runInstaller('update', ['--root', root, '--config', config], 'unused'),
    ).rejects.toMatchObject({ code: 'NOT_INSTALLED' });
    expect(files()).toEqual({});
  });

  const command = { id: 'id', name: 'prepare', work: usualWork, bootID: 'boot-1', since: 0 };
  const updating = (root: string) =>
    writeFileSync(join(root, paths.journal), JSON.stringify({ format: 1, pool: { command } }));
  const beginning = (root: string) => acquireAgentLock(join(root, layout.runtime));

  it.each<[Parameters<typeof runInstaller>[0], number, string, boolean, (root: string) => unknown]>(
    [
      ['install', 75, 'UPDATE_IN_PROGRESS', true, updating],
      ['update', 75, 'UPDATE_IN_PROGRESS', true, updating],
      ['uninstall', 75, 'UPDATE_IN_PROGRESS', true, updating],
      ['install', 75, 'INSTALLER_RUNNING', true, beginning],
      ['install', 1, 'OTHER_MODE_INSTALLED', false, updating],
    ],
  )(
    'makes %s exit with %d for %s, and change nothing',
    async (verb, exitCode, code, inPlacePools, change) => {
      const { install, installed, configure, root, config } = preparePools(true);
      await install();
      await change(root);
      configure({ inPlacePools });
      const before = installed();
      const args = ['--root', root, ...(verb === 'uninstall' ? [] : ['--config', config])];
      const error: unknown = await runInstaller(verb, args, 'unused').catch(
        (found: unknown) => found,
      );
      expect([error, exitCodeOf(error), installed()]).toMatchObject([{ code }, exitCode, before]);
    },
  );

  it('lets uninstall --force remove the agent during an update', async () => {
    const { install, root, files } = preparePools(true);
    await install();
    updating(root);
    expect(await runInstaller('uninstall', ['--root', root, '--force'], 'unused')).toBe(
      'Removed the agent.',
    );
    expect(files()).toEqual({});
  });
});
