// The risks that the drain check reports, and the checks that find them for one pod at a time.
// `NO_ROOM` and `RUNNING_JOB` depend on several pods together, and come from `room/` and `jobs.ts`.
import type { Pod, PodDisruptionBudget, PodVolume } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/internal';
import { controllerOf, isTerminating } from '../objects/helpers.js';
import { minute } from '../objects/time.js';
import { relaxBudgetHelp } from './budget-help.js';
import { describePermanentRefusal, type DrainBlocker, evictionBlocker } from './budgets.js';
import {
  findDoNotDisturbAnnotation,
  isSafeToEvict,
  safeToEvictAnnotation,
} from './do-not-disturb.js';
import { graceMillisecondsOf } from './grace.js';
import {
  endHoldHelp,
  isAwaitedJob,
  isAwaitedToItsEnd,
  isUnlimited,
  type PodHold,
} from './pod-holds.js';
import { needsReplacement, servesItsNode } from './pods.js';

/** A pod that a drain will disrupt, or that will hold the drain up. */
export interface DrainRisk {
  /** Name of the node that the pod runs on. */
  readonly node: string;
  /** `namespace/name`. */
  readonly pod: string;
  /** Stable code of the cause. */
  readonly kind:
    /**
     * Blocks: the pod's PodDisruptionBudget never allows an eviction, cannot be computed, or needs
     * a replacement pod that no other node can run. Only delays if an operator could move the pod.
     * Fix: Relax the PodDisruptionBudget, or add the node that is missing. More replicas help only
     * with a `minAvailable` below 100%.
     */
    | 'IMPOSSIBLE_BUDGET'
    /**
     * Blocks: several PodDisruptionBudgets cover the pod, so every eviction fails. Fix: Change
     * their selectors.
     */
    | 'SEVERAL_BUDGETS'
    /**
     * Delays: the pod's PodDisruptionBudget allows no eviction at the moment. Fix: Get the other
     * pods that it covers ready.
     */
    | 'BUDGET_USED_UP'
    /**
     * Delays: the pod's PodDisruptionBudget will wait for a replacement that fits on no other node,
     * so the drain will not end without more room. This is a forecast from requests and required
     * scheduling constraints, and no rollout waits because of it. `roll` misses most of these
     * cases, so run `drain-check` first. Fix: Add a node, or relax the pod's topology spread or its
     * PodDisruptionBudget.
     */
    | 'NO_ROOM'
    /**
     * Delays: the pod has a do-not-disturb annotation or matches `podHoldSelector`, and its node
     * waits until it has ended. Blocks if the selector matches a pod of a Deployment, StatefulSet
     * or DaemonSet. Disrupts if the wait has a limit, or if the node does not wait. Fix: Let the
     * pod finish.
     */
    | 'DO_NOT_DISTURB'
    /**
     * Delays: the pod has a finalizer other than that of the Job controller. Fix: Check that the
     * finalizer's controller is running.
     */
    | 'FINALIZER'
    /**
     * Delays: the pod's grace period is longer than 10 minutes. Disrupts if a forced drain would
     * cut the grace period short. Fix: Plan for that time, or lower the grace period. If the pool
     * deletes pods at its drain timeout, make that timeout longer than the grace period.
     */
    | 'LONG_GRACE_PERIOD'
    /**
     * Blocks: the pod has no controller, so its node waits until it is gone. Only delays if the
     * pod runs to completion or is starting. Disrupts if that wait has a limit, or if the node does
     * not wait. Fix: Save its work and delete it, or run it from a Deployment, StatefulSet or Job.
     */
    | 'BARE_POD'
    /**
     * Disrupts: the workload has no ready replica on another node. Jobs are not reported. Fix: Run
     * replicas on several nodes, or plan for the downtime.
     */
    | 'SINGLE_REPLICA'
    /**
     * Disrupts: the pod has an `emptyDir`, `ephemeral` or `hostPath` volume, or a volume that
     * is tied to its node. Not reported for an `emptyDir` in memory, or one that the cluster
     * autoscaler's `safe-to-evict` annotations cover. Fix: Copy what you need, or use a volume that
     * other nodes can mount.
     */
    | 'LOCAL_DATA'
    /**
     * Disrupts: the pod belongs to a job that has run for an hour, uses devices or spans nodes.
     * Only delays for any other job, which loses less than an hour. Fix: Let the job finish first.
     */
    | 'RUNNING_JOB'
    /**
     * Disrupts: the pod needs features that no other ready, schedulable node declares. Fix: First
     * update or add a node that declares them.
     */
    | 'MISSING_FEATURES';
  /**
   * `blocks`: waiting does not help. `delays`: the node or a short job takes longer. `disrupts`:
   * the workload loses data or availability.
   */
  readonly effect: 'blocks' | 'delays' | 'disrupts';
  /** The reason, as a phrase that follows the pod's name. */
  readonly detail: string;
  /** What to do about it. */
  readonly help: string;
  /**
   * The job's kind and name, and all nodes that the job runs on. Only `RUNNING_JOB` has this
   * field, because that risk is reported for just one pod of each job.
   */
  readonly job?: { readonly name: string; readonly nodes: readonly string[] };
}

