// An event recorder for a pool whose Machines and Nodes may be in two clusters.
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
  ...recorderOptions
}: PoolRecorderOptions): EventRecorder {
  const sharedOptions = { reportingController, ...recorderOptions };
  const controlRecorder = createEventRecorder({ client: control, ...sharedOptions });
  if (target === control) return controlRecorder;

  const targetRecorder = createEventRecorder({ client: target, ...sharedOptions });
  return {
    record(occurrence) {
      const { apiVersion = '' } = occurrence.regarding;
      const isInControlCluster = apiVersion.startsWith('machine.sapcloud.io/');
      const recorder = isInControlCluster ? controlRecorder : targetRecorder;
      recorder.record(occurrence);
    },
    async flush() {
      await Promise.all([controlRecorder.flush(), targetRecorder.flush()]);
    },
    async stop(signal) {
      await Promise.all([controlRecorder.stop(signal), targetRecorder.stop(signal)]);
    },
  };
}
