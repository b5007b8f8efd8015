import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { noProgress, type RolloutProgress } from '../../src/core/record/progress.js';
import { readPoolNode } from '../../src/node/pool-node.js';
import { findScope, listFirstNodes } from '../../src/reading/scope.js';
import {
  candidate,
  controlPlane,
  node,
  type NodeTraits,
  selected,
  since,
} from '../support/builders.js';

interface Row {
  readonly title: string;
  /** The nodes of the pool `gpu`. */
  readonly members: Readonly<Record<string, NodeTraits>>;
  readonly outsiders?: Readonly<Record<string, NodeTraits>>;
  readonly progress?: Partial<RolloutProgress>;
  readonly about?: 'reasons' | 'reports';
  readonly subject?: string;
  readonly now?: string;
  readonly expected: readonly string[];
}

const waiting = { labels: candidate };
const updating = { labels: selected };
const updated = { reason: 'UpdateSuccessful' };
const givenBack = { ...waiting, annotations: { [marks.drainRefused]: `${since} refused` } };
const twoDaysLater = '2026-12-03T12:00:00Z';

const readNodes = (traitsByName: Row['members']) =>
  Object.entries(traitsByName).map(([name, traits]) => readPoolNode(node(name, traits)));

function firstNodesFor(row: Row): readonly string[] {
  const { about = 'reasons', subject = 'gpu', now = since } = row;
  const members = readNodes(row.members);
  const pool = {
    name: 'gpu',
    isDriven: true,
    members,
    pending: members.filter(({ phase }) => phase !== 'Idle'),
    progress: row.progress === undefined ? [] : [{ ...noProgress, ...row.progress }],
  };
  const allNodes = [...members, ...readNodes(row.outsiders ?? {})];

  const scope = findScope([pool], allNodes, { about, subject, now });
  return [...new Set(listFirstNodes(scope))].sort();
}

describe('the nodes whose pods are read in any case', () => {
  it.each<Row>([
    {
      title: 'are all members for reports',
      members: { a: {}, b: {} },
      about: 'reports',
      expected: ['a', 'b'],
    },
    {
      title: 'are only the subject if that is a node',
      members: { a: {}, b: waiting },
      subject: 'a',
      expected: ['a'],
    },
    {
      title: 'are none for an unknown subject',
      members: { a: waiting },
      subject: 'other',
      expected: [],
    },
    {
      title: 'are those of the pool if a node has the same name',
      members: { gpu: {}, b: waiting },
      expected: ['b'],
    },
    {
      title: 'leave out an old update outside a rollout',
      members: { a: updated },
      now: twoDaysLater,
      expected: [],
    },
    {
      title: 'include an old update during a rollout',
      members: { a: updated, b: waiting, c: {} },
      now: twoDaysLater,
      expected: ['a', 'b'],
    },
    {
      title: 'include the running updates of other pools during a rollout',
      members: { a: waiting },
      outsiders: { x: updating, y: waiting },
      expected: ['a', 'x'],
    },
    {
      title: 'leave out other pools outside a rollout',
      members: { a: {} },
      outsiders: { x: updating },
      expected: [],
    },
    {
      title: 'include a node that has joined once drains have moved pods',
      members: { a: {} },
      progress: { wasReady: { web: 2 } },
      expected: ['a'],
    },
    {
      title: 'include the nodes that the record follows',
      members: { a: {}, b: {} },
      progress: { canaries: ['b'] },
      expected: ['b'],
    },
    {
      title: 'include the whole control plane if the pool has a part of it',
      members: { a: { labels: { ...candidate, ...controlPlane } } },
      outsiders: { x: { labels: controlPlane }, y: {} },
      expected: ['a', 'x'],
    },
    {
      title: 'leave out the control plane for a pool of workers',
      members: { a: waiting },
      outsiders: { x: { labels: controlPlane } },
      expected: ['a'],
    },
    {
      title: 'include the whole pool if a node was given back',
      members: { a: givenBack, b: {} },
      expected: ['a', 'b'],
    },
  ])('$title', (row) => {
    expect(firstNodesFor(row)).toEqual(row.expected);
  });
});
