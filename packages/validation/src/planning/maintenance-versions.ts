// Chooses the versions of one CloudProfile to which maintenance moves a control plane or a pool.
import {
  isReachableFrom,
  isUsableInPlace,
  runsKubelet,
  type ImageVersion,
} from '../model/cloud-profile.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import type { MachineTypes } from '../model/machine-types.js';
import { remember } from '../model/remember.js';
import type { Pool, ShootView } from '../model/shoot.js';
import { parseInstant, type Expirable } from '../model/versions.js';
import {
  chooseVersion,
  listCandidates,
  type Candidate,
  type Choice,
} from './maintenance-choice.js';
import { explainDeadEnd, findMisfits, type Obstacle } from './obstacles.js';
import { fitsMachine, PoolKeys } from './pool-keys.js';

export interface ExplainedChoice extends Choice {
  /** Why no version qualifies. Absent if one does. */
  readonly obstacles?: readonly Obstacle[];
}

/** The time between two dates of the profile, in which no version changes its stage. */
interface Period {
  readonly kubernetes: readonly Candidate[];
  /** The image versions that fit a node, by its key. */
  readonly images: Map<string, readonly Candidate<ImageVersion>[]>;
  readonly choices: Map<string, ExplainedChoice | undefined>;
}

/** Makes each choice once for a period, and shares it among all equal pools. */
export class VersionChooser {
  readonly keys: PoolKeys;
  /** Every time at which a version expires or enters another stage, in ascending order. */
  private readonly dates: readonly number[];
  /** The dates in `lifecycle` lists alone. */
  private readonly stageDates: readonly number[];
  private readonly expiries = new Map<Expirable | undefined, number>();
  private readonly periods = new Map<number | undefined, Period>();
  private readonly offersByNode = new Map<string, readonly ImageVersion[]>();

  constructor(readonly profile: IndexedProfile) {
    const offers = [...profile.catalog.kubernetes, ...profile.catalog.versions];
    const starts = offers.flatMap(({ lifecycle }) => lifecycle.map(({ start }) => start));
    this.keys = new PoolKeys(profile);
    this.stageDates = sortDates(starts);
    this.dates = sortDates([...starts, ...offers.map(({ expirationDate }) => expirationDate)]);
  }

  /** The first time after this one at which any choice can change. */
  findNextDate(time: number): number | undefined {
    return this.dates.find((date) => date > time);
  }

  /**
   * The first time after this one at which a Shoot without a pending choice can get one. It takes
   * a new version, or the expiry of one that the Shoot uses.
   */
  findNextOccasion(shoot: ShootView, time: number): number | undefined {
    const { catalog } = this.profile;
    const kubernetes = new Set([shoot.version, ...shoot.pools.map(({ version }) => version)]);
    const inUse = [
      ...catalog.kubernetes.filter(({ version }) => kubernetes.has(version)),
      ...shoot.pools.map(({ image }) => image && catalog.find(image.name, image.version)),
    ];
    const expiries = inUse.map((offer) => remember(this.expiries, offer, () => endOf(offer)));
    const nextStage = this.stageDates.find((date) => date > time) ?? Infinity;
    const occasion = Math.min(nextStage, ...expiries.filter((date) => date > time));
    return occasion === Infinity ? undefined : occasion;
  }

  chooseKubernetes(
    version: string,
    autoUpdate: boolean,
    time: number,
  ): ExplainedChoice | undefined {
    if (this.profile.catalog.kubernetes.length === 0) return undefined;
    const { choices, kubernetes: candidates } = this.periodAt(time);
    return remember(choices, `${autoUpdate} ${version}`, () => {
      const strategy = 'kubernetes';
      const choice = chooseVersion(version, candidates, { strategy, autoUpdate });
      if (choice === undefined || choice.to !== undefined) return choice;

      const deadEnd = { name: 'Kubernetes', version, strategy, candidates, misfitsOf: () => [] };
      return { ...choice, obstacles: explainDeadEnd(deadEnd) };
    });
  }

  /** The profile must have the pool's machine type. */
  chooseImage(pool: Pool, autoUpdate: boolean, time: number): ExplainedChoice | undefined {
    const { catalog, machineTypes } = this.profile;
    const { choices, images } = this.periodAt(time);
    const { name = '', version = '' } = pool.image ?? {};
    const nodeKey = this.keys.nodeKeyOf(pool);

    return remember(choices, `${autoUpdate} ${version} ${pool.isInPlace} ${nodeKey}`, () => {
      const image = catalog.images.find((each) => each.name === name);
      const { versions = [], updateStrategy: strategy = 'major' } = image ?? {};
      const offers = remember(this.offersByNode, nodeKey, () =>
        versions.filter((offer) => fitsNode(offer, pool, machineTypes)),
      );
      const candidates = remember(images, nodeKey, () => listCandidates(offers, time));
      const fitting = candidates.filter(({ offer }) => fitsStrategy(offer, pool));
      const choice = chooseVersion(version, fitting, { strategy, autoUpdate });
      if (choice === undefined || choice.to !== undefined) return choice;

      const obstacles = explainDeadEnd({
        name,
        version,
        strategy,
        candidates: listCandidates(versions, time),
        misfitsOf: (offer) => findMisfits(offer, pool, machineTypes),
      });
      return { ...choice, obstacles };
    });
  }

  private periodAt(time: number): Period {
    return remember(this.periods, this.findNextDate(time), () => ({
      kubernetes: listCandidates(this.profile.catalog.kubernetes, time),
      images: new Map(),
      choices: new Map(),
    }));
  }
}

const sortDates = (times: readonly (string | undefined)[]): readonly number[] =>
  [...new Set(times.map(parseInstant))].filter(Number.isFinite).sort((a, b) => a - b);

/** NaN if the version has no such date. An `expired` stage is among the dates of the stages. */
const endOf = (offer: Expirable | undefined): number => parseInstant(offer?.expirationDate);

/**
 * Whether maintenance considers an image version for a pool. Gardener:
 * `FilterMachineImageVersions`.
 */
export const fitsPool = (offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean =>
  fitsNode(offer, pool, machineTypes) && fitsStrategy(offer, pool);

const fitsNode = (offer: ImageVersion, pool: Pool, machineTypes: MachineTypes): boolean =>
  fitsMachine(offer, pool, machineTypes) && runsKubelet(offer, pool.version);

function fitsStrategy(offer: ImageVersion, pool: Pool): boolean {
  if (!pool.isInPlace) return true;
  const current = pool.image?.version ?? '';
  return offer.version === current ? isUsableInPlace(offer) : isReachableFrom(offer, current);
}
