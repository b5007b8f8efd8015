import { describe, expect, it } from '@jest/globals';
import { type InPlacePool, marks } from '@gardener-inplace/api';
import { readiness } from '@gardener-inplace/node-state/agent';
import { paths } from '../../src/paths.js';
import { annotated, drained, plain, pool } from './fixture.js';
import { type Behaviour, createHost, type Host } from './host.js';

const nothing = (): void => undefined;
const succeed = ({ state }: Host): void => {
  state.isCurrent = true;
};
const write =
  (path: string, text = '') =>
  ({ memory }: Host): void => {
    void memory.ports.files.write(path, text, 0o644);
  };
const needReboot = write('/run/reboot-required');
const scheduleFile = '/run/systemd/shutdown/scheduled';
const schedule = (mode: string) =>
  write(scheduleFile, `USEC=1767225660000000\nWARN_WALL=1\nMODE=${mode}\n`);
const andThen =
  (...actions: readonly ((host: Host) => void)[]) =>
  (host: Host): void =>
    actions.forEach((action) => action(host));
const boot = (host: Host): void => host.boot();
const firstTime = (first: NonNullable<Behaviour['apply']>) => (host: Host) =>
  (host.done.length === 1 ? first : succeed)(host);

function trapAtShutdown(host: Host) {
  succeed(host);
  host.memory.reboot('after-the-trap');
  return { wasSignalled: true };
}

