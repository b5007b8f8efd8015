import type { Pod } from '@gardener-inplace/api';
import { blocked } from '../../objects/blocker.js';
import { minute, parseTime, timestamp } from '../../objects/time.js';
import { failureText, firstUnpassed, type Probe } from '../calls/checks.js';
import { automatic, awaitsVersion, type RolloutNode } from '../node.js';
import { type RolloutProgress } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { type Health, unhealthyNodeBlocker } from '../observe/unhealthy-nodes.js';
import { type CanaryProblem, findCanaryProblems } from '../observe/pods.js';
import type { Tracking } from '../observe/tracks.js';
import { probesAfter } from '../observe/unreleased-slots.js';
import { belongsToNode, type Finding } from '../observe/workload-health.js';
import { hasSoaked, withoutSoak } from './state.js';

const longestCause = 500;
/**
 * A check leaves no trace of a failure that was not seen. So after this long without check results,
 * the soak starts again.
 */
const longestGap = 5 * minute;

const isBack = (member: RolloutNode | undefined): boolean =>
  member?.state === 'done' && member.isInOtherPool !== true;

/** Brings the soak of these canaries up to date. */
export function followSoak(
  context: StartContext,
  progress: RolloutProgress,
  canaries: readonly string[],
  tracking: Tracking & Health,
): RolloutProgress {
  const { rules, nodeNamed, time, now } = context;
  const areBack =
    canaries.length > 0 &&
    !areMoreDue(context, canaries) &&
    canaries.every((name) => isBack(nodeNamed(name)));
  const problem =
    canaries.length === 0
      ? undefined
      : unhealthyCanary(context, { ...progress, canaries }, tracking)?.cause;
  if (!areBack || problem !== undefined) {
    const left = progress.canaries.find((name) => !canaries.includes(name));
    const cause =
      problem ??
      (left === undefined ? 'another canary was added' : `${left} is no longer a canary`);
    const restartedBy =
      progress.soakingSince === undefined ? progress.restartedBy : cause.slice(0, longestCause);
    return withoutSoak(progress, canaries, restartedBy);
  }
  const traces =
    progress.soakingSince !== undefined && canaries.join() === progress.canaries.join()
      ? progress.traces
      : undefined;
  const followed = {
    ...progress,
    canaries,
    ...followMissedProblems(context, { ...progress, canaries, traces }, tracking),
  };
  const probes = canaryProbes(context, followed, tracking);
  const soaking = { ...followed, ...followChecks(context, followed, probes) };
  const end = Date.parse(soaking.soakingSince) + rules.soak;
  const isOver =
    time >= end && !startingPods(tracking, end).some(({ node }) => canaries.includes(node.name));
  return isOver && firstUnpassed(probes) === undefined ? { ...soaking, soakedAt: now } : soaking;
}

/** The checks of the canaries that are back. They go on for as long as the rollout does. */
export const canaryProbes = (
  context: StartContext,
  { canaries }: RolloutProgress,
  { tracks }: Tracking,
): readonly Probe[] =>
  canaries.flatMap((name) =>
    isBack(context.nodeNamed(name)) && tracks.has(name)
      ? probesAfter(context, tracks.get(name)!)
      : [],
  );

function followChecks(
  { time, now }: StartContext,
  { soakingSince = now, checkedAt = soakingSince }: RolloutProgress,
  probes: readonly Probe[],
) {
  if (probes.length === 0) return { checkedAt: undefined };
  const gap = time - Math.max(Date.parse(checkedAt), Date.parse(soakingSince));
  if (gap > longestGap) {
    return {
      soakingSince: now,
      soakedAt: undefined,
      checkedAt: now,
      restartedBy: 'its checks were not made for 5 minutes',
    };
  }
  return gap >= minute && firstUnpassed(probes) === undefined ? { checkedAt: now } : {};
}

/** Whether the policy asks for more canaries, and a node is left that could be one. */
export const areMoreDue = (
  { rules, nodes, setAside }: StartContext,
  canaries: readonly string[],
): boolean =>
  canaries.length < rules.canary &&
  automatic(nodes).some((each) => awaitsVersion(each) && !setAside?.has(each.name));

