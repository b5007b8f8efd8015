import {
  requireTime,
  toPlain,
  type CloudProfile,
  type Input,
  type Shoot,
} from '@gardener-inplace/api';
import { completeVersion } from '../defaulting/kubernetes-versions.js';
import { isUsableInPlace, readImageCatalog, type ImageCatalog } from '../model/cloud-profile.js';
import { isMembers, membersOf, resolveSettings, textsOf } from '../model/input.js';
import {
  beginsWith,
  highestVersion,
  compareVersionTexts,
  parseVersionPrefix,
  classifyVersion,
} from '../model/versions.js';
import { fieldPath } from '../rule.js';
import { readRequest } from '../rules/kinds.js';
import { estimateCosts, type Axes } from './path-costs.js';
import { barePool, shootPools, type PathPools } from './path-pools.js';
import {
  imageBroken,
  imageStage,
  isSameImage,
  kubernetesBroken,
  kubernetesStage,
  togetherBroken,
  type Image,
  type PathContext,
  type PathRequest,
  type PoolVersions,
  type UpdatePath,
  type UpdateStep,
} from './path-rules.js';
import { cheapestWay, weights } from './path-search.js';

const between = (offers: readonly string[], ...ends: readonly string[]): readonly string[] =>
  [...new Set(offers)].filter((version) => !ends.includes(version)).sort(compareVersionTexts);

/**
 * The Kubernetes versions that a path may use, from the current one to the target. Just one if they
 * are equal, and the target is fixed.
 */
function kubernetesStops(
  from: string,
  to: string,
  isOpen: boolean,
  { kubernetes }: ImageCatalog,
): readonly string[] {
  const others = between(
    kubernetes.map(({ version }) => version),
    from,
    to,
  );
  if (from === to) return isOpen ? [from, ...others] : [from];
  return [from, ...others, to];
}

/**
 * The same for images. A third image is never used: changing the image twice breaks more rules than
 * it can avoid.
 */
function imageStops(
  from: Image,
  to: Image,
  isOpen: boolean,
  { versions }: ImageCatalog,
): readonly Image[] {
  const listImageOffers = ({ name }: Image): readonly Image[] => {
    const offers = versions.filter(({ image }) => image === name).map(({ version }) => version);
    const ends = [from, to].filter((end) => end.name === name).map(({ version }) => version);
    return between(offers, ...ends).map((version) => ({ name, version }));
  };
  if (isSameImage(from, to)) return isOpen ? [from, ...listImageOffers(from)] : [from];
  return [
    from,
    ...listImageOffers(from),
    ...(from.name === to.name ? [] : listImageOffers(to)),
    to,
  ];
}

function judgeStep(from: PoolVersions, to: PoolVersions, pools: PathPools, context: PathContext) {
  const changes: ('kubernetes' | 'image')[] = [];
  if (to.kubernetes !== from.kubernetes) changes.push('kubernetes');
  if (!isSameImage(to.image, from.image)) changes.push('image');
  const broken = [
    ...pools.judge(from, to),
    ...(changes.includes('kubernetes') ? kubernetesBroken(to.kubernetes, context) : []),
    ...(changes.includes('image') ? imageBroken(to.image, context) : []),
    ...togetherBroken(to, context),
  ];
  const stages = {
    kubernetes: kubernetesStage(to.kubernetes, context),
    image: imageStage(to.image, context),
  };
  const expired = changes.filter((change) => stages[change] === 'expired');
  const controlPlane = pools.controlPlaneAt(to.kubernetes);
  const step: UpdateStep = {
    ...to,
    changes,
    rulesBroken: broken.map(({ rule }) => rule),
    ...(expired.length > 0 && { expired }),
    ...(pools.isPinned &&
      controlPlane !== pools.controlPlaneAt(from.kubernetes) && { controlPlane }),
  };
  return { step, broken };
}

/**
 * Only a path that can be taken, perhaps after another change of the Shoot, is worth changing a
 * version that was not asked for.
 */
