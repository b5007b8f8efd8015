import { describe, expect, it } from '@jest/globals';
import { leadersOf } from '../../src/machines.js';

const now = '2026-11-30T12:00:00Z';
const manager = 'machine-controller-manager';
const ours = 'gardener-inplace-controller';
const lease = (name: string, secondsAgo: number, holderIdentity = 'pod') => ({
  metadata: { name },
  spec: {
    holderIdentity,
    renewTime: new Date(Date.parse(now) - secondsAgo * 1_000).toISOString(),
    leaseDurationSeconds: 15,
  },
});

describe('who leads, told by Leases', () => {
  it.each([
    ['the one that renews', [lease(manager, 2)], manager],
    ['one whose Lease expired no more than a minute ago', [lease(ours, 75)], ours],
    ['ours, after the other was killed', [lease(manager, 30), lease(ours, 2)], ours],
    ['the other, after ours was killed', [lease(ours, 30), lease(manager, 2)], manager],
    [
      'the one that holds, after the other gave its Lease back',
      [lease(manager, 1, ''), lease(ours, 2)],
      ours,
    ],
    ['nobody, where none was renewed for long', [lease(manager, 300), lease(ours, 200)], 'nobody'],
    ['nobody, where only ours was there and is down', [lease(ours, 200)], 'nobody'],
    [
      'nothing is known where only the other one is down: ours may run without a Lease',
      [lease(manager, 300)],
      undefined,
    ],
    [
      'nothing is known where only the other one gave its Lease back',
      [lease(manager, 1, '')],
      undefined,
    ],
    ['nothing is known without Leases', [], undefined],
  ])('%s', (_, leases, leader) => expect(leadersOf(leases, now).leader).toBe(leader));
});
