import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { orderOf } from '@gardener-inplace/node-state/agent';
import type { PoolAction, PoolFacts } from '../../src/pools/facts.js';
import type { PoolJournal, PoolRun } from '../../src/pools/journal.js';
import { continueReboot, mustAskToReboot } from '../../src/pools/run-reboot.js';
import { failRun, requireDrainedNode } from '../../src/pools/run-steps.js';
import { readyNode } from '../fixture.js';

const drainedNode = readyNode();

const run: PoolRun = {
  work: {
    revision: 'pool:workers:1',
    environment: {},
    upToDate: ['true'],
    reboot: 'Always',
    interval: 60_000,
    timeout: 60_000,
  },
  order: orderOf(drainedNode, { now: '2026-01-01T00:01:00Z', bootID: 'boot-1' }),
  step: 'reboot',
  starts: { prepare: 0, apply: 0 },
  bootID: 'boot-1',
  since: 0,
};

const facts: PoolFacts = {
  journal: { run },
  node: drainedNode,
  answers: new Map(),
  timeouts: { poll: 1000, reboot: 600_000 },
  bootID: 'boot-1',
  monotonicNow: 60_000,
  now: 0,
};

function nodeWithRebootAnnotation(value: string | undefined): Node {
  if (value === undefined) return drainedNode;
  const annotations = { ...drainedNode.metadata?.annotations, [marks.reboot]: value };
  return { ...drainedNode, metadata: { ...drainedNode.metadata, annotations } };
}

const savedJournalOf = (action: PoolAction): PoolJournal | undefined =>
  action.do === 'save' ? action.journal : undefined;

describe('mustAskToReboot', () => {
  it.each([
    { annotation: undefined, mustAsk: false },
    { annotation: 'ask', mustAsk: true },
    { annotation: 'agreed', mustAsk: true },
    { annotation: 'an unknown value', mustAsk: true },
  ])('is $mustAsk for the annotation $annotation', ({ annotation, mustAsk }) => {
    expect(mustAskToReboot(nodeWithRebootAnnotation(annotation))).toBe(mustAsk);
  });
});

describe('a run that needs an agreement to reboot', () => {
  it.each([
    { annotation: undefined, hasAsked: false, action: 'reboot' },
    { annotation: 'ask', hasAsked: false, action: 'patch' },
    { annotation: 'ask', hasAsked: true, action: 'patch' },
    { annotation: 'asked', hasAsked: true, action: 'wait' },
    { annotation: 'seen 2026-01-01T00:00:00Z', hasAsked: true, action: 'wait' },
    { annotation: 'agreed', hasAsked: false, action: 'patch' },
    { annotation: 'agreed', hasAsked: true, action: 'reboot' },
  ])('decides to $action on $annotation if hasAsked is $hasAsked', (row) => {
    const node = nodeWithRebootAnnotation(row.annotation);
    const action = continueReboot(
      { ...facts, node, hasAsked: row.hasAsked },
      { ...run, asksToReboot: true },
    );
    expect(action.do).toBe(row.action);
  });
});

describe('failRun', () => {
  const earlier = { step: 'reboot', bootID: 'boot-0' } as const;
  const apply = { step: 'apply', bootID: 'boot-1', pool: 'workers' };
  const reboot = { step: 'reboot', bootID: 'boot-1', pool: 'workers' };

  it.each([
    { step: 'ask', unfinished: earlier },
    { step: 'prepare', unfinished: earlier },
    { step: 'apply', unfinished: apply },
    { step: 'resume', unfinished: apply },
    { step: 'reboot', unfinished: reboot },
    { step: 'verify', unfinished: undefined },
    { step: 'report', unfinished: undefined },
  ] as const)('records what a failure in $step leaves undone', ({ step, unfinished }) => {
    const action = failRun(
      { ...facts, journal: { unfinished: earlier } },
      { ...run, step },
      'APPLY_FAILED: test',
    );
    expect(savedJournalOf(action)?.unfinished).toEqual(unfinished);
  });
});

describe('requireDrainedNode', () => {
  it.each([
    { title: 'lets a drained node go ahead', change: {}, action: undefined },
    {
      title: 'fails the run of an uncordoned node',
      change: { node: { ...drainedNode, spec: {} } },
      action: 'save',
    },
    {
      title: 'waits for a Node that cannot be read',
      change: { node: undefined, unreadSince: 30_001 },
      action: 'wait',
    },
    {
      title: 'goes ahead after 30 seconds without the Node',
      change: { node: undefined, unreadSince: 30_000 },
      action: undefined,
    },
  ])('$title', ({ change, action }) => {
    expect(requireDrainedNode({ ...facts, ...change }, run, 'APPLY_FAILED: test')?.do).toBe(action);
  });
});
