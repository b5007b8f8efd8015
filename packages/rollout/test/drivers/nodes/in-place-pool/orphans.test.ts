// What becomes of a node with our marks whose InPlacePool was deleted.
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { planOrphanedNodes } from '../../../../src/drivers/nodes/in-place-pool/orphans.js';
import { since } from '../../../support/builders.js';
import { attemptAt, draining, failed, now, plainNode, updating } from '../updating-nodes.js';

const asksToReboot = { [marks.reboot]: 'asked' };

describe('a node of a deleted InPlacePool', () => {
  const target = 'pool:gone:abc:1';
  const halfUpdated = draining({ target, annotations: attemptAt(target) });
  const successor = {
    metadata: { name: 'successor' },
    spec: {
      nodeSelector: { matchLabels: { pool: 'metal' } },
      upToDate: ['ask'],
      apply: ['update'],
    },
  };

  it.each([
    { rule: 'is released during its drain', node: draining({ target }), kind: 'release' },
    { rule: 'is left alone while its agent is at work', node: updating({ target }) },
    {
      rule: 'is marked as failed if it waits to reboot',
      node: updating({ target, annotations: asksToReboot }),
      kind: 'repair',
    },
    { rule: 'is marked as failed if it is half updated', node: halfUpdated, kind: 'repair' },
    { rule: 'is not marked if another pool selects it', node: halfUpdated, pools: [successor] },
    { rule: 'stays cordoned if it has failed', node: failed({ target }) },
    {
      rule: 'is released in spite of that if a user asks',
      node: failed({ target }),
      releasesFailed: true,
      kind: 'release',
    },
    {
      rule: 'first returns to its load balancers if a user has uncordoned it',
      node: { ...failed({ target, annotations: { [marks.drainNotBefore]: since } }), spec: {} },
      kind: 'repair',
    },
    {
      rule: 'loses the annotations of a finished update',
      node: plainNode({ annotations: attemptAt(target, now) }),
      kind: 'configure',
    },
    {
      rule: 'stays marked as unhealthy',
      node: plainNode({ annotations: { [marks.ill]: 'pool:gone' } }),
    },
  ])('$rule', ({ node: orphan, pools = [], releasesFailed, kind }) => {
    const [decision] = planOrphanedNodes([orphan], pools, now, releasesFailed);

    expect(decision?.kind).toBe(kind);
  });
});
