// Which of the recently updated nodes are ill. While one is, no other node starts and the rollout does not end.
import type { Pod } from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state';
import { isDead } from '../../node/heartbeats.js';
import { successTime } from '../../node/history.js';
import { whyBeingRemoved } from '../../node/taints.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { isReady, lazy, own, podName } from '../../objects/helpers.js';
import { day, minute, timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutProgress, Track } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { crashedWithin, lastingNameOf, longestBackoff, rejectionProblem, startupAllowance } from './pods.js';
import { type Tracking, worseIn } from './tracks.js';
import { belongsToNode, type Testimony, type Witnesses } from './witnesses.js';

/** What is held against a recently updated node. Only the stage `failed` is an illness. */
export interface Finding extends Pick<Testimony, 'stage' | 'cause' | 'until'> {
  readonly node: RolloutNode;
  readonly pod?: Pod;
}

export interface Health {
  /** The recently updated nodes that are back in service. */
  readonly updated: readonly RolloutNode[];
  readonly findings: readonly Finding[];
  readonly ill: RolloutProgress['ill'];
}

/** A container without a readiness probe is ready between two crashes, so a node whose pod crashed has to stay well for this long. */
const calmMilliseconds = minute;
/** An outage must not fill the record. */
const maximumIll = 100;

const takesFix = { stage: 'slow', cause: 'the update that may end its illness has not finished' } as const;

/** Whether the node was updated in the running rollout or in the last 24 hours. */
export const isRecent = ({ progress, isNewRollout, time }: StartContext, { isOfThisRollout, marks: found }: RolloutNode): boolean =>
  (isOfThisRollout === true && progress !== undefined && isNewRollout !== true) || time - (successTime(found) ?? 0) < day;

/** Returns a function that says whether a node is without the update. In a standing pool, that includes hosts that have not asked yet. */
export function oldNodes(context: StartContext, { ill }: RolloutProgress, tracks: readonly Track[]): (name: string) => boolean {
  const touched = new Set(tracks.filter(({ state }) => state !== 'updating').map(({ name }) => name));
  const members = lazy(() => new Map((context.members ?? context.nodes).map((each) => [each.name, each])));
  return (name) => {
    const each = members().get(name);
    if (each === undefined || !isReady(each.node) || touched.has(name) || own(ill, name) !== undefined) return false;
    if (each.state === 'done' || each.state === 'leaving') return context.isStanding === true && !isRecent(context, each);
    return each.state === 'waiting' || each.isUntouched === true;
  };
}

/** @param context without verdicts */
export function observeHealth(context: StartContext, progress: RolloutProgress, tracking: Tracking): Health {
  const { members = [], setAside, nodeNamed, time, now } = context;
  const { tracks, witnesses } = tracking;
  const isJudged = (each: RolloutNode): boolean =>
    (own(progress.ill, each.name) !== undefined || tracks.has(each.name) || isRecent(context, each)) &&
    !setAside?.has(each.name) &&
    !each.isGoing &&
    each.isLent !== true &&
    whyBeingRemoved(each.node) === undefined;
  // A forecast has no members, and only its canaries count.
  const judged = (members.length > 0 ? members : progress.canaries.flatMap((name) => nodeNamed(name) ?? [])).filter(isJudged);
  const [findings, ill] = [[] as Finding[], new Map<string, string>()];
  for (const node of judged) {
    const { name, state, phase } = node;
    const before = own(progress.ill, name);
    const isAway = (state === 'updating' || state === 'failed' || holdsSlot(phase)) && !tracking.verdicts.has(name);
    if (isAway && before === undefined) continue;
    const found = isAway ? [takesFix] : findingsOn(context, progress, tracking, node);
    findings.push(...found.map((each) => ({ ...each, node })));
    if (found[0]?.stage === 'failed' || (before !== undefined && found[0]?.stage === 'slow')) ill.set(name, '');
    else if (before !== undefined) {
      const [pod, until] = [lateCrash(context, witnesses, name), Date.parse(before || now) + calmMilliseconds];
      if (pod === undefined || time >= until) continue;
      ill.set(name, before || now);
      findings.push({ node, pod, stage: 'slow', until, cause: `pod ${podName(pod)} has only just stopped crashing` });
    }
  }
  return {
    updated: judged.filter(({ state }) => state === 'done'),
    findings: findings.sort((a, b) => Number(b.stage === 'failed') - Number(a.stage === 'failed')),
    ill: ill.size > 0 ? Object.fromEntries([...ill].sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, maximumIll)) : undefined,
  };
}

