import { describe, expect, it } from '@jest/globals';
import type { ForecastGates } from '../../../src/core/forecast/gates.js';
import type {
  ForecastGroup,
  ForecastInput,
  ForecastNode,
} from '../../../src/core/forecast/input.js';
import { simulate } from '../../../src/core/forecast/simulate.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import { blocked } from '../../../src/objects/blocker.js';
import type { PoolPolicy } from '../../../src/policy/policy.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { budget } from '../../support/builders.js';
import {
  member,
  type MemberTraits,
  minutesAgo,
  now,
  progressWith,
  plainRollout,
  readyPod,
} from '../start-builders.js';

interface Row extends Partial<Omit<ForecastInput, 'simulatedGates'>> {
  readonly rule: string;
  readonly nodes: readonly ForecastNode[];
  readonly policy?: PoolPolicy;
  readonly simulatedGates?: Partial<ForecastGates>;
  /**
   * For each node: the minute at which its update begins, `done` if it takes no time, or the code
   * of its blocker.
   */
  readonly outcomes: Readonly<Record<string, number | string>>;
}

/** Unless a row says otherwise, one node is updated at a time, which takes ten minutes. */
function expectOutcomes({ policy = {}, simulatedGates, outcomes, ...pool }: Row): void {
  const openGates = {
    selectionBlocker: () => undefined,
    userSelectionBlocker: () => undefined,
    nodeBlocker: () => undefined,
  };
  const input = {
    ...plainRollout,
    gates: [],
    maxUnavailable: 1,
    rules: resolveRules(policy),
    simulatedGates: { ...openGates, ...simulatedGates },
    ...pool,
  };
  const { nodes, left } = simulate('test', input, { now, minutesPerNode: 10 });

  const actual = nodes.map(({ name, outcome, blocker, phases: [drain] }) => {
    if (drain === undefined) return [name, blocker?.code ?? outcome];
    return [name, (Date.parse(drain.from) - Date.parse(now)) / 60_000];
  });
  expect(Object.fromEntries(actual)).toEqual(outcomes);
  expect(left).toEqual(
    nodes.filter(({ blocker }) => blocker !== undefined).map(({ name }) => name),
  );
}

const inState =
  (state: ForecastNode['state']) =>
  (name: string, facts: Partial<ForecastNode> = {}, traits?: MemberTraits): ForecastNode => ({
    ...member(name, state, traits),
    ...facts,
  });
const waiting = inState('waiting');
const updating = inState('updating');
const done = inState('done');

const manual = { selection: 'by-user' } as const;
const paused = blocked('PAUSED', 'the pool is paused');
const inMinutes = (minutes: number) => minutesAgo(-minutes);
const heldUntil = (until: string) => ({
  annotations: { 'inplace.gardener.cloud/hold': JSON.stringify({ until }) },
});
const closedFor = (minutes: number) => (time: string) =>
  Date.parse(time) < Date.parse(inMinutes(minutes))
    ? { ...paused, until: inMinutes(minutes) }
    : undefined;
const tracking = (name: string, track: Partial<NonNullable<RolloutProgress['tracked']>[number]>) =>
  progressWith({
    tracked: [{ name, uid: name, startedAt: minutesAgo(5), state: 'updating', ...track }],
  });
const budgetAllowing = (allowed: number) => ({
  pods: [readyPod('a'), readyPod('b')],
  budgets: [budget(2, allowed)],
});

