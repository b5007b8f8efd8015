import { expect, it } from '@jest/globals';
import { KubeError } from '../../src/client/error.js';
import type { KubeObject, WatchEvent } from '../../src/client/port.js';
import { nextRetryDelay, resumeVersionOf } from '../../src/informer/watch-errors.js';

const throttled = (retryAfterSeconds: number) =>
  new KubeError({ code: 429, reason: 'TooManyRequests', message: 'wait', retryAfterSeconds });

it.each([
  ['no error', 2000, undefined],
  ['an error without Retry-After', 2000, new Error('broken')],
  ['a Retry-After below the backoff', 2000, throttled(1)],
  ['a Retry-After above the backoff', 3000, throttled(3)],
])('the pause after %s is %i ms', (_, expected, error) => {
  expect(nextRetryDelay({ next: () => 2000, reset: () => undefined }, error)).toBe(expected);
});

it.each<[WatchEvent<KubeObject>, string | undefined]>([
  [{ type: 'BOOKMARK', resourceVersion: '7' }, '7'],
  [{ type: 'DELETED', object: { metadata: { resourceVersion: '8' } } }, '8'],
  [{ type: 'ADDED', object: {} }, undefined],
])('after %j a watch resumes from %s', (event, expected) => {
  expect(resumeVersionOf(event)).toBe(expected);
});
