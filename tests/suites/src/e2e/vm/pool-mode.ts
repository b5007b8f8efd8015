import { fileURLToPath } from 'node:url';
import { type InPlacePool, resources } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { unless } from '../../checks/eventually.js';
import { same } from '../real-node/stage.js';
import { grant } from '../rights.js';
import { nodeName, type Stage } from './stage.js';

const example = fileURLToPath(
  new URL('../../../../../examples/pools/reboot.yaml', import.meta.url),
);

const isComplete = async ({ client }: Stage, name: string): Promise<readonly string[]> => {
  const { status, message = 'no status' } =
    findCondition(await client.get<InPlacePool>(resources.inPlacePools, { name }), 'Complete') ??
    {};
  return unless(status === 'True', message);
};

/** The shipped reboot pool, and a second pool on the same node. */
export async function poolMode(stage: Stage): Promise<void> {
  const { client, check, kernels, machine } = stage;
  const reading = {
    apiGroups: [resources.inPlacePools.group],
    resources: [resources.inPlacePools.plural],
    verbs: ['get', 'list', 'watch'],
  };
  await grant(client, { kind: 'Group', name: 'system:nodes' }, [reading]);
  await stage.boot({ inPlacePools: true, kubeconfig: '/etc/kubernetes/kubelet.conf' }, {});
  await stage.startController({ namespace: 'default', inPlacePools: true });
  await stage.kubectl('apply', `--filename=${example}`);
  await check('the kubelet is Ready, and the pool has nothing to do', async () => [
    ...(await stage.differences(kernels.old)),
    ...(await isComplete(stage, 'reboot')),
  ]);

  // The pool must not see the kernel before GRUB knows it.
  const pause = (verb: string) => stage.inplace(verb, 'reboot');
  await pause('pause');
  await machine().run(
    `touch /etc/broken && unpack-kernel ${kernels.new} && try-kernel ${kernels.new}`,
  );
  await pause('resume');
  await check('a kernel panics, GRUB falls back, and the pool stops', async () => {
    const problems = [
      ...unless(machine().console().includes('Kernel panic'), 'no panic'),
      ...(await stage.differences(kernels.old, true)),
    ];
    const said = problems.length > 0 ? '' : await stage.inplace('explain', nodeName);
    return [
      ...problems,
      ...unless(said.includes('STILL_OUTDATED') && said.includes(`kernel ${kernels.old}`), said),
    ];
  });

  await machine().run(`rm /etc/broken && try-kernel ${kernels.new}`);
  await stage.inplace('retry', nodeName, '--yes');
  await check('after a retry, the good kernel runs', async () => [
    ...(await stage.differences(kernels.new)),
    ...(await isComplete(stage, 'reboot')),
  ]);
  await powerCuts(stage);
}

/** `upToDate` passes long before `apply` has ended, and `apply` does not sync its last file. */
async function powerCuts(stage: Stage): Promise<void> {
  const { client, check, kernels, machine } = stage;
  const apply = `touch /etc/tool; sync; /usr/local/sbin/unpack-kernel ${kernels.old}; cp /usr/bin/dpkg /opt/tool`;
  const spec = {
    nodeSelector: {},
    upToDate: ['test', '-e', '/etc/tool'],
    apply: ['sh', '-ec', apply],
    reboot: 'Never',
  } as const;
  await stage.cutDuringUnpacking(() =>
    client.create<InPlacePool>(resources.inPlacePools, { metadata: { name: 'tool' }, spec }),
  );
  await check('an update ends although the power was cut', async () => [
    ...(await isComplete(stage, 'tool')),
    ...(await stage.differences(kernels.new)),
  ]);
  await machine().run('echo data >/unsynced');
  await machine().cutPower();
  const state = `dpkg-query --show --showformat='\${Status}' linux-image-${kernels.old}`;
  await check(
    'apply ran again, and a cut right after the success loses nothing that it wrote',
    async () => [
      ...same('runs', await machine().run(`grep -cF ${kernels.old} /var/lib/runs`), '2'),
      ...same('package', await machine().run(state), 'install ok installed'),
      ...same('difference', await machine().run('cmp /usr/bin/dpkg /opt/tool 2>&1 || true'), ''),
      ...same('what another program wrote', await machine().run('cat /unsynced || true'), ''),
    ],
  );
}
