import {
  marks,
  orchestrationTypeOf,
  toPlain,
  type Condition,
  type Input,
  type Machine,
  type MachineDeployment,
  type MachineSet,
} from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import { countOf, isAbsent, listOf, shown } from '../values.js';

/**
 * A MachineDeployment with the sets and machines that show how far its rollout is, for
 * `rolloutAnswer`.
 */
export interface DeploymentRollout {
  readonly machineDeployment: MachineDeployment;
  /** The deployment's MachineSets. If omitted, the existence of the new set is not checked. */
  readonly machineSets?: readonly MachineSet[] | undefined;
  /** The deployment existed before and got a class that none of its sets had. */
  readonly isClassNew?: boolean | undefined;
  /** Machines of the sets whose class is no longer wanted. */
  readonly oldMachines?: readonly Machine[] | undefined;
}

/** One thing that a Worker's reconciliation waits for. */
interface RolloutWait {
  readonly code:
    | 'UNHEALTHY'
    | 'NO_NEW_SET'
    | 'NOT_UPDATED'
    | 'UNAVAILABLE'
    | 'MID_UPDATE'
    | 'MACHINE_FAILED';
  /** Absent where all deployments are counted together. */
  readonly machineDeployment?: string;
  readonly detail: string;
}

/** Whether a Worker's rollout is done or has failed, and what it still waits for. */
export interface RolloutAnswer {
  readonly done: boolean;
  /** Waiting longer can't help: a machine failed. */
  readonly failed: boolean;
  readonly waitsFor: readonly RolloutWait[];
}

/**
 * Whether a Worker's deployments have finished rolling out. Old machines of manual pools are not
 * waited for unless one is being updated.
 *
 * ```ts
 * rolloutAnswer([{ machineDeployment, machineSets, oldMachines }]).waitsFor.map(
 *   ({ detail }) => detail,
 * );
 * ```
 * @source Gardener, `waitUntilWantedMachineDeploymentsAvailable`
 */
export function rolloutAnswer(rolloutsInput: readonly Input<DeploymentRollout>[]): RolloutAnswer {
  // Anything else has no deployments to wait for, and would count as done.
  if (!Array.isArray(rolloutsInput as unknown)) {
    throw new TypeError('rolloutAnswer: expected an array');
  }
  for (const rollout of listOf(rolloutsInput)) {
    requireOptions('rolloutAnswer', rollout, [], ['machineDeployment']);
  }
  const rollouts = toPlain<readonly DeploymentRollout[]>(rolloutsInput);
  const known = listOf(rollouts);
  const waitsFor = [...known.flatMap(findDeploymentWaits), ...waitsForNumbers(known)];
  return {
    done: waitsFor.length === 0,
    failed: waitsFor.some(({ code }) => code === 'MACHINE_FAILED'),
    waitsFor,
  };
}

function findDeploymentWaits({
  machineDeployment,
  machineSets,
  isClassNew,
  oldMachines,
}: DeploymentRollout): readonly RolloutWait[] {
  const name = shown(machineDeployment?.metadata?.name ?? '');
  const wait = (code: RolloutWait['code'], detail: string): RolloutWait => ({
    code,
    machineDeployment: name,
    detail: `${name}: ${detail}`,
  });
  const failures = listOf(machineDeployment?.status?.failedMachines).length;
  const hasNewSet =
    isAbsent(machineSets) || hasWantedSet(machineDeployment, machineSets, isClassNew ?? false);
  const updating = isManual(machineDeployment) ? listOf(oldMachines).filter(isMidUpdate) : [];
  return [
    ...machineDeploymentHealth(machineDeployment).problems.map((problem) =>
      wait('UNHEALTHY', problem),
    ),
    ...(failures > 0 ? [wait('MACHINE_FAILED', `machines failed: ${failures}`)] : []),
    ...(hasNewSet
      ? []
      : [wait('NO_NEW_SET', `no set of class ${shown(classOf(machineDeployment) ?? '')} yet`)]),
    ...updating.map(({ metadata }) =>
      wait('MID_UPDATE', `machine ${shown(metadata?.name ?? '')} is being updated`),
    ),
  ];
}

