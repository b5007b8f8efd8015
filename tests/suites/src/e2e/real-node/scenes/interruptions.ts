import { unless } from '../../../checks/eventually.js';
import { onNode } from '../pool/disk.js';
import {
  addQuirk,
  agentUnit,
  commandRuns,
  hasReached,
  nextVersion,
  removeQuirk,
} from '../pool/operating-system.js';
import { same, type Scene, settles, type Stage, unitProperty } from '../stage.js';

/** Starts an update of system and kubelet, and returns when half of the kubelet is downloaded. */
async function startUpdate(stage: Stage): Promise<string> {
  const os = nextVersion(stage.state().os);
  const download = stage.registry.stallNextLayer();
  await stage.update({ os, kubelet: stage.orders.kubelets.new.version });
  await stage.until('the agent downloads the kubelet', () => download.isStalled);
  return os;
}

/** Sends SIGKILL to the agent alone, and waits until systemd has started another. */
async function killAgent(stage: Stage): Promise<void> {
  const { machine } = stage;
  const pid = await unitProperty(machine, agentUnit, 'MainPID');
  await machine.run('systemctl', 'kill', '--signal=KILL', '--kill-whom=main', agentUnit);
  await stage.until('systemd restarts the agent', async () => {
    const next = await unitProperty(machine, agentUnit, 'MainPID');
    return (
      next !== '0' &&
      next !== pid &&
      (await machine.run('journalctl', '--quiet', '--boot', `_PID=${next}`)) !== ''
    );
  });
}

/**
 * The agent still writes its journal after it has reported, each time through a temporary file. A
 * leftover is one that stays.
 */
function checkNothingLeft(stage: Stage): Promise<void> {
  const { machine } = stage;
  const folders = ['/opt/bin', '/etc/systemd/system', onNode.agentState];
  return stage.eventually('no mounted image or temporary file is left', async () => {
    const mounts = (
      await machine.run('findmnt', '--list', '--noheadings', '--output=TARGET', '--types=overlay')
    ).split('\n');
    const drafts = await machine.run('find', ...folders, '-name', '*.tmp*', '-o', '-name', '.*');
    return [
      ...mounts.filter((path) => path.length > 1 && !path.startsWith('/run/containerd/')),
      ...unless(drafts === '', drafts),
    ];
  });
}

export const kill: Scene = async (stage) => {
  const { machine } = stage;
  const { drive } = machine;
  const boots = machine.boots();
  await addQuirk(drive, 'waits-before-install');
  const os = await startUpdate(stage);
  await killAgent(stage);
  stage.registry.dropConnections();
  await stage.until('the update command runs', () => hasReached(drive, 'waits-before-install'));
  await killAgent(stage);
  await checkNothingLeft(stage);
  await removeQuirk(drive, 'waits-before-install');
  await stage.until(
    'the agent resumes after the reboot',
    async () =>
      machine.boots() > boots &&
      (await machine.run('journalctl', '--quiet', '--boot', `_SYSTEMD_UNIT=${agentUnit}`)) !== '',
  );
  await killAgent(stage);
  await settles(
    stage,
    'an update survives kill -9 during the download, during the command and after the reboot',
  );
  stage.check('the command ran once, and the machine rebooted once', [
    ...same('runs', await commandRuns(drive, os), 1),
    ...same('reboots', machine.boots() - boots, 1),
  ]);
};

export const cutDownload: Scene = async (stage) => {
  const { machine } = stage;
  const os = await startUpdate(stage);
  await machine.drive.write('/unsynced', 'data');
  await machine.cutPower();
  stage.check(
    'a power cut loses what was not synced',
    unless((await machine.drive.read('/unsynced')) !== 'data', 'the file survived'),
  );
  await settles(stage, 'an update survives a cut during the download');
  stage.check('the command ran once', same('runs', await commandRuns(machine.drive, os), 1));
  await checkNothingLeft(stage);
};
