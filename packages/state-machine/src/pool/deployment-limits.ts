import { budgetOf, isWorking } from './budget.js';
import { nameOf } from './decision.js';
import type { ResolvedPolicy } from './policy.js';
import type { Slot } from './record.js';
import { type DeploymentView, hasSlot, type Member, type PoolView } from './view.js';

/** How much of a MachineDeployment's own limit is in use. */
export interface DeploymentLimit {
  /** Its `maxUnavailable` plus its available surge machines. */
  readonly limit: number;
  /** Nodes that may start now. */
  readonly free: number;
  /** The members that use it up. */
  readonly away: readonly Member[];
}

/** Nodes, by name, that count differently from what their state says. */
export interface LimitExceptions {
  /** Count as away although they take pods. */
  readonly away?: ReadonlySet<string>;
  /** Count neither as away nor as replicas. */
  readonly setAside?: ReadonlySet<string>;
}

/**
 * The limits that the automatic deployments of a pool keep beside the pool's. Gardener changes the deployments one after another, so the
 * first zone would otherwise get every slot. Empty if the policy sets the limit or asks for zone by zone, and for a single deployment,
 * whose limit is the pool's.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function deploymentLimits(
  view: PoolView,
  policy: ResolvedPolicy,
  exceptions: LimitExceptions = {},
): ReadonlyMap<DeploymentView, DeploymentLimit> {
  if (policy.maxUnavailable !== undefined || policy.order === 'zone-by-zone' || view.deployments.length < 2) return new Map();
  return new Map(
    view.deployments
      .filter(({ isAuto }) => isAuto)
      .map((deployment) => {
        const own = asPool(view, deployment, exceptions);
        const { maxUnavailable, surge, free } = budgetOf(own, policy);
        return [deployment, { limit: maxUnavailable + surge, free, away: own.members.filter((member) => !isWorking(own, member)) }];
      }),
  );
}

const anySlot: Slot = { uid: '', target: '', since: '' };

/** The deployment as if it were the whole pool, so that percentages, surge and nodes that are down count as they do there. */
function asPool(view: PoolView, deployment: DeploymentView, { away, setAside }: LimitExceptions): PoolView {
  const nodeOf = ({ node }: Member): string => node?.metadata?.name ?? '';
  const members = deployment.members.filter((member) => setAside?.has(nodeOf(member)) !== true);
  const taken = members.filter((member) => hasSlot(view, member) || away?.has(nodeOf(member)) === true);
  return {
    ...view,
    deployments: [deployment],
    members,
    replicas: Math.max(0, deployment.replicas - (deployment.members.length - members.length)),
    slots: new Map(taken.map((member) => [nodeOf(member), anySlot])),
  };
}

type Limits = { readonly deploymentLimits: () => ReadonlyMap<DeploymentView, DeploymentLimit> };

/** How many more nodes of a deployment its own limit lets start. */
export const freeIn = (deployment: DeploymentView, context: Limits): number => context.deploymentLimits().get(deployment)?.free ?? Infinity;

/** So many are named. */
const namedAtMost = 5;

/** Why no node of the deployment may start although the pool has room. Undefined if one may. */
export function whyFull(deployment: DeploymentView, context: Limits): string | undefined {
  const { limit, free, away } = context.deploymentLimits().get(deployment) ?? {};
  if (free !== 0 || away === undefined) return undefined;
  const names = away.slice(0, namedAtMost).map(({ node, machine }) => nameOf(node ?? machine));
  const rest = away.length > namedAtMost ? ` and ${away.length - namedAtMost} more` : '';
  const users = away.length === 0 ? 'machines that are missing' : `${names.join(', ')}${rest}`;
  return `the limit of ${limit} of MachineDeployment ${nameOf(deployment.object)} is used up by ${users}; wait for them or repair them, or raise its maxUnavailable`;
}
