import { entriesOf, memberAt, textOf, textsOf } from './input.js';

/** The entries of a list by name. The first of a name counts. */
export function byName(list: unknown): ReadonlyMap<string, unknown> {
  const entries = new Map<string, unknown>();
  for (const entry of entriesOf(list)) {
    const name = textOf(memberAt(entry, 'name')) ?? '';
    if (!entries.has(name)) entries.set(name, entry);
  }
  return entries;
}

/**
 * `spec.machineCapabilities`: every value of each capability. A machine type or image flavor that
 * omits a capability has them all.
 */
export type Capabilities = ReadonlyMap<string, readonly string[]>;

export const capabilitiesIn = (cloudProfile: unknown): Capabilities =>
  new Map(
    [...byName(memberAt(cloudProfile, 'spec', 'machineCapabilities'))].map(([name, entry]) => [
      name,
      textsOf(memberAt(entry, 'values')),
    ]),
  );

const valuesOf = (holder: unknown, name: string, capabilities: Capabilities): readonly string[] =>
  textsOf(memberAt(holder, name) ?? capabilities.get(name));

/**
 * The architectures of an image version; `*` stands for all. Gardener:
 * `GetArchitecturesFromImageVersion`, after the profile's defaults.
 */
export function imageArchitectures(entry: unknown, capabilities: Capabilities): readonly string[] {
  const flavors = entriesOf(memberAt(entry, 'capabilityFlavors'));
  const ofFlavors = flavors.flatMap((flavor) => textsOf(memberAt(flavor, 'architecture')));
  if (ofFlavors.length > 0) return ofFlavors;
  const ofProfile = capabilities.get('architecture');
  if (ofProfile?.length === 1) return ofProfile;
  const listed = textsOf(memberAt(entry, 'architectures'));
  if (listed.length > 0) return listed;
  return flavors.length === 0 ? ['amd64'] : (ofProfile ?? ['*']);
}

/** A machine type of a CloudProfile. */
export interface MachineType {
  /** The entry as it was given. */
  readonly entry: unknown;
  readonly architecture: string;
  /** Whether a flavor of the image version shares a value of every capability with this type. */
  canRun(version: { readonly entry: unknown; readonly architectures: readonly string[] }): boolean;
}

function readMachineType(entry: unknown, capabilities: Capabilities): MachineType {
  const own = memberAt(entry, 'capabilities');
  const [only, ...more] = capabilities.has('architecture')
    ? valuesOf(own, 'architecture', capabilities)
    : [];
  const architecture =
    (more.length === 0 ? only : undefined) ?? (textOf(memberAt(entry, 'architecture')) || 'amd64');
  const fits = (flavor: unknown): boolean =>
    [...capabilities.keys()].every((name) => {
      const offered = valuesOf(own ?? { architecture: [architecture] }, name, capabilities);
      return valuesOf(flavor, name, capabilities).some((value) => offered.includes(value));
    });
  return {
    entry,
    architecture,
    canRun: (version) => {
      const flavors = entriesOf(memberAt(version.entry, 'capabilityFlavors'));
      return flavors.length === 0
        ? fits({ architecture: version.architectures })
        : flavors.some(fits);
    },
  };
}

/** The machine types of a CloudProfile. */
export interface MachineTypes {
  /** False for an excerpt of a profile that lists none. */
  readonly areListed: boolean;
  find(name: string): MachineType | undefined;
}

/** Profiles list hundreds of machine types, so only those that are asked for are read. */
export function machineTypesIn(cloudProfile: unknown): MachineTypes {
  const entries = byName(memberAt(cloudProfile, 'spec', 'machineTypes'));
  const capabilities = capabilitiesIn(cloudProfile);
  const cache = new Map<string, MachineType | undefined>();
  return {
    areListed: entries.size > 0,
    find: (name) => {
      if (!cache.has(name)) {
        const entry = entries.get(name);
        cache.set(name, entry === undefined ? undefined : readMachineType(entry, capabilities));
      }
      return cache.get(name);
    },
  };
}
