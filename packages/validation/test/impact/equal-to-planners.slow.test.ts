// Equal pools share their answers, and the planners skip the defaults. Neither may change a result.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import {
  cloudProfileImpact,
  nextMaintenance,
  planUpdatePath,
  type PoolOutlook,
} from '../../src/index.js';
import { gardens, now } from '../path/gardens.js';

const sample = fc.sample(gardens, { numRuns: 70, seed: 2 });
const shoots = sample.map(({ shoot }, index): Shoot => ({
  ...shoot,
  metadata: { name: String(index), uid: '1' },
  spec: { ...shoot.spec, cloudProfile: { name: 'metal' } },
}));
const profiles = sample
  .slice(0, 12)
  .map(({ cloudProfile }): CloudProfile => ({ ...cloudProfile, metadata: { name: 'metal' } }));

const poolsOf = (cloudProfile: CloudProfile, some: readonly Shoot[]) =>
  cloudProfileImpact({ old: profiles[0], cloudProfile, shoots: some }, { now }).pools;

function reachByPlanner(
  { shoot: name, pool, newest, image }: PoolOutlook,
  cloudProfile: CloudProfile,
) {
  const shoot = shoots[Number(name)]!;
  const target = { image: { ...image, version: newest! } };
  const request = { pool, target, cloudProfile, now };
  const { possible, steps } = planUpdatePath({ ...request, shoot: { ...shoot, status: {} } });
  if (!possible) return { reach: 'stranded', steps: [] };

  const [firstStep] = planUpdatePath({
    ...request,
    shoot,
    target: { kubernetes: steps[0]!.kubernetes, image: steps[0]!.image },
  }).steps;
  if (firstStep!.rulesBroken.length > 0) return { reach: 'busy', steps };
  return { reach: steps.length > 1 ? 'steps' : 'direct', steps };
}

describe('cloudProfileImpact on seeded landscapes', () => {
  it('gives each Shoot the answer that it gets alone', () => {
    for (const cloudProfile of profiles) {
      const alone = shoots.flatMap((shoot) => poolsOf(cloudProfile, [shoot]));
      expect(poolsOf(cloudProfile, shoots)).toEqual(alone);
    }
  }, 300_000);

  it('finds the paths of planUpdatePath', () => {
    const covered = new Set<string | undefined>();
    for (const cloudProfile of profiles) {
      for (const pool of poolsOf(cloudProfile, shoots)) {
        if (pool.reach === undefined || pool.reach === 'current') continue;
        expect(pool).toMatchObject(reachByPlanner(pool, cloudProfile));
        covered.add(pool.reach);
      }
    }
    expect(covered).toEqual(new Set(['direct', 'steps', 'stranded', 'busy']));
  }, 300_000);

  it('begins with the update of nextMaintenance', () => {
    let count = 0;
    for (const cloudProfile of profiles) {
      for (const { shoot, pool, forced } of poolsOf(cloudProfile, shoots)) {
        const [first] = forced.filter(({ changes }) => changes === 'image');
        if (first === undefined) continue;
        const versions = nextMaintenance({ shoot: shoots[Number(shoot)]!, cloudProfile, now });
        const { to, reason, window, blockedBy } = first;
        const { next } = versions.find((each) => each.pool === pool && each.image)!;
        expect(next).toMatchObject({ to, reason, window, blockedBy });
        count += 1;
      }
    }
    expect(count).toBeGreaterThan(30);
  }, 300_000);
});
