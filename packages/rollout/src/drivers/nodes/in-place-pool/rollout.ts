// Turns an InPlacePool into a rollout of the driver for nodes without Machines.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode, selectsNode } from '@gardener-inplace/api/internal';
import { poolView } from '@gardener-inplace/node-state/agent';
import { parseTarget, poolId } from '@gardener-inplace/node-state/internal';
import { poolKinds } from '../../../core/kinds.js';
import type { Driver, Targets } from '../../../core/types.js';
import type { Blocker } from '../../../objects/blocker.js';
import { nameOf } from '../../../objects/helpers.js';
import { recordUnreadable } from '../../../objects/reasons.js';
import { minute } from '../../../objects/time.js';
import { type CanonicalPolicy, resolvePolicy } from '../../../policy/policy.js';
import { createNodesRollout, type NodesRollout, type Overlay } from '../driver.js';
import type { InPlacePoolSnapshot, NodesOptions, NodesSnapshot } from '../types.js';
import { findStartBlocker } from './blockers.js';
import { defaultPoolPolicy, type PoolContext, readPoolContext } from './context.js';
import { decodeForPool, useByOtherPool } from './foreign-nodes.js';
import { whyUnknown } from './host-answers.js';
import { completeNodeFacts } from './node-facts.js';
import { isClaimedByPool } from './pool-facts.js';
import { isRecordDamaged, readInPlacePoolRecord } from './record.js';
import type { NodeUse } from './sharing/node-uses.js';

/** How often hosts run `upToDate` if the pool has no `interval`. */
const defaultInterval = 5 * minute;

export interface PoolRollout extends NodesRollout {
  readonly context: PoolContext;
  /** Undefined if the policy cannot be used. */
  readonly policy: CanonicalPolicy | undefined;
  /** Names the pool's first error, if it has any. */
  readonly invalid: Blocker | undefined;
  /** The nodes that the pool selects, but that take no part in its rollout. */
  readonly leftAlone: readonly Node[];
  /** Returns why the pool does not know whether the node with this name needs the update. */
  readonly whyUnknown: (name: string) => Blocker | undefined;
}

export function createInPlacePoolRollout(snapshot: InPlacePoolSnapshot, now: string): PoolRollout {
  const context = readPoolContext(snapshot, now);
  const nodesRollout = createNodesRollout(
    buildNodesSnapshot(context),
    resolvePolicy(context.policy ?? defaultPoolPolicy),
    now,
    buildOptions(context),
    buildOverlay(context),
  );

  return {
    ...nodesRollout,
    context,
    policy: context.policy,
    invalid: context.invalid,
    leftAlone: [...context.leftAlone.keys()],
    whyUnknown: (name) => whyUnknown(context, name),
  };
}

function buildNodesSnapshot(context: PoolContext): NodesSnapshot {
  const { pool, pools: _pools, review: _review, ...cluster } = context.snapshot;
  return {
    ...cluster,
    target: context.round.target,
    record: pool.status?.record,
    nodes: context.members,
    otherNodes: context.allNodes,
    setAside: Object.fromEntries(context.setAside),
  };
}

function buildOptions(context: PoolContext): NodesOptions {
  const isManual = context.pool.spec.orchestrationType === 'Manual';
  return {
    gates: [(node, facts) => findStartBlocker(context, node, facts)],
    updateStrategy: isManual ? 'ManualInPlaceUpdate' : 'AutoInPlaceUpdate',
  };
}

function buildOverlay(context: PoolContext): Overlay {
  const { pool, name, otherPools, allNodes, foreignNodes } = context;
  return {
    pool: { kind: poolKinds.inPlacePool, id: poolId(name), isPaused: pool.spec.paused === true },
    driver: buildDriver(context),
    decodeForPool: (node) => decodeForPool(name, foreignNodes, node),
    completeNodeFacts: (member) => completeNodeFacts(context, member),
    claimedElsewhere: listForeignNodes(context, ['claimed', 'failed']),
    hasClaimed: (node) => isClaimedByPool(context, node),
    hasUnbackedClaim: context.hasUnbackedClaim,
    otherRecords: otherPools.flatMap(({ status }) => status?.record ?? []),
    awayElsewhere: [
      ...otherPools.flatMap((other) => listPossiblyUnavailable(other, allNodes)),
      ...listForeignNodes(context, ['claimed']),
    ],
  };
}

function buildDriver(context: PoolContext): Overlay['driver'] {
  const { interval, target, kubernetesVersion } = context.pool.spec;
  return {
    unreadable: whyUnreadable(context),
    staging: { checksum: context.revision },
    spec: {
      hostCheckInterval: readDuration(interval ?? '') ?? defaultInterval,
      version: [target, kubernetesVersion].filter(Boolean).join(' ') || undefined,
      hasTarget: Boolean(target),
      hasKubernetesVersion: Boolean(kubernetesVersion),
    },
    followTargets: () => followTargets(context),
    // Nothing has to be stored, because the host's report says what the node has reached.
    hasStored: () => true,
    requestKeyOf: ({ node }) => poolView(node, context.name).keyOf(marks.stagingRequest),
  };
}

/** Returns why the pool cannot be planned: its record is damaged, or its policy cannot be used. */
function whyUnreadable({ pool, name, record, policy, invalid }: PoolContext): Driver['unreadable'] {
  if (isRecordDamaged(pool, record)) return recordUnreadable(`status.record of pool ${name}`);
  return policy === undefined ? invalid : undefined;
}

function followTargets({ name, revision, record, memory, round, now }: PoolContext): Targets {
  return {
    progress: record?.progress,
    memory,
    isNewRollout: round.rollout === 'new',
    // If only the round has changed, the stored target has the same commands as the current one.
    isNewRound: parseTarget(round.storedTarget)?.revision === revision,
    ...(round.rollout === 'finishing soak' && {
      targets: { [name]: round.storedTarget },
      changing: { since: record?.progress?.changingSince ?? now },
    }),
  };
}

/** Names the members with which another pool is doing one of these things, such as `claimed`. */
function listForeignNodes(context: PoolContext, uses: readonly NodeUse[]): readonly string[] {
  return [...context.foreignNodes].filter((name) => {
    const use = useByOtherPool(context, name);
    return use !== undefined && uses.includes(use);
  });
}

/** Lists the pool's control plane nodes if its record is damaged, as any may then have a slot. */
function listPossiblyUnavailable(pool: InPlacePool, nodes: readonly Node[]): readonly string[] {
  if (!isRecordDamaged(pool, readInPlacePoolRecord(pool))) return [];
  return nodes.filter((node) => isControlPlaneNode(node) && selectsNode(pool, node)).map(nameOf);
}
