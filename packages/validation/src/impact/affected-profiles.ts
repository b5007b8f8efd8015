// Finds out whether a change of a profile concerns a Shoot, and which profile that Shoot has before
// and after it.
import { toPlain, type CloudProfile } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { searchList } from '../find-profile.js';
import { memberAt, metadataOf } from '../model/input.js';
import { applyOverrides } from '../model/profile-overrides.js';
import { remember } from '../model/remember.js';
import type { FieldError } from '../rule.js';
import { isNamespacedProfile, profileErrors } from '../rules/kinds.js';
import { parentNamedBy, profileNamedBy } from '../rules/shoot/named-profile.js';
import { checkStructure, kindError } from '../rules/structure.js';
import type { CloudProfileChange } from './impact-types.js';
import { Forecaster } from './outlook.js';

/** The profile of some Shoots before and after the change. */
export interface Forecasters {
  readonly before: Forecaster;
  readonly after: Forecaster;
}

/** How a change concerns a Shoot. */
export type Concern =
  | { readonly kind: 'none' }
  | { readonly kind: 'unknown'; readonly errors: readonly FieldError[] }
  /** It names the changed profile. */
  | { readonly kind: 'direct' }
  | ChildConcern;

/** The Shoot names a NamespacedCloudProfile whose parent changes. */
export interface ChildConcern {
  readonly kind: 'child';
  readonly profile: unknown;
  readonly oldProfile: unknown;
}

const none: Concern = { kind: 'none' };

export class AffectedProfiles {
  /** The NamespacedCloudProfiles that have the changed profile as their parent, or may have. */
  readonly children: readonly unknown[];
  private readonly byNamespace: ReadonlyMap<string, readonly unknown[]>;
  private readonly oldByName: ReadonlyMap<string, unknown>;
  private readonly concerns = new Map<unknown, Concern>();
  /** Many projects have the same overrides, and can share one merge. */
  private readonly childrenBySpec = new Map<unknown, ChildConcern>();
  private changedProfile: Forecasters | undefined;

  constructor(
    private readonly change: CloudProfileChange,
    private readonly time: number,
  ) {
    const profiles = [...(change.namespacedProfiles ?? [])];
    this.byNamespace = groupBy(profiles, (profile) => metadataOf(profile, 'namespace'));
    this.oldByName = indexByName(change.oldNamespacedProfiles);
    this.children = profiles.filter((profile) => this.mayBeChild(profile));
  }

  findConcern(shoot: unknown): Concern {
    const { cloudProfile } = this.change;
    const reference = profileNamedBy(shoot);
    if (reference.name === '') return { kind: 'unknown', errors: profileErrors(shoot, undefined) };
    if (searchList([cloudProfile], reference)) return { kind: 'direct' };
    if (reference.kind === 'CloudProfile' || isNamespacedProfile(cloudProfile)) return none;

    const profile = searchList(this.listCandidates(reference.namespace), reference);
    if (profile === undefined) return { kind: 'unknown', errors: profileErrors(shoot, undefined) };
    return remember(this.concerns, profile, () => this.checkChild(profile));
  }

  readChangedProfile(): Forecasters {
    const { old, cloudProfile, parent, oldParent = parent } = this.change;
    this.changedProfile ??= isNamespacedProfile(cloudProfile)
      ? this.compare(applyOverrides(oldParent, old), applyOverrides(parent, cloudProfile))
      : this.compare(toPlain(old), toPlain(cloudProfile));
    return this.changedProfile;
  }

  /**
   * Merges a child with both forms of its parent. Its status does not count, because that has the
   * old parent. The result is as large as the parent, so it is not kept.
   */
  readChild({ profile, oldProfile }: ChildConcern): Forecasters {
    const { old, cloudProfile } = this.change;
    return this.compare(applyOverrides(old, oldProfile), applyOverrides(cloudProfile, profile));
  }

  private listCandidates(namespace: string): readonly unknown[] {
    const namespaces = namespace === '' ? [...this.byNamespace.keys()] : [namespace, ''];
    return namespaces.flatMap((each) => this.byNamespace.get(each) ?? []);
  }

  private mayBeChild(profile: unknown): boolean {
    const { cloudProfile } = this.change;
    if (isNamespacedProfile(cloudProfile)) return false;
    const { name } = parentNamedBy(profile);
    return name === '' || name === metadataOf(cloudProfile, 'name');
  }

  private checkChild(profile: unknown): Concern {
    if (!this.mayBeChild(profile)) return none;
    const problem = whyUnreadable(profile);
    if (problem !== undefined) {
      const expected = `a profile that can be read, but it has an error at ${problem}`;
      return { kind: 'unknown', errors: [kindError('spec.cloudProfile', expected)] };
    }

    const oldProfile = this.oldByName.get(fullNameOf(profile)) ?? profile;
    const key = keyOf([oldProfile, profile].map((each) => memberAt(each, 'spec')));
    return remember(this.childrenBySpec, key, () => ({ kind: 'child', profile, oldProfile }));
  }

  private compare(before: unknown, after: unknown): Forecasters {
    return {
      before: new Forecaster(before as CloudProfile, this.time),
      after: new Forecaster(after as CloudProfile, this.time),
    };
  }
}

/** Equal values get the same key. One that refers to itself, as YAML allows, is its own key. */
function keyOf(value: unknown): unknown {
  try {
    return JSON.stringify(value);
  } catch {
    return value;
  }
}

export const fullNameOf = (object: unknown): string =>
  `${metadataOf(object, 'namespace')}/${metadataOf(object, 'name')}`;

export const indexByName = (objects: Iterable<unknown> = []): ReadonlyMap<string, unknown> =>
  new Map(Array.from(objects, (object) => [fullNameOf(object), object]));

/** Names the first error in the structure of a NamespacedCloudProfile, if it has one. */
export function whyUnreadable(profile: unknown): string | undefined {
  const [error] = checkStructure('NamespacedCloudProfile', profile, { unknownFields: 'ignore' });
  if (error) return `${error.field}: ${error.detail}`;
  return parentNamedBy(profile).name === '' ? 'spec.parent: must be set' : undefined;
}