/**
 * Pods whose outcome a soak that ends at this time waits for. Later ones are left out, or it would
 * never come on a busy node.
 */
export const startingPods = ({ findings }: Health, time: number): readonly Finding[] =>
  findings.filter(
    ({ pod }) =>
      pod !== undefined &&
      (belongsToNode(pod) || (parseTime(pod.metadata?.creationTimestamp) ?? 0) <= time),
  );

/**
 * Moves the start of the soak past any problem that was missed. A problem's time comes from the
 * node's clock, so one that is new but lies outside the soak counts from now.
 */
function followMissedProblems(
  context: StartContext,
  progress: RolloutProgress,
  { tracks, workloadHealth }: Tracking,
) {
  const { time, now, nodeNamed } = context;
  const { canaries, soakingSince = now, traces: before } = progress;
  const isWithin = ({ time: at }: CanaryProblem): boolean =>
    at > Date.parse(soakingSince) && at <= time;
  const problemsByCanary = canaries.map((name) => {
    const track = tracks.get(name)!;
    const counts = (pod: Pod): boolean =>
      !workloadHealth.isIgnored(pod, 'fails') &&
      workloadHealth.comparison(pod, 'restarts', track) !== undefined;
    return {
      name,
      ...findCanaryProblems(
        nodeNamed(name)!.node,
        workloadHealth.judged(name, track),
        Date.parse(track.startedAt),
        counts,
      ),
    };
  });
  const [missed] = problemsByCanary
    .flatMap(({ name, outage, others }, index) => {
      const [readyAt = outage.time, latest = Infinity] = before?.[index] ?? [];
      const unknown = [
        ...(outage.time === readyAt ? [] : [outage]),
        ...others.filter((each) => each.time > latest),
      ];
      const dated = [
        ...[outage, ...others].filter(isWithin),
        ...unknown.filter((each) => !isWithin(each)).map((each) => ({ ...each, time })),
      ];
      return dated.map((each) => ({ time: each.time, cause: `on ${name}, ${each.cause}` }));
    })
    .sort((a, b) => b.time - a.time);
  const traces = problemsByCanary.map(({ outage, others }, index) => [
    outage.time,
    Math.max(before?.[index]?.[1] ?? 0, ...others.map((each) => each.time)),
  ]);
  if (missed === undefined) return { soakingSince, traces };
  return {
    soakingSince: timestamp(missed.time),
    traces,
    soakedAt: undefined,
    restartedBy: missed.cause.slice(0, longestCause),
  };
}

/** Names the first updated canary that is not healthy, and why. */
export function unhealthyCanary(
  context: StartContext,
  progress: RolloutProgress,
  { tracks, unreleasedSlots, findings }: Tracking & Health,
): BlockerOfPolicy | undefined {
  const help = `${hasSoaked(progress, context.rules) ? 'the rollout goes on' : 'the soak starts again'} once that is fixed`;
  for (const name of progress.canaries) {
    const member = context.nodeNamed(name);
    const track = tracks.get(name);
    const unreleasedSlot = unreleasedSlots.get(name);
    if (unreleasedSlot !== undefined) {
      return blocked(
        'CANARY_UNHEALTHY',
        `canary ${name} ${unreleasedSlot.cause}`,
        unreleasedSlot.isStarting === true ? { shownAs: 'STARTING' } : { help },
      );
    }
    if (member === undefined || !isBack(member) || track === undefined) continue;
    const failure = findings.find(({ node, stage }) => node.name === name && stage === 'failed');
    if (failure !== undefined) return unhealthyNodeBlocker(failure, true);
    const failed = probesAfter(context, track).find(({ state }) => state === 'failed');
    const problem =
      member.node.spec?.unschedulable === true
        ? 'the node is cordoned'
        : failed && `it fails ${failureText(failed)}`;
    if (problem !== undefined) {
      return blocked('CANARY_UNHEALTHY', `canary ${name} is unhealthy: ${problem}`, { help });
    }
  }
  return undefined;
}
