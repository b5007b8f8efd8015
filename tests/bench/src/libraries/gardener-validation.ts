import { timeValidation } from '@gardener-inplace-tests/oracle/measured-validation';
import { createRandom } from '@gardener-inplace-tests/oracle/random';
import type { Shoot } from '@gardener-inplace/api';
import { judgeShoot } from '@gardener-inplace/validation';
import { imageVersions, now, profileOf } from '../landscape/profile.js';
import { shootOf } from '../landscape/shoots.js';
import { type Effort, timeAgainst } from '../measure.js';
import type { Comparison } from '../row.js';

export const gardenerValidationRow = 'from JSON to verdict';

const cloudProfile = profileOf('after');
const options = { now, featureGates: { InPlaceNodeUpdates: true } };

/**
 * Gardener's validation gets Shoots that have their defaults, and its parser drops unknown fields.
 * The webhook asks in the same way.
 */
const asTheWebhook = {
  name: 'as the webhook asks',
  options: { ...options, defaults: false, unknownFields: 'ignore' },
  limit: 0.5,
} as const;

/** Adds the work of Gardener's defaults and mutating plugins, which the Go side is spared. */
const asForAManifest = { name: 'with defaults to fill in', options, limit: 1.5 } as const;

type Asking = typeof asTheWebhook | typeof asForAManifest;

/** A stored Shoot with all its defaults, and none of its pools pending. */
function storedShootOf(pools: number): Shoot {
  const reference = { kind: 'CloudProfile', name: 'metal' };
  const place = { name: 'shop', namespace: 'garden-shop', cloudProfile: reference, pools };
  const generated = shootOf(place, createRandom(1));
  const { inPlaceUpdates: _pending, ...status } = generated.status ?? {};
  const shoot = { ...generated, status };
  return judgeShoot({ old: shoot, shoot, cloudProfile }, options).shoot;
}

/** Moves each pool to the next version of its image. */
function withNextImages(shoot: Shoot): Shoot {
  const { provider } = shoot.spec;
  const workers = (provider.workers ?? []).map((pool) => {
    const { name = '', version = '' } = pool.machine.image ?? {};
    const versions = imageVersions[name as keyof typeof imageVersions];
    const image = { name, version: versions[versions.indexOf(version) + 1] ?? version };
    return { ...pool, machine: { ...pool.machine, image } };
  });
  return { ...shoot, spec: { ...shoot.spec, provider: { ...provider, workers } } };
}

function compareVerdicts(pools: number, asking: Asking, effort: Effort): Comparison {
  const stored = storedShootOf(pools);
  const old = JSON.stringify(stored);
  const shoot = JSON.stringify(withNextImages(stored));
  const ours = () =>
    judgeShoot({ old: JSON.parse(old), shoot: JSON.parse(shoot), cloudProfile }, asking.options);
  const [error] = ours().errors;
  if (error) throw new Error(`judgeShoot does not accept the update: ${JSON.stringify(error)}`);

  const gardener = {
    name: "Gardener's ValidateShootUpdate in Go",
    // Each round has a new process, which warms itself up.
    timeRound: () => timeValidation({ old, shoot, roundMs: effort.roundMs }),
  };
  return {
    name: `${gardenerValidationRow}, ${asking.name}`,
    input: `an OS update of ${pools} pools, two Shoots of ${(shoot.length / 1000).toFixed(1)} kB`,
    // Many small functions take long to compile on a busy machine.
    ...timeAgainst(ours, gardener, { ...effort, warmUpMs: 6_000 }),
    limit: asking.limit,
  };
}

/**
 * Both sides parse the same two Shoots and accept the update. Only ours reads the CloudProfile,
 * which it has parsed before, as a webhook has.
 */
export function* gardenerValidation(effort: Effort): Iterable<Comparison> {
  for (const asking of [asTheWebhook, asForAManifest]) {
    for (const pools of [2, 20]) yield compareVerdicts(pools, asking, effort);
  }
}
