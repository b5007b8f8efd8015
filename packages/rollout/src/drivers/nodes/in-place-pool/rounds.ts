// Follows the rounds of an InPlacePool. The target of a round is the pool's revision and the
// number of the round.
import type { Node } from '@gardener-inplace/api';
import { poolView } from '@gardener-inplace/node-state/agent';
import {
  formatTarget,
  isRequestTarget,
  parseRequestTarget,
  parseTarget,
  readMarks,
} from '@gardener-inplace/node-state/internal';
import { classifySoak } from '../../../core/proof/state.js';
import { noProgress } from '../../../core/record/progress.js';
import { takesNoSlot } from '../../../core/record/set-aside.js';
import type { Blocker } from '../../../objects/blocker.js';
import { nameOf, own } from '../../../objects/helpers.js';
import type { PoolPolicy } from '../../../policy/policy.js';
import type { NodesRecord } from '../record.js';
import { useByOtherPool } from './foreign-nodes.js';
import { whyUnknown } from './host-answers.js';
import { wentDownLongAfterUpdate } from './host-reports.js';
import { isClaimedByPool } from './pool-facts.js';
import type { ObservedPool } from './requests.js';

export interface Round {
  readonly target: string;
  /** The target that the stored progress is about. */
  readonly storedTarget: string;
  /**
   * - `same`: the target is the stored one.
   * - `finishing soak`: the target has changed, but the old one's canaries finish their soak first.
   * - `new`: the target has changed, and a new rollout begins.
   */
  readonly rollout: 'same' | 'finishing soak' | 'new';
  /**
   * Set if no further node may start, because the pool does not know whether a node that this round
   * has updated is up to date.
   */
  readonly silenceBlocker: Blocker | undefined;
  /** The round is over, and only requested updates keep the rollout open. */
  readonly onlyRequests: boolean;
}

export function observeRound(
  facts: ObservedPool,
  members: readonly Node[],
  policy: PoolPolicy | undefined,
): Round {
  const { record, requests } = facts;
  const outdated = members.filter((node) => asksForUpdate(facts, nameOf(node)));
  // The nodes whose marks are read below: the members that no other pool is using, and every node
  // that this pool has claimed.
  const ownNodes = [
    ...members.filter((node) => useByOtherPool(facts, nameOf(node)) === undefined),
    ...facts.allNodes.filter((node) => isClaimedByPool(facts, node)),
  ];

  const target = chooseRoundTarget(facts.revision, record, ownNodes, outdated);
  const storedTarget = own(facts.stored.targets, facts.name) ?? record?.templateHash ?? target;
  const rollout = storedTarget === target ? 'same' : classifyNewTarget(facts, members, policy);
  const silenceBlocker = findSilenceAfterUpdate(facts, members, target);

  const hasRequests = requests.due.size > 0 || record?.onlyRequests === true;
  const hasWorkLeft = outdated.length > 0 || silenceBlocker !== undefined;
  const onlyRequests = hasRequests && !hasWorkLeft && isRoundSettled(record, ownNodes);
  return { target, storedTarget, rollout, silenceBlocker, onlyRequests };
}

function asksForUpdate({ hostAnswers, setAside }: ObservedPool, name: string): boolean {
  return hostAnswers.get(name) === 'outdated' && !takesNoSlot(setAside, name);
}

/**
 * Returns the target of the current round. A new round begins when a node needs the update after
 * the last round has ended, or needs it again while that round only waits for nodes that cannot
 * start.
 */
function chooseRoundTarget(
  revision: string,
  record: NodesRecord | undefined,
  nodes: readonly Node[],
  outdated: readonly Node[],
): string {
  // If the record is lost, the claims still name the round. Another round would retry the nodes
  // that have failed.
  const knownTargets = [record?.templateHash, ...listClaimedRoundTargets(nodes)];
  const current = knownTargets.map(parseTarget).find((each) => each?.revision === revision);
  if (current === undefined) return formatTarget(revision, 1);

  const target = formatTarget(revision, current.round);
  if (record === undefined || isRoundBusy(record, nodes)) return target;

  const beginsNewRound = hasRoundEnded(record)
    ? outdated.length > 0
    : isRoundProven(record, nodes) && outdated.some((node) => hasRunCommands(node, target));
  return beginsNewRound ? formatTarget(revision, current.round + 1) : target;
}

