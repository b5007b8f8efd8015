// A node is drained only once its agent has staged the update. This file decides which picked nodes
// wait for that, and which agents are asked to begin.
//
// We write a request on the Node, and the agent writes a report. Each names a config by its
// checksum. An agent counts as asked if the two checksums match. The first row that fits applies:
//
//   report                            the node                               decided by
//   none                              need not wait                          stagingWait
//   `failed`                          is not picked                          stagingFailure
//   `staging`, past the timeout (1)   is not picked                          stagingFailure
//   `staging`                         waits                                  stagingWait
//   `waiting`, or another config (2)  waits up to a minute (1), then starts  stagingWait
//   `staged` or `skipped`             need not wait                          stagingWait
//
// (1) Both times run from our request. The timeout is the pool's update timeout.
// (2) The report's checksum is not the pool's. The rows above this one hold for any config.
//
// `report.os` is present if a command stages the operating system. It plays no part in the table.
// It decides which nodes are asked ahead of their turn, and which have a place (see `places`).
import { marks, type Node } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { agentResponseMilliseconds, stagingRequestedAt } from '../../node/staging-requests.js';
import { blocked, hasTrait, type Blocker } from '../../objects/blocker.js';
import { countWhere, nameOf } from '../../objects/helpers.js';
import { isoTime } from '../../objects/time.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import type { RolloutNode } from '../node.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';

export interface StagingFacts {
  readonly policy: PoolPolicy;
  /** RFC 3339. */
  readonly now: string;
  /** The checksum of the config that the pool's agents follow, if the driver knows it. */
  readonly checksum?: string | undefined;
}

/** What the earlier stages have decided. */
interface Selection {
  readonly picked: readonly Track[];
  /** The nodes that could be picked now or next. */
  readonly candidates: readonly RolloutNode[];
  /** Sorts nodes as they would be picked. */
  readonly inOrder: (nodes: readonly Node[]) => readonly Node[];
  /**
   * Limits the risk, because staging an operating system may damage a node that is in service. This
   * many more nodes may start or be asked to stage, besides those that `mayHaveStagedOs`. It is at
   * most the number of missing canaries while the pool needs some, and may be negative or infinite.
   * staging-canaries.ts computes it.
   */
  readonly places: number;
  /**
   * The free slots under the pool's limit, or under that for a user's selection. Here it only
   * limits how many nodes stage ahead of their turn. If it is negative, none is asked to.
   */
  readonly freeSlots: number;
  /** Why no node of the pool may start. */
  readonly blocker: Blocker | undefined;
}

interface StagingPlan {
  /** The picked nodes that can start now. */
  readonly picked: readonly Track[];
  /** The picked nodes that stage first, by name. */
  readonly waits: ReadonlyMap<string, Blocker>;
  /** The nodes whose agents are to be asked to stage. */
  readonly toAsk: readonly Node[];
}

/**
 * Splits the picked nodes into those that start and those that stage first. Places that are left
 * over go to the next nodes in line, which stage ahead of their turn.
 *
 * A picked node that gets no place is in no part of the result, so it has no blocker from here.
 * Unless something else blocks it or the pool, its status says that it "is about to be selected".
 */
export function stageFirst(context: StartContext, selection: Selection): StagingPlan {
  const { policy, now } = context;
  const staging = context.realPool?.staging;
  if (staging === undefined) return { picked: selection.picked, waits: new Map(), toAsk: [] };

  const facts = { checksum: staging.checksum, policy, now };
  const ready: Track[] = [];
  const waits = new Map<string, Blocker>();
  const toAsk: Node[] = [];
  let placesLeft = selection.places;

  for (const track of selection.picked) {
    const { node } = context.nodeNamed(track.name)!;

    // Even a node with nothing to stage needs a place, so it may wait for a canary that stages.
    const hasPlaceAlready = mayHaveStagedOs(node);
    if (!hasPlaceAlready) {
      if (placesLeft <= 0) continue;
      placesLeft -= 1;
    }

    const wait = stagingWait(node, facts);
    if (wait === undefined) {
      ready.push(track);
    } else {
      waits.set(track.name, wait);
      if (!isAskedToStage(node)) toAsk.push(node);
    }
  }

  if (placesLeft > 0 && mayStageAhead(selection)) {
    toAsk.push(...chooseNodesToStageAhead(context, selection).slice(0, placesLeft));
  }
  return { picked: ready, waits, toAsk };
}