describe('a running update', () => {
  it.each<Row>([
    {
      rule: 'ends ten minutes after it began',
      nodes: [updating('a', { since: minutesAgo(4) }), waiting('b')],
      outcomes: { a: -4, b: 6 },
    },
    {
      rule: 'takes another tenth if it is overdue',
      nodes: [updating('a', { since: minutesAgo(60) }), waiting('b')],
      outcomes: { a: -60, b: 1 },
    },
    {
      rule: 'begins now if its start is unknown',
      nodes: [updating('a'), waiting('b')],
      outcomes: { a: 0, b: 10 },
    },
    {
      rule: 'frees its slot at once if it is over',
      nodes: [updating('a', { stage: 'over' }), waiting('b')],
      outcomes: { a: 'done', b: 0 },
    },
    {
      rule: 'keeps its slot if it never finishes',
      nodes: [updating('a', { obstacle: paused }), waiting('b')],
      outcomes: { a: 'PAUSED', b: 'NO_FREE_SLOT' },
    },
    {
      rule: 'is followed by a second one for a new target',
      nodes: [updating('a', { nextUpdate: {} })],
      outcomes: { a: 10 },
    },
    {
      rule: 'is given back if its drain is impossible',
      nodes: [updating('a', { stage: 'draining' }), waiting('c')],
      ...budgetAllowing(0),
      outcomes: { a: 'DRAIN_IMPOSSIBLE', c: 0 },
    },
    {
      rule: 'goes on if it is past its drain',
      nodes: [updating('a')],
      ...budgetAllowing(0),
      outcomes: { a: 0 },
    },
  ])('$rule', (row) => expectOutcomes(row));
});

describe('a waiting node', () => {
  const limited: ForecastGroup = {
    size: 2,
    surge: 0,
    joining: 0,
    limit: { maxUnavailable: 1, usedUp: () => paused },
  };

  it.each<Row>([
    {
      rule: 'starts when a slot is free',
      nodes: [waiting('a'), waiting('b'), waiting('c')],
      maxUnavailable: 2,
      outcomes: { a: 0, b: 0, c: 10 },
    },
    {
      rule: "waits for its group's own limit",
      nodes: [waiting('a'), waiting('b')],
      groups: [limited],
      maxUnavailable: 2,
      outcomes: { a: 0, b: 10 },
    },
    {
      rule: 'waits for the minReadySeconds of the last node',
      nodes: [waiting('a', { minReadySeconds: 120 }), waiting('b')],
      outcomes: { a: 0, b: 12 },
    },
    {
      rule: 'waits for a budget that another drain uses',
      nodes: [waiting('a'), waiting('b'), waiting('c')],
      ...budgetAllowing(1),
      maxUnavailable: 2,
      outcomes: { a: 0, b: 10, c: 0 },
    },
    {
      rule: 'ignores an impossible budget if its drain is forced',
      nodes: [waiting('a', { settings: { isDrainForced: true } }), waiting('b')],
      ...budgetAllowing(0),
      outcomes: { a: 0, b: 'DRAIN_IMPOSSIBLE' },
    },
    {
      rule: 'needs no free slot if it is down already',
      nodes: [waiting('a'), waiting('b', { isDown: true })],
      outcomes: { a: 'NO_FREE_SLOT', b: 0 },
    },
    {
      rule: 'goes first if a former target left it behind',
      nodes: [waiting('a'), waiting('b')],
      progress: tracking('b', { state: 'waiting' }),
      outcomes: { a: 10, b: 0 },
    },
    {
      rule: "starts when the pool's gates open",
      nodes: [waiting('a')],
      simulatedGates: { selectionBlocker: closedFor(25) },
      outcomes: { a: 25 },
    },
    {
      rule: 'starts when its own gates open',
      nodes: [waiting('a')],
      simulatedGates: { nodeBlocker: (_, time) => closedFor(25)(time) },
      outcomes: { a: 25 },
    },
    {
      rule: 'starts if its hold ends while others are updated',
      nodes: [waiting('a', {}, heldUntil(inMinutes(5))), waiting('b')],
      outcomes: { a: 10, b: 0 },
    },
    {
      rule: 'is left if its hold outlasts all other updates',
      nodes: [waiting('a', {}, heldUntil(inMinutes(60))), waiting('b')],
      outcomes: { a: 'HELD', b: 0 },
    },
    {
      rule: "is left with its own blocker rather than the pool's",
      nodes: [waiting('a', { obstacle: blocked('NOT_READY', 'not ready') }), waiting('b')],
      simulatedGates: { selectionBlocker: () => paused },
      outcomes: { a: 'NOT_READY', b: 'PAUSED' },
    },
    {
      rule: 'is left if it is set aside',
      nodes: [waiting('a'), waiting('b')],
      setAside: new Map([['a', { as: 'repair' }]]),
      outcomes: { a: 'SET_ASIDE', b: 0 },
    },
  ])('$rule', (row) => expectOutcomes(row));
});

