// Each case brings a situation about, takes a command from what the plugin prints, and runs it as
// it is.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import type { BlockerAction } from '@gardener-inplace/rollout';
import { afterEach, expect, it } from '@jest/globals';
import { requestsByAction } from '../../src/output/advice.js';
import { type Commands, commandsFor } from '../../src/output/advised-commands.js';
import { gpuNode } from '../conductor/shoot-cluster.js';
import type { Landscape } from '../landscape/landscape.js';
import { namespace, poolFixture } from '../landscape/pools.js';
import { plainNode, plainPool, startPlainCluster } from '../plain-pools/plain-cluster.js';
import { runCommand, textInput } from '../run-command.js';
import * as given from './situations.js';

const {
  after,
  change,
  inPlace,
  leased,
  marked,
  putLease,
  putPod,
  recording,
  renewed,
  shoot,
  withCondition,
  withMachines,
} = given;
const auto = withMachines('Auto');
const manual = withMachines('Manual');

const fails = (name: string) => change(name, given.failing);
const labelled = (name: string) => change(name, (node) => marked(node, { [marks.pool]: 'gpu' }));
const withoutPoolLabel = change('os-1', (node) => {
  const { 'node-role.kubernetes.io/os': _, ...labels } = node.metadata?.labels ?? {};
  return { ...node, metadata: { ...node.metadata, labels } };
});
/** Only its record shows the pool that such a node was its own. */
function relabelled(landscape: Landscape): void {
  const uid = landscape.node('os-1').metadata?.uid;
  recording({
    tracked: [
      { name: 'os-1', uid, startedAt: '2026-11-30T11:30:00Z', state: 'updating', hasFailed: true },
    ],
  })(landscape);
  withoutPoolLabel(landscape);
}
const unreachable = change('os-1', (node) => withCondition(node, 'Ready', 'Unknown'));
const strayed = change('gpu-1', () =>
  gpuNode('gpu-1', { [marks.selected]: 'true' }, 'UpdateSuccessful'),
);
const drainedByProvider = change('gpu-1', (node) =>
  withCondition(
    marked(node, { [marks.selected]: 'true' }),
    marks.inPlaceCondition,
    'True',
    'SelectedForUpdate',
  ),
);
const problem = JSON.stringify([
  { code: 'ACCESS_MISSING', detail: 'may not patch nodes', help: 'grant it' },
]);
const agentLacksRight = change('gpu-1', (node) =>
  marked(node, {}, { 'inplace.gardener.cloud/agent-problems': problem }),
);
const poolDeleted = (landscape: Landscape) =>
  landscape.cluster.store.remove(resources.inPlacePools, { name: 'os' });
const newerKubelet = (name: string) =>
  change(name, (node) => {
    const status = {
      ...node.status,
      nodeInfo: { kubeletVersion: 'v1.35.2' },
      declaredFeatures: ['RestartAllContainersOnContainerExits'],
    };
    return { ...node, status } as Node;
  });
