// Writing out a default that the reference, the schema or the CRD prints changes nothing, whatever
// else the policy says.
import { readFileSync } from 'node:fs';
import { inPlacePoolDefinition, isRecord, parseJson } from '@gardener-inplace/api/internal';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { listAgentNeeds } from '../../src/drivers/nodes/in-place-pool/agent-levels.js';
import type { PoolPolicy } from '../../src/index.js';
import { policySchema, resolvePolicy } from '../../src/policy.js';
import { actionTimeout } from '../../src/policy/actions.js';
import { resolveRules } from '../../src/policy/rules.js';
import { Caller, url } from '../core/calls/caller.js';
import { kinds } from '../stories/kinds.js';
import { InPlace } from '../stories/plain-pools.js';
import { healthyReplicas } from '../stories/starts.js';
import { first, gpus, podOf, type Rollout, second } from '../stories/world.js';
import { sampledKinds } from '../support/matrix.js';

type Description = readonly [path: string, text: string];

function rowsOf(page: string): readonly Description[] {
  const text = readFileSync(new URL(`../../../../docs/reference/${page}`, import.meta.url), 'utf8');
  return [...text.matchAll(/^\| `(.+?)` \|(.*)/gm)].map(([, path = '', rest = '']) => [path, rest]);
}

function descriptionsIn(schema: unknown, path = ''): readonly Description[] {
  if (!isRecord(schema)) return [];
  return [
    [path.replace(/^\.(spec\.)?(policy\.)?/, ''), String(schema['description'])],
    ...descriptionsIn(schema['items'], `${path}[]`),
    ...Object.entries(schema['properties'] ?? {}).flatMap(([key, inner]) =>
      descriptionsIn(inner, `${path}.${key}`),
    ),
  ];
}

/**
 * A default that begins with a value invites the reader to copy that value, whatever follows it.
 */
function defaultsIn(descriptions: readonly Description[]): Readonly<Record<string, unknown>> {
  const defaults = descriptions.flatMap(([path, text]) => {
    const value = /Default: (`.+?`|\d\w*|true|false)/.exec(text)?.[1]?.replaceAll('`', '');
    return value === undefined ? [] : [[path, parseJson(value) ?? value] as const];
  });
  return Object.fromEntries(defaults);
}

const general = rowsOf('policy.md');
const [version] = inPlacePoolDefinition.spec['versions'] as readonly {
  readonly schema: { readonly openAPIV3Schema: object };
}[];
const ofPools = defaultsIn(descriptionsIn(version?.schema.openAPIV3Schema));

it('the schema and the CRD print the defaults of the reference', () => {
  expect(defaultsIn(descriptionsIn(policySchema))).toEqual(defaultsIn(general));
  expect(ofPools).toMatchObject(defaultsIn(rowsOf('inplacepool.md')));
  expect(ofPools).toMatchObject({ paused: false, updateTimeout: '20m', 'hooks[].when': 'both' });
});

/** The policy and the spec with every default that they leave out. */
function writtenOut(given: PoolPolicy, defaults: Readonly<Record<string, unknown>>) {
  const policy: Record<string, unknown> = { ...given };
  const spec: Record<string, unknown> = {};
  for (const [path, value] of Object.entries(defaults)) {
    const [key = '', inner] = path.split(/(?:\[\])?\./);
    if (!(key in policySchema.properties)) {
      spec[key] = value;
    } else if (inner === undefined) {
      policy[key] ??= value;
    } else if (key in policy) {
      policy[key] = [policy[key]]
        .flat()
        .map((entry) => mergePatch({ [inner]: value }, entry as object));
    }
  }
  return { policy: policy as PoolPolicy, spec };
}

it('no printed default asks for a newer agent', () => {
  expect(listAgentNeeds({ upToDate: ['ask'] }, writtenOut({}, ofPools).policy)).toEqual([]);
});

function refusesEvictions(pool: Rollout): void {
  pool.pods = [podOf('ReplicaSet', 'web', first)];
  pool.refusal = () => 'no';
}

function marksPod(pool: Rollout): void {
  const pod = podOf('Job', 'train', first);
  pool.pods = [
    {
      ...pod,
      metadata: {
        ...pod.metadata,
        annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' },
      },
    },
  ];
}

