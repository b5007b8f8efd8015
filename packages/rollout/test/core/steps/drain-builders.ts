// Builds a rollout with one draining node. All times are minutes since the start of its drain.
import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import type { DrainNote } from '@gardener-inplace/node-state/internal';
import { poolKinds } from '../../../src/core/kinds.js';
import { nodeInState, type RolloutNode } from '../../../src/core/node.js';
import type { DrainOrders } from '../../../src/core/outcome.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import type { RolloutContext } from '../../../src/core/types.js';
import { indexDisruptions } from '../../../src/drain/disruptions.js';
import { overriddenBudgets } from '../../../src/drain/override.js';
import type { EvictionAnswer } from '../../../src/drain/plan-types.js';
import { evictionInProgressAnnotation } from '../../../src/drain/pods.js';
import { type PoolPolicy, resolvePolicy } from '../../../src/policy/policy.js';
import { resolveRules } from '../../../src/policy/rules.js';

export const since = '2026-01-05T12:00:00.000Z';
export const at = (minutes: number): string =>
  new Date(Date.parse(since) + Math.round(minutes * 60_000)).toISOString();
export const toMinutes = (time: number): number => (time - Date.parse(since)) / 60_000;

/** A maintenance window that closes at minute 5. */
export const closingWindow = { start: '08:00', end: '12:05' };
export const denial = 'admission webhook "guard" denied the request: not now';

interface PodFacts {
  readonly budget?: 'impossible' | 'used-up' | 'open';
  readonly owner?: 'ReplicaSet' | 'StatefulSet' | 'Job';
  readonly createdAt?: number;
  /** Makes the pod terminating. */
  readonly graceEndsAt?: number;
  readonly isMoving?: boolean;
  readonly isCritical?: boolean;
  readonly isScheduled?: boolean;
}

export function pod(name: string, facts: PodFacts = {}): Pod {
  const { budget = 'none', owner = 'ReplicaSet', createdAt = -5000, graceEndsAt } = facts;
  return {
    metadata: {
      namespace: 'shop',
      name,
      uid: name,
      labels: { budget },
      annotations: facts.isMoving ? { [evictionInProgressAnnotation]: '' } : {},
      ownerReferences: [{ apiVersion: 'v1', kind: owner, name, uid: owner, controller: true }],
      creationTimestamp: at(createdAt),
      ...(graceEndsAt !== undefined && { deletionTimestamp: at(graceEndsAt) }),
    },
    spec: {
      nodeName: facts.isScheduled === false ? '' : 'node-1',
      priority: facts.isCritical ? 2_000_000_000 : 0,
      restartPolicy: owner === 'Job' ? 'Never' : 'Always',
    },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

/** The response of a disruption budget, unless `changes` say otherwise. */
export const response = (
  retryAt: number,
  changes: Partial<EvictionAnswer> = {},
): EvictionAnswer => ({ outcome: 'blocked', detail: 'no', retryAt: at(retryAt), ...changes });

const budgetWith = (
  name: string,
  maxUnavailable: number,
  allowed: number,
): PodDisruptionBudget => ({
  metadata: { namespace: 'shop', name, generation: 1 },
  spec: { selector: { matchLabels: { budget: name } }, maxUnavailable },
  status: {
    observedGeneration: 1,
    disruptionsAllowed: allowed,
    expectedPods: 3,
    desiredHealthy: 3 - maxUnavailable,
    currentHealthy: 3 - maxUnavailable + allowed,
  },
});

export interface DrainFacts {
  readonly now?: number;
  readonly policy?: PoolPolicy;
  /** Default: the pod `web`. */
  readonly pods?: readonly Pod[];
  /** By pod name. `not kept` stands for a caller that keeps none. */
  readonly responses?: Readonly<Record<string, EvictionAnswer>> | 'not kept';
  readonly note?: DrainNote;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly nodeStatus?: NonNullable<Node['status']>;
  readonly member?: Partial<RolloutNode>;
  readonly attempt?: RolloutNode['marks']['attempt'];
  readonly otherPods?: readonly Pod[];
  readonly unplacedPods?: readonly Pod[];
  readonly isOnlyNode?: boolean;
  readonly isUnwritable?: boolean;
  readonly hasExpiredLease?: boolean;
  readonly orders?: Partial<DrainOrders>;
  readonly trial?: RolloutProgress['trial'];
}

function drainingNode({ note, annotations, nodeStatus, ...facts }: DrainFacts): RolloutNode {
  const node: Node = {
    metadata: {
      name: 'node-1',
      annotations: { [marks.drain]: JSON.stringify({ since, ...note }), ...annotations },
    },
    spec: { unschedulable: true },
    status: { conditions: [{ type: 'Ready', status: 'True' }], ...nodeStatus },
  };
  const member = nodeInState(node, 'updating');
  return {
    ...member,
    phase: 'Draining',
    marks: { ...member.marks, claim: { since, target: 'v2' }, attempt: facts.attempt },
    ...facts.member,
  };
}

/** The rollout has only the parts that a drain reads. */
export function draining(facts: DrainFacts): { rollout: RolloutContext; member: RolloutNode } {
  const { now = 0, pods = [pod('web')], responses = {} } = facts;
  const member = drainingNode(facts);
  const policy = resolvePolicy(facts.policy ?? {});
  const nodes = facts.isOnlyNode ? [member.node] : [member.node, { metadata: { name: 'node-2' } }];
  const rollout = {
    kind: poolKinds.nodes,
    now: at(now),
    policy,
    rules: () => resolveRules(policy),
    nodes: [member],
    podsOn: () => pods,
    cluster: {
      nodes,
      pods,
      otherPods: facts.otherPods,
      evictions: responses === 'not kept' ? undefined : responses,
      unwritable: facts.isUnwritable ? { 'node-1': 'denied' } : undefined,
    },
    disruptions: indexDisruptions({
      nodes,
      otherNodes: () => [],
      podsOn: () => pods,
      budgets: [
        budgetWith('impossible', 0, 0),
        budgetWith('used-up', 1, 0),
        budgetWith('open', 1, 1),
      ],
      drainSince: () => since,
      draining: [],
      canGiveBack: true,
      override: { budgets: overriddenBudgets(policy) },
    }),
    isMeltdown: false,
    silenceOn: () => (facts.hasExpiredLease ? { code: 'KUBELET_SILENT' } : undefined),
    unscheduledPods: () => facts.unplacedPods ?? [],
    canceledDrains: () => [],
    record: { progress: { trial: facts.trial } },
    starts: () => ({ drains: { fixes: [], ...facts.orders } }),
  };
  return { rollout: rollout as unknown as RolloutContext, member };
}
