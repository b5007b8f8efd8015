import { createRandom } from '@gardener-inplace-tests/oracle/random';
import type { Check } from '../../checks/check.js';
import type { SceneContext } from '../../interop/scenes/stage.js';
import { startGarden } from '../cluster/garden.js';
import { editChecks } from './edits.js';
import { maintenanceCheck } from './maintenance.js';
import { samplesCheck } from './samples.js';

/**
 * This garden has no seed, so a Shoot stays as it is. Nor has it our webhook, which would make the
 * server answer with our verdicts.
 */
export async function* predict(
  context: SceneContext & { readonly seed: number },
): AsyncIterable<Check> {
  const garden = await startGarden(context);
  yield await samplesCheck(garden);
  yield* editChecks(garden, createRandom(context.seed));
  yield await maintenanceCheck(garden, createRandom(context.seed));
}
