// A node is drained only once its agent has fetched what the update needs. Nodes whose agents
// report nothing pass every gate here.
import { marks, type Node } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { agentResponseMilliseconds, askedAt, isUnanswered } from '../../node/staging-requests.js';
import { blocked, hasTrait } from '../../objects/blocker.js';
import { countWhere, listed, nameOf } from '../../objects/helpers.js';
import { isoTime } from '../../objects/time.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import type { RolloutNode } from '../node.js';
import type { Track } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';

export interface StagingFacts {
  readonly policy: PoolPolicy;
  /** RFC 3339. */
  readonly now: string;
  /** Of the config that the pool's agents follow, if the driver knows it. */
  readonly checksum?: string | undefined;
}

/** Staging may damage a node that is in service, for example by filling its disk. */
const mostFailures = 3;

/** Why a node must not be drained until its agent reports again. Other nodes go first. */
export function stagingFailure(
  node: Node,
  { policy, now }: StagingFacts,
): BlockerOfPolicy | undefined {
  const staging = stagingOf(node);
  const { state, detail = 'the agent names no cause' } = staging.report ?? {};
  if (state === 'failed') return blocked('STAGING_FAILED', `staging failed: ${detail}`);
  const asked = state === 'staging' ? askedAt(staging) : undefined;
  if (
    asked === undefined ||
    Date.parse(now) < asked + resolvePolicy(policy).updateTimeoutMilliseconds
  ) {
    return undefined;
  }
  return blocked('STAGING_FAILED', 'staging has not ended within the update timeout', {
    help: `check the node agent, or remove the annotation ${marks.staging} if another agent runs there now`,
  });
}

/**
 * Why a node whose turn has come is not drained yet. It keeps its turn. An agent that does not
 * answer may have been replaced.
 */
function stagingWait(
  node: Node,
  { policy, now, checksum }: StagingFacts,
): BlockerOfPolicy | undefined {
  const staging = stagingOf(node);
  const { report } = staging;
  if (report === undefined) return undefined;
  const asked = askedAt(staging) ?? Date.parse(now);
  if (report.state === 'staging') {
    const until = isoTime(asked + resolvePolicy(policy).updateTimeoutMilliseconds);
    return blocked(
      'STAGING',
      `${nameOf(node)} is staging its update${report.detail ? `: ${report.detail}` : ''}`,
      { until },
    );
  }
  const isDue = report.state === 'waiting' || report.checksum !== (checksum ?? report.checksum);
  if (!isDue || Date.parse(now) >= asked + agentResponseMilliseconds) return undefined;
  return blocked('STAGING', `${nameOf(node)} stages its update first`, {
    until: isoTime(asked + agentResponseMilliseconds),
  });
}

const countUsableSlots = ({ nodes }: StartContext, freeSlots: number): number =>
  freeSlots + countWhere(nodes, ({ state }) => state === 'updating');

export const isAsked = (node: Node): boolean => askedAt(stagingOf(node)) !== undefined;

/** Whether the command that stages the operating system has run there, or may at any moment. */
function mayHaveStagedOs(node: Node): boolean {
  const { os } = stagingOf(node).report ?? {};
  return os === 'begun' || (os === 'wanted' && isAsked(node));
}

/**
 * Staging the operating system may damage a node, so a node that was asked to stage it is a canary
 * from then on, even if it fails or cannot be drained. Only a user frees its place, by holding it
 * or setting it aside.
 *
 * @param waiting the waiting nodes that no user keeps back
 * @param missing how many canaries have yet to start; undefined after the soak
 */
