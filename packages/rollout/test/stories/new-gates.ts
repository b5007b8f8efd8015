// Pool gates that only these stories have, so that no planner, report or forecast can know them by
// name. It is 12:00.
import { poolGates } from '../../src/core/gates/gates.js';
import type { RolloutContext } from '../../src/core/types.js';
import { createBlocker } from '../../src/objects/blocker.js';
import { changes, inTurn, minutesPass, type Story } from './story.js';
import { type Rollout, third } from './world.js';

/** Minutes after 12:00. */
interface Period {
  readonly from?: number;
  /** Default: until it is lifted. */
  readonly until?: number;
}

/** Holds during the period that an annotation on any node of the pool names. */
const gate =
  (code: string) =>
  ({ nodes, now }: RolloutContext) => {
    const text = nodes
      .map(({ node }) => node.metadata?.annotations?.[`example.com/${code}`])
      .find(Boolean);
    if (text === undefined) return undefined;
    const { from, until } = JSON.parse(text) as { from: string; until?: string };
    const isOver = until !== undefined && Date.parse(now) >= Date.parse(until);
    return Date.parse(now) < Date.parse(from) || isOver
      ? undefined
      : createBlocker({ code, cause: 'the pool must not change', until });
  };

/** It spares the nodes that users select. */
const audit = (rollout: RolloutContext, candidates: unknown) =>
  candidates === undefined ? undefined : gate('AUDIT')(rollout);

/** Jest loads the sources anew for each test file, so no other file gets these gates. */
export const addNewGates = (): unknown =>
  Object.assign(poolGates, [...poolGates, gate('FREEZE'), gate('BACKUP'), audit]);

const annotate = (code: string, text: string | null) =>
  changes(third, { metadata: { annotations: { [`example.com/${code}`]: text } } });

export const holds =
  (code: 'FREEZE' | 'BACKUP' | 'AUDIT', { from = 0, until }: Period) =>
  (pool: Rollout) =>
    annotate(
      code,
      JSON.stringify({ from: pool.time(from), until: until && pool.time(until) }),
    )(pool);

export const newGates: readonly Story[] = [
  {
    title: 'a new gate with an end delays the rollout until then',
    steps: [
      [holds('FREEZE', { until: 30 }), '→ waiting: 1 FREEZE'],
      [minutesPass(29), '→ waiting: 1 FREEZE'],
      [minutesPass(1), '1 2 3 → done'],
    ],
  },
  {
    title: 'so does a gate that is hidden behind it',
    steps: [
      [
        inTurn(holds('FREEZE', { until: 20 }), holds('BACKUP', { from: 10, until: 40 })),
        '→ waiting: 1 FREEZE',
      ],
      [minutesPass(39), '→ waiting: 1 BACKUP'],
      [minutesPass(1), '1 2 3 → done'],
    ],
  },
  {
    title: 'so does a gate that closes during the rollout',
    steps: [
      [holds('FREEZE', { from: 15, until: 50 }), '1 2 → waiting: 3 FREEZE'],
      [minutesPass(29), '→ waiting: 3 FREEZE'],
      [minutesPass(1), '3 → done'],
    ],
  },
  {
    title: 'a gate without an end stops the rollout, also behind one with an end',
    steps: [
      [inTurn(holds('FREEZE', { until: 20 }), holds('BACKUP', {})), '→ waiting: 1 FREEZE'],
      [minutesPass(20), '→ waiting: 1 BACKUP'],
      [annotate('BACKUP', null), '1 2 3 → done'],
    ],
  },
  {
    title: 'a gate may spare the nodes that users select',
    steps: [
      [holds('AUDIT', { until: 30 }), '→ waiting: 1 AUDIT', { schedule: '1 2 3 → done' }],
      [minutesPass(30), '1 2 3 → done', { schedule: '→ done' }],
    ],
  },
  {
    title: 'a window that closes before the gate opens is missed',
    policy: { window: { start: '12:00', end: '12:35' } },
    notFor: 'schedule',
    steps: [
      [holds('FREEZE', { until: 30 }), '→ waiting: 1 FREEZE'],
      [minutesPass(24 * 60 - 1), '→ waiting: 1 WINDOW_CLOSED'],
      [minutesPass(1), '1 2 3 → done'],
    ],
  },
];
