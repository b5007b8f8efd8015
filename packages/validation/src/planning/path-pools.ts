// The pools that take a path, and what the validator says about a step of theirs.
import { comparisonResult, type CloudProfile, type Shoot } from '@gardener-inplace/api';
import { completeStoredShoot } from '../defaulting/complete-shoot.js';
import { mapPools, withValueAt } from '../defaulting/edits.js';
import { chooseImage } from '../defaulting/machine-images.js';
import { buildAdmission } from '../model/admission.js';
import type { ImageCatalog, ImageVersion } from '../model/cloud-profile.js';
import { membersOf, memberAt, type Settings } from '../model/input.js';
import { machineTypesIn } from '../model/machine-types.js';
import { offersIn } from '../model/offers.js';
import { holds, buildShootUpdate } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import { runRules, type FieldError } from '../rule.js';
import { otherProfile } from '../rules/kinds.js';
import {
  comparablePoolVersion,
  noMinorVersionSkip,
  noPoolDowngrade,
} from '../rules/shoot/kubernetes-versions.js';
import {
  comparableImageVersion,
  frozenImageName,
  noImageDowngrade,
} from '../rules/shoot/machine-stays.js';
import {
  imageAvailable,
  imageReachableInPlace,
  imageRunsKubelet,
  knownImage,
  kubernetesOffered,
} from '../rules/shoot/offered-software.js';
import { checkShootStructure } from '../rules/structure.js';
import { judgeShoot } from '../verdict.js';
import { isSameImage, type Broken, type Image, type PoolVersions } from './path-rules.js';

export interface PathPools {
  readonly current: PoolVersions;
  readonly isInPlace: boolean;
  readonly judge: (from: PoolVersions, to: PoolVersions) => readonly Broken[];
  /** Whether the pools could not have this image, however near they were. */
  readonly refusesImage: (image: Image) => boolean;
  /**
   * Whether something other than their image keeps the pools from this Kubernetes version, however
   * near they were.
   */
  readonly refusesKubernetes: (version: string) => boolean;
  /** The version of the control plane while the pools run this one. */
  readonly controlPlaneAt: (version: string) => string;
  readonly isPinned: boolean;
  /** What the server makes of an image version such as `1877.12`. */
  readonly complete: (image: Image) => ReturnType<typeof chooseImage>;
  readonly warnings: readonly string[];
}

const versionsIn = ({ version, image }: Pool): PoolVersions => ({
  kubernetes: version,
  image: { name: image?.name ?? '', version: image?.version ?? '' },
});

/** The errors that a path in smaller steps avoids. */
const isAboutDistance = ({ rule }: Broken): boolean => /^V-SHOOT-1[0-3]$/.test(rule);

/** A pool of which only the versions are known. The rules that need nothing else judge it. */
export function barePool(
  current: PoolVersions,
  catalog: ImageCatalog,
  settings: Settings,
): PathPools {
  const forAnyMachine = (offer: ImageVersion): ImageVersion => ({ ...offer, architectures: ['*'] });
  function findImage(name: string, version: string): ImageVersion | undefined {
    const offer = catalog.find(name, version);
    return offer && forAnyMachine(offer);
  }
  const offers = { ...offersIn(undefined, ''), findImage };
  function shootAt({ kubernetes: version, image }: PoolVersions): ShootView {
    const workers = [{ updateStrategy: 'AutoInPlaceUpdate', machine: { image } }];
    return readShoot({ spec: { kubernetes: { version }, provider: { workers } } }, 'shipped');
  }
  function judge(from: PoolVersions, to: PoolVersions): readonly Broken[] {
    const update = buildShootUpdate(shootAt(from), shootAt(to), settings);
    const errors = [
      ...(from.kubernetes === to.kubernetes
        ? []
        : runRules([comparablePoolVersion, noPoolDowngrade, noMinorVersionSkip], update)),
      ...(isSameImage(from.image, to.image)
        ? []
        : runRules([frozenImageName, comparableImageVersion, noImageDowngrade], update)),
      ...runRules(
        [knownImage, imageReachableInPlace, imageAvailable],
        buildAdmission(update, undefined, offers),
      ),
    ];
    return errors.map(({ rule, detail }) => ({ rule, detail }));
  }
  const images = catalog.images.map(({ name, versions }) => ({
    name,
    versions: versions.map(forAnyMachine),
  }));
  return {
    current,
    isInPlace: true,
    judge,
    refusesImage: () => false,
    refusesKubernetes: () => false,
    controlPlaneAt: (version) => version,
    isPinned: false,
    complete: (image) =>
      chooseImage(shootAt({ ...current, image }).pools[0]!, undefined, images, settings.now),
    warnings: [
      'no Shoot was given, so these were not checked: architecture and machine type, container runtimes, the control plane and other pools, ' +
        'settings that a newer Kubernetes refuses, and a running update',
    ],
  };
}

/** An update that changes nothing is not held against the CloudProfile. */
const touched = (shoot: unknown): unknown =>
  withValueAt(shoot, ['metadata', 'labels', 'touched'], 'for-a-path');

