import { describe, expect, it } from '@jest/globals';
import { type File, marks } from '@gardener-inplace/api';
import type { MemoryNode, UnitState } from '../src/index.js';
import { paths } from '../src/paths.js';
import { createProblemList } from '../src/problems/problem-list.js';
import {
  annotationsOf,
  checksumOf,
  config,
  type ConfigParts,
  labelsOf,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
  textFile,
} from './fixture.js';

const settings = '/etc/app/settings';
const key = '/etc/app/key';
const unitFile = `${paths.units}/app.service`;
const dropIn = `${unitFile}.d/10.conf`;
const kubeletConfig = '/var/lib/kubelet/config/kubelet';

const encoded: File = { path: key, content: { inline: { encoding: 'b64', data: btoa('s3cret') } } };
const app = {
  name: 'app.service',
  content: '[Service]',
  dropIns: [{ name: '10.conf', content: '[Unit]' }],
  filePaths: [settings],
};
const appConfig = ({ files = [], units = [], ...parts }: ConfigParts = {}, text = 'applied') =>
  config({
    ...parts,
    files: [textFile(settings, text), encoded, ...files],
    units: [app, ...units],
  });

const contentOf = ({ files }: MemoryNode, path: string) => files.get(path)?.content;
const repairsIn = ({ log }: MemoryNode) => log.filter((line) => line.startsWith('repaired'));

/** Boots with these contents. Undefined is a missing file. */
async function bootWith(memory: MemoryNode, contents: Record<string, string | undefined>) {
  const { files } = memory.ports;
  for (const [path, content] of Object.entries(contents)) {
    await (content === undefined ? files.remove(path) : files.write(path, content, 0o666));
  }
  memory.reboot(`after ${await memory.ports.host.bootID()}`);
}

/** Runs the agent, and returns the units that it has restarted or stopped. */
async function runAgent(...[memory, options]: Parameters<typeof runUntilIdle>) {
  const before = memory.jobs.length;
  expect(await runUntilIdle(memory, options)).toBe('idle');
  return memory.jobs.slice(before).filter((job) => /^(?:restart|stop) /u.test(job));
}

