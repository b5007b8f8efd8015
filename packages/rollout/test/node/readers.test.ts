// What the planner reads from a single Node, and from its kubelet's Lease.
import { marks } from '@gardener-inplace/api';
import { readMarks } from '@gardener-inplace/node-state/internal';
import { describe, expect, it } from '@jest/globals';
import { hasShownLife, observeLeases } from '../../src/node/heartbeats.js';
import { successTime } from '../../src/node/history.js';
import { readPoolNode } from '../../src/node/pool-node.js';
import { node, since } from '../support/builders.js';

/** The time that is so many seconds after `since`. */
const at = (seconds: number): string => new Date(Date.parse(since) + seconds * 1000).toISOString();

const attemptEnded = (ended: string): Record<string, string> => ({
  [marks.attempt]: JSON.stringify({ bootID: 'old', started: at(-60), ended }),
});

describe('a kubelet whose Lease is read at second 100', () => {
  const lastRead = (readAt: number, renewed: number) => ({
    a: { renewTime: at(renewed), seenAt: at(readAt), readAt: at(readAt), isSilent: false },
  });

  it.each([
    { rule: 'is alive after a recent renewal', renewed: 60, isSilent: false },
    { rule: 'is silent after an old renewal', renewed: 59, isSilent: true },
    {
      rule: 'is alive after an observed renewal, whatever its clock says',
      before: lastRead(90, -3610),
      renewed: -3600,
      isSilent: false,
    },
    {
      rule: 'is silent if the Lease has not changed for too long',
      before: lastRead(50, 100),
      renewed: 100,
      isSilent: true,
    },
  ])('$rule', ({ before, renewed, isSilent }) => {
    const lease = { metadata: { name: 'a' }, spec: { renewTime: at(renewed) } };

    expect(observeLeases([lease], [node('a')], before, at(100))['a']?.isSilent).toBe(isSilent);
  });
});

describe('after an update that ended at second 0, a kubelet', () => {
  it.each([
    { rule: 'shows life by a later renewal', renewed: 1, isAlive: true },
    { rule: 'shows no life by an earlier renewal', renewed: -1, isAlive: false },
    { rule: 'shows life by a new boot ID', renewed: -1, bootID: 'new', isAlive: true },
    { rule: 'shows no life by an empty boot ID', renewed: -1, bootID: '', isAlive: false },
    { rule: 'shows life by a renewal after its clock was set back', renewed: -600, isAlive: true },
    { rule: 'shows no life once it is silent', renewed: 1, isSilent: true, isAlive: false },
  ])('$rule', ({ renewed, bootID = 'old', isSilent = false, isAlive }) => {
    const updated = {
      ...node('a', { annotations: attemptEnded(at(0)) }),
      status: { nodeInfo: { bootID } },
    };
    const reads = { aliveAfter: at(5), seenAt: at(10), readAt: at(10) };
    const heartbeats = { a: { renewTime: at(renewed), ...reads, isSilent } };

    expect(hasShownLife(heartbeats, updated, readMarks(updated))).toBe(isAlive);
  });
});

describe('the last update of a released node', () => {
  const lastClaim = { [marks.lastUpdate]: `v2@${at(-60)}` };

  it.each([
    {
      rule: 'ended with its attempt',
      traits: { annotations: { ...lastClaim, ...attemptEnded(at(30)) } },
      ended: Date.parse(at(30)),
    },
    {
      rule: 'has no end if the node was given back',
      traits: { annotations: { ...lastClaim, ...attemptEnded(at(-600)) } },
      ended: undefined,
    },
    {
      rule: "ended with Gardener's condition if it had no claim",
      traits: { reason: 'UpdateSuccessful' },
      ended: Date.parse(since),
    },
  ])('$rule', ({ traits, ended }) => {
    expect(successTime(readMarks(node('a', traits)))).toBe(ended);
  });
});

describe('a node that has lost the labels of its selection', () => {
  it.each([
    { reason: 'SelectedForUpdate', result: 'none', phase: 'Draining' },
    { reason: 'DrainSuccessful', result: 'none', phase: 'Draining' },
    { reason: 'ReadyForUpdate', result: 'none', phase: 'Ready' },
    { reason: 'ReadyForUpdate', result: 'failed', phase: 'Failed' },
    { reason: 'UpdateFailed', result: 'none', phase: 'Failed' },
    { reason: 'UpdateFailed', result: 'successful', phase: 'Succeeded' },
    { reason: 'UpdateSuccessful', result: 'successful', phase: 'Idle' },
  ])('is $phase with the condition $reason and the result $result', ({ reason, result, phase }) => {
    const labels = result === 'none' ? {} : { [marks.updateResult]: result };

    expect(readPoolNode(node('a', { reason, labels })).phase).toBe(phase);
  });
});
