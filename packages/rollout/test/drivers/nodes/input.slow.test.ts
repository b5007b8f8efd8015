import { describe, expect, it } from '@jest/globals';
import {
  type Gate,
  holdPatch,
  type NodesSnapshot,
  planNodes,
  type PoolPolicy,
} from '../../../src/index.js';
import { budget, pod } from '../../support/builders.js';
import { nodeNamed, Pool, start } from './pool.js';

const now = new Date(start);
const snapshot: NodesSnapshot = {
  nodes: [nodeNamed('a')],
  pods: [],
  budgets: [],
  target: 'v2',
  record: undefined,
};

describe('own gates', () => {
  const against =
    (name: string, code: string, until?: string): Gate =>
    (node, facts) =>
      node.metadata?.name === name && !(facts.now >= (until ?? '9'))
        ? { code, cause: 'it is busy', until }
        : undefined;

  it('keep a node from starting until they open, and let the others go first', () => {
    const pool = new Pool(
      'ab',
      {},
      { gates: [against('a', 'BACKUP', '2026-12-01T13:00:00.000Z')] },
    );
    expect(pool.finish()).toEqual(['b']);
    expect(pool.plan().blocker).toMatchObject({
      code: 'BACKUP',
      cause: 'it is busy',
      until: '2026-12-01T13:00:00.000Z',
    });
    expect([pool.settle(60).finish(), pool.state()]).toEqual([['a'], 'complete']);
  });

  it.each([
    ['in their order', {}, 'FIRST'],
    ['after a hold', holdPatch({ reason: 'exam' }), 'HELD'],
    ['before our other gates', { spec: { unschedulable: true } }, 'FIRST'],
  ])('are asked %s', (_, patch, code) => {
    const pool = new Pool(
      'a',
      {},
      { gates: [against('z', 'OTHER'), against('a', 'FIRST'), against('a', 'SECOND')] },
    );
    expect(pool.patch('a', patch).settle().blockerOf('a')?.code).toBe(code);
  });

  it('see the pods of the node', () => {
    const gates: Gate[] = [
      (_, { pods }) =>
        pods.length > 0 ? { code: 'PODS', cause: pods[0]!.metadata!.name! } : undefined,
    ];
    const pool = new Pool('ab', {}, { gates }, [pod('a')]).settle();
    expect([pool.away(), pool.blockerOf('a')?.cause]).toEqual(['b', 'web-a']);
  });

  it('withdraw a slot that is not used yet, but stop no update that has begun', () => {
    const early = new Pool('a');
    const late = new Pool('a').settle();
    early.step();
    early.step(0);
    for (const pool of [early, late]) pool.options = { gates: [against('a', 'BACKUP')] };
    expect([early.finish(), late.finish()]).toEqual([[], ['a']]);
  });

  it.each<[string, () => unknown]>([
    ['a promise', async () => undefined],
    ['true', () => true],
    ['false', () => false],
    ['null', () => null],
    ['a string', () => 'busy'],
    ['a blocker without a cause', () => ({ code: 'BUSY' })],
    ['an end that is not a time', () => ({ code: 'BUSY', cause: 'busy', until: 'soon' })],
  ])('throw a TypeError if they return %s', (_, gate) => {
    expect(() => planNodes(snapshot, {}, now, { gates: [gate as Gate] })).toThrow(TypeError);
  });
});

