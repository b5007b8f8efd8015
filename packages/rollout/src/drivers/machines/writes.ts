// Builds the API requests for Machines, MachineSets and MachineDeployments. Each request has the
// object's resourceVersion as its precondition, so it fails if the plan was made from a stale copy.
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  resources,
} from '@gardener-inplace/api';
import type { Write } from '../../objects/write.js';

type MachineObject = Machine | MachineSet | MachineDeployment;
type Resource = (typeof resources)[keyof typeof resources];

/** The body of a JSON merge patch. */
export interface PatchBody {
  readonly metadata?: object;
  readonly spec?: object;
}

/** Patches a Machine. The Machine's UID is a second precondition. */
export function machinePatch(machine: Machine, body: PatchBody): Write {
  const uid = machine.metadata?.uid;
  const metadata = { ...(uid !== undefined && { uid }), ...body.metadata };
  return mergePatch(resources.machines, machine, { ...body, metadata });
}

export function machineStatusPatch(machine: Machine, status: object): Write {
  return statusPatch(resources.machines, machine, status);
}

export function machineSetPatch(set: MachineSet, body: PatchBody): Write {
  return mergePatch(resources.machineSets, set, body);
}

export function machineSetStatusPatch(set: MachineSet, status: object): Write {
  return statusPatch(resources.machineSets, set, status);
}

export function deploymentPatch(deployment: MachineDeployment, body: PatchBody): Write {
  return mergePatch(resources.machineDeployments, deployment, body);
}

export function deploymentStatusPatch(deployment: MachineDeployment, status: object): Write {
  return statusPatch(resources.machineDeployments, deployment, status);
}

/** Writes the pool record to a deployment. Null removes the record. */
export function recordPatch(holder: MachineDeployment, record: string | null): Write {
  return deploymentPatch(holder, { metadata: { annotations: { [marks.poolRecord]: record } } });
}

/** Deletes the object, unless it has changed since it was read. */
export function deleteRequest(
  resource: typeof resources.machineSets | typeof resources.machines,
  object: MachineSet | Machine,
): Write {
  return {
    ...addressOf(resource, object),
    verb: 'delete',
    uid: object.metadata?.uid ?? '',
    ...versionPrecondition(object),
  };
}

/** Stops the later writes of a decision if the object has changed since it was read. */
export function checkUnchanged(
  resource: typeof resources.machineSets | typeof resources.machineDeployments,
  object: MachineSet | MachineDeployment,
): Write {
  return {
    ...addressOf(resource, object),
    verb: 'check-unchanged',
    resourceVersion: object.metadata?.resourceVersion ?? '',
  };
}

function mergePatch(resource: Resource, object: MachineObject, body: PatchBody): Write {
  return {
    ...addressOf(resource, object),
    verb: 'patch',
    type: 'merge',
    body: { ...body, metadata: { ...versionPrecondition(object), ...body.metadata } },
  };
}

function statusPatch(resource: Resource, object: MachineObject, status: object): Write {
  return {
    ...addressOf(resource, object),
    verb: 'patch',
    type: 'merge',
    subresource: 'status',
    body: { metadata: versionPrecondition(object), status },
  };
}

function addressOf(
  resource: Resource,
  { metadata }: MachineObject,
): Pick<Write, 'store' | 'resource' | 'object'> {
  return {
    store: 'control',
    resource,
    object: { namespace: metadata?.namespace, name: metadata?.name ?? '' },
  };
}

function versionPrecondition({ metadata }: MachineObject): { readonly resourceVersion?: string } {
  const resourceVersion = metadata?.resourceVersion;
  return resourceVersion === undefined ? {} : { resourceVersion };
}
