// Chooses the versions of one CloudProfile to which maintenance moves a control plane or a pool.
import {
  findRuntimes,
  isOfferedFor,
  isReachableFrom,
  isUsableInPlace,
  runsKubelet,
  runtimeTypesOf,
  type ImageCatalog,
  type ImageVersion,
} from '../model/cloud-profile.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { memberAt } from '../model/input.js';
import { defaultArchitecture, type MachineTypes } from '../model/machine-types.js';
import { remember } from '../model/remember.js';
import type { Pool } from '../model/shoot.js';
import { parseInstant } from '../model/versions.js';
import { chooseVersion, type Choice } from './maintenance-choice.js';

/**
 * A choice stays the same from one lifecycle date to the next. So each is made once, and is then
 * shared by all windows of that period and by all equal pools.
 */
export class VersionChooser {
  /** Every time at which a version expires or enters another stage, in ascending order. */
  private readonly lifecycleDates: readonly number[];
  private readonly choices = new Map<string, Choice | undefined>();

  constructor(readonly profile: IndexedProfile) {
    this.lifecycleDates = listLifecycleDates(profile.catalog);
  }

  /** The first time after this one at which a choice can change. */
  findNextDate(time: number): number | undefined {
    return this.lifecycleDates.find((date) => date > time);
  }

  chooseKubernetes(version: string, autoUpdate: boolean, time: number): Choice | undefined {
    const offers = this.profile.catalog.kubernetes;
    if (offers.length === 0) return undefined;
    return this.chooseOnce(version, autoUpdate, time, () =>
      chooseVersion(version, offers, { strategy: 'kubernetes', autoUpdate, time }),
    );
  }

  chooseImage(pool: Pool, autoUpdate: boolean, time: number): Choice | undefined {
    return this.chooseOnce(poolKeyOf(pool), autoUpdate, time, () => {
      const { catalog, machineTypes } = this.profile;
      const image = catalog.images.find(({ name }) => name === pool.image?.name);
      const offers = image?.versions.filter((offer) => fitsPool(offer, pool, machineTypes)) ?? [];
      const strategy = image?.updateStrategy ?? 'major';
      return chooseVersion(pool.image?.version ?? '', offers, { strategy, autoUpdate, time });
    });
  }

  private chooseOnce(
    subject: string,
    autoUpdate: boolean,
    time: number,
    choose: () => Choice | undefined,
  ): Choice | undefined {
    return remember(this.choices, `${this.findNextDate(time)} ${autoUpdate} ${subject}`, choose);
  }
}

function listLifecycleDates({ kubernetes, versions }: ImageCatalog): readonly number[] {
  const dates = [...kubernetes, ...versions]
    .flatMap(({ expirationDate, lifecycle }) => [
      expirationDate,
      ...lifecycle.map(({ start }) => start),
    ])
    .map(parseInstant)
    .filter(Number.isFinite);
  return [...new Set(dates)].sort((a, b) => a - b);
}

/** Has all that `fitsPool` reads of a pool. The same image versions fit pools with the same key. */
export const poolKeyOf = (pool: Pool): string =>
  JSON.stringify([
    pool.isInPlace,
    pool.version,
    pool.image?.name,
    pool.image?.version,
    pool.machineType,
    pool.architecture,
    pool.cri,
    runtimeTypesOf(memberAt(pool.worker, 'cri')),
  ]);

/**
 * Whether maintenance considers an image version for a pool. Gardener:
 * `FilterMachineImageVersions`.
 */
export function fitsPool(offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean {
  if (!isOfferedFor(offer, pool.architecture ?? defaultArchitecture)) return false;
  if (!runsOnMachineType(offer, pool, machineTypes)) return false;
  if (!hasContainerRuntimes(offer, pool)) return false;
  if (!runsKubelet(offer, pool.version)) return false;
  if (!pool.isInPlace) return true;

  const current = pool.image?.version ?? '';
  return offer.version === current ? isUsableInPlace(offer) : isReachableFrom(offer, current);
}

function runsOnMachineType(offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean {
  const machineType = machineTypes.find(pool.machineType);
  // An excerpt of a profile may list no machine types, and then rules out no image.
  if (machineType === undefined) return !machineTypes.areListed;
  return machineType.canRun(offer);
}

function hasContainerRuntimes(offer: ImageVersion, pool: Pool): boolean {
  const offered = findRuntimes(offer, pool.cri ?? 'containerd');
  const required = runtimeTypesOf(memberAt(pool.worker, 'cri'));
  return offered !== undefined && required.every((runtime) => offered.includes(runtime));
}
