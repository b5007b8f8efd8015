import { marks, resources } from '@gardener-inplace/api';
import { type KubeClient, KubeError, systemClock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import type { Fault } from '@gardener-inplace/test-cluster';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { runConductor } from '../src/index.js';
import { createOutage } from '../src/loop/outage.js';
import { lease, type ManualPool, startManualPool } from './manual-pool.js';

let pool: ManualPool;
beforeEach(async () => {
  pool = await startManualPool(['a', 'b']);
});
afterEach(() => pool.stop());

const minutes = (count: number): number => count * 60_000;
const error = (code: number): Fault['effect'] => ({
  type: 'error',
  code,
  message: `answer ${code}`,
});
const hasEnded = (): boolean => pool.end !== undefined;

async function startRolling(): Promise<void> {
  await pool.start();
  await pool.until(() => pool.selections.length > 0);
  await pool.wait(15_000);
}

describe('an outage', () => {
  it.each([401, 403, 429, 500, 503])(
    'of nine minutes with code %i is waited out, and reported',
    async (code) => {
      await startRolling();
      const clear = pool.cluster.faults.add({
        effect: error(code),
        match: { verb: ['get', 'list', 'patch'] },
      });
      await pool.wait(minutes(9));
      expect([pool.readiness(), pool.warnings.at(-1)]).toEqual([
        expect.stringContaining('a request failed'),
        `answer ${code}; retrying`,
      ]);
      clear();
      await pool.until(hasEnded);
      expect([pool.end, pool.selections, pool.readiness()]).toEqual([
        'done',
        ['a', 'b'],
        undefined,
      ]);
    },
  );

  it.each<[string, Fault['match']]>([
    ['reads', { verb: 'get' }],
    ['writes of the Lease', { verb: 'patch', resource: 'leases' }],
  ])('of %s that lasts ends the conductor with the answer of the server', async (_, match) => {
    await startRolling();
    pool.cluster.faults.add({ effect: error(403), ...(match && { match }) });
    await pool.wait(minutes(13));
    expect([pool.end, pool.selections]).toEqual([
      expect.objectContaining({ code: 403, message: 'answer 403' }),
      ['a'],
    ]);
  });

  it('does not make the maintenance window unknown', async () => {
    const data = { maintenanceBegin: '070000+0000', maintenanceEnd: '110000+0000' };
    pool.cluster.store.put(resources.configMaps, {
      metadata: { namespace: 'kube-system', name: 'shoot-info' },
      data,
    });
    await pool.start({
      policy: { window: 'shoot' },
      isFinal: ({ state }) => state === 'done' || state === 'stopped',
    });
    pool.cluster.faults.add({ match: { resource: 'configmaps' }, effect: error(403), times: 3 });
    await pool.until(hasEnded);
    expect(pool.end).toBe('done');
  });

  it('is not one if the request is invalid', async () => {
    pool.cluster.faults.add({ match: { verb: 'create' }, effect: error(422), times: 1 });
    await pool.start();
    await pool.until(hasEnded);
    expect([pool.end, pool.selections]).toEqual([expect.objectContaining({ code: 422 }), []]);
  });

  it('is not one if the client has been closed', async () => {
    await startRolling();
    await pool.client.close();
    await pool.wait(minutes(1));
    expect([pool.end, pool.warnings]).toEqual([
      expect.objectContaining({ reason: 'ClientClosed' }),
      [],
    ]);
  });

  it('may keep a write waiting for longer than a pass may take, as a login in a browser does', async () => {
    const create: KubeClient['create'] = (...request) =>
      sleep(pool.clock, minutes(6)).then(() => pool.target.create(...request));
    await pool.start({ target: { ...pool.target, create } });
    await pool.until(hasEnded);
    expect([pool.end, pool.selections]).toEqual(['done', ['a', 'b']]);
  });

  it('does not end a first list that keeps getting on', async () => {
    let requests = 0;
    const list: KubeClient['list'] = async (resource, options) => {
      if (resource.plural !== 'pods' || options?.fieldSelector !== undefined) {
        return pool.client.list(resource, options);
      }
      requests += 1;
      if (requests % 2 === 0) {
        throw new KubeError({ code: 429, reason: 'TooManyRequests', message: 'slow down' });
      }
      const page = await pool.client.list<never>(resource);
      return requests < 16 ? { ...page, continue: String(requests) } : page;
    };
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + requests * 50_000 };
    const options = { target: { ...pool.client, list }, pool: 'gpu', clock, isFinal: () => true };
    expect(await runConductor(options, new AbortController().signal)).toMatchObject({
      state: 'rolling',
    });
  });

  it('begins anew after two quiet minutes, as in a slow first list', () => {
    const times = [0, 1, 2, 5, 6].map(minutes);
    const outage = createOutage({ monotonic: () => times.shift()! });
    expect(Array.from({ length: 5 }, () => outage.noteFailure())).toEqual(
      [0, 1, 2, 0, 1].map(minutes),
    );
  });
});

