// Follows the soak: the time for which the updated canaries have to stay healthy before other nodes
// start. It begins when all canaries are updated, and begins again after any problem.
import type { Pod } from '@gardener-inplace/api';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { minute, parseTime } from '../../objects/time.js';
import { failureText, firstUnpassed, type Probe } from '../calls/checks.js';
import { automaticNodes, awaitsVersion, type RolloutNode } from '../node.js';
import { belongsToNode } from '../observe/pods.js';
import type { Tracking } from '../observe/tracks.js';
import { type Health, unhealthyNodeBlocker } from '../observe/unhealthy-nodes.js';
import { probesAfter, summarizeSlot } from '../observe/unreleased-slots.js';
import type { Finding } from '../observe/workload-health.js';
import type { RolloutProgress } from '../record/progress.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import { findMissedProblem } from './missed-problems.js';
import { hasSoaked, withoutSoak } from './state.js';

/** The cause of a restart is stored, so it is cut to this many characters. */
const maximumCauseLength = 500;

/**
 * The soak starts again after this long without a pass of the checks. Unlike a pod or a node, a
 * check leaves no trace of a failure that happened while no controller was running.
 */
const maximumCheckGap = 5 * minute;

/** The progress while a soak is running. */
type SoakingProgress = RolloutProgress & { readonly soakingSince: string };

/**
 * Brings the soak up to date.
 *
 * @param canaries the canaries as they are now. Each must have an entry in `facts.tracks`.
 */
export function followSoak(
  context: StartContext,
  before: RolloutProgress,
  canaries: readonly string[],
  facts: Tracking & Health,
): RolloutProgress {
  const cause = whySoakCannotRun(context, before, canaries, facts);
  if (cause !== undefined) {
    // Only a soak that had begun is restarted. Otherwise the cause of the last restart stays.
    const hadBegun = before.soakingSince !== undefined;
    return withoutSoak(before, canaries, hadBegun ? shortenCause(cause) : before.restartedBy);
  }

  const running = continueSoak(context, before, canaries, facts);
  const probes = canaryProbes(context, running, facts);
  const checked = followChecks(context, running, probes);

  const hasPassed = isSoakComplete(context, checked, facts) && firstUnpassed(probes) === undefined;
  return hasPassed ? { ...checked, soakedAt: context.now } : checked;
}

/** Undefined if the pool has all its canaries, and they are updated and healthy. */
function whySoakCannotRun(
  context: StartContext,
  before: RolloutProgress,
  canaries: readonly string[],
  facts: Tracking & Health,
): string | undefined {
  const unhealthy = unhealthyCanaryBlocker(context, before, canaries, facts);
  if (unhealthy !== undefined) return unhealthy.cause;

  const hasAllCanaries = canaries.length > 0 && !needsMoreCanaries(context, canaries);
  if (hasAllCanaries && canaries.every((name) => hasFinishedUpdate(context.nodeNamed(name)))) {
    return undefined;
  }

  // The text is shown only for a soak that had begun, and is then put down to a change of canaries.
  const formerCanary = before.canaries.find((name) => !canaries.includes(name));
  return formerCanary === undefined
    ? 'another canary was added'
    : `${formerCanary} is no longer a canary`;
}

/** Names the first of these canaries that is updated and not healthy, and says why. */
export function unhealthyCanaryBlocker(
  context: StartContext,
  progress: RolloutProgress,
  canaries: readonly string[],
  { tracks, unreleasedSlots, findings }: Tracking & Health,
): Blocker | undefined {
  const help = hasSoaked(progress, context.rules)
    ? 'the rollout goes on once that is fixed'
    : 'the soak starts again once that is fixed';

  for (const name of canaries) {
    const slot = unreleasedSlots.get(name);
    if (slot !== undefined) {
      const cause = `canary ${name} ${slot.cause}`;
      const outlook = slot.isStarting ? { shownAs: 'STARTING' as const } : { help };
      return blocked('CANARY_UNHEALTHY', cause, { ...outlook, about: summarizeSlot(name, slot) });
    }

    const member = context.nodeNamed(name);
    const track = tracks.get(name);
    if (member === undefined || track === undefined || !hasFinishedUpdate(member)) continue;

    const failure = findings.find(({ node, stage }) => node.name === name && stage === 'failed');
    if (failure !== undefined) return unhealthyNodeBlocker(failure, true);

    const problem = describeCordonOrFailedCheck(context, member, track);
    if (problem !== undefined) {
      const cause = `canary ${name} is unhealthy: ${problem}`;
      return blocked('CANARY_UNHEALTHY', cause, { help, about: { nodes: [name] } });
    }
  }
  return undefined;
}

