import type { Blocker } from '@gardener-inplace/rollout';
import { expect, it } from '@jest/globals';
import { shortCause } from '../../src/output/failure.js';

const aboutWorkload = { type: 'accept', node: 'a', workload: 'lab/web' } as const;

it.each<Pick<Blocker, 'code' | 'cause' | 'action'> & { expected: string }>([
  {
    code: 'CANARY_UNHEALTHY',
    cause: 'on canary a, pod lab/web-a is crash-looping, while Deployment lab/web is healthy',
    action: aboutWorkload,
    expected: 'Deployment lab/web crashes on updated node a',
  },
  {
    code: 'CANARY_UNHEALTHY',
    cause: 'Deployment lab/web failed at 2026-11-30T12:00:00Z (pod lab/web-a is crash-looping)',
    action: aboutWorkload,
    expected: 'Deployment lab/web has failed on updated node a',
  },
  {
    code: 'CANARY_UNHEALTHY',
    cause: 'on canary a, pod lab/web-a is crash-looping, while Deployment lab/web is healthy',
    expected: 'on canary a, pod lab/web-a is crash-looping',
  },
  {
    code: 'CANARY_TRIAL',
    cause: 'b is drained before the other nodes: on a, pod lab/web-b is not ready',
    expected: 'on a, pod lab/web-b is not ready',
  },
  { code: 'FAILED', cause: 'exit status 1; dpkg failed', expected: 'exit status 1' },
])('shortens a cause to "$expected"', ({ expected, ...blocker }) => {
  expect(shortCause({ ...blocker, detail: blocker.cause, help: '' })).toBe(expected);
});
