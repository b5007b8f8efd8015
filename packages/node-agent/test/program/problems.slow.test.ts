import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { marks, resources } from '@gardener-inplace/api';
import { paths } from '@gardener-inplace/node-update/internal';
import {
  config,
  readied,
  secretName,
  secretOf,
  textFile,
} from '../../../node-update/test/fixture.js';
import { bundleProgram, exitOf, until } from './machine.js';
import { type Scene, startScene } from './scene.js';

beforeAll(bundleProgram);

/** Fails the agent's writes with the code in run/disk. Mounting a small disk would need root. */
const badDisk = `
const fs = require('node:fs');
for (const name of ['open', 'writeFile', 'symlink', 'link']) {
  const real = fs.promises[name];
  fs.promises[name] = async (path, ...rest) => {
    const code = await fs.promises.readFile(__dirname + '/run/disk', 'utf8').catch(() => undefined);
    if (code === undefined || (name === 'open' && !(rest[0] & fs.constants.O_WRONLY))) return real(path, ...rest);
    throw Object.assign(new Error(code + ': cannot write'), { code, path });
  };
}
require('node:module').syncBuiltinESMExports();`;

type Fault = (scene: Scene) => () => unknown;

const file =
  (path: string, text: string): Fault =>
  (scene) =>
    scene.withFile(path, text);
const forbid =
  (verb: 'get' | 'watch', resource: string): Fault =>
  ({ cluster }) =>
    cluster.faults.add({
      match: { verb, resource },
      effect: { type: 'error', code: 403, message: `cannot ${verb} ${resource}` },
    });
const noSecret: Fault = ({ cluster }) => {
  cluster.store.remove(resources.secrets, { namespace: 'kube-system', name: secretName });
  return () => cluster.store.put(resources.secrets, secretOf(config()));
};
const noSecretName: Fault = ({ cluster, node }) => {
  const labels = { [marks.nodeAgentSecretName]: secretName };
  cluster.store.put(resources.nodes, { metadata: { name: 'node-1' } });
  return () =>
    cluster.store.put(resources.nodes, { ...node(), metadata: { ...node().metadata, labels } });
};
const failingUnit = file('run/systemctl.sh', '[ "$1" = restart ] && echo "no such user" && exit 1');
const failingPull = file(
  'run/ctr.sh',
  'case "$*" in *pull*) echo "not found at $(date +%N)"; exit 1;; esac',
);

function startAgent({ machine }: Scene) {
  machine.write('bad-disk.cjs', badDisk);
  return machine.startAgent('--require', join(machine.root, 'bad-disk.cjs'));
}

