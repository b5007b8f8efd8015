import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import type { Drive } from '../machines/drive.js';
import { run } from '../parts/run.js';

export const updateCommand = '/opt/bin/update-os';
export const stageCommand = '/opt/bin/stage-os';
export const agentUnit = 'gardener-node-agent.service';

const state = '/var/lib/test-linux';

/** How an update of Test Linux may differ from a smooth one. */
export type Quirk = 'waits-before-install' | 'outlives-reboot' | 'resets-etc';

/** Stages a version for the next boot, as systems with two partitions do, and reboots. */
const updateScript = `#!/bin/sh
set -e
cd ${state}
pause() { while [ -e "$1" ]; do echo reached >"$1.reached"; sleep 0.5; done; }
echo "$1" >>runs
sync runs .
pause waits-before-install
printf %s "$1" >staged
sync staged .
systemctl reboot
if [ -e outlives-reboot ]; then sleep 600; fi
`;

/** Stands in for the download of a version. It only notes when it ran. */
const stageScript = `#!/bin/sh
date +%s%3N >>"${state}/downloads-$1"
sync "${state}/downloads-$1" ${state}
`;

/** When the staging command was started for a version, in milliseconds since the epoch. */
export const stagingTimes = async (drive: Drive, version: string): Promise<readonly number[]> =>
  ((await drive.read(`${state}/downloads-${version}`)) ?? '')
    .split('\n')
    .filter(Boolean)
    .map(Number);

export const addQuirk = async (drive: Drive, quirk: Quirk): Promise<void> => {
  await drive.remove(`${state}/${quirk}.reached`);
  await drive.write(`${state}/${quirk}`, '');
  await drive.sync();
};
export const removeQuirk = (drive: Drive, quirk: Quirk): Promise<void> =>
  drive.remove(`${state}/${quirk}`);
const has = async (drive: Drive, file: string): Promise<boolean> =>
  (await drive.read(`${state}/${file}`)) !== undefined;

/** Whether the update command has arrived at this pause. */
export const hasReached = (drive: Drive, quirk: Quirk): Promise<boolean> =>
  has(drive, `${quirk}.reached`);

/** How often the update command was started for a version. */
export const commandRuns = async (drive: Drive, version: string): Promise<number> =>
  ((await drive.read(`${state}/runs`)) ?? '').split('\n').filter((line) => line === version).length;

export const nextVersion = (version: string): string => `1.${Number(version.split('.')[1]) + 1}.0`;

export async function installSystem(
  drive: Drive,
  hostname: string,
  version: string,
): Promise<void> {
  await drive.write('/etc/hostname', `${hostname}\n`);
  await drive.write('/etc/hosts', '127.0.0.1 localhost\n');
  await drive.write(updateCommand, updateScript, 0o755);
  await drive.write(stageCommand, stageScript, 0o755);
  await drive.write(`${state}/staged`, version);
}

/** The boot loader: switches to the staged version. */
export async function chooseSystem(drive: Drive, root: string): Promise<void> {
  const staged = await drive.read(`${state}/staged`);
  await drive.remove(`${state}/staged`);
  if (staged !== undefined) {
    if (await has(drive, 'resets-etc')) await resetEtc(drive, root);
    await drive.write('/usr/lib/os-release', `ID=test\nPRETTY_NAME="Test Linux ${staged}"\n`);
  }
  await drive.sync();
}

/** The machine's identity, and containerd's configuration. */
const restored = ['/etc/hostname', '/etc/hosts', '/etc/machine-id', '/etc/containerd/config.toml'];

/**
 * Garden Linux does not restore the installed unit, but writes one that starts Gardener's own
 * agent.
 */
export const gardenersUnit = `[Service]
ExecStart=/opt/bin/gardener-node-agent --config-dir=/var/lib/gardener-node-agent
Restart=always
RestartSec=5
[Install]
WantedBy=multi-user.target
`;

async function resetEtc(drive: Drive, root: string): Promise<void> {
  const contents = await Promise.all(restored.map((path) => drive.read(path)));
  await drive.remove('/etc');
  await run('cp', ['--archive', join(root, 'etc'), drive.path]);
  for (const [index, path] of restored.entries()) await drive.write(path, contents[index] ?? '');
  const unit = `/etc/systemd/system/${agentUnit}`;
  await drive.write(unit, gardenersUnit);
  await symlink(unit, join(drive.path, 'etc/systemd/system/multi-user.target.wants', agentUnit));
  // This is how Garden Linux makes the agent apply everything again.
  await drive.remove('/var/lib/gardener-node-agent/last-applied-osc.yaml');
}
