// Finds out whether a change of a profile concerns a Shoot, and which profile that Shoot has before
// and after it.
import { toPlain, type CloudProfile } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { searchList } from '../find-profile.js';
import { metadataOf } from '../model/input.js';
import { applyOverrides } from '../model/profile-overrides.js';
import { remember } from '../model/remember.js';
import type { FieldError } from '../rule.js';
import { isNamespacedProfile, profileErrors } from '../rules/kinds.js';
import { parentNamedBy, profileNamedBy } from '../rules/shoot/named-profile.js';
import { checkStructure, kindError } from '../rules/structure.js';
import type { CloudProfileChange } from './impact-types.js';
import { Forecaster } from './outlook.js';

/** How a change concerns the Shoots that name one profile. */
export type Concern =
  | { readonly kind: 'none' }
  | { readonly kind: 'unknown'; readonly errors: readonly FieldError[] }
  | { readonly kind: 'affected'; readonly before: Forecaster; readonly after: Forecaster };

const none: Concern = { kind: 'none' };

/** Each profile is merged and read when the first Shoot names it. */
export class AffectedProfiles {
  /** The NamespacedCloudProfiles that have the changed profile as their parent, or may have. */
  readonly children: readonly unknown[];
  private readonly byNamespace: ReadonlyMap<string, readonly unknown[]>;
  private readonly concerns = new Map<unknown, Concern>();

  constructor(
    private readonly change: CloudProfileChange,
    private readonly time: number,
  ) {
    const profiles = [...(change.namespacedProfiles ?? [])];
    this.byNamespace = groupBy(profiles, (profile) => metadataOf(profile, 'namespace'));
    this.children = profiles.filter((profile) => this.mayBeChild(profile));
  }

  findConcern(shoot: unknown): Concern {
    const { cloudProfile } = this.change;
    const reference = profileNamedBy(shoot);
    if (reference.name === '') return { kind: 'unknown', errors: profileErrors(shoot, undefined) };
    if (searchList([cloudProfile], reference)) {
      return remember(this.concerns, cloudProfile, () => this.readChangedProfile());
    }
    if (reference.kind === 'CloudProfile' || isNamespacedProfile(cloudProfile)) return none;

    const profile = searchList(this.listCandidates(reference.namespace), reference);
    if (profile === undefined) return { kind: 'unknown', errors: profileErrors(shoot, undefined) };
    return remember(this.concerns, profile, () => this.readNamespacedProfile(profile));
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

  private readChangedProfile(): Concern {
    const { old, cloudProfile, parent, oldParent = parent } = this.change;
    if (!isNamespacedProfile(cloudProfile)) return this.compare(old, cloudProfile);
    return this.compare(applyOverrides(oldParent, old), applyOverrides(parent, cloudProfile));
  }

  /** Its status does not count, because that has been merged with the old parent. */
  private readNamespacedProfile(profile: unknown): Concern {
    if (!this.mayBeChild(profile)) return none;
    const problem = whyUnreadable(profile);
    if (problem !== undefined) {
      const expected = `a profile that can be read, but it has an error at ${problem}`;
      return { kind: 'unknown', errors: [kindError('spec.cloudProfile', expected)] };
    }

    const { old, cloudProfile } = this.change;
    return this.compare(applyOverrides(old, profile), applyOverrides(cloudProfile, profile));
  }

  private compare(before: unknown, after: unknown): Concern {
    return {
      kind: 'affected',
      before: new Forecaster(toPlain(before) as CloudProfile, this.time),
      after: new Forecaster(toPlain(after) as CloudProfile, this.time),
    };
  }
}

/** Names the first error in the structure of a NamespacedCloudProfile, if it has one. */
export function whyUnreadable(profile: unknown): string | undefined {
  const [error] = checkStructure('NamespacedCloudProfile', profile, { unknownFields: 'ignore' });
  if (error) return `${error.field}: ${error.detail}`;
  return parentNamedBy(profile).name === '' ? 'spec.parent: must be set' : undefined;
}
