import { stringify } from 'yaml';
import { onNode } from '../pool/disk.js';
import { agentUnit, gardenersUnit } from '../pool/operating-system.js';
import { secretName } from '../pool/pool.js';
import { changeFile, same, type Scene, unitProperty } from '../stage.js';

export const executable: Scene = async (stage) => {
  const { machine } = stage;
  const kubelet = await unitProperty(machine, 'kubelet', 'MainPID');
  // Trailing bytes make a different file of the same program.
  const next = '/var/tmp/next-agent';
  await machine.run('sh', '-c', `cp ${onNode.download} ${next} && echo next >>${next}`);
  await machine.run(next, 'update');
  await stage.eventually('after update, systemd runs the new file', async () => {
    await machine.run(
      'cmp',
      next,
      `/proc/${await unitProperty(machine, agentUnit, 'MainPID')}/exe`,
    );
    return [];
  });
  await machine.drive.remove(next);
  const arrives = await changeFile(stage);
  await arrives('the updated agent applies a config');

  await machine.run(onNode.agent, 'uninstall');
  const names = [
    '-name',
    '*gardener-inplace*',
    '-o',
    '-name',
    'gardener-node-agent*',
    '-not',
    '-type',
    'd',
  ];
  stage.check(
    'uninstall removes the unit, the executable and its state, and leaves the kubelet running',
    [
      ...same('unit', await unitProperty(machine, agentUnit, 'LoadState'), 'not-found'),
      ...same('agent process', await unitProperty(machine, agentUnit, 'MainPID'), '0'),
      ...same(
        'files',
        await machine.run('find', '/etc', '/opt', '/var/lib', '-xdev', ...names),
        '',
      ),
      ...same('kubelet process', await unitProperty(machine, 'kubelet', 'MainPID'), kubelet),
    ],
  );
  const catchesUp = await changeFile(stage);
  await machine.run(onNode.download, 'install', '--config', onNode.userConfig);
  await catchesUp('installed again, the agent applies the config that it missed');
};

/**
 * The installer swaps the running unit in both directions. A script stands in for
 * gardener-node-agent; `interop` runs the real one.
 */
export const takeover: Scene = async (stage) => {
  const { machine } = stage;
  const standInRuns = async () =>
    same(
      'program',
      await machine.run('cat', `/proc/${await unitProperty(machine, agentUnit, 'MainPID')}/comm`),
      'sleep\n',
    );
  const config = {
    kind: 'NodeAgentConfiguration',
    controllers: { operatingSystemConfig: { secretName: secretName(stage.state()) } },
  };
  await machine.run(onNode.agent, 'uninstall');
  await machine.drive.write(
    '/opt/bin/gardener-node-agent',
    '#!/bin/sh\nexec sleep infinity\n',
    0o755,
  );
  await machine.drive.write('/var/lib/gardener-node-agent/config-v1.yaml', stringify(config));
  await machine.drive.write(`/etc/systemd/system/${agentUnit}`, gardenersUnit);
  await machine.run('systemctl', 'enable', '--now', agentUnit);
  await stage.eventually('another agent runs', standInRuns);

  await machine.run(onNode.download, 'install');
  const arrives = await changeFile(stage);
  await arrives('installed without --config, our agent replaces it and applies a config');
  await machine.run(onNode.agent, 'uninstall');
  await stage.eventually('after uninstall, the other agent runs again', standInRuns);
  await machine.run(onNode.download, 'install', '--config', onNode.userConfig);
};
