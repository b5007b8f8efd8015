// Says what an answer of `impact` has not looked at.
import type { UncheckedPart } from '@gardener-inplace/validation';
import type { FileObject } from '../files/file-object.js';
import { type Block, section } from '../output/block.js';
import { stringAt } from '../validation/identity.js';

const workloads: UncheckedPart = {
  code: 'workloads',
  detail: 'What happens inside the clusters, such as pods that block an update.',
};

const gardenerRules: UncheckedPart = {
  code: 'gardenerRules',
  detail:
    "Most of a Shoot's providerConfig, and what only Gardener checks, such as networking, DNS and quotas.",
};

const profileRules: UncheckedPart = {
  code: 'profileRules',
  detail: 'What the webhooks of providers and other extensions say about a profile.',
};

const storedShoots: UncheckedPart = {
  code: 'storedShoots',
  detail:
    'What really runs: maintenance may have moved a Shoot on from its manifest. Pass the stored Shoots with --shoots.',
};

/** Whether an object is a copy of what an API server stores, and not a manifest. */
export const isStored = ({ value }: Pick<FileObject, 'value'>): boolean =>
  ['uid', 'resourceVersion'].some((name) => stringAt(value, 'metadata', name) !== '');

/** After a dry run in the garden. */
export const uncheckedInGarden: readonly UncheckedPart[] = [workloads];

/** @param hasManifests Whether a manifest has stood in for a Shoot as it runs today. */
export const uncheckedForShoots = (hasManifests: boolean): readonly UncheckedPart[] => [
  ...(hasManifests ? [storedShoots] : []),
  gardenerRules,
];

export const uncheckedForProfile = (hasManifests: boolean): readonly UncheckedPart[] => [
  ...(hasManifests ? [storedShoots] : []),
  profileRules,
];

export const uncheckedBlocks = (parts: readonly UncheckedPart[]): readonly Block[] =>
  section(
    'Not checked:',
    parts.map(({ detail }) => `  ${detail}`),
  );