/** Whether the node has finished its update, and no other pool has taken it out of service. */
const hasFinishedUpdate = (member: RolloutNode | undefined): boolean =>
  member?.state === 'done' && member.isInOtherPool !== true;

function describeCordonOrFailedCheck(
  context: StartContext,
  { node }: RolloutNode,
  track: Track,
): string | undefined {
  if (node.spec?.unschedulable === true) return 'the node is cordoned';

  const failedProbe = probesAfter(context, track).find(({ state }) => state === 'failed');
  return failedProbe === undefined ? undefined : `it fails ${failureText(failedProbe)}`;
}

/** Whether the policy asks for more canaries, and a node is left that could become one. */
export function needsMoreCanaries(
  { rules, nodes, setAside }: StartContext,
  canaries: readonly string[],
): boolean {
  if (canaries.length >= rules.canary) return false;
  return automaticNodes(nodes).some(
    (member) => awaitsVersion(member) && !setAside.has(member.name),
  );
}

const shortenCause = (cause: string): string => cause.slice(0, maximumCauseLength);

/** Begins or continues the soak. Its start moves past any problem that no plan has seen. */
function continueSoak(
  context: StartContext,
  before: RolloutProgress,
  canaries: readonly string[],
  tracking: Tracking,
): SoakingProgress {
  const { soakingSince = context.now } = before;

  // A trace holds the times of a canary's last problems. The traces are stored in the order of the
  // canaries, so they fit only the same list.
  const isSameSoak =
    before.soakingSince !== undefined && canaries.join() === before.canaries.join();
  const soak = { canaries, soakingSince, traces: isSameSoak ? before.traces : undefined };

  const { missed, traces } = findMissedProblem(context, soak, tracking);
  if (missed === undefined) return { ...before, canaries, soakingSince, traces };

  return {
    ...before,
    canaries,
    soakingSince: missed.at,
    traces,
    soakedAt: undefined,
    restartedBy: shortenCause(missed.cause),
  };
}

/** The checks of the updated canaries. They are repeated for as long as the rollout lasts. */
export function canaryProbes(
  context: StartContext,
  { canaries }: RolloutProgress,
  { tracks }: Tracking,
): readonly Probe[] {
  return canaries.flatMap((name) => {
    const track = tracks.get(name);
    if (track === undefined || !hasFinishedUpdate(context.nodeNamed(name))) return [];
    return probesAfter(context, track);
  });
}

/** Notes when the checks last passed, and restarts the soak if that was too long ago. */
function followChecks(
  { time, now }: StartContext,
  progress: SoakingProgress,
  probes: readonly Probe[],
): SoakingProgress {
  if (probes.length === 0) return { ...progress, checkedAt: undefined };

  const { soakingSince, checkedAt = soakingSince } = progress;
  const gap = time - Math.max(Date.parse(checkedAt), Date.parse(soakingSince));
  if (gap > maximumCheckGap) {
    return {
      ...progress,
      soakingSince: now,
      soakedAt: undefined,
      checkedAt: now,
      restartedBy: 'its checks were not made for 5 minutes',
    };
  }

  // Each new time costs a write of the record, so a pass is noted only once a minute.
  const isPassToNote = gap >= minute && firstUnpassed(probes) === undefined;
  return isPassToNote ? { ...progress, checkedAt: now } : progress;
}

/** Whether the time of the soak is up, and it waits for no pod. */
function isSoakComplete(
  { rules, time }: StartContext,
  { canaries, soakingSince }: SoakingProgress,
  health: Health,
): boolean {
  const endTime = Date.parse(soakingSince) + rules.soak;
  return time >= endTime && findAwaitedPod(health, canaries, endTime) === undefined;
}

/**
 * Finds a pod with a problem on a canary that the rollout waits for. It always waits for DaemonSet
 * pods and static pods. At the end of the soak, it also waits for the pods that were created until
 * then. Later pods do not count, or the soak of a busy node would never end.
 *
 * @param soakEndTime in milliseconds. Undefined unless the soak is due to end.
 */
export function findAwaitedPod(
  { findings }: Health,
  canaries: readonly string[],
  soakEndTime: number | undefined,
): Finding | undefined {
  return findings.find(({ node, pod }) => {
    if (pod === undefined || !canaries.includes(node.name)) return false;
    return belongsToNode(pod) || (soakEndTime !== undefined && wasCreatedBy(pod, soakEndTime));
  });
}

/** A pod without a creation time counts as old. */
function wasCreatedBy({ metadata }: Pod, time: number): boolean {
  const createdAt = parseTime(metadata?.creationTimestamp);
  return createdAt === undefined || createdAt <= time;
}
