import { expect, it } from '@jest/globals';
import { compare } from '../pull-request/branches.js';
import { onImage, shoot, withFiles } from '../shoots.js';
import { offering, version } from './objects.js';

const running = ['10.0.0', '10.1.0', '10.2.0', '10.3.0', '10.4.0'];
const before = offering(...running.map((name) => version(name)), version('11.0.0'));
const withRelease = offering(...before.spec.machineImages[0]!.versions, version('11.1.0'));
const expiring = offering(
  ...running.map((name) => version(name, { expires: '2027-02-01T00:00:00Z' })),
  version('11.0.0'),
);

function shootNumber(index: number, isAutomatic: boolean) {
  const maintenance = {
    timeWindow: { begin: '220000+0000', end: '230000+0000' },
    autoUpdate: { kubernetesVersion: false, machineImageVersion: isAutomatic },
  };
  const updateStrategy = index % 10 === 0 ? 'ManualInPlaceUpdate' : 'AutoInPlaceUpdate';
  const pool = { ...onImage(running[index % running.length]!), maximum: 3, updateStrategy };
  const metadata = { name: `s${index}`, namespace: `p${index % 30}` };
  return { ...shoot({ maintenance }, pool), metadata };
}

const release = (changed: object, isAutomatic: boolean, ...words: string[]) => {
  const shoots = Array.from({ length: 60 }, (_, index) => shootNumber(index, isAutomatic));
  return withFiles('impact', '--old', [before], '--new', [changed], '--shoots', shoots, ...words);
};

it('opens with the drains of a release, and still exits with 0', async () => {
  const { code, stdout } = await release(withRelease, true);
  const lines = stdout.split('\n');
  expect(code).toBe(0);
  expect(lines.slice(3, 7)).toEqual([
    'DRAINED ON (UTC)   SHOOTS   POOLS   NODES',
    expect.stringMatching(/^\d{4}-\d\d-\d\d +60 +60 +120 to 180$/),
    '',
    'Nodes in manual pools wait until their owners select them: 12 to 18.',
  ]);
  expect(lines).toContain('No pool is worse off.');
  expect(stdout).toContain('60 pools automatic: os 10.0.0, 10.1.0, 10.2.0 and 2 more -> 11.1.0');
});

it('has no calendar if no Shoot takes the release', async () => {
  expect((await release(withRelease, false)).stdout).not.toMatch(/drain/i);
});

it('has one entry for an expiry, and fits a screen', async () => {
  const lines = (await release(expiring, false)).stdout.split('\n');
  expect(lines.filter((line) => line.includes('forced:'))).toEqual([
    expect.stringMatching(/^ {2}60 pools forced: .* -> 11\.0\.0 \(drains\), from 2027-02-01/),
  ]);
  expect(lines.length).toBeLessThan(35);
});

it('lists the days and the pools of each project with -o wide', async () => {
  const { stdout } = await release(expiring, false, '-o', 'wide');
  expect(stdout).toMatch(/^p7 +2027-02-01 +2 +2 +4 to 6$/m);
  expect(stdout).toMatch(/^Worse in p7:\n.*\n {4}s7\/a, s37\/a$/m);
});

it('has the calendar in its JSON', async () => {
  expect(JSON.parse((await release(expiring, false, '-o', 'json')).stdout).calendar).toEqual([
    { day: '2027-02-01', shoots: 60, pools: 60, nodes: { minimum: 120, maximum: 180 } },
  ]);
});

it('has one remedy for all pools that get stuck at the same version', async () => {
  const far = offering(
    ...running.map((name) => version(name)),
    version('11.0.0', { from: '10.5.0' }),
  );
  const { stdout } = await release(far, false);
  expect(stdout.match(/To do: .*/g)).toEqual([
    'To do: lower minVersionForUpdate of os 11.0.0 to 10.4.0',
  ]);
});

it.each([
  ['automatic', withRelease, true],
  ['forced', expiring, false],
])('counts %s drains in the headline of a comment', async (_, metal, isAutomatic) => {
  const shop = shootNumber(1, isAutomatic);
  const { stdout } = await compare({ metal: before, shop }, { metal, shop }, '-o', 'markdown');
  expect(stdout).toMatch(/^### This change is allowed; maintenance then drains nodes in 1 Shoot\n/);
  expect(stdout).toContain('Nodes are drained in 1 of 1 Shoots');
});
