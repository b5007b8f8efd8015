// Reads and resets what the canaries have proved. The proof has two parts: the soak, during which
// the canaries have to stay healthy, and the trial, a drain that moves real pods onto them. Only
// this folder names the stored fields of the two. Other code calls these functions.
//
// There is a second kind of trial. A workload trial drains a node only to see whether a failed
// workload runs on the updated nodes, and then gives that node back.
import type { Interval } from '../../objects/time.js';
import type { Rules } from '../../policy/rules.js';
import type { ProofRoles } from '../node.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import type { Tracking } from '../observe/tracks.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import type { Trial } from '../record/trial.js';
import type { StartContext } from '../types.js';

/** The facts on which the proof is based. */
export interface ProofFacts extends Tracking, Health {
  /** Lists each node with an unreleased slot as `updating` or `failed`, even if it is deleted. */
  readonly context: StartContext;
  /** The progress, brought up to date with what the nodes show. */
  readonly progress: RolloutProgress;
}

type StoredProof = Partial<RolloutProgress>;

type SoakState = 'not begun' | 'running' | 'passed';

/**
 * How many trials may fail before a user has to act. Without a limit, nodes would be drained for
 * ever if something deletes the failing pods, or if a canary always dies under load.
 */
export const maximumTrials = 3;

/**
 * Whether the canaries have stayed healthy for as long as this policy asks. If a user makes the
 * soak longer, a soak that had passed continues from its stored start.
 */
export function hasSoaked(
  { soakingSince, soakedAt }: StoredProof,
  { soak }: Pick<Rules, 'soak'>,
): boolean {
  if (soakingSince === undefined || soakedAt === undefined) return false;
  return Date.parse(soakedAt) - Date.parse(soakingSince) >= soak;
}

/** How far the soak had come under the policy that stored it. */
export function classifySoak({ soakingSince, soakedAt }: StoredProof = {}): SoakState {
  if (soakedAt !== undefined) return 'passed';
  return soakingSince === undefined ? 'not begun' : 'running';
}

/** The time that the soak has covered so far. Undefined if it has not begun. */
export function soakInterval(
  { soakingSince, soakedAt }: StoredProof,
  now: string,
): Interval | undefined {
  if (soakingSince === undefined) return undefined;
  return { from: soakingSince, to: soakedAt ?? now };
}

export const wasSoakRestarted = ({ restartedBy }: StoredProof = {}): boolean =>
  restartedBy !== undefined;

/** The trial of the canaries or of a workload, unless it has ended. */
export const runningTrial = ({ trial }: StoredProof = {}): Trial | undefined =>
  trial?.outcome === undefined ? trial : undefined;

/** Whether the node is drained only to try a workload, and is then given back without an update. */
export const isWorkloadTrial = (trial: Trial | undefined): boolean => trial?.givesBack === true;

/** The node of a workload trial. That node must not be updated, even after the trial has ended. */
export const workloadTrialNode = ({ trial }: StoredProof = {}): string | undefined =>
  isWorkloadTrial(trial) ? trial?.node : undefined;

/** The canaries, or none once a trial has ended. */
export const untriedCanaries = ({ canaries = [], trial }: StoredProof = {}): readonly string[] =>
  trial?.outcome === undefined ? canaries : [];

/**
 * Whether the drain of another node has tried the canaries. A canary's own drain does not count:
 * it can only have tried the nodes of an earlier round.
 */
export const wereCanariesTried = ({ canaries = [], trial }: StoredProof): boolean =>
  trial?.outcome !== undefined && !canaries.includes(trial.node);

/**
 * After an updated node has had a fault (`harms`), one node is updated alone as the next canary
 * (`successor`). Says whether that is still due, and this node is not that canary.
 */
export const waitsForNextCanary = ({ harms, successor }: StoredProof, node: string): boolean =>
  faultsAwaitingCanary(harms).length > 0 && successor !== node;

/** Tells `observe/`, which may not read the stored proof, which nodes take part in it. */
export function deriveProofRoles(progress: RolloutProgress, rules: Rules): ProofRoles {
  return {
    soaking: hasSoaked(progress, rules) ? [] : progress.canaries,
    onTrial: runningTrial(progress) === undefined ? [] : progress.canaries,
    workloadTrialNode: workloadTrialNode(progress),
  };
}

/**
 * Discards the whole proof, and begins a new one with these canaries. This is the only way to take
 * a proof back.
 *
 * @param why shown with the next soak, which then no longer counts as a planned wait
 */
export function beginAgain(
  progress: RolloutProgress,
  canaries: readonly string[],
  why?: string,
): RolloutProgress {
  // A drain that is under way keeps its purpose. A workload trial stays even after its end, because
  // its node still has to be given back.
  const trial = isWorkloadTrial(progress.trial) ? progress.trial : runningTrial(progress);

  return {
    ...withoutSoak(progress, canaries, why),
    trial,
    awaitsFirstPod: undefined,
    failedTrials: undefined,
    hasTriedRelease: undefined,
  };
}

/** Discards the soak. The next one begins when these canaries are updated and healthy. */
export const withoutSoak = (
  progress: RolloutProgress,
  canaries: readonly string[],
  why: string | undefined,
): RolloutProgress => ({
  ...progress,
  canaries,
  restartedBy: why,
  soakingSince: undefined,
  soakedAt: undefined,
  traces: undefined,
  checkedAt: undefined,
});

/**
 * The fields that have to be stored even under a policy without canaries. Such a pool has workload
 * trials too, and also updates one node alone after a fault.
 */
export const proofWithoutCanaries = ({ trial, successor }: StoredProof): StoredProof => ({
  trial,
  successor,
});

/**
 * The fields that a forecast overrides. A problem of a real pod removes the start of the soak from
 * `observed`. The forecast assumes healthy pods, so it takes the `stored` start instead. It also
 * expects the next trial to pass.
 */
export const proofInForecast = (
  observed: StoredProof,
  stored: StoredProof | undefined,
): StoredProof => ({
  soakingSince: observed.soakingSince ?? stored?.soakingSince,
  awaitsFirstPod: undefined,
  failedTrials: undefined,
});
