import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { hostReportOf } from '@gardener-inplace/node-state/agent';
import { forecastPool } from '../../src/index.js';
import { policySchema } from '../../src/policy.js';
import { keyRows, policyKeys } from '../../src/policy/keys.js';
import { Cluster, complete, label } from '../drivers/nodes/in-place-pools.js';

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly enum?: readonly string[];
}

/** Every key, field and listed value, such as `hooks when before`. */
const wordsOf = ({ properties = {}, items, enum: values = [] }: Schema): readonly string[] => [
  ...Object.entries(properties).flatMap(([key, schema]) => [
    key,
    ...wordsOf(schema).map((word) => `${key} ${word}`),
  ]),
  ...(items === undefined ? [] : wordsOf(items)),
  ...values,
];

// If this fails, give the new key's row an `agentLevel`. For a new field or value, extend
// `listAgentNeeds`.
it('exactly the keys that an agent of level 1 knows need no newer agent, and their later fields are known', () => {
  const known = readFileSync(
    new URL('agent-level-1/policy-words.golden.txt', import.meta.url),
    'utf8',
  );
  const later = ['checks headers', 'hooks headers', 'hooks body', 'hooks notification'];
  const first = keyRows.filter(([, { agentLevel = 1 }]) => agentLevel < 2);
  const properties = Object.fromEntries(
    first.map(([key]) => [key, policySchema.properties[key] as Schema]),
  );
  expect(new Set(wordsOf({ properties }))).toEqual(
    new Set([...known.trim().split('\n'), ...later]),
  );
});

describe('a pool with a key that needs agents of level 3', () => {
  const policy = { maximumParallelEvictions: 5 };
  beforeEach(() => {
    Reflect.set(policyKeys.maximumParallelEvictions, 'agentLevel', 3);
  });
  afterEach(() => {
    Reflect.deleteProperty(policyKeys.maximumParallelEvictions, 'agentLevel');
  });

  const withLevel = (cluster: Cluster, name: string, agentLevel: number | undefined): Cluster => {
    const report = JSON.stringify({ ...hostReportOf(cluster.node(name)), agentLevel });
    return cluster.patch(name, { metadata: { annotations: { [marks.hostReport]: report } } });
  };

  it.each([undefined, 2])(
    'updates the other nodes, names the key, and waits until an agent of level %s is upgraded',
    (level) => {
      const cluster = new Cluster('abc', { policy }).report('abc', 'outdated');
      for (const [name, agentLevel] of Object.entries({ a: level, b: 3, c: 4 })) {
        withLevel(cluster, name, agentLevel);
      }
      expect([cluster.finish(), cluster.away(), cluster.waitsFor('a')]).toEqual([
        ['b', 'c'],
        '',
        'AGENT_TOO_OLD',
      ]);
      expect(findCondition(cluster.pools.get('metal'), 'Complete')).toMatchObject({
        status: 'False',
        message: expect.stringMatching(
          /the agent on a does not know maximumParallelEvictions in spec.policy.*upgrade the agent/,
        ),
      });
      expect([withLevel(cluster, 'a', 3).finish(), cluster.conditions()]).toEqual([
        ['a'],
        complete,
      ]);
    },
  );

  it('goes on with old agents once the key is removed', () => {
    const cluster = new Cluster('a', { policy }).report('a', 'outdated');
    expect([
      cluster.finish(),
      cluster.apply({ policy: {} }).finish(),
      cluster.conditions(),
    ]).toEqual([[], ['a'], complete]);
  });

  it('is complete if the hosts of its old agents need nothing', () => {
    expect(new Cluster('ab', { policy }).report('ab', 'up-to-date').settle().conditions()).toBe(
      complete,
    );
  });

  it('does not start a node that a user selects', () => {
    const cluster = new Cluster('a', { policy, orchestrationType: 'Manual' })
      .report('a', 'outdated')
      .settle();
    cluster.patch('a', label(marks.selected, 'true'));
    expect([cluster.finish(), cluster.away(), cluster.waitsFor('a')]).toEqual([
      [],
      '',
      'AGENT_TOO_OLD',
    ]);
    expect(withLevel(cluster, 'a', 3).finish()).toEqual(['a']);
  });

  it('gives a draining node back when the key is added, and lets a running update end', () => {
    const cluster = new Cluster('ab', { policy: { maxUnavailable: 2 } }, [
      {
        metadata: {
          namespace: 'lab',
          name: 'web',
          finalizers: ['slow'],
          deletionTimestamp: '2099-01-01T00:00:00Z',
        },
        spec: { nodeName: 'b' },
      },
    ]);
    cluster.report('ab', 'outdated').settle();
    expect([cluster.inPhase('Ready'), cluster.inPhase('Draining')]).toEqual(['a', 'b']);
    cluster.apply({ policy }).update('a');
    expect([cluster.away(), cluster.plan().status.updatedNodes, cluster.waitsFor('b')]).toEqual([
      '',
      1,
      'AGENT_TOO_OLD',
    ]);
  });

  it('is forecast by the level that each agent last reported, also for other commands', () => {
    const cluster = withLevel(
      new Cluster('abc', { policy }).report('ab', 'up-to-date'),
      'b',
      3,
    ).apply({ target: 'v2' });
    expect(forecastPool(cluster.snapshot(), { now: cluster.now() })).toMatchObject({
      rollout: { left: ['a'] },
    });
  });
});

