import { expect, it } from '@jest/globals';
import { throwIfFailedResponse } from '../src/node-pools/failed-response.js';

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
])('%s is a failure', (_, result, message) => {
  expect(() => throwIfFailedResponse(result)).toThrow(new Error(message));
});

it.each([
  ['undefined', undefined],
  ['null', null],
  ['a number', 500],
  ['a Response with 200', new Response()],
  ['a response with 204', { statusCode: 204, headers: {} }],
  ['a list of successes', [new Response(), 'done']],
  ['a finished process', { status: 0, stdout: '' }],
  ['a Kubernetes object', { metadata: {}, status: { phase: 'Succeeded' } }],
])('%s is a success', (_, result) => {
  expect(() => throwIfFailedResponse(result)).not.toThrow();
});