const restartPolicyRules = [
  { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } },
];
const evictablePod = putPod(
  'os-1',
  {},
  { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' },
);
const needsFeature = putPod('os-1', { restartPolicy: 'Never', restartPolicyRules });
const managerLeads = putLease(namespace, 'machine-controller-manager', renewed('11:59:58'));
const providerRuns = putLease(namespace, 'machine-controller', renewed('11:59:58'));
const controllerGone = putLease('inplace', 'gardener-inplace-controller', renewed('11:00:00'));
const record = {
  version: 1,
  startedAt: '2026-11-30T11:30:00Z',
  maxUnavailable: 1,
  slots: [],
  finished: [],
  finishedCount: 0,
};
const rollBegun = putLease(
  'kube-system',
  'inplace-conductor-gpu',
  {},
  { 'inplace.gardener.cloud/conductor-record': JSON.stringify(record) },
);

function poolsWithSameName(): Promise<Landscape> {
  const pool = plainPool('gpu', { paused: true });
  return startPlainCluster(
    [pool, plainNode('os-1', pool, 'outdated')],
    [poolFixture('gpu', 'Auto', 1)],
  );
}

function twoManualPools(): Promise<Landscape> {
  const pools = ['a', 'b'].map((name) =>
    plainPool(name, { orchestrationType: 'Manual', nodeSelector: {} }),
  );
  const node = plainNode('n1', pools[0]!, 'outdated');
  const reports = pools.map((pool) => [
    poolView(node, nameOf(pool), true).keyOf(marks.hostReport),
    JSON.stringify({ ...hostReportOf(plainNode('n1', pool, 'outdated')), agentLevel: 3 }),
  ]);
  return startPlainCluster([
    ...pools,
    { ...node, metadata: { ...node.metadata, annotations: Object.fromEntries(reports) } },
  ]);
}

const inDrain = after(inPlace(), change('os-1', given.draining));
const closedBudget = ({ cluster }: Landscape) =>
  cluster.store.put(resources.podDisruptionBudgets, {
    metadata: { namespace: 'lab', name: 'all', generation: 1 },
    spec: { selector: {}, maxUnavailable: 0 },
    status: {
      observedGeneration: 1,
      expectedPods: 1,
      currentHealthy: 1,
      desiredHealthy: 1,
      disruptionsAllowed: 0,
    },
  });

const n = `-n ${namespace}`;
const withWorkload = after(inPlace(), recording(given.failedWorkload));
const accept = 'set-aside apps/shop --because accepted --pool os';

type Case = readonly [
  Situation: given.Situation,
  typed: string,
  advised: string,
  action?: BlockerAction['type'],
];

/** The way back has way-back.slow.test.ts. The others need a host, which the suite kubeadm has. */
const testedElsewhere = [
  'readOnHost',
  'readThroughPod',
  'cordon',
  'uncordon',
  'deletePods',
] as const;

/**
 * By command. The advice also ends with the `--kubeconfig` that was typed. A leading `!` stands for
 * kubectl itself.
 */
const cases: Readonly<
  Record<Exclude<keyof Commands, (typeof testedElsewhere)[number]>, readonly Case[]>
> = {
  retry: [
    [after(auto, fails('gpu-1')), `status ${n}`, `retry gpu-1 ${n}`, 'retry'],
    [after(auto, fails('gpu-1')), 'explain gpu -A', `retry gpu-1 ${n}`],
    [after(manual, fails('gpu-1')), `select gpu-1 ${n}`, `retry gpu-1 ${n}`],
    [after(shoot(), fails('gpu-1')), 'roll gpu --yes', 'retry gpu-1'],
    [inPlace({}, 1), 'explain os-3', 'retry os-1'],
    [inPlace({}, 2), 'explain os', 'retry os-1 os-2'],
    [inPlace({ policy: { stopAfterFailures: 2 } }, 2), 'plan', 'retry os-1 os-2'],
    [inPlace({}, 1), 'simulate', 'retry os-1'],
    [inPlace({}, 1), 'lint', 'retry os-1'],
    [leased((node) => given.failing(given.claimed(node, 'v2'))), 'status', 'retry m1'],
  ],
  pause: [[after(auto, managerLeads), `hold gpu-1 ${n}`, `pause gpu ${n}`]],
  resume: [
    [after(auto, 'pause gpu'), `status ${n}`, `resume gpu ${n}`, 'resume'],
    [inPlace({ paused: true }), 'explain os', 'resume os'],
    [poolsWithSameName, `explain os-1 ${n}`, 'resume inplacepool/gpu'],
    [after(leased(), 'pause metal'), `explain m1 ${n}`, `resume metal ${n}`],
  ],
  release: [
    [after(inPlace(), 'hold os-1 os-2'), 'explain os', 'release os-1 os-2', 'release'],
    [after(shoot(), 'hold gpu-1'), 'select gpu-1', 'release gpu-1'],
    [after(shoot(1), 'hold gpu-1'), 'roll gpu --yes', 'release gpu-1'],
  ],
  cancelDrain: [
    [inDrain, 'hold os-1', 'hold os-1 --cancel-drain'],
    [inDrain, 'explain os-1', 'hold os-1 --cancel-drain'],
    [after(inDrain, evictablePod, closedBudget), 'status', 'hold os-1 --cancel-drain'],
    [after(inDrain, evictablePod, closedBudget), 'explain os', 'hold os-1 --cancel-drain'],
  ],
  releaseFailed: [[after(inPlace({}, 1), poolDeleted), 'status', 'release os-1 --failed']],
  select: [
    [inPlace({ orchestrationType: 'Manual' }), 'explain os', 'select os-1', 'select'],
    [twoManualPools, 'explain a', 'select n1 --pool a'],
    [manual, `explain gpu-2 ${n}`, `select gpu-2 ${n}`],
  ],
  roll: [
    [shoot(), 'status', 'roll gpu', 'select'],
    [after(manual, labelled('gpu-1'), labelled('gpu-2')), `explain gpu ${n}`, `roll gpu ${n}`],
    [after(shoot(1), rollBegun, drainedByProvider), 'explain gpu-1', 'roll gpu'],
  ],
  setAside: [
    [
      after(inPlace(), recording(given.lostNode)),
      'status',
      'set-aside os-9 --because gone --pool os',
      'give-up',
    ],
    [
      after(inPlace(), recording(given.lostNode)),
      'retry os-9 --yes',
      'set-aside os-9 --because gone --pool os',
    ],
    [
      after(inPlace({}, 1), unreachable),
      'explain os-3',
      'set-aside os-1 --because gone',
      'give-up',
    ],
    [
      after(inPlace({}, 1), relabelled),
      'explain os-1',
      'set-aside os-1 --because repair --pool os',
    ],
    [
      after(inPlace({}, 1), relabelled),
      'retry os-1 --yes',
      'set-aside os-1 --because repair --pool os',
    ],
    [after(shoot(), fails('gpu-1')), 'roll gpu --yes', 'set-aside gpu-1 --because repair'],
    [withWorkload, 'explain os', accept, 'accept'],
    [withWorkload, 'set-aside shop --because accepted', accept],
    [withWorkload, 'set-aside deployment/shop --because accepted', accept],
  ],
  undoSetAside: [
    [
      after(auto, 'set-aside gpu-1 --because repair'),
      `status ${n}`,
      `set-aside gpu-1 --undo ${n}`,
      'undo-set-aside',
    ],
    [
      after(inPlace(), recording(given.lostNode), 'set-aside os-9 --because gone'),
      'status',
      'set-aside os-9 --undo --pool os',
    ],
    [after(withWorkload, accept), 'status', 'set-aside apps/shop --undo --pool os'],
  ],
  deselect: [
    [after(shoot(), strayed), 'explain gpu-1', `!label node gpu-1 ${marks.selected}-`, 'deselect'],
  ],
  describe: [[given.unhealthyAfterUpdate, `explain gpu-1 ${n}`, '!describe node gpu-1', 'inspect']],
  pods: [[after(inPlace(), controllerGone), 'status', '!get pods -n inplace']],
  drainCheck: [
    [
      after(auto, managerLeads, providerRuns, drainedByProvider),
      `explain gpu-1 ${n}`,
      `drain-check gpu-1 ${n}`,
      'check-drain',
    ],
    [after(inPlace(), putPod('os-1')), 'explain os', 'drain-check os'],
  ],
  explain: [
    [inPlace({}, 1), 'status --wait', 'explain os'],
    [auto, `status --wait --timeout 1ms ${n}`, `explain gpu ${n}`],
    [auto, `retry gpu-1 ${n}`, `explain gpu-1 ${n}`],
    [after(auto, managerLeads), `plan ${n}`, `explain gpu ${n}`],
  ],
  status: [
    [inPlace({ orchestrationType: 'Manual' }), 'roll os', 'status os'],
    [auto, 'explain -A', 'status -A'],
    [shoot(), 'roll', 'status'],
    [inPlace(), 'set-aside apps/shop --because accepted', 'status'],
  ],
  watch: [
    [auto, `select gpu-1 ${n}`, `status gpu --watch ${n}`],
    [auto, `roll gpu ${n}`, `status gpu --watch ${n}`],
    [leased(), 'roll metal', 'status metal --watch'],
  ],
  features: [
    [
      after(inPlace({ kubernetesVersion: '1.34.3' }), newerKubelet('os-1'), needsFeature),
      'plan',
      'features --kubelet-version 1.34.3',
    ],
  ],
  agentRoles: [[after(shoot(), agentLacksRight), 'explain gpu-1', 'manifests agent --pools gpu']],
};

let landscape: Landscape | undefined;
afterEach(async () => {
  await landscape?.stop();
  landscape = undefined;
});

/**
 * Acts as a user at a terminal, who answers yes and presses Ctrl-C if the command would keep
 * running. Resolves to what went wrong.
 */
async function paste(words: readonly string[]): Promise<string> {
  const interrupt = new AbortController();
  const isEndless = words.includes('--watch') || words[0] === 'roll';
  let printed = '';
  function write(text: string): void {
    printed += text;
    if (isEndless) interrupt.abort();
  }
  const stdin = Object.assign(textInput('y\n'), { isTTY: true });
  const { stderr } = await runCommand(words, {
    stdin,
    stdout: { write },
    signal: interrupt.signal,
  });
  return printed === '' || /^error: /m.test(stderr) || / unchanged$/m.test(printed)
    ? `${printed}${stderr}` || 'no output'
    : '';
}

/** The same for the commands of kubectl, which must name what exists. */
function pasteToKubectl(
  { node, cluster }: Landscape,
  [verb, , name = '', last = '']: readonly string[],
): string {
  if (verb === 'get') {
    return cluster.store.list(resources.leases).some(({ metadata }) => metadata?.namespace === last)
      ? ''
      : 'no namespace';
  }
  const labels = node(name)?.metadata?.labels;
  return labels === undefined || (verb === 'label' && !(last.slice(0, -1) in labels))
    ? 'not found'
    : '';
}

const rows = Object.values(cases).flat();

it.each(rows.map(([start, typed, advised, action]) => ({ start, typed, advised, action })))(
  '$typed advises $advised',
  async ({ start, typed, advised, action }) => {
    landscape = await start();
    const connection = ['--kubeconfig', landscape.kubeconfig];
    const { stdout, stderr } = await runCommand([...typed.split(' '), ...connection]);
    const commands = [...`${stdout}${stderr}`.matchAll(/(?<!where: )kubectl [^;,)\n]+/g)].map(
      ([command]) => command,
    );
    const program = advised.startsWith('!') ? 'kubectl' : 'kubectl inplace';
    const wanted = [
      program,
      advised.replace('!', ''),
      ...(advised.startsWith('manifests') ? [] : connection),
    ].join(' ');
    expect(stdout + stderr).toContain(wanted);
    expect(commands).toContain(wanted);
    expect(commands.join()).not.toMatch(/\b(NODE|POOL)\b/);

    if (action !== undefined) {
      expect((await landscape.inplace('status', '-o', 'json')).stdout).toContain(
        `"type": "${action}"`,
      );
    }
    const words = commands[commands.indexOf(wanted)]!.slice(program.length + 1).split(' ');
    expect(program === 'kubectl' ? pasteToKubectl(landscape, words) : await paste(words)).toBe('');
  },
);

