import { unless } from '../../../checks/eventually.js';
import { onNode } from '../pool/disk.js';
import { same, type Scene, settles, unitProperty } from '../stage.js';

/** Bare machines become nodes. Every cluster starts with this scene. */
export const birth: Scene = async (stage) => {
  await stage.until('the machines boot', () => stage.machines.size === stage.orders.nodes);
  for (const machine of stage.machines.values()) {
    await stage.until(
      'systemd is up',
      async () => (await unitProperty(machine, 'multi-user.target', 'ActiveState')) === 'active',
    );
    const programs = await machine.run(
      'find',
      '/usr',
      '/opt',
      '-name',
      'node',
      '-o',
      '-name',
      'nodejs',
      '-o',
      '-name',
      'kubelet',
    );
    await machine.run(onNode.download, 'install', '--config', onNode.userConfig);
    stage.check(
      `the executable installs itself on ${machine.name}, which has neither Node.js nor a kubelet`,
      same('found', programs, ''),
    );
  }
  await settles(stage, 'with only a bootstrap token, each machine becomes a Ready node');
  await stage.eventually(
    'the bootstrap credentials are removed, and the access token is written',
    async () => {
      const { drive } = stage.machine;
      return [
        ...unless(
          (await drive.read(onNode.bootstrapToken)) === undefined,
          'the bootstrap token is still there',
        ),
        ...unless(
          (await drive.read('/var/lib/kubelet/kubeconfig-bootstrap')) === undefined,
          'the bootstrap kubeconfig is still there',
        ),
        ...unless((await drive.read(onNode.token)) !== undefined, `${onNode.token} is missing`),
      ];
    },
  );
};
