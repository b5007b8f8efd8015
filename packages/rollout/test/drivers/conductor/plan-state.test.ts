import { describe, expect, it } from '@jest/globals';
import { judgeByNodes } from '../../../src/drivers/conductor/plan-state.js';
import type { ConductorNode } from '../../../src/drivers/conductor/types.js';
import { blocked, type Blocker, type BlockerCode } from '../../../src/objects/blocker.js';

type NodeState = Omit<ConductorNode, 'name' | 'zone'>;

interface Row {
  readonly title: string;
  readonly nodes: readonly NodeState[];
  readonly limit?: number;
  readonly poolBlocker?: Blocker;
  readonly expected: { readonly state: string; readonly code?: string };
}

const because = (code: BlockerCode): Blocker => blocked(code, 'a cause');

const done: NodeState = { state: 'done', isAway: false };
const waiting: NodeState = { state: 'waiting', isAway: false };
const updating: NodeState = { state: 'updating', isAway: true };
const failed: NodeState = { state: 'failed', isAway: true };
const held: NodeState = { ...waiting, blocker: because('HELD') };
const setAside: NodeState = { ...waiting, blocker: because('SET_ASIDE') };
const inLaterZone: NodeState = { ...waiting, blocker: because('OTHER_ZONE_FIRST') };
const lost: NodeState = { ...failed, blocker: because('NODE_LOST') };

describe("a conductor's plan", () => {
  it.each<Row>([
    { title: 'is done when all nodes are', nodes: [done], expected: { state: 'done' } },
    {
      title: 'waits while the last nodes soak',
      nodes: [done],
      poolBlocker: because('SOAKING'),
      expected: { state: 'waiting', code: 'SOAKING' },
    },
    {
      title: 'is rolling while a node is updated, even beside a failed one',
      nodes: [updating, failed],
      expected: { state: 'rolling' },
    },
    {
      title: 'names the limit if a node waits for a slot',
      nodes: [updating, waiting],
      expected: { state: 'rolling', code: 'NO_FREE_SLOT' },
    },
    {
      title: 'is held if all remaining nodes are held or set aside',
      nodes: [done, held, setAside],
      expected: { state: 'held', code: 'NODES_SKIPPED' },
    },
    {
      title: 'is not held while the updated nodes soak',
      nodes: [done, held],
      poolBlocker: because('SOAKING'),
      expected: { state: 'waiting', code: 'SOAKING' },
    },
    {
      title: 'does not blame nodes that only wait for another zone',
      nodes: [inLaterZone],
      expected: { state: 'waiting' },
    },
    {
      title: 'waits under a limit of 0',
      nodes: [waiting],
      limit: 0,
      expected: { state: 'waiting', code: 'NO_FREE_SLOT' },
    },
    {
      title: 'waits if failures leave a slot for a waiting node',
      nodes: [failed, waiting],
      limit: 2,
      expected: { state: 'waiting' },
    },
    {
      title: 'is stopped once failures use up the limit',
      nodes: [failed, waiting],
      expected: { state: 'stopped', code: 'NODES_FAILED' },
    },
    {
      title: 'is not stopped before a hook has been called',
      nodes: [failed],
      poolBlocker: because('HOOK_DUE'),
      expected: { state: 'waiting', code: 'HOOK_DUE' },
    },
    {
      title: 'is stopped if only failed and held nodes are left',
      nodes: [failed, held],
      limit: 2,
      expected: { state: 'stopped', code: 'NODES_FAILED' },
    },
    {
      title: 'has the blocker of a lost node if no other node has failed',
      nodes: [lost],
      expected: { state: 'stopped', code: 'NODE_LOST' },
    },
    {
      title: 'lists the failures if a retry may help one of them',
      nodes: [lost, failed],
      expected: { state: 'stopped', code: 'NODES_FAILED' },
    },
  ])('$title', ({ nodes, limit = 1, poolBlocker, expected }) => {
    const named = nodes.map((node, index) => ({ ...node, name: `n${index}`, zone: undefined }));

    const { state, blocker } = judgeByNodes(named, limit, poolBlocker);

    expect({ state, code: blocker?.code }).toEqual(expected);
  });
});
