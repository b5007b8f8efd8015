import type { Pod, PodDisruptionBudget, PodVolume } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';
import { controllerOf } from '../objects/helpers.js';
import { openingHelp } from './budget-help.js';
import { type DrainBlocker, evictionBlocker, permanentRefusal } from './budgets.js';
import { graceOf } from './grace.js';
import { doNotDisturbMark } from './pods.js';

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
     * so the drain will not end without more room. Fix: Add a node, or relax the pod's topology
     * spread or its PodDisruptionBudget.
     */
    | 'NO_ROOM'
    /**
     * Disrupts: the pod has a do-not-disturb annotation, which protects it for a limited time only.
     * Fix: Hold the node, or set `podHoldTimeout`.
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
     * Disrupts: the pod has no controller, so it is not recreated. Fix: Save its work, or run it
     * from a Deployment, StatefulSet or Job.
     */
    | 'BARE_POD'
    /**
     * Disrupts: the workload has no ready replica on another node. Jobs are not reported. Fix: Run
     * replicas on several nodes, or plan for the downtime.
     */
    | 'SINGLE_REPLICA'
    /**
     * Disrupts: the pod has an `emptyDir`, `ephemeral` or `hostPath` volume, or a volume that
     * is tied to its node. Fix: Copy what you need, or use a volume that other nodes can mount.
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
   * For `RUNNING_JOB`, which names only one pod of each job: its kind and name, and all nodes that
   * it runs on.
   */
  readonly job?: { readonly name: string; readonly nodes: readonly string[] };
}

/** What the checks need to know about the rest of the cluster. */
export interface DrainFacts {
  readonly drainTimeoutMilliseconds: number | undefined;
  readonly now: string | undefined;
  readonly budgetsOf: (pod: Pod) => readonly PodDisruptionBudget[];
  /** Set if the pod's budget needs replacements that no other node could take. */
  readonly deadlockOf: (pod: Pod) => DrainBlocker | undefined;
  /** Whether the policy deletes the pod despite a budget that never lets it go. */
  readonly isOverridden: (pod: Pod) => boolean;
  /**
   * Where the ready pods of the pod's workload run. Undefined if not all pods of the cluster are
   * known.
   */
  readonly replicasOf: (
    pod: Pod,
  ) => { readonly count: number; readonly nodes: ReadonlySet<string> } | undefined;
  /** The pod's claims whose volumes no other node can mount. */
  readonly localClaims: (pod: Pod) => readonly string[];
  /** The features that the pod needs, if no other available node declares all of them. */
  readonly missingFeatures: (pod: Pod) => readonly string[];
}

type RiskCheck = (pod: Pod, facts: DrainFacts) => Omit<DrainRisk, 'node' | 'pod'> | undefined;

/**
 * Whether an operator runs the pod and could move or replace it: it has peers on other nodes, or is
 * not restarted in place.
 */
function hasOperator(pod: Pod, { replicasOf }: DrainFacts): boolean {
  const isCustomKind = String(controllerOf(pod)?.apiVersion).includes('.');
  return isCustomKind && (runsToCompletion(pod) || (replicasOf(pod)?.nodes.size ?? 0) > 1);
}

