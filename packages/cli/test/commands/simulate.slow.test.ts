import { marks, resources } from '@gardener-inplace/api';
import { parseControllerConfig } from '@gardener-inplace/controller/internal';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { lines, runCommand } from '../run-command.js';

let landscape: Landscape;

beforeAll(async () => {
  landscape = await startLandscape([
    poolFixture('auto', 'Auto', 3),
    poolFixture('hand', 'Manual', 1),
    poolFixture('empty', 'Auto', 0),
  ]);
  const data = { maintenanceBegin: '220000+0100', maintenanceEnd: '230000+0100' };
  const shootInfo = { metadata: { namespace: 'kube-system', name: 'shoot-info' }, data };
  landscape.cluster.store.put(resources.configMaps, shootInfo);
});

afterAll(() => landscape.stop());

const withPolicy = (stdin: string, ...words: readonly string[]) =>
  landscape.inplaceWith({ stdin }, 'simulate', 'auto', '--policy', '-', ...words);

describe('simulate', () => {
  it('shows the waves, the end, and the nodes that wait for a user', async () => {
    const { stdout, stderr } = await landscape.inplace('simulate', '--minutes-per-node', '15');
    expect(stdout).toContain(
      lines(
        'POOL   WAVE   AFTER   COUNT   NODES',
        'auto   1      0m      1       auto-1',
        'auto   2      15m     1       auto-2',
        'auto   3      30m     1       auto-3',
        '',
        'Pool auto: the last node is back at 2026-11-30T12:45:00Z, in 45m.',
      ),
    );
    expect(stdout).not.toContain('hand-1');
    expect(stderr).toContain('note: pool hand: not updated: hand-1; ');
  });

  it('gives a script the start of each wave in minutes', async () => {
    expect(
      (await landscape.inplace('simulate', 'auto', '--minutes-per-node', '100')).stdout,
    ).toMatch(/auto +3 +200m /);
  });

  it.each([
    ['hand', 'maxUnavailable: 0', 'maxUnavailable is 0; raise maxUnavailable'],
    ['auto', 'maxUnavailable: 0', 'which automatic pools treat as 1'],
    ['hand', 'excludedDays: [2026-01-01/2036-01-01]', 'exclude fewer days'],
    ['auto', 'window: shoot\nexcludedDays: [2026-01-01/2036-01-01]', 'exclude fewer days'],
    [
      'auto',
      'window: {start: "01:00", end: "01:05"}\nexcludedDays: [2026-12-24]',
      'widen the window',
    ],
  ])('for pool %s with %j says: %s', async (pool, stdin, advice) => {
    expect(
      (await landscape.inplaceWith({ stdin }, 'simulate', pool, '--policy', '-')).stderr,
    ).toContain(advice);
  });

  it('says on the page why no node starts', async () => {
    expect(
      (await landscape.inplace('simulate', 'hand', '--max-unavailable', '0', '-o', 'html')).stdout,
    ).toContain('hand-1: maxUnavailable is 0');
  });

  it('forecasts a named manual pool as roll would update it', async () => {
    expect((await landscape.inplace('simulate', 'hand')).stdout).toContain(
      'in 10m.\n  Assumes 10m per node, and that kubectl inplace roll',
    );
  });

  it('asks for the nodes if the files have neither nodes nor machines', async () => {
    const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'notebook' } });
    expect((await runCommand(['simulate', '-f', '-'], { stdin })).stderr).toContain(
      'the files contain no Node',
    );
  });

  it('works from nodes alone, and names the pods that will be hurt', async () => {
    const labels = { [marks.pool]: 'gpu', [marks.candidate]: 'true' };
    const status = { conditions: [{ type: 'Ready', status: 'True' }] };
    const items = [
      ...['a', 'b'].map((name) => ({
        apiVersion: 'v1',
        kind: 'Node',
        metadata: { name, labels },
        status,
      })),
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: {
          name: 'notebook',
          namespace: 'dev',
          annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' },
        },
        spec: { nodeName: 'b' },
      },
    ];
    const { stdout } = await runCommand(['simulate', '-f', '-', '--soak', '1h'], {
      stdin: JSON.stringify({ kind: 'List', items }),
    });
    expect(stdout).toMatch(/in 1h20m[^]*Canary: a[^]*dev\/notebook on b/);
  });

  it('takes a duration for the minutes', async () => {
    expect((await landscape.inplace('simulate', '--minutes-per-node', '1h30m')).stdout).toContain(
      'Assumes 1h30m per node',
    );
  });

  it.each(['0', '-1', 'ten', ''])('refuses %j minutes', async (minutes) => {
    expect((await landscape.inplace('simulate', `--minutes-per-node=${minutes}`)).stderr).toContain(
      'is not a number of minutes (USAGE)',
    );
  });

  it('says so if there is nothing to update', async () => {
    expect(await landscape.inplace('simulate', 'empty')).toMatchObject({
      code: 0,
      stdout: 'No node would be updated.\n',
    });
  });
});

