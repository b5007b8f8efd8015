import { marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/agent';
import { describe, expect, it } from '@jest/globals';
import { stagingDelay } from '../src/decide/staging.js';
import {
  type MemoryNode,
  type MemoryNodeOptions,
  type NodeAgentOptions,
  type Ports,
  runNodeAgent,
} from '../src/index.js';
import {
  annotationsOf,
  checksumOf,
  config,
  labelsOf,
  makeReady,
  osRelease,
  runUntilIdle,
  secretOf,
  settledNode,
} from './fixture.js';

const next = config({ kubelet: '1.32.0' });
const nextOs = config({ os: '1.1.0' });
const gibibyte = 2 ** 30;
const osStageCommand = ['/opt/stage-os', '--quiet'];

const withContainerd = (osc: OperatingSystemConfig, containerd: object): OperatingSystemConfig => ({
  ...osc,
  spec: {
    ...osc.spec,
    criConfig: { name: 'containerd', containerd: { sandboxImage: 'pause:1', ...containerd } },
  },
});

/** A node with a registry, containerd's images and a disk. */
async function stagingNode(first = config(), options: MemoryNodeOptions = {}) {
  const memory = await settledNode(first, {
    files: { '/etc/containerd/config.toml': 'version = 2\n' },
    ...options,
  });
  const world = {
    downloads: [] as { image: string; at: number }[],
    images: new Set(['kubelet:1.31.1']),
    free: 50 * gibibyte,
    beforePull: (_image: string, _signal: AbortSignal): void | Promise<void> => undefined,
  };
  const pull = async (image: string, signal: AbortSignal): Promise<void> => {
    world.downloads.push({ image, at: memory.now() });
    await world.beforePull(image, signal);
    world.images.add(image);
  };
  const ports: Ports = {
    ...memory.ports,
    files: {
      ...memory.ports.files,
      space: async () => ({ free: world.free, total: 100 * gibibyte }),
    },
    images: {
      pull,
      extract: (file, signal) =>
        pull(file.image, signal).then(() => memory.ports.images!.extract(file, signal)),
      has: async (image) => world.images.has(image),
      remove: async (image) => {
        world.images.delete(image);
      },
    },
  };
  const node: MemoryNode = { ...memory, ports };
  return {
    world,
    memory: node,
    run: (more: Partial<NodeAgentOptions> = {}) => runUntilIdle(node, more),
    /** Runs an agent until the condition holds at one of its pauses. */
    runUntil: (holds: () => boolean, more: Partial<NodeAgentOptions> = {}) => {
      const stop = new AbortController();
      const sleep: Ports['clock']['sleep'] = async (...args) =>
        holds() ? stop.abort() : ports.clock.sleep(...args);
      return runNodeAgent({
        ...more,
        nodeName: 'node-1',
        ports: { ...ports, clock: { ...ports.clock, sleep } },
        signal: stop.signal,
      });
    },
    report: () => stagingOf(memory.node()!).report,
    pulled: () => world.downloads.map(({ image }) => image),
    stagedFiles: () => [...memory.files.keys()].filter((path) => path.includes('/staged')),
    mark: (metadata: { labels?: object; annotations?: object }) =>
      memory.setNode((node) => ({
        ...node,
        metadata: {
          ...node?.metadata,
          labels: { ...node?.metadata?.labels, ...metadata.labels },
          annotations: { ...node?.metadata?.annotations, ...metadata.annotations },
        },
      })),
  };
}

const requestFor = (osc: OperatingSystemConfig) => ({
  annotations: {
    [marks.stagingRequest]: JSON.stringify({
      owner: 'us',
      checksum: checksumOf(osc),
      since: '2026-01-01T00:00:00Z',
    }),
  },
});
const selection = { labels: { [marks.candidate]: 'true', [marks.selected]: 'true' } };
const refuse = (message: string) => (): never => {
  throw new Error(message);
};

describe('the images of a held-back config', () => {
  it('are fetched while the node serves, and no download begins after the drain', async () => {
    const { memory, world, run, report, pulled, stagedFiles } = await stagingNode(
      withContainerd(config(), {}),
    );
    const wanted = withContainerd(next, { sandboxImage: 'pause:2' });
    memory.setSecret(secretOf(wanted));
    await run();
    expect(report()).toMatchObject({ state: 'staged', checksum: checksumOf(wanted) });
    expect(memory.files.get('/opt/bin/kubelet')?.content).toBe('kubelet:1.31.1:kubelet');
    makeReady(memory);
    await run();
    expect(pulled()).toEqual(['kubelet:1.32.0', 'pause:2']);
    expect(labelsOf(memory)[marks.updateResult]).toBe('successful');
    expect(memory.files.get('/opt/bin/kubelet')).toEqual({
      content: 'kubelet:1.32.0:kubelet',
      mode: 0o755,
    });
    expect([stagedFiles(), annotationsOf(memory)[marks.staging], world.images.size]).toEqual([
      [],
      undefined,
      3,
    ]);
  });

  it('are staged with ports that have none of the optional methods', async () => {
    const memory = await settledNode();
    memory.setSecret(secretOf(next));
    await runUntilIdle(memory);
    makeReady(memory);
    await runUntilIdle({
      ...memory,
      ports: { ...memory.ports, images: { extract: refuse('a download after the drain') } },
    });
    expect(memory.files.get('/opt/bin/kubelet')?.content).toBe('kubelet:1.32.0:kubelet');
  });

  it.each([
    ['a candidate waits for its delay', { labels: { [marks.candidate]: 'true' } }, 200_000],
    ['a node that is asked does not wait', requestFor(next), 0],
    ['a request for another config does not count', requestFor(nextOs), 200_000],
    ['a selected node does not wait', selection, 0],
  ])('%s', async (_, metadata, delay) => {
    const { memory, world, run, mark } = await stagingNode();
    mark({ annotations: { [marks.reconciliationDelay]: '200s' } });
    mark(metadata);
    memory.setSecret(secretOf(next));
    const begun = memory.now();
    await run();
    expect(world.downloads.map(({ at }) => at - begun)).toEqual([delay]);
  });

  it('are spread over five minutes if Gardener gives no delay', () => {
    const minutes = Array.from({ length: 100 }, (_, at) =>
      Math.floor(stagingDelay({ metadata: { name: `node-${at}` } }) / 60_000),
    );
    expect([...new Set(minutes)].sort()).toEqual([0, 1, 2, 3, 4]);
  });

  it('are fetched by the update if the order comes first', async () => {
    const { memory, run, pulled } = await stagingNode();
    memory.setSecret(secretOf(next));
    makeReady(memory);
    await run();
    expect([pulled(), labelsOf(memory)[marks.updateResult]]).toEqual([
      ['kubelet:1.32.0'],
      'successful',
    ]);
  });

  it('are skipped while the disk is short', async () => {
    const { memory, world, run, report, pulled } = await stagingNode();
    world.free = 16 * gibibyte - 1;
    memory.setSecret(secretOf(next));
    await run();
    expect([report()?.state, report()?.detail, pulled()]).toEqual([
      'skipped',
      expect.stringContaining('is too full'),
      [],
    ]);
    world.free += 1;
    await run();
    expect(report()?.state).toBe('staged');
  });

  it('are skipped if a user says so', async () => {
    const { memory, run, report, pulled, mark } = await stagingNode();
    mark({ annotations: { [marks.stagingMode]: 'never' } });
    memory.setSecret(secretOf(next));
    await run();
    expect([report()?.state, pulled()]).toEqual(['skipped', []]);
  });

  it.each([
    ['a revert', config(), ['kubelet:1.31.1'], 0],
    ['a newer config', config({ kubelet: '1.32.1' }), ['kubelet:1.31.1', 'kubelet:1.32.1'], 2],
    [
      'a newer config that needs no drain',
      config({ kubelet: '1.31.2' }),
      ['kubelet:1.31.1', 'kubelet:1.31.2'],
      0,
    ],
  ])('are removed after %s, with the request', async (_, other, images, files) => {
    const { memory, world, run, stagedFiles, mark } = await stagingNode();
    mark(requestFor(next));
    memory.setSecret(secretOf(next));
    await run();
    memory.setSecret(secretOf(other));
    await run();
    expect([
      [...world.images],
      stagedFiles().length,
      annotationsOf(memory)[marks.stagingRequest],
    ]).toEqual([images, files, undefined]);
  });

  it('stay after a revert if the node had them before', async () => {
    const { memory, world, run } = await stagingNode();
    world.images.add('kubelet:1.32.0');
    for (const osc of [next, config()]) {
      memory.setSecret(secretOf(osc));
      await run();
    }
    expect([...world.images]).toEqual(['kubelet:1.31.1', 'kubelet:1.32.0']);
  });

  it.each([
    ['a newer', withContainerd(config({ kubelet: '1.33.0' }), { sandboxImage: 'pause:3' })],
    ['an invalid', config({ files: [{ path: '/etc/empty', content: {} }] })],
  ])('stay once they are in use, even if %s config arrived during the update', async (_, other) => {
    let isOrdered = false;
    const { memory, world, run } = await stagingNode(withContainerd(config(), {}), {
      beforeEffect: (effect) => {
        if (effect === 'restart kubelet.service' && isOrdered) memory.setSecret(secretOf(other));
      },
    });
    memory.setSecret(secretOf(withContainerd(next, { sandboxImage: 'pause:2' })));
    await run();
    isOrdered = true;
    makeReady(memory);
    await run();
    expect([labelsOf(memory)[marks.updateResult], world.images.has('pause:2')]).toEqual([
      'successful',
      true,
    ]);
  });

  it('are not fetched again for a newer config that has the same', async () => {
    const { memory, run, report, pulled } = await stagingNode();
    const newer = config({ kubelet: '1.32.0', reserved: '2Gi' });
    for (const osc of [next, newer]) {
      memory.setSecret(secretOf(osc));
      await run();
    }
    expect([pulled(), report()]).toMatchObject([
      ['kubelet:1.32.0'],
      { state: 'staged', checksum: checksumOf(newer) },
    ]);
  });

  it('do not keep a revert waiting when their download hangs', async () => {
    const { memory, world, run, report, stagedFiles } = await stagingNode();
    world.beforePull = (_, signal) =>
      new Promise((_resolve, reject) => {
        signal.addEventListener('abort', () => reject(new Error('aborted')));
        memory.setSecret(secretOf(config()));
      });
    memory.setSecret(secretOf(next));
    await run();
    expect([report(), stagedFiles()]).toEqual([undefined, []]);
  });

  it('are fetched again for a retry if the kubelet from them did not start', async () => {
    let healthy = true;
    const { memory, run, stagedFiles } = await stagingNode(config(), {
      kubelet: () => ({ healthy, detail: 'exits' }),
    });
    memory.setSecret(secretOf(next));
    await run();
    healthy = false;
    makeReady(memory);
    await run();
    expect([labelsOf(memory)[marks.updateResult], stagedFiles()]).toEqual(['failed', []]);
  });

  it.each([
    ['the update', (memory: MemoryNode) => makeReady(memory), 'kubelet:1.32.0'],
    ['a revert', (memory: MemoryNode) => memory.setSecret(secretOf(config())), 'kubelet:1.31.1'],
  ])('leave nothing behind after %s, wherever the agent is killed', async (_, end, image) => {
    for (let point = 1, wasKilled = true; wasKilled; point += 1) {
      let left = Infinity;
      let stop = new AbortController();
      const beforeEffect = (): void => {
        left -= 1;
        if (left > 0) return;
        stop.abort();
        throw new Error('killed');
      };
      const { memory, world, run, stagedFiles } = await stagingNode(config(), { beforeEffect });
      const survive = async (): Promise<void> => {
        await run({ signal: stop.signal });
        if (!stop.signal.aborted) return;
        left = Infinity;
        stop = new AbortController();
        await run();
      };
      left = point;
      memory.setSecret(secretOf(next));
      await survive();
      world.beforePull = refuse('a download after the drain');
      end(memory);
      await survive();
      wasKilled = left === Infinity;
      expect([memory.files.get('/opt/bin/kubelet')?.content, stagedFiles()]).toEqual([
        `${image}:kubelet`,
        [],
      ]);
      expect([...world.images]).toEqual([...new Set(['kubelet:1.31.1', image])]);
    }
  });
});

describe('a download that fails', () => {
  it('is named on the Node and retried with a growing pause', async () => {
    const { memory, world, runUntil, run, report } = await stagingNode();
    world.beforePull = refuse('https://user:secret@example.com/kubelet?token=1: not found');
    memory.setSecret(secretOf(next));
    await runUntil(() => world.downloads.length === 8);
    expect(report()).toMatchObject({
      state: 'failed',
      detail: 'https://example.com: not found',
    });
    const times = world.downloads.map(({ at }) => at / 1000);
    expect(times.slice(1).map((at, index) => at - times[index]!)).toEqual([
      15, 30, 60, 120, 240, 480, 480,
    ]);
    const during: (string | undefined)[] = [];
    world.beforePull = () => {
      during.push(report()?.state);
    };
    await run();
    expect([during, report()?.state]).toEqual([['failed'], 'staged']);
  });

  it('is named, but not waited for, if it is that of the sandbox image', async () => {
    const { memory, world, run, report, pulled } = await stagingNode(withContainerd(config(), {}));
    world.beforePull = (image) =>
      image === 'pause:2' ? refuse('pause:2: unauthorized')() : undefined;
    memory.setSecret(secretOf(withContainerd(next, { sandboxImage: 'pause:2' })));
    await run();
    await run();
    expect([report(), pulled()]).toMatchObject([
      { state: 'skipped', detail: 'cannot pull the sandbox image: pause:2: unauthorized' },
      ['kubelet:1.32.0', 'pause:2'],
    ]);
  });

  it.each([
    ['the disk fills up', {}, 'write /var/lib/containerd/blob: no space left on device'],
    [
      'the config brings other registries',
      { registries: [{ upstream: 'a.test', hosts: [{ url: 'https://b.test' }] }] },
      'not found',
    ],
  ])('does not keep the node from its drain if %s', async (_, containerd, message) => {
    const { memory, world, runUntil, report } = await stagingNode(withContainerd(config(), {}));
    world.beforePull = refuse(message);
    memory.setSecret(secretOf(withContainerd(next, containerd)));
    await runUntil(() => world.downloads.length === 2);
    expect(report()).toMatchObject({ state: 'skipped', detail: expect.stringContaining(message) });
  });
});

describe('osStageCommand', () => {
  const calls = ({ commands }: MemoryNode): readonly string[] =>
    commands.map(({ command, args }) => [command, ...args].join(' '));

  it.each([
    ['does not run without a request', {}, 'waiting'],
    ['does not run on a mere candidate', { labels: { [marks.candidate]: 'true' } }, 'waiting'],
    ['does not run on a request for another config', requestFor(next), 'waiting'],
    ['runs on a request', requestFor(nextOs), 'staged'],
    ['runs on a selected node', selection, 'staged'],
    ['runs if a user allows it', { annotations: { [marks.stagingMode]: 'always' } }, 'staged'],
  ])('%s', async (_, metadata, state) => {
    const { memory, run, report, mark } = await stagingNode();
    mark(metadata);
    memory.setSecret(secretOf(nextOs));
    await run({ osStageCommand });
    await run({ osStageCommand });
    expect(report()).toMatchObject({ state, os: state === 'staged' ? 'begun' : 'wanted' });
    expect(calls(memory)).toEqual(state === 'staged' ? ['/opt/stage-os --quiet 1.1.0'] : []);
  });

  it('is missed in the report if it is not set', async () => {
    const { memory, run, report } = await stagingNode();
    memory.setSecret(secretOf(nextOs));
    await run();
    expect([report()?.state, report()?.detail, report()?.os]).toEqual([
      'skipped',
      'the agent has no osStageCommand for the OS',
      undefined,
    ]);
  });

  it('is retried after a failure, even if the request is withdrawn', async () => {
    const command: MemoryNodeOptions['command'] = (_, node) => ({
      exitCode: node.commands.length < 2 ? 3 : 0,
      output: 'mirror is down',
    });
    const { memory, runUntil, run, report, mark } = await stagingNode(config(), { command });
    mark(requestFor(nextOs));
    memory.setSecret(secretOf(nextOs));
    await runUntil(() => report()?.state === 'failed', { osStageCommand });
    expect(report()?.detail).toBe('osStageCommand failed: exit status 3, output: mirror is down');
    mark({ annotations: { [marks.stagingRequest]: '' } });
    await run({ osStageCommand });
    expect(report()?.state).toBe('staged');
  });

  it.each([
    ['it runs again', () => undefined, ['run /opt/stage-os', 'stop', 'run /opt/stage-os']],
    [
      'the update begins',
      (memory: MemoryNode) => makeReady(memory),
      ['run /opt/stage-os', 'stop', 'run /opt/update-os'],
    ],
    [
      'a revert',
      (memory: MemoryNode) => memory.setSecret(secretOf(config())),
      ['run /opt/stage-os', 'stop'],
    ],
  ])('that has outlived its agent is stopped before %s', async (_, change, expected) => {
    const { memory, mark } = await stagingNode();
    const events: string[] = [];
    const alive = new Set<string>();
    const killed = new AbortController();
    const commands: Ports['commands'] = {
      isRunning: async (attempt) => alive.has(attempt),
      stop: async (attempt) => {
        const wasAlive = alive.delete(attempt);
        if (wasAlive) events.push('stop');
      },
      run: async ({ command, attempt }) => {
        if (events.push(`run ${command}`) > 1) {
          memory.setOsRelease(osRelease('1.1.0'));
          memory.reboot('2');
          return { exitCode: 0, output: '' };
        }
        alive.add(attempt);
        killed.abort();
        throw new Error('killed');
      },
    };
    const node = { ...memory, ports: { ...memory.ports, commands } };
    mark(requestFor(nextOs));
    memory.setSecret(secretOf(nextOs));
    await runUntilIdle(node, { osStageCommand, signal: killed.signal });
    change(memory);
    await runUntilIdle(node, { osStageCommand });
    expect(events).toEqual(expected);
  });
});