const situations: readonly (readonly [string, PoolPolicy, ((pool: Rollout) => unknown)?])[] = [
  ['no other key', {}],
  ['a canary', { canary: 1 }],
  ['a soak', { soak: '30m' }],
  ['waves', { pauseBetweenWaves: '20m', waitForPods: true }],
  ['a window', { window: { start: '12:30', end: '14:00' }, excludedDays: ['2026-12-01'] }],
  [
    'checks and hooks',
    {
      checks: [{ name: 'a', url }],
      hooks: [
        { name: 'b', url },
        { name: 'c', url, notification: true },
      ],
    },
  ],
  ['a budget that is used up', {}, healthyReplicas(1)],
  ['refused evictions', {}, refusesEvictions],
  ['refused evictions and a timeout', { drainTimeout: '5m' }, refusesEvictions],
  ['refused evictions and force', { onDrainTimeout: 'force' }, refusesEvictions],
  ['an override of budgets', { drainDespiteImpossibleBudgets: true }, healthyReplicas(1)],
  ["the autoscaler's mark on a pod", {}, marksPod],
  ['a cordoned node', {}, (pool) => pool.change(second, { spec: { unschedulable: true } })],
  ['a silent agent', { replaceUnhealthy: true }, (pool) => pool.silent.add(first)],
  ['a degraded node', {}, (pool) => pool.update(first, gpus('0'))],
];

/**
 * What happens to the nodes and pods in three hours, and what the reports say. A key without an
 * effect may be named as such.
 */
function courseOf(pool: Rollout, happens?: (pool: Rollout) => unknown) {
  if (pool.policy.checks) void new Caller(pool);
  happens?.(pool);
  return [0, 1, 1, 10, 10, 10, 30, 60, 60].map((minutes) => {
    pool.after(minutes);
    const { nodes, warnings } = pool.report();
    const observed = {
      nodes: pool.nodes.map(({ metadata, spec, status }) => [
        metadata?.labels,
        metadata?.annotations,
        spec,
        status,
      ]),
      pods: pool.pods,
      calls: Object.keys(pool.answers).length,
      reasons: nodes.map(({ detail }) => detail),
      warnings: warnings.filter(({ code }) => code !== 'KEY_IGNORED'),
    };
    for (const name of pool.drained()) if (!pool.silent.has(name)) pool.succeed(name);
    return observed;
  });
}

/** The values that the planners read, which a short rollout would not all show. */
function settingsOf(policy: PoolPolicy) {
  const resolved = resolvePolicy(policy);
  return {
    rules: {
      ...resolveRules(policy),
      policy: undefined,
      mayChange: undefined,
      countsWorkloadsIn: undefined,
    },
    resolved: Object.keys(resolvePolicy({})).map((key) => [key, Reflect.get(resolved, key)]),
    timeouts: [...(policy.checks ?? []), ...(policy.hooks ?? [])].map(actionTimeout),
  };
}

describe.each(situations.map(([title, policy, happens]) => ({ title, policy, happens })))(
  'beside $title',
  ({ title, policy, happens }) => {
    it('the printed defaults resolve to the same settings', () => {
      expect(settingsOf(writtenOut(policy, defaultsIn(general)).policy)).toEqual(
        settingsOf(policy),
      );
    });

    it.each(
      sampledKinds(
        ['Machines', 'conductor', 'planNodes', 'InPlacePool', 'manual InPlacePool'],
        title,
      ),
    )('the printed defaults change nothing for %s', (kind) => {
      const expected = courseOf(kinds[kind](policy, 2), happens);
      const allowed = general.filter(([, text]) => !text.includes('Not allowed in an InPlacePool'));
      for (const defaults of kind.endsWith('InPlacePool')
        ? [defaultsIn(allowed), ofPools]
        : [defaultsIn(general)]) {
        const written = writtenOut(policy, defaults);
        const pool = kinds[kind](written.policy, 2);
        if (pool instanceof InPlace) {
          pool.patchPool({ spec: { ...written.spec, ...pool.snapshot().pool.spec } });
        }
        expect(courseOf(pool, happens)).toEqual(expected);
      }
    });
  },
);
