import { expect, it } from '@jest/globals';
import { findStrandedNodes } from '../../src/pools/stranded-nodes.js';
import { failedNode, plainNode, plainPool } from '../plain-pools/plain-cluster.js';

const pool = plainPool('edge');
const renamedPool = plainPool('rim', { nodeSelector: pool.spec.nodeSelector });
const nodes = [failedNode('edge-1', pool), plainNode('edge-2', pool, 'outdated')];

it.each([
  { when: 'its pool is gone', objects: { nodes }, stranded: ['node/edge-1'] },
  { when: 'its pool exists', objects: { nodes, inPlacePools: [pool] }, stranded: [] },
  {
    when: 'another pool selects it',
    objects: { nodes, inPlacePools: [renamedPool] },
    stranded: [],
  },
  { when: 'pools are hidden', objects: { nodes, areInPlacePoolsHidden: true }, stranded: [] },
])('decides whether a failed node is stranded if $when', ({ objects, stranded }) => {
  expect(findStrandedNodes({ flags: {} }, objects).map(({ where }) => where)).toEqual(stranded);
});
