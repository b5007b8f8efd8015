// What is known about the version on a node. We know which nodes we have updated, and when, but not
// what any of them runs now.
//
// So the answers rest on clues: the record, the times of updates, and kernels. If they do not
// decide, a node that is up to date is not old, and in a recurring pool not new either.
//
// In a recurring pool, the state `done` may only mean that a host has not asked yet. A requested
// update is one that was asked for on a single node, and brings no new version.
import type { Node } from '@gardener-inplace/api';
import { isDead } from '../../node/heartbeats.js';
import { successTime } from '../../node/history.js';
import { findCondition, isReady, lazy } from '../../objects/helpers.js';
import { day, parseTime } from '../../objects/time.js';
import { awaitsVersion, kernelOf, type RolloutNode } from '../node.js';
import type { PoolMemory, RolloutProgress } from '../record/progress.js';
import type { Track } from '../record/track.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { createAffectedNodeTest } from './affected-nodes.js';
import { activeStops } from './failed-workloads.js';
import { doHostsChooseVersion } from './later-versions.js';
import type { KnownVersions } from './workload-peers.js';

/** The clues to the versions in a pool. Functions without arguments compute their result once. */
interface VersionClues {
  readonly context: StartContext;
  readonly progress: RolloutProgress;
  readonly isAffected: (name: string) => boolean;
  /** The tracked nodes that are past an update, even if they now wait for another one. */
  readonly pastUpdate: ReadonlySet<string>;
  readonly membersByName: () => ReadonlyMap<string, RolloutNode>;
  /** The kernels of the nodes that this rollout has updated. */
  readonly newKernels: () => ReadonlySet<string | undefined>;
  /** The kernels of the nodes that wait for the version. */
  readonly oldKernels: () => ReadonlySet<string | undefined>;
  /**
   * When the oldest node that has needed the update was created. A node that is no younger cannot
   * have joined with the new version. Undefined if no node has needed the update.
   */
  readonly oldestOutdatedAt: () => number | undefined;
  /** Whether a recent update, other than a requested one, has brought a version to any node. */
  readonly hasNewVersion: () => boolean;
}

/** Returns the functions that say whether a node has the version that is being rolled out. */
export function createKnownVersions(
  context: StartContext,
  progress: RolloutProgress,
  tracks: readonly Track[],
): KnownVersions {
  const clues = collectClues(context, progress, tracks);
  return {
    isOld: (name) => isOld(clues, name),
    isNew: (member) => isNew(clues, member),
    mayBeNew: (member) =>
      hasUnknownVersion(clues, member) && clues.newKernels().has(kernelOf(member)),
  };
}

function collectClues(
  context: StartContext,
  progress: RolloutProgress,
  tracks: readonly Track[],
): VersionClues {
  const members = context.realPool?.members ?? context.nodes;
  const pastUpdate = tracks.filter(({ state }) => state !== 'updating');
  const isOfThisRollout = (member: RolloutNode): boolean => member.isOfThisRollout === true;
  const hasGotVersion = (member: RolloutNode): boolean =>
    member.state === 'done' && member.isOnRequest !== true && wasRecentlyUpdated(context, member);

  return {
    context,
    progress,
    isAffected: createAffectedNodeTest(progress),
    pastUpdate: new Set(pastUpdate.map(({ name }) => name)),
    membersByName: lazy(() => new Map(members.map((member) => [member.name, member]))),
    newKernels: lazy(() => new Set(members.filter(isOfThisRollout).map(kernelOf))),
    oldKernels: lazy(() => new Set(members.filter(awaitsVersion).map(kernelOf))),
    oldestOutdatedAt: lazy(() => findOldestOutdated(context, members)),
    hasNewVersion: lazy(() => members.some(hasGotVersion)),
  };
}

function findOldestOutdated(
  context: StartContext,
  members: readonly RolloutNode[],
): number | undefined {
  const outdated = members.filter(
    (member) => !needsNoUpdate(member) || wasRecentlyUpdated(context, member),
  );
  if (outdated.length === 0) return undefined;
  return outdated.map(creationTimeOf).reduce((oldest, time) => Math.min(oldest, time));
}

const needsNoUpdate = ({ state }: RolloutNode): boolean => state === 'done' || state === 'leaving';

/** A node without a creation time counts as older than all others. */
const creationTimeOf = ({ node }: RolloutNode): number =>
  parseTime(node.metadata?.creationTimestamp) ?? 0;

function isOld(clues: VersionClues, name: string): boolean {
  const member = clues.membersByName().get(name);
  if (member === undefined || !isReadyAndUnchanged(clues, member)) return false;
  if (needsNoUpdate(member)) return mayNotHaveAskedYet(clues, member);

  // A node that waits only for a requested update may have the version already.
  if (member.isOnRequest === true) return false;
  return member.state === 'waiting' || member.runsOldVersion === true;
}