it.each([
  [['flash', '$(TARGET)'], 3, []],
  [['flash', '$(TARGET)'], 4, ['a']],
  [['sh', '-c', 'flash "$TARGET"'], 3, ['a']],
])('runs %j with an agent of level %d on %j', (apply, agentLevel, updated) => {
  const cluster = new Cluster('a', { apply }).report('a', 'outdated');
  const report = JSON.stringify({ ...hostReportOf(cluster.node('a')), agentLevel });
  expect(
    cluster.patch('a', { metadata: { annotations: { [marks.hostReport]: report } } }).finish(),
  ).toEqual(updated);
});

it.each([
  [{ notification: true }, '1h', 1, 'AGENT_TOO_OLD'],
  [{ url: 'http://chat/$(NODE_NAME)' }, '1h', 1, 'AGENT_TOO_OLD'],
  [{ url: 'http://chat/$(NODE_NAME)' }, undefined, 1, 'HOOK_DUE'],
  [{ url: 'http://chat/$(NODE)' }, '1h', 1, 'HOOK_DUE'],
  [{ body: {} }, '1h', 2, 'HOOK_DUE'],
])(
  'with the hook %j, the timeout %s and an agent of level %d, a node waits with %s',
  (hook, updateTimeout, agentLevel, code) => {
    const policy = {
      ...(updateTimeout && { updateTimeout }),
      hooks: [{ name: 'chat', url: 'http://chat', ...hook }],
    };
    const cluster = new Cluster('a', { policy }).report('a', 'outdated');
    const report = JSON.stringify({ ...hostReportOf(cluster.node('a')), agentLevel });
    expect(
      cluster
        .patch('a', { metadata: { annotations: { [marks.hostReport]: report } } })
        .settle()
        .waitsFor('a'),
    ).toBe(code);
  },
);

it.each([
  [3, 'AGENT_TOO_OLD'],
  [4, 'DONE'],
])(
  'takes the answer of an agent of level %d to an upToDate with a variable for %s',
  (agentLevel, code) => {
    const cluster = new Cluster('a', {
      upToDate: ['test', '!', '-e', '/pending/$(TARGET)'],
    }).report('a', 'up-to-date');
    const report = JSON.stringify({ ...hostReportOf(cluster.node('a')), agentLevel });
    expect(
      cluster
        .patch('a', { metadata: { annotations: { [marks.hostReport]: report } } })
        .settle()
        .waitsFor('a'),
    ).toBe(code);
  },
);
