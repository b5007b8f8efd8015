import { marks, type Pod } from '@gardener-inplace/api';
import { parseRequestTarget } from '@gardener-inplace/node-state/internal';
import { skippedDelay } from '../node/load-balancers.js';
import { nameOf } from '../objects/helpers.js';
import { inOrder } from '../objects/read.js';
import { parseTime, timestamp } from '../objects/time.js';
import { awaitsVersion, nodeInState, type RolloutNode } from './node.js';
import { faultsInNewRollout } from './observe/past-faults.js';
import { knownVersions } from './observe/known-versions.js';
import { followProof } from './proof/canaries.js';
import { type ProofFacts, deriveProofRoles } from './proof/state.js';
import {
  noProgress,
  packTracks,
  type PoolMemory,
  type RolloutProgress,
  type Track,
  unpackTracks,
} from './record/progress.js';
import { isLeftOut } from './record/set-aside.js';
import type { StartContext } from './types.js';
import { followAffectedNodes } from './observe/affected-nodes.js';
import { inNewRollout, storedWorkloads } from './observe/failed-workloads.js';
import { observeHealth } from './observe/unhealthy-nodes.js';
import { shouldBeReady } from './observe/pods.js';
import { provenWorkloads } from './observe/proven.js';
import { type Tracking, trackNodes } from './observe/tracks.js';
import { type WorkloadHealth, createWorkloadHealth } from './observe/workload-health.js';
import { type RecoveryProblem, recoveryProblem } from './observe/workloads.js';

/**
 * A spread drops protected members, so `{ ...observation, findings: [] }` does not compile as an
 * `Observation`.
 */
class Unedited {
  declare protected readonly isUnedited: true;
}

/**
 * What the objects prove about a rollout. Only `observe` makes one. To skip a gate, clear its cell
 * in gates/table.ts.
 */
export interface Observation extends Unedited, ProofFacts {
  /** Why the last wave has not recovered, with `waitForPods`. */
  readonly recovery: RecoveryProblem | undefined;
  /**
   * Once every node is done: a pod that a drain has moved, and that may have been waiting for the
   * last node.
   */
  readonly unplaced: Pod | undefined;
}

const measuredNodes = 5;
/** Also the largest wave with `waitForPods`. */
export const rememberedNodes = 100;

/** Brings the stored progress up to date with what the nodes show. */
export function observe(given: StartContext): Observation {
  const { progress: stored = { ...noProgress, ...given.memory }, rules, policy, now } = given;
  const isNew = given.isNewRollout === true || wasChangedAgain(given, stored);
  const { durations, netDurations } = stored.expected === rules.expected ? stored : noProgress;
  // The pods that the last version took down are still missed, and their absence is no reason to
  // ignore a failure.
  const { workloads, workloadFacts, unseenSince: since } = stored;
  const failed = storedWorkloads(given, stored);
  const carried = {
    ...(isNew
      ? {
          ...noProgress,
          ...extractMemory(given, stored),
          workloads,
          workloadFacts,
          unseenSince: since,
        }
      : stored),
    durations,
    netDurations,
    expected: rules.expected,
    failedWorkloads: isNew ? inNewRollout(given, failed) : failed,
    harms: isNew ? faultsInNewRollout(given, stored) : stored.harms,
    unproven: undefined,
  };
  const roles = deriveProofRoles(carried, rules);
  const base = { ...carried, proven: provenWorkloads(given, carried, roles.soaking) };
  const earlier = isNew ? withoutUnreleasedSlots(given, stored) : unpackTracks(stored);
  const workloadHealth = createWorkloadHealth(given, base, knownVersions(given, base, earlier));
  const tracking = trackNodes(given, base, earlier, { workloadHealth, roles });
  const context = withUnreleasedSlots(given, tracking, base.zone);
  const health = observeHealth(given, base, tracking);
  const failedWorkloads = health.failedWorkloads.length > 0 ? health.failedWorkloads : undefined;
  const affectedNodes = followAffectedNodes(given, base, [
    ...health.stops,
    ...health.failedWorkloads.filter((each) => each.failingSince),
  ]);
  const observed = {
    ...observeNodes(context, base),
    ill: health.ill,
    harms: health.harms,
    failedWorkloads,
    exposed: affectedNodes,
  };
  const progress = followProof(given, context, observed, { ...tracking, ...health });

  const wave = policy.waitForPods === true ? progress.lastWave : [];
  const isKept = ({ name, state }: Track): boolean =>
    state !== 'back' || progress.canaries.includes(name) || wave.includes(name);
  const tracks = new Map([...tracking.tracks].filter(([, track]) => isKept(track)));
  const isWaveOver =
    policy.waitForPods === true && !context.nodes.some(({ state }) => state === 'updating');
  const onWave = () =>
    wave.flatMap((name) =>
      given.setAside?.has(name)
        ? []
        : workloadHealth.regressionsOn(name, tracks.get(name)).map(({ pod }) => pod),
    );
  const recovery = isWaveOver ? recoveryProblem(context, progress, onWave()) : undefined;
  // Kept by a conductor that can read the workload, or it and one that cannot would overwrite each
  // other.
  const unseenSince =
    recovery?.missing && (since ?? (recovery.missing === 'unseen' ? now : undefined));
  const unplaced = unplacedPod(context, workloadHealth);
  return Object.assign(new Unedited(), tracking, health, {
    tracks,
    context,
    recovery,
    unplaced,
    progress: {
      ...progress,
      unseenSince,
      unplacedSince: unplaced && (base.unplacedSince ?? now),
      ...packTracks([...tracks.values()]),
    },
  });
}

