// An InPlacePool as a rollout of the driver for nodes without Machines.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import {
  annotationsOf,
  isControlPlaneNode,
  readDuration,
  selectsNode,
} from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import { poolView } from '@gardener-inplace/node-state/agent';
import {
  decodeNode,
  hasOpenAttempt,
  parseTarget,
  poolAnnotation,
  poolId,
  poolNamedIn,
  readableNode,
  readMarks,
  revisionOf,
} from '@gardener-inplace/node-state/internal';
import { classifySoak } from '../../core/proof/state.js';
import { blocked, type Blocker, createBlocker } from '../../objects/blocker.js';
import { lazy, nameOf, own } from '../../objects/helpers.js';
import { inOrder } from '../../objects/read.js';
import { reasons, recordUnreadable } from '../../objects/reasons.js';
import { minute } from '../../objects/time.js';
import { checkPolicy } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { withPodHold } from '../../policy/rules.js';
import type { Gate } from '../../core/gate.js';
import type { NodeFacts } from '../../core/node.js';
import { isReregistered, takesNoSlot } from '../../core/record/set-aside.js';
import { awaitedPool, poolsBefore } from './after.js';
import { createNodesRollout } from './driver.js';
import { memoryOnNodes } from './memory.js';
import {
  agentNeeds,
  type Answer,
  askedSince,
  chooseRoundTarget,
  hasDiedLate,
  hasRoundEnded,
  hasRun,
  isRoundSettled,
  judgeHostReport,
  oldAgentOn,
  overlapOn,
  patchesAhead,
  wasOnlyDrained,
} from './reports.js';
import { evaluateRequests } from './requests.js';
import {
  isOutOfServiceUse,
  observeSharing,
  readInPlacePoolRecord,
  readSetAsideNodes,
  unbackedClaims,
} from './sharing.js';
import type { InPlacePoolSnapshot } from './types.js';

/**
 * The ready mark and the results are labels in this vocabulary, so an update leaves no condition
 * behind.
 */
const defaultPoolPolicy: Omit<PoolPolicy, 'window'> = withPodHold({ vocabulary: 'gep' });

const defaultInterval = 5 * minute;

/**
 * The pool's policy, and what is wrong with the pool. Without its policy, not even a running update
 * can be judged.
 */
function checkPoolAndPolicy({ pool, review }: InPlacePoolSnapshot) {
  const checked = checkPolicy(pool.spec.policy ?? {});
  const ofPolicy = checked.ok
    ? []
    : checked.errors.map(({ field, detail }) => ({ field: `spec.policy.${field}`, detail }));
  const errors = [...review.errors, ...ofPolicy];
  const invalid = errors[0] && blocked('POOL_INVALID', `${errors[0].field}: ${errors[0].detail}`);
  // The review of a malformed pool ends before the rules for its checks and hooks.
  const isUsable =
    checked.ok && errors.every(({ field }) => /^spec\.(?:kubernetesVersion|after)\b/.test(field));
  return { invalid, policy: isUsable ? { ...defaultPoolPolicy, ...checked.value } : undefined };
}

/** A record that cannot be read may have a slot for any control plane node of its pool. */
const possiblyUnavailable = (pool: InPlacePool, nodes: readonly Node[]): readonly string[] =>
  pool.status?.record === undefined || readInPlacePoolRecord(pool) !== undefined
    ? []
    : nodes.filter((node) => isControlPlaneNode(node) && selectsNode(pool, node)).map(nameOf);

const notSelected = (node: string): Blocker =>
  blocked(
    'NO_REPORT',
    `the pool no longer selects ${node}, which has not proved healthy since its update`,
    {
      help: 'correct spec.nodeSelector or the labels of the node, or set it aside',
    },
  );

