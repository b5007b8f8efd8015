import { describe, expect, it } from '@jest/globals';
import { buildProbes, type Probe, summarizeCheckResults } from '../../../src/core/calls/checks.js';
import { awaitedHook, followHooks } from '../../../src/core/calls/hooks.js';
import { decideCalls, recordedActions } from '../../../src/core/gates/calls.js';
import { observe } from '../../../src/core/observation.js';
import type { UnreleasedSlot } from '../../../src/core/outcome.js';
import type { CallAnswer, CheckResult, HookedNode } from '../../../src/core/record/calls.js';
import { withRecordedActions } from '../../../src/policy/actions.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { member, minutesAgo, now, poolContext, type PoolTraits } from '../start-builders.js';

const url = 'https://example.invalid';
const checks = [{ name: 'ceph', url, when: 'before' }] as const;
const hooks = [{ name: 'silence', url }];
const earlier = minutesAgo(5);

const passed: CallAnswer = { isOk: true, detail: 'ok', at: now };
const failed: CallAnswer = { isOk: false, detail: 'answered 503', at: now };
const checkOf = (node: string): string => `check/ceph/before/${node}/`;

const entry = (event: HookedNode['event'], due: readonly string[] = [], node = 'a') => ({
  node,
  event,
  since: earlier,
  due,
});

describe('a check', () => {
  const answered = (secondsAgo: number) => ({
    [checkOf('a')]: { ...passed, at: minutesAgo(secondsAgo / 60) },
  });
  const stored = (isOk: boolean, node = 'a'): { checks: CheckResult[] } => ({
    checks: [{ name: 'ceph', when: 'before', isOk, node, since: earlier }],
  });

  it.each<PoolTraits & { rule: string; state: Probe['state'] }>([
    { rule: 'is unknown without an answer', state: 'unknown' },
    { rule: 'fails by its answer', answers: { [checkOf('a')]: failed }, state: 'failed' },
    { rule: 'passes for 20 seconds plus its timeout', answers: answered(30), state: 'passed' },
    { rule: 'is unknown after that', answers: answered(31), state: 'unknown' },
    { rule: 'takes an answer from the near future', answers: answered(-19), state: 'passed' },
    { rule: 'ignores one from further ahead', answers: answered(-20), state: 'unknown' },
    { rule: 'keeps a stored failure', progress: stored(false), state: 'failed' },
    { rule: 'ignores the failure of another node', progress: stored(false, 'b'), state: 'unknown' },
    { rule: 'does not pass by a stored result', progress: stored(true), state: 'unknown' },
  ])('$rule', ({ state, ...pool }) => {
    const context = poolContext({ policy: { checks }, ...pool });
    expect(buildProbes(context, 'before', 'a')).toMatchObject([{ state }]);
  });

  it.each<PoolTraits & { rule: string; isOk: boolean; since: string }>([
    {
      rule: 'keeps its stored time while it passes',
      answers: answered(0),
      isOk: true,
      since: earlier,
    },
    { rule: 'keeps its stored result without an answer', isOk: true, since: earlier },
    { rule: 'stores a new result', answers: { [checkOf('a')]: failed }, isOk: false, since: now },
  ])('$rule', ({ isOk, since, ...pool }) => {
    const context = poolContext({ policy: { checks }, progress: stored(true), ...pool });
    const results = summarizeCheckResults(context, buildProbes(context, 'before', 'a'));
    expect(results).toMatchObject([{ isOk, since }]);
  });
});

describe('the hooks', () => {
  interface Row extends PoolTraits {
    readonly rule: string;
    readonly slot?: UnreleasedSlot;
    readonly expected: readonly Partial<HookedNode>[];
  }

  const updating = [member('a', 'updating')];
  const degraded: UnreleasedSlot = { code: 'NODE_WORSE', cause: 'is degraded', isFailed: false };
  const isDue = { hooks: [entry('updated', ['silence'])] };
  const answer = (result: CallAnswer) => ({ [`hook/silence/updated/a/${earlier}`]: result });

  it.each<Row>([
    { rule: 'learn nothing about an unannounced node', progress: {}, expected: [] },
    {
      rule: 'learn late of an update that something else started',
      nodes: updating,
      progress: {},
      expected: [{ event: 'before', due: ['silence'] }],
    },
    { rule: 'learn that a node is updated', expected: [{ event: 'updated', due: ['silence'] }] },
    { rule: 'learn of a failure', nodes: [member('a', 'failed')], expected: [{ event: 'failed' }] },
    {
      rule: 'learn of a canceled start',
      nodes: [member('a', 'waiting')],
      expected: [{ event: 'cancelled' }],
    },
    { rule: 'treat a removed node as canceled', nodes: [], expected: [{ event: 'cancelled' }] },
    { rule: 'wait while a node is degraded', slot: degraded, expected: [{ event: 'before' }] },
    {
      rule: 'do not wait for the checks after a node',
      slot: { ...degraded, isCheck: true },
      expected: [{ event: 'updated' }],
    },
    {
      rule: 'are done after their success',
      progress: isDue,
      answers: answer(passed),
      expected: [],
    },
    {
      rule: 'stay due after a failure',
      progress: isDue,
      answers: answer(failed),
      expected: [{ due: ['silence'], failure: 'answered 503' }],
    },
    {
      rule: 'are done after any answer if they are notifications',
      policy: { hooks: [{ name: 'silence', url, notification: true }] },
      progress: isDue,
      answers: answer(failed),
      expected: [],
    },
    {
      rule: 'are no longer due once they have left the policy',
      progress: { hooks: [entry('updated', ['removed'])] },
      expected: [],
    },
  ])('$rule', ({ slot, expected, ...pool }) => {
    const progress = { hooks: [entry('before')] };
    const context = poolContext({ policy: { hooks }, progress, ...pool });
    const unreleasedSlots = new Map(slot === undefined ? [] : [['a', slot]]);

    expect(followHooks({ driverView: context, context, unreleasedSlots }, [])).toMatchObject(
      expected,
    );
  });
});

