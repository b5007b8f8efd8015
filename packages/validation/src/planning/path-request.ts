// Reads the argument of `planUpdatePath`. Callers may have no types, so this file checks what is
// required, and throws a TypeError for a caller's mistake.
import { toPlain, type CloudProfile, type Input, type Shoot } from '@gardener-inplace/api';
import { requireKnownKeys, requireTime } from '@gardener-inplace/api/internal';
import type { ImageCatalog } from '../model/cloud-profile.js';
import { indexProfile, type IndexedProfile } from '../model/indexed-profile.js';
import { isMembers, membersOf, resolveSettings, type Settings } from '../model/input.js';
import type { FieldError } from '../rule.js';
import { checkKinds, profileErrors, readProfile } from '../rules/kinds.js';
import { createPoolWithoutShoot, type PathPools } from './path-pools.js';
import { selectShootPools } from './path-shoot-pools.js';
import type { PlanUpdatePathOptions, PoolVersions } from './path-types.js';

/** The caller's options, and what has been read from them. */
interface ParsedRequest {
  readonly options: Partial<Input<PlanUpdatePathOptions>>;
  readonly settings: Settings;
  readonly now: Date;
  readonly profile: IndexedProfile;
  /** The current versions that the caller has stated. A Shoot supplies the missing ones. */
  readonly current: Partial<PoolVersions>;
  /** Has at least one of the two versions. */
  readonly target: Partial<PoolVersions>;
  /** Reports an object of another kind, and a profile that is empty or not the Shoot's. */
  readonly objectErrors: readonly FieldError[];
}

const optionNames: readonly (keyof PlanUpdatePathOptions)[] = [
  'shoot',
  'pool',
  'current',
  'target',
  'cloudProfile',
  'now',
  'apiServers',
];

/** Reads the CloudProfile and the versions at both ends of the path. */
export function readPathRequest(request: Input<PlanUpdatePathOptions>): ParsedRequest {
  const options: ParsedRequest['options'] = request ?? {};
  const shoot = options.shoot || undefined;
  const { cloudProfile } = readProfile(options.cloudProfile);
  const profile = indexProfile(toPlain(cloudProfile) as CloudProfile);
  const { catalog } = profile;

  const takesCurrentFromShoot = shoot !== undefined && options.current === undefined;
  const current = takesCurrentFromShoot ? {} : readVersions(options.current, 'current', catalog);
  const target = readVersions(options.target, 'target', catalog);
  if (target.kubernetes === undefined && target.image === undefined) {
    throw missingArgumentError('target.kubernetes or target.image');
  }
  if (cloudProfile === undefined) throw missingArgumentError('cloudProfile');
  requireKnownKeys(options, optionNames, 'option');
  const now = new Date(requireTime(options.now, 'planUpdatePath: now'));
  const settings = resolveSettings({ now });

  const objectErrors = [...checkKinds('Shoot', { shoot }), ...profileErrors(shoot, cloudProfile)];
  return { options, settings, now, profile, current, target, objectErrors };
}

/** Returns the pools that the request is about: those of its Shoot, or else a pool without one. */
export function selectPools(request: ParsedRequest): PathPools {
  const { options, settings, now, profile, current, target } = request;

  if (!options.shoot) {
    const { kubernetes, image } = current;
    if (kubernetes === undefined) throw missingArgumentError('current.kubernetes (a string)');
    if (image === undefined) throw missingArgumentError('current.image.name (a string)');
    return createPoolWithoutShoot({ kubernetes, image }, profile.catalog, settings);
  }

  if (target.image?.version === '') throw missingArgumentError('target.image.version');
  const shoot = toPlain<Shoot>(options.shoot);
  return selectShootPools({ shoot, profile, poolName: options.pool, now, current });
}

/**
 * Reads the option `current` or `target`. A leading `v` is dropped from a version, unless the
 * profile spells the version that way.
 */
function readVersions(
  versions: unknown,
  optionName: 'current' | 'target',
  catalog: ImageCatalog,
): Partial<PoolVersions> {
  if (!isMembers(versions)) throw missingArgumentError(optionName);

  const requireString = (value: unknown, path: string): string => {
    if (typeof value !== 'string') throw missingArgumentError(`${optionName}.${path} (a string)`);
    return value.trim();
  };
  // Either version may be left out. But an unknown key is probably a misspelling of the missing
  // one, so then both versions are required.
  const hasUnknownKey = Object.keys(versions).some(
    (key) => key !== 'kubernetes' && key !== 'image',
  );
  const result: { kubernetes?: string; image?: PoolVersions['image'] } = {};

  if (versions['kubernetes'] !== undefined || hasUnknownKey) {
    const version = requireString(versions['kubernetes'], 'kubernetes');
    const isListed = catalog.kubernetes.some((offer) => offer.version === version);
    result.kubernetes = isListed ? version : dropLeadingV(version);
  }
  if (versions['image'] !== undefined || hasUnknownKey) {
    const image = membersOf(versions['image']);
    const name = requireString(image['name'], 'image.name');
    const version = requireString(image['version'], 'image.version');
    const isListed = catalog.find(name, version) !== undefined;
    result.image = { name, version: isListed ? version : dropLeadingV(version) };
  }
  return result;
}

const dropLeadingV = (version: string): string => version.replace(/^v(?=\d)/i, '');

const missingArgumentError = (name: string): TypeError =>
  new TypeError(
    `planUpdatePath: ${name} is required. Pass { current, target, cloudProfile, now }, with versions such as { kubernetes: '1.34.7', image: { name: 'gardenlinux', version: '1877.3.0' } }.`,
  );
