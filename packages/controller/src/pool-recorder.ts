import {
  createEventRecorder,
  type EventRecorder,
  type EventRecorderOptions,
  type KubeClient,
} from '@gardener-inplace/kube-runtime';

/** Where `createPoolRecorder` writes Events, and under which name. */
export interface PoolRecorderOptions extends Omit<
  EventRecorderOptions,
  'client' | 'reportingController'
> {
  /** API server that holds MachineDeployments, MachineSets and Machines. */
  readonly control: Pick<KubeClient, 'create' | 'patch'>;
  /** API server that holds Nodes. Default: `control`. */
  readonly target?: Pick<KubeClient, 'create' | 'patch'> | undefined;
  /** Default `inplace.gardener.cloud/controller`. */
  readonly reportingController?: string | undefined;
}

/**
 * Creates a recorder that writes each Event to the cluster that holds its object, where
 * `kubectl describe` finds it.
 *
 * @throws ConfigError without a client.
 * @example
 * runPoolController(
 *   { control, target, namespace, log, recorder: createPoolRecorder({ control, target }) },
 *   signal,
 * );
 */
export function createPoolRecorder({
  control,
  target = control,
  reportingController = 'inplace.gardener.cloud/controller',
  ...more
}: PoolRecorderOptions): EventRecorder {
  const ofMachines = createEventRecorder({ client: control, reportingController, ...more });
  if (target === control) return ofMachines;
  const ofNodes = createEventRecorder({ client: target, reportingController, ...more });
  const both = async (ask: (recorder: EventRecorder) => Promise<void>): Promise<void> => {
    await Promise.all([ask(ofMachines), ask(ofNodes)]);
  };
  return {
    record: (occurrence) => {
      const { apiVersion = '' } = occurrence.regarding;
      (apiVersion.startsWith('machine.sapcloud.io/') ? ofMachines : ofNodes).record(occurrence);
    },
    flush: () => both((recorder) => recorder.flush()),
    stop: (signal) => both((recorder) => recorder.stop(signal)),
  };
}
