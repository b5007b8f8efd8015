import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { inRepository } from '../chart/charts.js';
import { allNodes, controlPlaneNodes } from './cluster/network.js';
import { idleImage, versions } from './cluster/supplies.js';
import { namespace, type Stage } from './stage.js';

type Scene = (stage: Stage) => AsyncIterable<Check>;

const unit = 'gardener-inplace-node-agent';
const first = controlPlaneNodes[0]!;

const equals = (title: string, actual: unknown, wanted: unknown): Check => ({
  title,
  problems: unless(
    isDeepStrictEqual(actual, wanted),
    `${JSON.stringify(actual)} instead of ${JSON.stringify(wanted)}`,
  ),
});

const example = (name: string): string =>
  `--filename=${inRepository(`examples/pools/${name}.yaml`)}`;
const boots = ({ cluster }: Stage): readonly number[] =>
  [...cluster.machines.values()].map((machine) => machine.boots());
const agentsRollOut = ({ insist }: Stage) =>
  insist(
    400,
    'rollout',
    'status',
    `daemonset/${unit}`,
    `--namespace=${namespace}`,
    '--timeout=30s',
  );
const reaches = ({ insist }: Stage, pool: string, condition: string, seconds = 400) =>
  insist(seconds, 'wait', `inplacepool/${pool}`, `--for=condition=${condition}`, '--timeout=30s');

/** Asks for a reboot on the nodes, and waits until the pool has seen that and is complete again. */
async function reboot(stage: Stage, nodes: readonly string[]): Promise<void> {
  for (const node of nodes) await stage.on(node, 'touch', '/run/reboot-required');
  const hasRebooted = (node: string) => stage.on(node, 'test', '!', '-e', '/run/reboot-required');
  await stage.waitFor(
    'the reboots',
    () => Promise.all(nodes.map(hasRebooted)).then(() => true),
    500,
  );
  await reaches(stage, 'reboot', 'Complete');
}

const labels = { app: 'web' };
const pod = {
  hostNetwork: true,
  terminationGracePeriodSeconds: 1,
  containers: [{ name: 'web', image: idleImage }],
};
const workload = [
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      replicas: 4,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: pod },
    },
  },
  {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'web' },
    spec: { minAvailable: 3, selector: { matchLabels: labels } },
  },
];

const pool = (name: string, spec: object) => ({
  apiVersion: 'inplace.gardener.cloud/v1alpha1',
  kind: 'InPlacePool',
  metadata: { name },
  spec: {
    nodeSelector: {
      matchExpressions: [
        { key: 'node-role.kubernetes.io/control-plane', operator: 'DoesNotExist' },
      ],
    },
    ...spec,
  },
});

/**
 * The steps of install.md and reboot.md in docs/without-gardener, with this cluster's values and
 * the example pool:
 *
 *     helm install gardener-inplace ../gardener-inplace/charts/gardener-inplace \
 *       --namespace inplace --create-namespace --set image=IMAGE
 *     kubectl rollout status daemonset/gardener-inplace-node-agent --namespace inplace
 *     kubectl apply -f reboot.yaml
 *     kubectl wait inplacepool/reboot --for=condition=Complete --timeout=2h
 *     touch /run/reboot-required
 */
const singleNode: Scene = async function* (stage) {
  // The next scene's upgrade removes this label, so it replaces every pod even if the charts are
  // equal.
  await stage.helm('released', 'commonLabels.chart=released');
  await agentsRollOut(stage);
  await stage.insist(60, 'apply', example('reboot'));
  await reaches(stage, 'reboot', 'Complete');
  const before = boots(stage)[0]!;
  await reboot(stage, [first]);
  yield equals(
    'installed through the chart, a cluster of one node reboots itself once',
    boots(stage),
    [before + 1],
  );
};

