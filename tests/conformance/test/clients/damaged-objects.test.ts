import { describe, expect, it } from '@jest/globals';
import { states } from './entries.js';

const now = '2026-11-30T12:00:00Z';
const cycle: Record<string, unknown> = { kind: 'Node' };
for (const key of [
  'metadata',
  'spec',
  'status',
  'labels',
  'annotations',
  'template',
  'class',
  'selector',
]) {
  cycle[key] = cycle;
}
for (const key of [
  'conditions',
  'taints',
  'volumes',
  'ownerReferences',
  'volumesAttached',
  'matchExpressions',
]) {
  cycle[key] = [cycle];
}

/** One value in every place of an object where an object or a list may stand. */
const around = (value: unknown): readonly unknown[] => [
  { metadata: value },
  { spec: value === cycle ? { ...cycle, template: undefined } : value },
  { status: value },
  {
    metadata: {
      labels: value,
      annotations: value,
      ownerReferences: value,
      name: value,
      deletionTimestamp: value,
    },
  },
  {
    spec: {
      taints: value,
      volumes: value,
      selector: value,
      unschedulable: value,
      class: value,
      drainTimeout: value,
    },
  },
  {
    spec: {
      selector: { matchLabels: value, matchExpressions: value },
      volumes: [value],
    },
  },
  {
    status: {
      conditions: value,
      volumesAttached: value,
      disruptedPods: value,
      currentStatus: value,
      phase: value,
    },
  },
  {
    status: {
      conditions: [value],
      volumesAttached: [value],
      currentStatus: { preserveExpiryTime: value, lastUpdateTime: value },
    },
  },
];

/** With a template, an object is no pod. */
const aroundTemplate = (value: unknown): readonly unknown[] => [
  { spec: { template: value } },
  { spec: { template: { metadata: value, spec: value } } },
];
const takesPods = /^(drainBlockers|planDrain|podsToDrain|exclusiveClaims|leftAttached)$/;

const values: readonly (readonly [string, unknown])[] = [
  ['nothing', null],
  ['no value', undefined],
  ['a number', 5],
  ['no number', Number.NaN],
  ['a text', 'text'],
  ['a list', []],
  ['a list of nothing', [null]],
  ['an object', {}],
  ['an object without prototype', Object.create(null)],
  ['a cycle', cycle],
  ['a big number', 10n],
  ['a symbol', Symbol('s')],
  ['a function', () => 1],
];

const claim = { target: 't', since: now };
const context = { vocabulary: 'shipped', now, owner: 'us', claim } as const;
const effects = [...new Set(states.transitions.flatMap(({ then }) => then))];
const attempt = { bootID: 'b', started: now };
const limits = { attemptMilliseconds: 1, evictions: 1 };
const listing = (odd: never) => ({
  deployments: [odd],
  machineSets: [odd],
  machines: [odd],
  nodes: [odd],
  pods: [odd],
  budgets: [odd],
});
const selectsAll = { metadata: { name: 'b' }, spec: { selector: {} } };

/** Every public function that is handed an object of a cluster. */
const questions: Readonly<Record<string, (odd: never) => unknown>> = {
  decodeNode: (odd) => states.decodeNode(odd),
  readMarks: (odd) => states.readMarks(odd),
  lint: (odd) => states.lint(odd),
  readiness: (odd) => states.readiness(odd),
  conditionOf: (odd) => states.conditionOf(odd),
  hasRelevantChange: (odd) => [
    states.hasRelevantChange(odd, {}),
    states.hasRelevantChange({}, odd),
  ],
  encodeEffects: (odd) => effects.map((effect) => states.encodeEffects(odd, [effect], context)),
  attemptPatch: (odd) => states.attemptPatch(odd, attempt),
  resultPatch: (odd) => states.resultPatch(odd, 'gep', { result: 'successful', attempt }),
  drainBlockers: (odd) => [
    states.drainBlockers([odd], [selectsAll as never, odd]),
    states.drainBlockers([{}], [odd]),
  ],
  isImpossible: (odd) => states.isImpossible(odd),
  forceReason: (odd) =>
    states.forceReason({
      machine: odd,
      node: odd,
      since: now,
      now,
      timeoutMilliseconds: 1,
      isMeltdown: false,
    }),
  planDrain: (odd) =>
    states.planDrain({
      pods: [odd],
      evictions: {},
      force: undefined,
      limits,
      now,
      maximumParallel: 1,
    }),
  podsToDrain: (odd) => states.podsToDrain([odd, odd]),
  exclusiveClaims: (odd) => states.exclusiveClaims([odd, odd]),
  leftAttached: (odd) => states.leftAttached(odd, [odd], {}),
  deletionOrder: (odd) => states.deletionOrder([odd, odd], now),
  poolNameOf: (odd) => states.poolNameOf(odd),
  readRecord: (odd) => states.readRecord(odd),
  poolRecordOf: (odd) => states.poolRecordOf([odd, odd]),
  recordedNodes: (odd) => states.recordedNodes([odd, odd]),
  recordHolder: (odd) => states.recordHolder([odd, odd]),
  templateHashOf: (odd) => states.templateHashOf(odd),
  viewPool: (odd) => states.viewPool(listing(odd)),
  planPool: (odd) => states.planPool(listing(odd), {}, now),
  explain: (odd) => states.explain(listing(odd), {}, now),
  requeueAfter: (odd) => states.requeueAfter(listing(odd), now),
  planRollout: (odd) => states.planRollout(listing(odd), {}, { now }),
};

describe.each(Object.entries(questions))('%s', (name, ask) => {
  it.each(values)('does not throw where %s stands', (_, value) => {
    const objects = [...around(value), ...(takesPods.test(name) ? [] : aroundTemplate(value))];
    for (const odd of objects) expect(() => ask(odd as never)).not.toThrow();
  });
});

it('poolSnapshots does not throw whatever its objects are', () => {
  const odd = values.flatMap(([, value]) => [
    value,
    ...around(value),
    ...aroundTemplate(value),
  ]) as never;
  expect(() =>
    states.poolSnapshots({
      deployments: odd,
      machineSets: odd,
      machines: odd,
      nodes: odd,
      pods: odd,
      budgets: odd,
    }),
  ).not.toThrow();
});

it.each(values)('a planner skips %s in its lists', (_, value) => {
  expect(() => states.explain(listing(value as never), {}, now)).not.toThrow();
});
