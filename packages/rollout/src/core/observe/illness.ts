// Which of the recently updated nodes are ill. While one is, no other node starts and the rollout does not end.
import { holdsSlot } from '@gardener-inplace/node-state';
import { isDead } from '../../node/heartbeats.js';
import { successTime } from '../../node/history.js';
import { whyBeingRemoved } from '../../node/taints.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { isReady, lazy, own } from '../../objects/helpers.js';
import { day, timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { PoolMemory, RolloutProgress, Track } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { exposedIn } from './exposed.js';
import { followFailedWorkloads, verdictsAmong } from './failed-workloads.js';
import { rejectionProblem, startupAllowance } from './pods.js';
import { type Tracking, worseIn } from './tracks.js';
import { belongsToNode, type Finding } from './witnesses.js';
import { isPodOf } from './workload-names.js';

export interface Health {
  /** The recently updated nodes that are back in service. */
  readonly updated: readonly RolloutNode[];
  readonly findings: readonly Finding[];
  readonly ill: RolloutProgress['ill'];
  readonly failedWorkloads: readonly FailedWorkload[];
  /** Those of them that stand against the version. */
  readonly verdicts: readonly FailedWorkload[];
}

/** An outage must not fill the record. */
const maximumIll = 100;

const takesFix = { stage: 'slow', cause: 'the update that may end its illness has not finished' } as const;

/** Whether the node was updated in the running rollout or in the last 24 hours. */
export function isRecent(context: StartContext, each: RolloutNode): boolean {
  const { progress, memory, isNewRollout } = context;
  const isRolling = progress !== undefined && isNewRollout !== true;
  return (isRolling && each.isOfThisRollout === true) || isOfLastDay(context, progress ?? memory, each);
}

/** Whether the node was updated in the last 24 hours. While a verdict stands, no update grows old. */
export function isOfLastDay(context: StartContext, memory: PoolMemory | undefined, { marks: found }: RolloutNode): boolean {
  const [oldest] = verdictsAmong(context, memory?.failedWorkloads);
  return (oldest === undefined ? context.time : Date.parse(oldest.seenAt)) - (successTime(found) ?? 0) < day;
}

/** Returns a function that says whether a node is without the update. In a standing pool, that includes hosts that have not asked yet. */
export function oldNodes(context: StartContext, progress: RolloutProgress, tracks: readonly Track[]): (name: string) => boolean {
  const isExposed = exposedIn(progress);
  const touched = new Set(tracks.filter(({ state }) => state !== 'updating').map(({ name }) => name));
  const members = lazy(() => new Map((context.members ?? context.nodes).map((each) => [each.name, each])));
  return (name) => {
    const each = members().get(name);
    if (each === undefined || !isReady(each.node) || touched.has(name) || own(progress.ill, name) !== undefined || isExposed(name))
      return false;
    if (each.state === 'done' || each.state === 'leaving') return context.isStanding === true && !isRecent(context, each);
    return each.state === 'waiting' || each.isUntouched === true;
  };
}

/** @param context without kept slots */
export function observeHealth(context: StartContext, progress: RolloutProgress, tracking: Tracking): Health {
  const { members = [], setAside, nodeNamed } = context;
  const { tracks, witnesses } = tracking;
  const isExposed = exposedIn(progress);
  const isJudged = (each: RolloutNode): boolean =>
    (own(progress.ill, each.name) !== undefined || tracks.has(each.name) || isExposed(each.name) || isRecent(context, each)) &&
    !setAside?.has(each.name) &&
    !each.isGoing &&
    each.isLent !== true &&
    whyBeingRemoved(each.node) === undefined;
  // A forecast has no members, and only its canaries count.
  const judged = (members.length > 0 ? members : progress.canaries.flatMap((name) => nodeNamed(name) ?? [])).filter(isJudged);
  const wasIll = ({ name }: RolloutNode): boolean => own(progress.ill, name) !== undefined;
  const found = judged.flatMap((node): readonly Finding[] => {
    const { name, state, phase } = node;
    const isAway = (state === 'updating' || state === 'failed' || holdsSlot(phase)) && !tracking.keptSlots.has(name);
    if (isAway) return wasIll(node) ? [{ ...takesFix, node }] : [];
    return findingsOn(context, progress, tracking, node).map((each) => ({ ...each, node }));
  });

  const updated = judged.filter(({ state }) => state === 'done');
  const failedWorkloads = followFailedWorkloads(context, progress.failedWorkloads ?? [], {
    findings: found,
    witnesses,
    updated,
    isExposed,
  });
  const verdicts = verdictsAmong(context, failedWorkloads);
  // A pod that crashes again and again never shows five minutes of failure by itself.
  const findings = found
    .map((each): Finding => (each.hasError && verdicts.some((one) => isPodOf(one, each.pod)) ? { ...each, stage: 'failed' } : each))
    .sort((a, b) => Number(b.stage === 'failed') - Number(a.stage === 'failed'));
  const ill = new Set([
    ...findings.filter(({ node, stage }) => stage === 'failed' || (stage === 'slow' && wasIll(node))).map(({ node }) => node.name),
    ...verdicts.flatMap(({ nodes }) => nodes).filter((name) => judged.some((each) => each.name === name)),
  ]);
  const names = [...ill].sort().slice(0, maximumIll);
  return {
    updated,
    findings,
    failedWorkloads,
    verdicts,
    ill: ill.size > 0 ? Object.fromEntries(names.map((name) => [name, ''])) : undefined,
  };
}

function findingsOn(
  context: StartContext,
  progress: RolloutProgress,
  { tracks, keptSlots, witnesses }: Tracking,
  each: RolloutNode,
): readonly Omit<Finding, 'node'>[] {
  const { rules, time, heartbeats, isStanding = false } = context;
  const { name, node, state } = each;
  const [track, keptSlot, wasIll] = [tracks.get(name), keptSlots.get(name), own(progress.ill, name) !== undefined];
  const failed = (cause: string | undefined) => (cause === undefined ? [] : [{ stage: 'failed', cause } as const]);
  const isCompared = rules.isCompared || progress.canaries.includes(name);
  // A node is often worse for a moment after its update, until its own pods have started.
  const isSettled =
    wasIll || keptSlot?.isFailed === true || (!keptSlot?.isCheck && time - Date.parse(track?.since ?? '') > startupAllowance);
  if (keptSlot?.code === 'NODE_LOST') return [];
  if (!isReady(node) || isDead(heartbeats, name))
    return isCompared && (keptSlot === undefined || isSettled) ? failed('the node is not ready') : [];
  // Without a memory of the last rollout, nothing tells its harm from older trouble.
  if (state === 'waiting' && track === undefined && !wasIll && !isStanding && progress.exposed === undefined) return [];
  const testimonies = witnesses
    .against(name, track)
    .filter(({ pod, stage }) => (isCompared || !belongsToNode(pod)) && (state !== 'waiting' || wasIll || stage === 'failed'));
  const worse = track?.state === 'waiting' && wasIll ? worseIn(context, witnesses, track, each)[0] : undefined;
  const startedAt = Date.parse(track?.startedAt ?? '');
  const rejected = progress.canaries.includes(name) ? witnesses.judged(name, track) : [];
  const ofNode = [
    ...failed(isSettled && keptSlot ? `it ${keptSlot.cause}` : worse),
    ...failed(rejectionProblem(rejected, startedAt, time)),
  ];
  return [...ofNode, ...testimonies];
}

/** Says what was seen. A workload that stands against the version has a blocker of its own. */
export function illnessBlocker({ node: { name }, pod, stage, cause, until }: Finding, isCanary = false): BlockerOfPolicy {
  const code = isCanary ? 'CANARY_UNHEALTHY' : pod === undefined ? 'NODE_WORSE' : 'PODS_NOT_STARTING';
  const onNode = `on ${isCanary ? 'canary' : 'updated node'} ${name}, ${cause}`;
  const ofNode = `${isCanary ? `canary ${name} is unhealthy` : `${name} is ill since its update`}: ${cause}`;
  const repair = `repair ${pod === undefined ? 'it' : 'the applications'}, or give the pool a fixed version`;
  const wayOut = advice({ type: 'accept', node: name, intro: `${repair}; to go on with the node as it is,` });
  const end = until === undefined || Number.isNaN(until) ? undefined : timestamp(until);
  const wait = { help: `the rollout waits for that${end === undefined ? '' : `, and decides at ${end} at the latest`}`, until: end };
  const shownAs = stage === 'starting' ? 'STARTING' : undefined;
  const found: Blocker =
    stage === 'failed' ? blocked(code, pod === undefined ? ofNode : onNode, wayOut) : blocked(code, onNode, { ...wait, shownAs });
  // The exported types list only the codes that they began with.
  return found as BlockerOfPolicy;
}
