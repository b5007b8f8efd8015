// Reads and writes the in-place fields of an OperatingSystemConfig, in both vocabularies: the
// versions to reach in its spec, and the update command in its status.
import { sameContent } from '../helpers/json.js';
import { toPlain, type Input } from '../input/input.js';
import { requireKind } from '../input/kinds.js';
import type {
  OperatingSystemConfig,
  OperatingSystemConfigInPlaceUpdates,
  OperatingSystemConfigSpec,
  OSUpdate,
} from '../kinds/operating-system-config.js';
import { disagreement, type Reading, type Vocabulary } from './vocabulary.js';

/** Where GEP-0031 puts each field of the shipped section: directly in `spec`. */
const fieldNames = [
  { gep: 'osVersion', shipped: 'operatingSystemVersion' },
  { gep: 'kubeletVersion', shipped: 'kubelet' },
  { gep: 'credentialsRotation', shipped: 'credentialsRotation' },
] as const;

const isSet = (value: unknown): boolean => value !== undefined && value !== null;

/** Builds the shipped section from the fields of GEP-0031. Returns undefined if none is set. */
const readGepFields = (
  spec: OperatingSystemConfigSpec,
): OperatingSystemConfigInPlaceUpdates | undefined => {
  const { osVersion, kubeletVersion, credentialsRotation } = spec;
  if (![osVersion, kubeletVersion, credentialsRotation].some(isSet)) return undefined;

  const versions = { operatingSystemVersion: osVersion ?? '', kubelet: kubeletVersion ?? '' };
  return credentialsRotation ? { ...versions, credentialsRotation } : versions;
};

/**
 * The versions and credentials that a node must reach in place. Undefined if it isn't updated in
 * place. A version that GEP-0031 fields leave out reads as an empty string.
 *
 * ```ts
 * inPlaceSpecOf({ spec: { osVersion: '1631.0', kubeletVersion: '1.30.4' } }).value;
 * // { operatingSystemVersion: '1631.0', kubelet: '1.30.4' }
 * ```
 * @source GEP-0031 "OperatingSystemConfig API"; shipped as `spec.inPlaceUpdates`. An absent
 *   GEP-0031 field is ignored
 */
export function inPlaceSpecOf(
  configInput: Input<OperatingSystemConfig>,
): Reading<OperatingSystemConfigInPlaceUpdates | undefined> {
  requireKind(configInput, 'OperatingSystemConfig');
  const config = toPlain<OperatingSystemConfig>(configInput);
  const spec: OperatingSystemConfigSpec = config?.spec ?? {};
  const section = spec.inPlaceUpdates;
  if (!section) return { value: readGepFields(spec), conflicts: [] };

  const conflicts = fieldNames
    .filter(({ gep, shipped }) => isSet(spec[gep]) && !sameContent(spec[gep], section[shipped]))
    .map(({ gep, shipped }) =>
      disagreement(
        `spec.${gep}`,
        `spec.inPlaceUpdates.${shipped}`,
        `spec.${gep} and spec.inPlaceUpdates.${shipped} disagree`,
      ),
    );
  return { value: section, conflicts };
}

/** Sets the in-place section, in one spelling only. Undefined removes it. */
export function writeInPlaceSpec(
  configInput: Input<OperatingSystemConfig>,
  valueInput: Input<OperatingSystemConfigInPlaceUpdates> | undefined,
  vocabulary: Vocabulary,
): OperatingSystemConfig {
  const config = toPlain<OperatingSystemConfig>(configInput);
  const value = toPlain<OperatingSystemConfigInPlaceUpdates | undefined>(valueInput);
  const {
    osVersion: _os,
    kubeletVersion: _kubelet,
    credentialsRotation: _rotation,
    inPlaceUpdates: _shipped,
    ...spec
  } = config?.spec ?? {};
  if (value === undefined || value === null) return { ...config, spec };
  if (vocabulary === 'shipped') return { ...config, spec: { ...spec, inPlaceUpdates: value } };
  const versions = { osVersion: value.operatingSystemVersion, kubeletVersion: value.kubelet };
  const rotation = value.credentialsRotation && { credentialsRotation: value.credentialsRotation };
  return { ...config, spec: { ...spec, ...versions, ...rotation } };
}

const isList = (
  update: OSUpdate | readonly OSUpdate[] | undefined,
): update is readonly OSUpdate[] => Array.isArray(update);

/**
 * Returns the command that updates the operating system. If the GEP-0031 list has different
 * entries, the first is used and a conflict is reported.
 */
export function osUpdateOf(
  configInput: Input<OperatingSystemConfig>,
): Reading<OSUpdate | undefined> {
  requireKind(configInput, 'OperatingSystemConfig');
  const config = toPlain<OperatingSystemConfig>(configInput);
  const update = config?.status?.inPlaceUpdates?.osUpdate ?? undefined;
  if (!isList(update)) return { value: update, conflicts: [] };

  const [first, ...laterEntries] = update;
  if (laterEntries.every((entry) => sameContent(entry, first))) {
    return { value: first, conflicts: [] };
  }

  const path = 'status.inPlaceUpdates.osUpdate';
  const conflict = {
    path: [`${path}[1]`, `${path}[0]`] as const,
    detail: `${path} lists ${update.length} commands, but only one can run`,
    help: `keep one; until then ${path}[0] counts`,
  };
  return { value: first, conflicts: [conflict] };
}

/** Sets the OS update command, in one spelling only. Undefined removes it. */
export function writeOsUpdate(
  configInput: Input<OperatingSystemConfig>,
  value: OSUpdate | undefined,
  vocabulary: Vocabulary,
): OperatingSystemConfig {
  const config = toPlain<OperatingSystemConfig>(configInput);
  const { inPlaceUpdates, ...status } = config?.status ?? {};
  const { osUpdate: _previous, ...otherInPlaceFields } = inPlaceUpdates ?? {};
  if (value !== undefined) {
    const osUpdate = vocabulary === 'gep' ? [value] : value;
    return {
      ...config,
      status: { ...status, inPlaceUpdates: { ...otherInPlaceFields, osUpdate } },
    };
  }
  if (!config?.status) return { ...config };
  return {
    ...config,
    status:
      Object.keys(otherInPlaceFields).length > 0
        ? { ...status, inPlaceUpdates: otherInPlaceFields }
        : status,
  };
}