const checkBudget: RiskCheck = (pod, facts) => {
  const { budgetsOf, deadlockOf, isOverridden } = facts;
  const deadlock = deadlockOf(pod);
  const end = isOverridden(pod) ? ', so it is deleted when the drain times out' : '';
  if (deadlock !== undefined) {
    const detail = `cannot leave: ${deadlock.detail} (${deadlock.budgets.join(', ')})${end}`;
    return { kind: 'IMPOSSIBLE_BUDGET', effect: 'blocks', detail, help: deadlock.help };
  }
  const budgets = budgetsOf(pod);
  const blocker = evictionBlocker(pod, budgets);
  if (blocker === undefined) return undefined;
  const { code: kind, help } = blocker;
  const names = blocker.budgets.join(', ');
  if (kind === 'SEVERAL_BUDGETS') {
    return {
      kind,
      effect: 'blocks',
      detail: `is covered by several disruption budgets (${names}), so every eviction fails`,
      help,
    };
  }
  const refuses = `is covered by disruption budget ${names}, which allows no eviction`;
  const [permanentReason] = budgets.map(permanentRefusal);
  if (kind === 'IMPOSSIBLE_BUDGET' && end === '' && hasOperator(pod, facts)) {
    return {
      kind,
      effect: 'delays',
      detail: `${refuses} until its operator lets the pod go`,
      help: `most operators do so during the drain; if this one does not, ${openingHelp(pod, budgets[0]!)}`,
    };
  }
  if (permanentReason !== undefined) {
    return {
      kind: 'IMPOSSIBLE_BUDGET',
      effect: 'blocks',
      detail: `${refuses} ${permanentReason}${end}`,
      help,
    };
  }
  return { kind, effect: 'delays', detail: `${refuses} right now`, help };
};

const checkDoNotDisturb: RiskCheck = (pod, { now = '' }) => {
  const mark = doNotDisturbMark(pod, Date.parse(now) || undefined);
  if (mark === undefined) return undefined;
  return {
    kind: 'DO_NOT_DISTURB',
    effect: 'disrupts',
    detail: `asks not to be evicted (${mark.key}=${mark.value}), but is evicted after podHoldTimeout at the latest`,
    help: 'to let it finish, hold the node or set podHoldTimeout',
  };
};

/** Every pod of a Job has this finalizer, and the Job controller removes it promptly. */
const jobTracking = 'batch.kubernetes.io/job-tracking';

const checkFinalizers: RiskCheck = ({ metadata }) => {
  const names = metadata?.finalizers?.filter((name) => name !== jobTracking) ?? [];
  if (names.length === 0) return undefined;
  return {
    kind: 'FINALIZER',
    effect: 'delays',
    detail: `cannot be deleted until its finalizers are removed (${names.join(', ')})`,
    help: 'check that the controller responsible for them is running',
  };
};

const longGraceMilliseconds = 10 * 60_000;

const checkGracePeriod: RiskCheck = (pod, { drainTimeoutMilliseconds: timeout }) => {
  const grace = graceOf(pod);
  if (timeout !== undefined && grace > timeout) {
    return {
      kind: 'LONG_GRACE_PERIOD',
      effect: 'disrupts',
      detail: `has a grace period of ${durationText(grace)}, but is killed when the drain times out after ${durationText(timeout)}`,
      help: 'raise the drain timeout or lower terminationGracePeriodSeconds',
    };
  }
  if (grace <= longGraceMilliseconds) return undefined;
  return {
    kind: 'LONG_GRACE_PERIOD',
    effect: 'delays',
    detail: `may take up to ${durationText(grace)} to terminate`,
    help: `allow for that time${timeout === undefined ? " in the pool's drain timeout" : ''}, or lower terminationGracePeriodSeconds`,
  };
};

const checkBarePod: RiskCheck = (pod) => {
  if (controllerOf(pod) !== undefined) return undefined;
  return {
    kind: 'BARE_POD',
    effect: 'disrupts',
    detail: 'has no controller, so it is not recreated after eviction',
    help: 'save its work, or run it from a Deployment, StatefulSet or Job',
  };
};

/** Only a controller of finite work creates pods that are not restarted when they succeed. */
export function runsToCompletion(pod: Pod): boolean {
  const kind = controllerOf(pod)?.kind;
  return (
    kind !== undefined &&
    (String(kind).endsWith('Job') || (pod.spec?.restartPolicy ?? 'Always') !== 'Always')
  );
}

