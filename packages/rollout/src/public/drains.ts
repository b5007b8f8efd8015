// The public forms of the functions in `drain/`. Each one checks the caller's objects and then
// calls the function of the same name, which the planner uses without that check.
import {
  type Input,
  type InputOptions,
  type Machine,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  toPlain,
} from '@gardener-inplace/api';
import {
  refuseMisspeltOptions,
  requireKind,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import type { ObjectInput } from '@gardener-inplace/node-state';
import { requireNode } from '@gardener-inplace/node-state/internal';
import * as budgetStatus from '../drain/budget-status.js';
import * as budgetRules from '../drain/budgets.js';
import * as force from '../drain/force.js';
import type { DrainInput, DrainPlan } from '../drain/plan-types.js';
import * as plan from '../drain/plan.js';
import * as podRules from '../drain/pods.js';
import * as volumes from '../drain/volumes.js';
import { isDrainForced } from '../drivers/machines/context.js';
import { readableBudget, readableMachine, readablePod, requireListOf } from '../objects/read.js';

type Pods = readonly ObjectInput<Pod>[];
type BudgetInput = ObjectInput<PodDisruptionBudget>;

/** A pod that is skipped would count as gone, so an entry that is no pod is a TypeError. */
function requirePods(pods: Pods): readonly Pod[] {
  requireListOf('Pod', pods, 'pods');
  return pods.map(readablePod);
}

/** Returns a Date as a string, and undefined for anything that is neither a Date nor a string. */
function toTimestamp(time: string | Date | undefined): string | undefined {
  const plain = toPlain<unknown>(time);
  return typeof plain === 'string' ? plain : undefined;
}

/**
 * Returns the pods that must leave a node before its update, including terminating ones. They are
 * sorted by priority, highest first, and then by namespace and name.
 *
 * @param cordonedSince if given, pods that tolerate the cordon and were created after it are left
 *   out, and so are the mount pods if one of them has a volume claim.
 * @param podSelector if given, only pods that it selects, as for the policy's `drainPodSelector`.
 */
export function podsToDrain(
  pods: Pods,
  cordonedSince?: string | Date,
  podSelector?: string,
): readonly Pod[] {
  if (podSelector !== undefined && typeof podSelector !== 'string') {
    throw new TypeError('podsToDrain: the pod selector must be a string, such as "app=web".');
  }
  return podRules.podsToDrain(
    podRules.selectedPods(requirePods(pods), podSelector),
    toTimestamp(cordonedSince),
  );
}

/**
 * Returns whether a disruption budget allows no eviction even though all its pods are healthy, so
 * that waiting does not help.
 */
export const isImpossible = (budget: BudgetInput): boolean =>
  budgetStatus.isImpossible(readableBudget(budget));

/**
 * Returns the pods that cannot be evicted until their disruption budgets are changed. `checkDrain`
 * reports these too, with a remedy.
 */
export function drainBlockers(
  pods: Pods,
  budgets: readonly BudgetInput[],
): readonly budgetRules.DrainBlocker[] {
  requireListOf('PodDisruptionBudget', budgets, 'budgets');
  return budgetRules.drainBlockers(requirePods(pods), budgets.map(readableBudget));
}

/** What `forceReason` needs to know about a node and its drain. */
export interface ForceInput extends Omit<force.ForceFacts, 'isRequested' | 'isForcedIfBroken'> {
  readonly machine: Machine;
}

/**
 * Returns why the drain of a Machine's node deletes pods instead of evicting them: a user asked for
 * it, the drain timed out, or the node has been broken for five minutes. No condition forces the
 * drain of a node that is ready, and an unreachable node is forced only if a user asks. The result
 * is undefined if the drain is not forced.
 */
export function forceReason(input: Input<ForceInput>): force.ForceReason | undefined {
  requireOptions(
    'forceReason',
    input,
    ['timeoutMilliseconds', 'isMeltdown'],
    ['machine', 'node', 'since'],
  );
  requireKind(input.machine, 'Machine');
  const now = requireTimestamp(input.now, 'forceReason: now');
  const since = toTimestamp(input.since) ?? now;
  return force.forceReason({
    ...input,
    isRequested: isDrainForced(readableMachine(input.machine)),
    isForcedIfBroken: true,
    node: requireNode(input.node),
    since,
    now,
  });
}

/**
 * Plans the next step of a drain: which pods to evict, which to delete and which to wait for.
 * `planPool` calls this for you. To see what a drain would do before it starts, use `checkDrain`.
 */
export function planDrain(
  options: InputOptions<DrainInput, 'pods' | 'evictions' | 'now' | 'time'>,
): DrainPlan {
  requireOptions('planDrain', options, ['pods', 'evictions', 'limits', 'maximumParallel']);
  refuseMisspeltOptions('planDrain', options, ['force', 'volumes', 'time', 'isForgetful', 'held']);
  const { pods, ...rest } = options;
  const now = requireTimestamp(options.now, 'planDrain: now');
  const { held, ...input } = toPlain<Omit<DrainInput, 'pods'>>(rest);
  const namesWhere = (isProtected: boolean): ReadonlySet<string> => {
    const entries = [...(held ?? [])].filter(
      ([, pod]) => (pod?.isGuarded === true) === isProtected,
    );
    return new Set(entries.map(([name]) => name));
  };
  return plan.planDrain({
    ...input,
    pods: requirePods(pods),
    now,
    protectedPods: namesWhere(true),
    budgetedPods: namesWhere(false),
  });
}

/**
 * Returns, for each pod, the PersistentVolumeClaims that no other pod in the list uses. A shared
 * volume is not detached when one pod leaves.
 *
 * @example exclusiveClaims([web, database]) // Map { 'default/database' => ['default/data'] }
 */
export const exclusiveClaims = (pods: Pods): ReadonlyMap<string, readonly string[]> =>
  volumes.exclusiveClaims(requirePods(pods));

/**
 * Returns the volumes that are still attached to a node although none of its pods uses them.
 *
 * @param attachedNames maps each volume claim (`namespace/name`) to the name of its volume in the
 *   node's `status.volumesAttached`.
 */
export const leftAttached = (
  node: ObjectInput<Node>,
  pods: Pods,
  attachedNames: Readonly<Record<string, string>>,
): readonly string[] => volumes.leftAttached(requireNode(node), requirePods(pods), attachedNames);
