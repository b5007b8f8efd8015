import type { Occurrence } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { PoolEvents } from '../src/loop/events.js';

it('drains that end for different reasons get different actions, and so do not share the note of one series', () => {
  const actions: string[] = [];
  const recorder = { record: ({ action }: Occurrence) => actions.push(action) };
  const outlets = { log: { warn: () => undefined }, recorder };
  const events = new PoolEvents('gpu', outlets as never, new Map() as never);
  for (const why of ['a pod crashes', 'a hold has canceled its drain', 'a pod crashes']) {
    events.reportStep({ kind: 'give-up', subject: 'Node/a', why } as never);
  }
  expect(actions.map((action) => actions.indexOf(action))).toEqual([0, 1, 0]);
});
