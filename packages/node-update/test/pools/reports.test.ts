import { describe, expect, it, jest } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { CommandResult } from '../../src/ports.js';
import { annotated, asked, pool, revisionOf } from './fixture.js';
import { createHost, type Host } from './host.js';

describe('the host report', () => {
  it.each<[Partial<CommandResult>, string, string | undefined]>([
    [{ exitCode: 0 }, 'up-to-date', undefined],
    [{ exitCode: 1, output: 'old' }, 'outdated', undefined],
    [{ exitCode: 2, output: 'swordfish' }, 'error', 'upToDate: exit status 2'],
    [{ exitCode: undefined, problem: 'spawn ask ENOENT' }, 'error', 'upToDate: spawn ask ENOENT'],
  ])('case %# of how upToDate ends', async (result, state, detail) => {
    const host = createHost(pool(), { ask: () => result });
    await host.pass(1);
    expect(host.report()).toEqual({
      revision: revisionOf(pool()),
      state,
      detail,
      at: '2026-01-01T00:00:00.000Z',
      agentLevel: 5,
      heard: '',
    });
  });

  it('is asked for at each interval, and written every six hours', async () => {
    const host = createHost(pool({ interval: '1h' }));
    await host.pass(6.5 * 60);
    expect([host.memory.commands.length, host.patches()]).toEqual([7, 2]);
  });

  it('is not written again after a restart, but after someone removed it', async () => {
    const host = createHost(pool());
    await host.pass(1);
    await host.pass(1);
    expect(host.patches()).toBe(1);
    host.change((node) => annotated(node, { [marks.hostReport]: null }));
    await host.pass(1);
    expect(host.report()?.state).toBe('outdated');
  });

  it.each([undefined, 2, 6])(
    'is written again at once if an agent of level %s wrote it',
    async (agentLevel) => {
      const host = createHost(pool());
      const report = {
        revision: revisionOf(pool()),
        state: 'outdated',
        at: '2026-01-01T00:00:00.000Z',
        agentLevel,
      };
      host.change((node) => annotated(node, { [marks.hostReport]: JSON.stringify(report) }));
      await host.pass(1);
      expect(host.report()).toEqual({ ...report, agentLevel: 5, heard: '' });
    },
  );

  it('stays removed if its pool is deleted, although a cached list still has the pool', async () => {
    const host = createHost(pool());
    await host.pass(1);
    host.state.cached = [pool()];
    host.state.pools = [];
    host.change((node) => annotated(node, { [marks.hostReport]: null }));
    await host.pass(0.2);
    expect(host.patches()).toBe(1);
  });

  it('answers a claim at once', async () => {
    const host = createHost(pool());
    await host.pass(1);
    const since = '2026-01-01T00:01:00Z';
    host.change((node) =>
      annotated(node, { [marks.target]: `${revisionOf(pool())}:1`, [marks.selectedSince]: since }),
    );
    await host.pass(0.05);
    expect(host.report()?.heard).toBe(`${revisionOf(pool())}:1@${since}`);
  });

  it('follows a new revision without waiting for the interval', async () => {
    const host = createHost(pool());
    await host.pass(2, () => {
      host.state.pools = [pool({ target: 'v3' })];
    });
    expect(host.report()?.revision).toBe(revisionOf(pool({ target: 'v3' })));
  });

  const broken = (spec: object) => pool({ upToDate: 'ask', ...spec } as never, 'broken');
  it.each<[string, object[], boolean, string[]]>([
    ['no pool', [], false, []],
    [
      'two versions',
      [pool({ kubernetesVersion: '1.34.3' }), pool({ kubernetesVersion: '1.34.4' }, 'all')],
      false,
      [
        'SEVERAL_POOLS: the InPlacePools all, workers name different Kubernetes versions for this node, so it obeys none of them',
      ],
    ],
    [
      'an unreadable pool',
      [broken({})],
      false,
      ['POOL_UNREADABLE: spec.upToDate does not fit the schema'],
    ],
    [
      'an unreadable selector',
      [pool(), broken({ upToDate: ['a'], nodeSelector: 1 })],
      false,
      ['POOL_UNREADABLE: spec.nodeSelector does not fit the schema'],
    ],
    [
      'an unreadable pool of other nodes',
      [pool(), broken({ nodeSelector: { matchLabels: { role: 'other' } } })],
      true,
      [],
    ],
  ])('with %s', async (_, pools, isKept, problems) => {
    const host = createHost(pool({ prepare: ['prepare'] }));
    await host.pass(1);
    host.state.pools = pools;
    await host.pass(1);
    expect(Object.keys(host.node().metadata?.annotations ?? {})).toEqual(
      isKept ? [marks.hostReport] : [],
    );
    expect(host.problems.current().map(({ code, detail }) => `${code}: ${detail}`)).toEqual(
      problems,
    );
  });
});

describe('prepare', () => {
  const staging = pool({ prepare: ['prepare'] });

  it('is announced with the report, runs once on request, and leaves no marks', async () => {
    const host = createHost(staging);
    await host.pass(10);
    expect([host.patches(), host.done, host.staging()]).toEqual([
      1,
      [],
      { state: 'waiting', checksum: revisionOf(staging), os: 'wanted' },
    ]);
    host.change((node) => asked(node, staging));
    await host.pass(10);
    expect([host.done, host.staging()?.state]).toEqual([['prepare'], 'staged']);
    host.drain();
    await host.pass(1);
    expect([host.done, host.staging()]).toEqual([['prepare', 'apply'], undefined]);
  });

  it('ignores a request for another revision', async () => {
    const host = createHost(staging);
    host.change((node) => asked(node, pool()));
    await host.pass(1);
    expect(host.done).toEqual([]);
  });

  it('is retried with growing pauses, and shows as failed until it succeeds', async () => {
    const shown: unknown[] = [];
    const host = createHost(staging, {
      prepare: (self) => ({ exitCode: shown.push(self.staging()?.state) < 5 ? 7 : 0 }),
    });
    host.change((node) => asked(node, staging));
    await host.pass(2);
    expect([shown, host.staging()?.detail]).toEqual([
      ['staging', 'failed', 'failed', 'failed'],
      'prepare: exit status 7',
    ]);
    await host.pass(3);
    expect(host.staging()?.state).toBe('staged');
  });

  it.each<[string, string, (host: Host) => void]>([
    [
      'the pool is paused',
      'failed',
      ({ state }) => {
        state.pools = [pool({ prepare: ['prepare'], paused: true })];
      },
    ],
    [
      'the request is gone',
      'waiting',
      (host) => host.change((node) => annotated(node, { [marks.stagingRequest]: null })),
    ],
  ])('is not retried while %s, and shows as %s', async (_, shown, change) => {
    const host = createHost(staging, {
      prepare: (self) => {
        change(self);
        return { exitCode: 7 };
      },
    });
    host.change((node) => asked(node, staging));
    await host.pass(30);
    expect([host.done, host.staging()?.state]).toEqual([['prepare'], shown]);
  });
});

it('does not spin on a pause that is too short for its clock', async () => {
  const random = jest.spyOn(Math, 'random').mockReturnValue(1e-9);
  const host = createHost(pool());
  host.state.bootedAt = host.memory.now();
  let pauses = 0;
  await host.pass(2, () => {
    pauses += 1;
    if (pauses >= 1000) {
      void host.memory.ports.clock.sleep(60_000, new AbortController().signal);
    }
  });
  random.mockRestore();
  expect(pauses).toBeLessThan(1000);
});