/** Lists the targets of the nodes' claims that name a round, as opposed to a request. */
function listClaimedRoundTargets(nodes: readonly Node[]): readonly string[] {
  return nodes.flatMap((node) => {
    const target = readMarks(node).claim?.target;
    if (target === undefined || isRequestTarget(target)) return [];
    return parseTarget(target) === undefined ? [] : target;
  });
}

/** Whether a node holds a slot, other than on request. */
function isRoundBusy({ selected }: NodesRecord, nodes: readonly Node[]): boolean {
  if (listClaimedRoundTargets(nodes).length > 0) return true;
  return Object.values(selected).some(({ target }) => !isRequestTarget(target));
}

/** The record loses its `startedAt` when the rollout is over, unless requests keep it open. */
function hasRoundEnded(record: NodesRecord | undefined): boolean {
  return record?.startedAt === undefined || record.onlyRequests === true;
}

/**
 * Whether the nodes that the round has updated have nothing left to prove: all are Ready and not
 * degraded (`back`), and the canaries have soaked. A requested update is not part of the round.
 */
function isRoundProven(
  { progress = noProgress, selected }: NodesRecord,
  nodes: readonly Node[],
): boolean {
  function wasLatestSlotRequested(name: string): boolean {
    const slotTarget = own(selected, name)?.target;
    if (slotTarget !== undefined) return isRequestTarget(slotTarget);

    const node = nodes.find((each) => nameOf(each) === name);
    return node !== undefined && isRequestTarget(readMarks(node).lastUpdate);
  }

  const { tracked = [], canaries } = progress;
  const areAllBack = tracked.every(
    ({ name, state }) => state === 'back' || wasLatestSlotRequested(name),
  );
  return areAllBack && (canaries.length === 0 || classifySoak(progress) === 'passed');
}

/** Whether the node's agent has run the commands for this target to their end. */
export function hasRunCommands(node: Node, target: string): boolean {
  const { attempt } = readMarks(node);
  // The target of a requested update names the round that the node had before it.
  if (parseRequestTarget(attempt?.target)?.base === target) return true;
  return attempt?.target === target && attempt.ended !== undefined;
}

/**
 * Decides what becomes of the stored progress after the target has changed. An edit that leaves the
 * canaries up to date, or lost, must not cut their soak short. The new commands get their own
 * canary afterwards.
 */
function classifyNewTarget(
  facts: ObservedPool,
  members: readonly Node[],
  policy: PoolPolicy | undefined,
): Round['rollout'] {
  const soak = classifySoak(facts.record?.progress);
  if (soak === 'passed') return 'new';

  const { canaries = [] } = facts.stored;
  const hasAllCanaries = soak === 'running' || canaries.length >= Math.max(1, policy?.canary ?? 1);
  if (!hasAllCanaries) return 'new';

  const isDueForUpdate = (name: string): boolean =>
    members.some((node) => nameOf(node) === name && isClaimedByPool(facts, node)) ||
    facts.hostAnswers.get(name) === 'outdated';
  return canaries.some(isDueForUpdate) ? 'new' : 'finishing soak';
}

/**
 * Returns a blocker if the pool does not know whether a node that this round has updated is up to
 * date. The update may be what silenced the agent or broke its `upToDate` command, so no further
 * node follows.
 */
function findSilenceAfterUpdate(
  facts: ObservedPool,
  members: readonly Node[],
  target: string,
): Blocker | undefined {
  if (hasRoundEnded(facts.record)) return undefined;

  for (const node of members) {
    const name = nameOf(node);
    const silence = whyUnknown(facts, name);
    if (silence === undefined || facts.setAside.has(name)) continue;
    if (!hasRunCommands(node, target)) continue;
    if (wentDownLongAfterUpdate(poolView(node, facts.name).node, facts.wanted)) continue;

    return { ...silence, cause: `no node follows ${name} yet: ${silence.cause}` };
  }
  return undefined;
}

/** Whether a round in which no host asks for the update would be over without the requests. */
function isRoundSettled(record: NodesRecord | undefined, nodes: readonly Node[]): boolean {
  if (record === undefined) return listClaimedRoundTargets(nodes).length === 0;
  if (isRoundBusy(record, nodes)) return false;
  return hasRoundEnded(record) || isRoundProven(record, nodes);
}
