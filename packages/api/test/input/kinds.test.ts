import { describe, expect, it } from '@jest/globals';
import * as api from '../../src/index.js';
import { requireKind } from '../../src/input/kinds.js';

const node = { metadata: { name: 'metal-1' } };

describe('requireKind', () => {
  it.each<[unknown, string]>([
    [undefined, 'undefined'],
    [null, 'null'],
    ['metal-1', 'text: parse it first'],
    [Promise.resolve(node), 'a promise: await it first'],
    [{ items: [node] }, 'a list: pass one of its items'],
    [{ type: 'MODIFIED', object: node }, 'a watch event: pass its object'],
    [{ response: {}, body: node }, 'a response: pass its body'],
    [{ status: 200, headers: {}, data: node }, 'a response: pass its body'],
    [{ ok: true, node }, 'a result: pass what it holds'],
    [{ ...node, kind: 'Pod' }, 'the kind "Pod"'],
    [new Error('not found'), 'an error'],
    [node.metadata, 'an object with "name" but no metadata or spec'],
    [{ node }, 'an object with "node" but no metadata or spec'],
  ])('refuses %j as a Node', (value, mistake) => {
    expect(() => requireKind(value, 'Node')).toThrow(
      new TypeError(`expected a Node, not ${mistake}`),
    );
  });

  it.each<[unknown, string]>([
    [node, 'Node'],
    [{}, 'Node'],
    [{ apiVersion: 'v1' }, 'Node'],
    [{ status: {}, newer: 1 }, 'Node'],
    [{ spec: {} }, 'Shoot'],
    [{ nodes: [] }, 'snapshot'],
  ])('accepts %j as a %s', (value, kind) => {
    expect(() => requireKind(value, kind)).not.toThrow();
  });
});

it.each<[string, (given: never) => unknown]>([
  ['effectiveKubelet: Shoot', (shoot) => api.effectiveKubelet(shoot, { name: 'a' } as never)],
  ['effectiveKubelet: pool', (pool) => api.effectiveKubelet({} as never, pool)],
  [
    'effectiveKubernetesVersion: Shoot',
    (shoot) => api.effectiveKubernetesVersion(shoot, {} as never),
  ],
  ['effectiveKubernetesVersion: pool', (pool) => api.effectiveKubernetesVersion({} as never, pool)],
  ['forceReading', api.forceReading],
  ['inPlaceConfigOf', api.inPlaceConfigOf],
  ['inPlaceSpecOf', api.inPlaceSpecOf],
  ['kubeletConfigOf', api.kubeletConfigOf],
  ['orchestrationTypeOf', api.orchestrationTypeOf],
  ['osUpdateOf', api.osUpdateOf],
  ['pendingWorkersOf', api.pendingWorkersOf],
])('%s reads an empty object, and refuses an absent one', (_, read) => {
  expect(() => read({} as never)).not.toThrow();
  expect(() => read(undefined as never)).toThrow(/^expected an? [\w ]+, not undefined$/);
});