describe('the nodes that users have selected', () => {
  const nodes = [waiting('a', manual), waiting('b', manual)];

  it.each<Row>([
    { rule: 'ignore maxUnavailable', nodes, outcomes: { a: 0, b: 0 } },
    {
      rule: 'obey manualMaximumParallel',
      nodes,
      policy: { manualMaximumParallel: 1 },
      outcomes: { a: 0, b: 10 },
    },
    {
      rule: 'obey the limit per label',
      nodes,
      policy: { maxUnavailablePer: { rack: 1 } },
      outcomes: { a: 0, b: 10 },
    },
    { rule: 'obey budgets', nodes, ...budgetAllowing(1), outcomes: { a: 0, b: 10 } },
    {
      rule: 'ignore the gates of automatic selection',
      nodes,
      simulatedGates: { selectionBlocker: () => paused },
      outcomes: { a: 0, b: 0 },
    },
    {
      rule: 'obey the gates of their own selection',
      nodes,
      simulatedGates: { userSelectionBlocker: () => paused },
      outcomes: { a: 'PAUSED', b: 'PAUSED' },
    },
  ])('$rule', (row) => expectOutcomes(row));
});

describe('with surge', () => {
  const surge = { size: 1, surge: 1, joining: 0 };

  it.each<Row>([
    {
      rule: 'updates begin once the new node has joined, and the last old node is removed',
      nodes: [waiting('a'), waiting('b')],
      groups: [{ size: 2, surge: 1, joining: 1 }],
      outcomes: { a: 10 },
    },
    {
      rule: 'a held node is not removed',
      nodes: [done('a'), waiting('b', {}, heldUntil(inMinutes(60)))],
      groups: [surge],
      outcomes: { a: 'done', b: 'HELD' },
    },
    {
      rule: 'a held node that is not ready is removed',
      nodes: [
        done('a'),
        waiting('b', { isDown: true }, { ...heldUntil(inMinutes(60)), ready: false }),
      ],
      groups: [surge],
      outcomes: { a: 'done' },
    },
    {
      rule: 'a node that is being deleted is left to its deletion',
      nodes: [done('a'), waiting('b', { obstacle: blocked('SCALED_DOWN', 'scaled down') })],
      groups: [surge],
      outcomes: { a: 'done', b: 'SCALED_DOWN' },
    },
    {
      rule: 'an unreadable pool loses no node',
      nodes: [done('a'), waiting('b')],
      groups: [surge],
      simulatedGates: { selectionBlocker: () => blocked('UNREADABLE', 'unreadable') },
      outcomes: { a: 'done', b: 'UNREADABLE' },
    },
  ])('$rule', (row) => expectOutcomes(row));
});

describe('a lost node', () => {
  const progress = tracking('x', { state: 'lost', since: minutesAgo(1) });

  it.each<Row>([
    {
      rule: 'keeps its slot for good',
      nodes: [waiting('a')],
      progress,
      outcomes: { a: 'NO_FREE_SLOT', x: 'NODE_LOST' },
    },
    {
      rule: 'leaves the other slots free',
      nodes: [waiting('a'), waiting('b')],
      progress,
      maxUnavailable: 2,
      outcomes: { a: 0, b: 10, x: 'NODE_LOST' },
    },
    {
      rule: 'starts in its slot if it has registered again',
      nodes: [waiting('a'), waiting('x')],
      progress: tracking('x', { state: 'lost', uid: 'earlier' }),
      outcomes: { a: 10, x: 0 },
    },
  ])('$rule', (row) => expectOutcomes(row));
});

describe('an updated node that is down', () => {
  const down = done('a', { isDown: true, stage: 'over', hasSuccess: true }, { ready: false });
  const pool = { progress: tracking('a', { state: 'back' }), maxUnavailable: 2 };

  it.each<Row>([
    {
      rule: 'counts as failed once no node is left to start',
      nodes: [down, waiting('b')],
      ...pool,
      outcomes: { a: 'NODE_WORSE', b: 0 },
    },
    {
      rule: 'does not count as failed while a node waits',
      nodes: [down, waiting('b', { obstacle: paused })],
      ...pool,
      outcomes: { a: 'done', b: 'PAUSED' },
    },
  ])('$rule', (row) => expectOutcomes(row));
});
