import { describe, expect, it } from '@jest/globals';
import { checkPolicy, explainNodePool, nodePools, type PoolPolicy } from '../../src/index.js';
import { policySchema, policyWarnings, resolvePolicy } from '../../src/policy.js';
import { type DriverName, keyRows } from '../../src/policy/keys.js';
import { ignoredKeys } from '../../src/policy/warnings.js';

const ignored = (policy: PoolPolicy, driver: DriverName): readonly string[] =>
  ignoredKeys(policy, driver).map(({ key }) => key);

describe('the table of policy keys', () => {
  it('gives each key a default, which is valid', () => {
    const rows = keyRows.filter(([, key]) => key.millisecondsOf === undefined);
    expect(
      rows.filter(([, key]) => key.default === undefined && key.otherwise === undefined),
    ).toEqual([]);
    expect(
      checkPolicy(Object.fromEntries(rows.map(([name, key]) => [name, key.default]))),
    ).toMatchObject({ ok: true });
  });

  it('leaves the schedule out of a resolved policy, because stating podHoldTimeout has a meaning of its own', () => {
    expect(resolvePolicy({})).toEqual({
      vocabulary: 'shipped',
      owner: 'gardener-inplace',
      order: 'zone-balanced',
      skipForeignCordons: true,
      drainDespiteImpossibleBudgets: false,
      drainTimeoutMilliseconds: 7_200_000,
      updateTimeoutMilliseconds: 1_200_000,
      healthTimeoutMilliseconds: 600_000,
      taintAfterUpdate: false,
      replaceUnhealthy: false,
      waitMinReadySeconds: false,
      maximumRejectedResults: 3,
      maximumParallelEvictions: 10,
      isDrainTimeoutStated: false,
    });
  });

  it('marks second spellings as deprecated in the schema, and still accepts them', () => {
    const names = Object.entries(policySchema.properties).flatMap(([name, { deprecated }]) =>
      deprecated ? [name] : [],
    );
    expect(names).toEqual([
      'failureBudget',
      'drainTimeoutMilliseconds',
      'updateTimeoutMilliseconds',
      'healthTimeoutMilliseconds',
    ]);
    expect(checkPolicy(Object.fromEntries(names.map((name) => [name, 1])))).toMatchObject({
      ok: true,
    });
  });
});

describe('keys without effect', () => {
  it.each<[PoolPolicy, DriverName[]]>([
    [{ vocabulary: 'gep' }, ['manual']],
    [{ owner: 'me' }, ['manual']],
    [{ skipForeignCordons: false }, ['manual']],
    [{ taintAfterUpdate: true }, ['manual']],
    [{ maximumRejectedResults: 0 }, ['manual']],
    [{ maximumParallelEvictions: 1 }, []],
    [{ replaceUnhealthy: true }, ['manual', 'nodes']],
    [{ waitMinReadySeconds: true }, ['manual', 'nodes']],
    [{ healthTimeout: '1h' }, ['manual', 'nodes']],
    [{ healthTimeoutMilliseconds: 1 }, ['manual', 'nodes']],
    [{ manualMaximumParallel: 0 }, ['nodes']],
    [{}, []],
    [{ skipForeignCordons: true, taintAfterUpdate: false, healthTimeout: '600s' }, []],
    [
      {
        soak: '1h',
        drainTimeout: '1h',
        updateTimeoutMilliseconds: 1,
        failureBudget: '10%',
        order: () => 0,
      },
      [],
    ],
  ])('%j is ignored by %j, also once it is resolved', (policy, drivers) => {
    for (const driver of ['machines', 'manual', 'nodes'] as const) {
      const expected = drivers.includes(driver) ? Object.keys(policy) : [];
      expect([driver, ignored(policy, driver), ignored(resolvePolicy(policy), driver)]).toEqual([
        driver,
        expected,
        expected,
      ]);
    }
  });

  it('are warnings of explainNodePool', () => {
    const nodes = [{ metadata: { name: 'a', labels: { 'worker.gardener.cloud/pool': 'gpu' } } }];
    const [pool] = nodePools({ nodes, pods: [], budgets: [] });
    expect(
      explainNodePool(pool!, { now: '2026-12-01T00:00:00Z', policy: { owner: 'me' } }).warnings,
    ).toEqual([
      {
        code: 'KEY_IGNORED',
        detail: 'owner has no effect: kubectl inplace roll cordons under the name of its Lease',
        help: 'remove it from the policy',
      },
    ]);
  });

  it.each([
    { type: 'Auto', detail: 'manualMaximumParallel has no effect: the pool is automatic' },
    {
      type: 'Manual',
      detail: 'canary has no effect: you choose the nodes and when they are updated',
    },
  ] as const)('differ in a pool of type $type', ({ type, detail }) => {
    const warnings = policyWarnings({ canary: 1, manualMaximumParallel: 2 }, 'nodes', type);
    expect(warnings).toMatchObject([{ detail }]);
  });

  it.each([
    ['nodes', { podHoldSelector: 'app=ci', podHoldTimeout: '1h' }, 0],
    ['machines', { podHoldSelector: 'app=ci', podHoldTimeout: '1h' }, 2],
    ['nodes', { maxUnavailable: 2 }, 0],
    ['nodes', { maxUnavailable: 2, manualMaximumParallel: 3 }, 1],
    ['machines', { maxUnavailable: 2 }, 1],
    ['machines', { manualMaximumParallel: 3 }, 0],
  ] as const)('in a manual pool under %s with %j are %i', (driver, policy, count) => {
    expect(policyWarnings(policy, driver, 'Manual')).toHaveLength(count);
  });

  it('are not looked up for a misspelt driver', () => {
    expect(() => policyWarnings({}, 'conductor' as never)).toThrow(
      'driver must be one of machines, manual, nodes',
    );
  });
});