describe('the arguments of planNodes', () => {
  const { record: _, ...withoutRecord } = snapshot;

  it.each<[string, readonly unknown[]]>([
    ['"nodes"', [undefined, {}, now]],
    ['"record"', [withoutRecord, {}, now]],
    ['"record"', [{ ...snapshot, record: {} }, {}, now]],
    ['"nodes"', [{ ...snapshot, nodes: ['a'] }, {}, now]],
    ['"nodes"', [{ ...snapshot, nodes: [{ kind: 'NodeList', items: [] }] }, {}, now]],
    ['"pods"', [{ ...snapshot, pods: undefined }, {}, now]],
    ['"budgets"', [{ ...snapshot, budgets: { items: [] } }, {}, now]],
    ['"otherNodes"', [{ ...snapshot, otherNodes: { items: [] } }, {}, now]],
    ['"target"', [{ ...snapshot, target: '' }, {}, now]],
    ['"target"', [{ ...snapshot, target: 2 }, {}, now]],
    ['"target"', [{ ...snapshot, target: 'v 2' }, {}, now]],
    ['"target"', [{ ...snapshot, target: 'v'.repeat(201) }, {}, now]],
    ['"target"', [{ ...snapshot, target: 'größer' }, {}, now]],
    ['"setAside"', [{ ...snapshot, setAside: { a: 'gone' } }, {}, now]],
    ['"setAside"', [{ ...snapshot, setAside: ['a'] }, {}, now]],
    ['"setAside"', [{ ...snapshot, setAsside: {} }, {}, now]],
    ['"setAside"', [{ ...snapshot, setAside: new Map([['a', { as: 'repair' }]]) }, {}, now]],
    ['"replicas"', [{ ...snapshot, replicas: { uid: '' } }, {}, now]],
    ['"evictions"', [{ ...snapshot, evictions: { answers: () => ({}) } }, {}, now]],
    ['"evictions"', [{ ...snapshot, evictions: new Map() }, {}, now]],
    [
      '"shootInfo"',
      [{ ...snapshot, shootInfo: { data: { maintenanceBegin: '220000+0000' } } }, {}, now],
    ],
    [
      '"nodes"',
      [
        { ...snapshot, nodes: [nodeNamed('a'), { type: 'ADDED', object: nodeNamed('b') }] },
        {},
        now,
      ],
    ],
    ['"otherNodes"', [{ ...snapshot, otherNodes: ['b'] }, {}, now]],
    ['"pods"', [{ ...snapshot, pods: [[pod('a')]] }, {}, now]],
    ['"budgets"', [{ ...snapshot, budgets: [{ items: [budget(1, 0)] }] }, {}, now]],
    ['"gates"', [{ ...snapshot, gates: [] }, {}, now]],
    ['"isUpdated"', [{ ...snapshot, isUpdated: () => true }, {}, now]],
    ['maxUnavailable', [snapshot, { maxUnavailable: -1 }, now]],
    ['canary', [snapshot, { canry: 1 }, now]],
    ['now', [snapshot, {}, 'today']],
    ['gates', [snapshot, {}, now, { gate: [] }]],
    ['gates', [snapshot, {}, now, [() => undefined]]],
    ['"gates"', [snapshot, {}, now, { gates: () => undefined }]],
    ['"isUpdated"', [snapshot, {}, now, { isUpdated: true }]],
    ['"isUpdated"', [snapshot, {}, now, { isUpdated: async () => true }]],
    ['"isUpdated"', [snapshot, {}, now, { isUpdated: () => 'v2' }]],
  ])('a mistake in %s is a TypeError that names it (%#)', (name, given) => {
    const call = () => planNodes(...(given as Parameters<typeof planNodes>));
    expect(call).toThrow(TypeError);
    expect(call).toThrow(name);
  });

  /** A canary that soaks, a node that is being drained, and a candidate. */
  const busy = (): Pool => {
    const pool = new Pool('abc', { canary: 2, soak: '1h' }, {}, [
      pod('b', { metadata: { uid: 'b' } }),
      pod('c'),
    ]);
    return Object.assign(pool, { isProtected: true, facts: { budgets: [budget(2, 1)] } })
      .settle()
      .update('a');
  };
  const revived = <T>(value: T, revive: (part: unknown) => unknown): T =>
    JSON.parse(JSON.stringify(value), (_, each) => revive(each)) as T;

  it.each<[string, (part: unknown) => unknown]>([
    ['frozen', (part) => Object.freeze(part)],
    ['in the reverse order', (part) => (Array.isArray(part) ? part.toReversed() : part)],
  ])('give the same plan if they are %s', (_, revive) => {
    const pool = busy();
    expect(pool.plan().decisions).not.toEqual([]);
    expect(
      planNodes(revived(pool.snapshot(), revive), revived(pool.policy, revive), pool.now()),
    ).toEqual(pool.plan());
  });

  it('give the same plan if their times are Dates, as in client-node', () => {
    const pool = busy();
    const isTimeField = (key: string): boolean => /(Time|Timestamp)$/.test(key);
    const dated = JSON.parse(JSON.stringify(pool.snapshot()), (key, each) =>
      isTimeField(key) ? new Date(each) : each,
    );
    expect(planNodes(dated, pool.policy, new Date(pool.now()))).toEqual(pool.plan());
  });

  it.each<PoolPolicy>([
    { replaceUnhealthy: true },
    { healthTimeout: '1m' },
    { waitMinReadySeconds: true },
    { manualMaximumParallel: 1 },
  ])('the policy %j gives a warning', (policy) => {
    const detail = expect.stringContaining(Object.keys(policy)[0]!);
    expect(planNodes(snapshot, policy, now).warnings).toMatchObject([
      { code: 'KEY_IGNORED', detail },
    ]);
  });
});

describe('the record', () => {
  const changed = (change: object) => (record: string) =>
    JSON.stringify({ ...JSON.parse(record), ...change });

  it.each<[string, (record: string) => string]>([
    ['empty', () => ''],
    ['cut off', (record) => record.slice(0, -9)],
    ['null', () => 'null'],
    ['of a newer version', changed({ version: 2 })],
    ['that of a MachineDeployment', changed({ version: undefined })],
    ['damaged in a slot', changed({ selected: { a: { uid: 1 } } })],
    ['damaged in its list of slots', changed({ selected: [] })],
    ['damaged in its progress', changed({ progress: { canaries: 'a' } })],
  ])('stops the rollout and is kept if it is %s', (_, damage) => {
    const pool = new Pool('ab', { canary: 1 }).settle().event('a', 'update-succeeded');
    const record = damage(pool.record!);
    pool.record = record;
    expect(pool.plan()).toMatchObject({
      record,
      decisions: [],
      isComplete: false,
      blocker: { code: 'RECORD_UNREADABLE' },
    });
  });

  it('does not change while nothing happens', () => {
    const pool = new Pool('ab', { canary: 1, soak: '1h' }).settle().update('a');
    const { record } = pool;
    expect(pool.settle(30).record).toBe(record);
  });

  it.each([
    ['usual names', 40, 20, 0],
    ['usual names and canaries', 40, 20, 100],
    ['the longest names', 253, 200, 0],
    ['the longest names and canaries', 253, 200, 100],
  ])('stays below 200 kB with 300 nodes and %s', (_, nameLength, targetLength, canary) => {
    const nodes = Array.from({ length: 300 }, (_, index) =>
      nodeNamed(String(index).padStart(nameLength, 'n')),
    );
    const withUids = nodes.map((node, index) => ({
      ...node,
      metadata: { ...node.metadata, uid: String(index).padStart(36, '0') },
    }));
    const pool = Object.assign(
      new Pool(withUids, {
        maxUnavailable: '100%',
        waitForPods: canary > 0,
        ...(canary > 0 && { canary }),
      }),
      {
        target: 'v'.repeat(targetLength),
      },
    ).settle();
    expect(pool.inPhase('Ready').length).toBeGreaterThanOrEqual(100);
    expect(pool.inPhase('Ready').length).toBeLessThanOrEqual(200);
    expect(pool.record!.length).toBeLessThan(200_000);
  });
});