/** Whether the command that stages the operating system has run there, or may at any moment. */
export function mayHaveStagedOs(node: Node): boolean {
  const os = stagingOf(node).report?.os;
  return os === 'begun' || (os === 'wanted' && isAskedToStage(node));
}

/** Whether the node's agent has been asked to stage the config that it reports on. */
export function isAskedToStage(node: Node): boolean {
  return stagingRequestedAt(stagingOf(node)) !== undefined;
}

/** Says why a node whose turn has come is not drained yet. The node keeps its turn. */
function stagingWait(node: Node, { policy, now, checksum }: StagingFacts): Blocker | undefined {
  const staging = stagingOf(node);
  const { report } = staging;
  if (report === undefined) return undefined;

  // An agent that has not been asked yet is asked by this plan.
  const since = stagingRequestedAt(staging) ?? Date.parse(now);

  if (report.state === 'staging') {
    const detail = report.detail ? `: ${report.detail}` : '';
    const until = isoTime(stagingDeadline(policy, since));
    return blocked('STAGING', `${nameOf(node)} is staging its update${detail}`, { until });
  }

  const isAboutPoolConfig = checksum === undefined || report.checksum === checksum;
  const hasEnded = ['staged', 'skipped', 'failed'].includes(report.state);
  if (isAboutPoolConfig && hasEnded) return undefined;

  // An agent that does not answer may have been replaced, so the node goes on without it.
  const answerDeadline = since + agentResponseMilliseconds;
  if (Date.parse(now) >= answerDeadline) return undefined;

  const until = isoTime(answerDeadline);
  return blocked('STAGING', `${nameOf(node)} stages its update first`, { until });
}

function stagingDeadline(policy: PoolPolicy, since: number): number {
  return since + resolvePolicy(policy).updateTimeoutMilliseconds;
}

/** Nodes may stage while the pool waits, if its blocker says nothing against the new version. */
function mayStageAhead({ freeSlots, blocker }: Selection): boolean {
  if (freeSlots < 0) return false;
  return blocker === undefined || hasTrait(blocker, 'harmless');
}

/**
 * An operating system takes minutes to stage, so the next nodes begin ahead of their turn. One node
 * stages for each slot that is free now, or will be when the running updates end. Images need no
 * request: each agent fetches them after its own delay.
 */
function chooseNodesToStageAhead(
  context: StartContext,
  { picked, candidates, inOrder, freeSlots }: Selection,
): readonly Node[] {
  const unstaged = candidates
    .filter(({ node }) => hasOsToStage(node) && !context.isBlocked(node))
    .map(({ node }) => node);

  const pickedNames = new Set(picked.map(({ name }) => name));
  const unasked = unstaged.filter(
    (node) => !mayHaveStagedOs(node) && !pickedNames.has(nameOf(node)),
  );
  if (unasked.length === 0) return [];

  const stagingOrPicked = unstaged.length - unasked.length;
  const slotsToStageFor = Math.max(0, countUsableSlots(context, freeSlots) - stagingOrPicked);
  return inOrder(unasked).slice(0, slotsToStageFor);
}

function hasOsToStage(node: Node): boolean {
  const { report } = stagingOf(node);
  if (report?.os === undefined) return false;
  return report.state === 'waiting' || report.state === 'staging';
}

/** Counts the slots that are free now, or will be when the running updates end. */
export function countUsableSlots({ nodes }: StartContext, freeSlots: number): number {
  return freeSlots + countWhere(nodes, ({ state }) => state === 'updating');
}

/**
 * Says why a node must not be drained until its agent reports again. Other nodes go first.
 *
 * Unlike `stagingWait`, this does not compare the report with the pool's checksum. So a failure for
 * an earlier config counts too, as does a malformed report, which reads as `failed`.
 */
export function stagingFailure(
  node: Node,
  { policy, now }: Pick<StagingFacts, 'policy' | 'now'>,
): Blocker | undefined {
  const staging = stagingOf(node);
  const { report } = staging;
  if (report?.state === 'failed') {
    const { detail = 'the agent names no cause' } = report;
    return blocked('STAGING_FAILED', `staging failed: ${detail}`);
  }
  if (report?.state !== 'staging') return undefined;

  // The timeout runs only from our request.
  const since = stagingRequestedAt(staging);
  if (since === undefined || Date.parse(now) < stagingDeadline(policy, since)) return undefined;

  const removal = `remove the annotation ${marks.staging} if another agent runs there now`;
  const help = `check the node agent, or ${removal}`;
  return blocked('STAGING_FAILED', 'staging has not ended within the update timeout', { help });
}
