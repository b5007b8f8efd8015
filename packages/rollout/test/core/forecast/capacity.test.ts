import { describe, expect, it } from '@jest/globals';
import { Capacity } from '../../../src/core/forecast/capacity.js';
import type { ForecastGroup } from '../../../src/core/forecast/input.js';
import type { SimulatedNode } from '../../../src/core/forecast/simulated-nodes.js';
import type { SetAsideNodes } from '../../../src/core/record/set-aside.js';
import { blocked } from '../../../src/objects/blocker.js';
import { member } from '../start-builders.js';

interface Pool {
  readonly rule: string;
  /** Their names are `n0`, `n1` and so on. */
  readonly nodes: readonly Partial<SimulatedNode>[];
  readonly group?: Partial<ForecastGroup>;
  readonly lost?: readonly string[];
  readonly setAside?: SetAsideNodes;
}

const waiting = { state: 'waiting' } as const;
const updating = { state: 'updating' } as const;
const done = { state: 'done', hasTarget: true } as const;
const down = { ...waiting, isDown: true };
const ownLimit = { limit: { maxUnavailable: 1, usedUp: () => blocked('SLOT', 'own limit') } };

/** The pool has one group, and may have two unavailable nodes. */
function count({ nodes, lost = [], setAside = new Map(), ...pool }: Pool) {
  const group = { size: nodes.length, surge: 0, joining: 0, ...pool.group };
  const capacity = new Capacity({ maxUnavailable: 2, setAside }, [group], lost);
  for (const [index, facts] of nodes.entries()) {
    capacity.add({ ...member(`n${index}`, 'waiting'), group, hasTarget: false, ...facts });
  }
  return { capacity, group };
}

describe('the free slots of a pool', () => {
  it.each<Pool & { free: number }>([
    { rule: 'are its limit while all nodes work', nodes: [waiting, done], free: 2 },
    { rule: 'are used by an update', nodes: [updating, waiting], free: 1 },
    { rule: 'are used by a failed node', nodes: [{ state: 'failed' }, waiting], free: 1 },
    { rule: 'are used by a node that is down', nodes: [down, waiting], free: 1 },
    {
      rule: 'are used by a waiting node that does not work',
      nodes: [{ isWorking: false }, waiting],
      free: 1,
    },
    {
      rule: 'are not used by a node that is set aside',
      nodes: [down, waiting],
      setAside: new Map([['n0', { as: 'repair' }]]),
      free: 2,
    },
    { rule: 'are used by a lost node', nodes: [waiting], lost: ['x'], free: 1 },
    {
      rule: 'are used once by a lost node that its group misses',
      nodes: [waiting, done],
      group: { size: 3 },
      lost: ['x'],
      free: 1,
    },
    {
      rule: 'grow with an available surge node',
      nodes: [waiting, waiting, done],
      group: { size: 2, surge: 1 },
      free: 3,
    },
    {
      rule: 'do not grow with a node that is about to be removed',
      nodes: [waiting, done, done],
      group: { size: 2, surge: 1 },
      free: 2,
    },
  ])('$rule', ({ free, ...pool }) => {
    expect(count(pool).capacity.countFreeSlots()).toBe(free);
  });
});

describe('a group', () => {
  it.each<Pool & { room: object }>([
    { rule: 'has no limit by default', nodes: [waiting], room: { free: Infinity } },
    {
      rule: 'uses its own limit up',
      nodes: [updating, waiting],
      group: ownLimit,
      room: { free: 0 },
    },
    {
      rule: 'has the updates left that have not begun',
      nodes: [done, updating, waiting],
      room: { remaining: 1 },
    },
    {
      rule: 'covers no node if none is down',
      nodes: [waiting],
      room: { coversUnavailable: false },
    },
    {
      rule: 'covers a node that is down within the limits',
      nodes: [down, updating],
      room: { coversUnavailable: true },
    },
    {
      rule: 'does not cover it beyond its own limit',
      nodes: [down, updating],
      group: ownLimit,
      room: { coversUnavailable: false },
    },
  ])('$rule', ({ room, ...pool }) => {
    const { capacity, group } = count(pool);
    expect(capacity.roomIn(group, [])).toMatchObject({ ...room });
  });

  it.each<Pool & { surplus: string[] }>([
    { rule: 'keeps its outdated nodes while it needs them', nodes: [waiting, done], surplus: [] },
    {
      rule: 'gives them up once it has enough updated ones',
      nodes: [waiting, done],
      group: { size: 1 },
      surplus: ['n0'],
    },
    {
      rule: 'keeps a node whose update has begun',
      nodes: [updating, done],
      group: { size: 1 },
      surplus: [],
    },
  ])('$rule', ({ surplus, ...pool }) => {
    expect(
      count(pool)
        .capacity.listSurplus()
        .map(({ name }) => name),
    ).toEqual(surplus);
  });

  it.each<Pool & { waits: boolean }>([
    {
      rule: 'waits for a surge node to join',
      nodes: [waiting, waiting],
      group: { surge: 1, joining: 1 },
      waits: true,
    },
    {
      rule: 'does not wait for a new node without surge',
      nodes: [waiting, waiting],
      group: { joining: 1 },
      waits: false,
    },
    {
      rule: 'with surge waits for an updated node that is down',
      nodes: [waiting, { ...done, isDown: true }],
      group: { surge: 1 },
      waits: true,
    },
    {
      rule: 'with surge does not wait for an outdated one',
      nodes: [down, done],
      group: { surge: 1 },
      waits: false,
    },
  ])('$rule', ({ waits, ...pool }) => {
    expect(count(pool).capacity.surgeBlocker() !== undefined).toBe(waits);
  });

  it.each<Pool & { code?: string }>([
    { rule: 'has no blocker while a slot is free', nodes: [updating, waiting] },
    {
      rule: "names the pool's limit if that is used up",
      nodes: [updating, updating],
      code: 'NO_FREE_SLOT',
    },
    {
      rule: 'names its own limit first',
      nodes: [updating, updating],
      group: ownLimit,
      code: 'SLOT',
    },
  ])('$rule', ({ code, ...pool }) => {
    const { capacity, group } = count(pool);
    expect(capacity.limitBlocker(group)?.code).toBe(code);
  });
});
