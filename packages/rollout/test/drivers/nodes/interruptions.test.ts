import { marks } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { Pool } from './pool.js';

/** The record has a slot for `a`, and the caller died before it claimed the node. */
function recorded(): Pool {
  const pool = new Pool('ab');
  pool.step();
  pool.step(0);
  return pool;
}

it('withdraws an unused slot from a node that has been set aside since', () => {
  const pool = Object.assign(recorded(), { facts: { setAside: { a: { as: 'repair' } } } });
  expect(pool.settle().away()).toBe('b');
});

it('updates a node again whose success is older than its claim', () => {
  const pool = recorded().patch('a', {
    metadata: { labels: { [marks.updateResult]: 'successful' } },
  });
  expect([pool.finish(), pool.state()]).toEqual([['a', 'b'], 'complete']);
});

it('gives back a node that leaves the pool before the record shows its new claim', () => {
  const pool = new Pool('ab');
  while (pool.away() === '') pool.step();
  pool.target = 'v3';
  pool.step();
  expect(pool.node('a').metadata?.annotations?.[marks.target]).toBe('v3');
  pool.patch('a', { metadata: { labels: { pool: 'other' } } });
  expect(pool.settle().away()).toBe('b');
});

it("takes the success of an agent whose clock is behind the caller's", () => {
  const pool = new Pool('a').settle().event('a', 'attempt-started').event('a', 'update-succeeded');
  const attempt = pool
    .node('a')
    .metadata?.annotations?.[marks.attempt]?.replaceAll('T12:00', 'T11:59');
  expect(attempt).toContain('T11:59');
  pool.patch('a', { metadata: { annotations: { [marks.attempt]: attempt } } });
  expect(pool.settle().state()).toBe('complete');
});

it('does not wait for the silent agent of a node that left the pool, once that node is set aside', () => {
  const pool = new Pool('ab').settle().event('a', 'attempt-started');
  pool.patch('a', { metadata: { labels: { pool: 'other' } } }).finish();
  expect([pool.settle(600).state(), pool.away()]).toEqual(['AGENT', 'a']);
  pool.facts = { setAside: { a: { as: 'repair' } } };
  pool.finish();
  expect([pool.settle().state(), pool.away()]).toEqual(['complete', 'a']);
});