describe('a node that cannot be written to', () => {
  const restless = (name: string): (() => void) =>
    pool.cluster.onRequest((request) => {
      if (request.verb === 'patch' && request.name === name) pool.touch(name);
    });
  const denied = (name: string): (() => void) => {
    const report = (): void => {
      pool.clock.startTimer(minutes(5), () => [pool.touch(name), report()]);
    };
    report();
    return pool.cluster.faults.add({ match: { verb: 'patch', name }, effect: error(422) });
  };

  it.each([
    ['changes before every write', restless, 'changes faster than it can be written to'],
    ['is protected by an admission policy', denied, 'answer 422'],
  ])('because it %s is named and skipped until that ends', async (_, spoil, cause) => {
    const repair = spoil('a');
    await pool.start();
    await pool.until(
      () => pool.selections.length > 0 && pool.applied.at(-1)?.plan.state === 'waiting',
    );
    expect([pool.end, pool.selections]).toEqual([undefined, ['b']]);
    expect(pool.applied.at(-1)?.plan.blocker?.detail).toMatch(
      new RegExp(`^cannot write to a \\(.*${cause}`),
    );
    repair();
    await pool.until(hasEnded);
    expect([pool.end, pool.selections]).toEqual(['done', ['b', 'a']]);
  });

  it.each([
    ['for a minute has no Event', 1, []],
    [
      'for most of an hour has one Event',
      50,
      [
        expect.objectContaining({
          reason: 'NodeUnwritable',
          note: expect.stringContaining('answer 422'),
        }),
      ],
    ],
  ])('%s', async (_, duration, warnings) => {
    const repair = denied('a');
    await pool.start();
    await pool.wait(minutes(duration));
    repair();
    await pool.until(hasEnded);
    expect(pool.events.filter(({ type }) => type === 'Warning')).toEqual(warnings);
  });

  it('keeps the alert on failing requests firing, whose range is 15 minutes', async () => {
    const attempts: number[] = [];
    pool.cluster.onRequest(({ verb, name }) => {
      if (verb === 'patch' && name === 'a') attempts.push(pool.clock.now());
    });
    denied('a');
    await pool.start();
    await pool.wait(minutes(55));
    const pauses = attempts.map((at, index) => (attempts[index + 1] ?? pool.clock.now()) - at);
    expect(Math.floor(Math.max(...pauses) / minutes(1))).toBe(10);
  });

  it('frees its slot soon after its next status report', async () => {
    pool.cluster.faults.add({ match: { verb: 'patch', name: 'a' }, effect: error(422) });
    await pool.start();
    await pool.until(() => pool.warnings.length > 0);
    // Until the write of the record no longer causes a plan.
    await pool.wait(1000);
    pool.touch('a');
    await pool.wait(13_000);
    expect(pool.selections).toEqual(['b']);
  });

  it('keeps its stray selection, which takes a slot and keeps the rollout from ending', async () => {
    pool.onSelected = (name) => name !== 'c' && pool.put(name, {}, 'UpdateSuccessful');
    pool.put('c', { [marks.selected]: 'true' });
    pool.selections.length = 0;
    restless('c');
    await pool.start({ policy: { maxUnavailable: 2 } });
    await pool.wait(minutes(2));
    expect([pool.end, pool.selections, pool.applied.at(-1)?.plan.blocker?.detail]).toEqual([
      undefined,
      ['a', 'b'],
      expect.stringContaining('cannot write to c'),
    ]);
  });
});

describe('a Lease', () => {
  it('that changes before every write is named', async () => {
    await startRolling();
    const clear = pool.cluster.faults.add({
      match: { verb: 'patch', resource: 'leases' },
      effect: { type: 'conflict' },
    });
    await pool.wait(minutes(3));
    expect([pool.readiness(), pool.warnings.at(-1)]).toEqual([
      expect.any(String),
      expect.stringContaining('gpu changes faster than'),
    ]);
    clear();
    await pool.until(hasEnded);
    expect(pool.end).toBe('done');
  });

  it.each([
    ['for some seconds', 0, 9],
    ['once more after a restart', 12, 1],
  ])('is created although that is refused %s', async (_, reads, creations) => {
    pool.cluster.faults.add({ match: { verb: 'create' }, effect: error(403), times: creations });
    if (reads > 0) {
      pool.cluster.faults.add({ match: { verb: 'get' }, effect: error(403), times: reads });
    }
    await pool.start();
    await pool.until(hasEnded);
    expect(pool.end).toBe('done');
  });

  it("that can never be created ends the conductor with the server's reason", async () => {
    pool.cluster.faults.add({ match: { verb: 'create' }, effect: error(403) });
    await pool.start();
    await pool.wait(minutes(1));
    expect(pool.end).toMatchObject({
      code: 'LEASE_MISSING',
      message: expect.stringContaining('answer 403'),
    });
  });
});

describe('a deleted Lease', () => {
  it('is created again', async () => {
    await startRolling();
    pool.cluster.store.remove(resources.leases, lease);
    await pool.until(hasEnded);
    expect([pool.end, pool.selections]).toEqual(['done', ['a', 'b']]);
  });

  it('that may not be created is named and waited for', async () => {
    await startRolling();
    pool.cluster.faults.add({ match: { verb: 'create' }, effect: error(403) });
    pool.cluster.store.remove(resources.leases, lease);
    await pool.wait(minutes(5));
    expect([pool.selections, pool.readiness(), pool.warnings.at(-1)]).toEqual([
      ['a'],
      'the Lease kube-system/inplace-conductor-gpu is gone and may not be created',
      expect.stringContaining('kubectl create -f -'),
    ]);
    pool.cluster.store.put(resources.leases, { metadata: lease });
    await pool.until(hasEnded);
    expect([pool.end, pool.selections]).toEqual(['done', ['a', 'b']]);
  });
});
