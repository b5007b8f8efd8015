import { expect, it } from '@jest/globals';
import { listAll } from '../../src/index.js';
import { nodes } from '../support/resources.js';
import { startStubClient } from '../support/stub-client.js';

it.each([
  [true, 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json'],
  [false, 'application/json'],
])('a list with metadataOnly: %s accepts %s', async (metadataOnly, accept) => {
  const asked: unknown[] = [];
  const { client, server } = await startStubClient(({ url }, response) => {
    asked.push(url);
    response.end('{"items":[]}');
  });
  await listAll(client, nodes, { metadataOnly });
  expect([asked, server.requests[0]?.headers['accept']]).toEqual([
    ['/api/v1/nodes?limit=500'],
    accept,
  ]);
});
