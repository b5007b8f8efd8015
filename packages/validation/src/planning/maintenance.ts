import {
  comparisonResult,
  requireTime,
  toPlain,
  type CloudProfile,
  type Input,
  type Shoot,
} from '@gardener-inplace/api';
import { offeredProfile, warnOfKind } from '@gardener-inplace/api/helpers';
import { completeStoredShoot } from '../defaulting/complete-shoot.js';
import { withValueAt } from '../defaulting/edits.js';
import { withImage } from '../defaulting/chosen-shoot.js';
import {
  isOfferedFor,
  isReachableFrom,
  isUsableInPlace,
  readImageCatalog,
  runsKubelet,
  findRuntimes,
  runtimeTypesOf,
  type ImageCatalog,
  type ImageVersion,
} from '../model/cloud-profile.js';
import { memberAt, membersOf, textOf } from '../model/input.js';
import { byName, machineTypesIn, type MachineTypes } from '../model/machine-types.js';
import { immediateOperations, maintenanceOperations } from '../model/operations.js';
import { holds } from '../model/shoot-update.js';
import { isUnmanaged, readShoot, type Pool, type ShootView } from '../model/shoot.js';
import {
  parseInstant,
  parseKubernetesMinor,
  compareVersionTexts,
  classifyVersion,
} from '../model/versions.js';
import type { FieldError } from '../rule.js';
import { judgeShoot } from '../verdict.js';
import {
  chooseVersion,
  isHigherVersion,
  windowFrom,
  type Choice,
  type MaintenanceReason,
  type Window,
} from './maintenance-choice.js';
import {
  inLaterWindow,
  refusesOperation,
  withMaintenanceOperations,
} from './maintenance-operations.js';

/** What maintenance does to one version. */
export interface MaintenanceUpdate {
  /**
   * Undefined if the version must move but no other qualifies: maintenance then reports a failure.
   */
  readonly to: string | undefined;
  readonly reason: MaintenanceReason;
  /** The earliest window in which it happens, as RFC 3339 times. */
  readonly window: { readonly begin: string; readonly end: string };
  /**
   * Why the API server would refuse that window's updates or scheduled operations. They are one
   * change, so none of them happens.
   */
  readonly blockedBy: readonly FieldError[];
  /**
   * Set for a new image or Kubernetes minor of a pool, which drains its nodes. A patch only
   * restarts the kubelets.
   */
  readonly drains?: true;
}

/** A version in use, and its next update. */
export interface MaintainedVersion {
  /** Absent for the control plane. */
  readonly pool?: string;
  /** The name of a machine image; absent for Kubernetes. */
  readonly image?: string;
  /** The version that is in use now. */
  readonly version: string;
  /** Absent if nothing in the CloudProfile ever moves it. */
  readonly next?: MaintenanceUpdate;
  /**
   * If `next` is a patch or fails: what follows it, up to the first new image or minor, or else the
   * last failure. Absent without either.
   */
  readonly later?: readonly MaintenanceUpdate[];
  /**
   * Set if an in-place pool can reach none of the newer versions of its image: the nearest one, and
   * why the server refuses it.
   */
  readonly unreachable?: { readonly version: string; readonly reasons: readonly FieldError[] };
}

/** Bounds the forecast for profiles with thousands of dates. */
const maxWindows = 1000;

/**
 * Which version will Gardener's maintenance move the control plane and each pool to, and when?
 * Assumes that the Shoot and the CloudProfile stay as they are.
 *
 * ```ts
 * nextMaintenance({ shoot, cloudProfile, now: new Date() })[0];
 * // {
 * //   version: '1.34.2',
 * //   next: {
 * //     to: '1.34.7',
 * //     reason: 'autoUpdate',
 * //     window: { begin: '2027-01-05T21:00:00Z', … },
 * //     blockedBy: []
 * //   }
 * // }
 * ```
 * @throws TypeError if an option is missing, or `now` is not a time.
 */
