import { availableParallelism } from 'node:os';
import { unless } from '../../../checks/eventually.js';
import { imageRegistry } from '../machines/registry.js';
import { addQuirk, commandRuns, nextVersion, removeQuirk } from '../pool/operating-system.js';
import { inlineFile } from '../pool/pool.js';
import { listNodes, same, type Scene, settles, unitProperty } from '../stage.js';
import { createDaemonSet, createDeployment, readyPods } from '../workloads.js';

/** A new operating system and kubelet minor, node by node. */
export const update: Scene = async (stage) => {
  const { client, machines } = stage;
  const bothRun = async () => same('ready pods', (await readyPods(client, 'web')).length, 2);
  await createDeployment(client, 'web', 2);
  await stage.eventually('pods run', bothRun);
  const pods = await readyPods(client, 'web');
  const before = await listNodes(stage);
  const os = nextVersion(stage.state().os);
  const kubelet = stage.orders.kubelets.new.version;
  await stage.update({ os, kubelet });
  let fewest = pods.length;
  let isOver = false;
  await Promise.all([
    settles(stage, `both nodes reach operating system ${os} and kubelet ${kubelet}`).then(() => {
      isOver = true;
    }),
    stage.until('the rollout ends', async () => {
      fewest = Math.min(fewest, (await readyPods(client, 'web')).length);
      return isOver;
    }),
  ]);
  await stage.eventually('all pods run again', bothRun);
  stage.check('the drains moved every pod and kept the disruption budget', [
    ...unless(fewest >= 1, 'at times no pod was ready'),
    ...(await readyPods(client, 'web')).flatMap((name) =>
      unless(!pods.includes(name), `${name} is still there`),
    ),
  ]);
  stage.check(
    'each machine rebooted once and is still the same Node',
    (await listNodes(stage)).flatMap(({ metadata, status }, index) => [
      ...same(`boots of ${metadata?.name}`, machines.get(metadata?.name ?? '')?.boots(), 2),
      ...same('UID', metadata?.uid, before[index]?.metadata?.uid),
      ...unless(
        status?.nodeInfo?.bootID !== before[index]?.status?.nodeInfo?.bootID,
        `${metadata?.name} reports its old boot`,
      ),
    ]),
  );
};

/** systemd ends the update command during the reboot that the command asked for. */
export const endedCommand: Scene = async (stage) => {
  const { drive } = stage.machine;
  const os = nextVersion(stage.state().os);
  await addQuirk(drive, 'outlives-reboot');
  await stage.update({ os });
  await settles(stage, 'an update succeeds although its own reboot ends the command');
  stage.check('the command ran once', same('runs', await commandRuns(drive, os), 1));
  await removeQuirk(drive, 'outlives-reboot');
};

/** The new system starts with a fresh /etc, so even the kubelet's unit is gone. */
export const resetEtc: Scene = async (stage) => {
  const { drive } = stage.machine;
  const registries = [{ upstream: 'reset.test', hosts: [{ url: `http://${imageRegistry}` }] }];
  await drive.write('/etc/by-hand', 'lost');
  await addQuirk(drive, 'resets-etc');
  await stage.update({
    os: nextVersion(stage.state().os),
    files: [inlineFile('/etc/from-config', 'kept')],
    containerd: { registries },
  });
  await settles(stage, 'after /etc is reset, the agent starts by itself and finishes the update');
  stage.check("the config's files and mirrors are back, and other files are gone", [
    ...same('/etc/from-config', await drive.read('/etc/from-config'), 'kept'),
    ...same('/etc/by-hand', await drive.read('/etc/by-hand'), undefined),
    ...unless(
      (await drive.read('/etc/containerd/certs.d/reset.test/hosts.toml')) !== undefined,
      'the mirror is missing',
    ),
  ]);
  await removeQuirk(drive, 'resets-etc');
};

const volume = '/var/lib/data';

const volumeUnit = {
  name: 'var-lib-data.mount',
  content: `[Mount]
What=/srv/disk
Where=${volume}
Options=bind
[Install]
WantedBy=local-fs.target
`,
};

/**
 * Like containerd, this service leaves a process behind when it is restarted. So the volume is
 * never free.
 */
const volumeUser = {
  name: 'volume-user.service',
  content: `[Service]
ExecStart=/bin/sh -c 'until mountpoint -q ${volume}; do sleep 1; done; cd ${volume}; sleep infinity & wait'
KillMode=process
[Install]
WantedBy=multi-user.target
`,
};

/** The config mounts a data volume, which systemd cannot restart while it is in use. */
export const busyMount: Scene = async (stage) => {
  const { machine } = stage;
  const isInUse = async () => {
    const pid = await unitProperty(machine, volumeUser.name, 'MainPID');
    return [
      ...same('the mount', await unitProperty(machine, volumeUnit.name, 'ActiveState'), 'active'),
      ...same(
        "the file in the service's directory",
        await machine.run('cat', `/proc/${pid}/cwd/content`),
        'kept',
      ),
    ];
  };
  await machine.drive.write('/srv/disk/content', 'kept');
  await stage.configure({ units: [volumeUnit, volumeUser] });
  await stage.eventually('a volume is mounted and in use', isInUse);
  await settles(stage, 'the config with the volume is applied');
  const refusal = await machine.run('umount', volume).catch(String);
  stage.check(
    'the volume cannot be unmounted',
    unless(refusal.includes('busy'), `umount said "${refusal}"`),
  );

  await stage.update({ os: nextVersion(stage.state().os) });
  await settles(stage, 'an OS update succeeds with a mount that is in use');
  await stage.eventually('the volume is in use again', isInUse);

  await addQuirk(machine.drive, 'resets-etc');
  await stage.update({ os: nextVersion(stage.state().os) });
  await settles(stage, 'an OS update that resets /etc succeeds with that mount');
  await stage.eventually('the volume is mounted again after the reset', isInUse);
  await removeQuirk(machine.drive, 'resets-etc');
};

/**
 * A kubelet refuses to start if its checkpoint gives a reserved CPU to a pod, and a drain leaves
 * the pods of DaemonSets.
 */
export const reservedCpus: Scene = async (stage) => {
  stage.check(
    'the host has a CPU to give to a pod',
    unless(availableParallelism() >= 2, 'this scene needs two cores'),
  );
  const reserve = (cpu: string) =>
    stage.update({
      kubeletSettings: { cpuManagerPolicy: 'static', kubeReserved: { memory: '100Mi', cpu } },
    });
  await reserve('100m');
  await settles(stage, 'the kubelet switches to the static CPU manager');
  await createDaemonSet(stage.client, 'pinned', {
    resources: { limits: { cpu: '1', memory: '64Mi' } },
  });
  await stage.eventually("a DaemonSet's pod gets a CPU of its own", async () => {
    const checkpoint = (await stage.machine.drive.read('/var/lib/kubelet/cpu_manager_state')) ?? '';
    return [
      ...unless(checkpoint.includes('main'), checkpoint),
      ...same('ready pods', (await readyPods(stage.client, 'pinned')).length, 1),
    ];
  });
  await reserve('1100m');
  await settles(stage, 'the kubelet starts with a second reserved CPU');
  await stage.kubectl('delete', 'daemonset', 'pinned');
};