/** What the checks need to know about the drain and about the rest of the cluster. */
export interface DrainFacts {
  /**
   * The time after which the drain deletes the remaining pods. It is `Infinity` if the drain never
   * does, and undefined if the timeout is unknown.
   */
  readonly drainTimeoutMilliseconds: number | undefined;
  /** The current time in RFC 3339. Undefined if it is unknown. */
  readonly now: string | undefined;
  /** Returns how the pod's node waits for it before the drain, if it does. */
  readonly holdOf: (pod: Pod) => PodHold | undefined;
  /** Returns the PodDisruptionBudgets that cover the pod. */
  readonly budgetsOf: (pod: Pod) => readonly PodDisruptionBudget[];
  /** Returns a blocker if the pod's budget needs replacement pods that no other node could take. */
  readonly deadlockOf: (pod: Pod) => DrainBlocker | undefined;
  /** Whether the policy deletes the pod despite a budget that never allows its eviction. */
  readonly isOverridden: (pod: Pod) => boolean;
  /**
   * Returns the ready replicas of the pod's workload, including the pod. The result is undefined if
   * the pod is not ready or has no controller, or if not all pods of the cluster are known.
   */
  readonly replicasOf: (pod: Pod) => ReadyReplicas | undefined;
  /** Returns the names of the pod's volume claims whose volumes no other node can mount. */
  readonly localClaims: (pod: Pod) => readonly string[];
  /** Returns the features that the pod needs, unless another available node declares them all. */
  readonly missingFeatures: (pod: Pod) => readonly string[];
}

/** The ready pods of one workload. */
export interface ReadyReplicas {
  readonly count: number;
  /** The names of the nodes that these pods run on. */
  readonly nodes: ReadonlySet<string>;
}

/** A risk without the names of its pod and node. */
type PodRisk = Omit<DrainRisk, 'node' | 'pod'>;

type RiskCheck = (pod: Pod, facts: DrainFacts) => PodRisk | undefined;

/** The risks of a pod are reported in this order. */
const allChecks: readonly RiskCheck[] = [
  checkBudget,
  checkDoNotDisturb,
  checkFinalizers,
  checkGracePeriod,
  checkBarePod,
  checkSingleReplica,
  (pod) => checkScratchVolumes(pod, 'emptyDir'),
  (pod) => checkScratchVolumes(pod, 'ephemeral'),
  checkHostPath,
  checkLocalClaims,
  checkFeatures,
];

/** A drain cannot harm a pod that is already terminating, but still has to wait for it. */
const terminatingPodChecks: readonly RiskCheck[] = [checkFinalizers, checkGracePeriod];

/** A pod that only serves its node has nothing to lose, and usually needs no eviction. */
const servingPodChecks: readonly RiskCheck[] = [checkDoNotDisturb, checkGracePeriod];

/** Lists the risks of a pod that has to leave its node. */
export function assessPod(pod: Pod, facts: DrainFacts): readonly PodRisk[] {
  // Nothing else can happen to a job that is never evicted.
  const hold = facts.holdOf(pod);
  if (hold !== undefined && isAwaitedJob(hold)) return [describeWait(hold)];

  return chooseChecks(pod)
    .map((check) => check(pod, facts))
    .filter((risk) => risk !== undefined);
}

function chooseChecks(pod: Pod): readonly RiskCheck[] {
  if (isTerminating(pod)) return terminatingPodChecks;
  return servesItsNode(pod) ? servingPodChecks : allChecks;
}

// Disruption budgets

