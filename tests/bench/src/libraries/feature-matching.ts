import { createNodeFeatureIndex, match } from '@gardener-inplace/declared-features';
import { timeLibrary } from '@gardener-inplace-tests/oracle/measured-library';
import { type Effort, timeAgainst } from '../measure.js';
import type { Comparison } from '../row.js';
import { fleetOf, type Fleet } from './feature-fleet.js';

export const matchingRows = {
  count: 'which nodes fit: counted by the index',
  list: 'which nodes fit: listed by the index',
  loop: 'which nodes fit: a loop over the nodes',
} as const;

const count = 5_000;
const signatures = 64;

const inTurn = (
  required: Fleet['required'],
  answer: (names: readonly string[]) => unknown,
): (() => unknown) => {
  let turn = 0;
  return () => {
    turn = turn + 1 === required.length ? 0 : turn + 1;
    return answer(required[turn] ?? []);
  };
};

/**
 * What fits, asked in three ways, against upstream's loop over the nodes with their feature sets
 * kept.
 */
export function* featureMatching(effort: Effort): Generator<Comparison> {
  const { nodes, names, positions, required } = fleetOf(count, signatures);
  const index = createNodeFeatureIndex(nodes);
  const askLibrary = (roundMs: number) =>
    timeLibrary({ names, nodes: positions, required, pods: [], roundMs });
  const library = {
    name: "Kubernetes' Go library",
    timeRound: (ms: number) => askLibrary(ms).match,
  };

  const theirs = askLibrary(1);
  const feasibleCount = required.reduce((sum, each) => sum + index.feasible(each).size, 0);
  if (theirs.feasible !== feasibleCount) {
    throw new Error(`the library finds ${theirs.feasible} nodes, the index ${feasibleCount}`);
  }

  const input = `${count} nodes, ${signatures} different lists, ${required.length} requirements in turn`;
  const row = (
    name: string,
    limit: number,
    answer: (names: readonly string[]) => unknown,
  ): Comparison => ({
    name,
    input,
    ...timeAgainst(inTurn(required, answer), library, effort),
    limit,
  });
  yield row(matchingRows.count, 0.2, (each) => index.feasible(each).size);
  yield row(matchingRows.list, 1.5, (each) => index.feasible(each).toArray());
  yield row(matchingRows.loop, 5, (each) => countMatching(nodes, each));
}

const countMatching = (nodes: Fleet['nodes'], required: readonly string[]): number => {
  let matching = 0;
  for (const { status } of nodes) {
    if (match(required, status?.declaredFeatures).isMatch) matching += 1;
  }
  return matching;
};
