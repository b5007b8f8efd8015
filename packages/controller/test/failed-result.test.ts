import { expect, it } from '@jest/globals';
import { throwIfFailed } from '../src/node-pools/failed-result.js';

const url = 'https://admin:hunter2@bmc.example:8443/flash/hunter2?token=hunter2';

it.each([
  ['a Response with 500', new Response('', { status: 500 }), 'the server answered with status 500'],
  ['a redirect', new Response(null, { status: 302 }), 'the server answered with status 302'],
  ['a network error', Response.error(), 'the server answered with status 0'],
  [
    'the response of another fetch',
    { ok: false, status: 401, statusText: 'hunter2', url },
    'bmc.example:8443 answered with status 401',
  ],
  [
    'a response with headers and status',
    { status: 503, headers: {} },
    'the server answered with status 503',
  ],
  [
    'a response with statusCode',
    { statusCode: 404, headers: {}, url: '/hunter2' },
    'the server answered with status 404',
  ],
  [
    'a list with one failure',
    [new Response(), new Response('', { status: 409 })],
    'the server answered with status 409',
  ],
  [
    'a settled failed response',
    [{ status: 'fulfilled', value: new Response('', { status: 500 }) }],
    'the server answered with status 500',
  ],
  ['a rejected promise', [{ status: 'rejected', reason: new Error('busy') }], 'busy'],
  ['an error', new Error('busy'), 'busy'],
  ['a result that is not ok', { ok: false, error: 'hunter2' }, 'the result has ok: false'],
  ['an error with the exit code 0', Object.assign(new Error('busy'), { exitCode: 0 }), 'busy'],
  ['false', false, 'the result is false'],
  ['a list with false', [true, false], 'the result is false'],
])('%s is a failure', (_, result, message) => {
  expect(() => throwIfFailed(result)).toThrow(expect.objectContaining({ message }));
});

it.each([
  ['undefined', undefined],
  ['null', null],
  ['a number', 500],
  ['a result that is ok', { ok: true }],
  ['a Response with 200', new Response()],
  ['a response with 204', { statusCode: 204, headers: {} }],
  ['a list of successes', [new Response(), 'done']],
  ['a record with a status and a pid', { status: 'running', pid: 7 }],
  ['true', true],
  ['a record with a code', { code: 200, body: 'done' }],
  ['a settled success', [{ status: 'fulfilled', value: new Response() }]],
  ['a record with a status', { status: 3 }],
  ['a Kubernetes object', { metadata: {}, status: { phase: 'Succeeded' } }],
])('%s is a success', (_, result) => {
  expect(() => throwIfFailed(result)).not.toThrow();
});