export function createInPlacePoolRollout(snapshot: InPlacePoolSnapshot, now: string) {
  const { pool, pools, nodes: given, review, ...facts } = snapshot;
  const name = nameOf(pool);
  const otherPools = pools.filter((each) => nameOf(each) !== name);
  const all = inOrder(given.map(readableNode));
  const selected = all.filter((node) => selectsNode(pool, node));
  const revision = revisionOf(pool);
  const record = readInPlacePoolRecord(pool);
  const setAside = readSetAsideNodes(pool, all);
  const memory = record === undefined ? memoryOnNodes(selected) : record.memory;
  const {
    tracked: tracks = [],
    ill = {},
    canaries = [],
    targets,
  } = { ...memory, ...record?.progress };
  const soak = classifySoak(record?.progress);
  const tracked = new Set([...tracks.map((each) => each.name), ...Object.keys(ill)]);
  const unhealthyOrDegraded = new Set([
    ...tracks.filter(({ state }) => state === 'worse').map((each) => each.name),
    ...Object.keys(ill),
  ]);
  const isUnbacked = unbackedClaims([pool, ...otherPools]);
  const hasOurClaim = (node: Node): boolean =>
    parseTarget(readMarks(node).claim?.target)?.pool === name;
  const hasClaimed = (node: Node): boolean => hasOurClaim(node) && !isUnbacked(node);
  const sharing = observeSharing(pool, otherPools, all, selected, now);
  const asSeenByPool = (node: Node): Node => poolView(node, name).node;
  const wanted = {
    revision,
    kubernetesVersion: pool.spec.kubernetesVersion,
    since: askedSince(pool, now),
  };
  const findOverlap = (node: Node) =>
    sharing?.overlappingPoolsOn(nameOf(node)).length
      ? overlapOn(node, pool, [pool, ...otherPools])
      : undefined;
  // A node may join with a later patch. One that a pool has taken there is another matter: the user
  // may be hoping for a downgrade.
  const isReached = lazy(() =>
    selected.some((node) => patchesAhead(node, wanted.kubernetesVersion) === 0),
  );
  const hasJoinedAhead = (node: Node): boolean =>
    patchesAhead(node, wanted.kubernetesVersion) === 1 &&
    ((record !== undefined && record.completed === pool.metadata?.generation) ||
      (readMarks(node).attempt === undefined && isReached()));
  // An agent that does not replace a variable of `upToDate` has answered another question.
  const toAnswer = agentNeeds({ upToDate: pool.spec.upToDate });
  const answerFor = (node: Node): Answer =>
    findOverlap(node) ??
    (hasJoinedAhead(node)
      ? 'up-to-date'
      : (oldAgentOn(node, toAnswer) ?? judgeHostReport(node, wanted, now)));
  const answers = new Map(selected.map((node) => [nameOf(node), answerFor(asSeenByPool(node))]));
  const requests = evaluateRequests(
    {
      pool,
      pools: [pool, ...otherPools],
      revision,
      stored: { ...memory, ...record?.progress },
      setAside,
      answers,
    },
    all,
  );
  const unknown = (node: string): Blocker | undefined => {
    const answer = answers.get(node) ?? notSelected(node);
    return typeof answer === 'string' ? undefined : answer;
  };
  const contested = selected.filter((node) => unknown(nameOf(node))?.code === 'POOL_OVERLAP');
  // An overlap must not erase what an update has done to a node.
  const leftAlone = new Set(
    contested.filter((node) => !tracked.has(nameOf(node)) && !hasClaimed(node)),
  );
  // A pool that shares our other nodes would not take over the problems recorded for this node.
  const hasMoved = (node: Node): boolean =>
    pools.some(
      (knownPool) =>
        selectsNode(knownPool, node) &&
        sharing
          ?.overlappingPoolsOn(nameOf(node))
          .some((overlapping) => overlapping.name === nameOf(knownPool)) !== true,
    );
  // A mistyped selector must not cost an updated node its baseline and its soak.
  const isUnproven = (node: Node): boolean =>
    (selected.length === 0 || (soak === 'running' && canaries.includes(nameOf(node)))) &&
    tracks.some(
      (track) =>
        track.name === nameOf(node) &&
        (track.state !== 'updating' || readMarks(node).attempt !== undefined),
    );
  const isUnhealthyOrDegraded = (node: Node): boolean =>
    unhealthyOrDegraded.has(nameOf(node)) && !isReregistered({ tracked: tracks }, node);
  const isKept = (node: Node): boolean =>
    (isUnhealthyOrDegraded(node) || isUnproven(node)) &&
    !setAside.has(nameOf(node)) &&
    !hasMoved(node);
  const members = [
    ...selected.filter((node) => !leftAlone.has(node)),
    ...(tracked.size > 0 ? all.filter(isKept) : []),
  ];
  const outdated = members.filter(
    (node) => answers.get(nameOf(node)) === 'outdated' && !takesNoSlot(setAside, nameOf(node)),
  );
  // A node on which an application fails may take our update. Until it has, that failure is the
  // other pool's to judge.
  const isSuspected = (node: string): boolean => sharing?.useOf(node) === 'suspect';
  const useOf = (node: string) =>
    isSuspected(node) && answers.get(node) === 'outdated' ? undefined : sharing?.useOf(node);
  const ours = [...members.filter((node) => !useOf(nameOf(node))), ...all.filter(hasClaimed)];
  const target = chooseRoundTarget(revision, record, ours, outdated);
  // Another pool has the node, or has marked it last and we have no use for it. Its marks are that
  // pool's to change.
  function isForeign(node: Node): boolean {
    const nodeName = nameOf(node);
    const notes = annotationsOf(node);
    const owner = poolNamedIn(notes[marks.target] ?? notes[poolAnnotation] ?? notes[marks.attempt]);
    const isOutdated = answers.get(nodeName) === 'outdated' || requests.due.has(nodeName);
    const isWanted =
      (isOutdated && !setAside.has(nodeName)) || own(record?.selected, nodeName) !== undefined;
    return (
      useOf(nodeName) !== undefined ||
      (!isWanted &&
        sharing!.overlappingPoolsOn(nodeName).some((overlapping) => overlapping.name === owner))
    );
  }
  const foreign = new Set(sharing === undefined ? [] : members.filter(isForeign).map(nameOf));
  const usedAs = (...wantedUses: readonly string[]): readonly string[] =>
    [...foreign].filter((each) => wantedUses.includes(useOf(each) ?? ''));
  function decodeForPool(node: Node) {
    const state = decodeNode(node);
    if (!foreign.has(nameOf(node))) return { ...state, node: asSeenByPool(node) };
    const { cordoned, attempt, lastUpdate } = state.marks;
    return {
      node: asSeenByPool(node),
      phase: 'Idle',
      marks: { ...readMarks({}), cordoned, attempt, lastUpdate },
    } as const;
  }

  const { invalid, policy } = checkPoolAndPolicy(snapshot);
  // An edit that leaves the canaries up to date, or lost, must not cut their soak short. The new
  // commands get their own canary afterwards.
  const soaked = own(targets, name) ?? record?.templateHash ?? target;
  const isBack = (node: string): boolean =>
    !members.some((each) => nameOf(each) === node && hasClaimed(each)) &&
    answers.get(node) !== 'outdated';
  const areAllThere = soak !== 'not begun' || canaries.length >= Math.max(1, policy?.canary ?? 1);
  const isSoakKept =
    soaked !== target && soak !== 'passed' && areAllThere && canaries.every(isBack);
  const isNewRollout = soaked !== target && !isSoakKept;

  const needs = agentNeeds(pool.spec, policy);
  const oldAgents = new Map(
    members.map((node) => [nameOf(node), oldAgentOn(asSeenByPool(node), needs)]),
  );
  const findRefusal = (node: string): Blocker | undefined => {
    const refusal = own(review.refusals, node);
    return invalid ?? (refusal && createBlocker(refusal)) ?? oldAgents.get(node);
  };
  // The update may be what silenced the agent or broke the command, so no further node follows.
  const isSuspect = (node: Node): boolean =>
    hasRun(node, target) && !hasDiedLate(asSeenByPool(node), wanted);
  const silenced = members.find(
    (node) => unknown(nameOf(node)) && isSuspect(node) && !setAside.has(nameOf(node)),
  );
  const { blocker: awaited, isPlanned = false } = awaitedPool(snapshot, all) ?? {};
  const silence = silenced && !hasRoundEnded(record) ? unknown(nameOf(silenced)) : undefined;
  const hasRequests = requests.due.size > 0 || record?.onlyRequests === true;
  const onlyRequests =
    hasRequests && outdated.length === 0 && silence === undefined && isRoundSettled(record, ours);
  const selectionBlocker =
    silenced && silence
      ? { ...silence, cause: `no node follows ${nameOf(silenced)} yet: ${silence.cause}` }
      : awaited;
  const updateStrategy =
    pool.spec.orchestrationType === 'Manual' ? 'ManualInPlaceUpdate' : 'AutoInPlaceUpdate';
  const isPaused = pool.spec.paused === true;
  // Other commands are another update, also for a node that holds a slot. But the pools that go
  // first may wait for the repair of a control plane node, or of one that is in their way.
  function findPauseReason({ node, phase, marks: nodeMarks }: NodeFacts): Blocker | undefined {
    const isAwaited =
      isControlPlaneNode(node) ||
      sharing?.holdsUp(nameOf(node), poolsBefore(pool, otherPools)) === true;
    const isRepair = isAwaited && (phase !== 'Draining' || hasOpenAttempt(nodeMarks));
    if (isPaused) return reasons.paused;
    return isRepair ? undefined : awaited;
  }

  /** Whether another pool judges the node in our place. */
  function isInOtherPool(node: string): boolean {
    const use = useOf(node);
    // The other pool may have its slot only because we call the node unhealthy, so we say so until
    // the node is claimed.
    if (use === 'granted' && own(ill, node) !== undefined) return false;
    return isSuspected(node) || isOutOfServiceUse(use);
  }

  function isUnavailableElsewhere(node: string): boolean {
    // While we have unhealthy nodes, only their fixes start, and those do not wait for the
    // unhealthy nodes of other pools.
    if (Object.keys(ill).length > 0 && sharing?.awaitsFixElsewhere(node) === true) return false;
    return isOutOfServiceUse(useOf(node));
  }

  function asReported(member: NodeFacts): NodeFacts {
    const answer = answers.get(member.name);
    const claim = parseTarget(member.marks.claim?.target);
    const isClaimed = holdsSlot(member.phase) && claim?.revision === revision;
    const isKnown = typeof answer === 'string';
    // A node that another pool has left half updated changes hands when a user retries it.
    const isOurs =
      (claim?.pool ?? name) === name ||
      (member.phase === 'Draining' && hasOpenAttempt(member.marks));
    const mayRetarget =
      isOurs &&
      !(
        holdsSlot(member.phase) &&
        (findRefusal(member.name) ?? findPauseReason(member)) !== undefined
      );
    const isDisowned = answer === undefined || unknown(member.name)?.code === 'POOL_OVERLAP';
    const isWithheld =
      member.phase === 'Draining' && (findRefusal(member.name) !== undefined || isDisowned);
    // To the core, a finished node that waits again means a new version, which clears the failures
    // recorded for the old one.
    const isDone =
      (answer === 'up-to-date' && !requests.due.has(member.name)) ||
      (!isKnown &&
        (hasRun(member.node, target) ||
          (member.phase === 'Idle' && !isNewRollout && canaries.includes(member.name))));
    const requested = requests.resolveTarget(member, onlyRequests ? undefined : target);
    return {
      ...member,
      isOnRequest: requested.isOnRequest,
      ...(isInOtherPool(member.name) && { isInOtherPool: true }),
      ...(isUnavailableElsewhere(member.name) && { isAvailable: false, isWorking: false }),
      target:
        (isClaimed && !isWithheld) || (isKnown && mayRetarget)
          ? (requested.target ?? target)
          : undefined,
      needsNoUpdate: answer === 'up-to-date' && !requests.valid.has(member.name),
      wasOnlyDrained: wasOnlyDrained(member.marks),
      isUpdated: isDone && (!isClaimed || member.phase === 'Succeeded'),
      // One silent agent must not keep the round open, and with it a soak that has long passed.
      isLeaving: !isKnown && member.phase === 'Idle' && !tracked.has(member.name),
    };
  }

  const gate: Gate = (node, facts) =>
    findRefusal(nameOf(node)) ??
    unknown(nameOf(node)) ??
    selectionBlocker ??
    sharing?.gate(nameOf(node), (facts.away ?? []).map(nameOf));
  const stored = { target, record: pool.status?.record };
  const isDamaged = stored.record !== undefined && record === undefined;
  const policyBlocker = policy === undefined ? invalid : undefined;
  const nodesRollout = createNodesRollout(
    {
      ...facts,
      ...stored,
      nodes: members,
      otherNodes: all,
      setAside: Object.fromEntries(setAside),
    },
    resolvePolicy(policy ?? defaultPoolPolicy),
    now,
    { gates: [gate], updateStrategy },
    {
      pool: { id: poolId(name), isPaused },
      driver: {
        unreadable: isDamaged ? recordUnreadable(`status.record of pool ${name}`) : policyBlocker,
        staging: { checksum: revision },
        isRecurring: true,
        hostCheckInterval: readDuration(pool.spec.interval ?? '') ?? defaultInterval,
        configuredVersion:
          [pool.spec.target, pool.spec.kubernetesVersion].filter(Boolean).join(' ') || undefined,
        hasConfiguredTarget: Boolean(pool.spec.target),
        hasConfiguredKubernetesVersion: Boolean(pool.spec.kubernetesVersion),
        followTargets: () => ({
          progress: record?.progress,
          memory,
          isNewRollout,
          isNewRound: parseTarget(soaked)?.revision === revision,
          ...(isSoakKept && {
            targets: { [name]: soaked },
            changing: { since: record?.progress?.changingSince ?? now },
          }),
        }),
        // The report says what the node has reached.
        hasStored: () => true,
        requestKeyOf: ({ node }) => poolView(node, name).keyOf(marks.stagingRequest),
      },
      decodeForPool,
      node: asReported,
      lost: usedAs('claimed', 'failed'),
      hasClaimed,
      isUnbacked,
      otherRecords: otherPools.flatMap(({ status }) => status?.record ?? []),
      awayElsewhere: [
        ...otherPools.flatMap((each) => possiblyUnavailable(each, all)),
        ...usedAs('claimed'),
      ],
    },
  );
  return {
    ...nodesRollout,
    stored,
    revision,
    policy,
    invalid,
    leftAlone: [...leftAlone],
    /** Nodes with our claim that the pool knows nothing of. */
    unbackedNodes: all.filter((node) => isUnbacked(node) && hasOurClaim(node)),
    requests,
    onlyRequests,
    sharing,
    foreign,
    unknown,
    findRefusal,
    findPauseReason,
    isPlanned: isPlanned && selectionBlocker === awaited,
  };
}

export type PoolRollout = ReturnType<typeof createInPlacePoolRollout>;
