import { KubeError } from '@gardener-inplace/kube-runtime';
import { expect, it } from '@jest/globals';
import { explainFailure } from '../src/problem/explain-failure.js';

it.each([
  [429, 'TooManyRequests', 'try again later'],
  [500, 'InternalError', "check the API server's health"],
  [503, 'ServiceUnavailable', "check the API server's health"],
  [403, 'Forbidden', 'ask your administrator why'],
  [422, 'Invalid', 'ask your administrator why'],
  [0, 'ClientCredentials', 'check the credentials'],
  [0, 'ClientResponse', 'check the server in the kubeconfig'],
])('the help for %d %s needs no other message', (code, reason, expected) => {
  const { help } = explainFailure(
    new KubeError({ code, reason, message: 'GET /api/v1/nodes failed' }),
  ).facts;
  expect(help).toContain(expected);
  expect(help).not.toContain('above');
});