export function nextMaintenance(request: {
  /** The Shoot with its maintenance window and its settings for automatic updates. */
  readonly shoot: Input<Shoot>;
  /** The profile that the Shoot names. */
  readonly cloudProfile: Input<CloudProfile>;
  /** The search for maintenance windows starts here. */
  readonly now: string | Date;
}): readonly MaintainedVersion[] {
  const now = requireTime(request?.now, 'nextMaintenance: now');
  if (request.shoot === undefined || request.cloudProfile === undefined) {
    throw new TypeError('nextMaintenance: shoot and cloudProfile are required.');
  }
  const cloudProfile = toPlain<CloudProfile>(offeredProfile(request.cloudProfile) as CloudProfile);
  warnOfKind(request.shoot, 'Shoot');
  warnOfKind(cloudProfile, 'CloudProfile');
  const catalog = readImageCatalog(cloudProfile, { vocabulary: 'shipped' });
  let shoot = readShoot(
    completeStoredShoot(toPlain<Shoot>(request.shoot), cloudProfile, { now: request.now }),
    'shipped',
  );
  const versions = listMaintainedVersions(shoot);
  const stored = shoot;
  const courses = versions.map((): MaintenanceUpdate[] => []);
  const isTold = (version: MaintainedVersion, index: number): boolean =>
    isBeyondPatch(version, courses[index]!.at(-1)?.to);
  const timeWindow = memberAt(shoot.spec, 'maintenance', 'timeWindow');
  const dates = datesIn(catalog);
  const isRequested = immediateOperations(shoot).some(({ name }) => name === 'maintain');
  let upcoming: Window = isRequested ? { begin: now, end: now } : windowFrom(timeWindow, now);
  for (
    let count = 0;
    count < maxWindows && !versions.every(isTold) && !shoot.isInDeletion;
    count += 1
  ) {
    const { begin, end } = upcoming;
    const { choices, changed } = maintain(shoot, cloudProfile, catalog, begin);
    const moves = choices.some((choice) => choice?.to !== undefined);
    const hasWork = moves || maintenanceOperations(shoot).length > 0;
    const errors = hasWork
      ? maintenanceRefusals(
          shoot,
          withMaintenanceOperations(shoot, changed, moves),
          cloudProfile,
          begin,
        )
      : [];
    const blockedBy = moves ? errors : [];
    for (const [index, choice] of choices.entries()) {
      const version = versions[index]!;
      const last = courses[index]!.at(-1);
      if (choice === undefined || isTold(version, index) || (last && last.to === choice.to)) {
        continue;
      }
      const drains = hasNodes(stored, version) && isBeyondPatch(version, choice.to);
      courses[index]!.push({
        ...choice,
        window: { begin: format(begin), end: format(end) },
        blockedBy,
        ...(drains && { drains }),
      });
    }
    const hasMoved = moves && blockedBy.length === 0;
    shoot = readShoot(
      inLaterWindow(shoot, hasMoved ? changed : shoot.object, errors.length > 0),
      'shipped',
    );
    const later = hasMoved || (moves && count === 0) ? end : dates.find((date) => date > begin);
    if (later === undefined) break;
    upcoming = windowFrom(timeWindow, later);
  }
  return versions.map((version, index) => {
    const [next, ...following] = courses[index]!;
    const later = following.slice(
      0,
      following.findLastIndex(({ to }) => to === undefined || isBeyondPatch(version, to)) + 1,
    );
    const pool =
      version.image === undefined || isTold(version, index)
        ? undefined
        : stored.poolsByName.get(version.pool!);
    const unreachable =
      pool?.isInPlace && unreachableImage(stored, pool, cloudProfile, catalog, now);
    return {
      ...version,
      ...(next && { next }),
      ...(later.length > 0 && { later }),
      ...(unreachable && { unreachable }),
    };
  });
}

function hasNodes({ spec, poolsByName }: ShootView, { pool }: MaintainedVersion): boolean {
  if (pool === undefined || memberAt(spec, 'hibernation', 'enabled') === true) return false;
  return memberAt(poolsByName.get(pool)?.worker, 'maximum') !== 0;
}

const isBeyondPatch = ({ image, version }: MaintainedVersion, to: string | undefined): boolean =>
  to !== undefined &&
  (image !== undefined || parseKubernetesMinor(to) !== parseKubernetesMinor(version));

/**
 * Maintenance passes over versions that do not fit, so such a pool looks as if it were up to date.
 */
function unreachableImage(
  shoot: ShootView,
  pool: Pool,
  cloudProfile: CloudProfile,
  catalog: ImageCatalog,
  time: number,
) {
  const { name = '', version: current = '' } = pool.image ?? {};
  const types = machineTypesIn(cloudProfile);
  // A twin that differs only in its suffix is not newer.
  const newer = catalog.versions
    .filter((offer) => offer.image === name && holds(comparisonResult(offer.version, '>', current)))
    .filter((offer) => !['preview', 'unavailable'].includes(classifyVersion(offer, time)))
    .sort((a, b) => compareVersionTexts(a.version, b.version));
  const usable = newer.filter(
    (offer) => isUsableInPlace(offer) && isOfferedFor(offer, pool.architecture ?? 'amd64'),
  );
  const nearest = usable.find((offer) => isReachableFrom(offer, current)) ?? usable[0] ?? newer[0];
  if (nearest === undefined || newer.some((offer) => fits(offer, pool, types))) return undefined;
  const { version } = nearest;
  const reasons = refusals(
    shoot.object,
    withImage(shoot, pool, name, version).object,
    cloudProfile,
    time,
  ).filter(isAboutSpec);
  return reasons.length === 0 ? undefined : { version, reasons };
}

const format = (time: number): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');

const listMaintainedVersions = ({ version, pools }: ShootView): readonly MaintainedVersion[] => [
  { version },
  ...pools.flatMap((pool) => [
    { pool: pool.name, version: pool.version },
    { pool: pool.name, image: pool.image?.name ?? '', version: pool.image?.version ?? '' },
  ]),
];

