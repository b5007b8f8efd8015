import { beforeAll, expect, it } from '@jest/globals';
import { resources } from '@gardener-inplace/api';
import {
  config,
  plainNode,
  secretName,
  secretOf,
  textFile,
} from '../../../node-update/test/fixture.js';
import { bundleProgram, exitOf, until } from './machine.js';
import { type Scene, startScene } from './scene.js';

beforeAll(bundleProgram);

const leaseOf = ({ cluster }: Scene) =>
  cluster.store.get(resources.leases, {
    namespace: 'kube-system',
    name: 'gardener-node-agent-node-1',
  });
const conditionOf = ({ node }: Scene) =>
  node().status?.conditions?.find(({ type }) => type === 'SystemdUnitsReady');
const unitsAre = (state: string): string =>
  `case "$2" in --property=*) echo >> "$INPLACE_ROOT/checks"; shift 3; for unit; do printf "ActiveState=${state}\\n\\n"; done; exit;; esac`;

it.each(['creates', 'takes over'])('the agent %s the heartbeat Lease', async (how) => {
  const scene = await startScene();
  if (how === 'takes over') {
    scene.cluster.store.put(resources.leases, {
      metadata: { namespace: 'kube-system', name: 'gardener-node-agent-node-1' },
    });
  }
  scene.machine.startAgent();
  await until(() => leaseOf(scene)?.metadata.ownerReferences !== undefined);
  expect(leaseOf(scene)).toMatchObject({
    metadata: {
      ownerReferences: [{ kind: 'Node', name: 'node-1', uid: scene.node().metadata?.uid }],
    },
    spec: {
      holderIdentity: 'gardener-node-agent-node-1',
      leaseDurationSeconds: 40,
      renewTime: expect.stringMatching(/\.\d{6}Z$/u),
    },
  });
});

it('SystemdUnitsReady follows the units, and leaves other conditions alone', async () => {
  const scene = await startScene({ files: { 'run/systemctl.sh': unitsAre('failed') } });
  const ready = { type: 'Ready', status: 'True' };
  scene.cluster.store.put(resources.nodes, {
    ...plainNode,
    status: { conditions: [ready] },
  } as never);
  scene.machine.startAgent();
  await until(() => scene.problems().length > 0);
  expect(conditionOf(scene)).toMatchObject({
    status: 'False',
    reason: 'UnhealthyUnits',
    message: 'kubelet.service: failed',
  });
  expect(scene.problems()).toMatchObject([{ code: 'UNIT_FAILED', place: 'kubelet.service' }]);
  scene.machine.write('run/systemctl.sh', unitsAre('active'));
  await until(() => scene.problems().length === 0 && conditionOf(scene)?.status === 'True');
  expect(scene.node().status?.conditions).toContainEqual(expect.objectContaining(ready));
});

it.each([
  ['kubelet.service', 'run/kubelet-hangs'],
  ['containerd.service', 'run/ctr.sh'],
])('an unhealthy %s is reported and restarted', async (unit, fault) => {
  const scene = await startScene(
    {},
    config({ units: [{ name: 'containerd.service', enable: true }] }),
  );
  scene.machine.startAgent();
  await scene.applied();
  scene.machine.write('jobs.log', '');
  const repair = scene.withFile(fault, 'exit 1');
  await until(() => scene.problems().length > 0 && scene.machine.read('jobs.log') !== '');
  expect(scene.problems()).toMatchObject([{ code: 'UNIT_UNHEALTHY', place: unit }]);
  expect(new Set(scene.machine.read('jobs.log')?.trim().split('\n'))).toEqual(
    new Set([`restart -- ${unit}`]),
  );
  repair();
  await until(() => scene.problems().length === 0);
});

it.each([
  ['containerd.service', { unmanagedUnits: ['containerd.service'] }],
  ['gardener-node-agent.service', { ownUnit: 'agent.service', unmanagedUnits: ['other.service'] }],
])('an unmanaged %s is neither checked nor restarted', async (name, settings) => {
  const files = {
    'run/systemctl.sh': unitsAre('failed'),
    'run/ctr.sh': '[ "$1" = version ] && exit 1',
    'run/kubelet-hangs': '',
  };
  const osc = config({ units: [{ name, enable: true }] });
  const scene = await startScene({ files, settings }, osc);
  scene.machine.startAgent();
  const restarts = (): number =>
    scene.machine.read('agent.log')?.match(/restarting an unhealthy unit/gu)?.length ?? 0;
  await until(() => restarts() >= 4 && conditionOf(scene) !== undefined);
  expect(conditionOf(scene)?.message).toBe('kubelet.service: failed');
  expect(scene.machine.read('jobs.log')).not.toContain(name);
});