/** Reports a pod whose PodDisruptionBudget refuses the eviction, and says whether waiting helps. */
function checkBudget(pod: Pod, facts: DrainFacts): PodRisk | undefined {
  const deadlock = facts.deadlockOf(pod);
  const isDeletedAtTimeout = facts.isOverridden(pod);
  const consequence = isDeletedAtTimeout ? ', so it is deleted when the drain times out' : '';

  // A deadlocked budget may allow the first evictions, so `evictionBlocker` would not report it.
  if (deadlock !== undefined) {
    return {
      kind: 'IMPOSSIBLE_BUDGET',
      effect: 'blocks',
      detail: `cannot leave: ${deadlock.detail} (${deadlock.budgets.join(', ')})${consequence}`,
      help: deadlock.help,
    };
  }

  const budgets = facts.budgetsOf(pod);
  const [budget] = budgets;
  const blocker = evictionBlocker(pod, budgets);
  if (budget === undefined || blocker === undefined) return undefined;

  const budgetNames = blocker.budgets.join(', ');
  if (blocker.code === 'SEVERAL_BUDGETS') {
    return {
      kind: 'SEVERAL_BUDGETS',
      effect: 'blocks',
      detail: `is covered by several disruption budgets (${budgetNames}), so every eviction fails`,
      help: blocker.help,
    };
  }

  // An operator often keeps such a budget on purpose, and moves the pod itself during the drain. If
  // the policy would delete the pod at the timeout, the report has to warn of the deletion instead.
  const refusal = `is covered by disruption budget ${budgetNames}, which allows no eviction`;
  const isRefusedUntilMoved = blocker.code === 'IMPOSSIBLE_BUDGET' && !isDeletedAtTimeout;
  if (isRefusedUntilMoved && canOperatorMove(pod, facts)) {
    return {
      kind: 'IMPOSSIBLE_BUDGET',
      effect: 'delays',
      detail: `${refusal} until its operator lets the pod go`,
      help: `most operators do so during the drain; if this one does not, ${relaxBudgetHelp(pod, budget)}`,
    };
  }

  // A budget that is only used up also blocks, if it will still refuse once its pods are healthy.
  const permanentReason = describePermanentRefusal(budget);
  if (permanentReason !== undefined) {
    return {
      kind: 'IMPOSSIBLE_BUDGET',
      effect: 'blocks',
      detail: `${refusal} ${permanentReason}${consequence}`,
      help: blocker.help,
    };
  }

  return {
    kind: blocker.code,
    effect: 'delays',
    detail: `${refusal} right now`,
    help: blocker.help,
  };
}

/**
 * Whether an operator runs the pod, and could move or replace it. That is assumed for a pod that is
 * not restarted in place, such as that of a virtual machine, and for a pod with a ready replica on
 * another node, such as a database primary with a standby.
 */
function canOperatorMove(pod: Pod, facts: DrainFacts): boolean {
  // The API group of a custom resource must contain a dot, which `apps` and `batch` do not.
  const isOwnedByCustomResource = String(controllerOf(pod)?.apiVersion).includes('.');
  if (!isOwnedByCustomResource) return false;
  if (runsToCompletion(pod)) return true;

  const replicas = facts.replicasOf(pod);
  return replicas !== undefined && replicas.nodes.size > 1;
}

// Pods that need time to leave

function describeWait(hold: PodHold): PodRisk {
  const { pod, cause, why, isJob } = hold;
  const end = needsReplacement(pod) ? 'has ended, and for ever if it is a service' : 'has ended';
  const isBareService = !isJob && controllerOf(pod) === undefined;
  return {
    kind: cause === 'no-controller' || isBareService ? 'BARE_POD' : 'DO_NOT_DISTURB',
    effect: isJob ? 'delays' : 'blocks',
    detail: `${why}, so its node waits until it ${isJob ? end : 'is gone'}`,
    help: endHoldHelp(hold),
  };
}