function findStops(
  pools: PathPools,
  context: PathContext,
  open: Axes['open'],
): readonly PoolVersions[] {
  const { current } = pools;
  const { target, catalog } = context;
  function searchWith(axis: Axes['open']) {
    const kubernetes = kubernetesStops(
      current.kubernetes,
      target.kubernetes,
      axis === 'kubernetes',
      catalog,
    );
    const images = imageStops(current.image, target.image, axis === 'image', catalog);
    const costs = estimateCosts({ kubernetes, images, open: axis }, pools, context);
    return (limit?: number) =>
      cheapestWay(costs, limit)?.map((stop) => ({
        kubernetes: kubernetes[stop.kubernetes]!,
        image: images[stop.image]!,
      }));
  }
  const asAsked = searchWith(undefined);
  const allowed = asAsked(weights.obstacle);
  if (allowed !== undefined) return allowed;
  const wider = open && searchWith(open);
  return (
    wider?.(weights.obstacle) ??
    asAsked(weights.rule) ??
    wider?.(weights.rule) ??
    asAsked() ?? [current, target]
  );
}

const missingArgumentError = (name: string): TypeError =>
  new TypeError(
    `planUpdatePath: ${name} is required. Pass { current, target, cloudProfile }, with versions such as { kubernetes: '1.34.7', image: { name: 'gardenlinux', version: '1877.3.0' } }.`,
  );

/**
 * One end of the path. A leading `v` is dropped, unless the profile spells the version that way.
 */
function readPathEnd(
  given: unknown,
  end: 'current' | 'target',
  catalog: ImageCatalog,
): Partial<PoolVersions> {
  if (!isMembers(given)) throw missingArgumentError(end);
  const stringAt = (...path: readonly string[]): string => {
    const value = path.reduce<unknown>((parent, name) => membersOf(parent)[name], given);
    if (typeof value !== 'string') {
      throw missingArgumentError(`${end}.${path.join('.')} (a string)`);
    }
    return value.trim();
  };
  const plain = (version: string): string => version.replace(/^v(?=\d)/i, '');
  const kubernetes = (version: string): string =>
    catalog.kubernetes.some((offer) => offer.version === version) ? version : plain(version);
  const image = (name: string, version: string): Image => ({
    name,
    version: catalog.find(name, version) ? version : plain(version),
  });
  // Beside an unknown key, a missing one is probably misspelt.
  const isRead = (key: string): boolean =>
    given[key] !== undefined ||
    Object.keys(given).some((each) => each !== 'kubernetes' && each !== 'image');
  return {
    ...(isRead('kubernetes') && { kubernetes: kubernetes(stringAt('kubernetes')) }),
    ...(isRead('image') && {
      image: image(stringAt('image', 'name'), stringAt('image', 'version')),
    }),
  };
}

const isShort = (version: string): boolean => /^\d{1,15}(\.\d{1,15})?$/.test(version);

/**
 * The server's choice, unless that is of no use to the pool. Then the highest version with that
 * beginning stands in.
 */
function completedImage(
  image: Image,
  pools: PathPools,
  { versions }: ImageCatalog,
  now: number | undefined,
): Image {
  const prefix = parseVersionPrefix(image.version);
  const current = pools.current.image;
  const offers = versions.filter((offer) => offer.image === image.name);
  const isComplete =
    isSameImage(image, current) || offers.some(({ version }) => version === image.version);
  if (typeof prefix === 'string' || !isShort(image.version) || isComplete) return image;
  const isUseful = ({ version }: Pick<Image, 'version'>): boolean =>
    compareVersionTexts(version, current.version) > 0 && !pools.refusesImage({ ...image, version });
  const chosen = pools.complete(image);
  if (chosen.ok && isUseful(chosen)) return { ...image, version: chosen.version };
  const fitting = offers.filter(({ version }) => beginsWith(version, prefix));
  const useful = fitting.filter(
    (offer) => (!pools.isInPlace || isUsableInPlace(offer)) && isUseful(offer),
  );
  const released = useful.filter(
    (offer) => !['preview', 'unavailable'].includes(classifyVersion(offer, now)),
  );
  const running =
    image.name === current.name && beginsWith(current.version, prefix) ? [current] : [];
  const best = [released, running, useful, chosen.ok ? [chosen] : fitting].find(
    ({ length }) => length > 0,
  );
  return { ...image, version: highestVersion(best ?? []) ?? image.version };
}

