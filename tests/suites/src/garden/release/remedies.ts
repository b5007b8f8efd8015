// Follows the advice that an answer gives for the pool that the expiry strands.
import type { CloudProfile } from '@gardener-inplace/api';
import type { Obstacle, PoolOutlook } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import type { Garden } from '../cluster/garden.js';
import { release } from './expiry.js';
import { apply, impactOf, settle } from './objects.js';
import { compareUpdates } from './updates.js';

interface Case {
  readonly title: string;
  readonly shoot: string;
  readonly obstaclesOf: (pool: PoolOutlook) => readonly Obstacle[] | undefined;
  /** The versions after each maintenance with the remedy. */
  readonly maintenances: readonly string[];
}

/** Both Shoots still run 9.0.0, because neither maintenance nor their owner could update them. */
const cases: readonly Case[] = [
  {
    title: 'the remedy for a failed update',
    shoot: 'stranded',
    obstaclesOf: ({ updates }) => updates.find(({ fails }) => fails)?.obstacles,
    maintenances: ['1.35.4 10.0.0', '1.35.4 11.0.0', '1.35.4 12.1.0'],
  },
  {
    title: 'the remedy for a stranded pool',
    shoot: 'stranded-twin',
    obstaclesOf: ({ obstacles }) => obstacles,
    maintenances: ['1.35.4 13.0.0'],
  },
];

/** Changes the release as an operator would who reads the advice. Undefined for other advice. */
function follow(advice: string): CloudProfile | undefined {
  const match = /^lower minVersionForUpdate of (\S+) (\S+) to (\S+)$/.exec(advice);
  if (match === null) return undefined;

  const [, name, version, minVersionForUpdate = ''] = match;
  const machineImages = (release.spec?.machineImages ?? []).map((image) => ({
    ...image,
    versions: (image.versions ?? []).map((offer) =>
      image.name === name && offer.version === version
        ? { ...offer, inPlaceUpdates: { supported: true, minVersionForUpdate } }
        : offer,
    ),
  }));
  return { ...release, spec: { ...release.spec, machineImages } };
}

export async function* remedyChecks(
  garden: Garden,
  outlooks: readonly PoolOutlook[],
): AsyncIterable<Check> {
  for (const [index, { title, shoot, obstaclesOf, maintenances }] of cases.entries()) {
    const advice = outlooks
      .filter((pool) => pool.shoot === shoot)
      .flatMap((pool) => obstaclesOf(pool) ?? [])
      .map(({ help }) => help)
      .join('; ');
    const remedy = follow(advice);
    if (remedy === undefined) {
      yield { title, problems: [`the advice is "${advice}"`] };
      continue;
    }

    // Each remedy is assessed against the release, not against the previous remedy.
    await apply(garden, release);
    const impact = await impactOf(garden, remedy);
    await apply(garden, remedy);
    await settle(garden, `remedy-${index}`);
    const finding = await compareUpdates(garden, impact, shoot, maintenances);
    yield { title: `${title}: ${advice}`, ...finding };
  }
}
