// Applies the `maxUnavailable` of each MachineDeployment in addition to the limit of its pool.
// Gardener changes the deployments one after another, so the first zone would otherwise get every
// slot.
import { hasSlotForUnavailableNode, type Limit, limitText } from '../../core/gates/limit.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, listed, nameOf } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import type { Slot } from '../../core/record/record.js';
import type { NodeGroup } from '../../core/types.js';
import { budgetOf, listSetAsideMembers, staysAvailable } from './limit-use.js';
import {
  type DeploymentView,
  type Member,
  memberHasSlot,
  memberNodeName,
  type PoolView,
} from './view.js';

/**
 * How much of a MachineDeployment's own limit is in use. `coversUnavailable` says whether a node
 * that is down already may start, which can be so even if no slot is free.
 */
export interface DeploymentLimit extends Pick<NodeGroup, 'coversUnavailable'> {
  /** Its `maxUnavailable` plus its available surge machines. */
  readonly limit: Limit;
  /** How many more nodes may start now. */
  readonly free: number;
  /** The unavailable members, which use up the limit. */
  readonly unavailable: readonly Member[];
}

/** `budgetOf` counts slots without reading them, so their content does not matter. */
const placeholderSlot: Slot = { uid: '', target: '', since: '' };

/**
 * Describes each deployment as a `NodeGroup`: how many of its nodes may start now (`free`), and how
 * many have yet to start, now or later (`remaining`).
 *
 * @param recovering updated nodes that take pods again, but count as unavailable until they are
 *   known to be healthy and, with `waitMinReadySeconds`, have been ready for long enough
 */
export function buildDeploymentGroups(
  view: PoolView,
  policy: ResolvedPolicy,
  recovering: ReadonlySet<string>,
): ReadonlyMap<DeploymentView, NodeGroup> {
  const limits = computeDeploymentLimits(view, policy, recovering);
  const groups = new Map<DeploymentView, NodeGroup>();
  for (const deployment of view.deployments) {
    groups.set(deployment, buildGroup(view, deployment, limits.get(deployment)));
  }
  return groups;
}

function buildGroup(
  view: PoolView,
  deployment: DeploymentView,
  ownLimit: DeploymentLimit | undefined,
): NodeGroup {
  // This counts from the replicas, because with surge the last old machines are deleted instead of
  // updated.
  const started = countWhere(
    deployment.members,
    (member) => member.isUpdated || memberHasSlot(view, member),
  );
  const remaining = deployment.replicas - started;
  if (ownLimit === undefined) {
    // Only the pool's limit applies.
    return { free: Infinity, coversUnavailable: true, remaining, blocker: undefined };
  }

  // With no update left to start, the old machines wait for the pool, not for this limit.
  const { limit, free, coversUnavailable, unavailable } = ownLimit;
  const isBlocked = free === 0 && remaining > 0;
  const blocker = isBlocked
    ? deploymentLimitBlocker(deployment, limit, unavailable.map(nodeOrMachineName))
    : undefined;
  return { free, coversUnavailable, remaining, blocker };
}

function nodeOrMachineName({ node, machine }: Member): string {
  return nameOf(node ?? machine);
}

/**
 * Computes the limits of a pool's automatic deployments. The result is empty if they share the
 * pool's limit, and for a single deployment, whose limit is the pool's.
 *
 * @param recovering see `buildDeploymentGroups`
 * @source machine-controller-manager, deployment_inplace.go
 */
export function computeDeploymentLimits(
  view: PoolView,
  policy: ResolvedPolicy,
  recovering: ReadonlySet<string>,
): ReadonlyMap<DeploymentView, DeploymentLimit> {
  const limits = new Map<DeploymentView, DeploymentLimit>();
  if (isLimitShared(policy) || view.deployments.length < 2) return limits;

  const setAside = listSetAsideMembers(view);
  for (const deployment of view.deployments.filter(({ isAuto }) => isAuto)) {
    const ownView = viewAsPool(view, deployment, recovering);
    const budget = budgetOf(ownView, policy);
    limits.set(deployment, {
      limit: { maxUnavailable: budget.maxUnavailable, surge: budget.surge },
      free: budget.free,
      coversUnavailable: hasSlotForUnavailableNode(budget),
      unavailable: deployment.members.filter(
        (member) => !staysAvailable(ownView, member) && !setAside.includes(member),
      ),
    });
  }
  return limits;
}

/**
 * Whether one deployment may use the whole limit of its pool. That is so if the policy has its own
 * `maxUnavailable`, which replaces those of the deployments, or updates one zone at a time.
 */
export function isLimitShared({ maxUnavailable, order }: ResolvedPolicy): boolean {
  return maxUnavailable !== undefined || order === 'zone-by-zone';
}

/**
 * Views a deployment as if it were the whole pool, so that percentages, surge and nodes that are
 * down count as they do for a pool.
 */
function viewAsPool(
  view: PoolView,
  deployment: DeploymentView,
  recovering: ReadonlySet<string>,
): PoolView {
  const { members, replicas } = deployment;
  const slotHolders = members.filter(
    (member) => memberHasSlot(view, member) || recovering.has(memberNodeName(member)),
  );
  const slots = new Map(slotHolders.map((member) => [memberNodeName(member), placeholderSlot]));
  return { ...view, deployments: [deployment], members, replicas, slots };
}

/** Returns the blocker for a deployment whose limit the named nodes have used up. */
export function deploymentLimitBlocker(
  { object }: DeploymentView,
  limit: Limit,
  unavailable: readonly string[],
): Blocker {
  const names = listed(unavailable) || 'machines that are missing';
  return blocked(
    'NO_FREE_SLOT',
    `${limitText(limit)} of MachineDeployment ${nameOf(object)} is used up by ${names}`,
    { help: 'wait for them or repair them, or raise its maxUnavailable' },
  );
}
