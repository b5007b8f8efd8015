// Collects the facts about a conducted pool that the reasons of its nodes depend on.
import type { Pod } from '@gardener-inplace/api';
import { listHoldsInRollout } from '../../core/gates/holding-pods.js';
import { isAboutHealth } from '../../core/gates/policy.js';
import type { SetAsideNodes } from '../../core/record/set-aside.js';
import { unwritableNodes } from '../../core/status/activity.js';
import { drainReason } from '../../core/status/reasons.js';
import { gatherDrainFacts } from '../../drain/facts.js';
import type { DrainFacts } from '../../drain/risks.js';
import type { Blocker } from '../../objects/blocker.js';
import { lazy } from '../../objects/helpers.js';
import type { ConductorRollout } from './driver.js';
import type { ConductorNode, ConductorSnapshot } from './types.js';

export interface ReasonContext {
  readonly drainFacts: () => DrainFacts;
  /** Lists the pods that the scheduler cannot place. */
  readonly unscheduledPods: () => readonly Pod[];
  /** Says what the conductor's own drain of a node waits for. */
  readonly explainDrain: (node: string) => Blocker;
  /** Why the policy or the limit lets no node start. */
  readonly poolBlocker: Blocker | undefined;
  /** The nodes as the conductor's plan describes them, by name. */
  readonly plannedNodes: ReadonlyMap<string, ConductorNode>;
  /** The updated nodes whose health the pool waits for. They show `poolBlocker` as their reason. */
  readonly unproven: ReadonlySet<string>;
  readonly unwritable: ConductorSnapshot['unwritable'];
  readonly setAside: SetAsideNodes;
  readonly updateTimeoutMilliseconds: number;
  readonly updater: string;
  readonly isRolling: boolean;
  readonly now: string;
}

export function createReasonContext(
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
  poolBlocker: Blocker | undefined,
): ReasonContext {
  return {
    drainFacts: lazy(() => ({ ...gatherFacts(rollout), holdOf: indexHolds(rollout) })),
    unscheduledPods: rollout.unscheduledPods,
    explainDrain: (name) => explainDrain(rollout, name),
    poolBlocker,
    plannedNodes: new Map(nodes.map((node) => [node.name, node])),
    unproven: new Set(listUnprovenNodes(rollout, nodes, poolBlocker)),
    unwritable: unwritableNodes(rollout),
    setAside: rollout.setAside,
    updateTimeoutMilliseconds: rollout.policy.updateTimeoutMilliseconds,
    updater: rollout.kind.updater,
    isRolling: !nodes.every(isDone) || poolBlocker !== undefined,
    now: rollout.now,
  };
}

function gatherFacts({ cluster, policy, now }: ConductorRollout): DrainFacts {
  const { pods = [], budgets = [], volumes = [] } = cluster;
  const { isDrainTimeoutStated, drainTimeoutMilliseconds } = policy;
  return gatherDrainFacts(
    { ...cluster, pods, budgets, volumes },
    { now, ...(isDrainTimeoutStated && { drainTimeoutMilliseconds }) },
  );
}

/** Only the nodes that wait for their turn wait for their pods. */
function indexHolds(rollout: ConductorRollout): DrainFacts['holdOf'] {
  const holds = rollout.nodes
    .filter(({ state }) => state === 'waiting')
    .flatMap((member) => listHoldsInRollout(rollout, member));
  const holdsByPod = new Map(holds.map((hold) => [hold.pod, hold]));
  return (pod) => holdsByPod.get(pod);
}

function explainDrain(rollout: ConductorRollout, name: string): Blocker {
  // Reasons are asked only for nodes of the pool, and the rollout has all of those.
  const member = rollout.nodes.find((node) => node.name === name)!;
  return drainReason(rollout, member);
}

/**
 * Lists the updated nodes that show a blocker about health, such as `SOAKING`, as their own reason:
 *
 * - the unhealthy node, if the blocker advises a user to accept one;
 * - once all nodes are done, also every node whose health the plan relies on. No waiting node is
 *   left to show the blocker then.
 */
function listUnprovenNodes(
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
  poolBlocker: Blocker | undefined,
): readonly string[] {
  if (!isAboutHealth(poolBlocker)) return [];

  const action = poolBlocker?.action;
  const unhealthy = action?.type === 'accept' ? [action.node ?? ''] : [];
  return nodes.every(isDone) ? [...rollout.starts().reliesOn, ...unhealthy] : unhealthy;
}

const isDone = ({ state }: ConductorNode): boolean => state === 'done';
