import { marks, type Node, resources } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { decodeNode } from '@gardener-inplace/node-state';
import { readiness, resultPatch } from '@gardener-inplace/node-state/agent';
import { nameOf } from '../../../src/objects/helpers.js';
import type { PoolPolicy } from '../../../src/policy/policy.js';
import { nodeInState } from '../../../src/core/node.js';
import { healthyPod, recoveredBudget } from '../../../src/core/forecast/assumptions.js';
import { type BudgetModel, modelBudgets } from '../../../src/core/forecast/budgets.js';
import { workloadOf } from '../../../src/core/observe/pods.js';
import { formatRecord } from '../../../src/core/record/record.js';
import type { StepContext } from '../../../src/drivers/machines/context.js';
import { planPool } from '../../../src/drivers/machines/plan.js';
import { type Rehearsal, rehearse } from '../../../src/drivers/machines/rehearse.js';
import { CheckedSnapshot, type PoolSnapshot } from '../../../src/drivers/machines/snapshot.js';

const inProgress: ReadonlySet<string> = new Set(['Draining', 'Ready', 'Updating', 'Succeeded']);

/**
 * A pool under the real planner, with agents that succeed and pods that leave when they are
 * evicted.
 */
export class SimulatedCluster {
  private readonly world: Rehearsal;
  private readonly budgets: BudgetModel;

  constructor(
    context: StepContext,
    private readonly policy: PoolPolicy,
  ) {
    const start = optimistic(context);
    this.budgets = modelBudgets({
      ...start,
      nodes: start.nodes.map((node) => nodeInState(node, 'waiting')),
      pods: start.pods,
    });
    this.world = rehearse(start);
  }

  snapshot(): CheckedSnapshot {
    const snapshot = this.world.snapshot();
    if (snapshot.budgets?.length === 0) return new CheckedSnapshot(snapshot);
    // Nothing updates the status of budgets here, so nodes that would have to wait for one are
    // blocked instead.
    const unavailable = snapshot.nodes
      .filter((node) => inProgress.has(decodeNode(node).phase))
      .map(nameOf);
    const short = snapshot.nodes.filter(
      (node) =>
        unavailable.length > 0 &&
        this.budgets.reservedBy(unavailable).shortage(nameOf(node)) !== undefined,
    );
    const blockers = Object.fromEntries(
      short.map((node) => [nameOf(node), 'a disruption budget of its pods is in use']),
    );
    return new CheckedSnapshot({ ...snapshot, blockers: { ...blockers, ...snapshot.blockers } });
  }

  /** Plans and writes until nothing changes any more. */
  settle(now: string): void {
    for (let round = 0, hasWritten = true; hasWritten && round < 1000; round += 1) {
      hasWritten = false;
      for (const { writes } of planPool(this.snapshot(), this.policy, now).filter(
        ({ kind }) => kind !== 'fail-overdue',
      )) {
        for (const write of writes) {
          if (!this.world.perform(write, now)) break;
          hasWritten ||= !write.verb.startsWith('check-');
        }
      }
    }
  }

  /** The node's agent reports success. */
  succeed(name: string, now: string): void {
    const node = this.world.snapshot().nodes.find((each) => nameOf(each) === name);
    if (node === undefined) return;
    const { vocabulary, target } = readiness(node);
    const attempt = {
      ...(target !== undefined && { target }),
      bootID: 'simulated',
      started: now,
      ended: now,
    };
    this.world.change(
      'nodes',
      name,
      resultPatch(node, vocabulary, { result: 'successful', attempt }),
    );
  }

  /** A new machine gets its node. */
  join(machine: string, now: string): void {
    const body = backInService({ metadata: { name: machine } });
    this.world.perform(
      {
        store: 'target',
        resource: resources.nodes,
        object: { name: machine },
        verb: 'create',
        body,
      },
      now,
    );
    this.world.change('machines', machine, {
      metadata: { labels: { [marks.machineNode]: machine } },
      status: { currentStatus: { phase: 'Running' } },
    });
  }
}

export function awaitsAgent(node: Node): boolean {
  const { ready, result } = readiness(node);
  return ready && result === undefined;
}

/**
 * Removes what would pass by itself in a cluster: restarts, terminating pods, attached volumes,
 * budgets used up by this rollout.
 */
function optimistic({ view, starts }: StepContext): PoolSnapshot {
  const { snapshot, members, record, holder } = view;
  const hasFailed = (name = ''): boolean =>
    record?.progress !== undefined && starts().unreleasedSlots.get(name)?.isFailed === true;
  // Without a baseline, a degraded node recovers.
  const tracked = record?.progress?.tracked?.map((track) =>
    hasFailed(track.name) ? track : { ...track, baseline: undefined },
  );
  const recorded = record?.progress && {
    [marks.poolRecord]: formatRecord({ ...record, progress: { ...record.progress, tracked } }),
  };
  const workloads = [
    ...(snapshot.pods ?? []).flatMap((pod) => workloadOf(pod) ?? []),
    ...(record?.progress?.workloads ?? []).map(([uid]) => uid),
  ];
  const inFlight = new Set(
    members
      .filter(({ holdsSlot, phase }) => holdsSlot && phase !== 'Failed')
      .map(({ node }) => node),
  );
  const starting = new Set(
    members.filter(({ isUpdated, isReady }) => isUpdated && isReady).map(({ node }) => node),
  );
  const hasBegun = inFlight.size + starting.size + (snapshot.awayElsewhere?.length ?? 0) > 0;
  return {
    ...snapshot,
    deployments: snapshot.deployments.map((deployment) =>
      deployment === holder && recorded
        ? (mergePatch(deployment, { metadata: { annotations: recorded } }) as typeof deployment)
        : deployment,
    ),
    nodes: snapshot.nodes
      .map((node) =>
        (inFlight.has(node) || starting.has(node)) && !hasFailed(nameOf(node))
          ? backInService(node)
          : node,
      )
      .map((node) => ({
        ...node,
        status: { ...node.status, volumesAttached: [], volumesInUse: [] },
      })),
    pods: (snapshot.pods ?? [])
      .filter(({ metadata }) => metadata?.deletionTimestamp === undefined)
      .map((pod) => (hasFailed(pod.spec?.nodeName) ? pod : healthyPod(pod))),
    // Evicted pods are not created again here, so they are not waited for.
    replicas: Object.fromEntries(workloads.map((uid) => [uid, 0])),
    budgets: (snapshot.budgets ?? []).map((budget) =>
      hasBegun ? recoveredBudget(budget) : budget,
    ),
    otherPods: [],
    awayElsewhere: [],
    evictions: {},
    isMachineControllerRunning: false,
  };
}

function backInService(node: Node): Node {
  const conditions = node.status?.conditions ?? [];
  const ready = conditions.find(({ type, status }) => type === 'Ready' && status === 'True') ?? {
    type: 'Ready',
    status: 'True',
  };
  const update = conditions.filter(({ type }) => type === 'InPlaceUpdate');
  return {
    ...node,
    spec: { ...node.spec, taints: [] },
    status: { ...node.status, conditions: [ready, ...update] },
  };
}
