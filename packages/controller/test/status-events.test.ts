import { expect, it } from '@jest/globals';
import { listStatusEvents, type ReportedState } from '../src/loop/status-events.js';

interface Case {
  readonly title: string;
  readonly before?: Partial<ReportedState>;
  readonly after?: Partial<ReportedState>;
  readonly status?: object;
  readonly reasons: readonly string[];
}

const running: ReportedState = {
  isRunning: true,
  unavailableNodes: [],
  failedNodes: [],
  stopReason: undefined,
};
const failed = { nodes: [{ name: 'a', state: 'failed' }] };
const done = { nodes: [{ name: 'a', state: 'done' }] };
const needsPerson = { code: 'NODE_LOST', detail: 'node a is gone' };

it.each<Case>([
  { title: 'a rollout that goes on', status: done, reasons: [] },
  {
    title: 'a rollout that starts with a failed node, and stops',
    before: { isRunning: false },
    after: { stopReason: 'NodeLost' },
    status: { ...failed, needsPerson },
    reasons: ['RolloutStarted', 'UpdateFailed', 'RolloutStopped'],
  },
  { title: 'a known failure', before: { failedNodes: ['a'] }, status: failed, reasons: [] },
  {
    title: 'a known stop',
    before: { stopReason: 'NodeLost' },
    after: { stopReason: 'NodeLost' },
    status: { needsPerson },
    reasons: [],
  },
  {
    title: 'the return of the last node',
    before: { unavailableNodes: ['a'] },
    after: { isRunning: false },
    status: done,
    reasons: ['NodeReleased', 'RolloutCompleted'],
  },
])('$title gets the Events $reasons', ({ before, after, status, reasons }) => {
  const events = listStatusEvents({
    pool: 'gpu',
    view: { status: { nodes: [], ...status } } as never,
    before: { ...running, ...before },
    after: { ...running, ...after },
    nodeReference: (name) => ({ metadata: { name } }),
  });
  expect(events.map(({ kind }) => kind.reason)).toEqual(reasons);
});
