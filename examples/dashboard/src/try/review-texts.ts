// From the three YAML fields of the page to the libraries' answers.
import {
  type CloudProfile,
  effectiveKubernetesVersion,
  isInPlace,
  type Shoot,
} from '@gardener-inplace/api';
import { parseYaml, YamlError } from '@gardener-inplace/kube-runtime/yaml';
import {
  checkStructure,
  type FieldError,
  type PathReason,
  planUpdatePath,
  type PoolVersions,
  type UpdatePath,
} from '@gardener-inplace/validation';
import {
  type ImpactTiming,
  type PoolImpact,
  reviewShoot,
  type ShootReview,
} from '@gardener-inplace/worker-pool';

/** The fields of the page. Only `shoot` is required. */
export interface Texts {
  readonly shoot: string;
  readonly old: string;
  readonly cloudProfile: string;
}

export type TextField = keyof Texts;

/** Why a field cannot be used. */
export interface InputProblem {
  readonly field: TextField;
  readonly message: string;
}

export interface PoolPath extends UpdatePath {
  readonly pool: string;
}

export interface Review extends ImpactTiming {
  readonly errors: readonly FieldError[];
  /** What was not checked, and why. */
  readonly notes: readonly string[];
  readonly pools: readonly PoolImpact[];
  /** Of the in-place pools whose versions change, or why no path was searched. */
  readonly paths: readonly PoolPath[] | string;
}

/** etcd stores no object of more than 1.5 MiB. */
const maxLength = 2_000_000;

/**
 * Of Kubernetes, and of one image. The search for a path compares every pair of versions, and more
 * would freeze the page.
 */
const maxVersions = 100;

export const describeError = ({ field = '', detail, rule }: FieldError | PathReason): string =>
  `${field === '' ? '' : `${field}: `}${detail} (${rule})`;

/** Whether an error says that the Shoot's CloudProfile is missing, or that this is another one. */
export const isProfileError = ({ rule }: FieldError): boolean => rule === 'PROFILE-01';

function read<T>(
  field: TextField,
  text: string,
): { readonly value?: T; readonly problems: readonly InputProblem[] } {
  const refuse = (...messages: readonly string[]) => ({
    problems: messages.map((message) => ({ field, message })),
  });
  if (text.length > maxLength) {
    return refuse('more than 2 million characters: paste one object only');
  }
  try {
    const value = parseYaml(text);
    if (value === null) {
      return field === 'shoot'
        ? refuse('the field is empty: paste a Shoot, or choose an example')
        : { problems: [] };
    }
    // The other two come from a server, which may be newer than the library. The verdict names
    // unknown fields of the changed Shoot.
    const errors = checkStructure(field === 'cloudProfile' ? 'CloudProfile' : 'Shoot', value, {
      unknownFields: 'ignore',
    });
    return errors.length > 0
      ? refuse(...errors.map(describeError))
      : { value: value as T, problems: [] };
  } catch (error) {
    if (error instanceof YamlError) return refuse(error.message);
    throw error;
  }
}

const hasTooManyVersions = ({ spec }: CloudProfile): boolean =>
  [spec?.kubernetes, ...(spec?.machineImages ?? [])].some(
    (list) => (list?.versions?.length ?? 0) > maxVersions,
  );

function inPlaceVersions(shoot: Shoot, name: string): PoolVersions | undefined {
  const pool = shoot.spec?.provider?.workers?.find((each) => each?.name === name);
  const image = pool?.machine?.image;
  if (!pool || !isInPlace(pool.updateStrategy) || !image?.name || !image.version) return undefined;
  return {
    kubernetes: effectiveKubernetesVersion(shoot, pool),
    image: { name: image.name, version: image.version },
  };
}

function planPaths(
  pools: readonly PoolImpact[],
  { old, shoot, allowed, errors }: ShootReview,
  cloudProfile: CloudProfile | undefined,
  now: Date,
): Review['paths'] {
  if (!old || !cloudProfile || errors.some(isProfileError)) {
    return 'To see a path, fill in the current Shoot and its CloudProfile.';
  }
  if (hasTooManyVersions(cloudProfile)) {
    return `The CloudProfile has more than ${maxVersions} versions of Kubernetes or of one image. Use kubectl inplace path instead.`;
  }
  const inPlace = (old.spec?.provider?.workers ?? []).filter((pool) =>
    isInPlace(pool?.updateStrategy),
  );
  const moves = inPlace.map((pool) =>
    JSON.stringify([
      effectiveKubernetesVersion(old, pool),
      pool.machine?.image,
      inPlaceVersions(shoot, pool.name),
    ]),
  );
  // Planned one by one, each would find the old image of the others in its way.
  const moveTogether = new Set(moves).size === 1;
  return pools.flatMap(({ pool }) => {
    const target = inPlaceVersions(shoot, pool);
    if (!target || !inPlaceVersions(old, pool)) return [];
    const path = planUpdatePath({
      shoot: old,
      ...(!moveTogether && { pool }),
      target,
      cloudProfile,
      now: now.toISOString(),
    });
    if (path.steps.length === 0) return [];
    // A path changes only this pool's versions. The changed Shoot may also remove what is in their
    // way.
    const direct = { possible: true, steps: path.steps.slice(-1), reasons: [] };
    return [{ ...(allowed ? direct : path), pool }];
  });
}

/** A manifest may leave out its namespace. */
function isSameShoot({ metadata: changed }: Shoot, { metadata: current }: Shoot): boolean {
  return (
    changed?.name === current?.name &&
    (changed?.namespace ?? current?.namespace) === current?.namespace
  );
}

/**
 * After a reader has pasted their own Shoot, the current Shoot is still that of the example. A
 * verdict against that would be wrong.
 */
function selectStoredShoot(shoot: Shoot, current: Shoot | undefined) {
  if (current && isSameShoot(shoot, current)) return { old: current, notes: [] };
  const cause = current ? 'has another name or namespace' : 'is empty';
  return {
    old: undefined,
    notes: [`the current Shoot ${cause}, so this was checked as a new cluster`],
  };
}

export function reviewTexts(
  texts: Texts,
  now: Date,
): Review | { readonly problems: readonly InputProblem[] } {
  const changed = read<Shoot>('shoot', texts.shoot);
  const current = read<Shoot>('old', texts.old);
  const profile = read<CloudProfile>('cloudProfile', texts.cloudProfile);
  const problems = [...changed.problems, ...current.problems, ...profile.problems];
  if (changed.value === undefined || problems.length > 0) return { problems };

  const cloudProfile = profile.value;
  const { old, notes } = selectStoredShoot(changed.value, current.value);
  const review = reviewShoot(
    { shoot: changed.value, old: old ?? null, cloudProfile },
    { now, featureGates: { InPlaceNodeUpdates: true } },
  );
  // A misspelt field reads as absent, so an impact would mislead.
  if (review.refusedBy === 'structure') {
    return {
      problems: review.errors.map((each) => ({ field: 'shoot', message: describeError(each) })),
    };
  }
  const { allowed: _allowed, ...impact } = review.impact();
  return {
    ...impact,
    notes: [...notes, ...(review.warnings ?? [])],
    paths: planPaths(impact.pools, review, cloudProfile, now),
  };
}
