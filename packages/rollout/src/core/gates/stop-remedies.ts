// Writes the help of a version's stop: what the pool waits for, and what a user can do about it.
import type { Pod } from '@gardener-inplace/api';
import { isReady } from '../../objects/helpers.js';
import { formatTime } from '../../objects/time.js';
import { automaticNodes, hasRunningUpdate, type RolloutNode } from '../node.js';
import type { Observation } from '../observation.js';
import { hasRecoveredThere } from '../observe/failed-workloads.js';
import { lapsesAt } from '../observe/lapse.js';
import { isActive } from '../observe/pods.js';
import type { Finding } from '../observe/workload-health.js';
import { isPodOf } from '../observe/workload-names.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { takesNoSlot } from '../record/set-aside.js';
import { cannotNoticeFix, otherHostAllowedAt, takesFix } from './fixes.js';
import { windowClosed } from './policy.js';
import { seeExplain, wayBackAdvice } from './way-back.js';

interface Remedies {
  /** Each can be read by itself, because the plugin shows them as a list. */
  readonly phrases: readonly string[];
  /** The first advice is to wait for the workload to run. */
  readonly beginsWithWait: boolean;
}

/**
 * Words the help of a stop. The last phrase leads up to the advice to accept the failure.
 *
 * @param failures the findings about those pods of the workload that are failing now
 */
export function listRemedies(
  observation: Observation,
  workload: FailedWorkload,
  failures: readonly Finding[],
): Remedies {
  if (cannotNoticeFix(observation, workload)) {
    return { phrases: remediesWithoutUpdatedNode(workload), beginsWithWait: false };
  }

  const delay = whyFixWaits(observation);
  const nextSteps = listNextSteps(observation, workload, failures);
  const phrases = [
    delay,
    ...nextSteps.phrases,
    announceLapse(workload),
    announceOtherHost(observation),
    'to accept the version anyway,',
  ].filter((phrase) => phrase !== undefined);
  return { phrases, beginsWithWait: delay === undefined && nextSteps.beginsWithWait };
}

function remediesWithoutUpdatedNode({ name }: FailedWorkload): readonly string[] {
  return [
    'roll learns of a fixed version only from a node that it has updated, and none is left',
    `first repair the application if ${name} is at fault, or else give the Shoot a fixed version and wait until it is reconciled`,
    `only then accept the failure, and undo that as soon as one node is updated, or ${name} cannot stop another bad version`,
    'to accept it,',
  ];
}

/**
 * Says whether the window or the limit delays a fix. The node that is to take the fix reports only
 * the stop, so the user would not learn that otherwise.
 */
function whyFixWaits(observation: Observation): string | undefined {
  const { nodes, setAside, freeSlots } = observation.context;
  const nextFix = automaticNodes(nodes).find(
    (member) =>
      member.state === 'waiting' &&
      !takesNoSlot(setAside, member.name) &&
      takesFix(observation, member),
  );
  if (nextFix === undefined) return undefined;
  if (hasRunningUpdate(observation.context)) return undefined;

  const windowBlocker = windowClosed(observation);
  if (windowBlocker !== undefined) return `the fix waits, because ${windowBlocker.cause}`;

  // A node that is not `isWorking` counts against the limit already, so it may need no free slot.
  if (freeSlots === 0 && nextFix.isWorking) {
    return 'the fix waits until the unavailable nodes that use up maxUnavailable are back in service';
  }
  return undefined;
}