it.each([
  ['was relabelled', relabelled],
  ['is unreachable', unreachable],
])('advises no retry of a failed node that %s, on any line', async (_, step) => {
  landscape = await after(inPlace({}, 1), step)();
  for (const line of ['status', 'explain os', 'explain os-1', 'explain os-2', 'plan', 'simulate']) {
    const { stdout, stderr } = await landscape.inplace(...line.split(' '));
    expect([line, stdout + stderr]).toEqual([
      line,
      expect.not.stringContaining('kubectl inplace retry'),
    ]);
  }
});

it.each(['retry os-1 --yes', 'explain os-1'])(
  '%s suggests no other machine for a node that exists outside the pools',
  async (line) => {
    landscape = await after(
      inPlace({}, 1),
      relabelled,
      'set-aside os-1 --because repair --pool os',
    )();
    const { stderr } = await landscape.inplace(...line.split(' '));
    expect(stderr).toContain("help: check the node's labels; available pools: os");
  },
);

it('has a case for every command and for every type of action', () => {
  expect(
    Object.keys(commandsFor({ flags: {} })).filter(
      (key) => !cases[key as keyof typeof cases]?.length,
    ),
  ).toEqual(testedElsewhere);
  expect(
    Object.keys(requestsByAction).filter((type) => !rows.some(([, , , action]) => action === type)),
  ).toEqual([]);
});