const lateCrash = ({ podsOn, time }: StartContext, witnesses: Witnesses, name: string): Pod | undefined =>
  podsOn(name).find((pod) => crashedWithin(pod, longestBackoff, time) && witnesses.comparison(pod, 'fails') !== undefined);

function findingsOn(
  context: StartContext,
  progress: RolloutProgress,
  { tracks, verdicts, witnesses }: Tracking,
  each: RolloutNode,
): readonly Omit<Finding, 'node'>[] {
  const { rules, time, heartbeats, isStanding = false } = context;
  const { name, node, state } = each;
  const [track, verdict, wasIll] = [tracks.get(name), verdicts.get(name), own(progress.ill, name) !== undefined];
  const failed = (cause: string | undefined) => (cause === undefined ? [] : [{ stage: 'failed', cause } as const]);
  const isCompared = rules.isCompared || progress.canaries.includes(name);
  // A node is often worse for a moment after its update, until its own pods have started.
  const isSettled = wasIll || verdict?.isFailed === true || (!verdict?.isCheck && time - Date.parse(track?.since ?? '') > startupAllowance);
  if (verdict?.code === 'NODE_LOST') return [];
  if (!isReady(node) || isDead(heartbeats, name))
    return isCompared && (verdict === undefined || isSettled) ? failed('the node is not ready') : [];
  // Without a memory of the last rollout, nothing tells its harm from older trouble.
  if (state === 'waiting' && track === undefined && !wasIll && !isStanding) return [];
  const testimonies = witnesses
    .against(name, track)
    .filter(({ pod, stage }) => (isCompared || !belongsToNode(pod)) && (state !== 'waiting' || wasIll || stage === 'failed'));
  const worse = track?.state === 'waiting' && wasIll ? worseIn(context, witnesses, track, each)[0] : undefined;
  const startedAt = Date.parse(track?.startedAt ?? '');
  const rejected = progress.canaries.includes(name) ? witnesses.judged(name, track) : [];
  const ofNode = [...failed(isSettled && verdict ? `it ${verdict.cause}` : worse), ...failed(rejectionProblem(rejected, startedAt, time))];
  return [...ofNode, ...testimonies];
}

/** Names the witness, the comparison and the way out. */
export function illnessBlocker({ node: { name }, pod, stage, cause, until }: Finding, isCanary = false): BlockerOfPolicy {
  const code = isCanary ? 'CANARY_UNHEALTHY' : pod === undefined ? 'NODE_WORSE' : 'PODS_NOT_STARTING';
  const exempt = pod === undefined ? '' : ` name ${lastingNameOf(pod)} under mayChange in the policy, or`;
  const wayOut = advice({
    type: 'accept',
    node: name,
    intro: `repair it, or update it to a fixed version; if the version is not at fault,${exempt}`,
  });
  const end = until === undefined || Number.isNaN(until) ? undefined : timestamp(until);
  const found: Blocker =
    stage === 'failed'
      ? blocked(code, `${isCanary ? `canary ${name} is unhealthy` : `${name} is ill since its update`}: ${cause}`, wayOut)
      : blocked(code, `on ${isCanary ? 'canary' : 'updated node'} ${name}, ${cause}`, {
          help: `the rollout waits for that${end === undefined ? '' : `, and decides at ${end} at the latest`}`,
          until: end,
        });
  // The exported types list only the codes that they began with.
  return found as BlockerOfPolicy;
}
