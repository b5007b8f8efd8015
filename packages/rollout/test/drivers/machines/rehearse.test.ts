import { resources } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { Write } from '../../../src/objects/write.js';
import { rehearse } from '../../../src/drivers/machines/rehearse.js';
import { budget, node, pod } from '../../support/builders.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';

const now = '2026-12-01T12:00:00Z';

/** Node `a` has the resource version 1, and runs a pod that its budget protects. */
const pool = {
  ...poolBeforeUpdate({ nodes: 0 }),
  nodes: [node('a')],
  pods: [pod('a', { metadata: { uid: 'web' } })],
  budgets: [budget(2, 0)],
};

const onNode = { store: 'target', resource: resources.nodes, object: { name: 'a' } } as const;
const onPod = { ...onNode, resource: resources.pods, object: { namespace: 'shop', name: 'web-a' } };

const patchNode = (metadata: object): Write => ({
  ...onNode,
  verb: 'patch',
  type: 'merge',
  body: { metadata },
});

describe('a rehearsal refuses', () => {
  it.each<{ rule: string; write: Write }>([
    { rule: 'a patch for another version', write: patchNode({ resourceVersion: '0' }) },
    { rule: 'to create an object twice', write: { ...onNode, verb: 'create', body: {} } },
    { rule: 'a deletion for another UID', write: { ...onPod, verb: 'delete', uid: 'other' } },
    { rule: 'an eviction that a budget forbids', write: { ...onPod, verb: 'evict', uid: 'web' } },
    {
      rule: 'a write to another namespace',
      write: { ...onPod, object: { namespace: 'x', name: 'web-a' }, verb: 'delete', uid: 'web' },
    },
  ])('$rule', ({ write }) => {
    const { perform, snapshot } = rehearse(pool);
    const before = snapshot();

    expect(perform(write, now)).toBe(false);
    expect(snapshot()).toEqual(before);
  });
});

describe('a rehearsal accepts', () => {
  it.each<{ rule: string; write: Write; result: object }>([
    {
      rule: 'a patch for the current version, and raises that version',
      write: patchNode({ resourceVersion: '1' }),
      result: { nodes: [{ metadata: { resourceVersion: '2' } }] },
    },
    {
      rule: 'a patch that leaves a terminating object without finalizers, and removes the object',
      write: patchNode({ deletionTimestamp: now, finalizers: [] }),
      result: { nodes: [] },
    },
    {
      rule: 'a patch that removes the finalizers of any other object, and keeps the object',
      write: patchNode({ finalizers: [] }),
      result: { nodes: [{ metadata: { name: 'a' } }] },
    },
    {
      rule: 'a deletion in spite of a budget',
      write: { ...onPod, verb: 'delete', uid: 'web' },
      result: { pods: [] },
    },
  ])('$rule', ({ write, result }) => {
    const { perform, snapshot } = rehearse(pool);

    expect(perform(write, now)).toBe(true);
    expect(snapshot()).toMatchObject(result);
  });
});
