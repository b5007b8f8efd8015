import { isDeepStrictEqual } from 'node:util';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import type { SceneContext } from '../../interop/scenes/stage.js';
import { startGarden } from '../cluster/garden.js';
import { applyRelease, fates, prepareRelease, release } from './expiry.js';
import { forcedCheck } from './forced.js';
import { askPlugin, impactOf } from './objects.js';
import { reachCheck } from './reach.js';
import { refusalChecks } from './refusals.js';

/** As for the predictions, the garden has neither a seed nor our webhook. */
export async function* releaseProfiles(context: SceneContext): AsyncIterable<Check> {
  const garden = await startGarden(context);
  yield* refusalChecks(garden);

  await prepareRelease(garden);
  const { allowed, errors, pools } = await impactOf(garden, release);
  const { code, answer } = await askPlugin(garden, release);
  await applyRelease(garden);
  yield {
    title: 'let versions expire',
    figures: `allowed, ${pools.length} pools`,
    problems: [
      ...unless(allowed, `cloudProfileImpact has the errors ${JSON.stringify(errors)}`),
      ...unless(answer.allowed, `impact -f has the errors ${JSON.stringify(answer.errors)}`),
      ...unless(code === 1, `impact -f ends with ${code}, although pools are stranded`),
      ...unless(
        isDeepStrictEqual(answer.pools, JSON.parse(JSON.stringify(pools))),
        'impact -f has other pools than cloudProfileImpact',
      ),
    ],
  };
  for (const fate of fates) yield await reachCheck(garden, fate, pools);
  for (const fate of fates) yield await forcedCheck(garden, fate, pools);
}
