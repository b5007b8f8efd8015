// What the canaries have proved. Only this folder names the stored fields of soak and trial.
// Everything else asks these functions.
import type { Interval } from '../../objects/time.js';
import type { Rules } from '../../policy/rules.js';
import type { Roles } from '../node.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import type { Tracking } from '../observe/tracks.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import type { Trial } from '../record/trial.js';
import type { StartContext } from '../types.js';

/** The facts on which the proof is based. */
export interface ProofFacts extends Tracking, Health {
  /** With every node that keeps its slot as `updating` or `failed`, even if it no longer exists. */
  readonly context: StartContext;
  readonly progress: RolloutProgress;
}

type StoredProof = Partial<RolloutProgress>;

/** Each policy measures its own soak from the stored start. */
export const hasSoaked = (
  { soakingSince, soakedAt }: StoredProof,
  { soak }: Pick<Rules, 'soak'>,
): boolean =>
  soakingSince !== undefined &&
  soakedAt !== undefined &&
  Date.parse(soakedAt) - Date.parse(soakingSince) >= soak;

/** How far the soak had come under the policy that stored it. */
export function classifySoak({ soakingSince, soakedAt }: StoredProof = {}):
  | 'not begun'
  | 'running'
  | 'passed' {
  if (soakedAt !== undefined) return 'passed';
  return soakingSince === undefined ? 'not begun' : 'running';
}

export const spanOfSoak = (
  { soakingSince, soakedAt }: StoredProof,
  now: string,
): Interval | undefined =>
  soakingSince === undefined ? undefined : { from: soakingSince, to: soakedAt ?? now };

export const wasSoakRestarted = ({ restartedBy }: StoredProof = {}): boolean =>
  restartedBy !== undefined;

/** The trial of the canaries or of a workload, unless it has ended. */
export const runningTrial = ({ trial }: StoredProof = {}): Trial | undefined =>
  trial?.outcome === undefined ? trial : undefined;

/**
 * The node that is drained only to try a workload. It is not updated, even after that has ended.
 */
export const workloadTrialNode = ({ trial }: StoredProof = {}): string | undefined =>
  trial?.givesBack === true ? trial.node : undefined;

/** The canaries, until a trial has ended. */
export const untriedCanaries = ({ canaries = [], trial }: StoredProof = {}): readonly string[] =>
  trial?.outcome === undefined ? canaries : [];

/** Whether the drain of another node has tried the canaries. */
export const wereCanariesTried = ({ canaries = [], trial }: StoredProof): boolean =>
  trial?.outcome !== undefined && !canaries.includes(trial.node);

/** Whether a fault still needs a new canary, and this node is not that canary. */
export const waitsForNextCanary = ({ harms, successor }: StoredProof, node: string): boolean =>
  faultsAwaitingCanary(harms).length > 0 && successor !== node;

export function deriveProofRoles(progress: RolloutProgress, rules: Rules): Roles {
  return {
    soaking: hasSoaked(progress, rules) ? [] : progress.canaries,
    onTrial: runningTrial(progress) === undefined ? [] : progress.canaries,
    workloadTrialNode: workloadTrialNode(progress),
  };
}

/** The soak begins once the canaries are back and healthy. */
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
 * The one way to take the proof back. A drain that is under way keeps its purpose.
 *
 * @param why shown with the next soak, which then no longer counts as a planned wait
 */
export const beginAgain = (
  progress: RolloutProgress,
  canaries: readonly string[],
  why?: string,
): RolloutProgress => ({
  ...withoutSoak(progress, canaries, why),
  trial: workloadTrialNode(progress) === undefined ? runningTrial(progress) : progress.trial,
  awaitsFirstPod: undefined,
  failedTrials: undefined,
  hasTriedRelease: undefined,
});

/** What has to be stored even under a policy without canaries. */
export const proofWithoutCanaries = ({ trial, successor }: StoredProof): StoredProof => ({
  trial,
  successor,
});

/**
 * A forecast judges the soak on simulated pods, so a stored start stays. It expects the next trial
 * to pass.
 */
export const proofInForecast = (
  observed: StoredProof,
  stored: StoredProof | undefined,
): StoredProof => ({
  soakingSince: observed.soakingSince ?? stored?.soakingSince,
  awaitsFirstPod: undefined,
  failedTrials: undefined,
});
