import { describe, expect, it } from '@jest/globals';
import { marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import { unitStatesFrom } from '../../node-agent/src/adapters/unit-properties.js';
import { isBusy } from '../src/decide/unit-job.js';
import {
  createMemoryNode,
  type MemoryNodeOptions,
  type Ports,
  runNodeAgent,
} from '../src/index.js';
import { defaultTimeouts } from '../src/settings.js';
import { paths } from '../src/paths.js';
import { readJournal } from '../src/journal/journal-file.js';
import { createProblemList } from '../src/problems/problem-list.js';
import { UnitBusy } from '../src/problems/problem.js';
import { agentKubeconfig, clusterCA, kubeconfigWith } from './credentials/world.js';
import {
  annotationsOf,
  checksumOf,
  config,
  type ConfigParts,
  labelsOf,
  makeReady,
  osRelease,
  plainNode,
  secretOf,
  settledNode,
  textFile,
} from './fixture.js';

const driver = { name: 'driver.service', content: 'ExecStart=/opt/build' };
const withDriver = (parts: ConfigParts = {}) =>
  config({ units: [driver, { name: 'quick.service', content: '[Service]' }], ...parts });

const skipped = (at: number): string =>
  `inactive ConditionResult=no ConditionTimestampMonotonic=${at}`;

/**
 * A node on which every job of one unit is slow. The test says what `systemctl show` prints for it.
 */
async function slowNode(
  before: OperatingSystemConfig | 'new' = config(),
  slow = driver.name,
  options: MemoryNodeOptions = {},
) {
  const memory =
    before === 'new'
      ? createMemoryNode({ node: plainNode, osRelease: osRelease('1.0.0'), ...options })
      : await settledNode(before, options);
  const settled = memory.jobs.length;
  const unit = { shown: 'inactive', afterJob: 'activating', killsAgent: false };
  let stop = new AbortController();
  const states = async (names: readonly string[]) =>
    unitStatesFrom(
      names,
      names
        .map((name) => `ActiveState=${name === slow ? unit.shown.replaceAll(' ', '\n') : 'active'}`)
        .join('\n\n'),
    );
  const job = (verb: 'restart' | 'stop') => async (name: string) => {
    await memory.ports.services[verb](name);
    if (name !== slow) return;
    unit.shown = unit.afterJob;
    if (unit.killsAgent) stop.abort();
    const [state] = (await states([name]))!;
    if (isBusy(state!)) throw new UnitBusy(state!, verb);
  };
  const problems = createProblemList(memory.ports.clock, () => undefined);
  /** Runs a new agent process for so many minutes. */
  const run = async (minutes = 1): Promise<void> => {
    stop = new AbortController();
    const end = memory.now() + minutes * 60_000;
    const sleep: Ports['clock']['sleep'] = async (milliseconds, signal) => {
      if (memory.now() >= end || milliseconds === defaultTimeouts.resync) stop.abort();
      await memory.ports.clock.sleep(milliseconds, signal);
    };
    const services = {
      ...memory.ports.services,
      states,
      restart: job('restart'),
      stop: job('stop'),
    };
    const ports = { ...memory.ports, services, problems, clock: { ...memory.ports.clock, sleep } };
    await runNodeAgent({ ports, nodeName: 'node-1', signal: stop.signal });
  };
  return {
    memory,
    unit,
    run,
    apply: (osc: OperatingSystemConfig, minutes?: number) => {
      memory.setSecret(secretOf(osc));
      return run(minutes);
    },
    runWith: (shown: string, minutes?: number) => {
      unit.shown = shown;
      return run(minutes);
    },
    count: (text = `restart ${slow}`): number =>
      memory.jobs.slice(settled).filter((each) => each === text).length,
    has: (osc: OperatingSystemConfig): boolean =>
      annotationsOf(memory)[marks.appliedChecksum] === checksumOf(osc),
    codes: () => problems.current().map(({ code }) => code),
    details: () =>
      problems
        .current()
        .map(({ detail }) => detail)
        .join(),
    /** Sets what the unit shows at each pause of the agent, by the minutes from now. */
    showOverTime: (shownAt: (minutes: number) => string): void => {
      const { sleep } = memory.ports.clock;
      const start = memory.now();
      Object.assign(memory.ports.clock, {
        sleep: (...args: Parameters<typeof sleep>) => {
          unit.shown = shownAt((memory.now() - start) / 60_000);
          return sleep(...args);
        },
      });
    },
    result: () => [
      labelsOf(memory)[marks.updateResult],
      annotationsOf(memory)[marks.updateFailedReason],
    ],
  };
}

describe('a slow unit', () => {
  it.each([
    ['starts', 'activating', 'active'],
    ['is a oneshot service', 'activating Type=oneshot', 'inactive Type=oneshot'],
    ['waits for a dependency', 'inactive Job=7', 'active'],
    ['runs unseen after its dependency', 'inactive Job=7', 'inactive Type=oneshot InvocationID=b'],
    ['waits and is then skipped by a condition', 'inactive Job=7', skipped(5)],
    ['is slow to stop first', 'deactivating Job=7', 'active'],
    [
      'runs and exits',
      'activating',
      'inactive Type=simple InactiveExitTimestampMonotonic=1 ActiveEnterTimestampMonotonic=2',
    ],
  ])('that %s is started once and followed', async (_, during, after) => {
    const node = await slowNode();
    node.unit.afterJob = during;
    await node.apply(withDriver(), 30);
    expect([node.has(withDriver()), node.codes()]).toEqual([false, ['UNIT_STARTING']]);
    await node.runWith(after);
    expect([
      node.has(withDriver()),
      node.codes(),
      node.count(),
      node.count('restart quick.service'),
    ]).toEqual([true, [], 1, 1]);
  });

  it.each([
    ['fails', 'activating', 'failed Result=exit-code'],
    ['waits for its restart', 'activating', 'activating SubState=auto-restart Result=exit-code'],
    ['loses its dependency', 'inactive Job=7 Type=oneshot', 'inactive Type=oneshot'],
    ['is stopped by hand', 'activating Type=notify', 'inactive Type=notify'],
    ['no longer exists', 'activating', 'inactive LoadState=not-found'],
  ])('that %s is reported and started again', async (_, during, after) => {
    const node = await slowNode();
    node.unit.afterJob = during;
    await node.apply(withDriver());
    await node.runWith(after);
    expect([node.has(withDriver()), node.codes(), node.count()]).toEqual([
      false,
      ['UNIT_FAILED', 'UNIT_STARTING'],
      2,
    ]);
  });

  it('that shows no new run after its job is reported as that', async () => {
    const node = await slowNode();
    Object.assign(node.unit, { shown: skipped(5), afterJob: `${skipped(5)} Job=7` });
    await node.apply(withDriver());
    await node.runWith(skipped(5));
    expect([node.has(withDriver()), node.details()]).toEqual([
      false,
      expect.stringContaining('systemd shows no run of the unit'),
    ]);
  });

  it('that systemd starts again after a crash is reported and left to finish', async () => {
    const node = await slowNode();
    await node.apply(withDriver());
    await node.runWith('activating NRestarts=1');
    expect([node.has(withDriver()), node.codes()]).toEqual([
      false,
      ['UNIT_FAILED', 'UNIT_STARTING'],
    ]);
    await node.runWith('active NRestarts=1');
    expect([node.has(withDriver()), node.codes(), node.count()]).toEqual([true, [], 1]);
  });

  it('whose state is unknown is neither done nor started again', async () => {
    const node = await slowNode();
    await node.apply(withDriver());
    await node.runWith('active  Id=other');
    expect([node.has(withDriver()), node.codes(), node.count()]).toEqual([
      false,
      ['UNIT_STARTING', 'UNIT_FAILED'],
      1,
    ]);
  });

  it.each([
    ['is starting', 'inactive', 'activating', 1],
    ['has finished', 'inactive', 'active', 1],
    ['has finished a new run', 'active InvocationID=a', 'active InvocationID=b', 1],
    ['never got the job', 'active InvocationID=a', 'active InvocationID=a', 2],
    ['is still in an earlier start', 'activating InvocationID=a', 'activating InvocationID=a', 2],
  ])('that %s when a killed agent returns', async (_, before, after, restarts) => {
    const node = await slowNode();
    Object.assign(node.unit, { shown: before, killsAgent: true });
    await node.apply(withDriver());
    node.unit.killsAgent = false;
    await node.runWith(after);
    expect(node.count()).toBe(restarts);
  });

  it.each([
    ['activating', 1],
    ['active', 1],
    ['inactive', 2],
  ])('that is %s after a reboot has had %i restarts', async (shown, restarts) => {
    const node = await slowNode();
    await node.apply(withDriver());
    node.memory.reboot('boot-2');
    await node.runWith(shown);
    expect(node.count()).toBe(restarts);
  });

  it.each<[string, ConfigParts, number]>([
    ['another file', { files: [textFile('/etc/motd', '')] }, 1],
    [
      'a path that only begins or ends like its script',
      { files: [textFile('/opt/bui', ''), textFile('/build', '')] },
      1,
    ],
    ['its script', { files: [textFile('/opt/build', '')] }, 2],
    ['its unit file', { units: [{ ...driver, content: 'ExecStart=/bin/true' }] }, 2],
  ])('does not block a config that changes %s', async (_, parts, restarts) => {
    const node = await slowNode();
    await node.apply(withDriver());
    await node.apply(withDriver(parts));
    await node.runWith('active');
    expect([node.has(withDriver(parts)), node.count()]).toEqual([true, restarts]);
  });

  it('that is removed is stopped once, and keeps its file until then', async () => {
    const node = await slowNode(withDriver());
    const hasFile = (): boolean => node.memory.files.has(`${paths.units}/${driver.name}`);
    node.unit.afterJob = 'deactivating';
    await node.apply(config());
    expect([hasFile(), node.codes(), node.count(`disable ${driver.name}`)]).toEqual([
      true,
      ['UNIT_STARTING'],
      1,
    ]);
    await node.runWith('inactive');
    expect([hasFile(), node.has(config()), node.count(`stop ${driver.name}`)]).toEqual([
      false,
      true,
      1,
    ]);
  });
});

describe('a newer config behind a slow unit', () => {
  const motd = (text: string): ConfigParts => ({ files: [textFile('/etc/motd', text)] });
  function withContainerd(
    parts: ConfigParts = {},
    sandboxImage = 'pause:1',
  ): OperatingSystemConfig {
    const osc = withDriver(parts);
    return {
      ...osc,
      spec: { ...osc.spec, criConfig: { name: 'containerd', containerd: { sandboxImage } } },
    };
  }
  const containerd = {
    name: 'containerd.service',
    dropIns: [{ name: 'limits.conf', content: '[Service]' }],
  };

  it.each([
    ['another file', withContainerd(motd('')), 1, 1],
    [
      'a quick unit',
      withContainerd({ units: [driver, { name: 'quick.service', content: 'other' }] }),
      2,
      1,
    ],
    ['config.toml', withContainerd({}, 'pause:2'), 1, 2],
    [
      'an import of containerd',
      withContainerd({ files: [textFile('/etc/containerd/conf.d/a.toml', '')] }),
      1,
      2,
    ],
    ['the unit of containerd', withContainerd({ units: [driver, containerd] }), 1, 2],
  ])('that changes %s restarts only what it changes', async (_, newer, quick, restarts) => {
    const node = await slowNode();
    await node.apply(withContainerd());
    await node.apply(newer);
    await node.runWith('active');
    expect([
      node.has(newer),
      node.count('restart quick.service'),
      node.count('restart containerd.service'),
    ]).toEqual([true, quick, restarts]);
  });

  it('does not make the journal grow', async () => {
    const node = await slowNode();
    const sizes = new Set<number | undefined>();
    for (let round = 0; round < 6; round += 1) {
      await node.apply(
        config({ units: [driver, { name: `quick-${round}.service`, content: '[Service]' }] }),
      );
      sizes.add((await readJournal(node.memory.ports.files)).run?.jobs?.length);
    }
    expect([...sizes]).toEqual([2]);
  });
});

describe('after a first config with a slow unit', () => {
  it('a change of the kubelet and the OS waits for a drain', async () => {
    const node = await slowNode('new', driver.name, {
      command: (_request, memory) => {
        memory.setOsRelease(osRelease('2.0.0'));
        memory.reboot('boot-2');
        return { exitCode: 0, output: '' };
      },
    });
    await node.apply(withDriver());
    await node.apply(withDriver({ reserved: '2Gi', os: '2.0.0' }));
    await node.runWith('active');
    expect([
      annotationsOf(node.memory)[marks.heldBack],
      node.count('restart kubelet.service'),
    ]).toEqual(['operating system, kubelet configuration', 1]);
    makeReady(node.memory);
    await node.run();
    await node.runWith('active');
    expect([node.result(), node.memory.commands.length]).toEqual([['successful', undefined], 1]);
  });

  it.each([
    ['unit', true, config({ units: [{ ...driver, content: 'ExecStart=/bin/true' }] })],
    ['kubelet that was broken', false, withDriver({ reserved: '2Gi' })],
  ])('a corrected %s needs no drain', async (_, healthy, corrected) => {
    const node = await slowNode('new', driver.name, { kubelet: () => ({ healthy, detail: '' }) });
    await node.apply(withDriver());
    await node.apply(corrected);
    await node.runWith('active');
    expect(node.has(corrected)).toBe(true);
  });
});

describe('an update', () => {
  async function updating(
    osc = withDriver({ reserved: '2Gi' }),
    ...options: Parameters<typeof slowNode>
  ) {
    const node = await slowNode(...options);
    makeReady(node.memory);
    await node.apply(osc, 30);
    expect(node.result()).toEqual([undefined, undefined]);
    return node;
  }

  it('waits for a slow unit beyond the limit of a step', async () => {
    const node = await updating();
    await node.runWith('active');
    expect([node.result(), node.count()]).toEqual([['successful', undefined], 1]);
  });

  it('fails if a newer config waits behind a unit that hangs', async () => {
    const node = await updating();
    await node.apply(config({ reserved: '2Gi' }), 11);
    expect(node.result()).toEqual([
      'failed',
      'STEP_FAILED: command-units: driver.service is still starting, and a newer config is waiting',
    ]);
  });

  it.each([
    ['each slow start fails', () => 'failed', 'the restart of driver.service did not succeed'],
    [
      'a unit keeps crashing',
      (minutes: number) => `activating NRestarts=${Math.floor(minutes)}`,
      'the unit crashed',
    ],
    ['the state of a unit stays unknown', () => 'active  Id=other', 'systemd does not say'],
  ])('fails if %s', async (_, shownAt, reason) => {
    const node = await updating();
    node.showOverTime(shownAt);
    await node.run(13);
    expect(node.result()).toEqual(['failed', expect.stringContaining(reason)]);
  });

  it('goes on if the state of a slow unit is unknown now and then', async () => {
    const node = await updating();
    node.showOverTime((minutes) => (minutes % 12 > 11 ? 'active  Id=other' : 'activating'));
    await node.run(30);
    await node.runWith('active');
    expect([node.result(), node.count()]).toEqual([['successful', undefined], 1]);
  });

  it('keeps the certificate of a kubelet that is slow to start after a rotation', async () => {
    const files = { [agentKubeconfig]: kubeconfigWith('agent'), [clusterCA]: 'CA' };
    const node = await slowNode(config(), 'kubelet.service', { files });
    await node.memory.ports.files.write(paths.kubeletBootstrapKubeconfig, 'bootstrap', 0o600);
    makeReady(node.memory);
    await node.apply(config({ caRotation: '2026-01-01T00:00:00Z' }));
    await node.runWith('active');
    // The agent exits once, to load its own new certificate.
    await node.run();
    expect([node.result(), node.count()]).toEqual([['successful', undefined], 1]);
  });

  it.each([
    ['leaves a unit to finish that the new system is starting', driver.content, 0],
    ['restarts a unit that the new system is starting from an old file', 'old', 1],
  ])('%s', async (_, content, restarts) => {
    const node = await slowNode(withDriver(), driver.name, {
      command: async (_request, memory) => {
        memory.setOsRelease(osRelease('2.0.0'));
        memory.reboot('boot-2');
        await memory.ports.files.write(`${paths.units}/${driver.name}`, content, 0o600);
        node.unit.shown = 'activating';
        return { exitCode: 0, output: '' };
      },
    });
    makeReady(node.memory);
    await node.apply(withDriver({ os: '2.0.0' }));
    expect(node.result()).toEqual([undefined, undefined]);
    await node.runWith('active');
    expect([node.result(), node.count()]).toEqual([['successful', undefined], restarts]);
  });
});
