// A pool beside the marks and notes of another rollout. The controller's shared-nodes test runs
// two.
import { marks } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { planNodes } from '../../../src/index.js';
import { Cluster } from './in-place-pools.js';
import { gpus, Pool } from './pool.js';

const ownerKey = 'inplace.gardener.cloud/candidate-of';

function named(nodes: string, id = 'ops/firmware'): Pool {
  const pool = new Pool(nodes);
  pool.facts = { id };
  return pool;
}

const annotated = (annotations: object) => ({ metadata: { annotations } });

const candidateOf = (owner: string, annotations: object = {}, labels: object = {}) => ({
  metadata: {
    labels: { [marks.candidate]: 'true', ...labels },
    annotations: { [ownerKey]: owner, ...annotations },
  },
});

const attemptAt = (target: string): string =>
  JSON.stringify({
    target,
    bootID: 'boot',
    started: '2026-12-01T10:00:00Z',
    ended: '2026-12-01T10:05:00Z',
  });

describe('the notes of reached targets', () => {
  it.each<[string, last: string | undefined, owned: string | undefined, string, boolean]>([
    ['a note without an owner', 'v2', undefined, 'v2', true],
    ['its own note', 'v2', 'ops/firmware=v2', 'v2', true],
    ["another rollout's note", 'v2', 'ops/other=v2', 'v2', false],
    ["its own note before another's", 'v7', 'ops/firmware=v2 ops/other=v7', 'v7', true],
    ['its own note before an InPlacePool', 'v2', 'ops/firmware=v2', 'pool:os:1f:1', true],
    ['its own note before its attempt at another target', 'v2', 'ops/firmware=v2', 'v3', false],
    ['its own note before one without an owner', 'v3', 'ops/firmware=v2', 'v3', false],
    ['a note without an owner after its own', 'v2', 'ops/firmware=v1', 'v2', true],
    ['its own note, if a user has removed the last', undefined, 'ops/firmware=v2', 'v2', false],
    ['a damaged list', 'v2', '{', 'v2', true],
  ])('%s', (_, last, owned, attempted, isUpdated) => {
    const notes = { [marks.reachedTarget]: last, [marks.reachedTargets]: owned };
    const pool = named('a').patch(
      'a',
      annotated({ ...notes, [marks.attempt]: attemptAt(attempted) }),
    );
    expect(pool.plan().isComplete).toBe(isUpdated);
  });

  it('keep the latest 50 rollouts, and serve a caller without an id', () => {
    const earlier = Array.from({ length: 50 }, (_, index) => `ops/job-${index}=a=${index}`);
    const pool = named('a').patch(
      'a',
      annotated({ [marks.reachedTarget]: 'a=49', [marks.reachedTargets]: earlier.join(' ') }),
    );
    pool.finish();
    const notes = annotationsOf(pool.node('a'))[marks.reachedTargets];
    expect(notes?.split(' ')).toEqual([...earlier.slice(1), 'ops/firmware=v2']);

    pool.facts = {};
    expect(pool.plan().isComplete).toBe(true);
  });
});

describe("another rollout's candidate", () => {
  const held = { 'inplace.gardener.cloud/hold': 'true' };

  it.each<[string, object, readonly string[]]>([
    ['keeps every node from starting', candidateOf('ops/other'), []],
    ['of an InPlacePool does too', candidateOf('pool:os'), []],
    ['that is held lets the others go', candidateOf('ops/other', held), ['b', 'c']],
  ])('%s, and keeps its marks', (_, patch, waves) => {
    const pool = named('abc').patch('a', patch);
    const before = pool.node('a');
    expect(pool.finish()).toEqual(waves);
    expect(pool.plan().blocker?.cause).toMatch(/the \w+ (ops\/other|os)\b/);
    expect(pool.node('a')).toBe(before);
  });

  it('keeps its marks although the node is up to date in an InPlacePool', () => {
    const cluster = new Cluster('ab').report('ab', 'up-to-date');
    const before = cluster.patch('a', candidateOf('ops/other')).node('a');
    expect(cluster.settle().conditions()).toBe('Complete=True/UpToDate Blocked=False');
    expect(cluster.node('a')).toBe(before);
  });

  it('holds nothing up once the pool has set the node aside', () => {
    const pool = named('ab').patch('a', candidateOf('ops/other'));
    pool.facts = { ...pool.facts, setAside: { a: { as: 'repair' } } };
    expect([pool.finish(), pool.plan().isComplete]).toEqual([['b'], true]);
  });

  it("does not hold up a user's selection, for which that rollout waits", () => {
    const selected = candidateOf('ops/firmware', {}, { [marks.selected]: 'true' });
    const pool = named('ab').patch('a', candidateOf('ops/other')).patch('b', selected);
    pool.options = { updateStrategy: 'ManualInPlaceUpdate' };
    expect(pool.finish()).toEqual(['b']);
  });
});

