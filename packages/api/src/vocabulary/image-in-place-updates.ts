// Reads and writes the section of an image version about in-place updates, in both vocabularies.
import { toPlain, type Input } from '../input/input.js';
import { requireFound } from '../input/kinds.js';
import type { ImageInPlaceUpdates, MachineImageVersion } from '../kinds/cloud-profile.js';
import { formatValue } from './format-value.js';
import {
  disagreement,
  type Reading,
  type Vocabulary,
  type VocabularyConflict,
} from './vocabulary.js';

/**
 * What GEP-0031 calls `inPlaceUpdateConfig`, and Gardener `inPlaceUpdates`. `inPlaceConfigOf` reads
 * either from an image version.
 */
export type InPlaceUpdateConfig = ImageInPlaceUpdates;

/**
 * Whether, and from which version, an image version can be reached in place. Undefined if it has no
 * in-place section, so in-place pools cannot use it.
 *
 * @source GEP-0031 "CloudProfile API"; a section is a whole, so a minimum that only one of the two
 *   sections names is a conflict
 * @example
 * inPlaceConfigOf({ version: '1443.8.0', inPlaceUpdateConfig: { supported: true } }).value;
 * // { supported: true }
 */
export function inPlaceConfigOf(
  imageVersion: Input<MachineImageVersion>,
): Reading<ImageInPlaceUpdates | undefined> {
  requireFound(imageVersion, 'image version');
  const { inPlaceUpdateConfig, inPlaceUpdates } = (imageVersion ?? {}) as MachineImageVersion;
  const gepSection = inPlaceUpdateConfig ?? undefined;
  const shippedSection = inPlaceUpdates ?? undefined;
  const gep = gepSection && normalizeMinimum(gepSection);
  const shipped = shippedSection && normalizeMinimum(shippedSection);

  const conflicts = [
    ...compareMinimums('inPlaceUpdateConfig', gepSection),
    ...compareMinimums('inPlaceUpdates', shippedSection),
  ];
  if (gep && shipped) conflicts.push(...compareSections(gep, shipped));
  return { value: shipped ?? gep, conflicts };
}

/** Sets an image version's in-place section, in one spelling only. Undefined removes it. */
export function writeInPlaceConfig(
  imageVersionInput: Input<MachineImageVersion>,
  value: ImageInPlaceUpdates | undefined,
  vocabulary: Vocabulary,
): MachineImageVersion {
  const imageVersion = toPlain<MachineImageVersion>(imageVersionInput);
  const {
    inPlaceUpdateConfig: _gep,
    inPlaceUpdates: _shipped,
    ...otherFields
  } = imageVersion ?? {};
  if (value === undefined || value === null) return otherFields;
  const section = normalizeMinimum(value);
  return vocabulary === 'gep'
    ? { ...otherFields, inPlaceUpdateConfig: section }
    : { ...otherFields, inPlaceUpdates: section };
}

/** Moves the minimum to `minVersionForUpdate`, which wins if both of its names are set. */
function normalizeMinimum(section: ImageInPlaceUpdates): ImageInPlaceUpdates {
  if (section.minVersionForInPlaceUpdate === undefined) return section;
  const { minVersionForInPlaceUpdate, ...otherFields } = section;
  return {
    ...otherFields,
    minVersionForUpdate: section.minVersionForUpdate ?? minVersionForInPlaceUpdate,
  };
}

/** Reports a section that has different values under the two names of its minimum. */
function compareMinimums(
  path: string,
  section: ImageInPlaceUpdates | undefined,
): readonly VocabularyConflict[] {
  const alias = section?.minVersionForInPlaceUpdate ?? undefined;
  const minimum = section?.minVersionForUpdate ?? undefined;
  if (alias === undefined || minimum === undefined) return [];
  if (alias === minimum) return [];

  const detail = `${path} sets two different minimums: ${formatValue(alias)} and ${formatValue(minimum)}`;
  return [
    disagreement(`${path}.minVersionForInPlaceUpdate`, `${path}.minVersionForUpdate`, detail),
  ];
}

/** What a field that is left out means. */
const defaults = { supported: false, minVersionForUpdate: undefined } as const;

/** Reports each field in which the sections of the two vocabularies differ. */
function compareSections(
  gep: ImageInPlaceUpdates,
  shipped: ImageInPlaceUpdates,
): readonly VocabularyConflict[] {
  return (['supported', 'minVersionForUpdate'] as const)
    .filter((field) => (gep[field] ?? defaults[field]) !== (shipped[field] ?? defaults[field]))
    .map((field) =>
      disagreement(
        `inPlaceUpdateConfig.${field}`,
        `inPlaceUpdates.${field}`,
        `inPlaceUpdateConfig and inPlaceUpdates disagree on ${field}: ${formatValue(gep[field])} and ${formatValue(shipped[field])}`,
      ),
    );
}