const checkSingleReplica: RiskCheck = (pod, { replicasOf }) => {
  const owner = controllerOf(pod);
  const replicas = replicasOf(pod);
  if (owner === undefined || runsToCompletion(pod) || replicas?.nodes.size !== 1) return undefined;
  const isAlone = replicas.count === 1;
  const role = isAlone
    ? 'is the only ready replica'
    : 'shares its node with every other ready replica';
  return {
    kind: 'SINGLE_REPLICA',
    effect: 'disrupts',
    detail: `${role} of ${owner.kind} ${owner.name}, which ${isAlone ? 'is' : 'may be'} down until a replacement is ready`,
    help: isAlone
      ? 'add a replica, or plan for the downtime'
      : 'spread the replicas over several nodes',
  };
};

/** The cluster autoscaler's annotations: for all local volumes of a pod, and for a list of them. */
export const safeToEvictAnnotations = [
  'cluster-autoscaler.kubernetes.io/safe-to-evict',
  'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes',
] as const;

/**
 * Whether a volume is an emptyDir in memory, such as `/dev/shm`, or one that its pod declares safe
 * to lose.
 */
function disposableIn({ metadata }: Pod): (volume: PodVolume) => boolean {
  const [all, some = ''] = safeToEvictAnnotations.map((key) => metadata?.annotations?.[key]);
  const declared = new Set<string | undefined>(some.split(',').map((each) => each.trim()));
  return ({ name, emptyDir }) => {
    const isInMemory = /^(Memory|HugePages)/.test(String(emptyDir?.medium));
    return emptyDir !== undefined && (isInMemory || all === 'true' || declared.has(name));
  };
}

const createScratchCheck =
  (type: 'emptyDir' | 'ephemeral'): RiskCheck =>
  (pod) => {
    const isDisposable = disposableIn(pod);
    const names =
      pod.spec?.volumes
        ?.filter((volume) => volume[type] !== undefined && !isDisposable(volume))
        .map(({ name }) => name) ?? [];
    if (names.length === 0) return undefined;
    return {
      kind: 'LOCAL_DATA',
      effect: 'disrupts',
      detail: `loses the data in its ${type} volumes (${names.join(', ')})`,
      help: 'copy what you need, or use a persistent volume',
    };
  };

const checkHostPath: RiskCheck = ({ spec }) => {
  const names =
    spec?.volumes?.filter((volume) => volume['hostPath'] !== undefined).map(({ name }) => name) ??
    [];
  if (names.length === 0) return undefined;
  return {
    kind: 'LOCAL_DATA',
    effect: 'disrupts',
    detail: `leaves the data in its hostPath volumes (${names.join(', ')}) behind on the node`,
    help: 'check that it can start elsewhere without that data',
  };
};

const checkLocalVolumes: RiskCheck = (pod, { localClaims }) => {
  const claims = localClaims(pod);
  if (claims.length === 0) return undefined;
  return {
    kind: 'LOCAL_DATA',
    effect: 'disrupts',
    detail: `has persistent volumes that no other node can mount (${claims.join(', ')})`,
    help: 'check that the workload can do without this pod and its data until the node is back',
  };
};

const checkFeatures: RiskCheck = (pod, { missingFeatures }) => {
  const missing = missingFeatures(pod);
  if (missing.length === 0) return undefined;
  return {
    kind: 'MISSING_FEATURES',
    effect: 'disrupts',
    detail: `needs ${missing.join(' and ')}, which no other available node declares`,
    help: 'first update or add another node that declares what it needs',
  };
};

const localDataChecks = [
  createScratchCheck('emptyDir'),
  createScratchCheck('ephemeral'),
  checkHostPath,
  checkLocalVolumes,
];
const allChecks = [
  checkBudget,
  checkDoNotDisturb,
  checkFinalizers,
  checkGracePeriod,
  checkBarePod,
  checkSingleReplica,
  ...localDataChecks,
  checkFeatures,
];

/** A drain cannot harm a pod that is already terminating, but still has to wait for it. */
export const checksFor = ({ metadata }: Pod): readonly RiskCheck[] =>
  metadata?.deletionTimestamp === undefined ? allChecks : [checkFinalizers, checkGracePeriod];
