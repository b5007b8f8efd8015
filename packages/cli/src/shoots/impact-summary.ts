// What `impact` prints for several Shoots: the impact on each, and a summary of all.
import type { ImpactNote } from '@gardener-inplace/worker-pool';
import type { Answer } from '../output/print.js';
import { type ShootAnswer, shootBlocks } from './each-shoot.js';
import { hasNote, impactBlocks, isUntouched } from './impact-blocks.js';
import type { ShootChange } from './lost-features.js';

type ShootImpact = ShootAnswer<ShootChange>;
type PoolChange = ShootChange['pools'][number];

/** Whether the change of a Shoot could be checked, and is allowed. */
export const isAllowed = ({ answer }: ShootImpact): boolean => answer?.allowed === true;

/**
 * Builds the output for several Shoots.
 *
 * @param removed the names of the old Shoots that the new files no longer contain
 */
export function buildSummaryAnswer(
  shoots: readonly ShootImpact[],
  removed: readonly string[],
): Answer {
  const untouched = titlesOf(shoots.filter(({ answer }) => answer && isUntouched(answer)));
  const detailed = shoots.filter(({ title }) => !untouched.includes(title));
  return {
    data: {
      allowed: shoots.every(isAllowed),
      // A Shoot that could not be checked has no answer, and so keeps `allowed: false`.
      shoots: shoots.map(({ data, answer, error }) => ({
        ...data,
        allowed: false,
        ...answer,
        error,
      })),
      removed,
    },
    blocks: ({ isWide }) => [
      ...detailed.flatMap((shoot) => shootBlocks(shoot, (impact) => impactBlocks(impact, isWide))),
      summaryLines(shoots, untouched, removed),
    ],
  };
}

function summaryLines(
  shoots: readonly ShootImpact[],
  untouched: readonly string[],
  removed: readonly string[],
): readonly string[] {
  const withPool = (matches: (pool: PoolChange) => boolean): readonly string[] =>
    titlesOf(shoots.filter(({ answer }) => answer?.pools.some(matches)));
  const withNote = (code: ImpactNote['code']): readonly string[] =>
    withPool((pool) => hasNote(pool, code));

  const refused = titlesOf(shoots.filter((shoot) => !isAllowed(shoot)));
  const incomplete = titlesOf(shoots.filter(({ answer }) => answer?.warnings !== undefined));
  const shrinking = withPool(({ shrinks }) => shrinks !== undefined);
  const losingFeatures = withPool(({ lostFeatures }) => lostFeatures !== undefined);
  const drained = withPool(({ drains }) => drains);
  const drainCount = `Nodes are drained in ${drained.length} of ${shoots.length} Shoots`;

  return [
    ...listIfAny('No effect on the nodes of', untouched),
    ...listIfAny('No longer in the files', removed),
    ...listIfAny('Not allowed or not checked', refused),
    ...listIfAny('Not checked against a CloudProfile', incomplete),
    ...listIfAny('Machines may be deleted in', shrinking),
    ...listIfAny('Declared features are lost in', losingFeatures),
    ...listIfAny('A taint evicts pods in', withNote('evictsPods')),
    ...listIfAny('An update never finishes in', withNote('neverFinishes')),
    ...listIfAny('Some effects are not known in', withNote('unknown')),
    drained.length === 0 ? `${drainCount}.` : `${drainCount}: ${drained.join(', ')}`,
  ];
}

const titlesOf = (shoots: readonly ShootImpact[]): readonly string[] =>
  shoots.map(({ title }) => title);

const listIfAny = (label: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${label}: ${names.join(', ')}`];
