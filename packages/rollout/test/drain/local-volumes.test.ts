import { type NodeSelectorTerm } from '@gardener-inplace/api/internal';
import { describe, expect, it } from '@jest/globals';
import {
  indexLocalClaims,
  indexTiedClaims,
  volumesByClaim,
} from '../../src/drain/local-volumes.js';

const claimRef = { namespace: 'shop', name: 'data' };
const volumeOn = (nodeSelectorTerms: readonly NodeSelectorTerm[]) => ({
  spec: { claimRef, nodeAffinity: { required: { nodeSelectorTerms } } },
});
const labelIn = (key: string, ...values: string[]): NodeSelectorTerm => ({
  matchExpressions: [{ key, operator: 'In', values }],
});
const node = (name: string, zone: string) => ({
  metadata: { name, labels: { 'kubernetes.io/hostname': `host-${name}`, zone } },
});

describe('the claim of a pod on the only node of zone z1', () => {
  const nodes = [node('a', 'z1'), node('b', 'z2'), node('c', 'z3')];
  const pod = {
    metadata: { namespace: 'shop' },
    spec: {
      nodeName: 'a',
      volumes: [
        { name: 'first', persistentVolumeClaim: { claimName: 'data' } },
        { name: 'second', persistentVolumeClaim: { claimName: 'data' } },
        { name: 'tmp', emptyDir: {} },
      ],
    },
  };

  it.each([
    {
      rule: 'is local if its volume is in that zone',
      volumes: [volumeOn([labelIn('zone', 'z1')])],
      claims: ['data'],
    },
    {
      rule: 'is not local if one term selects another node',
      volumes: [volumeOn([labelIn('zone', 'z1'), labelIn('zone', 'z2')])],
      claims: [],
    },
    {
      rule: 'is local if its volume is a hostPath without node affinity',
      volumes: [{ spec: { claimRef, hostPath: {} } }],
      claims: ['data'],
    },
    {
      rule: 'is not local if its hostPath has a node affinity for another node',
      volumes: [{ spec: { ...volumeOn([labelIn('zone', 'z2')]).spec, hostPath: {} } }],
      claims: [],
    },
    { rule: 'is not local without either field', volumes: [{ spec: { claimRef } }], claims: [] },
    { rule: 'is not local if its volume is unknown', volumes: [], claims: [] },
  ])('$rule', ({ volumes, claims }) => {
    expect(indexLocalClaims(volumesByClaim(volumes), nodes)(pod)).toEqual(claims);
  });
});

describe('a claim and the node a', () => {
  it.each<{ rule: string; terms: NodeSelectorTerm[]; isTied: boolean }>([
    { rule: "any label has the node's name", terms: [labelIn('csi/node', 'a')], isTied: true },
    { rule: "a label has the node's hostname", terms: [labelIn('h', 'host-a')], isTied: true },
    {
      rule: "a field has the node's name",
      terms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['a'] }] }],
      isTied: true,
    },
    { rule: 'each term names it', terms: [labelIn('x', 'a'), labelIn('y', 'a')], isTied: true },
    {
      rule: 'one term names another node',
      terms: [labelIn('x', 'a'), labelIn('y', 'a'), labelIn('x', 'b')],
      isTied: false,
    },
    { rule: 'a label allows two nodes', terms: [labelIn('x', 'a', 'b')], isTied: false },
    { rule: 'the volume names only the zone', terms: [labelIn('zone', 'z1')], isTied: false },
    {
      rule: 'the volume excludes the node',
      terms: [{ matchExpressions: [{ key: 'x', operator: 'NotIn', values: ['a'] }] }],
      isTied: false,
    },
    { rule: 'the volume has no terms', terms: [], isTied: false },
  ])('are tied ($isTied) if $rule', ({ terms, isTied }) => {
    expect(indexTiedClaims([volumeOn(terms)])(node('a', 'z1')).has('shop/data')).toBe(isTied);
  });

  it('lists every claim of the node, but no volume without a claim', () => {
    const { nodeAffinity } = volumeOn([labelIn('x', 'a')]).spec;
    const tiedClaims = indexTiedClaims([
      { spec: { nodeAffinity, claimRef } },
      { spec: { nodeAffinity } },
      { spec: { nodeAffinity, claimRef: { namespace: 'lab', name: 'logs' } } },
    ]);
    expect([...tiedClaims(node('a', 'z1'))]).toEqual(['shop/data', 'lab/logs']);
  });
});
