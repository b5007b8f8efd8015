import { resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';
import { interruptAt, type ShootCluster, startShootCluster } from './shoot-cluster.js';

let shoot: ShootCluster;
const now = () => new Date('2026-11-30T12:30:00Z');

// The canary has been soaking since 12:00, and two nodes are left.
beforeEach(async () => {
  shoot = await startShootCluster(['a', 'b', 'c']);
  await shoot.run(
    'roll gpu --yes --soak 1h --max-unavailable 2 --time-zone Asia/Tokyo',
    interruptAt('lasts until'),
  );
});
afterEach(() => shoot.stop());

it.each([
  ['simulate', '22:10'],
  ['simulate --max-unavailable 1', '22:20'],
  ['simulate --canary 0', '21:40'],
  ['simulate --policy -', '12:50'],
])('in the middle of a soak, %s ends at %s', async (line, end) => {
  expect((await shoot.run(line, { now, stdin: '{}' })).stdout).toContain(
    `back at 2026-11-30T${end}`,
  );
});

it('reads the Lease from files too', async () => {
  expect(
    (await runCommand(['simulate', '-f', '-'], { now, stdin: shoot.cluster.save() })).stdout,
  ).toContain('back at 2026-11-30T22:10');
});

it.each([
  ['simulate', '22:00:00'],
  ['status', '21:30:00'],
])("%s draws the soak in the time zone of the conductor's policy", async (command, end) => {
  expect((await shoot.run(`${command} -o html`, { now })).stdout).toContain(
    `Soak: Nov 30, 21:00:00 to Nov 30, ${end}`,
  );
});

it('warns about a damaged Lease, and forecasts that no node starts', async () => {
  const annotations = { 'inplace.gardener.cloud/conductor-record': '{' };
  shoot.cluster.store.put(resources.leases, {
    metadata: { namespace: 'kube-system', name: 'inplace-conductor-gpu', annotations },
  });
  const { stdout, stderr } = await shoot.run('simulate', { now });
  expect(stderr + stdout).toMatch(/the Lease of roll cannot be read.*No node would be updated/s);
});
