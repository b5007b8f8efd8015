import {
  type InPlacePool,
  type InPlacePoolStatus,
  marks,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api';
import { annotationsOf, isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import {
  decodeNode,
  hasOpenAttempt,
  isAgentUpdatingHost,
  parseTarget,
  poolNamedIn,
} from '@gardener-inplace/node-state/internal';
import { dropConflictingDecisions } from '../../core/finish-plan.js';
import { isHalfUpdated } from '../../node/history.js';
import { refusesWrites } from '../../objects/reasons.js';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';
import { blocked, needsManualAction } from '../../objects/blocker.js';
import { nameOf, own } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import type { RolloutNode } from '../../core/node.js';
import type { Call } from '../../core/record/calls.js';
import { needsSlot } from '../../core/observe/nodes.js';
import { countUnavailableNodes } from '../../core/status/report.js';
import { poolVersions } from '../../core/status/versions.js';
import { whyUpdateIsUnwanted } from '../../core/steps/cancel-drain.js';
import { releaseInAnyPhase } from '../../core/steps/release.js';
import type { Selection } from '../../core/steps/select.js';
import { buildPoolConditions, wasComplete } from './conditions.js';
import { formatUnhealthyMark } from './memory.js';
import { buildNodesPlan } from './plan.js';
import { createInPlacePoolRollout, type PoolRollout } from './pool.js';
import { unacknowledgedSince } from './reports.js';
import { summarizePool } from './summary.js';
import type { InPlacePoolPlan, InPlacePoolSnapshot } from './types.js';

/** Reports expire without any change of an object. */
const idleMilliseconds = 10 * minute;

const waitingForAgent = blocked('AGENT', 'no pod is evicted until the agent has answered', {
  shownAs: 'DRAIN',
});

const whenEmpty = blocked('NOTHING_TO_SELECT', 'the pool has no nodes', {
  help: 'check spec.nodeSelector and the labels of the nodes',
});

/**
 * Decides what to do next in an InPlacePool, and what its status is. It is `planNodes` with the
 * pool's nodes, policy and record, and with the agents' reports as the judge of which nodes need
 * the update.
 *
 * @throws TypeError if a field of the snapshot is missing, or the time is invalid
 * @example
 * const review = judgeInPlacePool(pool, { pools, nodes });
 * const { status, decisions } = planInPlacePool(
 *   { pool, pools, nodes, pods, budgets, review },
 *   new Date(),
 * );
 */
export function planInPlacePool(
  snapshot: InPlacePoolSnapshot,
  time: string | Date,
): InPlacePoolPlan {
  const now = requireTimestamp(time, 'planInPlacePool: now');
  requireOptions('planInPlacePool', snapshot, [
    'pool',
    'pools',
    'nodes',
    'pods',
    'budgets',
    'review',
  ]);
  const poolRollout = createInPlacePoolRollout(snapshot, now);
  const { rollout, unknown } = poolRollout;
  const { pool } = snapshot;
  const generation = pool.metadata?.generation ?? 0;
  // No record names the candidates, so any node could pose as one that has left. The pool waits for
  // one only if the server refuses to give it back, which a node cannot bring about.
  const awaited = poolRollout.left.filter(
    (departed) =>
      !poolRollout.leftWaiting.includes(departed) || refusesWrites(snapshot, nameOf(departed.node)),
  );
  const summary = summarizePool(rollout, awaited, {
    whyNotUpdated(member) {
      const { name, phase, target } = member;
      if (!member.isUpdated && poolRollout.sharing?.useOf(name)) {
        return poolRollout.sharing.findBlocker(name, []);
      }
      if (phase === 'Draining' && unacknowledgedSince(member.node) !== undefined) {
        return unknown(name) ?? waitingForAgent;
      }
      if (phase === 'Draining' && target === undefined) {
        return (
          unknown(name) ?? poolRollout.findRefusal(name) ?? poolRollout.findPauseReason(member)
        );
      }
      return holdsSlot(phase) ? undefined : unknown(name);
    },
    leftAlone: poolRollout.leftAlone.map((node) => [node, unknown(nameOf(node))!]),
    whenEmpty,
    alert: poolRollout.invalid,
    isPlanned: poolRollout.isPlanned,
    isEdited: pool.status?.observedGeneration !== generation,
  });
  const { selection } = summary;
  const poolStatus =
    poolRollout.invalid === undefined
      ? summary.status()
      : { ...summary.status(), blocker: poolRollout.invalid, needsPerson: poolRollout.invalid };
  const { state, blocker, counts } = poolStatus;
  const isComplete = state === 'done';
  const completed = isComplete || wasComplete(pool) ? generation : poolRollout.record?.completed;
  const { record, decisions, requeueAfter, ...plan } = buildNodesPlan(
    poolRollout,
    poolRollout.stored,
    summary,
    {
      completed,
      queued: decideQueueEntry(poolRollout, selection),
      onlyRequests: (poolRollout.onlyRequests && !isComplete) || undefined,
    },
  );
  const usable =
    rollout.driver.unreadable === undefined
      ? [
          ...cancelUnstartedUpdates(poolRollout),
          ...withoutEarlySteps(poolRollout, selection, decisions),
          ...planUnhealthyMarks(poolRollout),
          ...cleanUps(poolRollout),
        ]
      : decisions;
  const untilNextChange =
    Date.parse(rollout.starts().requeueAt ?? '') - Date.parse(now) || Infinity;
  return {
    ...plan,
    ...(plan.calls && {
      calls: plan.calls.map((call) => withReadableTarget(call, pool, poolRollout.revision)),
    }),
    isComplete,
    blocker,
    poolStatus,
    phases: poolStatus.nodes.map(({ phase }) => phase),
    decisions: dropConflictingDecisions(rollout, usable),
    requeueAfter: requeueAfter ?? Math.min(idleMilliseconds, untilNextChange),
    status: {
      observedGeneration: generation,
      nodes: counts.nodes,
      updatedNodes: counts.updated,
      updatingNodes: counts.updating,
      failedNodes: counts.failed,
      ...pendingVersion(pool, poolRollout, selection, isComplete),
      conditions: buildPoolConditions(
        pool,
        { ...poolStatus, blocker: summary.behind(blocker) },
        completed === generation,
        now,
      ),
      ...(record !== undefined && { record }),
    },
    checks: poolRollout.record?.progress?.checks,
    get budget() {
      return countUnavailableNodes(rollout.starts().unreleasedSlots, rollout);
    },
    get versions() {
      const done = new Set(
        poolStatus.nodes.flatMap((each) => (each.state === 'done' ? each.name : [])),
      );
      const updated = rollout.nodes.flatMap(({ name, node }) => (done.has(name) ? node : []));
      const outdated = rollout.nodes.filter(({ isUpdated }) => !isUpdated);
      return outdated.length === 0
        ? undefined
        : poolVersions(outdated, updated, snapshot.pool.spec.kubernetesVersion).versions;
    },
    get nodes() {
      return summary.report().nodes;
    },
    get warnings() {
      const { nodes, warnings } = summary.report();
      return [...warnings, ...poolRollout.requests.warnings(nodes)];
    },
  };
}

/** The pool no longer says what an update under its former commands was for. */
function withReadableTarget(call: Call, { spec }: InPlacePool, revision: string): Call {
  const isFormer =
    call.kind === 'hook' &&
    call.when === 'after' &&
    (parseTarget(call.target)?.revision ?? revision) !== revision;
  const { target, kubernetesVersion } = isFormer ? ({} as InPlacePool['spec']) : spec;
  return { ...call, target: target || kubernetesVersion, kubernetesVersion };
}

/**
 * Updates that have not begun, and must not. An agent has only the current commands, so it never
 * starts on an older claim.
 */
const cancelUnstartedUpdates = ({
  rollout,
  revision,
  findRefusal,
  unknown,
  findPauseReason,
  requests,
}: PoolRollout): readonly Decision[] =>
  decideEach(rollout.nodes, (member) => {
    const { name, node, phase, marks: nodeMarks } = member;
    const endOfRequest = requests.whyCanceled(member);
    if (endOfRequest !== undefined) return releaseInAnyPhase(rollout, node, endOfRequest);
    const isOutdated = parseTarget(nodeMarks.claim?.target)?.revision !== revision;
    const whyUnknown = unknown(name);
    const overlap = whyUnknown?.code === 'POOL_OVERLAP' ? whyUnknown : undefined;
    if (phase === 'Ready' && isOutdated) {
      return releaseInAnyPhase(rollout, node, 'the pool changed before the update started');
    }
    if (phase === 'Ready') return overlap && releaseInAnyPhase(rollout, node, overlap.cause);
    // A node that may be half updated waits behind its cordon.
    if (phase !== 'Draining' || hasOpenAttempt(nodeMarks)) return undefined;
    const refusal =
      overlap ??
      (unacknowledgedSince(node) === undefined ? undefined : whyUnknown) ??
      findRefusal(name);
    if (refusal !== undefined) return releaseInAnyPhase(rollout, node, refusal.cause);
    if (!isOutdated) return undefined;
    const blocker =
      whyUnknown !== undefined && needsManualAction(whyUnknown)
        ? whyUnknown
        : findPauseReason(member);
    return blocker && releaseInAnyPhase(rollout, node, blocker.cause);
  });

/**
 * A node with our claim that the pool does not know may have left while the record was lost. If it
 * may be half updated, it stays cordoned until a user acts.
 */
const cleanUps = ({ rollout, unbackedNodes }: PoolRollout): readonly Decision[] =>
  decideEach(unbackedNodes, (node) => {
    const state = decodeNode(node);
    return isAgentUpdatingHost(state) || isHalfUpdated(state)
      ? undefined
      : releaseInAnyPhase(rollout, node, 'the node is not in the pool');
  });

function decideQueueEntry(
  { rollout, sharing, record }: PoolRollout,
  { grants, progress }: Selection,
) {
  if (sharing === undefined || rollout.isPaused || grants.length > 0) return undefined;
  // The turn that has come lasts for the calls that go before a start, unless one fails.
  const isCalling = ['CHECK_PENDING', 'HOOK_DUE'].includes(rollout.starts().blocker?.code ?? '');
  if (
    isCalling &&
    record?.queued !== undefined &&
    !progress?.hooks?.some(({ failure }) => failure !== undefined)
  ) {
    return record.queued;
  }
  const waiting = rollout.nodes.filter(
    (each) => needsSlot(rollout, each) && (rollout.isAuto || each.phase === 'Selected'),
  );
  return sharing.queuedFor(
    waiting.map(({ name }) => name),
    [...rollout.unavailableNodes().keys()],
  );
}

function planUnhealthyMarks({ rollout, sharing }: PoolRollout): readonly Decision[] {
  const { ill, wasReady } = rollout.starts().progress ?? rollout.starts().memory ?? {};
  return decideEach(rollout.nodes, ({ name, node }) => {
    if (
      sharing
        ?.overlappingPoolsOn(name)
        .some((overlapping) => overlapping.name === poolNamedIn(annotationsOf(node)[marks.ill]))
    ) {
      return undefined;
    }
    const wanted =
      own(ill, name) === undefined
        ? undefined
        : (annotationsOf(node)[marks.ill] ??
          formatUnhealthyMark(rollout.id!, rollout.podsOn(name), wasReady));
    const writes =
      annotationsOf(node)[marks.ill] === wanted
        ? []
        : [annotateNode(node, { [marks.ill]: wanted ?? null })];
    return decide(
      'configure',
      `Node/${name}`,
      wanted === undefined ? 'the node is healthy again' : 'the node is unhealthy after its update',
      writes,
    );
  });
}

/**
 * Two leaders could each record a control plane node, or a shared node, in a different pool. So
 * such a node is claimed only by a plan that has read its slot: that plan also sees every slot that
 * was stored before. A drain begins only when the agent has shown that it is alive.
 */
function withoutEarlySteps(
  poolRollout: PoolRollout,
  { grants }: Selection,
  decisions: readonly Decision[],
): readonly Decision[] {
  const { record, rollout, sharing, foreign } = poolRollout;
  const isEarly = ({
    member: { name, node, phase },
    slot,
  }: Selection['grants'][number]): boolean => {
    const isStored = own(record?.selected, name)?.since === slot.since;
    if (sharing === undefined || holdsSlot(phase)) return isControlPlaneNode(node) && !isStored;
    const unavailable = [...rollout.unavailableNodes().keys()].filter((other) => other !== name);
    return !isStored || sharing.findBlocker(name, unavailable) !== undefined;
  };
  const early = grants.filter(isEarly);
  const isForeign = ({ kind, subject }: Decision): boolean =>
    kind !== 'record' && foreign.has(subject.slice('Node/'.length));
  const awaitsAgent = (member: RolloutNode): boolean =>
    member.phase === 'Draining' &&
    unacknowledgedSince(member.node) !== undefined &&
    whyUpdateIsUnwanted(rollout, member) === undefined;
  const silent = rollout.nodes.filter(awaitsAgent).map(({ name }) => `Node/${name}`);
  const isDrain = ({ kind, subject }: Decision): boolean =>
    ['drain', 'give-up', 'mark-ready'].includes(kind) && silent.includes(subject);
  return decisions.filter(
    (each) =>
      !isDrain(each) && !isForeign(each) && !early.some((grant) => grant.writes === each.writes),
  );
}

function pendingVersion(
  { spec, status }: InPlacePool,
  { invalid, stored }: PoolRollout,
  { selected }: Selection,
  isComplete: boolean,
) {
  const hasBegun =
    status?.pendingKubernetesVersion !== undefined ||
    Object.values(selected).some(({ target }) => target === stored.target);
  const current = hasBegun && !isComplete ? spec.kubernetesVersion : undefined;
  const version = invalid === undefined ? current : status?.pendingKubernetesVersion;
  return version === undefined
    ? {}
    : ({ pendingKubernetesVersion: version } satisfies InPlacePoolStatus);
}