export function canaryPlaces(
  context: StartContext,
  waiting: readonly RolloutNode[],
  missing: number | undefined,
) {
  const unproven = waiting.filter(
    ({ node }) =>
      mayHaveStagedOs(node) &&
      stagingOf(node).report?.state !== 'staged' &&
      !isUnanswered(node, context.now),
  );
  const failed = unproven.filter(({ node }) => stagingOf(node).report?.state === 'failed');
  if (failed.length >= mostFailures) {
    const cause = `staging has failed on ${listed(failed.map(({ name }) => name).sort(), 3)}, so no other node is asked`;
    const stop = blocked('STAGING_FAILED', cause, { help: 'fix the cause, or hold those nodes' });
    return {
      left: 0,
      gate: (node: Node) =>
        stagingOf(node).report?.os === undefined || mayHaveStagedOs(node) ? undefined : stop,
    };
  }
  const chosen =
    missing === undefined || missing <= 0
      ? []
      : waiting.map(({ node }) => node).filter(mayHaveStagedOs);
  const left = (missing ?? Infinity) - chosen.length;
  const blocker =
    chosen.length === 0 || left > 0
      ? undefined
      : blocked(
          'STAGING',
          `the new operating system is first staged and tried on ${listed(chosen.map(nameOf), 3)}`,
          {
            help: 'to choose another canary, hold that node',
          },
        );
  // The order changes while hosts are still answering, and each new first in line would be asked
  // before any has failed.
  const room =
    Math.max(mostFailures, 2 * countUsableSlots(context, context.freeSlots)) - unproven.length;
  return {
    left: Math.min(left, room),
    gate: (node: Node) => (blocker && mayHaveStagedOs(node) ? undefined : blocker),
  };
}

interface Turn {
  readonly picked: readonly Track[];
  /** The nodes that could be picked now or next. */
  readonly candidates: readonly RolloutNode[];
  /** Sorts nodes as they would be picked. */
  readonly inOrder: (nodes: readonly Node[]) => readonly Node[];
  /** `left` of `canaryPlaces`. */
  readonly places: number;
  /** Under the limit that applies to these nodes. If negative, the pool starts none. */
  readonly freeSlots: number;
  readonly blocker: BlockerOfPolicy | undefined;
}

/**
 * Splits the picked nodes into those that start and those that stage first, and says which agents
 * to ask.
 */
export function stageFirst(context: StartContext, turn: Turn) {
  const { picked, places, freeSlots, blocker } = turn;
  const ready: Track[] = [];
  const ask: Node[] = [];
  const waits = new Map<string, BlockerOfPolicy>();
  if (context.staging === undefined) return { picked, waits, ask };
  const facts = { ...context.staging, policy: context.policy, now: context.now };
  let left = places;
  for (const track of picked) {
    const { node } = context.nodeNamed(track.name)!;
    if (!mayHaveStagedOs(node)) {
      left -= 1;
      if (left < 0) continue;
    }
    const wait = stagingWait(node, facts);
    if (wait === undefined) ready.push(track);
    else waits.set(track.name, wait);
    if (wait !== undefined && !isAsked(node)) ask.push(node);
  }
  if (left > 0 && freeSlots >= 0 && (blocker === undefined || hasTrait(blocker, 'harmless'))) {
    ask.push(...nextToStage(context, turn).slice(0, left));
  }
  return { picked: ready, waits, ask };
}

/**
 * An operating system takes minutes to stage, so the next nodes begin ahead of their turn. As many
 * stage at a time as the limit lets update. Images need no request: each agent fetches them after
 * its own delay.
 */
function nextToStage(
  context: StartContext,
  { picked, candidates, inOrder, freeSlots }: Turn,
): readonly Node[] {
  const names = new Set(picked.map(({ name }) => name));
  const open = candidates.flatMap(({ node }) => {
    const { os, state } = stagingOf(node).report ?? {};
    return os !== undefined &&
      (state === 'waiting' || state === 'staging') &&
      !context.isBlocked?.(node)
      ? [node]
      : [];
  });
  const unasked = open.filter((node) => !mayHaveStagedOs(node) && !names.has(nameOf(node)));
  if (unasked.length === 0) return [];
  return inOrder(unasked).slice(
    0,
    Math.max(0, countUsableSlots(context, freeSlots) - (open.length - unasked.length)),
  );
}
