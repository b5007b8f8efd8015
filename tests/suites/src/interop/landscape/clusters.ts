import {
  type ControlPlane,
  type ControlPlaneOptions,
  startControlPlane,
} from '@gardener-inplace-tests/cluster/control-plane';
import { technicalID } from '@gardener-inplace-tests/cluster';
import { resources } from '@gardener-inplace/api';
import { type ClosableKubeClient, createKubeClient } from '@gardener-inplace/kube-runtime';

/** One of the two API servers, with a client of an administrator. */
export interface Side {
  readonly controlPlane: ControlPlane;
  readonly client: ClosableKubeClient;
}

/** Gardener keeps machines and nodes in two clusters. */
export interface Clusters {
  /** Where Workers and machines are, and the Shoots of the simulated gardenlet. */
  readonly control: Side;
  /** Where nodes and pods are. */
  readonly target: Side;
  stop(): Promise<void>;
}

/** Every write with its object, for the figures and for reading after a failure. */
const audit: readonly object[] = [
  { level: 'None', resources: [{ group: 'coordination.k8s.io' }] },
  { level: 'RequestResponse', verbs: ['create', 'update', 'patch', 'delete', 'deletecollection'] },
  { level: 'None' },
];

/** The caller closes the client and stops the control plane. */
export async function startSide(
  options: ControlPlaneOptions,
  namespaces: readonly string[],
): Promise<Side> {
  const controlPlane = await startControlPlane({ ...options, readyWithinSeconds: 180 });
  try {
    const client = await createKubeClient({
      kubeconfig: controlPlane.kubeconfig(),
      userAgent: 'interop/1',
    });
    for (const name of namespaces) {
      await client.create(resources.namespaces, { metadata: { name } });
    }
    return { controlPlane, client };
  } catch (error) {
    await controlPlane.stop();
    throw error;
  }
}

/** Starts both. Their binaries must be there: see `findControlPlane`. */
export async function startClusters(workloadNamespaces: readonly string[]): Promise<Clusters> {
  const starting = [
    startSide({ controllers: ['garbage-collector-controller'], audit }, [technicalID]),
    startSide(
      { controllers: ['disruption-controller', 'garbage-collector-controller'], audit },
      workloadNamespaces,
    ),
  ] as const;
  const stop = async (): Promise<void> => {
    const sides = await Promise.allSettled(starting);
    await Promise.all(
      sides.map(async (side) => {
        if (side.status === 'rejected') return;
        await side.value.client.close();
        await side.value.controlPlane.stop();
      }),
    );
  };
  try {
    const [control, target] = await Promise.all(starting);
    return { control, target, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