const reboots: Scene = async function* (stage) {
  await stage.cluster.join(allNodes.slice(1));
  await stage.apply(...workload);
  await stage.insist(
    200,
    'wait',
    'deployment/web',
    '--for=jsonpath={.status.readyReplicas}=4',
    '--timeout=30s',
  );
  await agentsRollOut(stage);
  const before = boots(stage);
  const observer = stage.observe();
  const upgradeMidway = async (): Promise<void> => {
    await stage.waitFor('a cordon', async () =>
      (await stage.items('nodes')).some(({ spec }) => spec.unschedulable),
    );
    await stage.helm('current');
  };
  await Promise.all([reboot(stage, allNodes.slice(1)), upgradeMidway()]);
  const { fewestPods, mostOfControlPlane } = await observer.stop();
  const added = boots(stage).map((count, index) => count - before[index]!);
  yield equals(
    'without a change of the pool, the nodes that ask reboot once, although the chart is upgraded midway',
    added,
    allNodes.map((node) => Number(node !== first)),
  );
  yield equals(
    'one control plane node is away at a time, although the limit is two',
    mostOfControlPlane,
    1,
  );
  yield {
    title: 'the workload stays within its budget',
    problems: unless(fewestPods >= 3, `only ${fewestPods} pods served`),
  };
  await stage.kubectl('delete', example('reboot'));
};

const plugin = ({ cluster }: Stage, ...args: string[]): Promise<string> =>
  cluster.asAdmin(process.execPath, inRepository('packages/cli/dist/bin.js'), ...args);

/** Runs the commands that `explain` advises for the output of a node's failed command. */
async function* readOutput(stage: Stage, node: string, output: string): AsyncIterable<Check> {
  const objects = await stage.kubectl('get', 'nodes,inplacepools,events', '-A', '--output=json');
  const journal = await stage.on(node, 'journalctl', `--unit=${unit}`);
  yield equals(
    "neither an object nor the agent's journal has the command's output",
    [objects.includes(output), journal.includes(output)],
    [false, false],
  );

  const explanation = (await plugin(stage, 'explain', node)).replaceAll(/\\\n +/g, '');
  const wordsAfter = (program: string): readonly string[] =>
    new RegExp(`^ +${program} (.*)`, 'm').exec(explanation)?.[1]?.split(' ') ?? [];

  // This cluster has no registry, and its busybox has no link for each program.
  const debug = wordsAfter('kubectl debug').flatMap((word) => {
    if (word === '--image=busybox') return `--image=${idleImage}`;
    return word === '--' ? ['--', 'busybox'] : word;
  });
  const outputs = [
    await stage.on(node, 'env', ...wordsAfter('sudo')),
    await stage.kubectl('debug', ...debug),
  ];
  yield {
    title: 'the commands of explain show that output, on the host and through a pod',
    problems: outputs.filter((text) => !text.includes(output)).map((text) => `it printed ${text}`),
  };
}

/**
 * Ends with the first steps of "Uninstall" in docs/without-gardener/install.md. It deletes the only
 * pool by its name.
 *
 *     kubectl delete inplacepools --all
 *     kubectl inplace release NODE --failed
 */
const badUpdate: Scene = async function* (stage) {
  const observer = stage.observe();
  const apply = ['sh', '-c', 'echo "$TARGET is broken"; exit 3'];
  await stage.apply(
    pool('bad', {
      target: 'v2',
      upToDate: ['false'],
      apply,
      policy: { canary: 1, maxUnavailable: 2 },
    }),
  );
  // That is the reason only once the other node has asked for the update too.
  await stage.insist(
    200,
    'wait',
    'inplacepool/bad',
    '--for=jsonpath={.status.conditions[0].reason}=CanaryFailed',
    '--timeout=30s',
  );
  const status = await stage.kubectl('get', 'inplacepool/bad', '--output=yaml');
  const { order } = await observer.stop();
  yield equals('it stops at the canary', order.length, 1);
  yield {
    title: 'the pool says why',
    problems: unless(/failedNodes: 1/.test(status) && /CanaryFailed/.test(status), status),
  };
  yield* readOutput(stage, order[0]!, 'v2 is broken');
  await stage.kubectl('delete', 'inplacepool/bad');
  await sleep(15_000);
  const cordoned = (await stage.items('nodes'))
    .filter(({ spec }) => spec.unschedulable)
    .map(({ metadata }) => metadata.name);
  yield equals('deleting the pool leaves the failed node cordoned', cordoned, order);
  await plugin(stage, 'release', ...order, '--failed');
  const ours = /inplace\.gardener|sapcloud|autoscaler|unschedulable/;
  const marked = async () =>
    (await stage.items('nodes')).filter(({ metadata, spec }) =>
      ours.test(JSON.stringify([metadata.labels, metadata.annotations, spec])),
    );
  await stage
    .waitFor('clean nodes', async () => (await marked()).length === 0, 120)
    .catch(() => undefined);
  yield equals(
    'once the plugin has released it, all nodes are clean',
    (await marked()).map(({ metadata }) => metadata),
    [],
  );
};