function isNew(clues: VersionClues, member: RolloutNode): boolean {
  if (member.state !== 'done' || isOld(clues, member.name)) return false;
  if (!clues.context.kind.isRecurring) return true;

  // In a recurring pool, a host can be done without having got the version.
  if (hasUnknownVersion(clues, member)) return false;

  // A host whose last update was only a requested one counts while no host has got a new version.
  const hasHadOnlyRequest = member.isOnRequest === true && member.isOfThisRollout !== true;
  return !(hasHadOnlyRequest && clues.hasNewVersion());
}

/** Whether the node is up to date without a recent update of ours. It may have either version. */
function hasUnknownVersion(clues: VersionClues, member: RolloutNode): boolean {
  if (member.state !== 'done' || !isReadyAndUnchanged(clues, member)) return false;
  return !wasRecentlyUpdated(clues.context, member) && !mayNotHaveAskedYet(clues, member);
}

/** Whether the node is ready, and the record does not suggest that an update has changed it. */
function isReadyAndUnchanged(clues: VersionClues, { name, node }: RolloutNode): boolean {
  return (
    isReady(node) &&
    !clues.pastUpdate.has(name) &&
    !wasUnhealthy(clues.progress, name) &&
    !clues.isAffected(name)
  );
}

/**
 * Whether a host that says it is up to date counts as old all the same. In a recurring pool that
 * names no version, it may just not have asked for the update yet. That is assumed unless it was
 * updated recently, may have joined with the version, or has the new kernel.
 */
function mayNotHaveAskedYet(clues: VersionClues, member: RolloutNode): boolean {
  const { context } = clues;
  if (!doHostsChooseVersion(context) || wasRecentlyUpdated(context, member)) return false;

  return !mayHaveJoinedWithVersion(clues, member) && !showsNewKernel(clues, member);
}

/** Whether we have never updated the node, and it is younger than one that needed the update. */
function mayHaveJoinedWithVersion(clues: VersionClues, member: RolloutNode): boolean {
  if (successTime(member.marks) !== undefined) return false;
  const oldestOutdatedAt = clues.oldestOutdatedAt();
  return oldestOutdatedAt !== undefined && creationTimeOf(member) > oldestOutdatedAt;
}

/** Whether the node has a kernel that updated nodes have, and that no waiting node has. */
function showsNewKernel({ newKernels, oldKernels }: VersionClues, member: RolloutNode): boolean {
  const kernel = kernelOf(member);
  return kernel !== undefined && newKernels().has(kernel) && !oldKernels().has(kernel);
}

/** Whether the node was updated in the running rollout or in the last 24 hours. */
export function wasRecentlyUpdated(context: StartContext, member: RolloutNode): boolean {
  const { progress, memory, isNewRollout } = context;
  const isRolling = progress !== undefined && !isNewRollout;
  if (isRolling && member.isOfThisRollout === true) return true;
  return isOfLastDay(context, progress ?? memory, successTime(member.marks));
}

/**
 * Whether an update lies in the last 24 hours. During an active stop, updates do not age: the clock
 * stays at the time when the workload first failed.
 */
export function isOfLastDay(
  context: StartContext,
  memory: PoolMemory | undefined,
  updatedAt: number | undefined,
): boolean {
  if (updatedAt === undefined) return false;
  const [firstStop] = activeStops(context, memory?.failedWorkloads);
  const clock = firstStop === undefined ? context.time : Date.parse(firstStop.seenAt);
  return clock - updatedAt < day;
}

export function isNodeDown({ realPool }: StartContext, { name, node }: RolloutNode): boolean {
  return !isReady(node) || isDead(realPool?.heartbeats, name);
}

/** Whether the node is down, and went down more than 24 hours after its update. */
export function wentDownLate(
  context: StartContext,
  memory: PoolMemory,
  member: RolloutNode,
): boolean {
  if (!isNodeDown(context, member)) return false;

  const updatedAt = successTime(member.marks);
  if (updatedAt === undefined || isOfLastDay(context, memory, updatedAt)) return false;

  // The controller may see an outage much later than it began, so the time on the Node decides. If
  // the Node shows none, the outage counts as late.
  return wasUpForADay(member.node, updatedAt) ?? true;
}

/**
 * Whether a node that is not ready had lasted for 24 hours after its update. Undefined if the Node
 * does not show when it went down, or if the time of the update is unknown.
 */
export function wasUpForADay(node: Node, updatedAt: number | undefined): boolean | undefined {
  if (isReady(node) || updatedAt === undefined) return undefined;

  const downAt = parseTime(findCondition(node, 'Ready')?.lastTransitionTime);
  return downAt === undefined ? undefined : downAt - updatedAt >= day;
}
