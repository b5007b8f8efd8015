import { orderVersions, type Input } from '@gardener-inplace/api';
import { readImageCatalog, type ImageCatalog } from '../model/cloud-profile.js';
import { isMembers, membersOf, settingsOf, textsOf } from '../model/input.js';
import { beginsWith, highestVersion, prefixOf, stageOf, type Expirable } from '../model/versions.js';
import {
  imageBroken,
  isExpiredImage,
  isExpiredKubernetes,
  kubernetesBroken,
  togetherBroken,
  type Broken,
  type PathContext,
  type PoolVersions,
  type UpdatePath,
  type UpdatePathRequest,
  type UpdateStep,
} from './path-rules.js';
import { cheapestWay, weights, type Costs } from './path-search.js';

type Image = PoolVersions['image'];

/** Text that is not a version comes before every version. */
export const order = (a: string, b: string): number => {
  const result = orderVersions(a, b);
  return result.ok ? result.value : Number(orderVersions(a, a).ok) - Number(orderVersions(b, b).ok);
};

const between = (offers: readonly string[], ...ends: readonly string[]): readonly string[] =>
  [...new Set(offers)].filter((version) => !ends.includes(version)).sort(order);

/** The Kubernetes versions that a path may use, from the current one to the target. Just one if they are equal. */
const kubernetesStops = (from: string, to: string, { kubernetes }: ImageCatalog): readonly string[] => {
  const offers = kubernetes.map(({ version }) => version);
  return from === to ? [from] : [from, ...between(offers, from, to), to];
};

/** The same for images. A third image is never used: changing the image twice breaks more rules than it can avoid. */
function imageStops(from: Image, to: Image, { versions }: ImageCatalog): readonly Image[] {
  if (from.name === to.name && from.version === to.version) return [from];
  const offersOf = ({ name }: Image): readonly Image[] => {
    const offers = versions.filter(({ image }) => image === name).map(({ version }) => version);
    const ends = [from, to].filter((end) => end.name === name).map(({ version }) => version);
    return between(offers, ...ends).map((version) => ({ name, version }));
  };
  return [from, ...offersOf(from), ...(from.name === to.name ? [] : offersOf(to)), to];
}

interface Step {
  readonly from: PoolVersions;
  readonly to: PoolVersions;
  readonly broken: readonly Broken[];
}

const isSameImage = (a: PoolVersions['image'], b: PoolVersions['image']): boolean => a.name === b.name && a.version === b.version;

const stepOf = ({ from, to, broken }: Step, context: PathContext): UpdateStep => {
  const changes: ('kubernetes' | 'image')[] = [];
  if (to.kubernetes !== from.kubernetes) changes.push('kubernetes');
  if (!isSameImage(to.image, from.image)) changes.push('image');
  const expired = changes.filter((change) =>
    change === 'kubernetes' ? isExpiredKubernetes(to.kubernetes, context) : isExpiredImage(to.image, context),
  );
  return { ...to, changes, rulesBroken: broken.map(({ rule }) => rule), ...(expired.length > 0 && { expired }) };
};

/** What each step costs, by the positions of the stops on their axes. */
const costsOf = (kubernetes: readonly string[], images: readonly PoolVersions['image'][], context: PathContext): Costs => {
  const rules = (broken: readonly Broken[]): number => broken.length * weights.rule;
  return {
    kubernetes: kubernetes.map((to) => {
      const expired = isExpiredKubernetes(to, context) ? weights.expired : 0;
      return Float64Array.from(kubernetes, (from) => (from === to ? 0 : expired + rules(kubernetesBroken(from, to, context))));
    }),
    image: images.map((to) => {
      const expired = isExpiredImage(to, context) ? weights.expired : 0;
      return Float64Array.from(images, (from) => (isSameImage(from, to) ? 0 : expired + rules(imageBroken(from, to, context))));
    }),
    together: kubernetes.map((version) =>
      Float64Array.from(images, (image) => rules(togetherBroken({ kubernetes: version, image }, context))),
    ),
  };
};

const missing = (name: string): TypeError =>
  new TypeError(
    `planUpdatePath: ${name} is required. Pass { current, target, cloudProfile }, with versions such as { kubernetes: '1.34.7', image: { name: 'gardenlinux', version: '1877.3.0' } }.`,
  );