/** Reports a pod that has a do-not-disturb annotation, or that the policy selects. */
export function checkDoNotDisturb(pod: Pod, { now, holdOf }: DrainFacts): PodRisk | undefined {
  const hold = holdOf(pod);
  if (hold !== undefined && isAwaitedToItsEnd(hold)) return describeWait(hold);

  const request = hold?.cause === 'selector' ? hold.why : describeRequest(pod, now);
  if (request === undefined) return undefined;

  if (hold !== undefined && isUnlimited(hold)) {
    return {
      kind: 'DO_NOT_DISTURB',
      effect: 'delays',
      detail: `${request}, so its node waits until the annotation expires`,
      help: endHoldHelp(hold),
    };
  }
  return {
    kind: 'DO_NOT_DISTURB',
    effect: 'disrupts',
    detail:
      hold === undefined
        ? `${request}, but this drain does not wait for it`
        : `${request}, but is evicted after a wait of ${durationText(hold.timeout)}`,
    help: `to let it finish, hold the node${hold === undefined ? '' : ' or set a longer podHoldTimeout'}`,
  };
}

function describeRequest(pod: Pod, now: string | undefined): string | undefined {
  // Without a current time, an annotation with a duration counts as not yet expired.
  const mark = findDoNotDisturbAnnotation(pod, Date.parse(now ?? '') || undefined);
  if (mark === undefined || isSafeToEvict(pod)) return undefined;
  return `asks not to be evicted (${mark.key}=${mark.value})`;
}

/** Every pod of a Job has this finalizer, and the Job controller removes it promptly. */
const jobTrackingFinalizer = 'batch.kubernetes.io/job-tracking';

function checkFinalizers({ metadata }: Pod): PodRisk | undefined {
  const finalizers = metadata?.finalizers?.filter((name) => name !== jobTrackingFinalizer) ?? [];
  if (finalizers.length === 0) return undefined;

  return {
    kind: 'FINALIZER',
    effect: 'delays',
    detail: `cannot be deleted until its finalizers are removed (${finalizers.join(', ')})`,
    help: 'check that the controller responsible for them is running',
  };
}

const longGraceMilliseconds = 10 * minute;

/** Reports a grace period that the drain timeout cuts short, or that makes the drain slow. */
function checkGracePeriod(pod: Pod, facts: DrainFacts): PodRisk | undefined {
  const grace = graceMillisecondsOf(pod);
  const timeout = facts.drainTimeoutMilliseconds;
  if (timeout !== undefined && grace > timeout) {
    return {
      kind: 'LONG_GRACE_PERIOD',
      effect: 'disrupts',
      detail: `has a grace period of ${durationText(grace)}, but is killed when the drain times out after ${durationText(timeout)}`,
      help: 'raise the drain timeout or lower terminationGracePeriodSeconds',
    };
  }
  if (grace <= longGraceMilliseconds) return undefined;

  // A known timeout is long enough at this point. The user has to check an unknown one.
  const timeoutHint = timeout === undefined ? " in the pool's drain timeout" : '';
  return {
    kind: 'LONG_GRACE_PERIOD',
    effect: 'delays',
    detail: `may take up to ${durationText(grace)} to terminate`,
    help: `allow for that time${timeoutHint}, or lower terminationGracePeriodSeconds`,
  };
}

// Workloads that go down

function checkBarePod(pod: Pod, facts: DrainFacts): PodRisk | undefined {
  if (controllerOf(pod) !== undefined) return undefined;

  // `checkDoNotDisturb` reports a wait without an end.
  const hold = facts.holdOf(pod);
  if (hold !== undefined && isAwaitedToItsEnd(hold)) return undefined;

  if (hold?.cause === 'no-controller' && isUnlimited(hold)) {
    return {
      kind: 'BARE_POD',
      effect: 'delays',
      detail: `${hold.why}, so its node waits an hour for it to start, and then until it is gone`,
      help: endHoldHelp(hold),
    };
  }
  return {
    kind: 'BARE_POD',
    effect: 'disrupts',
    detail: 'has no controller, so it is not recreated after eviction',
    help: 'save its work, or run it from a Deployment, StatefulSet or Job',
  };
}

/** Reports a pod whose workload has no ready replica on another node. Jobs are not reported. */
function checkSingleReplica(pod: Pod, facts: DrainFacts): PodRisk | undefined {
  const owner = controllerOf(pod);
  if (owner === undefined || runsToCompletion(pod)) return undefined;

  const replicas = facts.replicasOf(pod);
  if (replicas?.nodes.size !== 1) return undefined;

  if (replicas.count === 1) {
    return {
      kind: 'SINGLE_REPLICA',
      effect: 'disrupts',
      detail: `is the only ready replica of ${owner.kind} ${owner.name}, which is down until a replacement is ready`,
      help: 'add a replica, or plan for the downtime',
    };
  }
  return {
    kind: 'SINGLE_REPLICA',
    effect: 'disrupts',
    detail: `shares its node with every other ready replica of ${owner.kind} ${owner.name}, which may be down until a replacement is ready`,
    help: 'spread the replicas over several nodes',
  };
}