describe('a canary that another rollout selects too', () => {
  const protection = (pool: Pool | Cluster) =>
    annotationsOf(pool.node('a'))[marks.autoscalerScaleDownDisabled];

  it('still stops its own rollout after that one has updated it', () => {
    const pool = named('ab');
    pool.policy = { canary: 1, soak: '10m' };
    pool.settle().update('a', gpus(0)).settle(15);

    const claim = { [marks.target]: 'v7', [marks.selectedSince]: pool.now() };
    pool.patch('a', candidateOf('ops/other', claim)).settle(1);
    const cleared = { [ownerKey]: null, [marks.target]: null, [marks.selectedSince]: null };
    pool.patch('a', { metadata: { labels: { [marks.candidate]: null }, annotations: cleared } });
    expect([pool.settle(15).settle(15).finish(), pool.plan().poolStatus.state]).toEqual([
      [],
      'stopped',
    ]);
  });

  it('stays protected from the autoscaler during its soak, and no longer', () => {
    const pool = named('a', 'ops/other');
    pool.finish();
    const { record } = pool;
    Object.assign(pool, { facts: { id: 'ops/firmware' }, record: undefined });
    pool.policy = { canary: 1, soak: '10m' };
    pool.add({ ...pool.node('a'), metadata: { name: 'b', labels: { pool: 'metal' } } });
    pool.settle().update('a');

    const ofOther = { nodes: [pool.node('a')], pods: [], budgets: [], target: 'v2', record };
    const { decisions } = planNodes({ ...ofOther, id: 'ops/other' }, {}, pool.now());
    const cluster = new Cluster('a').patch('a', annotated(annotationsOf(pool.node('a'))));
    cluster.report('a', 'up-to-date').settle();
    expect([decisions, protection(pool), protection(cluster)]).toEqual([[], 'true', 'true']);
    expect(protection(pool.settle(11))).toBeUndefined();
  });
});

it('leaves no marks on a node that it has set aside, and marks it again later', () => {
  const pool = named('ab').settle();
  const { facts } = pool;
  pool.facts = { ...facts, setAside: { b: { as: 'repair' } } };
  expect([pool.finish(), pool.plan().isComplete]).toEqual([['a'], true]);
  expect(annotationsOf(pool.node('b'))[ownerKey]).toBeUndefined();

  pool.facts = facts;
  expect(pool.finish()).toEqual(['b']);
});

it.each([
  ['pool:os', 'waiting'],
  ['ops/other', 'stopped'],
])('two hours behind an idle candidate of %s, a pool is %s', (owner, state) => {
  const pool = named('ab').patch('a', candidateOf(owner)).settle();
  for (let minutes = 0; minutes < 120; minutes += 5) pool.settle(5);
  expect(pool.plan().poolStatus.state).toBe(state);
});

it.each(['Ready', 'Succeeded'])(
  'updates a node itself that it takes over in the phase %s',
  (phase) => {
    const pool = named('a', 'ops/gone').settle();
    if (phase === 'Succeeded') pool.event('a', 'attempt-started').event('a', 'update-succeeded');
    Object.assign(pool, { facts: { id: 'ops/firmware' }, record: undefined });
    pool.settle().patch('a', annotated({ [ownerKey]: null }));
    expect([pool.finish(), pool.plan().isComplete]).toEqual([['a'], true]);
  },
);

describe('a rollout knows its own marks', () => {
  it('if it began without an id', () => {
    const pool = new Pool('abc').settle();
    pool.facts = { id: 'ops/firmware' };
    expect(pool.finish()).toEqual(['a', 'b', 'c']);
  });

  it('if its record is lost', () => {
    const pool = named('abc').settle();
    pool.record = undefined;
    expect(pool.finish()).toEqual(['a', 'b', 'c']);
  });
});

it("does not take an InPlacePool's failed prepare for its own staging", () => {
  const staging = JSON.stringify({ state: 'failed', checksum: 'pool:os:1f', detail: 'prepare' });
  const pool = named('a').patch('a', annotated({ [marks.staging]: staging }));
  expect(pool.finish()).toEqual(['a']);
});
