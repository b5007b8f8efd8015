import { describe, expect, it } from '@jest/globals';
import { isInService } from '../../../../src/drivers/nodes/in-place-pool/sharing/node-uses.js';
import {
  observeSharing,
  type Sharing,
} from '../../../../src/drivers/nodes/in-place-pool/sharing/sharing.js';
import { plainNode } from '../updating-nodes.js';
import {
  buildNode,
  buildPool,
  firstRound,
  minutesAgo,
  type NodeSketch,
  now,
  type PoolSketch,
  slotFor,
  soaking,
  stopped,
  tracking,
  unhealthy,
} from './builders.js';

/** The pool `os` is being planned, and shares the nodes `a` and `b` with another pool. */
interface Row {
  readonly rule: string;
  readonly ours?: PoolSketch;
  readonly theirs?: PoolSketch;
  /** The name of the other pool. Default: `boot`. */
  readonly other?: string;
  readonly a?: NodeSketch;
  readonly expected: string | undefined;
}

const theirTarget = 'pool:boot:x:1';
const claimed = { claim: theirTarget };
const twoSlots = { spec: { policy: { maxUnavailable: 2 } } };

function observe({ ours, theirs, other = 'boot', a }: Row): Sharing {
  const nodes = [buildNode('a', { updatedTo: theirTarget, ...a }), buildNode('b')];
  const pools = { pool: buildPool('os', ours), otherPools: [buildPool(other, theirs)] };
  return observeSharing({ ...pools, allNodes: nodes, selectedNodes: nodes, now })!;
}

describe("another pool's use of a node", () => {
  it.each<Row>([
    { rule: 'is none if it is back', theirs: { progress: tracking('back') }, expected: undefined },
    { rule: 'may be a claim', a: claimed, expected: 'claimed' },
    { rule: 'may be a slot', theirs: { record: slotFor(theirTarget) }, expected: 'granted' },
    {
      rule: 'outlasts the claim',
      theirs: { progress: tracking('updating') },
      expected: 'returning',
    },
    {
      rule: 'lasts if it is degraded',
      theirs: { progress: tracking('worse') },
      expected: 'unproven',
    },
    { rule: 'lasts if it is unhealthy', theirs: { progress: unhealthy }, expected: 'unhealthy' },
    { rule: 'lasts during the soak', theirs: { progress: soaking }, expected: 'canary' },
    {
      rule: 'as a canary ends with a pause',
      theirs: { progress: soaking, spec: { paused: true } },
      expected: undefined,
    },
    {
      rule: 'is only a suspicion if a workload has failed on it',
      theirs: { progress: { ...unhealthy, ...stopped } },
      expected: 'suspect',
    },
    {
      rule: 'is ignored if it is an opinion, and we have updated the node since',
      theirs: { progress: unhealthy },
      a: { updatedTo: firstRound },
      expected: undefined,
    },
    {
      rule: 'does not end our slot before the claim',
      ours: { record: slotFor(firstRound) },
      theirs: { record: slotFor(theirTarget) },
      expected: undefined,
    },
  ])('$rule', (row) => {
    expect(observe(row).useOf('a')).toBe(row.expected);
  });
});

describe('a healthy, idle node', () => {
  const inLineSince = (minutes: number, behind: string): PoolSketch => ({
    record: { queued: { since: minutesAgo(minutes), behind: [behind] } },
  });

  it.each<Row>([
    { rule: 'may start while the other pool is idle', expected: undefined },
    {
      rule: 'waits if the other pool uses up our limit',
      a: claimed,
      theirs: twoSlots,
      expected: 'maxUnavailable (1) of pool os is used up by a (pool boot)',
    },
    {
      rule: 'waits if the other pool uses up its own limit',
      a: claimed,
      ours: twoSlots,
      expected: 'maxUnavailable (1) of pool boot is used up by a (pool boot)',
    },
    {
      rule: "waits if a node that is down uses up the other pool's limit",
      a: { isDown: true },
      expected: 'maxUnavailable (1) of pool boot is used up by a (down)',
    },
    {
      rule: 'ignores the limit of a complete pool',
      a: { isDown: true },
      theirs: { isComplete: true },
      expected: undefined,
    },
    {
      rule: 'may start within both limits',
      a: claimed,
      ours: twoSlots,
      theirs: twoSlots,
      expected: undefined,
    },
    {
      rule: 'waits while the other pool has our untried canary',
      a: claimed,
      ours: { ...twoSlots, progress: soaking },
      theirs: twoSlots,
      expected: 'its canary a is with another pool',
    },
    {
      rule: 'waits for an unhealthy node of the other pool',
      theirs: { progress: unhealthy },
      expected: 'a has been unhealthy since its update by pool boot',
    },
    {
      rule: 'waits for a stop of the other pool',
      theirs: { progress: stopped },
      expected:
        'the failure of shop/web has stopped pool boot, and any update may bring the same version',
    },
    {
      rule: 'ignores that stop if our pool is stopped too',
      ours: { progress: stopped },
      theirs: { progress: stopped },
      expected: undefined,
    },
    {
      rule: 'is left to a pool that has waited longer',
      ours: inLineSince(1, 'boot'),
      theirs: inLineSince(2, 'os'),
      expected: 'pool boot has waited longer to update a node',
    },
    {
      rule: 'is not left to a pool that has waited less',
      ours: inLineSince(2, 'boot'),
      theirs: inLineSince(1, 'os'),
      expected: undefined,
    },
  ])('$rule', (row) => {
    expect(observe(row).gate('b', [])?.cause).toBe(row.expected);
  });
});

describe('the node that an update of the other pool has harmed', () => {
  it.each<Row>([
    { rule: 'is exempt from the stop', theirs: { progress: stopped }, expected: undefined },
    {
      rule: 'may take our update if a workload has failed on it',
      theirs: { progress: { ...unhealthy, ...stopped } },
      expected: undefined,
    },
    {
      rule: 'stays with the other pool if it is unhealthy for another reason',
      theirs: { progress: unhealthy },
      expected: 'a has been unhealthy since its update by pool boot',
    },
  ])('$rule', (row) => {
    expect(observe(row).gate('a', [])?.cause).toBe(row.expected);
  });
});

describe('if two pools have stored a slot for the same node', () => {
  it.each<Row>([
    { rule: 'the earlier name keeps it', other: 'zfs', expected: undefined },
    { rule: 'the later name withdraws', expected: 'a is about to be updated by pool boot' },
  ])('$rule', (row) => {
    const slots = {
      ours: { record: slotFor(firstRound) },
      theirs: { record: slotFor(theirTarget) },
    };
    expect(observe({ ...row, ...slots }).gate('a', [])?.cause).toBe(row.expected);
  });
});

describe('a shared node', () => {
  it.each([
    { rule: 'is in service if it is ready', node: plainNode(), expected: true },
    { rule: 'is out of service if it is gone', node: undefined, expected: false },
    {
      rule: 'is out of service if it is not ready',
      node: plainNode({ ready: false }),
      expected: false,
    },
    {
      rule: 'is out of service if it is cordoned',
      node: plainNode({ cordoned: true }),
      expected: false,
    },
    {
      rule: 'is out of service while it has a startup taint',
      node: plainNode({ taint: 'node.cilium.io/agent-not-ready' }),
      expected: false,
    },
  ])('$rule', ({ node, expected }) => {
    expect(isInService(node)).toBe(expected);
  });
});
