import type { Check } from '../../checks/check.js';
import type { SceneContext } from '../../interop/scenes/stage.js';
import { startGarden } from '../cluster/garden.js';
import { automaticChecks } from './automatic.js';
import { applyRelease, fates, prepareRelease, release } from './expiry.js';
import { forcedCheck } from './forced.js';
import { reachCheck } from './reach.js';
import { refusalChecks } from './refusals.js';
import { remedyChecks } from './remedies.js';
import { retirementChecks } from './retirement.js';
import { assessRelease } from './updates.js';

/** As for the predictions, the garden has neither a seed nor our webhook. */
export async function* releaseProfiles(context: SceneContext): AsyncIterable<Check> {
  const garden = await startGarden(context);
  yield* refusalChecks(garden);

  await prepareRelease(garden);
  const { impact, problems } = await assessRelease(garden, release, 1);
  const { pools } = impact;
  await applyRelease(garden);
  yield { title: 'let versions expire', figures: `allowed, ${pools.length} pools`, problems };
  for (const fate of fates) yield await reachCheck(garden, fate, pools);
  for (const fate of fates) yield await forcedCheck(garden, fate, pools);
  yield* remedyChecks(garden, pools);

  yield* automaticChecks(garden);
  yield* retirementChecks(garden);
}
