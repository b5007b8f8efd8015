// What follows while a failed workload blocks the version: only a fix starts a node, and after ten
// minutes an alert is raised.
import type { Pod } from '@gardener-inplace/api';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { isReady, own } from '../../objects/helpers.js';
import { minute, shownTime, parseTime, timestamp } from '../../objects/time.js';
import { actionsAt, timeoutOfAction } from '../../policy/actions.js';
import { automatic, type RolloutNode } from '../node.js';
import { hasRecoveredThere, showsFailure } from '../observe/failed-workloads.js';
import { lapsesAt } from '../observe/lapse.js';
import { hasLaterVersion } from '../observe/later-versions.js';
import { isActive } from '../observe/pods.js';
import { shortestRun } from '../observe/stop-ends.js';
import type { Observation } from '../observation.js';
import { isPodOf, workloadTitle } from '../observe/workload-names.js';
import { type FailedWorkload, hasLapsed } from '../record/failed-workload.js';
import type { BlockerOfPolicy, WindowWarning } from '../outcome.js';
import type { Call } from '../record/calls.js';
import { isLeftOut } from '../record/set-aside.js';
import { cannotNoticeFix, otherHostAt, takesFix } from './fixes.js';
import { windowClosed } from './policy.js';
import { seeExplain, wayBackAdvice } from './way-back.js';

const alertMilliseconds = 10 * minute;
/** A message names this many nodes. */
const mostNames = 5;

// The exported types list only the codes that they began with.
const asPolicyBlocker = (blocker: Blocker): BlockerOfPolicy => blocker as BlockerOfPolicy;

/** The gate. */
export const versionStop = (observation: Observation): BlockerOfPolicy | undefined =>
  clearestBlocker(observation, observation.stops);

/** A workload whose pods still fail says the most. */
function clearestBlocker(
  observation: Observation,
  workloads: readonly FailedWorkload[],
): BlockerOfPolicy | undefined {
  const workload =
    workloads.find((each) => observation.findings.some(({ pod }) => isPodOf(each, pod))) ??
    workloads[0];
  return workload && describeStop(observation, workload);
}

/** Says what was seen, and not who is at fault. */
function describeStop(observation: Observation, workload: FailedWorkload): BlockerOfPolicy {
  const { name, nodes, seenAt, wellSince } = workload;
  const failing = observation.findings.filter(
    (each) => isPodOf(workload, each.pod) && showsFailure(each),
  );
  const node = failing[0]?.node.name ?? nodes[0];
  const since =
    wellSince === undefined
      ? 'has not run on an updated node since'
      : 'has only just begun to run on an updated node';
  const cause =
    failing[0]?.cause ??
    `${workloadTitle(workload)} failed at ${shownTime(seenAt)} (${workload.seen}), and ${since}`;
  const pods = failing.flatMap(({ pod }) => pod ?? []);
  const intro = remediesFor(observation, workload, pods).join('; ');
  const isCanary = observation.progress.canaries.includes(node ?? '');
  const role = isCanary ? 'canary' : 'updated node';
  const place = node === undefined ? 'an updated node' : `${role} ${node}`;
  const wayOut = advice({
    type: 'accept',
    ...(node !== undefined && { node }),
    workload: name,
    intro,
  });
  return asPolicyBlocker(
    blocked(isCanary ? 'CANARY_UNHEALTHY' : 'PODS_NOT_STARTING', `on ${place}, ${cause}`, wayOut),
  );
}

/**
 * Each can be read by itself, because the plugin shows them as a list. The last one leads up to
 * accepting the failure.
 */
function remediesFor(
  observation: Observation,
  workload: FailedWorkload,
  failing: readonly Pod[],
): readonly string[] {
  if (cannotNoticeFix(observation, workload)) {
    return [
      'roll learns of a fixed version only from a node that it has updated, and none is left',
      `first repair the application if ${workload.name} is at fault, or else give the Shoot a fixed version and wait until it is reconciled`,
      `only then accept the failure, and undo that as soon as one node is updated, or ${workload.name} cannot stop another bad version`,
      'to accept it,',
    ];
  }
  return [
    ...whyFixWaits(observation),
    ...nextSteps(observation, workload, failing),
    ...comingLapse(workload),
    ...comingHost(observation),
    'to accept the version anyway,',
  ];
}