describe('the checks after a node', () => {
  it.each<{ rule: string; stored: readonly HookedNode[]; awaited?: string }>([
    { rule: 'wait for no hook of an unannounced node', stored: [] },
    {
      rule: 'wait until the hooks learn of its return',
      stored: [entry('before')],
      awaited: 'silence',
    },
    {
      rule: 'wait for a due hook',
      stored: [entry('updated', ['silence'])],
      awaited: 'silence',
    },
    { rule: 'do not wait for a hook that has run', stored: [entry('updated')] },
  ])('$rule', ({ stored, awaited }) => {
    const context = poolContext({ policy: { hooks }, progress: { hooks: stored } });
    expect(awaitedHook(context, 'a')?.name).toBe(awaited);
  });
});

describe('of the next two nodes', () => {
  interface Row extends PoolTraits {
    readonly rule: string;
    readonly start: readonly string[];
    /** As `kind node`. Default: a check for each node. */
    readonly calls?: readonly string[];
    readonly code?: string;
  }

  const onlyA = { [checkOf('a')]: passed };
  const inWaves = { checks, waitForPods: true };

  it.each<Row>([
    { rule: 'both start without checks and hooks', policy: {}, start: ['a', 'b'], calls: [] },
    {
      rule: 'the one with a passed check starts',
      answers: onlyA,
      start: ['a'],
      code: 'CHECK_PENDING',
    },
    {
      rule: 'none starts a wave before all answers',
      policy: inWaves,
      answers: onlyA,
      start: [],
      code: 'CHECK_PENDING',
    },
    {
      rule: 'one starts a wave if the check of the other has failed',
      policy: inWaves,
      answers: { ...onlyA, [checkOf('b')]: failed },
      start: ['a'],
      code: 'CHECK_FAILED',
    },
    {
      rule: 'no hook is called before it is stored',
      policy: { hooks },
      start: [],
      calls: [],
      code: 'HOOK_DUE',
    },
    {
      rule: 'the one whose hooks have run starts',
      policy: { hooks },
      progress: { hooks: [entry('before'), entry('before', ['silence'], 'b')] },
      start: ['a'],
      calls: ['hook b'],
      code: 'HOOK_DUE',
    },
    {
      rule: 'none is checked while a hook is due after another node',
      policy: { checks, hooks },
      progress: { hooks: [entry('updated', ['silence'], 'c')] },
      start: [],
      calls: ['hook c'],
      code: 'HOOK_DUE',
    },
    {
      rule: 'none starts if the policy lacks a recorded check',
      policy: { checks: [{ name: 'ceph', when: 'after' }] },
      start: [],
      calls: [],
      code: 'CHECK_MISSING',
    },
  ])('$rule', ({ start, calls = ['check a', 'check b'], code, ...pool }) => {
    const nodes = [member('a', 'waiting'), member('b', 'waiting')];
    const context = poolContext({ nodes, policy: { checks }, answers: {}, ...pool });
    const gate = decideCalls(context, observe(context), ['a', 'b']);

    expect({
      start: gate.start,
      calls: gate.calls.map(({ kind, node }) => `${kind} ${node}`),
      code: (gate.unfinished ?? gate.blocker)?.code,
    }).toEqual({ start, calls, code });
  });
});

it.each([
  { rule: 'a check is told of another running update', state: 'updating', othersAway: 1 },
  { rule: 'a check is not told of a finished update', state: 'done', othersAway: 0 },
] as const)('$rule', ({ state, othersAway }) => {
  const context = poolContext({
    nodes: [member('a', 'waiting'), member('b', state)],
    policy: { checks },
  });
  const observation = observe(context);
  const progress = { ...observation.progress, running: [{ name: 'a' }, { name: 'b' }] };

  const { calls } = decideCalls(context, Object.assign(observation, { progress }), ['a']);
  expect(calls).toMatchObject([{ node: 'a', othersAway }]);
});

it('a record names each check and each due hook once', () => {
  const recorded = recordedActions({
    checks: [
      { name: 'ceph', when: 'before' },
      { name: 'ceph', when: 'after' },
      { name: 'gpu', when: 'after' },
    ],
    hooks: [entry('before', ['silence']), entry('updated', ['silence'], 'b')],
  });

  expect(recorded).toEqual({
    checks: [
      { name: 'ceph', when: 'both' },
      { name: 'gpu', when: 'after' },
    ],
    hooks: [{ name: 'silence' }],
  });
});

it('a recorded hook with an empty name is refused before any gate sees it', () => {
  const policy = withRecordedActions({}, recordedActions({ hooks: [entry('updated', [''])] }));
  expect(() => resolveRules(policy)).toThrow('policy.hooks[0].name must be a name');
});