describe('after a boot, the agent repairs', () => {
  it.each([
    ['an older file', settings, 'older', ['restart app.service']],
    ['an empty file', settings, '', ['restart app.service']],
    ['a truncated file', settings, 'appl', ['restart app.service']],
    ['a missing file', settings, undefined, ['restart app.service']],
    ['a file in base64 that no unit lists', key, 's3c', []],
    ['an empty unit', unitFile, '', ['restart app.service']],
    ['an older drop-in', dropIn, '[Older]', ['restart app.service']],
  ])('%s, and logs only its path', async (_, path, content, jobs) => {
    const memory = await settledNode(appConfig());
    const file = memory.files.get(path);
    const node = memory.node();
    await bootWith(memory, { [path]: content });
    expect(await runAgent(memory)).toEqual(jobs);
    expect(memory.files.get(path)).toEqual(file);
    expect(memory.node()).toEqual(node);
    expect(repairsIn(memory)).toEqual([expect.stringContaining(JSON.stringify({ path }))]);
    expect(await runAgent(memory)).toEqual([]);
  });

  it('with the applied content while a newer one waits for a drain', async () => {
    const memory = await settledNode(appConfig());
    memory.setSecret(secretOf(appConfig({ reserved: '2Gi' }, 'pending')));
    await bootWith(memory, { [settings]: '', [kubeletConfig]: '' });
    expect(await runAgent(memory)).toEqual(['restart app.service']);
    expect(contentOf(memory, settings)).toBe('applied');
    expect(contentOf(memory, kubeletConfig)).toContain('1Gi');
    expect(annotationsOf(memory)[marks.heldBack]).toBe('kubelet configuration');
  });

  it('only what a failed update has not changed', async () => {
    const memory = await settledNode(appConfig(), { command: () => ({ exitCode: 1, output: '' }) });
    memory.setSecret(secretOf(appConfig({ os: '2.0.0' }, 'newer')));
    makeReady(memory);
    await runAgent(memory);
    await bootWith(memory, { [key]: '' });
    expect(await runAgent(memory)).toEqual([]);
    expect([contentOf(memory, key), contentOf(memory, settings)]).toEqual(['s3cret', 'newer']);
    expect(labelsOf(memory)[marks.updateResult]).toBe('failed');
  });

  it.each([
    ['needs a drain', { reserved: '2Gi' }],
    ['needs no drain', {}],
  ])('with the new content if the boot interrupted a change that %s', async (_, parts) => {
    const crash = new AbortController();
    let isArmed = false;
    const memory = await settledNode(appConfig(), {
      beforeEffect: (effect) => {
        if (isArmed && effect === 'daemon-reload') crash.abort();
        if (isArmed) crash.signal.throwIfAborted();
      },
    });
    memory.setSecret(secretOf(appConfig(parts, 'newer')));
    if ('reserved' in parts) makeReady(memory);
    isArmed = true;
    expect(await runUntilIdle(memory, { signal: crash.signal })).toBe('stopped');
    isArmed = false;
    await bootWith(memory, { [settings]: 'applied' });
    await runAgent(memory);
    expect(contentOf(memory, settings)).toBe('newer');
  });

  it('even if the boot has damaged the journal too', async () => {
    const memory = await settledNode(appConfig());
    await bootWith(memory, { [settings]: '', [paths.journal]: '' });
    await runAgent(memory);
    expect(contentOf(memory, settings)).toBe('applied');
  });

  it('and restarts the unit, wherever it is killed', async () => {
    for (let survived = 0, wasKilled = true; wasKilled; survived += 1) {
      const kill = new AbortController();
      let left = Infinity;
      const memory = await settledNode(appConfig(), {
        beforeEffect: () => {
          left -= 1;
          if (left >= 0) return;
          kill.abort();
          throw new Error('killed');
        },
      });
      await bootWith(memory, { [settings]: '', [key]: '' });
      const before = memory.jobs.length;
      left = survived;
      wasKilled = (await runUntilIdle(memory, { signal: kill.signal })) === 'stopped';
      left = Infinity;
      await runAgent(memory);
      expect([contentOf(memory, settings), contentOf(memory, key)]).toEqual(['applied', 's3cret']);
      expect(memory.jobs.slice(before).slice(-2)).toEqual(['daemon-reload', 'restart app.service']);
    }
  });
});

describe('a repair', () => {
  const mountFile = `${paths.units}/data.mount`;
  const units = [
    { name: 'data.mount', content: '[Mount]' },
    { name: 'off.service', content: '[Service]', enable: false },
  ];

  it.each([
    [kubeletConfig, 'active', []],
    [kubeletConfig, 'activating', []],
    [kubeletConfig, 'failed', ['restart kubelet.service']],
    [mountFile, 'active', []],
    [mountFile, 'inactive', ['restart data.mount']],
    [`${paths.units}/off.service`, 'inactive', []],
  ])('of %s, whose unit is %s, leads to %j', async (path, activeState, jobs) => {
    const memory = await settledNode(appConfig({ units }));
    const applied = contentOf(memory, path);
    const states = async (names: readonly string[]) =>
      names.map((unit): UnitState => ({
        unit,
        activeState,
        loadState: 'loaded',
        subState: '',
        result: '',
        runsOnDemand: false,
        changed: undefined,
      }));
    const services = { ...memory.ports.services, states };
    await bootWith(memory, { [path]: '' });
    expect(await runAgent({ ...memory, ports: { ...memory.ports, services } })).toEqual(jobs);
    expect(contentOf(memory, path)).toBe(applied);
  });

  it.each([`write ${key}`, 'restart app.service'])(
    'that fails to %s does not block the next config',
    async (failing) => {
      let isBroken = false;
      const memory = await settledNode(appConfig(), {
        beforeEffect: (effect) => {
          if (isBroken && effect === failing) throw new Error('broken');
        },
      });
      await bootWith(memory, { [settings]: '', [key]: '' });
      isBroken = true;
      const next = appConfig({ files: [textFile('/etc/new', 'new')] });
      memory.setSecret(secretOf(next));
      await runAgent(memory);
      expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(next));
      expect(contentOf(memory, settings)).toBe('applied');
    },
  );

  it('that cannot write a file shows that on the Node until it can', async () => {
    let isReadOnly = false;
    const memory = await settledNode(appConfig(), {
      beforeEffect: (effect) => {
        if (!isReadOnly || effect !== `write ${key}`) return;
        throw Object.assign(new Error('read-only'), { code: 'EROFS', path: key });
      },
    });
    const problems = createProblemList(memory.ports.clock, () => undefined);
    const node = { ...memory, ports: { ...memory.ports, problems } };
    await bootWith(memory, { [key]: '' });
    isReadOnly = true;
    await runAgent(node);
    expect(problems.current()).toMatchObject([{ code: 'DISK_READ_ONLY', place: key }]);
    isReadOnly = false;
    await runAgent(node);
    expect(problems.current()).toEqual([]);
    expect(contentOf(memory, key)).toBe('s3cret');
  });

  it('is followed by a sync of the tokens, which may replace an inline file', async () => {
    const memory = await settledNode(appConfig());
    const before = memory.tokenSyncs();
    await bootWith(memory, { [key]: 'token' });
    await runAgent(memory);
    expect(memory.tokenSyncs()).toBe(before + 1);
  });
});

