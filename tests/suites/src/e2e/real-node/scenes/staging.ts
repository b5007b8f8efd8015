import { setTimeout as sleep } from 'node:timers/promises';
import { marks } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/agent';
import { unless } from '../../../checks/eventually.js';
import { imageRegistry } from '../machines/registry.js';
import { onNode } from '../pool/disk.js';
import { nextVersion, stagingTimes } from '../pool/operating-system.js';
import { getNode, same, type Scene, settles, type Stage } from '../stage.js';
import { createDaemonSet, readyPods } from '../workloads.js';

/** Longer than the controller needs to select a node. */
const noSelectionMilliseconds = 10_000;

const reports = (stage: Stage, title: string, state: string | undefined): Promise<void> =>
  stage.eventually(title, async () => {
    const { report } = stagingOf(await getNode(stage));
    return {
      figures: report?.detail?.slice(-160) ?? '',
      problems: same(`state (${report?.detail})`, report?.state, state),
    };
  });

const hasImage = async ({ machine }: Stage, image: string): Promise<boolean> =>
  (await machine.run('ctr', '--namespace', 'k8s.io', 'images', 'list', '--quiet')).includes(
    `${imageRegistry}/${image}`,
  );

async function stageAndRevert(stage: Stage, kubelet: string): Promise<void> {
  const before = stage.state();
  await stage.kubectl('annotate', 'node', stage.machine.name, `${marks.reconciliationDelay}=1s`);
  await stage.configure({ kubelet });
  await reports(stage, 'the kubelet of a held-back config is staged', 'staged');
  stage.check(
    'containerd has its image',
    unless(await hasImage(stage, `kubelet:${kubelet}`), 'it is not listed'),
  );
  await stage.configure(before);
  await reports(stage, 'a revert ends the report', undefined);
  stage.check('the staged file and its image are gone', [
    ...same('files', await stage.machine.run('find', onNode.agentState, '-name', 'staged*'), ''),
    ...unless(!(await hasImage(stage, `kubelet:${kubelet}`)), 'containerd still has the image'),
  ]);
  await stage.kubectl('annotate', 'node', stage.machine.name, `${marks.reconciliationDelay}-`);
}

/** A new kubelet, sandbox image and operating system, and a file whose image is pushed late. */
export const staging: Scene = async (stage) => {
  const { client, machine, registry } = stage;
  const os = nextVersion(stage.state().os);
  const kubelet = stage.orders.kubelets.new.version;
  const podRuns = async () => same('ready pods', (await readyPods(client, 'resident')).length, 1);
  await createDaemonSet(client, 'resident', {});
  await stage.eventually('a pod runs', podRuns);
  await stageAndRevert(stage, kubelet);

  registry.tag('busybox:1', 'sandbox:2');
  const first = registry.requests.length;
  const tool = {
    path: '/opt/bin/tool',
    content: { imageRef: { image: `${imageRegistry}/tool:2`, filePathInImage: '/bin/busybox' } },
  };
  // The registries stay: if they changed, a failed download would count as skipped.
  const containerd = { ...stage.state().containerd, sandboxImage: `${imageRegistry}/sandbox:2` };
  // As in Gardener, the agents have the config before the rollout begins.
  await stage.configure({ os, kubelet, files: [tool], containerd });
  await stage.until(
    'the agent has seen the config',
    async () => stagingOf(await getNode(stage)).report !== undefined,
  );
  await stage.update({});
  await reports(stage, 'the Node names the image that is missing', 'failed');
  await sleep(noSelectionMilliseconds);
  const explained = await stage.inplace('explain', machine.name);
  stage.check('the node is not drained, and explain says why', [
    ...unless((await getNode(stage)).spec?.unschedulable !== true, 'it is cordoned'),
    ...unless(/STAGING_FAILED.*tool:2/.test(explained), explained),
  ]);

  registry.tag('busybox:1', 'tool:2');
  await settles(stage, 'once the image is pushed, the node is updated');
  await stage.eventually('the pod runs again', podRuns);
  const { annotations = {} } = (await getNode(stage)).metadata ?? {};
  // The controller cordons the node in the write that notes this time. All clocks are this
  // machine's.
  const cordoned = Date.parse(annotations[marks.lastUpdate]?.split('@')[1] ?? '');
  const times = [...registry.requestTimes.slice(first), ...(await stagingTimes(machine.drive, os))];
  const late = times.filter((time) => !(time < cordoned));
  stage.check(
    'no download begins after the drain',
    [
      ...same('runs of the staging command', (await stagingTimes(machine.drive, os)).length, 1),
      ...same('late downloads', late.length, 0),
    ],
    `${times.length - late.length} requests before the cordon, ${late.length} after`,
  );
  stage.check('nothing of the staging is left', [
    ...same('report', annotations[marks.staging], undefined),
    ...same('request', annotations[marks.stagingRequest], undefined),
    ...same('files', await machine.run('find', onNode.agentState, '-name', 'staged*'), ''),
  ]);
  await stage.kubectl('delete', 'daemonset', 'resident');
};
