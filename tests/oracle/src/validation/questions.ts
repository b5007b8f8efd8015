import type { VersionOperator } from '@gardener-inplace/api';
import type { Random } from '../harness/random.js';
import type { FeatureHistory } from './feature-history.js';
import { objectAt, put, type Json } from './json.js';
import { setDefaulted, sometimesSelfHosted, withSettings } from './settings.js';
import { changed } from './shoot-changes.js';
import { shoot } from './shoots.js';
import { anyVersion } from './version-texts.js';

export interface ShootQuestion {
  readonly shoot: { readonly old: Json; readonly new: Json; readonly gate: boolean };
}

export interface CreationQuestion {
  readonly creation: { readonly shoot: Json; readonly gate: boolean };
}

export interface VersionQuestion {
  readonly versions: {
    readonly left: string;
    readonly operator: VersionOperator;
    readonly right: string;
  };
}

const anyShoot = (random: Random, history?: FeatureHistory): Json =>
  withSettings(sometimesSelfHosted(shoot(random), random), random, history?.tables);

/** An update of a Shoot; one in twenty is in deletion. */
export const askShoot = (random: Random, history?: FeatureHistory): ShootQuestion => {
  const old = anyShoot(random, history);
  if (random.chance(0.05)) {
    put(objectAt(old, 'metadata'), 'deletionTimestamp', '2026-01-01T00:00:00Z');
  }
  const current = changed(old, random);
  if (random.chance(0.4)) withSettings(current, random, history?.tables);
  setDefaulted([old, current], random);
  return { shoot: { old, new: current, gate: random.chance(0.7) } };
};

export const askCreation = (random: Random, history?: FeatureHistory): CreationQuestion => {
  const created = anyShoot(random, history);
  setDefaulted([created], random);
  return { creation: { shoot: created, gate: random.chance(0.7) } };
};

const operators: readonly VersionOperator[] = ['<', '<=', '>', '>=', '='];

export const askVersions = (random: Random): VersionQuestion => {
  const left = anyVersion(random);
  return {
    versions: {
      left,
      operator: random.pick(operators),
      right: random.chance(0.1) ? left : anyVersion(random),
    },
  };
};