const stoppedKubelet: Scene = async function* (stage) {
  const { on, waitFor } = stage;
  const workers = allNodes.filter((node) => !controlPlaneNodes.includes(node));
  const apply = ['sh', '-c', 'test -e /run/harmless || systemctl stop kubelet; touch /run/applied'];
  const observer = stage.observe();
  await stage.apply(pool('stopping', { upToDate: ['test', '-e', '/run/applied'], apply }));
  const hasApplied = (node: string): Promise<string> =>
    on(node, 'test', '-e', '/run/applied').then(() => node);
  await waitFor('the update', () => Promise.any(workers.map(hasApplied)).then(() => true));
  const node = await Promise.any(workers.map(hasApplied));
  const shown = () =>
    stage.kubectl(
      'get',
      `node/${node}`,
      '--output=jsonpath={.status.conditions[?(@.type=="Ready")].status} {.spec.unschedulable}',
    );
  await sleep(15_000);
  yield equals(
    'after an update that stops its kubelet, the node still shows Ready, and stays cordoned',
    await shown(),
    'True true',
  );
  await waitFor('the node lifecycle controller', async () => (await shown()).startsWith('Unknown'));
  yield equals(
    'no other node has started by the time Kubernetes notices',
    (await observer.stop()).order,
    [node],
  );
  for (const worker of workers) await on(worker, 'touch', '/run/harmless');
  await on(node, 'systemctl', 'start', 'kubelet');
  await reaches(stage, 'stopping', 'Complete');
  yield equals(
    'once the kubelet is back, the rollout finishes',
    await Promise.all(workers.map(hasApplied)),
    workers,
  );
  await stage.kubectl('delete', 'inplacepool/stopping');
};

/**
 * Waits for the webhook as docs/without-gardener/install.md does, and then follows kubeadm.md:
 *
 *     kubectl rollout status deployment/gardener-inplace-admission --namespace inplace
 *     kubectl apply -f kubeadm.yaml
 *     kubectl wait inplacepool/workers --for=condition=Complete --timeout=4h
 *     kubectl version
 *     kubectl get nodes
 */
