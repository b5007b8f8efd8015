import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { createManualClock, KubeError } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import type { Write } from '@gardener-inplace/rollout';
import { describe, expect, it } from '@jest/globals';
import { readNode } from '../src/loop/cached-objects.js';
import type { Step } from '../src/loop/driver.js';
import { ChangeFilter } from '../src/node-pools/change-filter.js';
import { mustPlanAgainAtOnce } from '../src/node-pools/driver.js';
import { FailureHandler } from '../src/node-pools/failures.js';
import { RunEnding } from '../src/node-pools/run-ending.js';
import { createNewWarningFilter } from '../src/node-pools/warnings.js';

const record = { isRequired: true, isRecord: true } as Step;

describe('the end of a run', () => {
  it.each([
    [['abort'], undefined],
    [['plan', 'error'], 'the plan'],
    [['error', 'plan'], 'the error'],
    [['abort', 'error'], undefined],
    [['error', 'abort'], 'the error'],
    [['abort', 'plan'], 'the plan'],
  ])('after %j yields %s', (events, expected) => {
    const caller = new AbortController();
    const ending = new RunEnding<string>(caller.signal);
    for (const event of events) {
      if (event === 'abort') caller.abort();
      if (event === 'plan') ending.endWithPlan('the plan');
      if (event === 'error') ending.endWithError(new Error('the error'));
    }

    let result: string | undefined;
    try {
      result = ending.planOrThrow();
    } catch (error) {
      result = (error as Error).message;
    }
    expect(result).toBe(expected);
  });
});

describe('the next pass', () => {
  const hooks = [{ name: 'chat', url: 'https://chat.example' }];
  it.each([
    ['follows an eviction at once', [record, { isRequired: false } as Step], {}, true],
    ['follows a record at once if the policy has hooks', [record], { hooks }, true],
    ['waits after a record without hooks', [record], {}, false],
    ['waits after another write', [{ isRequired: true } as Step], { hooks }, false],
  ])('%s', (_, applied, policy, expected) => {
    expect(mustPlanAgainAtOnce(applied, policy)).toBe(expected);
  });
});

describe('a change causes a plan', () => {
  const node = (name: string, pool: string) =>
    ({ metadata: { name, labels: { pool } } }) as unknown as CheckedObject<Node>;
  const pod = (nodeName: string, uid: string) =>
    ({
      metadata: { ownerReferences: [{ uid }] },
      value: { spec: { nodeName } },
    }) as unknown as CheckedObject<Pod>;
  const budget = (namespace: string) =>
    ({ metadata: { namespace } }) as CheckedObject<PodDisruptionBudget>;
  const drained = readNode({
    metadata: { name: 'z' },
    status: { conditions: [{ type: 'InPlaceUpdate', status: 'True', reason: 'DrainSuccessful' }] },
  });
  const cordoned = readNode({
    metadata: { name: 'z', annotations: { [marks.cordonOwner]: 'cpu' } },
    spec: { unschedulable: true },
  });

  it.each<[string, (filter: ChangeFilter) => boolean, boolean, boolean]>([
    ['a member', (filter) => filter.matchesNode(node('new', 'gpu')), true, true],
    ['a node that was read', (filter) => filter.matchesNode(node('a', 'cpu')), true, false],
    ['another node', (filter) => filter.matchesNode(node('z', 'cpu')), false, false],
    ['a node that Gardener has drained', (filter) => filter.matchesNode(drained), true, false],
    ['a node that another pool cordoned', (filter) => filter.matchesNode(cordoned), true, false],
    ['a pod on a node that was read', (filter) => filter.matchesPod(pod('a', 'db')), true, false],
    ['a pod of a followed workload', (filter) => filter.matchesPod(pod('z', 'web')), true, false],
    ['another pod', (filter) => filter.matchesPod(pod('z', 'db')), false, false],
    ['a budget beside the pods', (filter) => filter.matchesBudget(budget('lab')), true, false],
    ['another budget', (filter) => filter.matchesBudget(budget('ops')), false, false],
  ])('%s', (_, matches, duringRollout, afterRollout) => {
    const filter = new ChangeFilter({ pool: 'gpu' });
    filter.setDependencies({
      nodes: new Set(['a']),
      namespaces: new Set(['lab']),
      workloads: new Set(['web']),
    });
    expect(matches(filter)).toBe(duringRollout);
    filter.clearDependencies();
    expect(matches(filter)).toBe(afterRollout);
  });
});

