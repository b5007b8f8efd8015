import { describe, expect, it } from '@jest/globals';
import type { Node } from '@gardener-inplace/api';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import {
  findActiveSetAside,
  readSetAside,
  setAsideAnnotation,
  setAsideBlocker,
  type StoredSetAside,
} from '../../../src/core/record/set-aside.js';
import { candidate, node, since } from '../../support/builders.js';
import { stop } from '../proof/proof-builders.js';

const holder = (text: string) => ({ annotations: { [setAsideAnnotation]: text } });

interface Row {
  readonly rule: string;
  readonly name?: string;
  readonly entry: Omit<StoredSetAside, 'at'>;
  readonly nodes?: readonly Node[];
  readonly progress?: Partial<RolloutProgress>;
  readonly isOfPool?: boolean;
  readonly applies: boolean;
}

describe('a decision', () => {
  const gone = { as: 'gone', uid: 'earlier' } as const;
  const accepted = { as: 'accepted', uid: 'a', updatedAt: since } as const;
  const updated = node('a', { reason: 'UpdateSuccessful' });
  const missed = {
    tracked: [{ name: 'a', uid: 'earlier', startedAt: since, state: 'lost' }],
  } as const;
  const workload = { name: stop.name, progress: { failedWorkloads: [stop] } };

  it.each<Row>([
    {
      rule: 'to repair outlasts the Node',
      entry: { as: 'repair', uid: 'earlier' },
      nodes: [updated],
      applies: true,
    },
    { rule: 'that a node is gone applies without a Node', entry: gone, applies: true },
    {
      rule: 'that a node is gone applies to the same Node',
      entry: { as: 'gone', uid: 'a' },
      nodes: [updated],
      applies: true,
    },
    {
      rule: 'that a node is gone ends with a new Node in the pool',
      entry: gone,
      nodes: [updated],
      progress: missed,
      applies: false,
    },
    {
      rule: 'that a node is gone outlasts a new Node elsewhere',
      entry: gone,
      nodes: [updated],
      progress: missed,
      isOfPool: false,
      applies: true,
    },
    {
      rule: 'to accept a node applies to its update',
      entry: accepted,
      nodes: [updated],
      applies: true,
    },
    { rule: 'to accept a node ends with the Node', entry: accepted, applies: false },
    {
      rule: 'to accept a node ends with a new Node',
      entry: { ...accepted, uid: 'earlier' },
      nodes: [updated],
      applies: false,
    },
    {
      rule: 'to accept a node ends with a later update',
      entry: { as: 'accepted', uid: 'a' },
      nodes: [updated],
      applies: false,
    },
    {
      rule: 'to accept a node ends when it becomes a candidate',
      entry: { as: 'accepted', uid: 'a' },
      nodes: [node('a', { labels: candidate })],
      applies: false,
    },
    {
      rule: 'to accept a workload applies to its failure',
      ...workload,
      entry: { as: 'accepted', updatedAt: stop.seenAt },
      applies: true,
    },
    {
      rule: 'to accept a workload does not cover a later failure',
      ...workload,
      entry: { as: 'accepted', updatedAt: since },
      applies: false,
    },
    {
      rule: 'to repair does not apply to a workload',
      ...workload,
      entry: { as: 'repair', updatedAt: stop.seenAt },
      applies: false,
    },
  ])('$rule', ({ name = 'a', entry, nodes = [], progress, isOfPool = true, applies }) => {
    const text = JSON.stringify({ [name]: { ...entry, at: since } });
    expect(findActiveSetAside([holder(text)], nodes, progress, () => isOfPool).has(name)).toBe(
      applies,
    );
  });
});

it.each([
  { rule: 'a valid entry is read', text: '{"a":{"as":"gone","at":"x"}}', kinds: { a: 'gone' } },
  {
    rule: 'an unknown kind is taken for a repair',
    text: '{"a":{"as":"lost","at":"x"}}',
    kinds: { a: 'repair' },
  },
  {
    rule: 'an entry without a time is taken for a repair',
    text: '{"a":{"as":"gone"}}',
    kinds: { a: 'repair' },
  },
  {
    rule: 'an entry with a wrong type is taken for a repair',
    text: '{"a":{"as":"gone","at":"x","uid":1}}',
    kinds: { a: 'repair' },
  },
  {
    rule: 'a node in invalid JSON stays set aside',
    text: '{"a":{"as":"go',
    kinds: { a: 'repair' },
  },
  { rule: 'JSON that is not an object has no entries', text: '[1]', kinds: {} },
])('$rule', ({ text, kinds }) => {
  const entries = readSetAside(holder(text)).map(([name, { as }]) => [name, as]);
  expect(Object.fromEntries(entries)).toEqual(kinds);
});

it.each([
  {
    rule: 'a node that is set aside has a blocker',
    name: 'a',
    cause: 'set aside, waiting for repair (new disk)',
  },
  { rule: 'any other node has none', name: 'b', cause: undefined },
])('$rule', ({ name, cause }) => {
  const setAside = new Map([['a', { as: 'repair', reason: 'new disk' } as const]]);
  expect(setAsideBlocker(setAside, name)?.cause).toBe(cause);
});