const upgrade: Scene = async function* (stage) {
  const { on, waitFor } = stage;
  const skipping = pool('skipping', {
    kubernetesVersion: '1.35.0',
    upToDate: ['false'],
    reboot: 'Always',
  });
  await stage.insist(
    120,
    'rollout',
    'status',
    'deployment/gardener-inplace-admission',
    `--namespace=${namespace}`,
    '--timeout=30s',
  );
  const answer = await stage.apply(skipping).then(() => 'it was accepted', String);
  yield {
    title: 'the webhook refuses a skipped minor',
    problems: unless(answer.includes('skip a minor'), answer),
  };

  const before = boots(stage);
  const observer = stage.observe();
  const last = allNodes.at(-1)!;
  await stage.kubectl('apply', example('kubeadm'), example('reboot'));
  await on(last, 'touch', '/run/reboot-required');
  const calls = (node: string) => on(node, 'cat', '/var/log/kubeadm-calls.log');
  // The node whose agent reports first goes first.
  const hasCalled = async (node: string): Promise<string> =>
    (await calls(node)) === '' ? Promise.reject(new Error('not yet')) : node;
  const firstCaller = (): Promise<string> => Promise.any(controlPlaneNodes.map(hasCalled));
  await waitFor('the start of kubeadm', () => firstCaller().then(() => true));
  const leader = await firstCaller();
  await on(leader, 'systemctl', 'kill', '--kill-whom=main', '--signal=KILL', unit);
  // The machines' processes are visible here, and no others.
  await stage.cluster.asAdmin('pkill', '-KILL', '--full', 'bin/gardener-inplace-controller');
  await reaches(stage, 'workers', 'Complete', 1200);
  await reboot(stage, []);
  const { order: all, fewestPods } = await observer.stop();
  const order = all.filter((node) => node !== last);
  yield equals(
    'the reboot pool does its work beside the upgrade',
    boots(stage).at(-1),
    before.at(-1)! + 1,
  );
  const kubeletVersions = await stage.kubectl(
    'get',
    'nodes',
    '--output=jsonpath={.items[*].status.nodeInfo.kubeletVersion}',
  );
  const { serverVersion } = JSON.parse(await stage.kubectl('version', '--output=json')) as {
    serverVersion: { gitVersion: string };
  };
  yield equals(
    'the cluster reaches the next minor, although the controller and an agent are killed midway',
    [serverVersion.gitVersion, ...kubeletVersions.split(' ')],
    [first, ...allNodes].map(() => `v${versions.new}`),
  );
  yield equals(
    'the control plane goes first',
    order.slice(0, controlPlaneNodes.length).toSorted(),
    controlPlaneNodes,
  );
  yield equals(
    'kubeadm runs once on each node',
    await Promise.all(allNodes.map(calls)),
    allNodes.map((node) => `upgrade ${node === leader ? 'apply' : 'node'}\n`),
  );
  yield {
    title: 'the workload stays within its budget',
    problems: unless(fewestPods >= 3, `only ${fewestPods} pods served`),
  };
  await stage.kubectl('delete', example('kubeadm'), example('reboot'));
};

/**
 * Ends by removing the agents as docs/without-gardener/install.md does. It repeats the values
 * instead of reusing them.
 *
 *     helm upgrade gardener-inplace ../gardener-inplace/charts/gardener-inplace \
 *       --namespace inplace --reuse-values --set agent.uninstall=true
 *     kubectl rollout status daemonset/gardener-inplace-node-agent --namespace inplace
 */
const installer: Scene = async function* (stage) {
  const { on, waitFor } = stage;
  const node = allNodes.at(-1)!;
  const config = '/var/lib/gardener-inplace-node-agent/agent.yaml';
  const wait = 'touch /run/begun; until test -e /run/done; do sleep 1; done';
  const nodeSelector = { matchLabels: { 'kubernetes.io/hostname': node } };
  await stage.apply(
    pool('slow', {
      nodeSelector,
      upToDate: ['test', '-e', '/run/done'],
      apply: ['sh', '-c', wait],
    }),
  );
  await waitFor('the update', () => on(node, 'test', '-e', '/run/begun').then(() => true));
  await stage.helm('current', 'agent.config.logLevel=debug');
  const log = () => on(node, 'sh', '-c', 'cat /var/log/pods/*node-agent*/installer/*.log');
  await waitFor('the installer', async () => (await log()).includes('UPDATE_IN_PROGRESS'));
  const isUpgraded = async (): Promise<boolean> =>
    (await on(node, 'cat', config)).includes('debug');
  yield equals('the DaemonSet leaves the agent alone during an update', await isUpgraded(), false);
  await on(node, 'touch', '/run/done');
  await agentsRollOut(stage);
  yield equals('it upgrades the agent afterwards', await isUpgraded(), true);

  const states = () =>
    Promise.all(
      allNodes.map((each) =>
        on(each, 'systemctl', 'show', '--value', '--property=ActiveState', unit),
      ),
    );
  await stage.kubectl(
    'delete',
    `daemonset/${unit}`,
    `--namespace=${namespace}`,
    '--cascade=foreground',
  );
  yield equals(
    'deleting it removes no agent',
    await states(),
    allNodes.map(() => 'active\n'),
  );
  await stage.helm('current', 'agent.uninstall=true');
  await agentsRollOut(stage);
  yield equals(
    'agent.uninstall removes them',
    await states(),
    allNodes.map(() => 'inactive\n'),
  );
};

export const scenes: Readonly<Record<string, Scene>> = {
  'single node': singleNode,
  reboots,
  'bad update': badUpdate,
  'stopped kubelet': stoppedKubelet,
  upgrade,
  installer,
};