function waitsForNumbers(rollouts: readonly DeploymentRollout[]): readonly RolloutWait[] {
  const sum = (count: (rollout: DeploymentRollout) => unknown) =>
    rollouts.reduce((total, rollout) => total + countOf(count(rollout)), 0);
  const awake = sum(({ machineDeployment }) => machineDeployment?.status?.replicas);
  const updated = sum(({ machineDeployment }) => machineDeployment?.status?.updatedReplicas);
  const settled = sum((rollout) =>
    isManual(rollout.machineDeployment) ? settledReplicas(rollout) : 0,
  );
  const unavailable = sum(
    ({ machineDeployment }) => machineDeployment?.status?.unavailableReplicas,
  );
  const preserved = sum(
    ({ machineDeployment }) => machineDeployment?.status?.preservedFailedReplicas,
  );
  return [
    ...(updated + settled === awake
      ? []
      : [
          {
            code: 'NOT_UPDATED',
            detail: `machines updated: ${updated + settled} of ${awake}`,
          } as const,
        ]),
    ...(unavailable <= preserved
      ? []
      : [
          {
            code: 'UNAVAILABLE',
            detail: `machines unavailable: ${unavailable}, of which preserved: ${preserved}`,
          } as const,
        ]),
  ];
}

const isManual = (deployment: MachineDeployment): boolean =>
  orchestrationTypeOf(deployment).value === 'Manual';

const classOf = (deployment: MachineDeployment): string | undefined =>
  deployment?.spec?.template?.spec?.class?.name;

const isOld = (set: MachineSet, deployment: MachineDeployment): boolean =>
  set?.spec?.template?.spec?.class?.name !== classOf(deployment);

const settledReplicas = ({ machineDeployment, machineSets }: DeploymentRollout): number =>
  listOf(machineSets)
    .filter((set) => isOld(set, machineDeployment))
    .reduce((total, set) => total + countOf(set.status?.replicas), 0);

const hasWantedSet = (
  deployment: MachineDeployment,
  sets: readonly MachineSet[],
  isClassNew: boolean,
): boolean =>
  listOf(sets).some((set) => !isOld(set, deployment)) && (!isClassNew || listOf(sets).length > 1);

/**
 * A candidate still waits for a user to select it, and no update has been requested for a machine
 * without the condition.
 */
const isMidUpdate = ({ status }: Machine): boolean => {
  const condition = listOf(status?.conditions).find(({ type }) => type === marks.inPlaceCondition);
  return condition !== undefined && condition.reason !== 'CandidateForUpdate';
};

/** The result of `machineDeploymentHealth`, with its reasons. */
export interface DeploymentHealth {
  readonly healthy: boolean;
  /** What is wrong, one sentence each. */
  readonly problems: readonly string[];
}

/** Type, wanted status, and whether it may be missing. */
const expectations = [
  ['Available', 'True', false],
  ['Progressing', 'True', true],
  ['ReplicaFailure', 'False', true],
  ['Frozen', 'False', true],
] as const satisfies readonly (readonly [string, Condition['status'], boolean])[];

/**
 * Whether a MachineDeployment is healthy, by its conditions. Machine counts are ignored, so a
 * manual pool is healthy while some of its machines still wait.
 *
 * ```ts
 * machineDeploymentHealth(deployment).problems; // ['condition Available is missing']
 * ```
 * @source Gardener, `CheckMachineDeployment`
 */
export function machineDeploymentHealth(
  deploymentInput: Input<MachineDeployment>,
): DeploymentHealth {
  const deployment = toPlain<MachineDeployment>(deploymentInput);
  const { metadata, status }: Partial<MachineDeployment> = deployment ?? {};
  const observed = countOf(status?.observedGeneration);
  const generation = countOf(metadata?.generation);
  const problems =
    observed < generation ? [`generation ${generation} isn't observed yet, only ${observed}`] : [];
  const conditionProblems = expectations.flatMap(([type, wanted, isOptional]) => {
    const condition = listOf(status?.conditions).find((candidate) => candidate.type === type);
    if (condition === undefined) return isOptional ? [] : [`condition ${type} is missing`];
    if (condition.status === wanted) return [];
    const detail = condition.message ? `: ${shown(condition.message)}` : '';
    return [`condition ${type} is ${shown(condition.status)}${detail}`];
  });
  return {
    healthy: problems.length + conditionProblems.length === 0,
    problems: [...problems, ...conditionProblems],
  };
}
