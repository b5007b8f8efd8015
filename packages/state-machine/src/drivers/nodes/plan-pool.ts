import {
  type InPlacePool,
  type InPlacePoolCondition,
  type InPlacePoolStatus,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { hasOpenAttempt } from '../../node/history.js';
import { holdsSlot, type Phase } from '../../node/phase.js';
import { blocked, type Blocker, sentenceOf } from '../../objects/blocker.js';
import { countOf, findCondition, nameOf, own } from '../../objects/helpers.js';
import { minute, timestamp } from '../../objects/time.js';
import { decideEach, type Decision } from '../../objects/write.js';
import { compatible } from '../../rollout/create.js';
import { budgetWith } from '../../rollout/report.js';
import { giveBack } from '../../rollout/steps/release.js';
import type { Selection } from '../../rollout/steps/select.js';
import { poolVersions } from '../../rollout/versions.js';
import { parseTarget } from './assignment.js';
import { planOf } from './plan.js';
import { type PoolRollout, rolloutOfInPlacePool } from './pool.js';
import { isLasting, stuckOn, withNode } from './stuck.js';
import { type Line, type Summary, summaryOf } from './summary.js';
import type { InPlacePoolPlan, InPlacePoolSnapshot } from './types.js';

/** Reports expire without any change of an object. */
const idleMilliseconds = 10 * minute;

const whenEmpty = blocked('NOTHING_TO_SELECT', 'the pool has no nodes', { help: 'check spec.nodeSelector and the labels of the nodes' });

/**
 * Decides what to do next in an InPlacePool, and what its status is. It is `planNodes` with the pool's nodes, policy and record, and
 * with the agents' reports as the judge of which nodes need the update.
 *
 * @throws TypeError if a field of the snapshot is missing, or the time is invalid
 * @example
 * const review = reviewInPlacePool(pool, { pools, nodes });
 * const { status, decisions } = planInPlacePool({ pool, pools, nodes, pods, budgets, review }, new Date());
 */
export function planInPlacePool(snapshot: InPlacePoolSnapshot, time: string | Date): InPlacePoolPlan {
  const now = requireTimestamp(time, 'planInPlacePool: now');
  requireOptions('planInPlacePool', snapshot, ['pool', 'pools', 'nodes', 'pods', 'budgets', 'review']);
  const found = rolloutOfInPlacePool(snapshot, now);
  const { rollout, unknown } = found;
  const leftAlone = found.leftAlone.map((node): Line => {
    return { name: nameOf(node), node, phase: 'Idle', isUpdated: false, reason: () => unknown(nameOf(node))! };
  });
  const summary = summaryOf(rollout, found.left, {
    doubtAbout(each) {
      const { name, phase, target } = each;
      if (phase === 'Draining' && target === undefined) return unknown(name) ?? found.refusalOf(name) ?? found.pauseOf(each);
      return holdsSlot(phase) ? undefined : unknown(name);
    },
    leftAlone,
    whenEmpty,
  });
  const isComplete = summary.isComplete && found.invalid === undefined;
  const blocker = found.invalid ?? summary.blocker;
  const { record, selection, decisions, requeueAfter, ...plan } = planOf(found, found.stored, summary);
  const phases = summary.lines.map(({ name, phase }): Phase => (rollout.starts().verdicts.get(name)?.isFailed ? 'Failed' : phase));
  const usable = rollout.driver.unreadable === undefined ? [...callOffs(found), ...withoutEarlyClaims(found, selection, decisions)] : [];
  return {
    ...plan,
    isComplete,
    blocker,
    phases,
    decisions: compatible(rollout, usable),
    requeueAfter: requeueAfter ?? idleMilliseconds,
    status: {
      observedGeneration: snapshot.pool.metadata?.generation ?? 0,
      nodes: summary.lines.length,
      updatedNodes: countOf(summary.lines, ({ isUpdated }) => isUpdated),
      updatingNodes: countOf(summary.lines, ({ name }) => own(selection.selected, name) !== undefined) - countOf(summary.lines, isFailed),
      failedNodes: countOf(phases, (phase) => phase === 'Failed'),
      ...pendingVersion(snapshot.pool, found, selection, isComplete),
      conditions: conditionsOf(snapshot.pool, { isComplete, blocker, stuck: stuckOn(found, summary, phases, blocker) }, now),
      ...(record !== undefined && { record }),
    },
    checks: found.record?.progress?.checks,
    get budget() {
      return budgetWith(rollout.starts().verdicts, rollout);
    },
    get versions() {
      const updated = summary.lines.flatMap(({ node, isUpdated }) => (isUpdated ? node : []));
      const outdated = summary.lines.filter(({ member }) => member?.isUpdated === false);
      return outdated.length === 0 ? undefined : poolVersions(outdated, updated, snapshot.pool.spec.kubernetesVersion).versions;
    },
    get nodes() {
      return summary.report().nodes;
    },
    get warnings() {
      return summary.report().warnings;
    },
  };
}

const isFailed = ({ phase }: Line): boolean => phase === 'Failed';

/** Updates that have not begun, and must not. An agent has only the current commands, so it never starts on an older claim. */
const callOffs = ({ rollout, revision, refusalOf, unknown, pauseOf }: PoolRollout): readonly Decision[] =>
  decideEach(rollout.nodes, (each) => {
    const { name, node, phase, marks: found } = each;
    const isOutdated = parseTarget(found.claim?.target)?.revision !== revision;
    const doubt = unknown(name);
    const overlap = doubt?.code === 'POOL_OVERLAP' ? doubt : undefined;
    if (phase === 'Ready' && isOutdated) return giveBack(rollout, node, 'the pool changed before the update started');
    if (phase === 'Ready') return overlap && giveBack(rollout, node, overlap.cause);
    // A node that may be half updated waits behind its cordon.
    if (phase !== 'Draining' || hasOpenAttempt(found)) return undefined;
    const refusal = overlap ?? refusalOf(name) ?? (isOutdated ? (isLasting(doubt) ? doubt : pauseOf(each)) : undefined);
    return refusal && giveBack(rollout, node, refusal.cause);
  });

/**
 * Two leaders could each record a control plane node in a different pool. So such a node is claimed only by a plan that has read its slot:
 * that plan also sees every slot that was stored before.
 */
function withoutEarlyClaims({ record }: PoolRollout, { grants }: Selection, decisions: readonly Decision[]): readonly Decision[] {
  const early = grants.filter(({ node, slot }) => isControlPlaneNode(node.node) && own(record?.selected, node.name)?.since !== slot.since);
  return decisions.filter(({ writes }) => !early.some((grant) => grant.writes === writes));
}

function pendingVersion({ spec, status }: InPlacePool, { invalid, stored }: PoolRollout, { selected }: Selection, isComplete: boolean) {
  const hasBegun = status?.pendingKubernetesVersion !== undefined || Object.values(selected).some(({ target }) => target === stored.target);
  const current = hasBegun && !isComplete ? spec.kubernetesVersion : undefined;
  const version = invalid === undefined ? current : status?.pendingKubernetesVersion;
  return version === undefined ? {} : ({ pendingKubernetesVersion: version } satisfies InPlacePoolStatus);
}

const camelCase = (code: string): string => code.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
const longestMessage = 2000;

interface Standing extends Pick<Summary, 'isComplete' | 'blocker'> {
  readonly stuck: Blocker | undefined;
}

function conditionsOf(pool: InPlacePool, { isComplete, blocker, stuck }: Standing, now: string): readonly InPlacePoolCondition[] {
  const condition = (type: string, holds: boolean, why: Blocker | undefined, [reason, message]: readonly [string, string]) => {
    const [status, before] = [holds ? 'True' : 'False', findCondition(pool, type)] as const;
    return {
      type,
      status,
      observedGeneration: pool.metadata?.generation ?? 0,
      lastTransitionTime: before?.status === status ? before.lastTransitionTime : timestamp(Math.floor(Date.parse(now) / 1000) * 1000),
      reason: why === undefined ? reason : camelCase(why.code),
      message: why === undefined ? message : sentenceOf(why).slice(0, longestMessage),
    };
  };
  const isRolling = stuck === undefined && (blocker === undefined || blocker.code === 'START' || blocker.code === 'SLOT');
  return [
    isComplete
      ? condition('Complete', true, undefined, ['UpToDate', 'every node is up to date'])
      : condition('Complete', false, isRolling ? undefined : (stuck ?? withNode(blocker!, blocker!.action?.node)), [
          'Updating',
          'nodes are being updated',
        ]),
    condition('Blocked', stuck !== undefined, stuck, ['NotBlocked', 'nothing needs a person']),
  ];
}
