import { type InPlacePool, resources } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import { type AnyPool, eventsOf, programs, startAnyPool } from './any-program.js';

let pool: AnyPool;
afterEach(() => pool.stop());

const failLeases = (code = 500) =>
  pool.cluster.faults.add({
    match: { resource: 'leases', verb: 'list' },
    effect: { type: 'error', code },
  });
const stops = (): readonly string[] =>
  pool.events.flatMap(({ reason, note }) => (reason === 'RolloutStopped' ? note : []));
const isComplete = (): boolean => eventsOf(pool).includes('RolloutCompleted');
const needsManualAction = async (): Promise<boolean> =>
  (await pool.gauges()).includes('needs a person');
const stored = () =>
  (pool.cluster.store.list(resources.inPlacePools) as unknown as readonly InPlacePool[])[0]?.status
    ?.conditions ?? [];
const conditions = () =>
  Object.fromEntries(stored().map(({ type, status, reason }) => [type, `${status} ${reason}`]));

async function start(program: (typeof programs)[number], code?: number) {
  pool = await startAnyPool(program);
  const mend = failLeases(code);
  await pool.wait(0.5);
  await pool.start();
  return mend;
}

describe.each(programs)('while the Leases cannot be listed, %s', (program) => {
  it('starts no node, and raises an alert after ten minutes', async () => {
    await start(program);
    await pool.wait(9);
    expect([stops(), await needsManualAction()]).toEqual([[], false]);
    await pool.wait(3);
    expect(stops()).toEqual([
      expect.stringMatching(/^READ_FAILED: .*cannot list the Leases in kube-node-lease \(500\)/),
    ]);
    expect([await needsManualAction(), pool.updated]).toEqual([true, []]);
    // A program for a single pool ends with an error, as in any other outage.
    const endsWithError = program === 'runConductor' || program === 'runNodeRollout';
    const named = pool.warnings.filter((text) => text.includes('cannot list the Leases'));
    expect([pool.error !== undefined, named.length]).toEqual([
      endsWithError,
      Number(endsWithError),
    ]);
  });

  it('finishes without manual action if that ends in time', async () => {
    const mend = await start(program, 503);
    await pool.wait(3);
    mend();
    await pool.until(isComplete);
    expect([stops(), await needsManualAction(), pool.updated.length]).toEqual([[], false, 3]);
  });
});

describe('an InPlacePool whose Leases cannot be listed', () => {
  it('names the cause, stays blocked through a restart, and finishes once they can', async () => {
    pool = await startAnyPool('runInPlacePools');
    await pool.start();
    await pool.until(() => pool.updated.length === 1);
    const mend = failLeases();
    await pool.wait(2);
    expect(conditions()).toMatchObject({
      Complete: 'False ReadFailed',
      Reconciling: 'True ReadFailed',
      Blocked: 'False NotBlocked',
    });
    expect(stored()[0]?.message).toContain('cannot list the Leases in kube-node-lease (500)');
    await pool.wait(9);
    await pool.start();
    await pool.wait(2);
    expect(conditions()).toMatchObject({
      Blocked: 'True ReadFailed',
      Stalled: 'True ReadFailed',
      Reconciling: 'False ReadFailed',
    });
    mend();
    await pool.until(isComplete);
    expect([conditions()['Blocked'], await needsManualAction(), pool.updated.length]).toEqual([
      'False NotBlocked',
      false,
      3,
    ]);
  });

  it('no longer needs manual action once it is deleted', async () => {
    await start('runInPlacePools');
    await pool.wait(11);
    expect(await needsManualAction()).toBe(true);
    pool.cluster.store.remove(resources.inPlacePools, { name: 'pool' });
    await pool.wait(1);
    expect(await needsManualAction()).toBe(false);
  });
});

describe('an InPlacePool whose nodes cannot be read after a restart', () => {
  it('raises an alert although it has never been planned, and finishes once they can', async () => {
    pool = await startAnyPool('runInPlacePools');
    await pool.start();
    await pool.until(() => pool.updated.length === 1);
    const mend = pool.cluster.faults.add({
      match: { resource: 'nodes', verb: 'get', userAgent: 'program' },
      effect: { type: 'error', code: 500 },
    });
    await pool.wait(0.5);
    await pool.start();
    await pool.wait(12);
    expect([await needsManualAction(), conditions()['Blocked']]).toEqual([true, 'True ReadFailed']);
    mend();
    await pool.until(isComplete);
    expect([await needsManualAction(), pool.updated.length]).toEqual([false, 3]);
  });
});