function unplacedPod(
  { progress, nodes, pods = [] }: StartContext,
  workloadHealth: WorkloadHealth,
): Pod | undefined {
  if (progress === undefined || nodes.some(({ state }) => state !== 'done')) return undefined;
  return inOrder(pods.filter((pod) => !pod.spec?.nodeName && shouldBeReady(pod))).find(
    (pod) => workloadHealth.isMissed(pod) && !workloadHealth.isIgnored(pod, 'fails'),
  );
}

/** What outlasts a new target, and the end of a rollout. */
export function extractMemory(
  { isRecurring }: Pick<StartContext, 'isRecurring'>,
  progress: RolloutProgress,
): PoolMemory {
  const { wasReady, broken, ill, failedWorkloads, exposed, proven, harms, lastEndedAt } = progress;
  return {
    wasReady,
    broken,
    ill,
    failedWorkloads,
    exposed,
    proven,
    harms,
    lastEndedAt: isRecurring === true ? lastEndedAt : undefined,
  };
}

/** A node that has finished only a requested update asks for the first time. */
function asksAgain(member: RolloutNode | undefined): boolean {
  if (member === undefined || !awaitsVersion(member)) return false;
  const request = parseRequestTarget(member.marks.lastUpdate);
  return request === undefined || request.base === member.target;
}

/** A node that had finished needs an update again, so the pool was changed once more. */
const wasChangedAgain = (
  { nodeNamed }: StartContext,
  { lastWave, canaries, running }: RolloutProgress,
): boolean =>
  [...lastWave, ...canaries].some(
    (name) => asksAgain(nodeNamed(name)) && !running.some((each) => each.name === name),
  );

/**
 * A new target releases the slots that nodes kept because of the old one. Baselines stay: the next
 * version must undo the damage, not match it.
 */
const withoutUnreleasedSlots = (
  { nodeNamed }: StartContext,
  progress: RolloutProgress,
): readonly Track[] =>
  unpackTracks(progress).flatMap((track) => {
    const member = nodeNamed(track.name);
    // No version brings back the vote of a lost control plane node.
    if (member === undefined && track.isControlPlane === true) return track;
    const uid = member?.node.metadata?.uid ?? '';
    return member === undefined
      ? []
      : [{ ...track, uid, state: 'waiting' as const, since: undefined, hasFailed: false }];
  });

function withUnreleasedSlots(
  context: StartContext,
  { tracks, unreleasedSlots }: Tracking,
  zone: string | undefined,
): StartContext {
  if (unreleasedSlots.size === 0 && (context.setAside?.size ?? 0) === 0) return context;
  const changed = new Map<string, RolloutNode>();
  for (const name of context.setAside?.keys() ?? []) {
    const member = context.nodeNamed(name);
    const isOpen = member?.state !== 'done' || (tracks.get(name)?.state ?? 'back') !== 'back';
    if (member !== undefined && isOpen && isLeftOut(context.setAside, name)) {
      changed.set(name, nodeInState(member.node, 'waiting', member.selection));
    }
  }
  for (const [name, { isFailed }] of unreleasedSlots) {
    const member = context.nodeNamed(name);
    const node = member?.node ?? { metadata: { name, labels: { [marks.zone]: zone ?? '' } } };
    changed.set(name, {
      ...nodeInState(node, isFailed ? 'failed' : 'updating', member?.selection),
      isOnRequest: member?.isOnRequest === true,
    });
  }
  const nodes = [
    ...context.nodes.filter(({ node }) => !changed.has(nameOf(node))),
    ...changed.values(),
  ];
  return { ...context, nodes, nodeNamed: (name) => changed.get(name) ?? context.nodeNamed(name) };
}

function observeNodes(
  { nodes, nodeNamed, time, rules }: StartContext,
  progress: RolloutProgress,
): RolloutProgress {
  const started = new Map(progress.running.map((each) => [each.name, each]));
  const running = nodes
    .filter(({ state }) => state === 'updating' || state === 'failed')
    .map(
      ({ node, state }) =>
        (state === 'updating' ? started.get(nameOf(node)) : undefined) ?? { name: nameOf(node) },
    );
  const finished = progress.running.flatMap(({ name, since, grace = 0 }) => {
    const member = nodeNamed(name);
    if (member?.state !== 'done') return [];
    const ended = Math.min(time, parseTime(member.endedAt) ?? time);
    // A requested update has nothing to install, or was withdrawn.
    const duration =
      since === undefined || member.isOnRequest === true
        ? 0
        : ended - Date.parse(since) + skippedDelay(member.node, rules.loadBalancerDelay);
    return [{ name, ended, grace, duration }];
  });
  if (finished.length === 0) return { ...progress, running };
  const measured = finished
    .filter(({ duration }) => duration > 0)
    .sort((a, b) => a.duration - b.duration);
  const durations = [...progress.durations, ...measured.map(({ duration }) => duration)].slice(
    -measuredNodes,
  );
  // The pods may have used only a part of their grace period, so the rest is not taken to be faster
  // than expected.
  const net = measured.map(({ duration, grace }) =>
    Math.max(duration - grace, Math.min(duration, rules.expected)),
  );
  const netDurations = [...(progress.netDurations ?? progress.durations), ...net].slice(
    -measuredNodes,
  );
  return {
    ...progress,
    running,
    lastWave: [...new Set([...progress.lastWave, ...finished.map(({ name }) => name)])].slice(
      -rememberedNodes,
    ),
    lastEndedAt: timestamp(
      Math.max(parseTime(progress.lastEndedAt) ?? 0, ...finished.map(({ ended }) => ended)),
    ),
    durations,
    netDurations: netDurations.join() === durations.join() ? undefined : netDurations,
  };
}
