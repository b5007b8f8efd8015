// Follows which versions a stop is about, and decides whether the pool has gone on to a later one.
// A version is known by its target and its kernel. A recurring pool may name no version, so there
// the start times of the updates have to show that a host has got another one.
//
// A stop keeps the result in `accused`, whose fields record/failed-workload.ts describes.
//
// For example, a workload fails on a host that rebooted on Monday. On Tuesday that host reboots
// into another kernel. That update began after `until`, so `isLeft` is set. If a host then reboots
// into Monday's kernel on Wednesday, `isLeft` is removed.
import { isRequestTarget } from '@gardener-inplace/node-state/internal';
import { lastUpdateTimes, successTime } from '../../node/history.js';
import { shortHash } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import { kernelOf, type RolloutNode } from '../node.js';
import type { FailedVersions, FailedWorkload } from '../record/failed-workload.js';
import type { StartContext } from '../types.js';

/** This keeps the record small. The latest versions stay. */
const maximumVersions = 20;

/** The start time of an update that has not happened. It is earlier than every real time. */
const noUpdate = 0;

/** A target or a kernel. Undefined if it is not known. */
type Version = string | undefined;

type StopVersions = Pick<FailedWorkload, 'accused' | 'hasNewTarget'>;

/**
 * Brings the versions that a stop is about up to date.
 *
 * @param failingNodes the nodes on which the workload fails now
 * @param wasAffected whether the last plan knew that a node has got the version
 */
export function followFailedVersions(
  context: StartContext,
  stop: StopVersions,
  failingNodes: readonly RolloutNode[],
  wasAffected: (node: string) => boolean,
): FailedVersions {
  // A stored stop without `accused` names no versions. The affected nodes then show them.
  const hasNoOtherSource = stop.accused === undefined && failingNodes.length === 0;
  const nodesWithVersion = hasNoOtherSource
    ? context.nodes.filter(({ name }) => wasAffected(name))
    : failingNodes;

  const versions = addFailedVersions(context, stop, nodesWithVersion);
  return versions.isLeft === true
    ? followReturnOfVersion(context, versions)
    : followLeavingOfVersion(context, versions, wasAffected);
}

/** @param nodes nodes that have a version on which the workload has failed */
function addFailedVersions(
  context: StartContext,
  { accused, hasNewTarget }: StopVersions,
  nodes: readonly RolloutNode[],
): FailedVersions {
  // A failure counts against the pool's target only on a node that has it. A waiting node does not,
  // and `hasNewTarget` says that the target is newer than the failure.
  const nodesWithTarget =
    hasNewTarget === true ? [] : nodes.filter(({ state }) => state !== 'waiting');
  const failedTargets = nodesWithTarget.map((member) => identifyTargetVersion(context, member));

  const targets = addHashes(accused?.targets ?? [], failedTargets);
  const kernels = addHashes(accused?.kernels ?? [], nodes.map(kernelOf));
  const isFromKnownUpdates = accused !== undefined && findLatestClaimTime(nodes) <= accused.until;
  if (isFromKnownUpdates) return { ...accused, targets, kernels };

  // The failure is new, or comes from a later update. Any update so far may have brought it.
  return { targets, kernels, until: findLatestClaimTime(context.nodes) };
}

/** Whether a recurring pool names no version, so that each update may bring a host another one. */
export function doHostsChooseVersion({ kind, spec }: StartContext): boolean {
  return kind.isRecurring && spec?.version === undefined;
}

/** Returns the version that the pool asks of a node. */
function identifyTargetVersion(
  { kind, spec }: StartContext,
  { target, state, node }: RolloutNode,
): Version {
  // The target of such a pool's nodes changes with each round, and with each edit of a command.
  if (kind.isRecurring) return spec?.version;
  if (kind.isTargetKnown) return target;

  // A conductor learns what the Shoot asks for only from the nodes that have it.
  const { kernelVersion, osImage, kubeletVersion } = node.status?.nodeInfo ?? {};
  if (state !== 'done' || !kernelVersion) return undefined;
  return [kernelVersion, osImage, kubeletVersion].join();
}

function addHashes(hashes: readonly string[], versions: readonly Version[]): readonly string[] {
  const added = versions
    .filter((version): version is string => Boolean(version))
    .map(shortHash)
    .sort()
    .slice(0, maximumVersions);
  return [...new Set([...hashes, ...added])].slice(-maximumVersions);
}

