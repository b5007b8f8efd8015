// Reads the machine types of a CloudProfile, and decides from architectures and capabilities which
// image versions a machine type can run.
import { entriesOf, memberAt, textOf, textsOf } from './input.js';

/** The architecture of a machine type, image version or pool that names none. */
export const defaultArchitecture = 'amd64';

/** In a list of architectures, this value means that every architecture is supported. */
export const anyArchitecture = '*';

/** Indexes the entries of a list by name. If a name is repeated, its first entry counts. */
export function indexEntriesByName(list: unknown): ReadonlyMap<string, unknown> {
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
    [...indexEntriesByName(memberAt(cloudProfile, 'spec', 'machineCapabilities'))].map(
      ([name, entry]) => [name, textsOf(memberAt(entry, 'values'))],
    ),
  );

/** The values of one capability in a machine type or flavor; all values if it omits that. */
const capabilityValues = (
  declared: unknown,
  name: string,
  capabilities: Capabilities,
): readonly string[] => textsOf(memberAt(declared, name) ?? capabilities.get(name));

/**
 * Lists the architectures of an image version. Its flavors take precedence, then the profile's
 * architecture if there is only one, and then the version's field `architectures`. Gardener:
 * `GetArchitecturesFromImageVersion`, after the profile's defaults.
 */
export function imageArchitectures(entry: unknown, capabilities: Capabilities): readonly string[] {
  const flavors = entriesOf(memberAt(entry, 'capabilityFlavors'));
  const flavorArchitectures = flavors.flatMap((flavor) =>
    textsOf(memberAt(flavor, 'architecture')),
  );
  if (flavorArchitectures.length > 0) return flavorArchitectures;
  const profileArchitectures = capabilities.get('architecture');
  if (profileArchitectures?.length === 1) return profileArchitectures;
  const versionArchitectures = textsOf(memberAt(entry, 'architectures'));
  if (versionArchitectures.length > 0) return versionArchitectures;
  return flavors.length === 0 ? [defaultArchitecture] : (profileArchitectures ?? [anyArchitecture]);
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
  const architecture = readArchitecture(entry, capabilities);
  const typeCapabilities = memberAt(entry, 'capabilities') ?? { architecture: [architecture] };

  const canRunFlavor = (flavor: unknown): boolean =>
    [...capabilities.keys()].every((name) => {
      const typeValues = capabilityValues(typeCapabilities, name, capabilities);
      const flavorValues = capabilityValues(flavor, name, capabilities);
      return flavorValues.some((value) => typeValues.includes(value));
    });

  const canRun: MachineType['canRun'] = (version) => {
    const flavors = entriesOf(memberAt(version.entry, 'capabilityFlavors'));
    if (flavors.length === 0) return canRunFlavor({ architecture: version.architectures });
    return flavors.some(canRunFlavor);
  };

  return { entry, architecture, canRun };
}

/** Reads a machine type's architecture. Its capabilities decide if they name exactly one. */
function readArchitecture(entry: unknown, capabilities: Capabilities): string {
  if (capabilities.has('architecture')) {
    const values = capabilityValues(memberAt(entry, 'capabilities'), 'architecture', capabilities);
    const [architecture] = values;
    if (architecture !== undefined && values.length === 1) return architecture;
  }
  return textOf(memberAt(entry, 'architecture')) || defaultArchitecture;
}

/** The machine types of a CloudProfile. */
export interface MachineTypes {
  /** False for an excerpt of a profile that lists none. */
  readonly areListed: boolean;
  find(name: string): MachineType | undefined;
}

/** Looks up machine types. A profile lists hundreds, so they are read only on first use. */
export function machineTypesIn(cloudProfile: unknown): MachineTypes {
  const list = entriesOf(memberAt(cloudProfile, 'spec', 'machineTypes'));
  const capabilities = capabilitiesIn(cloudProfile);
  const cache = new Map<string, MachineType | undefined>();
  let entries: ReadonlyMap<string, unknown> | undefined;
  return {
    areListed: list.length > 0,
    find: (name) => {
      if (!cache.has(name)) {
        entries ??= indexEntriesByName(list);
        const entry = entries.get(name);
        cache.set(name, entry === undefined ? undefined : readMachineType(entry, capabilities));
      }
      return cache.get(name);
    },
  };
}
