import { marks } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { candidate, type ShootCluster, startShootCluster } from './shoot-cluster.js';

let shoot: ShootCluster;
beforeEach(async () => {
  shoot = await startShootCluster(['a']);
});
afterEach(() => shoot.stop());

const annotation = (): string | undefined =>
  shoot.node('a').metadata?.annotations?.['inplace.gardener.cloud/hold'];

it.each([
  ['hold a', '{}'],
  ['hold a --until 1.5d', '{"until":"2026-12-02T00:00:00Z"}'],
  ['hold node/a --until 2d1h --reason exam', '{"until":"2026-12-02T13:00:00Z","reason":"exam"}'],
  ['hold a --until 2026-12-01T18:00:00+01:00', '{"until":"2026-12-01T17:00:00Z"}'],
  ['hold a --until 2026-12-01T18:00:00+0100', '{"until":"2026-12-01T17:00:00Z"}'],
  ['hold a --until 2026-12-01t18:00:00z', '{"until":"2026-12-01T18:00:00Z"}'],
])('%s writes %s, and release removes it', async (line, expected) => {
  expect([(await shoot.run(line)).code, annotation()]).toEqual([0, expected]);
  expect(await shoot.run(`${line} --exit-code`)).toMatchObject({
    code: 3,
    stdout: 'node/a unchanged\n',
  });
  expect([(await shoot.run('release a')).stdout, annotation()]).toEqual([
    'node/a released\n',
    undefined,
  ]);
});

it.each([
  ['hold a --dry-run=client', '(dry run)'],
  ['hold a --dry-run=server', '(server dry run)'],
  ['hold a typo', 'NODE_UNKNOWN'],
  ['hold a --until 2026-12-01T18:00:00', 'UTC offset'],
  ['hold a --until 99999999999d', 'neither a duration'],
  ['hold a --until 9999-12-31T23:59:59-05:00', 'leave out --until'],
  ['hold a node/', 'a node name is empty'],
  ['hold a --until 2026-11-30T11:00:00Z', 'not in the future'],
])('%s changes nothing', async (line, text) => {
  const { stdout, stderr } = await shoot.run(line);
  expect([stdout + stderr, annotation()]).toEqual([expect.stringContaining(text), undefined]);
});

it('takes the time that date --rfc-3339=seconds prints', async () => {
  await shoot.run(['hold', 'a', '--until', '2026-12-01 18:00:00+01:00']);
  expect(annotation()).toBe('{"until":"2026-12-01T17:00:00Z"}');
});

it('warns that a hold does not stop a selected node', async () => {
  shoot.put('a', { ...candidate, [marks.selected]: 'true' });
  expect((await shoot.run('hold a')).stderr).toContain('does not stop an update that has begun');
});
