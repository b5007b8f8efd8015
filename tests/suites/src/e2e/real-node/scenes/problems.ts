import { marks } from '@gardener-inplace/api';
import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { unless } from '../../../checks/eventually.js';
import { imageRegistry } from '../machines/registry.js';
import { onNode } from '../pool/disk.js';
import { agentUnit } from '../pool/operating-system.js';
import { inlineFile } from '../pool/pool.js';
import {
  changeFile,
  conditionOf,
  getNode,
  same,
  type Scene,
  settles,
  type Stage,
} from '../stage.js';

type Problem = Readonly<Record<'code' | 'place' | 'detail' | 'help', string>>;

/**
 * Checks that the Node gets a problem with this code that mentions the subject and says what to do.
 */
export const nodeReports = (stage: Stage, code: string, subject: string): Promise<void> =>
  stage.eventually(`the Node reports ${code}`, async () => {
    const annotation = (await getNode(stage)).metadata?.annotations?.[marks.agentProblems] ?? '[]';
    const problem = (JSON.parse(annotation) as Problem[]).find(
      (each) => each.code === code && `${each.place} ${each.detail}`.includes(subject),
    );
    return {
      figures: `${problem?.place}: ${problem?.detail}`.slice(0, 160),
      problems: unless(Boolean(problem?.help), `it has ${annotation}`),
    };
  });

const unitsReady = (stage: Stage, status: string): Promise<void> =>
  stage.eventually(`SystemdUnitsReady is ${status}`, async () => {
    const condition = conditionOf(await getNode(stage), 'SystemdUnitsReady');
    return {
      figures: condition?.message ?? '',
      problems: same(`status (${condition?.message})`, condition?.status, status),
    };
  });

export const failingUnit: Scene = async (stage) => {
  const { machine } = stage;
  const name = 'exporter.service';
  const content = `[Unit]
StartLimitIntervalSec=0
[Service]
ExecStartPre=/usr/bin/test -e /var/lib/exporter
ExecStart=/bin/sleep infinity
[Install]
WantedBy=multi-user.target
`;
  await stage.configure({ units: [{ name, content, enable: true, command: 'start' }] });
  await nodeReports(stage, 'UNIT_FAILED', name);
  await machine.drive.write('/var/lib/exporter', '');
  await settles(stage, 'once the unit can start, the config is applied and the problem is gone');
  await unitsReady(stage, 'True');
  await machine.run('systemctl', 'kill', '--signal=KILL', name);
  await unitsReady(stage, 'False');
  await machine.run('systemctl', 'restart', name);
  await unitsReady(stage, 'True');
};

/**
 * A oneshot unit that works until the scene lets it finish, while the agent is killed. Another unit
 * is queued behind it.
 */
export const slowUnit: Scene = async (stage) => {
  const { machine } = stage;
  const service = (name: string, lines: string) => ({
    name,
    content: `${lines}\n[Install]\nWantedBy=multi-user.target\n`,
    enable: true,
  });
  const build =
    "/bin/sh -c 'echo start >> /var/lib/driver.log; until test -e /var/lib/driver.built; do sleep 1; done'";
  const units = [
    service('driver.service', `[Service]\nType=oneshot\nExecStart=${build}`),
    service(
      'gpu-plugin.service',
      '[Unit]\nAfter=driver.service\n[Service]\nExecStart=/bin/sleep infinity',
    ),
  ];
  await stage.configure({ units });
  await nodeReports(stage, 'UNIT_STARTING', 'driver.service');
  await machine.run('systemctl', 'kill', '--signal=KILL', agentUnit);
  await machine.run('systemctl', 'restart', agentUnit);
  await stage.configure({ files: [inlineFile('/etc/meanwhile', 'written')] });
  await stage.until(
    'a newer config arrives meanwhile',
    async () => (await machine.drive.read('/etc/meanwhile')) === 'written',
  );
  await nodeReports(stage, 'UNIT_STARTING', 'driver.service');
  await machine.drive.write('/var/lib/driver.built', '');
  await settles(stage, 'once the unit has finished, the config is applied and the notice is gone');
  stage.check(
    'the unit was started once',
    same('its log', await machine.drive.read('/var/lib/driver.log'), 'start\n'),
  );
};