/** One end of the path. A leading `v` is dropped, unless the profile spells the version that way. */
function versionsOf(given: unknown, end: 'current' | 'target', catalog: ImageCatalog): PoolVersions {
  if (!isMembers(given)) throw missing(end);
  const stringAt = (...path: readonly string[]): string => {
    const value = path.reduce<unknown>((parent, name) => membersOf(parent)[name], given);
    if (typeof value !== 'string') throw missing(`${end}.${path.join('.')} (a string)`);
    return value.trim();
  };
  const plain = (version: string): string => version.replace(/^v(?=\d)/i, '');
  const [kubernetes, name, version] = [stringAt('kubernetes'), stringAt('image', 'name'), stringAt('image', 'version')];
  return {
    kubernetes: catalog.kubernetes.some((offer) => offer.version === kubernetes) ? kubernetes : plain(kubernetes),
    image: { name, version: catalog.find(name, version) ? version : plain(version) },
  };
}

/** A target such as `1.35` means the highest version that begins so, a supported one if there is any. */
function completed(version: string, offers: readonly (Expirable & { readonly version: string })[], now: number | undefined): string {
  const prefix = /^\d{1,15}(\.\d{1,15})?$/.test(version) ? prefixOf(version) : 'complete';
  if (typeof prefix === 'string' || offers.some((offer) => offer.version === version)) return version;
  const fitting = offers.filter((offer) => beginsWith(offer.version, prefix));
  return highestVersion(fitting.filter((offer) => stageOf(offer, now) === 'supported')) ?? highestVersion(fitting) ?? version;
}

function contextOf(request: Input<UpdatePathRequest>): PathContext & { readonly current: PoolVersions } {
  const given: Partial<typeof request> = request ?? {};
  const { now } = settingsOf(given.now === undefined ? {} : { now: given.now });
  const catalog = readImageCatalog(given.cloudProfile, { vocabulary: 'shipped' });
  const [current, typed] = [versionsOf(given.current, 'current', catalog), versionsOf(given.target, 'target', catalog)];
  if (given.cloudProfile === undefined || given.cloudProfile === null) throw missing('cloudProfile');
  const images = catalog.versions.filter(({ image }) => image === typed.image.name);
  const target = {
    kubernetes: typed.kubernetes === current.kubernetes ? typed.kubernetes : completed(typed.kubernetes, catalog.kubernetes, now),
    image: isSameImage(typed.image, current.image) ? typed.image : { ...typed.image, version: completed(typed.image.version, images, now) },
  };
  // Every pair of versions is compared, so the dates of each are parsed only once.
  const stages = new Map<Expirable, string>([...catalog.kubernetes, ...catalog.versions].map((offer) => [offer, stageOf(offer, now)]));
  return { current, target, catalog, stageOf: (offer) => stages.get(offer) ?? stageOf(offer, now), apiServers: textsOf(given.apiServers) };
}

/**
 * Finds the shortest sequence of in-place updates from one pair of Kubernetes and image versions to another. One step may change both.
 * Among equally short paths, the one that reaches newer versions sooner wins.
 *
 * A preview version is used only as the target, and a version that is not yet available is never used. Expired versions are avoided
 * even if that makes the path longer; unavoidable ones are listed in `expired`. If no path is allowed, returns the one that breaks the
 * fewest rules, with the reasons.
 *
 * ```ts
 * const path = planUpdatePath({ current, target, cloudProfile, now: new Date().toISOString() });
 * path.steps.map(({ kubernetes, image }) => `${kubernetes} on ${image.version}`);
 * ```
 * @throws TypeError if `current`, `target` or `cloudProfile` is missing, or `now` is not a time.
 */
export function planUpdatePath(request: Input<UpdatePathRequest>): UpdatePath {
  const context = contextOf(request);
  const { current, target, catalog } = context;
  const kubernetes = kubernetesStops(current.kubernetes, target.kubernetes, catalog);
  const images = imageStops(current.image, target.image, catalog);
  const costs = costsOf(kubernetes, images, context);
  // Usually a path exists that breaks no rule, and searching only for those is much faster.
  const way = (cheapestWay(costs, weights.rule) ?? cheapestWay(costs) ?? []).map((stop) => ({
    kubernetes: kubernetes[stop.kubernetes] ?? target.kubernetes,
    image: images[stop.image] ?? target.image,
  }));
  const steps = way.slice(1).map((to, step) => {
    const from = way[step] ?? current;
    const broken = [
      ...kubernetesBroken(from.kubernetes, to.kubernetes, context),
      ...imageBroken(from.image, to.image, context),
      ...togetherBroken(to, context),
    ];
    return { from, to, broken };
  });
  const reasons = steps.flatMap(({ broken }, step) => broken.map(({ rule, detail }) => ({ step, rule, detail })));
  return { possible: reasons.length === 0, steps: steps.map((step) => stepOf(step, context)), reasons };
}
