import { hasSlotForUnavailableNode, type Limit, limitText } from '../../core/gates/limit.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, listed, nameOf } from '../../objects/helpers.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import type { Slot } from '../../core/record/record.js';
import type { NodeGroup } from '../../core/types.js';
import { budgetOf, isWorking } from './budget.js';
import {
  type DeploymentView,
  leftOut,
  type Member,
  memberHasSlot,
  memberNodeName,
  type PoolView,
} from './view.js';

/** How much of a MachineDeployment's own limit is in use. */
export interface DeploymentLimit extends Pick<NodeGroup, 'coversUnavailable'> {
  /** Its `maxUnavailable` plus its available surge machines. */
  readonly limit: Limit;
  /** Nodes that may start now. */
  readonly free: number;
  /** The unavailable members, which use up the limit. */
  readonly unavailable: readonly Member[];
}

/** Whether one deployment may use the whole limit of its pool. */
export const isLimitShared = ({ maxUnavailable, order }: ResolvedPolicy): boolean =>
  maxUnavailable !== undefined || order === 'zone-by-zone';

/**
 * The limits that the automatic deployments of a pool keep beside the pool's. Gardener changes the
 * deployments one after another, so the first zone would otherwise get every slot. Empty if the
 * policy sets the limit or asks for zone by zone, and for a single deployment, whose limit is the
 * pool's.
 *
 * @param notBack nodes that count as unavailable although they take pods
 * @source machine-controller-manager, deployment_inplace.go
 */
export function deploymentLimits(
  view: PoolView,
  policy: ResolvedPolicy,
  notBack: ReadonlySet<string>,
): ReadonlyMap<DeploymentView, DeploymentLimit> {
  if (isLimitShared(policy) || view.deployments.length < 2) return new Map();
  const aside = leftOut(view);
  return new Map(
    view.deployments
      .filter(({ isAuto }) => isAuto)
      .map((deployment) => {
        const own = asPool(view, deployment, notBack);
        const budget = budgetOf(own, policy);
        const { maxUnavailable, surge, free } = budget;
        const unavailable = own.members.filter(
          (member) => !isWorking(own, member) && !aside.includes(member),
        );
        return [
          deployment,
          {
            limit: { maxUnavailable, surge },
            free,
            coversUnavailable: hasSlotForUnavailableNode(budget),
            unavailable,
          },
        ];
      }),
  );
}

const anySlot: Slot = { uid: '', target: '', since: '' };

/**
 * The deployment as if it were the whole pool, so that percentages, surge and nodes that are down
 * count as they do there.
 */
function asPool(
  view: PoolView,
  deployment: DeploymentView,
  notBack: ReadonlySet<string>,
): PoolView {
  const { members, replicas } = deployment;
  const taken = members.filter(
    (member) => memberHasSlot(view, member) || notBack.has(memberNodeName(member)),
  );
  return {
    ...view,
    deployments: [deployment],
    members,
    replicas,
    slots: new Map(taken.map((member) => [memberNodeName(member), anySlot])),
  };
}

/**
 * The deployments as the core's groups. With surge, the last old machines of each are deleted
 * instead of updated.
 */
export function deploymentGroups(
  view: PoolView,
  policy: ResolvedPolicy,
  notBack: ReadonlySet<string>,
): ReadonlyMap<DeploymentView, NodeGroup> {
  const limits = deploymentLimits(view, policy, notBack);
  return new Map(
    view.deployments.map((deployment) => {
      const limit = limits.get(deployment);
      const remaining =
        deployment.replicas -
        countWhere(deployment.members, (member) => member.isUpdated || memberHasSlot(view, member));
      // With no update left to start, its old machines wait for the pool, not for this limit.
      const blocker =
        limit?.free === 0 && remaining > 0
          ? usedUp(
              deployment,
              limit.limit,
              limit.unavailable.map(({ node, machine }) => nameOf(node ?? machine)),
            )
          : undefined;
      return [
        deployment,
        {
          free: limit?.free ?? Infinity,
          coversUnavailable: limit?.coversUnavailable ?? true,
          remaining,
          blocker,
        },
      ];
    }),
  );
}

export function usedUp(
  { object }: DeploymentView,
  limit: Limit,
  unavailable: readonly string[],
): Blocker {
  const users = listed(unavailable) || 'machines that are missing';
  return blocked(
    'NO_FREE_SLOT',
    `${limitText(limit)} of MachineDeployment ${nameOf(object)} is used up by ${users}`,
    {
      help: 'wait for them or repair them, or raise its maxUnavailable',
    },
  );
}