it('finds no advice in the source that bypasses the table of commands', () => {
  const source = join(import.meta.dirname, '../../src');
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /^(?!help|command-groups).*\.ts$/.test(file),
  );
  const lines = files.flatMap((file) => readFileSync(join(source, file), 'utf8').split('\n'));
  const isText = (line: string): boolean =>
    !/^\s*(\/?\*|\/\/)/.test(line) && !line.includes('--help');
  const mentions = lines
    .filter(isText)
    .flatMap(
      (line) =>
        line.match(
          /(?<!(where|object)[: =]+(subject \?\? )?['`])kubectl inplace [a-z$]\S*( \w+){0,3}/g,
        ) ?? [],
    );
  // These mention a command, but do not ask the user to run it as written.
  expect(mentions.sort()).toEqual([
    'kubectl inplace manifests" for pool',
    'kubectl inplace roll in a terminal',
    'kubectl inplace roll updates up to',
    'kubectl inplace roll will see this',
    'kubectl inplace roll`;',
  ]);
});

it.each([
  [
    { context: 'prod', namespace: 'x' },
    'kubectl inplace explain a -n ns --context prod',
    'kubectl describe node a --context prod',
  ],
  [
    { kubeconfig: 'seed', 'target-kubeconfig': "my shoot's" },
    String.raw`kubectl inplace explain a --kubeconfig seed --target-kubeconfig 'my shoot'\''s'`,
    String.raw`kubectl describe node a --kubeconfig 'my shoot'\''s'`,
  ],
  [
    { filename: ['a', 'b'], recursive: true, policy: 'p' },
    'kubectl inplace explain a -f a -f b -R --policy p',
    'kubectl describe node a',
  ],
])('repeats the flags %j', (flags, ofPlugin, ofKubectl) => {
  const { explain, describe } = commandsFor({ flags }, 'ns');
  expect([explain('a'), describe(['a'])]).toEqual([ofPlugin, ofKubectl]);
});