export const missingImage: Scene = async (stage) => {
  const image = `${imageRegistry}/late:1`;
  const path = '/opt/bin/busybox';
  await stage.configure({
    files: [
      {
        path,
        permissions: 0o755,
        content: { imageRef: { image, filePathInImage: '/bin/busybox' } },
      },
    ],
  });
  await nodeReports(stage, 'IMAGE_PULL_FAILED', image);
  stage.registry.tag('busybox:1', 'late:1');
  await settles(stage, 'once the image is pushed, the problem is gone');
  stage.check(
    'the program from the image runs',
    same('output', await stage.machine.run(path, 'echo', 'hello'), 'hello\n'),
  );
};

export const fullDisk: Scene = async (stage) => {
  const { machine } = stage;
  await machine.drive.sync();
  // fallocate is fast but leaves a few blocks, which dd takes.
  const fill =
    'fallocate --length 4G /ballast; dd if=/dev/zero of=/ballast-rest bs=1k count=100k oflag=sync';
  const output = await machine.run('sh', '-c', fill).catch(String);
  stage.check('the disk is full', unless(/dd: .*No space left/.test(output), output));
  const arrives = await changeFile(stage);
  await nodeReports(stage, 'DISK_FULL', '/');
  await machine.run('rm', '-f', '/ballast', '/ballast-rest');
  await arrives('once there is space, the config is applied and the problem is gone');
};

/** The agent even has to start on the read-only disk. */
export const readOnlyDisk: Scene = async (stage) => {
  const { machine } = stage;
  await machine.run('systemctl', 'stop', agentUnit);
  // The kernel refuses while a file is open for writing.
  await stage.eventually('the disk is remounted read-only', () =>
    machine.drive.remount('ro').then(() => []),
  );
  await machine.run('systemctl', 'start', agentUnit);
  const arrives = await changeFile(stage);
  await nodeReports(stage, 'DISK_READ_ONLY', '/');
  await machine.drive.remount('rw');
  await arrives('once the disk is writable, the config is applied and the problem is gone');
};

export const tornJournal: Scene = async (stage) => {
  const { machine } = stage;
  const path = `${onNode.agentState}/journal.json`;
  await machine.run('systemctl', 'stop', agentUnit);
  await machine.run('truncate', '--size=9', path);
  await machine.run('systemctl', 'start', agentUnit);
  const arrives = await changeFile(stage);
  await nodeReports(stage, 'JOURNAL_UNREADABLE', path);
  await machine.drive.remove(path);
  await arrives('once the journal is removed, the config is applied and the problem is gone');
};

/** Takes verbs on a resource out of the agents' Role. Returns the function that gives them back. */
async function revoke(
  { kubectl }: Stage,
  resource: string,
  verbs: readonly string[],
): Promise<() => Promise<unknown>> {
  const role = ['--namespace=kube-system', 'role', 'gardener-inplace-node-agent'];
  const setRules = (rules: readonly AccessRule[]) =>
    kubectl('patch', ...role, '--patch', JSON.stringify({ rules }));
  const rules = JSON.parse(
    await kubectl('get', ...role, '--output=jsonpath={.rules}'),
  ) as readonly AccessRule[];
  await setRules(
    rules
      .map((rule) =>
        rule.resources.includes(resource)
          ? { ...rule, verbs: rule.verbs.filter((verb) => !verbs.includes(verb)) }
          : rule,
      )
      .filter((rule) => rule.verbs.length > 0),
  );
  return () => setRules(rules);
}

export const missingRight: Scene = async (stage) => {
  const restore = await revoke(stage, 'leases', ['update', 'patch']);
  await nodeReports(stage, 'ACCESS_MISSING', 'leases');
  await restore();
  await settles(stage, 'once the right is granted, the problem is gone');
};

export const refusedWatch: Scene = async (stage) => {
  const restore = await revoke(stage, 'secrets', ['watch']);
  // An open watch is not authorized again.
  await stage.machine.run('systemctl', 'restart', agentUnit);
  await nodeReports(stage, 'WATCH_REFUSED', 'secrets');
  await restore();
  const arrives = await changeFile(stage);
  await arrives('once the watch is allowed, configs arrive and the problem is gone');
};
