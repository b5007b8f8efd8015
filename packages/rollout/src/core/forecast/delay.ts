// Finds the PodDisruptionBudget or pod that costs a rollout most time. It simulates the rollout
// without all of them, and then with one at a time. Leaving out one at a time would find nothing if
// two budgets are equally strict.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { budgetName } from '../../drain/budget-coverage.js';
import { allowedDisruptions } from '../../drain/budget-status.js';
import { podName } from '../../objects/helpers.js';
import { withSharedReading } from '../../objects/shared-reading.js';
import { minute } from '../../objects/time.js';
import { endOfHolds, listHolds } from '../gates/holding-pods.js';
import type { StartContext } from '../types.js';
import type { BudgetModel } from './budgets.js';
import type { ForecastInput } from './input.js';
import type { RolloutDelay, RolloutForecast } from './types.js';

/** Each suspect costs one simulation, so only the likeliest budgets and pods are tried. */
const suspectsPerKind = 3;

/** A budget or a pod that may delay the rollout. */
interface Suspect {
  readonly kind: 'PodDisruptionBudget' | 'Pod';
  readonly name: string;
  readonly budgets: readonly PodDisruptionBudget[];
}

/**
 * Returns undefined if the rollout would end no sooner without its budgets and holding pods.
 *
 * @param context the pool at the start of the simulation
 */
export function findDelay(
  input: ForecastInput,
  forecast: RolloutForecast,
  { context, budgets }: { readonly context: StartContext; readonly budgets: BudgetModel },
  simulate: (input: ForecastInput) => RolloutForecast,
): RolloutDelay | undefined {
  const updated = forecast.nodes.filter(({ outcome }) => outcome === 'updated');
  const started = new Set(forecast.waves.flatMap(({ nodes }) => nodes));
  const holdingPods = rankHoldingPods(input, context, started);
  const suspects: readonly Suspect[] = [
    ...rankBudgets(
      budgets,
      updated.map(({ name }) => name),
    )
      .slice(0, suspectsPerKind)
      .map((budget): Suspect => ({
        kind: 'PodDisruptionBudget',
        name: budgetName(budget),
        budgets: [budget],
      })),
    ...holdingPods
      .slice(0, suspectsPerKind)
      .map((name): Suspect => ({ kind: 'Pod', name, budgets: [] })),
  ];
  if (suspects.length === 0) return undefined;

  // A node that is never updated has to stay so, or its update would count as time.
  const blockers = new Map(forecast.nodes.map(({ name, blocker }) => [name, blocker]));
  const nodes = input.nodes.map((member) => ({
    ...member,
    obstacle: member.obstacle ?? blockers.get(member.name),
  }));
  const endWith = (suspect?: Suspect): number => {
    const keptPod = suspect?.kind === 'Pod' ? suspect.name : undefined;
    const pods = withoutPods(
      input.pods,
      holdingPods.filter((name) => name !== keptPod),
    );
    // The caller's reading would keep the indexes of each new list of pods to the end.
    const variant = { ...input, nodes, pods, budgets: suspect?.budgets ?? [] };
    return endOf(simulate(pods === input.pods ? variant : withSharedReading(variant)));
  };

  const earliestEnd = endWith();
  const total = endOf(forecast) - earliestEnd;
  if (total <= 0) return undefined;

  let costliest: RolloutDelay['costliest'];
  for (const suspect of suspects) {
    const minutes = Math.min(total, endWith(suspect) - earliestEnd) / minute;
    const { kind, name } = suspect;
    if (minutes > (costliest?.minutes ?? 0)) costliest = { kind, name, minutes };
    if (minutes === total / minute) break;
  }
  return { minutes: total / minute, ...(costliest && { costliest }) };
}

const endOf = ({ now, endsAt = now }: RolloutForecast): number => Date.parse(endsAt);

function withoutPods(
  pods: readonly Pod[] | undefined,
  names: readonly string[],
): readonly Pod[] | undefined {
  if (names.length === 0) return pods;

  const leftOut = new Set(names);
  return pods?.filter((pod) => !leftOut.has(podName(pod)));
}

/** Sorts the budgets that several nodes need by the number of waves that they enforce. */
function rankBudgets(model: BudgetModel, nodes: readonly string[]): readonly PodDisruptionBudget[] {
  const waveCounts = new Map<PodDisruptionBudget, number>();
  for (const node of nodes) {
    const needed = model.evictionsOn(node).flatMap(({ budgets }) => budgets);
    for (const [budget, evictions] of groupBy(needed, (each) => each)) {
      const allowed = Math.max(1, allowedDisruptions(budget) ?? 1);
      // A node with more pods than the budget allows takes one wave all the same.
      const share = Math.min(1, evictions.length / allowed);
      waveCounts.set(budget, (waveCounts.get(budget) ?? 0) + share);
    }
  }
  return [...waveCounts]
    .filter(([, waves]) => waves > 1)
    .sort(([, a], [, b]) => b - a)
    .map(([budget]) => budget);
}

/** Names the pods that the nodes wait for, the longest wait first. */
function rankHoldingPods(
  input: ForecastInput,
  context: StartContext,
  nodes: ReadonlySet<string>,
): readonly string[] {
  return input.nodes
    .filter(({ name }) => nodes.has(name))
    .flatMap(({ node }) => listHolds(context, node))
    .map((hold) => ({ name: podName(hold.pod), end: endOfHolds([hold], context.now) }))
    .sort((a, b) => b.end - a.end)
    .map(({ name }) => name);
}
