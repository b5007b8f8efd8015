// From the three YAML fields of the page to the libraries' answers.
import { type CloudProfile, effectiveKubernetesVersion, isInPlace, type Shoot } from '@gardener-inplace/api';
import { parseYaml, YamlError } from '@gardener-inplace/kube-runtime/yaml';
import { checkStructure, type FieldError, planUpdatePath, type PoolVersions, type UpdatePath } from '@gardener-inplace/validation';
import { type PoolImpact, reviewShoot } from '@gardener-inplace/worker-pool';

/** The fields of the page. Only `shoot` is required. */
export interface Texts {
  readonly shoot: string;
  readonly old: string;
  readonly cloudProfile: string;
}

export type Field = keyof Texts;

/** Why a field cannot be used. */
export interface InputProblem {
  readonly field: Field;
  readonly message: string;
}

export interface PoolPath extends UpdatePath {
  readonly pool: string;
}

export interface Review {
  readonly errors: readonly FieldError[];
  /** What was not checked, and why. */
  readonly notes: readonly string[];
  readonly pools: readonly PoolImpact[];
  /** Of the in-place pools whose versions change. Undefined without the current Shoot or the CloudProfile. */
  readonly paths: readonly PoolPath[] | undefined;
}

/** etcd stores no object of more than 1.5 MiB. */
const maxLength = 2_000_000;

/** The search for a path compares every pair of versions, and would freeze the page. */
const maxVersions = 1000;

export const describeError = ({ field, detail, rule }: FieldError): string => `${field === '' ? '' : `${field}: `}${detail} (${rule})`;

function read<T>(field: Field, text: string): { readonly value?: T; readonly problems: readonly InputProblem[] } {
  const refuse = (...messages: readonly string[]) => ({ problems: messages.map((message) => ({ field, message })) });
  if (text.length > maxLength) return refuse('more than 2 million characters: paste one object only');
  try {
    const value = parseYaml(text);
    if (value === null) return field === 'shoot' ? refuse('the field is empty: paste a Shoot, or choose an example') : { problems: [] };
    // The other two come from a server, which may be newer than the library. The verdict names unknown fields of the changed Shoot.
    const errors = checkStructure(field === 'cloudProfile' ? 'CloudProfile' : 'Shoot', value, { unknownFields: 'ignore' });
    return errors.length > 0 ? refuse(...errors.map(describeError)) : { value: value as T, problems: [] };
  } catch (error) {
    if (error instanceof YamlError) return refuse(error.message);
    throw error;
  }
}

function countVersions({ spec }: CloudProfile): number {
  const lists = [spec?.kubernetes, ...(spec?.machineImages ?? [])];
  return lists.reduce((sum, list) => sum + (list?.versions?.length ?? 0), 0);
}

function inPlaceVersions(shoot: Shoot, name: string): PoolVersions | undefined {
  const pool = shoot.spec?.provider?.workers?.find((each) => each?.name === name);
  const image = pool?.machine?.image;
  if (!pool || !isInPlace(pool.updateStrategy) || !image?.name || !image.version) return undefined;
  return { kubernetes: effectiveKubernetesVersion(shoot, pool), image: { name: image.name, version: image.version } };
}

function pathsOf(pools: readonly PoolImpact[], old: Shoot, shoot: Shoot, cloudProfile: CloudProfile, now: Date): PoolPath[] {
  return pools.flatMap(({ pool }) => {
    const current = inPlaceVersions(old, pool);
    const target = inPlaceVersions(shoot, pool);
    if (!current || !target) return [];
    const path = planUpdatePath({ current, target, cloudProfile, now: now.toISOString() });
    return path.steps.length === 0 ? [] : [{ ...path, pool }];
  });
}

/** After a reader has pasted their own Shoot, the other two fields still hold the example. A verdict against those would be wrong. */
function belongingTo(shoot: Shoot, old: Shoot | undefined, cloudProfile: CloudProfile | undefined) {
  const profileName = shoot.spec?.cloudProfile?.name ?? shoot.spec?.cloudProfileName;
  const isOtherShoot = old !== undefined && old.metadata?.name !== shoot.metadata?.name;
  const isOtherProfile = cloudProfile !== undefined && cloudProfile.metadata?.name !== profileName;
  const notes: string[] = [];
  if (old === undefined) notes.push('there is no current Shoot, so the changed Shoot was checked as a new cluster');
  if (isOtherShoot) notes.push('the current Shoot has another name, so the changed Shoot was checked as a new cluster');
  if (isOtherProfile) notes.push('the CloudProfile was left out, because it is not the one that the Shoot names');
  return { old: isOtherShoot ? undefined : old, cloudProfile: isOtherProfile ? undefined : cloudProfile, notes };
}

export function reviewTexts(texts: Texts, now: Date): Review | { readonly problems: readonly InputProblem[] } {
  const changed = read<Shoot>('shoot', texts.shoot);
  const current = read<Shoot>('old', texts.old);
  const profile = read<CloudProfile>('cloudProfile', texts.cloudProfile);
  const problems = [...changed.problems, ...current.problems, ...profile.problems];
  if (profile.value && countVersions(profile.value) > maxVersions)
    problems.push({ field: 'cloudProfile', message: `more than ${maxVersions} versions: remove the images that the Shoot does not use` });
  if (changed.value === undefined || problems.length > 0) return { problems };

  const { old, cloudProfile, notes } = belongingTo(changed.value, current.value, profile.value);
  const review = reviewShoot({ shoot: changed.value, old, cloudProfile }, { now, featureGates: { InPlaceNodeUpdates: true } });
  // A misspelt field reads as absent, so an impact would mislead.
  if (review.refusedBy === 'structure')
    return { problems: review.errors.map((each) => ({ field: 'shoot', message: describeError(each) })) };
  const { pools } = review.impact();
  return {
    errors: review.errors,
    notes: [...notes, ...(review.warnings ?? [])],
    pools,
    paths: review.old && cloudProfile && pathsOf(pools, review.old, review.shoot, cloudProfile, now),
  };
}