/** Every time at which a version changes its stage, in order. */
const datesIn = ({ kubernetes, versions }: ImageCatalog): readonly number[] =>
  [...kubernetes, ...versions]
    .flatMap(({ expirationDate, lifecycle }) => [
      expirationDate,
      ...lifecycle.map(({ start }) => start),
    ])
    .map(parseInstant)
    .filter(Number.isFinite)
    .sort((a, b) => a - b);

/**
 * One maintenance: its choices in the order of `listMaintainedVersions`, and the Shoot with them
 * applied.
 */
function maintain(
  shoot: ShootView,
  cloudProfile: CloudProfile,
  catalog: ImageCatalog,
  time: number,
) {
  // In an autoUpdate section that is given, an omitted kubernetesVersion is false and an omitted
  // machineImageVersion is true.
  const automatic = membersOf(memberAt(shoot.spec, 'maintenance', 'autoUpdate'));
  const types = machineTypesIn(cloudProfile);
  const images = byName(memberAt(cloudProfile, 'spec', 'machineImages'));
  const kubernetes = (version: string): Choice | undefined =>
    catalog.kubernetes.length === 0
      ? undefined
      : chooseVersion(version, catalog.kubernetes, {
          strategy: 'kubernetes',
          autoUpdate: automatic['kubernetesVersion'] === true,
          time,
        });
  const controlPlane = kubernetes(shoot.version);
  const ceiling = controlPlane?.to ?? shoot.version;
  const pinned = (version: string): Choice | undefined => {
    const choice = kubernetes(version);
    if (choice?.to === undefined || !isHigherVersion(choice.to, ceiling)) return choice;
    return ceiling === version ? undefined : { ...choice, to: ceiling };
  };
  const image = (pool: Pool): Choice | undefined => {
    const { name = '', version = '' } = pool.image ?? {};
    const offers = catalog.versions.filter(
      (offer) => offer.image === name && fits(offer, pool, types),
    );
    const strategy = textOf(memberAt(images.get(name), 'updateStrategy')) ?? 'major';
    return chooseVersion(version, offers, {
      strategy,
      autoUpdate: automatic['machineImageVersion'] !== false,
      time,
    });
  };
  const hasImages = !isUnmanaged(shoot);
  const pools = shoot.pools.map((pool) => {
    const own = pool.pinnedVersion === undefined ? undefined : pinned(pool.version);
    const system = hasImages ? image(pool) : undefined;
    const worker = applied(
      applied(pool.worker, ['kubernetes', 'version'], own),
      ['machine', 'image', 'version'],
      system,
    );
    return { worker, choices: [pool.pinnedVersion === undefined ? controlPlane : own, system] };
  });
  const withPools = withValueAt(
    shoot.object,
    ['spec', 'provider', 'workers'],
    pools.map(({ worker }) => worker),
  );
  return {
    choices: [controlPlane, ...pools.flatMap(({ choices }) => choices)],
    changed: applied(withPools, ['spec', 'kubernetes', 'version'], controlPlane),
  };
}

const applied = (object: unknown, path: readonly string[], choice: Choice | undefined): unknown =>
  choice?.to === undefined ? object : withValueAt(object, path, choice.to);

/** Gardener: `FilterMachineImageVersions`. */
function fits(offer: ImageVersion, pool: Pool, types: MachineTypes): boolean {
  const current = pool.image?.version ?? '';
  const runtimes = findRuntimes(offer, pool.cri ?? 'containerd');
  const wanted = runtimeTypesOf(memberAt(pool.worker, 'cri'));
  return (
    isOfferedFor(offer, pool.architecture ?? 'amd64') &&
    (types.find(pool.machineType)?.canRun(offer) ?? !types.areListed) &&
    runtimes !== undefined &&
    wanted.every((runtime) => runtimes.includes(runtime)) &&
    runsKubelet(offer, pool.version) &&
    (!pool.isInPlace ||
      (offer.version === current ? isUsableInPlace(offer) : isReachableFrom(offer, current)))
  );
}

/** What maintenance itself removes or migrates when a new minor no longer takes it. */
const migrated =
  /featureGates|admissionPlugins|secretBindingName|cloudProfileName|addons|secretName|Anonymous|watchCacheSizes|kubeMaxPDVols/;

const isAboutSpec = ({ field }: FieldError): boolean => !field.startsWith('metadata');

function refusals(
  old: unknown,
  shoot: unknown,
  cloudProfile: CloudProfile,
  time: number,
): readonly FieldError[] {
  const { errors } = judgeShoot(
    { old, shoot, cloudProfile },
    { now: new Date(time), unknownFields: 'ignore', defaults: false },
  );
  return errors.filter(({ field }) => !migrated.test(field));
}

const maintenanceRefusals = (
  shoot: ShootView,
  maintained: unknown,
  cloudProfile: CloudProfile,
  time: number,
): readonly FieldError[] =>
  refusals(shoot.object, maintained, cloudProfile, time).filter(
    (error) => isAboutSpec(error) || refusesOperation(shoot, error),
  );