/**
 * The reason of a node that is to take a fix is the stop itself, and would hide the window or the
 * limit.
 */
function whyFixWaits(observation: Observation): readonly string[] {
  const { nodes, setAside, freeSlots } = observation.context;
  const isDue = (member: RolloutNode): boolean =>
    member.state === 'waiting' &&
    !isLeftOut(setAside, member.name) &&
    takesFix(observation, member);
  const due = automatic(nodes).find(isDue);
  if (due === undefined || nodes.some(({ state }) => state === 'updating')) return [];
  const window = windowClosed(observation);
  if (window !== undefined) return [`the fix waits, because ${window.cause}`];
  return freeSlots === 0 && due.isWorking
    ? ['the fix waits until the unavailable nodes that use up maxUnavailable are back in service']
    : [];
}

const comingLapse = (workload: FailedWorkload): readonly string[] =>
  workload.goneSince === undefined
    ? []
    : [
        `unless the workload runs again, it stops blocking later versions at ${shownTime(lapsesAt(workload))}`,
      ];

function comingHost(observation: Observation): readonly string[] {
  const time = otherHostAt(observation);
  return time === Infinity
    ? []
    : [
        `every host with the version is gone or set aside, so one other host may be updated from ${shownTime(time)}`,
      ];
}

/** Names all of the nodes or none, because acting on a part of them is not enough. */
function formatAllNames(
  nodes: readonly RolloutNode[],
  ifTooMany = `${nodes.length} nodes`,
): string {
  const names = nodes.map(({ name }) => name).sort();
  return names.length > mostNames ? ifTooMany : names.join(', ');
}

/** The version is only one of two suspects, so the application's repair comes first. */
function nextSteps(
  observation: Observation,
  workload: FailedWorkload,
  failing: readonly Pod[],
): readonly string[] {
  const { context, findings, updated } = observation;
  const { name, hasNewTarget, unattendedSince, wellSince } = workload;
  const startsCordoned = ({ node }: RolloutNode): boolean =>
    context.isCounted?.(node) === true && context.isBlocked?.(node) !== true;
  const held = context.nodes.filter(
    (member) =>
      member.state === 'waiting' &&
      member.marks.cordoned &&
      takesFix(observation, member) &&
      !startsCordoned(member),
  );
  if (held.length > 0) {
    return [`a fix waits until you uncordon ${formatAllNames(held)} (${seeExplain})`];
  }
  const wait = `the other nodes wait until ${name} has run on an updated node`;
  const isStarting = failing.length === 0 && findings.some(({ pod }) => isPodOf(workload, pod));
  if (wellSince !== undefined) {
    return [
      `${wait} for a minute, and ten minutes since its last crash, so no action is needed if it keeps running`,
    ];
  }
  if (unattendedSince === undefined || isStarting) return [wait];

  const downgrade =
    context.statesTarget === true ? '; setting target back also helps, if apply can downgrade' : '';
  const fix = `repair the application if ${name} is at fault, or else give the pool a fixed version${downgrade}`;
  const repair = hasNewTarget === true ? wait : fix;
  if (failing.length > 0) return [repair, ...wayBackAdvice(observation, workload)];
  // During an outage, a pod may fail on an updated node without counting against that node.
  const isDown = (pod: Pod): boolean => isActive(pod) && !isReady(pod) && isPodOf(workload, pod);
  if (updated.length === 0 || updated.some((each) => context.podsOn(each.name).some(isDown))) {
    return [repair];
  }
  const cordoned = updated.filter(({ marks }) => marks.cordoned);
  const uncordon = cordoned.length === 0 ? '' : `uncordon ${formatAllNames(cordoned)} and `;
  const recoveredNodes = updated.filter((each) =>
    hasRecoveredThere(observation.harms ?? [], workload, each),
  );
  const recovered = formatAllNames(recoveredNodes, 'those on which it has recovered before');
  const except =
    recoveredNodes.length === 0
      ? ''
      : ` other than ${recovered}, which may no longer have the version`;
  const tryAgain = `to try it again, ${uncordon}have a new pod of it start on an updated node${except}`;
  return [repair, cordoned.length === 0 ? tryAgain : `${tryAgain} (${seeExplain})`];
}