function listNextSteps(
  observation: Observation,
  workload: FailedWorkload,
  failures: readonly Finding[],
): Remedies {
  const cordonedFixes = observation.context.nodes.filter((member) =>
    isFixBlockedByCordon(observation, member),
  );
  if (cordonedFixes.length > 0) {
    const uncordon = `a fix waits until you uncordon ${formatAllNames(cordonedFixes)} (${seeExplain})`;
    return { phrases: [uncordon], beginsWithWait: false };
  }

  const wait = `the other nodes wait until ${workload.name} has run on an updated node`;
  const runsOnUpdatedNode = workload.wellSince !== undefined;
  if (runsOnUpdatedNode) {
    const keepRunning = `${wait} for a minute, and ten minutes since its last crash, so no action is needed if it keeps running`;
    return { phrases: [keepRunning], beginsWithWait: true };
  }

  const isFixUnderWay = workload.unattendedSince === undefined;
  const isStarting = failures.length === 0 && hasFindings(observation, workload);
  if (isFixUnderWay || isStarting) return { phrases: [wait], beginsWithWait: true };

  const beginsWithWait = workload.hasNewTarget === true;
  const phrases = [beginsWithWait ? wait : adviseRepair(observation, workload)];
  if (failures.length > 0) {
    phrases.push(...wayBackAdvice(observation, workload));
  } else if (isWorthTryingAgain(observation, workload)) {
    phrases.push(adviseTryingAgain(observation, workload));
  }
  return { phrases, beginsWithWait };
}

/** Whether the node would take a fix if it were not cordoned. */
function isFixBlockedByCordon(observation: Observation, member: RolloutNode): boolean {
  if (member.state !== 'waiting' || !member.marks.cordoned) return false;
  if (!takesFix(observation, member)) return false;

  const { context } = observation;
  const startsDespiteCordon =
    context.isCounted?.(member.node) === true && !context.isBlocked(member.node);
  return !startsDespiteCordon;
}

/** Whether a pod of the workload is failing or still starting on an updated node. */
export function hasFindings({ findings }: Observation, workload: FailedWorkload): boolean {
  return findings.some(({ pod }) => isPodOf(workload, pod));
}

/** The application may be at fault as well as the version, so its repair is named first. */
function adviseRepair({ context }: Observation, { name }: FailedWorkload): string {
  const repair = `repair the application if ${name} is at fault, or else give the pool a fixed version`;
  if (context.spec?.hasTarget !== true) return repair;
  return `${repair}; setting target back also helps, if apply can downgrade`;
}

/** Whether there is an updated node for a new pod, and no pod of the workload is down on one. */
function isWorthTryingAgain({ context, updated }: Observation, workload: FailedWorkload): boolean {
  if (updated.length === 0) return false;

  // The findings are not enough here. During an outage of the workload, a pod may fail on an
  // updated node without counting against that node.
  const isDown = (pod: Pod): boolean => isActive(pod) && !isReady(pod) && isPodOf(workload, pod);
  return !updated.some(({ name }) => context.podsOn(name).some(isDown));
}

function adviseTryingAgain(observation: Observation, workload: FailedWorkload): string {
  const startPod = `have a new pod of it start on ${describeNodeToTry(observation, workload)}`;

  const cordonedNodes = observation.updated.filter(({ marks }) => marks.cordoned);
  if (cordonedNodes.length === 0) return `to try it again, ${startPod}`;
  return `to try it again, uncordon ${formatAllNames(cordonedNodes)} and ${startPod} (${seeExplain})`;
}

function describeNodeToTry({ updated, harms = [] }: Observation, workload: FailedWorkload): string {
  const recoveredNodes = updated.filter((member) => hasRecoveredThere(harms, workload, member));
  if (recoveredNodes.length === 0) return 'an updated node';

  const names = formatAllNames(recoveredNodes, 'those on which it has recovered before');
  return `an updated node other than ${names}, which may no longer have the version`;
}

const maximumNames = 5;

/** Names all of the nodes or none, because acting on some of them is not enough. */
function formatAllNames(
  nodes: readonly RolloutNode[],
  ifTooMany = `${nodes.length} nodes`,
): string {
  if (nodes.length > maximumNames) return ifTooMany;

  const names = nodes.map(({ name }) => name);
  return names.sort().join(', ');
}

function announceLapse(workload: FailedWorkload): string | undefined {
  if (workload.goneSince === undefined) return undefined;

  const time = formatTime(lapsesAt(workload));
  return `unless the workload runs again, it stops blocking later versions at ${time}`;
}

function announceOtherHost(observation: Observation): string | undefined {
  const allowedAt = otherHostAllowedAt(observation);
  if (allowedAt === undefined) return undefined;

  return `every host with the version is gone or set aside, so one other host may be updated from ${formatTime(allowedAt)}`;
}
