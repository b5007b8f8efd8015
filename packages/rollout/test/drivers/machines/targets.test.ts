import { describe, expect, it } from '@jest/globals';
import { noProgress, type RolloutProgress } from '../../../src/core/record/progress.js';
import { followTargets } from '../../../src/drivers/machines/targets.js';
import { viewPool } from '../../../src/drivers/machines/view.js';
import { resolvePolicy } from '../../../src/policy/policy.js';
import { resolveRules } from '../../../src/policy/rules.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';

const now = '2026-12-01T12:00:00Z';
const twoMinutesAgo = '2026-12-01T11:58:00Z';

const view = viewPool(poolBeforeUpdate({ nodes: 2, zones: 2 }));
const [firstHash = '', secondHash = ''] = view.deployments.map(({ hash }) => hash);

/** Stored targets, after which only the first deployment has changed. */
const firstHasChanged = { 'pool-z1': 'earlier', 'pool-z2': secondHash };

function follow(stored: Partial<RolloutProgress>, canary = 0) {
  const progress = { ...noProgress, ...stored };
  const record = { version: 1, startedAt: now, templateHash: '', selected: {}, progress } as const;
  return followTargets({ ...view, record }, resolveRules(resolvePolicy({ canary })), now);
}

describe('after a change of the templates, the pool', () => {
  it.each([
    {
      rule: 'begins a new rollout if all deployments have changed',
      stored: { targets: { 'pool-z1': 'earlier', 'pool-z2': 'earlier' } },
      outcome: { isNewRollout: true },
    },
    {
      rule: 'waits two minutes for an unchanged deployment',
      stored: { targets: firstHasChanged },
      outcome: { waitsWith: 'POOL_CHANGING', until: '2026-12-01T12:02:00Z' },
    },
    {
      rule: 'begins a new rollout after those two minutes',
      stored: { targets: firstHasChanged, changingSince: twoMinutesAgo },
      outcome: { isNewRollout: true },
    },
    {
      rule: 'waits without a timeout if the unchanged deployment needs a canary',
      stored: { targets: firstHasChanged, changingSince: twoMinutesAgo },
      canary: 1,
      outcome: { waitsWith: 'POOL_CHANGING' },
    },
    {
      rule: 'also waits after the soak, while the unchanged deployment has old machines',
      stored: { targets: firstHasChanged, changingSince: twoMinutesAgo, soakedAt: twoMinutesAgo },
      canary: 1,
      outcome: { waitsWith: 'POOL_CHANGING' },
    },
    {
      rule: 'continues its rollout if a deployment joins it',
      stored: { targets: { 'pool-z1': firstHash } },
      outcome: { isNewRollout: false },
    },
  ])('$rule', ({ stored, canary, outcome }) => {
    const { isNewRollout, changing } = follow(stored, canary);
    const blocker = changing?.blocker;

    expect({ isNewRollout, waitsWith: blocker?.code, until: blocker?.until }).toEqual(outcome);
  });
});

describe('a soak that has passed', () => {
  it.each([
    {
      rule: 'covers the deployments that were stored with it',
      targets: { 'pool-z1': firstHash, 'pool-z2': secondHash },
      soakedAt: twoMinutesAgo,
    },
    { rule: 'begins again for a deployment that joins later', targets: { 'pool-z1': firstHash } },
  ])('$rule', ({ targets, soakedAt }) => {
    expect(follow({ targets, soakedAt: twoMinutesAgo }).progress?.soakedAt).toBe(soakedAt);
  });
});

describe('a deployment without a stored target', () => {
  it.each([
    {
      rule: 'joins the rollout if one of its machines is old',
      updated: [true, false],
      joins: true,
    },
    { rule: 'stays out if all its machines are updated', updated: [true, true], joins: false },
    { rule: 'stays out if it has no machine', updated: [], joins: false },
  ])('$rule', ({ updated, joins }) => {
    const deployment = view.deployments[0]!;
    const members = updated.map((isUpdated) => ({ ...deployment.members[0]!, isUpdated }));
    const pool = { ...view, deployments: [{ ...deployment, members }] };

    const { targets } = followTargets(pool, resolveRules(resolvePolicy({})), now);

    expect(targets).toEqual(joins ? { 'pool-z1': firstHash } : {});
  });
});
