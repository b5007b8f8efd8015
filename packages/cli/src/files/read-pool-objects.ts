import {
  isRecord,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import type { StructureKind } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { type ClusterObjects, shootInfoName } from '../pools/find-pool.js';
import { identityOf } from '../validation/identity.js';
import { kindError, kindOf, structureProblem, typed } from './kinds.js';
import { type FileObject, readFiles } from './read-objects.js';

const kinds = [
  'MachineDeployment',
  'MachineSet',
  'Machine',
  'Node',
  'Pod',
  'PodDisruptionBudget',
] as const satisfies readonly StructureKind[];

/**
 * What pools are made of, from files, for example from `kubectl get -o yaml`. Objects of other kinds are left out.
 *
 * @throws Problem `STRUCTURE` for an object that is not what its kind says, or what reading throws.
 */
export async function readPoolObjects(call: Pick<Call, 'stdin' | 'stderr'>, paths: readonly string[]): Promise<ClusterObjects> {
  const found: Record<(typeof kinds)[number], unknown[]> = {
    MachineDeployment: [],
    MachineSet: [],
    Machine: [],
    Node: [],
    Pod: [],
    PodDisruptionBudget: [],
  };
  const objects = await readFiles(call, paths);
  for (const object of objects) {
    const stated = kindOf(object.value);
    const kind = kinds.find((name) => name === stated);
    if (kind !== undefined) found[kind].push(typed(object, kind));
    const error = stated === undefined ? kindError(object.value) : undefined;
    if (error?.type === 'NotSupported') throw structureProblem(object, error);
    if (error !== undefined) writeLine(call.stderr, `warning: ${object.where()}: skipping an object without a kind`);
    if (kind === 'Node' && identityOf(object.value).name === '')
      writeLine(call.stderr, `warning: ${object.where()}: the Node has no metadata.name`);
  }
  return {
    deployments: found.MachineDeployment as readonly MachineDeployment[],
    machineSets: found.MachineSet as readonly MachineSet[],
    machines: found.Machine as readonly Machine[],
    nodes: found.Node as readonly Node[],
    pods: found.Pod as readonly Pod[],
    budgets: found.PodDisruptionBudget as readonly PodDisruptionBudget[],
    leases: objects.map(({ value }) => value).filter(({ kind }) => kind === 'Lease'),
    volumes: objects.map(({ value }) => value).filter(({ kind }) => kind === 'PersistentVolume'),
    ...shootInfoIn(objects),
  };
}

function shootInfoIn(objects: readonly FileObject[]): Pick<ClusterObjects, 'shootInfo'> {
  const data = objects.find(({ value }) => {
    const { namespace, name } = identityOf(value);
    return value['kind'] === 'ConfigMap' && namespace === shootInfoName.namespace && name === shootInfoName.name;
  })?.value['data'];
  if (!isRecord(data)) return {};
  return { shootInfo: Object.fromEntries(Object.entries(data).filter((entry): entry is [string, string] => typeof entry[1] === 'string')) };
}
