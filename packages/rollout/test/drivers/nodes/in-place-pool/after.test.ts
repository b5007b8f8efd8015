// When an InPlacePool waits for a pool that it names in `spec.after`.
import { type InPlacePool, marks } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { findWaitForEarlierPool } from '../../../../src/drivers/nodes/in-place-pool/after.js';
import { since } from '../../../support/builders.js';
import { plainNode, succeeded, updating } from '../updating-nodes.js';

const spec = {
  nodeSelector: { matchLabels: { pool: 'metal' } },
  upToDate: ['ask'],
  apply: ['update'],
};

const reports = (state: string): Record<string, string> => ({
  [marks.hostReport]: JSON.stringify({ revision: 'pool:first:abc', state, at: since }),
});

const upToDate = plainNode({ annotations: reports('up-to-date') });
const down = plainNode({ annotations: reports('up-to-date'), ready: false });
const rebooting = { ...updating({ annotations: reports('up-to-date') }), status: down.status! };
const returning = { ...succeeded({ annotations: reports('up-to-date') }), status: down.status! };

it.each([
  { rule: 'a complete pool is not waited for', wait: undefined },
  {
    rule: 'a missing pool needs manual action',
    after: 'other',
    wait: { cause: 'pool other goes first, but does not exist' },
  },
  {
    rule: 'the status of an earlier generation does not count',
    observedGeneration: 1,
    wait: { cause: 'pool first goes first, and is not complete', isPlanned: true },
  },
  {
    rule: 'an outdated node counts before the status shows it',
    member: plainNode({ annotations: reports('outdated') }),
    wait: { cause: 'pool first goes first, and is not complete', isPlanned: true },
  },
  {
    rule: 'the wait for a blocked pool is not planned',
    type: 'Blocked',
    wait: { cause: 'pool first goes first, and needs manual action (stuck)' },
  },
  {
    rule: 'the wait for a node that is down is not planned',
    member: down,
    wait: { cause: 'pool first goes first, and its node a is not ready' },
  },
  {
    rule: 'the wait for a node that another pool reboots is planned',
    member: rebooting,
    wait: { cause: 'pool first goes first, and its node a is being updated', isPlanned: true },
  },
  {
    rule: 'the wait for a node that has just reported success is planned',
    member: returning,
    wait: { cause: 'pool first goes first, and its node a is being updated', isPlanned: true },
  },
])('$rule', (row) => {
  const { after = 'first', type = 'Complete', observedGeneration = 2, member = upToDate } = row;
  const details = { reason: 'Any', message: 'stuck', lastTransitionTime: since };
  const first: InPlacePool = {
    metadata: { name: 'first', generation: 2 },
    spec,
    status: { conditions: [{ type, status: 'True', observedGeneration, ...details }] },
  };
  const pool = { metadata: { name: 'second' }, spec: { ...spec, after: [after] } };
  const review = { errors: [], refusals: {} };
  const snapshot = { pool, pools: [first, pool], nodes: [member], pods: [], budgets: [], review };

  const wait = findWaitForEarlierPool(snapshot, [member]);

  expect(wait && { cause: wait.blocker.cause, isPlanned: wait.isPlanned }).toEqual(row.wait);
});
