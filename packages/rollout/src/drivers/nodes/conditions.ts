// The conditions of an InPlacePool. Ready, Reconciling and Stalled follow kstatus
// (kubernetes-sigs/cli-utils), which Helm and Flux use.
import type { InPlacePool, InPlacePoolCondition } from '@gardener-inplace/api';
import { type Blocker, formatCauseAndHelp } from '../../objects/blocker.js';
import { findCondition } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { type PoolStatus, withNodeInText } from '../../core/status/status.js';

const camelCase = (code: string): string =>
  code.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
const longestMessage = 2000;

type Wording = readonly [reason: string, message: string];

/** Steps that take moments, and whose names would only confuse as the reason of a pool. */
const briefSteps: ReadonlySet<string> = new Set(['QUEUED', 'READY', 'MOVE']);

/** No conductor runs an InPlacePool, so the usual advice for a manual pool does not fit. */
const describeWait = (blocker: Blocker, code: string): Wording => [
  briefSteps.has(code) ? 'Updating' : camelCase(code),
  blocker.code === 'MANUAL'
    ? 'waiting for you to select the next node'
    : formatCauseAndHelp(blocker).slice(0, longestMessage),
];

/**
 * Whether the stored status calls this generation complete. An earlier release kept no other note
 * of that.
 */
export function wasComplete(pool: InPlacePool): boolean {
  const complete = findCondition(pool, 'Complete');
  return (
    complete?.status === 'True' && complete.observedGeneration === (pool.metadata?.generation ?? 0)
  );
}

/** @param hasCompleted whether this generation has been complete once */
export function buildPoolConditions(
  pool: InPlacePool,
  { state, blocker, needsPerson: stuck }: PoolStatus,
  hasCompleted: boolean,
  now: string,
): readonly InPlacePoolCondition[] {
  const condition = (
    type: string,
    holds: boolean,
    [reason, message]: Wording,
  ): InPlacePoolCondition => {
    const status = holds ? 'True' : 'False';
    const before = findCondition(pool, type);
    const lastTransitionTime =
      before?.status === status
        ? before.lastTransitionTime
        : timestamp(Math.floor(Date.parse(now) / 1000) * 1000);
    return {
      type,
      status,
      observedGeneration: pool.metadata?.generation ?? 0,
      lastTransitionTime,
      reason,
      message,
    };
  };
  const wait =
    stuck ??
    (blocker?.code === 'START' || blocker?.code === 'SLOT'
      ? undefined
      : blocker && withNodeInText(blocker, blocker.action?.node));
  const open: Wording =
    wait === undefined
      ? ['Updating', 'nodes are being updated']
      : describeWait(wait, stuck?.code ?? wait.shownAs ?? wait.code);
  const progress: Wording = state === 'done' ? ['UpToDate', 'every node is up to date'] : open;
  const alert: Wording = stuck === undefined ? ['NotBlocked', 'no manual action is needed'] : open;
  const isReady = hasCompleted && stuck === undefined;
  const readiness: Wording =
    isReady && state !== 'done'
      ? ['RolledOut', 'this generation has been complete, and no manual action is needed']
      : progress;
  return [
    condition('Complete', state === 'done', progress),
    condition('Blocked', stuck !== undefined, alert),
    condition('Ready', isReady, readiness),
    condition('Reconciling', !hasCompleted && stuck === undefined, readiness),
    condition('Stalled', stuck !== undefined, alert),
  ];
}