describe('the agent leaves alone', () => {
  it.each([
    ['an unmanaged file', settings, { unmanagedFiles: [settings] }],
    ['an unmanaged unit', dropIn, { unmanagedUnits: ['app.service'] }],
    ['a file from an image', '/opt/bin/kubelet', {}],
    ["the kubelet's kubeconfig", paths.kubeletKubeconfig, {}],
    ["the kubelet's certificate", `${paths.kubeletPki}/kubelet.crt`, {}],
  ])('%s', async (_, path, options) => {
    const files = [paths.kubeletKubeconfig, `${paths.kubeletPki}/kubelet.crt`].map((each) =>
      textFile(each, 'first'),
    );
    const memory = await settledNode(appConfig({ files }));
    await bootWith(memory, { [path]: 'changed' });
    expect(await runAgent(memory, options)).toEqual([]);
    expect(contentOf(memory, path)).toBe('changed');
  });

  it('the config.toml that it has edited, and a path whose last entry is in place', async () => {
    const osc = appConfig({
      files: [textFile('/etc/containerd/config.toml', 'version = 2'), textFile('/etc/twice', 'a')],
    });
    const memory = await settledNode({
      ...osc,
      spec: { ...osc.spec, criConfig: { name: 'containerd', containerd: { sandboxImage: 'p:1' } } },
      status: { ...osc.status, extensionFiles: [textFile('/etc/twice', 'b')] },
    });
    expect(contentOf(memory, '/etc/containerd/config.toml')).toContain('p:1');
    await bootWith(memory, {});
    expect(await runAgent(memory)).toEqual([]);
    expect(repairsIn(memory)).toEqual([]);
  });

  it('a file that was edited without a boot, even if the journal names no boot', async () => {
    const memory = await settledNode(appConfig());
    const { seenBoot: _, ...journal } = JSON.parse(contentOf(memory, paths.journal) ?? '');
    await memory.ports.files.write(paths.journal, JSON.stringify(journal), 0o600);
    await memory.ports.files.write(settings, 'edited', 0o600);
    await runAgent(memory);
    expect(contentOf(memory, settings)).toBe('edited');
  });

  it.each([
    ['sound', {}],
    ['empty', { [paths.foreignLastApplied]: '' }],
    ['missing', { [paths.foreignLastApplied]: undefined }],
  ])('a sound file if its own copy of the config is stale, and the other %s', async (_, other) => {
    const memory = await settledNode(appConfig());
    const stale = JSON.stringify(appConfig({}, 'older'));
    await bootWith(memory, { [paths.lastApplied]: stale, ...other });
    await runAgent(memory);
    expect(contentOf(memory, settings)).toBe('applied');
  });
});