describe('failed requests', () => {
  const unavailable = new KubeError({ code: 503, reason: 'ServiceUnavailable', message: 'down' });

  function start(isBusy = false) {
    const clock = createManualClock();
    const ending = new RunEnding(new AbortController().signal);
    const warnings: string[] = [];
    const failures = new FailureHandler({
      pool: 'gpu',
      clock,
      isDryRun: false,
      ending,
      isBusy: () => isBusy,
      onWarning: (text) => warnings.push(text),
    });
    return { clock, ending, warnings, failures };
  }

  function refuseRecord(failures: FailureHandler, verb: string, code: 403 | 409): void {
    const write = { verb, object: { namespace: 'ops', name: 'gpu' } } as Write;
    const reason = code === 403 ? 'Forbidden' : 'Conflict';
    const error = new KubeError({ code, reason, message: 'no' });
    failures.onStep(record, {
      done: false,
      write,
      why: 'no',
      error,
      isConflictOrGone: code === 409,
    });
  }

  it.each([
    { minutes: 9, isBusy: false, hasEnded: false },
    { minutes: 10, isBusy: false, hasEnded: true },
    { minutes: 20, isBusy: true, hasEnded: false },
  ])('in an outage: %j', async ({ minutes, isBusy, hasEnded }) => {
    const { clock, ending, failures } = start(isBusy);
    for (let minute = 0; minute <= minutes; minute += 1) {
      failures.onFailure(unavailable);
      await clock.advance(60_000);
    }
    expect(ending.signal.aborted).toBe(hasEnded);
  });

  it.each([
    { seconds: 9, hasSeenLease: false, hasEnded: false },
    { seconds: 10, hasSeenLease: false, hasEnded: true },
    { seconds: 10, hasSeenLease: true, hasEnded: false },
  ])('if the Lease may not be created: %j', async ({ seconds, hasSeenLease, hasEnded }) => {
    const { clock, ending, failures } = start();
    if (hasSeenLease) failures.onLeaseSeen();
    refuseRecord(failures, 'create', 403);
    await clock.advance(seconds * 1000);
    refuseRecord(failures, 'create', 403);
    expect(ending.signal.aborted).toBe(hasEnded);
  });

  it('make the program unready at the sixth conflict in a row on the Lease', () => {
    const { failures } = start();
    failures.onPassSucceeded();
    for (let conflicts = 0; conflicts < 5; conflicts += 1) refuseRecord(failures, 'patch', 409);
    expect(failures.whyNotReady()).toBeUndefined();
    refuseRecord(failures, 'patch', 409);
    expect(failures.whyNotReady()).toBe(
      'the Lease ops/gpu changes faster than it can be written to',
    );
  });

  it('cause one warning about a failing read, until a pass succeeds', () => {
    const { failures, warnings } = start();
    failures.onInterrupted('first');
    failures.onInterrupted('second');
    failures.onPassSucceeded();
    failures.onInterrupted('third');
    expect(warnings).toEqual(['first', 'third']);
  });
});

it('a warning is repeated only after a plan without it', () => {
  const warnings: string[] = [];
  const warnIfNew = createNewWarningFilter((text) => warnings.push(text));
  for (const list of [['a'], ['a', 'b'], ['b'], ['a', 'b']]) warnIfNew(list);
  expect(warnings).toEqual(['a', 'b', 'a']);
});
