import { expect, it } from '@jest/globals';
import { KubeError } from '@gardener-inplace/kube-runtime';
import { createMemoryNode } from '../../src/index.js';
import { createProblemList } from '../../src/problems/problem-list.js';
import { ProblemError, unitProblem } from '../../src/problems/problem.js';

function listed(error: unknown) {
  const list = createProblemList(createMemoryNode().ports.clock, () => undefined);
  list.report('source', error);
  return list.current();
}

it('the cause counts: an image that does not fit is a full disk', () => {
  const cause = Object.assign(new Error('no space'), { code: 'ENOSPC', path: '/opt/bin' });
  const error = new ProblemError(
    { code: 'IMAGE_PULL_FAILED', place: 'image', detail: '', help: '' },
    { cause },
  );
  expect(listed(error)).toMatchObject([{ code: 'DISK_FULL', place: '/opt/bin' }]);
});

it.each([0, 401, 429, 503])('status %i of the API server is not a problem of the node', (code) => {
  expect(listed(new KubeError({ code, reason: '', message: 'away' }))).toEqual([]);
});

it('a detail is one line, without the credentials of URLs', () => {
  expect(
    listed(new Error('GET\n"https://me:secret@mirror.example/blob?signature=secret": 403')),
  ).toMatchObject([
    { code: 'AGENT_ERROR', place: 'source', detail: 'GET "https://mirror.example": 403' },
  ]);
});

it('the list is bounded', () => {
  const problems = listed(
    new AggregateError(
      Array.from({ length: 50 }, (_, at) => unitProblem('UNIT_FAILED', `${at}`, 'x'.repeat(9000))),
    ),
  );
  expect(problems.map(({ detail }) => detail.length)).toEqual(Array(10).fill(1000));
});

it('a persistent problem is listed once, is reworded every five minutes at most, and ends with its last source', async () => {
  const { clock } = createMemoryNode().ports;
  const list = createProblemList(clock, () => undefined);
  const since = '2026-01-01T00:00:00.000Z';
  list.report('step', unitProblem('UNIT_FAILED', 'a', 'first'));
  list.report('units', unitProblem('UNIT_FAILED', 'a', 'second'));
  expect(list.current()).toMatchObject([{ detail: 'first', since }]);
  list.clear('step');
  expect(list.current()).toMatchObject([{ detail: 'first', since }]);
  await clock.sleep(300_000, new AbortController().signal);
  list.report('units', unitProblem('UNIT_FAILED', 'a', 'third'));
  expect(list.current()).toMatchObject([{ detail: 'third', since }]);
  list.clear('units');
  expect(list.current()).toEqual([]);
});