function poolsNamed({ pools }: ShootView, name: string | undefined): readonly [Pool, ...Pool[]] {
  const [first, ...others] = pools.filter((pool) =>
    name === undefined ? pool.isInPlace : pool.name === name,
  );
  if (first === undefined) {
    throw new TypeError(
      `planUpdatePath: the Shoot has no ${name === undefined ? 'in-place pool' : `pool "${name}"`}.`,
    );
  }
  if (name !== undefined) return [first];
  if (
    others.some((pool) => JSON.stringify(versionsIn(pool)) !== JSON.stringify(versionsIn(first)))
  ) {
    throw new TypeError(
      'planUpdatePath: the pools of the Shoot run different versions. Name one as "pool".',
    );
  }
  return [first, ...others];
}

interface ShootQuestion {
  readonly shoot: Shoot;
  readonly pool: string | undefined;
  readonly cloudProfile: CloudProfile;
  readonly now: Date;
  /** Overrides what the Shoot says. */
  readonly current: Partial<PoolVersions>;
}

/** Pools of a Shoot. The rest of it stays as it is, including its status. */
export function shootPools(question: ShootQuestion, catalog: ImageCatalog): PathPools {
  const { cloudProfile, now } = question;
  const named = poolsNamed(readShoot(question.shoot, 'shipped'), question.pool);
  const stored = readShoot(completeStoredShoot(question.shoot, cloudProfile, { now }), 'shipped');
  const pools = named.map(({ index }) => stored.pools[index]!);
  const first = pools[0]!;
  const current = { ...versionsIn(first), ...question.current };
  const isAssumed =
    JSON.stringify(current) !== JSON.stringify({ ...versionsIn(named[0]), ...question.current });
  const isPinned = pools.every(({ pinnedVersion }) => pinnedVersion !== undefined);
  const controlPlaneAt = (version: string): string =>
    isPinned && !holds(comparisonResult(version, '>', stored.version)) ? stored.version : version;

  function shootAt({ kubernetes, image }: PoolVersions, changes: object = {}): unknown {
    const withPools = mapPools(stored.object, (worker, index) => {
      const pool = pools.find((each) => each.index === index);
      if (pool === undefined) return worker;
      const versioned = withValueAt(
        { ...worker, ...changes },
        ['kubernetes', 'version'],
        pool.pinnedVersion && kubernetes,
      );
      if (isSameImage(image, versionsIn(first).image)) return versioned;
      return withValueAt(versioned, ['machine', 'image'], {
        ...membersOf(memberAt(worker, 'machine', 'image')),
        ...image,
      });
    });
    return withValueAt(withPools, ['spec', 'kubernetes', 'version'], controlPlaneAt(kubernetes));
  }

  // Unknown fields show a server of another release, whose Shoots are judged as a webhook judges
  // them.
  const unknownFields =
    checkShootStructure(question.shoot, { unknownFields: 'error' }).length > 0 ? 'ignore' : 'error';
  const isOfMachine = ({ field }: FieldError): boolean =>
    pools.some(({ path }) =>
      ['machine.image', 'cri'].some((name) => field.startsWith(`${path.toString()}.${name}`)),
    );
  /** A path reports these under its own ids, PATH-01 and PATH-03. */
  const isPathRule = (error: FieldError): boolean =>
    error.rule === kubernetesOffered.id ||
    (error.rule === imageRunsKubelet.id && error.field.startsWith(`${first.path.toString()}.`));
  const findUpdateErrors = (old: unknown, shoot: unknown): readonly FieldError[] =>
    judgeShoot({ old, shoot, cloudProfile }, { now, unknownFields }).errors;
  const start = shootAt(current);
  // A pool that is rolled can have any image in one step.
  const rolled = { updateStrategy: 'AutoRollingUpdate' };
  const isMisfit = (error: FieldError): boolean =>
    isOfMachine(error) &&
    error.rule !== imageRunsKubelet.id &&
    error.params['problem'] !== 'expired';
  const assumption = `the Shoot leaves a version open, so the pool is assumed to run ${current.kubernetes} on ${current.image.name} ${current.image.version}`;

  return {
    current,
    isInPlace: first.isInPlace,
    judge: (from, to) =>
      findUpdateErrors(shootAt(from), shootAt(to))
        .filter((error) => !isPathRule(error))
        .map(({ rule, field, detail }) => ({ rule, field, detail })),
    refusesImage: (image) =>
      findUpdateErrors(start, shootAt({ ...current, image }, rolled)).some(isMisfit),
    refusesKubernetes: (kubernetes) =>
      findUpdateErrors(start, touched(shootAt({ ...current, kubernetes }))).some(
        (error) => !isAboutDistance(error) && !isOfMachine(error),
      ),
    controlPlaneAt,
    isPinned,
    complete: (image) => {
      const type = machineTypesIn(cloudProfile).find(first.machineType);
      return chooseImage(
        { ...first, image: { ...image, providerConfig: undefined } },
        type,
        catalog.images,
        now.getTime(),
      );
    },
    warnings: [otherProfile(stored, cloudProfile), isAssumed ? assumption : undefined].filter(
      (warning) => warning !== undefined,
    ),
  };
}