/**
 * Whether the pod's controller runs finite work rather than a service. That is assumed if the
 * controller's kind ends in `Job`, or if the pod is not restarted when it succeeds.
 */
export function runsToCompletion(pod: Pod): boolean {
  const kind = controllerOf(pod)?.kind;
  if (kind === undefined) return false;

  // Some callers pass pods that have not been checked, so `kind` may not be a string.
  const isJobKind = String(kind).endsWith('Job');
  return isJobKind || !needsReplacement(pod);
}

function checkFeatures(pod: Pod, facts: DrainFacts): PodRisk | undefined {
  const features = facts.missingFeatures(pod);
  if (features.length === 0) return undefined;

  return {
    kind: 'MISSING_FEATURES',
    effect: 'disrupts',
    detail: `needs ${features.join(' and ')}, which no other node that it may run on declares`,
    help: 'first update or add another node that declares what it needs',
  };
}

// Data on the node

/** The cluster autoscaler's pod annotations that allow the loss of `emptyDir` volumes. */
export const safeToEvictAnnotations = {
  /** The value `true` allows the loss of all these volumes. */
  allVolumes: safeToEvictAnnotation,
  /** The value lists the names of the volumes, separated by commas. */
  listedVolumes: 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes',
} as const;

/** Reports the volumes of a type that Kubernetes deletes together with the pod. */
function checkScratchVolumes(pod: Pod, type: 'emptyDir' | 'ephemeral'): PodRisk | undefined {
  const volumes = withoutDisposableEmptyDirs(volumesOfType(pod, type), pod);
  if (volumes.length === 0) return undefined;

  return {
    kind: 'LOCAL_DATA',
    effect: 'disrupts',
    detail: `loses the data in its ${type} volumes (${joinNames(volumes)})`,
    help: 'copy what you need, or use a persistent volume',
  };
}

/**
 * Leaves out the `emptyDir` volumes that are in memory, such as `/dev/shm`, and those that the
 * pod's annotations declare safe to lose. Otherwise a real cluster could hardly pass the check.
 */
function withoutDisposableEmptyDirs(volumes: readonly PodVolume[], pod: Pod): readonly PodVolume[] {
  const annotations = pod.metadata?.annotations ?? {};
  const areAllSafeToLose = annotations[safeToEvictAnnotations.allVolumes] === 'true';
  const nameList = annotations[safeToEvictAnnotations.listedVolumes] ?? '';
  const namesSafeToLose = new Set(nameList.split(',').map((name) => name.trim()));

  return volumes.filter((volume) => {
    if (volume.emptyDir === undefined) return true;
    const isSafeToLose = areAllSafeToLose || namesSafeToLose.has(volume.name);
    return !isSafeToLose && !isInMemory(volume);
  });
}

function isInMemory({ emptyDir }: PodVolume): boolean {
  // The medium may be absent, and may end in a page size, as `HugePages-2Mi` does.
  const medium = String(emptyDir?.medium);
  return medium.startsWith('Memory') || medium.startsWith('HugePages');
}

function checkHostPath(pod: Pod): PodRisk | undefined {
  const volumes = volumesOfType(pod, 'hostPath');
  if (volumes.length === 0) return undefined;

  return {
    kind: 'LOCAL_DATA',
    effect: 'disrupts',
    detail: `leaves the data in its hostPath volumes (${joinNames(volumes)}) behind on the node`,
    help: 'check that it can start elsewhere without that data',
  };
}

function checkLocalClaims(pod: Pod, facts: DrainFacts): PodRisk | undefined {
  const claims = facts.localClaims(pod);
  if (claims.length === 0) return undefined;

  return {
    kind: 'LOCAL_DATA',
    effect: 'disrupts',
    detail: `has persistent volumes that no other node can mount (${claims.join(', ')})`,
    help: 'check that the workload can do without this pod and its data until the node is back',
  };
}

function volumesOfType({ spec }: Pod, type: string): readonly PodVolume[] {
  return spec?.volumes?.filter((volume) => volume[type] !== undefined) ?? [];
}

function joinNames(volumes: readonly PodVolume[]): string {
  return volumes.map(({ name }) => name).join(', ');
}
