import { marks, type Node } from '@gardener-inplace/api';
import { type Order, readiness } from '@gardener-inplace/node-state/agent';
import { readMarks } from '@gardener-inplace/node-state/marks';
import { noFlags } from '@gardener-inplace/worker-pool/internal';
import type { Failure, Journal } from '../journal/journal.js';
import { mergeLeftovers } from '../plan/leftovers.js';
import type { Plan } from '../plan/plan.js';

/**
 * Placeholder for an applied config whose checksum is unknown. It matches no real checksum, so the
 * configs are compared.
 */
const unknownChecksum = 'unknown';

/** What gardener-node-agent left behind. */
export interface TakeoverFacts {
  readonly node: Node | undefined;
  /** Whether gardener-node-agent was the last to write the shared last-applied file. */
  readonly hasApplied: boolean;
  /** Checksum of the config that it worked on last, if known. */
  readonly workedOn: string | undefined;
}

/**
 * If the journal lacks `sharesConfig`, the shared file may be stale. The Node's checksum then
 * decides.
 */
export function isSharedConfigNewer(
  { applied, sharesConfig }: Journal,
  { node, hasApplied, workedOn }: TakeoverFacts,
): boolean {
  if (!hasApplied || sharesConfig === true || applied === undefined) return hasApplied;
  const reported = node?.metadata?.annotations?.[marks.appliedChecksum];
  return reported !== undefined && reported !== applied && reported === (workedOn ?? reported);
}

/** The journal to continue with after gardener-node-agent ran on the node. */
export function journalAfterTakeover(journal: Journal, facts: TakeoverFacts): Journal {
  const { run, ...rest } = journal;
  const answer = answerOn(facts.node);
  const unfinished =
    run?.finished === false ? mergeLeftovers(journal.leftovers, run.plan) : journal.leftovers;
  if (isSharedConfigNewer(journal, facts)) {
    const wasCompleted = run !== undefined && run.checksum === facts.workedOn;
    // No drain will come for an update that the other agent has ended.
    const leftovers = wasCompleted ? undefined : unfinished && { ...unfinished, flags: noFlags };
    return {
      format: 1,
      applied: unknownChecksum,
      sharesConfig: true,
      ...answer,
      ...(leftovers && { leftovers }),
    };
  }
  const isOver =
    run?.finished === false &&
    run.order !== undefined &&
    facts.node !== undefined &&
    !isOpen(run.order, facts.node);
  return isOver
    ? { ...rest, ...answer, ...(unfinished && { leftovers: unfinished }) }
    : { ...journal, ...answer };
}

/** Once an order has a result or is withdrawn, the node may have pods again. */
function isOpen(order: Order, node: Node): boolean {
  const { ready, claim } = readiness(node);
  return ready && claim === order.claim && readMarks(node).results.length === 0;
}

/** A result on the Node completes its order, whichever agent wrote it. */
function answerOn(node: Node | undefined): Pick<Journal, 'answered'> {
  const claim = node && readMarks(node).results.length > 0 ? readiness(node).claim : undefined;
  return claim === undefined ? {} : { answered: claim };
}

/** The facts that remain when the journal is damaged. */
export interface RebuildFacts {
  readonly node: Node | undefined;
  readonly hasApplied: boolean;
  /** What the last run may have changed without finishing. */
  readonly unfinished: Plan | undefined;
}

const progressLost: Failure = {
  code: 'STEP_FAILED',
  detail:
    'the journal was damaged during the update, so it is unknown whether the OS update command ran; check the node and retry',
};

/**
 * Everything unfinished is done again, except for an OS update in progress. That fails, because its
 * command may still be running.
 */
export function rebuiltJournal({ node, hasApplied, unfinished }: RebuildFacts): Journal {
  const journal: Journal = {
    format: 1,
    ...(hasApplied && { applied: unknownChecksum }),
    ...answerOn(node),
    ...(unfinished && { leftovers: unfinished }),
  };
  if (node === undefined || unfinished?.flags.operatingSystem !== true) return journal;
  const { ready, claim = '', vocabulary, attempt } = readiness(node);
  if (!ready || attempt === undefined || attempt.ended !== undefined) return journal;
  const run = {
    id: 'recovery',
    checksum: attempt.checksum ?? unknownChecksum,
    plan: unfinished,
    done: [],
    finished: false,
  };
  return {
    ...journal,
    run: { ...run, order: { claim, vocabulary, attempt }, failure: progressLost },
  };
}
