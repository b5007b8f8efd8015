import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { judgeShoot, planUpdatePath, versionChoices, type PoolVersions } from '../../src/index.js';
import { gardens, kubernetesVersions, now, withVersions } from './gardens.js';

interface Garden {
  readonly shoot: Shoot;
  readonly cloudProfile: CloudProfile;
}

const imagesOf = ({ cloudProfile }: Garden) =>
  cloudProfile.spec!.machineImages![0]!.versions!.map(({ version }) => ({ name: 'os', version }));

function startOf({ shoot: { spec } }: Garden): PoolVersions {
  const pool = spec.provider.workers![0]!;
  return {
    kubernetes: pool.kubernetes?.version ?? spec.kubernetes.version!,
    image: { name: 'os', version: pool.machine.image!.version! },
  };
}

const accepts = ({ shoot, cloudProfile }: Garden, from: PoolVersions, to: PoolVersions): boolean =>
  judgeShoot(
    { old: withVersions(shoot, from), shoot: withVersions(shoot, to), cloudProfile },
    { now },
  ).allowed;

/** Tries every step from everything that it has reached, and knows no rule. */
function reachable(garden: Garden, minors = kubernetesVersions): readonly PoolVersions[] {
  const left = new Set(
    minors.flatMap((kubernetes) => imagesOf(garden).map((image) => ({ kubernetes, image }))),
  );
  const reached = [startOf(garden)];
  for (const from of reached) {
    for (const to of left) if (accepts(garden, from, to) && left.delete(to)) reached.push(to);
  }
  return reached;
}

const meets = ({ kubernetes, image }: PoolVersions, target: Partial<PoolVersions>): boolean =>
  kubernetes === (target.kubernetes ?? kubernetes) &&
  image.version === (target.image ?? image).version;

describe('against a search by brute force with judgeShoot', () => {
  const sample = fc.sample(gardens, { numRuns: 60, seed: 1 });

  it('planUpdatePath finds a path wherever there is one, and judgeShoot accepts exactly the steps that it allows', () => {
    const covered = new Set<string>();
    for (const garden of sample) {
      const reached = reachable(garden);
      const targets: readonly Partial<PoolVersions>[] = [
        ...kubernetesVersions.map((kubernetes) => ({ kubernetes })),
        ...imagesOf(garden).flatMap((image) => [{ image }, { image, kubernetes: '1.36.1' }]),
      ];
      for (const target of targets) {
        const { possible, steps, reasons } = planUpdatePath({ ...garden, pool: 'a', target, now });
        const stops = [startOf(garden), ...steps];
        expect({ garden, target, possible }).toEqual({
          garden,
          target,
          possible: reached.some((each) => meets(each, target)),
        });
        expect(meets(stops.at(-1)!, target)).toBe(true);
        expect(steps.map(({ rulesBroken }) => rulesBroken.length === 0)).toEqual(
          steps.map((to, index) => accepts(garden, stops[index]!, to)),
        );
        for (const { rule } of reasons) covered.add(rule);
        if (possible) covered.add(`${steps.length} steps`);
      }
    }
    expect([...covered]).toEqual(
      expect.arrayContaining([
        '3 steps',
        'V-ADM-03',
        'V-ADM-05',
        'V-ADM-07',
        'V-ADM-08',
        'V-SHOOT-18',
        'V-SHOOT-53',
      ]),
    );
  }, 300_000);

  it('versionChoices offers each image that an in-place pool can reach, at once or by a path', () => {
    for (const garden of sample.filter(
      ({ shoot }) => shoot.spec.provider.workers![0]!.updateStrategy === 'AutoInPlaceUpdate',
    )) {
      const { images } = versionChoices({ ...garden, pool: 'a' }, { now });
      const offered = images
        .filter(({ allowed, path }) => allowed || path.length > 0)
        .map(({ version }) => version);
      expect(new Set(offered)).toEqual(
        new Set(reachable(garden, [startOf(garden).kubernetes]).map(({ image }) => image.version)),
      );
    }
  });
});
