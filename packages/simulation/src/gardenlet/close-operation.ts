import {
  type Condition,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  resources,
  type Shoot,
  type Worker,
} from '@gardener-inplace/api';
import { type KubeObject, systemClock } from '@gardener-inplace/kube-runtime';
import { manualConstraint } from '@gardener-inplace/worker-pool';
import {
  clearPendingAfterWorkerReady,
  type DeploymentRollout,
  recordedHashes,
  releaseManualPools,
  rolloutAnswer,
} from '@gardener-inplace/worker-pool/internal';
import type { Applied } from './apply-spec.js';
import { areConfigsApplied } from './applied-configs.js';
import { hibernationState, wantsHibernation } from './hibernation.js';
import type { GardenletOptions } from './options.js';
import { withConstraint, writeShootStatus } from './shoot-status.js';

/**
 * Once the deployments are where they should be: hashes recorded, pending pools released, the
 * operation closed.
 * @returns whether the operation is over; if not, another look is due
 */
export async function closeOperation(
  applied: Applied,
  options: GardenletOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const { shoot, worker, machineDeployments } = applied;
  const { control, log, clock = systemClock } = options;
  const state = await decideOperationState(applied, options, signal);
  const now = new Date(clock.now()).toISOString();
  if (state !== 'Succeeded') {
    await writeShootStatus(control, shoot, withOperation(constrained(shoot, now), state), signal);
    return state === 'Failed';
  }
  const hashes = recordedHashes({
    pools: worker.spec.pools,
    machineDeployments,
    credentials: shoot.status?.credentials,
    current: worker.status?.inPlaceUpdates?.workerPoolToHashMap,
  });
  if (!hashes.ok) {
    log.error(
      { shoot: shoot.metadata?.name, problem: hashes.error },
      'Hashes of worker pools cannot be computed',
    );
    return true;
  }
  const recorded = await recordHashes(worker, hashes.value, control, signal);
  const released = releaseManualPools(clearPendingAfterWorkerReady(shoot), recorded);
  const after = released.ok ? released.value : shoot;
  // gardenlet releases the pools first, and then waits for the nodes.
  const isOver = await areConfigsApplied(options, signal);
  const reported = withOperation(
    constrained(withHibernated(after), now),
    isOver ? 'Succeeded' : 'Processing',
  );
  await writeOperation(
    control,
    await writeShootStatus(control, shoot, reported, signal),
    after,
    signal,
  );
  return isOver;
}

type State = 'Processing' | 'Succeeded' | 'Failed';

async function decideOperationState(
  { shoot, machineDeployments, isRemovingPools }: Applied,
  options: GardenletOptions,
  signal: AbortSignal,
): Promise<State> {
  if (isRemovingPools) return 'Processing';
  if (wantsHibernation(shoot)) return hibernationState(machineDeployments, options, signal);
  const { done } = rolloutAnswer(await listDeploymentRollouts(machineDeployments, options, signal));
  return done ? 'Succeeded' : 'Processing';
}

function withHibernated(shoot: Shoot): Shoot {
  const hibernated = wantsHibernation(shoot);
  return hibernated === (shoot.status?.hibernated ?? false)
    ? shoot
    : { ...shoot, status: { ...shoot.status, hibernated } };
}

const withOperation = (shoot: Shoot, state: State): Shoot => {
  const { lastOperation, observedGeneration } = shoot.status ?? {};
  const type =
    lastOperation === undefined ||
    (lastOperation.type === 'Create' && lastOperation.state === 'Processing')
      ? 'Create'
      : 'Reconcile';
  const generation = shoot.metadata?.generation ?? 0;
  if (lastOperation?.state === state && observedGeneration === generation) return shoot;
  return {
    ...shoot,
    status: { ...shoot.status, lastOperation: { type, state }, observedGeneration: generation },
  };
};

const constrained = (shoot: Shoot, now: string): Shoot => {
  const manualUpdateConstraint = manualConstraint(shoot);
  if (manualUpdateConstraint === undefined) {
    return withConstraint(shoot, 'ManualInPlaceWorkersUpdated', undefined, now);
  }
  const { pools: _, status, ...constraint } = manualUpdateConstraint;
  // A constraint is a condition upstream, but for the value Progressing.
  return withConstraint(
    shoot,
    constraint.type,
    { ...constraint, status: status as Condition['status'] },
    now,
  );
};

/** A force that was used up, or a reconcile that a rotation waits for. */
async function writeOperation(
  control: GardenletOptions['control'],
  written: Shoot,
  after: Shoot,
  signal: AbortSignal,
): Promise<void> {
  const key = 'gardener.cloud/operation';
  const before = written.metadata?.annotations?.[key];
  const wanted = after.metadata?.annotations?.[key];
  if (before === wanted) return;
  const { namespace, name = '', resourceVersion } = written.metadata ?? {};
  const body = { metadata: { resourceVersion, annotations: { [key]: wanted ?? null } } };
  await control.patch(resources.shoots, { namespace, name }, { type: 'merge', body }, { signal });
}

async function recordHashes(
  worker: Worker,
  hashes: Readonly<Record<string, string>>,
  control: GardenletOptions['control'],
  signal: AbortSignal,
): Promise<Worker> {
  const current = worker.status?.inPlaceUpdates?.workerPoolToHashMap ?? {};
  const names = new Set([...Object.keys(current), ...Object.keys(hashes)]);
  if ([...names].every((name) => current[name] === hashes[name])) return worker;
  const workerPoolToHashMap = Object.fromEntries(
    [...names].map((name) => [name, hashes[name] ?? null]),
  );
  const { namespace, name = '' } = worker.metadata ?? {};
  return control.patch<Worker>(
    resources.workers,
    { namespace, name },
    { type: 'merge', body: { status: { inPlaceUpdates: { workerPoolToHashMap } } } },
    { signal, subresource: 'status' },
  );
}

/**
 * How long the Worker controller waits in the reconciliation that created a class. In the next one,
 * the class is no longer new.
 */
const workerWaitMilliseconds = 5 * 60_000;

const createdAt = (object: KubeObject | undefined): number =>
  Date.parse(object?.metadata?.creationTimestamp ?? '');

async function listDeploymentRollouts(
  deployments: readonly MachineDeployment[],
  { control, technicalID: namespace, clock = systemClock }: GardenletOptions,
  signal: AbortSignal,
): Promise<readonly DeploymentRollout[]> {
  const { items: sets } = await control.list<MachineSet>(resources.machineSets, {
    namespace,
    signal,
  });
  const { items: machines } = await control.list<Machine>(resources.machines, {
    namespace,
    signal,
  });
  const { items: classes } = await control.list(resources.machineClasses, { namespace, signal });
  const ownedBy =
    (uid: string | undefined) =>
    ({ metadata }: MachineSet | Machine) =>
      metadata?.ownerReferences?.some((owner) => owner.uid === uid) === true;
  return deployments.map((machineDeployment) => {
    const machineSets = sets.filter(ownedBy(machineDeployment.metadata?.uid));
    const className = machineDeployment.spec.template.spec.class.name;
    const old = machineSets.filter(({ spec }) => spec.template?.spec.class.name !== className);
    const oldMachines = old.flatMap(({ metadata }) => machines.filter(ownedBy(metadata?.uid)));
    const classCreated = createdAt(classes.find(({ metadata }) => metadata?.name === className));
    const isClassNew =
      classCreated > createdAt(machineDeployment) &&
      clock.now() - classCreated < workerWaitMilliseconds;
    return { machineDeployment, machineSets, oldMachines, isClassNew };
  });
}