function completedKubernetes(
  version: string,
  { current }: PathPools,
  { kubernetes }: ImageCatalog,
  now: number | undefined,
): string {
  if (
    !isShort(version) ||
    version === current.kubernetes ||
    kubernetes.some((offer) => offer.version === version)
  ) {
    return version;
  }
  return completeVersion({ path: fieldPath('target'), version, stored: undefined }, kubernetes, now)
    .value;
}

/**
 * Finds the shortest sequence of in-place updates from one pair of Kubernetes and image versions to
 * another. One step may change both. Among equally short paths, the one that reaches newer versions
 * sooner wins. Pass the stored Shoot, and every step is one that `judgeShoot` accepts. A target
 * such as `1.35` is completed as the server completes it, unless the pool cannot use that version.
 *
 * A preview version is used only as the target, and a version that is not yet available is never
 * used. Expired versions are avoided even if that makes the path longer; unavoidable ones are
 * listed in `expired`. If no path is allowed, returns the one that comes closest, with the reasons.
 *
 * If no path exists, the search time is quadratic in the number of versions.
 *
 * ```ts
 * const path = planUpdatePath({
 *   shoot,
 *   pool: 'workers',
 *   target: { kubernetes: '1.36' },
 *   cloudProfile,
 *   now: new Date().toISOString(),
 * });
 * path.steps.map(({ kubernetes, image }) => `${kubernetes} on ${image.version}`);
 * ```
 * @throws TypeError if `target`, `cloudProfile` or both `shoot` and `current` are missing, the
 *   Shoot lacks the pool, or `now` is not a time.
 */
export function planUpdatePath(request: Input<PathRequest>): UpdatePath {
  const given: Partial<typeof request> = request ?? {};
  const settings = resolveSettings(given.now === undefined ? {} : { now: given.now });
  const { cloudProfile, errors } = readRequest({
    shoot: given.shoot || undefined,
    cloudProfile: given.cloudProfile,
  });
  const catalog = readImageCatalog(cloudProfile, settings);
  const current =
    given.shoot && given.current === undefined
      ? {}
      : readPathEnd(given.current, 'current', catalog);
  const asked = readPathEnd(given.target, 'target', catalog);
  if (Object.keys(asked).length === 0) {
    throw missingArgumentError('target.kubernetes or target.image');
  }
  if (cloudProfile === undefined) throw missingArgumentError('cloudProfile');
  if (errors.length > 0) {
    return {
      possible: false,
      steps: [],
      reasons: errors.map(({ rule, field, detail }) => ({
        step: 0,
        rule,
        detail: `${field} ${detail}`,
      })),
    };
  }

  function readPools(): PathPools {
    if (given.shoot) {
      if (asked.image?.version === '') throw missingArgumentError('target.image.version');
      const now = new Date(requireTime(given.now, 'planUpdatePath: now'));
      const objects = {
        shoot: toPlain<Shoot>(given.shoot),
        cloudProfile: toPlain<CloudProfile>(cloudProfile as CloudProfile),
      };
      return shootPools({ ...objects, pool: given.pool, now, current }, catalog);
    }
    const { kubernetes, image } = current;
    if (kubernetes === undefined || image === undefined) {
      throw missingArgumentError(
        `current.${kubernetes === undefined ? 'kubernetes' : 'image.name'} (a string)`,
      );
    }
    return barePool({ kubernetes, image }, catalog, settings);
  }
  const pools = readPools();
  const { kubernetes, image } = { ...pools.current, ...asked };
  const target = {
    kubernetes: completedKubernetes(kubernetes, pools, catalog, settings.now),
    image: completedImage(image, pools, catalog, settings.now),
  };
  const context = { target, catalog, now: settings.now, apiServers: textsOf(given.apiServers) };
  const open = (['kubernetes', 'image'] as const).find((part) => asked[part] === undefined);
  const stops = findStops(pools, context, open);
  const judged = stops.slice(1).map((to, index) => judgeStep(stops[index]!, to, pools, context));
  const reasons = judged.flatMap(({ broken }, step) => broken.map((each) => ({ step, ...each })));
  const { warnings } = pools;
  return {
    possible: reasons.length === 0,
    steps: judged.map(({ step }) => step),
    reasons,
    ...(warnings.length > 0 && { warnings }),
  };
}
