import { marks, type Node } from '@gardener-inplace/api';
import { nameOf, zoneOf } from '../objects/helpers.js';
import { type CandidateView, settingOf } from '../policy/policy.js';
import type { StartContext } from './start-types.js';

type Comparator = (a: CandidateView, b: CandidateView) => number;

const age = ({ node }: CandidateView): string => node.metadata?.creationTimestamp ?? '';
const isSelected = ({ node }: CandidateView): boolean => node.metadata?.labels?.[marks.selected] !== undefined;
const compare = (a: string, b: string): number => (a === b ? 0 : a < b ? -1 : 1);

const oldest: Comparator = (a, b) => compare(age(a), age(b));
const fewestPods: Comparator = (a, b) => a.pods - b.pods;

/** Candidates in the order in which they get slots. The name decides last, so the order is total. */
export function orderCandidates(candidates: readonly Node[], context: Pick<StartContext, 'nodes' | 'policy' | 'podsOn'>): readonly Node[] {
  const order = settingOf(context.policy, 'order');
  const inFlight = new Map<string, number>();
  for (const { node, state } of context.nodes)
    if (state === 'updating' || state === 'failed') inFlight.set(zoneOf(node), (inFlight.get(zoneOf(node)) ?? 0) + 1);
  const comparator = order === 'fewest-pods' ? fewestPods : typeof order === 'function' ? order : oldest;
  const sorted = candidates
    .map((node) => ({ node, zone: zoneOf(node), zoneInFlight: inFlight.get(zoneOf(node)) ?? 0, pods: context.podsOn(nameOf(node)).length }))
    // Nodes that a person selected go first.
    .sort((a, b) => Number(isSelected(b)) - Number(isSelected(a)) || comparator(a, b) || compare(nameOf(a.node), nameOf(b.node)));
  return (order === 'zone-balanced' ? balanceZones(sorted) : sorted).map(({ node }) => node);
}

/** Takes turns between zones, beginning where the fewest nodes are away. */
function balanceZones(candidates: readonly CandidateView[]): readonly CandidateView[] {
  const turns = new Map<string, number>();
  return candidates
    .map((candidate) => {
      const turn = turns.get(candidate.zone) ?? candidate.zoneInFlight;
      turns.set(candidate.zone, turn + 1);
      return { candidate, turn };
    })
    .sort((a, b) => a.turn - b.turn || compare(a.candidate.zone, b.candidate.zone))
    .map(({ candidate }) => candidate);
}