/** A workload that has failed for less than five minutes, and now seems to run. */
export function stabilizingWorkload({
  failedWorkloads,
  context,
}: Observation): BlockerOfPolicy | undefined {
  const stableAt = ({ wellSince }: FailedWorkload): number =>
    (parseTime(wellSince) ?? -Infinity) + shortestRun;
  const workload = failedWorkloads.find(
    (each) => each.stands !== true && context.time < stableAt(each),
  );
  if (workload === undefined) return undefined;
  const until = timestamp(stableAt(workload));
  const cause = `on updated node ${workload.nodes[0]}, ${workloadTitle(workload)} has only just stopped failing`;
  return asPolicyBlocker(
    blocked('PODS_NOT_STARTING', cause, {
      help: `the rollout goes on at ${shownTime(until)} if that lasts`,
      until,
    }),
  );
}

/** While a stop is active, it would be wrong to say that later versions go on. */
export const lapsedStops = ({ failedWorkloads, stops }: Observation): readonly WindowWarning[] =>
  failedWorkloads
    .filter((each) => hasLapsed(each) && stops.length === 0)
    .map((workload) => {
      const { seen: description, seenAt, goneSince, nodes } = workload;
      const warning = {
        code: 'WORKLOAD_GONE',
        detail:
          `${workloadTitle(workload)} failed on an earlier version at ${shownTime(seenAt)} (${description}), ` +
          `and had no pod, or failed on old nodes too, for seven days from ${shownTime(goneSince!)}`,
        help: 'later versions go on, and begin with a canary; if you deploy or repair it, check that it runs',
        nodes,
      };
      // The exported types list only the codes that they began with.
      return warning as WindowWarning;
    });

const dueAt = ({ unattendedSince }: FailedWorkload): number =>
  (parseTime(unattendedSince) ?? Infinity) + alertMilliseconds;

/** When a stop begins, ends or raises an alert even if no object changes, in milliseconds. */
export function stopChangeTimes(observation: Observation): readonly number[] {
  const { findings, failedWorkloads, stops, context } = observation;
  return [
    ...findings.flatMap(({ until }) => until ?? []),
    ...stops.map(dueAt),
    ...stops.filter((each) => hasLaterVersion(context, each)).map(lapsesAt),
    otherHostAt(observation),
    // The time of a failure that is under way is added up at each plan.
    ...failedWorkloads
      .filter((each) => each.failingSince ?? each.wellSince)
      .map(() => context.time + minute / 4),
  ].filter((each) => each > context.time && each < Infinity);
}

/** A workload that began to run in time is only waited for. */
export const overdueStops = ({ context, stops }: Observation): readonly FailedWorkload[] =>
  stops.filter(
    (each) => context.time >= dueAt(each) && (parseTime(each.wellSince) ?? Infinity) > dueAt(each),
  );

/** The alert, the notifications that are still to be sent for it, and the workloads to store. */
export function planAlert(observation: Observation) {
  const { context, progress } = observation;
  const overdue = overdueStops(observation);
  const [first] = overdue;
  if (first === undefined) {
    return { alert: undefined, calls: [], failedWorkloads: progress.failedWorkloads };
  }
  const alert = clearestBlocker(observation, overdue)!;
  const node = alert.action?.node ?? '';
  const alreadyNotified = new Set(overdue.flatMap(({ notified = [] }) => notified));
  const unsent = actionsAt(context.policy.hooks, 'after').filter(
    ({ name, notification }) => notification === true && !alreadyNotified.has(name),
  );
  const calls = unsent.map((action): Call => {
    const id = `hook/${action.name}/verdict/${first.name}/${first.unattendedSince}`;
    const news = {
      outcome: 'failed',
      cause: alert.detail,
      node,
      target: context.nodeNamed(node)?.target,
    } as const;
    const othersAway = progress.running.length;
    return {
      id,
      kind: 'hook',
      name: action.name,
      when: 'after',
      ...news,
      othersAway,
      action,
      timeoutMilliseconds: timeoutOfAction(action),
    };
  });
  const isAnswered = ({ id }: Call): boolean => own(context.answers, id) !== undefined;
  const notified = [...alreadyNotified, ...calls.filter(isAnswered).map(({ name }) => name)];
  const noted = (workload: FailedWorkload): FailedWorkload =>
    overdue.includes(workload) && notified.length > 0 ? { ...workload, notified } : workload;
  return {
    alert,
    calls: calls.filter((call) => !isAnswered(call)),
    failedWorkloads: progress.failedWorkloads?.map(noted),
  };
}