/**
 * Clears `isLeft` if a failed version has come back. Each host has its own version waiting to be
 * installed, so a later update can bring a failed one again.
 */
function followReturnOfVersion(context: StartContext, versions: FailedVersions): FailedVersions {
  const returnedAt = findLatestUpdateToFailedKernel(context, versions);
  if (returnedAt <= versions.until) return versions;

  // The kubelet may report its new kernel late. So `until` ends just before that update, and later
  // plans judge the update again.
  return { ...versions, until: returnedAt - 1, isLeft: undefined };
}

/** Sets `isLeft` once a host that had a failed version has been updated to another one. */
function followLeavingOfVersion(
  context: StartContext,
  versions: FailedVersions,
  wasAffected: (node: string) => boolean,
): FailedVersions {
  // A node that was not affected before may have got the failed version only now. So its update
  // does not show that a host has left that version.
  const unaffectedNodes = context.nodes.filter(({ name }) => !wasAffected(name));
  const until = Math.max(versions.until, findLatestUpdateStart(unaffectedNodes));

  // A host has left the version if an update began after all those that may have brought it.
  const lastFailedUpdate = Math.max(until, findLatestUpdateToFailedKernel(context, versions));
  const lastUpdate = findLatestUpdateStart(context.nodes.filter(isOfThisRollout));
  if (lastUpdate > lastFailedUpdate) return { ...versions, until: lastFailedUpdate, isLeft: true };

  return { ...versions, until };
}

const isOfThisRollout = (member: RolloutNode): boolean => member.isOfThisRollout === true;

function findLatestUpdateToFailedKernel({ nodes }: StartContext, versions: FailedVersions): number {
  return findLatestUpdateStart(
    nodes.filter((member) => isOfThisRollout(member) && !hasOtherKernel(versions, member)),
  );
}

function hasOtherKernel({ kernels }: FailedVersions, member: RolloutNode): boolean {
  // If the failed nodes reported no kernel, every further update counts as another version.
  if (kernels.length === 0) return true;

  // A Node that has stopped reporting its kernel may still have one on which the workload failed.
  const kernel = kernelOf(member);
  return Boolean(kernel) && !includesVersion(kernels, kernel);
}

function includesVersion(hashes: readonly string[], version: Version): boolean {
  return version !== undefined && hashes.includes(shortHash(version));
}

/** Includes the updates that are under way, because a pod can fail before its node is released. */
function findLatestClaimTime(nodes: readonly RolloutNode[]): number {
  const claimTime = (member: RolloutNode): number =>
    parseTime(member.marks.claim?.since) ?? lastUpdateStart(member);
  return nodes.reduce((latest, member) => Math.max(latest, claimTime(member)), noUpdate);
}

function findLatestUpdateStart(nodes: readonly RolloutNode[]): number {
  return nodes.reduce((latest, member) => Math.max(latest, lastUpdateStart(member)), noUpdate);
}

/**
 * Returns when the node's last update began, which does not depend on the host's clock. An update
 * counts only if it has succeeded, and was not just due to the annotation `update-request`.
 */
function lastUpdateStart({ marks }: RolloutNode): number {
  if (successTime(marks) === undefined || isRequestTarget(marks.lastUpdate)) return noUpdate;
  return lastUpdateTimes(marks)?.begun ?? noUpdate;
}

/** Whether the pool's updates now bring a version that the stop is not about. */
export function hasLaterVersion(
  context: StartContext,
  { accused, hasNewTarget }: FailedWorkload,
): boolean {
  if (accused === undefined) return false;

  if (doHostsChooseVersion(context)) return accused.isLeft === true;

  // The pool needs a new target, and must not have gone back to one that has failed.
  const hasFailedTarget = (member: RolloutNode): boolean =>
    includesVersion(accused.targets, identifyTargetVersion(context, member));
  return hasNewTarget === true && !context.nodes.some(hasFailedTarget);
}

/** Whether the node reports one of the stop's failed kernels, or that list is empty. */
export function mayHaveFailedKernel({ accused }: FailedWorkload, member: RolloutNode): boolean {
  if (accused === undefined) return false;
  return accused.kernels.length === 0 || includesVersion(accused.kernels, kernelOf(member));
}
