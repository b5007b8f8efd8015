import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import { readConductorRecord, runningPolicy } from '@gardener-inplace/rollout/internal';
import { afterEach, describe, expect, it } from '@jest/globals';
import { interruptAt, type ShootCluster, startShootCluster } from '../conductor/shoot-cluster.js';
import { webPod } from './pods.js';

let shoot: ShootCluster;
afterEach(() => shoot.stop());

const releases = ['0.1.0'];
// The records in record-in-parts have `morePolicy` or `moreProgress`.
const folders = [...releases, 'record-in-parts'];
const recordKey = 'inplace.gardener.cloud/conductor-record';

/** The policy and the progress may each be stored in two parts, and are read as one. */
interface StoredRecord {
  readonly policy: object;
  readonly morePolicy?: object;
  readonly progress: string;
  readonly moreProgress?: object;
}

async function open(
  folder: string,
  name: string,
  change?: (policy: object) => object,
): Promise<void> {
  shoot = await startShootCluster([]);
  shoot.cluster.load(
    readFileSync(join(import.meta.dirname, `${folder}/${name}.golden.yaml`), 'utf8'),
  );
  if (change === undefined) return;
  const { metadata } = lease()!;
  const record = storedRecord();
  const annotations = { [recordKey]: JSON.stringify({ ...record, policy: change(record.policy) }) };
  shoot.cluster.store.put(resources.leases, {
    ...lease()!,
    metadata: { ...metadata, annotations },
  });
}

const at = (time: string) => ({ now: () => new Date(`2026-11-30T${time}:00Z`) });
const lease = () => shoot.cluster.store.list(resources.leases)[0];
const storedRecord = () =>
  JSON.parse(lease()?.metadata.annotations?.[recordKey] ?? '') as StoredRecord;

function expectWholeRecord(): void {
  const { policy, morePolicy, progress, moreProgress, ...rest } = storedRecord();
  const read = readConductorRecord(lease());
  expect(read).toMatchObject({
    ok: true,
    value: { ...rest, policy: { ...policy, ...morePolicy } },
  });
  expect(read.ok && JSON.parse(read.value?.progress ?? '')).toEqual({
    ...JSON.parse(progress),
    ...moreProgress,
  });
}

// No call repeats the flags: canary, soak and limit come from the Lease. The records in
// progress-without-tracks have no `tracked`, `stall` or `drainsFirst`.
describe.each([...folders, 'progress-without-tracks'])(
  '%s: a rollout that a conductor left half way',
  (folder) => {
    it.each(['canary-away', 'soaking', 'failed'])('%s: the record opens whole', async (name) => {
      await open(folder, name);
      expectWholeRecord();
    });

    const expectTheEnd = async (selections: readonly string[]): Promise<void> => {
      expect([(await shoot.run('roll gpu --yes', at('13:20'))).code, shoot.selections]).toEqual([
        0,
        selections,
      ]);
      const startedAt = expect.stringMatching(/^2026-11-30T12:00:00(\.000)?Z$/);
      const record = {
        startedAt,
        maxUnavailable: 2,
        slots: [],
        finishedCount: 4,
        endedAt: expect.any(String),
      };
      expect(readConductorRecord(lease())).toMatchObject({ value: record });
    };

    it.each(['canary-away', 'soaking'])(
      '%s: the canary soaks for its hour, then the others follow',
      async (name) => {
        await open(folder, name);
        if (name === 'canary-away') shoot.finish('a');
        await shoot.run('roll gpu --yes', { ...interruptAt('pool gpu:'), ...at('12:10') });
        await shoot.run('roll gpu --yes', { ...interruptAt('pool gpu:'), ...at('13:09') });
        expect(shoot.selections).toEqual([]);
        await expectTheEnd(['b', 'c', 'd']);
      },
    );

    it('failed: the running and the failed update keep their slots until they end', async () => {
      await open(folder, 'failed');
      await shoot.run('roll gpu --yes', { ...interruptAt('pool gpu:'), ...at('13:16') });
      expect(shoot.selections).toEqual([]);
      for (const name of ['b', 'c']) shoot.finish(name);
      await expectTheEnd(['d']);
    });
  },
);

describe.each(folders)('%s: a rollout that a conductor left with a canceled drain', (folder) => {
  it('uncordons the held node, keeps its pod, and updates it only after its release', async () => {
    await open(folder, 'canceled-drain');
    expectWholeRecord();
    expect(shoot.node('a').spec?.unschedulable).toBe(true);

    expect([(await shoot.run('roll gpu --yes', at('12:05'))).code, shoot.selections]).toEqual([
      3,
      ['b'],
    ]);
    expect(shoot.node('a').spec?.unschedulable).toBeUndefined();
    expect(shoot.cluster.store.list(resources.pods)).toHaveLength(1);

    await shoot.run('release a');
    expect([(await shoot.run('roll gpu --yes', at('12:10'))).code, shoot.selections]).toEqual([
      0,
      ['b', 'a'],
    ]);
  });
});