it('a slow unit shows on the Node, and is started once although the agent is killed and stopped', async () => {
  const driver = [
    'case "$*" in',
    '"restart -- driver.service") echo >> "$INPLACE_ROOT/starts"; echo ActiveState=activating > "$INPLACE_ROOT/state"; exec sleep 20;;',
    'show*"-- driver.service") cat "$INPLACE_ROOT/state"; exit;;',
    'esac',
  ].join('\n');
  const files = { 'run/systemctl.sh': driver, state: 'ActiveState=inactive' };
  const { machine, applied, problems } = await startScene(
    { files },
    config({ units: [{ name: 'driver.service', content: '[Service]' }] }),
  );
  const first = machine.startAgent();
  await until(() => problems().length > 0);
  expect(problems()).toMatchObject([
    { code: 'UNIT_STARTING', place: 'driver.service', detail: 'driver.service is still starting' },
  ]);
  first.kill('SIGKILL');
  await exitOf(first);
  machine.write('agent.log', '');
  const second = machine.startAgent();
  await until(() => machine.read('agent.log')?.includes('node agent started') === true);
  second.kill('SIGTERM');
  await exitOf(second);
  machine.write('state', 'ActiveState=active');
  machine.startAgent();
  await applied();
  await until(() => problems().length === 0);
  expect([
    machine.read('starts'),
    machine.read('jobs.log')?.match(/restart -- kubelet/gu)?.length,
  ]).toEqual(['\n', 1]);
});

it('services are restarted on request, the agent last', async () => {
  const { machine, applied, annotate, annotation } = await startScene();
  const agent = machine.startAgent();
  await applied();
  machine.write('jobs.log', '');
  annotate({
    'worker.gardener.cloud/restart-systemd-services':
      'gardener-node-agent, kubelet,*,,sshd.service',
  });
  expect(await exitOf(agent)).toBe(0);
  expect(machine.read('jobs.log')).toBe('restart -- kubelet.service\nrestart -- sshd.service\n');
  expect(annotation('worker.gardener.cloud/restart-systemd-services')).toBeUndefined();
});

it('an idle agent makes no request but for its Lease, whatever others write to the Node', async () => {
  const scene = await startScene({
    files: { 'run/systemctl.sh': unitsAre('active') },
    settings: { timeouts: { resync: '20ms' } },
  });
  const requests: string[] = [];
  scene.cluster.onRequest(({ verb, resource }) => {
    if (resource !== 'leases') requests.push(`${verb} ${resource}`);
  });
  const checks = (): number => scene.machine.read('checks')?.length ?? 0;
  const threeChecks = (before = checks()): Promise<void> => until(() => checks() >= before + 3);
  scene.machine.startAgent();
  await scene.applied();
  while (requests.splice(0).length > 0) await threeChecks();
  for (const value of ['1', '2', '3']) {
    scene.annotate({ 'example.com/counter': value });
    await threeChecks();
  }
  expect(requests).toEqual([]);
});

it.each([403, 500])(
  'a new machine joins although a get of its absent Node is answered %i',
  async (code) => {
    const { cluster, machine, applied, problems } = await startScene({ settings: { secretName } });
    cluster.store.remove(resources.nodes, { name: 'node-1' });
    const allow = cluster.faults.add({
      match: { verb: 'get', resource: 'nodes' },
      effect: { type: 'error', code },
    });
    machine.startAgent();
    await until(() => machine.read('jobs.log')?.includes('restart -- kubelet.service') === true);
    allow();
    cluster.store.put(resources.nodes, plainNode);
    await applied();
    expect(problems()).toEqual([]);
  },
);

it("the agent finds its Node by host name, and follows Gardener's config file", async () => {
  const gardeners = (token: string): string =>
    JSON.stringify({
      controllers: {
        operatingSystemConfig: { secretName },
        token: { syncConfigs: [{ secretName: token, path: `/${token}` }] },
      },
    });
  const files = {
    'etc/hostname': 'Host-A\n',
    'var/lib/gardener-node-agent/config-v1.99.0.yaml': gardeners('first'),
  };
  const { cluster, machine, applied } = await startScene({
    files,
    settings: { nodeName: undefined },
  });
  for (const name of ['first', 'second']) {
    cluster.store.put(resources.secrets, {
      metadata: { namespace: 'kube-system', name },
      data: { token: btoa(name) },
    } as never);
  }
  cluster.store.remove(resources.nodes, { name: 'node-1' });
  const agent = machine.startAgent();
  await until(
    () => machine.read('first') === 'first' && machine.read('opt/bin/kubelet') !== undefined,
  );
  cluster.store.put(resources.nodes, {
    metadata: { name: 'node-1', labels: { 'kubernetes.io/hostname': 'host-a' } },
  });
  await applied();

  const upgraded = textFile(
    '/var/lib/gardener-node-agent/config-v1.100.0.yaml',
    gardeners('second'),
  );
  cluster.store.put(resources.secrets, secretOf(config({ files: [upgraded] })));
  await until(() => machine.read('second') === 'second');
  machine.write('etc/hostname', 'host-b\n');
  expect(await exitOf(agent)).toBe(0);
});
