import { type Machine, type MachineDeployment, type MachineSet, marks, resources } from '@gardener-inplace/api';
import type { Write } from '../../objects/write.js';

const control = <T extends Machine | MachineSet | MachineDeployment>(resource: (typeof resources)[keyof typeof resources], object: T) => ({
  store: 'control' as const,
  resource,
  object: { namespace: object.metadata?.namespace, name: object.metadata?.name ?? '' },
});

/** Goes on only if the object is still what was decided on. */
export const unchanged = (
  resource: typeof resources.machineSets | typeof resources.machineDeployments,
  object: MachineSet | MachineDeployment,
): Write => ({ ...control(resource, object), verb: 'check-unchanged', resourceVersion: object.metadata?.resourceVersion ?? '' });

/** Deletes the object only if it is still what was decided on. */
export const deletion = (resource: typeof resources.machineSets | typeof resources.machines, object: MachineSet | Machine): Write => ({
  ...control(resource, object),
  verb: 'delete',
  uid: object.metadata?.uid ?? '',
  ...versioned(object),
});

const versioned = (object: Machine | MachineSet | MachineDeployment, metadata: object = {}): object => ({
  ...(object.metadata?.resourceVersion === undefined ? {} : { resourceVersion: object.metadata.resourceVersion }),
  ...metadata,
});

export const machinePatch = (machine: Machine, body: { readonly metadata?: object; readonly spec?: object }): Write => ({
  ...control(resources.machines, machine),
  verb: 'patch',
  type: 'merge',
  body: {
    ...body,
    metadata: versioned(machine, { ...(machine.metadata?.uid === undefined ? {} : { uid: machine.metadata.uid }), ...body.metadata }),
  },
});

export const machineStatus = (machine: Machine, status: object): Write => ({
  ...control(resources.machines, machine),
  verb: 'patch',
  type: 'merge',
  subresource: 'status',
  body: { metadata: versioned(machine), status },
});

export const setPatch = (set: MachineSet, body: { readonly metadata?: object; readonly spec?: object }): Write => ({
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

const numberNotes: readonly string[] = [marks.desiredReplicas, marks.maxReplicas];

/** Where machine-controller-manager noted on a set for which number of the deployment it was sized, and what it noted. */
const numbersNoted = ({ metadata }: MachineSet): readonly (readonly [string, string])[] =>
  Object.entries(metadata?.annotations ?? {}).filter(([key]) => numberNotes.includes(key));

/** Whether another number than the deployment wants is noted: to machine-controller-manager, should it take over, a scaling event. */
export const isNotedOtherwise = (set: MachineSet, wanted: number): boolean =>
  numbersNoted(set).some(([, number]) => number !== String(wanted));

/**
 * Sizes a set of a deployment that wants so many machines. The note of that number follows where there is one.
 *
 * @source machine-controller-manager, deployment_sync.go
 */
export const setSize = (set: MachineSet, replicas: number, wanted: number): Write => {
  const noted = numbersNoted(set).map(([key]) => [key, String(wanted)] as const);
  return setPatch(set, { ...(noted.length === 0 ? {} : { metadata: { annotations: Object.fromEntries(noted) } }), spec: { replicas } });
};

export const deploymentStatus = (deployment: MachineDeployment, status: object): Write => ({
  ...control(resources.machineDeployments, deployment),
  verb: 'patch',
  type: 'merge',
  subresource: 'status',
  body: { metadata: versioned(deployment), status },
});

export const deploymentPatch = (deployment: MachineDeployment, body: { readonly metadata?: object; readonly spec?: object }): Write => ({
  ...control(resources.machineDeployments, deployment),
  verb: 'patch',
  type: 'merge',
  body: { ...body, metadata: versioned(deployment, body.metadata) },
});

/** Without a record: the deployment holds it no more. */
export const recordPatch = (holder: MachineDeployment, record: string | null): Write =>
  deploymentPatch(holder, { metadata: { annotations: { [marks.poolRecord]: record } } });
