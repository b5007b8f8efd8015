import type { Blocker, PoolStatus } from '@gardener-inplace/rollout';
import { expect, it } from '@jest/globals';
import { findFailure, shortCause } from '../../src/output/failure.js';

type Traits = Pick<Blocker, 'cause' | 'action' | 'about'>;

const blocker = (traits: Traits): Blocker => ({
  code: 'CANARY_UNHEALTHY',
  detail: traits.cause,
  help: '',
  ...traits,
});

const aboutWorkload = (state: 'crashing' | 'failing' | 'failedEarlier'): Traits => ({
  cause: 'in any words',
  action: { type: 'accept', node: 'a', workload: 'lab/web' },
  about: { workload: { kind: 'Deployment', state, isBeingRetried: false } },
});

it.each<Traits & { expected: string }>([
  { ...aboutWorkload('crashing'), expected: 'Deployment lab/web crashes on updated node a' },
  { ...aboutWorkload('failing'), expected: 'Deployment lab/web fails on updated node a' },
  {
    ...aboutWorkload('failedEarlier'),
    expected: 'Deployment lab/web has failed on updated node a',
  },
  {
    cause: 'b is drained before the other nodes: on a, pod lab/web-b is not ready',
    about: { summary: 'on a, pod lab/web-b is not ready' },
    expected: 'on a, pod lab/web-b is not ready',
  },
  { cause: 'exit status 1; dpkg failed', expected: 'exit status 1' },
  { cause: 'disk full, while unpacking', expected: 'disk full, while unpacking' },
])('shortens a cause to "$expected"', ({ expected, ...traits }) => {
  expect(shortCause(blocker(traits))).toBe(expected);
});

it.each<Traits & { rule: string; expected: string }>([
  {
    rule: 'the blocker that is about it',
    cause: 'in any words',
    about: { nodes: ['a'] },
    expected: 'in any words',
  },
  {
    rule: 'no blocker that only has its name as a word',
    cause: 'b waits for a free slot',
    about: { nodes: ['b'] },
    expected: 'a has been unhealthy since its update',
  },
])('explains an unhealthy node with $rule', ({ rule: _, expected, ...traits }) => {
  const status = { blocker: blocker(traits), nodes: [{ name: 'a', isIll: true }] };
  expect(findFailure(status as unknown as PoolStatus, () => undefined)?.cause).toBe(expected);
});