describe('the Node says what is wrong, and takes it back', () => {
  it.each<[string, Fault, string, string, string]>([
    ['a unit that fails', failingUnit, 'UNIT_FAILED', 'kubelet.service', 'no such user'],
    [
      'an image that cannot be pulled',
      failingPull,
      'IMAGE_PULL_FAILED',
      'kubelet:1.31.1',
      'not found',
    ],
    [
      'a disk that is full at the start',
      file('run/disk', 'ENOSPC'),
      'DISK_FULL',
      dirname(paths.lock),
      'ENOSPC',
    ],
    [
      'a disk that is read-only at the start',
      file('run/disk', 'EROFS'),
      'DISK_READ_ONLY',
      dirname(paths.lock),
      'EROFS',
    ],
    [
      'a torn journal',
      file(paths.journal, '{"form'),
      'JOURNAL_UNREADABLE',
      paths.journal,
      'journal',
    ],
    ['a missing Secret', noSecret, 'SECRET_MISSING', secretName, 'does not exist'],
    [
      'no name of a Secret',
      noSecretName,
      'SECRET_MISSING',
      'Node node-1',
      marks.nodeAgentSecretName,
    ],
    [
      'a missing right',
      forbid('get', 'secrets'),
      'ACCESS_MISSING',
      'API server',
      'cannot get secrets',
    ],
    [
      'a refused watch of the Node',
      forbid('watch', 'nodes'),
      'WATCH_REFUSED',
      'Node node-1',
      'cannot watch nodes',
    ],
    [
      'a refused watch of the Secret',
      forbid('watch', 'secrets'),
      'WATCH_REFUSED',
      secretName,
      'cannot watch secrets',
    ],
    [
      "a torn config of Gardener's",
      file('var/lib/gardener-node-agent/config.yaml', '{'),
      'CONFIG_INVALID',
      'config.yaml',
      'YAML',
    ],
  ])('%s', async (_, fault, code, place, detail) => {
    const scene = await startScene();
    const repair = fault(scene);
    startAgent(scene);
    await until(() => scene.problems().length > 0);
    expect(scene.problems()).toMatchObject([
      { code, place: expect.stringContaining(place), detail: expect.stringContaining(detail) },
    ]);
    repair();
    await scene.applied();
    await until(() => scene.annotation(marks.agentProblems) === undefined);
  });

  it.each<[string, Fault, string]>([
    ['a disk that fills up before an update', file('run/disk', 'ENOSPC'), 'DISK_FULL'],
    ['a pull that fails during an update', failingPull, 'IMAGE_PULL_FAILED'],
  ])('%s', async (_, fault, code) => {
    const scene = await startScene();
    startAgent(scene);
    await scene.applied();
    const repair = fault(scene);
    scene.cluster.store.put(resources.secrets, secretOf(config({ kubelet: '1.32.0' })));
    scene.cluster.store.put(resources.nodes, readied(scene.node()));
    await until(() => scene.problems().length > 0);
    expect(scene.problems()).toMatchObject([{ code }]);
    repair();
    await until(() => scene.problems().length === 0);
  });

  it('a journal that is torn while the agent is idle', async () => {
    const scene = await startScene();
    startAgent(scene);
    await scene.applied();
    await until(() => scene.machine.read('agent.log')?.includes('"for":"change"') === true);
    // The agent's own last patch wakes it once more. After that nothing but its checks reads the
    // journal.
    await sleep(1000);
    const journal = scene.machine.read(paths.journal) ?? '';
    scene.machine.write(paths.journal, '{"form');
    await until(() => scene.problems().length > 0);
    expect(scene.problems()).toMatchObject([{ code: 'JOURNAL_UNREADABLE', place: paths.journal }]);
    scene.machine.write(paths.journal, journal);
    await until(() => scene.problems().length === 0);
  });

  it('a problem that an earlier process reported', async () => {
    const scene = await startScene();
    scene.annotate({ [marks.agentProblems]: '[{"code":"DISK_FULL"}]', other: 'stays' });
    startAgent(scene);
    await until(() => scene.problems().length === 0);
    expect(scene.annotation('other')).toBe('stays');
  });
});

it('the log says that the Node does not exist', async () => {
  const { machine } = await startScene({ settings: { nodeName: 'misspelt' } });
  machine.startAgent();
  await until(() => machine.read('agent.log')?.includes('the Node does not exist') === true);
  expect(machine.read('agent.log')).toContain('check nodeName');
});

it('an agent that may not watch, write its Lease or list Nodes still follows its config', async () => {
  const scene = await startScene();
  for (const match of [{ verb: ['watch', 'list'] }, { resource: 'leases' }] as const) {
    scene.cluster.faults.add({ match, effect: { type: 'error', code: 403 } });
  }
  startAgent(scene);
  await scene.applied();
  const next = config({ files: [textFile('/etc/motd', 'hello')] });
  scene.cluster.store.put(resources.secrets, secretOf(next));
  await scene.applied(next);
  await until(() => scene.problems().length === 3);
  expect(scene.machine.read('agent.log')?.match(/a watch was refused/gu)).toHaveLength(2);
});

it.each(['restart', 'daemon-reload', 'show'])(
  'SIGTERM ends the agent cleanly while "systemctl %s" hangs',
  async (verb) => {
    const { machine, withFile } = await startScene();
    withFile(
      'run/systemctl.sh',
      `[ "$1" = ${verb} ] && touch "$INPLACE_ROOT/run/hanging" && exec sleep 60`,
    );
    const agent = machine.startAgent();
    await until(() => machine.read('run/hanging') !== undefined);
    agent.kill('SIGTERM');
    expect(await exitOf(agent)).toBe(0);
    expect(machine.read('agent.log')).toContain('"end":"stopped"');
    expect(machine.read(paths.lock)).toBeUndefined();
  },
);
