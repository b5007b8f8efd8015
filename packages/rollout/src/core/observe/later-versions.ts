// Which versions a stop is about, and whether the pool has gone on to a later one.
import { isRequestTarget } from '@gardener-inplace/node-state/internal';
import { lastUpdateTimes, successTime } from '../../node/history.js';
import { parseTime } from '../../objects/time.js';
import { kernelOf, type RolloutNode } from '../node.js';
import type { FailedVersions, FailedWorkload } from '../record/failed-workload.js';
import type { StartContext } from '../types.js';
import { shortHash } from './affected-nodes.js';

/** This keeps the record small. The latest ones stay. */
const maximumVersions = 20;

type Version = string | undefined;

function including(known: readonly string[], versions: readonly Version[]): readonly string[] {
  const added = versions.flatMap((each) => (each ? shortHash(each) : []));
  return [...new Set([...known, ...added.sort().slice(0, maximumVersions)])].slice(
    -maximumVersions,
  );
}

const isAmong = (known: readonly string[], version: Version): boolean =>
  version !== undefined && known.includes(shortHash(version));

function identifyTargetVersion(
  { isRecurring, configuredVersion, isTargetKnown }: StartContext,
  { target, state, node }: RolloutNode,
): Version {
  // The target of such a pool's nodes changes with each round, and with each edit of a command.
  if (isRecurring === true) return configuredVersion;
  if (isTargetKnown !== false) return target;
  // A conductor learns what the Shoot asks for only from the nodes that have it.
  const { kernelVersion, osImage, kubeletVersion } = node.status?.nodeInfo ?? {};
  return state === 'done' && kernelVersion
    ? [kernelVersion, osImage, kubeletVersion].join()
    : undefined;
}

/**
 * When the node's last update began, which is not by the host's clock. 0 unless it has succeeded,
 * and its host had asked for it.
 */
function lastUpdateStart({ marks }: RolloutNode): number {
  if (successTime(marks) === undefined || isRequestTarget(marks.lastUpdate)) return 0;
  return lastUpdateTimes(marks)?.begun ?? 0;
}

const findLatestUpdateStart = (nodes: readonly RolloutNode[]): number =>
  nodes.reduce((latest, each) => Math.max(latest, lastUpdateStart(each)), 0);

/** A pod can fail on a node whose update is not over yet. */
const findLatestClaimTime = (nodes: readonly RolloutNode[]): number =>
  nodes.reduce(
    (latest, each) => Math.max(latest, parseTime(each.marks.claim?.since) ?? lastUpdateStart(each)),
    0,
  );

/**
 * A Node that has stopped reporting its kernel may still have the one on which the workload failed.
 */
const hasOtherKernel = ({ kernels }: FailedVersions, member: RolloutNode): boolean =>
  kernels.length === 0 || (Boolean(kernelOf(member)) && !isAmong(kernels, kernelOf(member)));

export const mayHaveFailedKernel = ({ accused }: FailedWorkload, member: RolloutNode): boolean =>
  accused !== undefined &&
  (accused.kernels.length === 0 || isAmong(accused.kernels, kernelOf(member)));

/** @param culprits nodes that have a version on which the workload has failed */
function addFailedVersions(
  context: StartContext,
  { accused, hasNewTarget }: FailedWorkload,
  culprits: readonly RolloutNode[],
): FailedVersions {
  const asked =
    hasNewTarget === true
      ? []
      : culprits
          .filter(({ state }) => state !== 'waiting')
          .map((each) => identifyTargetVersion(context, each));
  const targets = including(accused?.targets ?? [], asked);
  const kernels = including(accused?.kernels ?? [], culprits.map(kernelOf));
  if (accused !== undefined && findLatestClaimTime(culprits) <= accused.until) {
    return { ...accused, targets, kernels };
  }
  return { targets, kernels, until: findLatestClaimTime(context.nodes) };
}

/**
 * Brings the versions that a stop is about up to date.
 *
 * @param failing the nodes on which the workload fails now
 * @param wasAffected whether the last plan knew that a node has got the version
 */
export function followFailedVersions(
  context: StartContext,
  workload: FailedWorkload,
  failing: readonly RolloutNode[],
  wasAffected: (node: string) => boolean,
): FailedVersions {
  const affectedNodes = context.nodes.filter(({ name }) => wasAffected(name));
  // Earlier releases stored no versions with a stop.
  const failedVersions = addFailedVersions(
    context,
    workload,
    workload.accused === undefined && failing.length === 0 ? affectedNodes : failing,
  );
  const updated = context.nodes.filter((each) => each.isOfThisRollout === true);
  const lastUpdateToFailedVersion = findLatestUpdateStart(
    updated.filter((each) => !hasOtherKernel(failedVersions, each)),
  );
  // Each host has its own version waiting, so a failed version can come back. That update stays
  // open, since its kubelet may report late.
  if (failedVersions.isLeft === true) {
    return lastUpdateToFailedVersion > failedVersions.until
      ? { ...failedVersions, until: lastUpdateToFailedVersion - 1, isLeft: undefined }
      : failedVersions;
  }

  // A node that gets the version only now has not been updated again.
  const until = Math.max(
    failedVersions.until,
    findLatestUpdateStart(context.nodes.filter(({ name }) => !wasAffected(name))),
  );
  const last = Math.max(until, lastUpdateToFailedVersion);
  return findLatestUpdateStart(updated) > last
    ? { ...failedVersions, until: last, isLeft: true }
    : { ...failedVersions, until };
}

/** Whether the pool's updates now bring a version that the stop is not about. */
export function hasLaterVersion(
  context: StartContext,
  { accused, hasNewTarget }: FailedWorkload,
): boolean {
  const { nodes, isRecurring, configuredVersion } = context;
  if (accused === undefined) return false;
  if (isRecurring === true && configuredVersion === undefined) return accused.isLeft === true;
  return (
    hasNewTarget === true &&
    !nodes.some((each) => isAmong(accused.targets, identifyTargetVersion(context, each)))
  );
}
