import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import { readConductorRecord } from '@gardener-inplace/state-machine';
import { afterEach, describe, expect, it } from '@jest/globals';
import { interruptAt, type ShootCluster, startShootCluster } from '../conductor/shoot-cluster.js';

let shoot: ShootCluster;
afterEach(() => shoot.stop());

async function open(name: string): Promise<void> {
  shoot = await startShootCluster([]);
  shoot.cluster.load(readFileSync(join(import.meta.dirname, `1330c7a/${name}.golden.yaml`), 'utf8'));
}

const at = (time: string) => ({ now: () => new Date(`2026-11-30T${time}:00Z`) });
const lease = () => shoot.cluster.store.list(resources.leases)[0];

// No call repeats the flags: canary, soak and limit come from the Lease.
describe('a rollout that the conductor of 1330c7a left half way', () => {
  it.each(['canary-away', 'soaking', 'failed'])('%s: the record opens whole', async (name) => {
    await open(name);
    const stored: unknown = JSON.parse(lease()?.metadata.annotations?.['inplace.gardener.cloud/conductor-record'] ?? '');
    expect(readConductorRecord(lease())).toMatchObject({ ok: true, value: stored });
  });

  const expectTheEnd = async (selections: readonly string[]): Promise<void> => {
    expect([(await shoot.run('roll gpu --yes', at('13:20'))).code, shoot.selections]).toEqual([0, selections]);
    const record = { startedAt: '2026-11-30T12:00:00.000Z', maxUnavailable: 2, slots: [], finishedCount: 4, endedAt: expect.any(String) };
    expect(readConductorRecord(lease())).toMatchObject({ value: record });
  };

  it.each(['canary-away', 'soaking'])('%s: the canary soaks for its hour, then the others follow', async (name) => {
    await open(name);
    if (name === 'canary-away') shoot.finish('a');
    await shoot.run('roll gpu --yes', { ...interruptAt('pool gpu:'), ...at('12:10') });
    await shoot.run('roll gpu --yes', { ...interruptAt('pool gpu:'), ...at('13:09') });
    expect(shoot.selections).toEqual([]);
    await expectTheEnd(['b', 'c', 'd']);
  });

  it('failed: the running and the failed update keep their slots until they end', async () => {
    await open('failed');
    await shoot.run('roll gpu --yes', { ...interruptAt('pool gpu:'), ...at('13:16') });
    expect(shoot.selections).toEqual([]);
    for (const name of ['b', 'c']) shoot.finish(name);
    await expectTheEnd(['d']);
  });
});
