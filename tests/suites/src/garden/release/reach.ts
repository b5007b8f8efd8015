import { isDeepStrictEqual } from 'node:util';
import { resources } from '@gardener-inplace/api';
import type { PoolOutlook } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import type { Garden } from '../cluster/garden.js';
import { projectNamespace } from '../cluster/project.js';
import { type Fate, finishUpdates, newestImage, offeredImages, twinOf } from './expiry.js';
import { refusalOf } from './objects.js';

/** Updates one pool as its outlook says. `index` is the pool's position in the Shoot. */
async function followSteps(
  garden: Garden,
  { shoot, image, reach, newest, steps = [] }: PoolOutlook,
  index: number,
): Promise<readonly string[]> {
  const at = { namespace: projectNamespace, name: shoot };
  const path = `/spec/provider/workers/${index}/machine/image/version`;
  const update = (value: string, dryRun: boolean): Promise<string | undefined> =>
    refusalOf(
      garden.client.patch(
        resources.shoots,
        at,
        { type: 'json', body: [{ op: 'replace', path, value }] },
        { dryRun },
      ),
    );

  if (newest !== newestImage) return [`the newest version is not ${newest}`];
  if (reach === 'stranded') {
    const problems: string[] = [];
    for (const version of offeredImages.filter((offered) => offered !== image.version)) {
      if ((await update(version, true)) === undefined) problems.push(`${version} is accepted`);
    }
    return problems;
  }

  const refusal = await update(newest, true);
  const isDirect = reach === 'current' || reach === 'direct';
  if (isDirect !== (refusal === undefined)) return [`the direct step: ${refusal ?? 'accepted'}`];
  if (reach === 'busy') await finishUpdates(garden, shoot);
  let reached = image.version;
  for (const step of steps) {
    const changes = step.changes.join();
    if (changes !== 'image') return [`a step changes ${changes}`];
    reached = step.image.version;
    const refusalOfStep = await update(reached, false);
    if (refusalOfStep !== undefined) return [`the step to ${reached}: ${refusalOfStep}`];
  }
  return unless(reached === newest, `the steps end at ${reached}`);
}

/**
 * The server must accept each step, and the direct one only if the outlook says so. It must refuse
 * every other version for a stranded pool.
 */
export async function reachCheck(
  garden: Garden,
  fate: Fate,
  outlooks: readonly PoolOutlook[],
): Promise<Check> {
  const pools = outlooks.filter(({ shoot }) => shoot === twinOf(fate));
  const reach = pools.map((pool) => pool.reach);
  const problems = [...unless(isDeepStrictEqual(reach, fate.reach), `reach is ${reach.join()}`)];
  for (const [index, pool] of pools.entries()) {
    if (pool.reach === undefined) continue;
    const ofPool = await followSteps(garden, pool, index);
    problems.push(...ofPool.map((problem) => `${pool.pool}: ${problem}`));
  }
  const figures = fate.reach.map((each) => each ?? 'rolled').join(', ');
  return { title: `the way of ${fate.name} to the newest image`, figures, problems };
}
