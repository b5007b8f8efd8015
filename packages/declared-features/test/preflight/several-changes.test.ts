import { describe, expect, it } from '@jest/globals';
import { preflight } from '../../src/index.js';
import { node } from '../pods.js';

const forAll = (feature: string) => ({ declaredFeatures: [feature] });
const forNode = (name: string, feature: string) => ({ nodes: [name], declaredFeatures: [feature] });

describe('several changes for one node', () => {
  it.each([
    { rule: 'the last change for all nodes wins', change: [forAll('A'), forAll('B')], gained: 'B' },
    {
      rule: 'the last change by name wins',
      change: [forNode('n', 'A'), forNode('n', 'B')],
      gained: 'B',
    },
    {
      rule: 'a later change by name overrides one for all nodes',
      change: [forAll('A'), forNode('n', 'B')],
      gained: 'B',
    },
    {
      rule: 'a later change for all nodes overrides one by name',
      change: [forNode('n', 'A'), forAll('B')],
      gained: 'B',
    },
    {
      rule: 'a change for another node has no effect',
      change: [forAll('A'), forNode('other', 'B')],
      gained: 'A',
    },
  ])('$rule', ({ change, gained }) => {
    const nodes = [node('n', [], '1.37.0'), node('other', [], '1.37.0')];
    const { changes } = preflight({ nodes, pods: [], change });
    expect(changes[0]).toEqual({ node: 'n', gained: [gained], lost: [] });
  });

  const gate = 'RestartAllContainersOnContainerExits';
  const gateOff = { featureGates: { [gate]: false } };
  const patchUpdate = { kubeletVersion: '1.37.1' };
  it.each([
    [[gateOff, patchUpdate]],
    [[gateOff, { nodes: ['n'], ...patchUpdate }]],
    [[{ nodes: ['n'], ...gateOff }, patchUpdate]],
  ])('a later change keeps the settings that it omits: %j', (change) => {
    const { changes } = preflight({ nodes: [node('n', [gate], '1.37.0')], pods: [], change });
    expect(changes[0]?.lost).toEqual([gate]);
  });
});

it.each([
  ['pods without nodes', { nodes: [], change: {} }, '"nodes" is empty'],
  ['gates that are a promise', { change: { featureGates: Promise.resolve({}) } }, 'as an object'],
])('preflight gives no all-clear for %s', (_, mistake, message) => {
  const cluster = { nodes: [node('n', [], '1.37.0')], pods: [{ spec: { nodeName: 'n' } }] };
  expect(() => preflight({ ...cluster, ...mistake } as never)).toThrow(message);
});
