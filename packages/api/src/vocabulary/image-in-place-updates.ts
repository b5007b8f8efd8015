import { toPlain, type Input } from '../input/input.js';
import type { ImageInPlaceUpdates, MachineImageVersion } from '../kinds/cloud-profile.js';
import { shown } from './shown.js';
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

/** The minimum under either of its two names, always returned as `minVersionForUpdate`. */
const readSection = (given: ImageInPlaceUpdates): ImageInPlaceUpdates => {
  if (given.minVersionForInPlaceUpdate === undefined) return given;
  const { minVersionForInPlaceUpdate, ...section } = given;
  const minimum = section.minVersionForUpdate ?? minVersionForInPlaceUpdate;
  return minimum === undefined ? section : { ...section, minVersionForUpdate: minimum };
};

/** What a field that is left out means. */
const unset = { supported: false, minVersionForUpdate: undefined } as const;

const minimaDisagree = (
  path: string,
  section: ImageInPlaceUpdates | undefined,
): readonly VocabularyConflict[] => {
  const comment = section?.minVersionForInPlaceUpdate ?? undefined;
  const field = section?.minVersionForUpdate ?? undefined;
  if (comment === undefined || field === undefined || comment === field) return [];
  const detail = `${path} sets two different minimums: ${shown(comment)} and ${shown(field)}`;
  return [
    disagreement(`${path}.minVersionForInPlaceUpdate`, `${path}.minVersionForUpdate`, detail),
  ];
};

/**
 * Whether, and from which version, an image version can be reached in place. Undefined if it has no
 * in-place section, so in-place pools cannot use it.
 *
 * ```ts
 * inPlaceConfigOf({ version: '1443.8.0', inPlaceUpdateConfig: { supported: true } }).value;
 * // { supported: true }
 * ```
 * @source GEP-0031 "CloudProfile API"; a section is a whole, so a minimum that only one of the two
 *   sections names is a conflict
 */
export function inPlaceConfigOf(
  imageVersion: Input<MachineImageVersion>,
): Reading<ImageInPlaceUpdates | undefined> {
  const { inPlaceUpdateConfig, inPlaceUpdates } = (imageVersion ?? {}) as MachineImageVersion;
  const gepSection = inPlaceUpdateConfig ?? undefined;
  const shippedSection = inPlaceUpdates ?? undefined;
  const gep = gepSection && readSection(gepSection);
  const shipped = shippedSection && readSection(shippedSection);
  const between = (['supported', 'minVersionForUpdate'] as const)
    .filter(
      (field) =>
        gep && shipped && (gep[field] ?? unset[field]) !== (shipped[field] ?? unset[field]),
    )
    .map((field) =>
      disagreement(
        `inPlaceUpdateConfig.${field}`,
        `inPlaceUpdates.${field}`,
        `inPlaceUpdateConfig and inPlaceUpdates disagree on ${field}: ${shown(gep?.[field])} and ${shown(shipped?.[field])}`,
      ),
    );
  return {
    value: shipped ?? gep,
    conflicts: [
      ...minimaDisagree('inPlaceUpdateConfig', gepSection),
      ...minimaDisagree('inPlaceUpdates', shippedSection),
      ...between,
    ],
  };
}

/** Sets an image version's in-place section, in one spelling only. Undefined removes it. */
export function writeInPlaceConfig(
  imageVersionInput: Input<MachineImageVersion>,
  value: ImageInPlaceUpdates | undefined,
  vocabulary: Vocabulary,
): MachineImageVersion {
  const imageVersion = toPlain<MachineImageVersion>(imageVersionInput);
  const { inPlaceUpdateConfig: _gep, inPlaceUpdates: _shipped, ...rest } = imageVersion ?? {};
  if (value === undefined || value === null) return rest;
  const section = readSection(value);
  return vocabulary === 'gep'
    ? { ...rest, inPlaceUpdateConfig: section }
    : { ...rest, inPlaceUpdates: section };
}
