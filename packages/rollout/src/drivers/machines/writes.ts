import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  resources,
} from '@gardener-inplace/api';
import type { Write } from '../../objects/write.js';

const control = <T extends Machine | MachineSet | MachineDeployment>(
  resource: (typeof resources)[keyof typeof resources],
  object: T,
) => ({
  store: 'control' as const,
  resource,
  object: { namespace: object.metadata?.namespace, name: object.metadata?.name ?? '' },
});

/** Continues only if the object has not changed since it was read. */
export const unchanged = (
  resource: typeof resources.machineSets | typeof resources.machineDeployments,
  object: MachineSet | MachineDeployment,
): Write => ({
  ...control(resource, object),
  verb: 'check-unchanged',
  resourceVersion: object.metadata?.resourceVersion ?? '',
});

/** Deletes the object only if it has not changed since it was read. */
export const deletion = (
  resource: typeof resources.machineSets | typeof resources.machines,
  object: MachineSet | Machine,
): Write => ({
  ...control(resource, object),
  verb: 'delete',
  uid: object.metadata?.uid ?? '',
  ...versioned(object),
});

const versioned = (
  object: Machine | MachineSet | MachineDeployment,
  metadata: object = {},
): object => ({
  ...(object.metadata?.resourceVersion === undefined
    ? {}
    : { resourceVersion: object.metadata.resourceVersion }),
  ...metadata,
});

export const machinePatch = (
  machine: Machine,
  body: { readonly metadata?: object; readonly spec?: object },
): Write => ({
  ...control(resources.machines, machine),
  verb: 'patch',
  type: 'merge',
  body: {
    ...body,
    metadata: versioned(machine, {
      ...(machine.metadata?.uid === undefined ? {} : { uid: machine.metadata.uid }),
      ...body.metadata,
    }),
  },
});

export const machineStatus = (machine: Machine, status: object): Write => ({
  ...control(resources.machines, machine),
  verb: 'patch',
  type: 'merge',
  subresource: 'status',
  body: { metadata: versioned(machine), status },
});

export const setPatch = (
  set: MachineSet,
  body: { readonly metadata?: object; readonly spec?: object },
): Write => ({
  ...control(resources.machineSets, set),
  verb: 'patch',
  type: 'merge',
  body: { ...body, metadata: versioned(set, body.metadata) },
});

export const setStatus = (set: MachineSet, status: object): Write => ({
  ...control(resources.machineSets, set),
  verb: 'patch',
  type: 'merge',
  subresource: 'status',
  body: { metadata: versioned(set), status },
});

const replicaAnnotations: readonly string[] = [marks.desiredReplicas, marks.maxReplicas];

/**
 * The annotations in which machine-controller-manager recorded the deployment's replicas when it
 * sized the set.
 */
const replicaAnnotationsOf = ({ metadata }: MachineSet): readonly (readonly [string, string])[] =>
  Object.entries(metadata?.annotations ?? {}).filter(([key]) => replicaAnnotations.includes(key));

/**
 * Whether those annotations differ from the deployment's replicas. If machine-controller-manager
 * took over, it would see a scaling event.
 */
export const isNotedOtherwise = (set: MachineSet, wanted: number): boolean =>
  replicaAnnotationsOf(set).some(([, number]) => number !== String(wanted));

/**
 * Sets the size of a set, and updates the replica annotations that it has. `wanted` is the
 * deployment's replicas.
 *
 * @source machine-controller-manager, deployment_sync.go
 */
export const setSize = (set: MachineSet, replicas: number, wanted: number): Write => {
  const noted = replicaAnnotationsOf(set).map(([key]) => [key, String(wanted)] as const);
  return setPatch(set, {
    ...(noted.length === 0 ? {} : { metadata: { annotations: Object.fromEntries(noted) } }),
    spec: { replicas },
  });
};

export const deploymentStatus = (deployment: MachineDeployment, status: object): Write => ({
  ...control(resources.machineDeployments, deployment),
  verb: 'patch',
  type: 'merge',
  subresource: 'status',
  body: { metadata: versioned(deployment), status },
});

export const deploymentPatch = (
  deployment: MachineDeployment,
  body: { readonly metadata?: object; readonly spec?: object },
): Write => ({
  ...control(resources.machineDeployments, deployment),
  verb: 'patch',
  type: 'merge',
  body: { ...body, metadata: versioned(deployment, body.metadata) },
});

/** Writes the pool record to a deployment. Null removes it. */
export const recordPatch = (holder: MachineDeployment, record: string | null): Write =>
  deploymentPatch(holder, { metadata: { annotations: { [marks.poolRecord]: record } } });