describe('--policy', () => {
  it.each([
    ['namespace: demo\npolicy: {maxUnavailable: 2}', [], '2026-11-30T12:20'],
    ['policy: {maxUnavailable: 3}', [], '2026-11-30T12:10'],
    ['logLevel: warn\npolicy: {maxUnavailable: 3}', [], '2026-11-30T12:10'],
    ['logLevel: warn', [], '2026-11-30T12:30'],
    ['window: shoot', [], '2026-11-30T21:30'],
    ['window:\n  start: 22:00\n  end: 04:00\nexcludedDays: [2026-11-30]', [], '2026-12-01T00:30'],
    ['soak: 1h', ['--soak', '2h'], '2026-11-30T14:30'],
    ['soak: 1h', ['--canary', '0'], '2026-11-30T12:30'],
    [
      '{}',
      ['--window', 'Sat,Sun 08:00-18:00', '--time-zone', 'Asia/Tokyo'],
      '2026-12-05T08:30:00+09:00 (Asia/Tokyo)',
    ],
    ['{}', ['--window', 'sat, Sunday 8:00 – 18:00'], '2026-12-05T08:30'],
    ['window: Fri-Sun 8:00 - 18:00', [], '2026-12-04T08:30'],
    [
      'logLevel: warn\npolicy: {window: {days: Sat, start: 8:00, end: 24:00}}',
      [],
      '2026-12-05T08:30',
    ],
    ['{}', ['--soak', '2d', '--pause-between-waves', '0'], '2026-12-02T12:30'],
  ])('%j with %j ends at %s', async (file, flags, end) => {
    expect((await withPolicy(file, ...flags)).stdout).toContain(`back at ${end}`);
  });

  it.each([
    [
      'soak: 5\norder: random',
      [],
      /soak must be a duration.*order must be one of.*\n {2}where: stdin:1, stdin:2/,
    ],
    ['# later', [], /the policy file is empty.*write \{\} for the defaults/s],
    ['soak:1h', [], /a space after the colon/],
    ['logLevel: loud', [], /logLevel .*CONFIG_INVALID/],
    ['policy: [1]', [], /the policy must be an object/],
    ['{}', ['--canary', 'two'], /canary must be a whole number.*\n {2}where: --canary/],
    ['{}', ['--window', 'at night'], /is not a window/],
    ['{}', ['--window', 'Mon-Fry 22:00-04:00'], /"Fry", which is not a day.*\n {2}where: --window/],
    ['{}', ['--time-zone', 'BST'], /Europe\/London.*\n {2}where: --time-zone/],
    ['logLevel: warn\npolicy: {timeZone: CEST}', [], /name a region and a city/],
  ])('%j with %j is refused', async (file, flags, error) => {
    expect((await withPolicy(file, ...flags)).stderr).toMatch(error);
  });

  it.each(['soak: 1h', 'policy: {soak: 1h}', 'namespace: other\npolicy: {soak: 1h}'])(
    '%j also configures the controller',
    async (stdin) => {
      const { stdout } = await runCommand(
        'manifests controller --image inplace:1 -n demo --policy - -o json'.split(' '),
        { stdin },
      );
      const { items } = JSON.parse(stdout) as { items: { data?: Record<string, string> }[] };
      const text = items.flatMap(({ data }) => data?.['config.yaml'] ?? []).join();
      expect(await parseControllerConfig(text, 'config.yaml')).toMatchObject({
        namespace: 'demo',
        policy: { soak: '1h' },
      });
    },
  );

  it.each(['policy: {sock: 1h}', 'policy: {waitForPods: maybe}', 'logLevel: loud'])(
    'refuses %s, as the controller does',
    async (line) => {
      const file = `namespace: demo\n${line}`;
      await expect(parseControllerConfig(file, 'file')).rejects.toMatchObject({
        name: 'ConfigError',
      });
      expect(await withPolicy(file)).toMatchObject({
        stdout: '',
        stderr: expect.stringContaining('CONFIG_'),
      });
    },
  );
});
