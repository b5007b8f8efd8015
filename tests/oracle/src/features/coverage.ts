// Agreement on pods that never need a feature would prove nothing about it.
import { forVersion } from '@gardener-inplace/declared-features';
import type { Tally } from '../harness/tally.js';
import { same, type Verdict } from '../harness/verdict.js';
import type { Library } from './libraries.js';
import type { Answer } from './question.js';

const subjects = [
  { about: 'declared', list: 'discovered', predicate: 'isDeclaredBy' },
  { about: 'needed to run', list: 'scheduling', predicate: 'isNeededToRun' },
  { about: 'needed to update', list: 'update', predicate: 'isNeededToUpdate' },
] as const;

/** Counts each feature that upstream named in an answer. */
export const namedFeatures = (answer: Answer | undefined): readonly Verdict[] =>
  subjects.flatMap(({ about, list }) => (answer?.[list] ?? []).map((name) => same(about, name)));

/** One line for each predicate of a feature that no question made true. */
export const unreached = (
  { release }: Library,
  { counts }: Pick<Tally, 'counts'>,
): readonly string[] =>
  subjects.flatMap(({ about, predicate }) =>
    forVersion(release)
      .features.filter(
        (feature) =>
          feature[predicate] !== undefined && counts.get(about)?.has(feature.name) !== true,
      )
      .map(
        ({ name }) =>
          `  ${name} was never ${about}: teach src/features/pods.ts the fields that it reads`,
      ),
  );
