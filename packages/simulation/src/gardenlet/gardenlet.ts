import { type MachineDeployment, resources, type Shoot, type Worker } from '@gardener-inplace/api';
import { createInformer, keyOf, type ReconcileResult } from '@gardener-inplace/kube-runtime';
import { asInformers, startActor } from '../actor/actor.js';
import { applySpec } from './apply-spec.js';
import { closeOperation } from './close-operation.js';
import { demandGiven, isClient, isFunction, isLog, isText } from '../actor/demand-given.js';
import type { GardenletOptions } from './options.js';

const requeueMilliseconds = 500;

/** Like gardenlet, the stand-in repeats a failed operation only after the Shoot has changed. */
const hasOperationFailed = ({ metadata, status }: Shoot): boolean =>
  status?.lastOperation?.state === 'Failed' && status.observedGeneration === metadata?.generation;

/**
 * Stands in for gardenlet, the worker extension and the operating system's extension of one Shoot:
 * turns it into a Worker, OperatingSystemConfigs, agent Secrets, MachineClasses and
 * MachineDeployments with the functions of worker-pool, keeps the list of pending pools, and closes
 * the operation once the deployments are where they should be. It also hibernates the Shoot and
 * wakes it.
 *
 * A field that you remove from the Shoot stays in the derived objects. If you remove a pool, only
 * its MachineDeployments are deleted. A failed Machine leaves the operation at `Processing`, where
 * Gardener reports `Error`.
 *
 * Like Gardener, it waits for a second MachineSet for five minutes after a change of the class. It
 * also waits for nodes that report an old config and lack the taint `prefer-no-schedule`.
 *
 * @example
 * startGardenlet(
 *   { control, target, log, technicalID: 'shoot--dev--demo', operatingSystem: () => ({}) },
 *   signal,
 * );
 */
export function startGardenlet(
  options: GardenletOptions,
  signal: AbortSignal,
): {
  /** Resolves when the signal has aborted and all work has ended. */
  readonly stopped: Promise<void>;
} {
  demandGiven(
    'startGardenlet',
    options,
    {
      control: isClient,
      target: isClient,
      log: isLog,
      technicalID: isText,
      operatingSystem: isFunction,
    },
    signal,
    ['cloudProfile', 'minReadySeconds'],
  );
  const { control, technicalID, log, clock } = options;
  const shoots = createInformer<Shoot>(control, resources.shoots);
  const workers = createInformer<Worker>(control, resources.workers, { namespace: technicalID });
  const deployments = createInformer<MachineDeployment>(control, resources.machineDeployments, {
    namespace: technicalID,
  });

  const reconcile = async (key: string, abort: AbortSignal): Promise<ReconcileResult> => {
    const shoot = shoots.get(key);
    if (
      shoot === undefined ||
      shoot.metadata?.deletionTimestamp !== undefined ||
      hasOperationFailed(shoot)
    ) {
      return;
    }
    const applied = await applySpec(shoot, options, abort);
    if (applied === undefined) return;
    // Sets and machines are not watched, and health is a matter of time too.
    if (!(await closeOperation(applied, options, abort))) {
      return { againAfterMilliseconds: requeueMilliseconds };
    }
  };

  const actor = startActor(
    {
      name: 'gardenlet',
      informers: asInformers(shoots, workers, deployments),
      reconcile,
      log,
      clock,
    },
    signal,
  );
  const wakeAll = (): void => shoots.list().forEach((shoot) => actor.wake(keyOf(shoot)));
  shoots.onChange({ added: wakeAll, updated: wakeAll });
  workers.onChange({ added: wakeAll, updated: wakeAll });
  deployments.onChange({ added: wakeAll, updated: wakeAll });
  return { stopped: actor.stopped };
}