describe.each(folders)(
  '%s: a rollout that a conductor left stopped by one of two pods on its canary',
  (folder) => {
    /** Runs `roll` until it says what it waits for, and returns that line. */
    async function rollOnce(time: string): Promise<string | undefined> {
      const interrupt = new AbortController();
      let waiting: string | undefined;
      const write = (line: string): void => {
        if (!/(waiting|stopped):/.test(line)) return;
        waiting = line;
        interrupt.abort();
      };
      await shoot.run('roll gpu --yes', {
        signal: interrupt.signal,
        stdout: { write },
        ...at(time),
      });
      return waiting;
    }

    it('opens the record whole, with the failed pod', async () => {
      await open(folder, 'failed-pods');
      expectWholeRecord();
      expect(readConductorRecord(lease())).toMatchObject({
        value: { progress: expect.stringContaining('"failedPods":["') },
      });
    });

    it('stays stopped although the other pod is ready, and finishes once a new pod runs on the canary', async () => {
      await open(folder, 'failed-pods');
      for (const time of ['12:20', '12:40', '14:00']) {
        expect(await rollOnce(time)).toMatch(/stopped: .*default\/web has failed/);
      }
      expect(shoot.selections).toEqual([]);

      shoot.cluster.store.put(resources.pods, webPod('web-new', 'a', '14:05'));
      await rollOnce('14:10');
      await rollOnce('14:30');
      expect([(await shoot.run('roll gpu --yes', at('16:00'))).code, shoot.selections]).toEqual([
        0,
        ['b'],
      ]);
    });
  },
);

describe.each(folders)(
  '%s: a rollout that a conductor left with a policy from a file',
  (folder) => {
    const policy = {
      canary: 1,
      soak: '1h',
      failureBudget: 0,
      updateTimeoutMilliseconds: 1_200_000,
      recoveryTimeout: '45m',
      mayChange: ['nvidia.com/gpu'],
      drainDespiteImpossibleBudgets: ['db/primary'],
    };

    it('opens the record whole, with every key of the policy', async () => {
      await open(folder, 'policy-file');
      expectWholeRecord();
      expect(runningPolicy(lease())).toEqual(policy);
    });

    it('finishes after the soak, and stores the record in one piece', async () => {
      await open(folder, 'policy-file');
      shoot.finish('a');
      await shoot.run('roll gpu --yes', { ...interruptAt('lasts until'), ...at('12:10') });
      expect(storedRecord().policy).toEqual(policy);
      expect(storedRecord()).not.toHaveProperty('morePolicy');
      expect(storedRecord()).not.toHaveProperty('moreProgress');
      expect(shoot.selections).toEqual([]);

      const { code } = await shoot.run('roll gpu --yes', at('13:20'));
      expect([code, shoot.selections]).toEqual([0, ['b']]);
    });
  },
);

it('record-in-parts has the split form that the tests above join', async () => {
  await open('record-in-parts', 'policy-file');
  expect(storedRecord()).toMatchObject({
    morePolicy: { recoveryTimeout: '45m' },
    moreProgress: { tracked: [{ name: 'a' }] },
  });
});

describe('a stored policy with the time zone BST, which Intl takes for Dhaka', () => {
  // At 13:20 this window is open in Dhaka, and closed in London.
  const window = { start: '18:00', end: '22:00' };
  const openWithZone = () =>
    open('progress-without-tracks', 'soaking', (policy) => ({
      ...policy,
      window,
      timeZone: 'BST',
    }));

  it('the record opens whole, and status and simulate say why nothing starts', async () => {
    await openWithZone();
    expect(readConductorRecord(lease())).toMatchObject({
      value: { policy: { window, timeZone: 'BST', soak: '1h' } },
    });
    for (const command of ['status gpu', 'simulate gpu', 'simulate gpu -o html']) {
      const { code, stdout, stderr } = await shoot.run(command, at('13:20'));
      expect([code, stdout + stderr]).toEqual([
        0,
        expect.stringMatching(/BST is ambiguous.*Europe\/London/s),
      ]);
    }
    expect((await shoot.run('status gpu -o html', at('13:20'))).code).toBe(0);
  });

  it('roll asks for a zone, and then goes on with the rest of the policy', async () => {
    await openWithZone();
    expect(await shoot.run('roll gpu --yes', at('13:20'))).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/Europe\/London[^]*--time-zone/),
    });
    const waits = interruptAt(
      'the next node can start at 2026-11-30T18:00:00+01:00 (Europe/Berlin)',
    );
    const { code } = await shoot.run('roll gpu --yes --time-zone Europe/Berlin', {
      ...waits,
      ...at('13:20'),
    });
    expect([code, shoot.selections]).toEqual([130, []]);
    expect(readConductorRecord(lease())).toMatchObject({
      value: { policy: { window, timeZone: 'Europe/Berlin', soak: '1h' } },
    });
  });
});