describe('a run', () => {
  it.each<[string, Partial<InPlacePool['spec']>, Behaviour, string, string]>([
    ['applies', {}, {}, 'apply', 'successful'],
    [
      'changes nothing on a host that is up to date',
      { reboot: 'Always' },
      { ask: nothing },
      '',
      'successful',
    ],
    [
      'prepares first if that has not happened',
      { prepare: ['prepare'] },
      {},
      'prepare apply',
      'successful',
    ],
    ['reboots always', { reboot: 'Always' }, {}, 'apply reboot', 'successful'],
    ['only reboots', { reboot: 'Always', apply: undefined as never }, {}, 'reboot', 'successful'],
    [
      'reboots if required',
      { reboot: 'IfRequired' },
      { apply: needReboot },
      'apply reboot',
      'successful',
    ],
    ['does not reboot unless required', { reboot: 'IfRequired' }, {}, 'apply', 'successful'],
    [
      'never reboots by default',
      {},
      { apply: andThen(needReboot, succeed) },
      'apply',
      'successful',
    ],
    [
      'knows the request of SUSE',
      { reboot: 'IfRequired' },
      { apply: write('/run/reboot-needed') },
      'apply reboot',
      'successful',
    ],
    [
      'counts the second reboot by apply',
      { reboot: 'Always' },
      { apply: andThen(succeed, boot) },
      'apply apply',
      'successful',
    ],
    [
      'repeats an apply that was cut, although it looks done',
      {},
      { apply: firstTime(andThen(succeed, boot)) },
      'apply apply',
      'successful',
    ],
    [
      'reboots after such a repetition',
      { reboot: 'Always' },
      { apply: firstTime(boot) },
      'apply apply reboot',
      'successful',
    ],
    [
      'fails if a scheduled reboot never comes',
      {},
      { apply: andThen(succeed, schedule('reboot')) },
      'apply',
      'NOT_REBOOTED: a shutdown is',
    ],
    [
      'ignores a shutdown that only warns',
      {},
      { apply: andThen(succeed, schedule('dry-reboot')) },
      'apply',
      'successful',
    ],
    [
      'repeats apply after a power loss',
      {},
      { apply: firstTime(boot) },
      'apply apply',
      'successful',
    ],
    [
      'repeats apply after a signal',
      {},
      { apply: firstTime(() => ({ exitCode: 143 })) },
      'apply apply',
      'successful',
    ],
    [
      'gives up an apply that always reboots in vain',
      {},
      { apply: boot },
      'apply apply apply',
      'APPLY_INTERRUPTED',
    ],
    [
      'fails with apply',
      { reboot: 'Always' },
      { apply: () => ({ exitCode: 3, output: 'no\nluck' }) },
      'apply',
      'APPLY_FAILED: apply: exit status 3',
    ],
    [
      'fails at the deadline',
      {},
      { apply: () => ({ exitCode: undefined, problem: 'stopped after 1200 s' }) },
      'apply',
      'APPLY_FAILED: apply: stopped',
    ],
    [
      'fails with prepare',
      { prepare: ['prepare'] },
      { prepare: () => ({ exitCode: 1 }) },
      'prepare',
      'PREPARE_FAILED',
    ],
    [
      'fails if apply does not help',
      {},
      { apply: nothing },
      'apply',
      'STILL_OUTDATED: upToDate still exits with 1 after apply;',
    ],
    [
      'quotes why',
      {},
      { ask: () => ({ exitCode: 1, output: 'runs 6.1\n' }) },
      'apply',
      'then retry',
    ],
    [
      'trusts an apply that has signalled its own group',
      {},
      {
        apply: (host) => {
          succeed(host);
          return { wasSignalled: true };
        },
      },
      'apply',
      'successful',
    ],
    [
      'repeats an apply that a shutdown let exit with 0',
      {},
      { apply: firstTime(trapAtShutdown) },
      'apply apply',
      'successful',
    ],
    [
      'reboots only once',
      { reboot: 'Always' },
      { apply: nothing, reboot: boot },
      'apply reboot',
      'STILL_OUTDATED',
    ],
    [
      'fails if the reboot does not come',
      { reboot: 'Always' },
      { reboot: nothing },
      'apply reboot',
      'NOT_REBOOTED',
    ],
    [
      'changes nothing if the host gives no answer',
      {},
      { ask: () => ({ exitCode: 127 }) },
      '',
      'HOST_STATE_UNKNOWN: upToDate: exit status 127',
    ],
  ])('%s', async (_, spec, behaviour, done, result) => {
    const host = createHost(pool(spec), behaviour);
    host.drain();
    await host.pass(20);
    expect(host.done.join(' ')).toBe(done);
    expect(host.result()).toContain(result);
    if (result === 'successful') expect(host.report()?.state).toBe('up-to-date');
  });

  it.each([
    ['is scheduled', true, true, 'successful'],
    ['is scheduled', false, true, 'successful'],
    ['is scheduled', true, false, 'STILL_OUTDATED'],
    ['has begun', true, true, 'successful'],
  ])(
    'waits for a reboot that %s, with upToDate %s before and %s after it',
    async (how, before, after, result) => {
      const goDown =
        how === 'has begun'
          ? ({ state }: Host) => {
              state.isStopping = true;
            }
          : schedule('reboot');
      const host = createHost(pool(), {
        apply: andThen(goDown, ({ state }) => {
          state.isCurrent = before;
        }),
      });
      host.drain();
      await host.pass(1.5);
      expect(host.result()).toBeUndefined();
      await host.memory.ports.files.remove(scheduleFile);
      Object.assign(host.state, { isCurrent: after, isStopping: false });
      host.boot();
      await host.pass(5);
      expect([host.done, host.result()?.split(':')[0]]).toEqual([['apply'], result]);
    },
  );

  it('asks again if the host boots before its success is delivered', async () => {
    const host = createHost(pool(), {
      apply: andThen(succeed, ({ state }) => {
        state.isAway = true;
      }),
    });
    host.drain();
    await host.pass(2);
    Object.assign(host.state, { isCurrent: false, isAway: false });
    host.boot();
    await host.pass(5);
    expect(host.result()).toContain('STILL_OUTDATED');
  });

  it('names a refused reboot at once, until the host reboots', async () => {
    const host = createHost(pool({ reboot: 'Always' }), {
      reboot: (self) =>
        self.done.length === 2 ? { exitCode: 1, output: 'inhibited by "backup"' } : boot(self),
    });
    host.drain();
    await host.pass(0.05);
    expect(host.problems.current()).toMatchObject([
      { code: 'REBOOT_REFUSED', detail: 'inhibited by "backup"' },
    ]);
    await host.pass(2);
    expect([host.result(), host.problems.current()]).toEqual(['successful', []]);
  });

  it('fails an apply whose children had to be stopped at the deadline', async () => {
    const apply = ({ state }: Host) => {
      state.hasChildren = true;
      return { exitCode: 137, output: 'waiting for https://mirror.test/kernel?token=secret' };
    };
    const host = createHost(pool(), { apply });
    host.drain();
    await host.pass(120);
    expect(host.result()).toMatch(/^APPLY_FAILED: apply: stopped after \d+ s$/);
  });

  it('repeats a killed apply only after its children have ended', async () => {
    const host = createHost(pool(), {
      apply: firstTime(({ state }) => {
        state.hasChildren = true;
        return { exitCode: 137 };
      }),
    });
    host.drain();
    await host.pass(5);
    expect(host.done).toEqual(['apply']);
    host.state.hasChildren = false;
    await host.pass(1);
    expect([host.done, host.result()]).toEqual([['apply', 'apply'], 'successful']);
  });

  it.each<[string, Behaviour, (host: Host) => void, string]>([
    [
      'apply',
      {
        apply: firstTime((host) => {
          succeed(host);
          return { exitCode: 1 };
        }),
      },
      nothing,
      'apply apply reboot',
    ],
    [
      'the reboot',
      { reboot: (host) => (host.done.length > 2 ? boot(host) : undefined) },
      nothing,
      'apply reboot apply reboot',
    ],
    [
      'the reboot, unless a user has rebooted the host since',
      { reboot: nothing },
      ({ memory }) => memory.reboot('by-hand'),
      'apply reboot',
    ],
  ])(
    'that is retried does the work again after a failure of %s',
    async (_, behaviour, meanwhile, done) => {
      const host = createHost(pool({ reboot: 'Always' }), behaviour);
      host.drain();
      await host.pass(5);
      meanwhile(host);
      host.drain();
      await host.pass(5);
      expect([host.done.join(' '), host.result()]).toEqual([done, 'successful']);
    },
  );

  it.each<[string, Behaviour, (host: Host) => void, string]>([
    [
      'apply',
      {
        apply: firstTime((host) => {
          succeed(host);
          return { exitCode: 1 };
        }),
      },
      nothing,
      'outdated',
    ],
    [
      'apply and a reboot by hand',
      {
        apply: firstTime((host) => {
          succeed(host);
          return { exitCode: 1 };
        }),
      },
      ({ memory }) => memory.reboot('by-hand'),
      'outdated',
    ],
    [
      'the reboot',
      { reboot: (host) => (host.done.length > 2 ? boot(host) : undefined) },
      nothing,
      'outdated',
    ],
    [
      'the reboot and a reboot by hand',
      { reboot: nothing },
      ({ memory }) => memory.reboot('by-hand'),
      'up-to-date',
    ],
  ])(
    'shows work that is left undone until a retry, after a failure of %s',
    async (_, behaviour, meanwhile, state) => {
      const host = createHost(pool({ reboot: 'Always' }), behaviour);
      host.drain();
      await host.pass(5);
      meanwhile(host);
      await host.pass(1);
      expect([host.state.isCurrent, host.report()?.state]).toEqual([true, state]);
      host.drain();
      await host.pass(10);
      expect([host.result(), host.report()?.state]).toEqual(['successful', 'up-to-date']);
    },
  );

  it('forgets relapses once someone else has brought the host up to date', async () => {
    const host = createHost(pool());
    for (const isRepaired of [false, true, false]) {
      host.drain();
      await host.pass(1);
      expect(host.result()).toBe('successful');
      for (const isCurrent of isRepaired ? [false, true, false] : [false]) {
        host.state.isCurrent = isCurrent;
        await host.pass(1);
      }
    }
  });

  it('gives a host that is booting a while', async () => {
    const host = createHost(pool({ reboot: 'Always' }), { apply: nothing, reboot: boot });
    host.drain();
    await host.pass(1);
    host.state.isCurrent = true;
    await host.pass(1);
    expect(host.result()).toBe('successful');
  });

  it('passes the target as text in arguments and the environment, and takes its deadline from the pool', async () => {
    const host = createHost(
      pool({
        apply: ['apply', '$TARGET', '--to=$(TARGET)', 'sh', '-c', '$(TARGET)', '$(NODE)'],
        kubernetesVersion: '1.34.3',
        policy: { updateTimeout: '45m' },
      }),
    );
    host.drain();
    await host.pass(1);
    expect(host.memory.commands.find(({ command }) => command === 'apply')).toMatchObject({
      args: ['$TARGET', '--to=v2', 'sh', '-c', '$(TARGET)', 'node-1'],
      deadlineMilliseconds: 2_700_000,
      environment: {
        TARGET: 'v2',
        KUBERNETES_VERSION: '1.34.3',
        NODE_NAME: 'node-1',
        POOL: 'workers',
        INPLACE_NODE: 'node-1',
        HOME: '/root',
      },
    });
  });

  it.each([
    [{ updateTimeout: '45m', newerKey: true }, 2_700_000],
    [
      { updateTimeout: '1d', order: 'newer-order', checks: [{ name: 'a', newerField: 1 }] },
      86_400_000,
    ],
    [{ updateTimeoutMilliseconds: 5000, newerKey: true }, 5000],
    [{ newerKey: true }, 1_200_000],
  ])('keeps the deadline of the newer policy %j', async (policy, deadlineMilliseconds) => {
    const host = createHost(pool({ policy }));
    host.drain();
    await host.pass(1);
    expect(host.memory.commands.find(({ command }) => command === 'apply')).toMatchObject({
      deadlineMilliseconds,
    });
  });

  it.each<[string, (host: Host) => void]>([
    ['the claim is for other commands', (host) => host.drain(pool({ apply: ['other'] }))],
    [
      'the pool is only in a stale cache',
      ({ state }) => Object.assign(state, { cached: state.pools, pools: [] }),
    ],
    [
      'a second pool names another Kubernetes version',
      (host) => {
        host.state.pools = [
          pool({ kubernetesVersion: '1.34.3' }),
          pool({ kubernetesVersion: '1.34.4' }, 'second'),
        ];
        host.drain(pool({ kubernetesVersion: '1.34.3' }));
      },
    ],
    [
      'the ready mark is of an earlier claim',
      (host) => host.change((node) => annotated(node, { [marks.readyFor]: 'earlier' })),
    ],
    ['the node was uncordoned', (host) => host.change((node) => ({ ...node, spec: {} }))],
    [
      'an installer is at work',
      ({ state }) => {
        state.isInstalling = true;
      },
    ],
  ])('does not begin if %s', async (_, change) => {
    const host = createHost(pool());
    host.drain();
    change(host);
    await host.pass(2);
    expect([host.done, readiness(host.node()).attempt]).toEqual([[], undefined]);
  });

  it('finishes without API server and pool, and reports when the server is back', async () => {
    const host = createHost(pool({ reboot: 'Always' }), {
      apply: ({ state }) => {
        Object.assign(state, { isAway: true, pools: [] });
      },
    });
    host.drain();
    await host.pass(10);
    expect([host.done, host.result()]).toEqual([['apply', 'reboot'], undefined]);
    host.state.isAway = false;
    await host.pass(1);
    expect(host.result()).toBe('successful');
  });

  it('leaves no result on a node that was given back', async () => {
    const giveBack = (host: Host): void =>
      host.change((node) =>
        annotated(plain, { [marks.attempt]: node.metadata!.annotations![marks.attempt]! }),
      );
    const host = createHost(pool(), { apply: andThen(succeed, giveBack) });
    host.drain();
    await host.pass(1);
    expect(host.node().metadata?.labels).toEqual({ role: 'worker' });
    expect(readiness(host.node()).attempt?.ended).toBeDefined();
  });

  it('uses a ready mark once, even if its clock is behind and the result is removed', async () => {
    const host = createHost(pool(), { apply: nothing });
    const ready = drained(plain, pool(), Date.UTC(2026, 0, 2));
    host.change(() => ready);
    await host.pass(2);
    host.change((node) => ({
      ...node,
      metadata: { ...node.metadata, labels: ready.metadata!.labels! },
    }));
    await host.pass(2);
    expect(host.done).toEqual(['apply']);
  });

  it('fails instead of starting over if the journal was damaged', async () => {
    const damage = ({ memory }: Host): void => {
      void memory.ports.files.write(paths.journal, '{', 0o600);
    };
    const host = createHost(pool({ reboot: 'Always' }), {
      apply: nothing,
      reboot: andThen(damage, boot),
    });
    host.drain();
    await host.pass(2);
    expect([host.done, host.result()]).toEqual([
      ['apply', 'reboot'],
      expect.stringContaining('JOURNAL_LOST'),
    ]);
  });

  it('keeps what an agent for configs has in the journal', async () => {
    const host = createHost(pool());
    await host.memory.ports.files.write(paths.journal, '{"format":1,"applied":"abc"}', 0o600);
    host.drain();
    await host.pass(1);
    expect(JSON.parse(host.memory.files.get(paths.journal)!.content)).toMatchObject({
      format: 1,
      applied: 'abc',
      pool: {},
    });
  });

  it.each([
    [10, ['successful', 'successful', 'UPDATE_DOES_NOT_LAST', 'successful', 'successful']],
    [70, ['successful', 'successful', 'successful', 'successful', 'successful']],
  ])(
    'of a host that asks again %d minutes after each success ends as %j',
    async (minutes, expected) => {
      const host = createHost(pool());
      const results: unknown[] = [];
      while (results.length < expected.length) {
        host.drain();
        await host.pass(minutes);
        results.push(host.result()?.split(':')[0]);
        host.state.isCurrent = false;
        await host.pass(1);
      }
      expect(results).toEqual(expected);
    },
  );
});
