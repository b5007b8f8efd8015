import { expect, it } from '@jest/globals';
import { cluster, configMap, configMaps, send } from '../cluster.js';

const metadataOnly = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';

it.each([
  [
    `${metadataOnly},application/json`,
    'PartialObjectMetadataList',
    ['kind', 'apiVersion', 'metadata'],
  ],
  [
    `application/vnd.kubernetes.protobuf, ${metadataOnly}`,
    'PartialObjectMetadataList',
    ['kind', 'apiVersion', 'metadata'],
  ],
  [`application/json,${metadataOnly}`, 'ConfigMapList', ['metadata', 'data']],
])('answers a list that accepts %s with a %s', async (accept, kind, fields) => {
  const server = await cluster();
  const { body: created } = await send(
    server,
    'POST',
    configMaps,
    configMap('a', { key: 'value' }),
  );
  const { body } = await send(server, 'GET', configMaps, undefined, { accept });
  expect(body).toMatchObject({
    kind,
    metadata: { resourceVersion: expect.any(String) },
    items: [{ metadata: created.metadata }],
  });
  expect(Object.keys(body.items[0]).sort()).toEqual(fields.toSorted());
});
