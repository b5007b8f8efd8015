// The conditions of an InPlacePool. Ready, Reconciling and Stalled follow kstatus
// (kubernetes-sigs/cli-utils), which Helm and Flux use.
import type { InPlacePool, InPlacePoolCondition } from '@gardener-inplace/api';
import {
  listUnfinishedNodes,
  type PoolStatus,
  withNodeInText,
} from '../../../core/status/status.js';
import { type Blocker, formatCauseAndHelp } from '../../../objects/blocker.js';
import { findCondition, listed } from '../../../objects/helpers.js';
import { timestamp } from '../../../objects/time.js';

type Wording = Pick<InPlacePoolCondition, 'reason' | 'message'>;

const updating: Wording = { reason: 'Updating', message: 'nodes are being updated' };
const upToDate: Wording = { reason: 'UpToDate', message: 'every node is up to date' };
const notBlocked: Wording = { reason: 'NotBlocked', message: 'no manual action is needed' };
const rolledOut: Wording = {
  reason: 'RolledOut',
  message: 'this generation has been complete, and no manual action is needed',
};

/**
 * Builds all conditions of the pool.
 *
 * @param hasCompleted whether this generation has been complete once
 */
export function buildPoolConditions(
  pool: InPlacePool,
  status: PoolStatus,
  hasCompleted: boolean,
  now: string,
): readonly InPlacePoolCondition[] {
  const isComplete = status.state === 'done';
  const isBlocked = status.needsPerson !== undefined;
  const isReady = hasCompleted && !isBlocked;

  const activity = describeActivity(status);
  const progress = isComplete ? describeCompletion(status) : activity;
  const alert = isBlocked ? activity : notBlocked;
  const readiness = isReady && !isComplete ? rolledOut : progress;

  return [
    { type: 'Complete', isTrue: isComplete, wording: progress },
    { type: 'Blocked', isTrue: isBlocked, wording: alert },
    { type: 'Ready', isTrue: isReady, wording: readiness },
    { type: 'Reconciling', isTrue: !hasCompleted && !isBlocked, wording: readiness },
    { type: 'Stalled', isTrue: isBlocked, wording: alert },
  ].map((row) => buildCondition(pool, row, now));
}

/** A complete pool has no unfinished nodes other than those that are set aside. */
function describeCompletion(status: PoolStatus): Wording {
  const leftOut = listUnfinishedNodes(status);
  if (leftOut.length === 0) return upToDate;

  const names = listed(leftOut, maxNamesInMessage);
  return { reason: 'NodesSetAside', message: `only nodes that are set aside are left: ${names}` };
}

/** Describes what a pool that is not complete does or waits for. */
function describeActivity({ blocker, needsPerson }: PoolStatus): Wording {
  if (needsPerson !== undefined) return describeWait(needsPerson, needsPerson.code);
  if (blocker === undefined) return updating;
  if (blocker.code === 'START' || blocker.code === 'SLOT') return updating;

  const wait = withNodeInText(blocker, blocker.action?.node);
  return describeWait(wait, wait.shownAs ?? wait.code);
}

/** Steps that take only moments. Their names would be confusing as the reason of a pool. */
const briefSteps: ReadonlySet<string> = new Set(['QUEUED', 'READY', 'MOVE']);

const longestMessage = 2000;
const maxNamesInMessage = 20;

function describeWait(blocker: Blocker, code: string): Wording {
  const reason = briefSteps.has(code) ? updating.reason : toUpperCamelCase(code);

  // No conductor runs an InPlacePool, so the usual advice for a manual pool does not fit.
  const message =
    blocker.code === 'MANUAL'
      ? 'waiting for you to select the next node'
      : formatCauseAndHelp(blocker).slice(0, longestMessage);
  return { reason, message };
}

const toUpperCamelCase = (code: string): string =>
  code.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());

interface ConditionRow {
  readonly type: string;
  readonly isTrue: boolean;
  readonly wording: Wording;
}

function buildCondition(
  pool: InPlacePool,
  { type, isTrue, wording }: ConditionRow,
  now: string,
): InPlacePoolCondition {
  const status = isTrue ? 'True' : 'False';
  const previous = findCondition(pool, type);
  const lastTransitionTime =
    previous?.status === status ? previous.lastTransitionTime : inWholeSeconds(now);
  return { type, status, observedGeneration: generationOf(pool), lastTransitionTime, ...wording };
}

const inWholeSeconds = (time: string): string =>
  timestamp(Math.floor(Date.parse(time) / 1000) * 1000);

export const generationOf = ({ metadata }: InPlacePool): number => metadata?.generation ?? 0;

/**
 * Whether the stored status calls this generation complete. A record without `completed` has no
 * other note of that.
 */
export function wasComplete(pool: InPlacePool): boolean {
  const complete = findCondition(pool, 'Complete');
  return complete?.status === 'True' && complete.observedGeneration === generationOf(pool);
}
