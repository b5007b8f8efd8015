import {
  type InPlacePool,
  isRecord,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  type Node,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { type ClusterObjects, shootInfoName } from '../pools/find-pool.js';
import { slimmed } from '../pools/slim.js';
import { identityOf, identityKey, formatObjectName, stringAt } from '../validation/identity.js';
import { cutOff } from './documents.js';
import { type CheckedKind, kindError, recognizeKind, structureProblem, typed } from './kinds.js';
import { type FileObject, visitObjects } from './read-objects.js';

const poolObjectKinds = [
  'InPlacePool',
  'MachineDeployment',
  'MachineSet',
  'Machine',
  'Node',
  'Pod',
  'PodDisruptionBudget',
] as const satisfies readonly CheckedKind[];

type Kind = (typeof poolObjectKinds)[number] | 'Lease' | 'PersistentVolume' | 'ConfigMap';

const withPodTemplate = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob'];

/** A folder such as that of must-gather holds many other files. */
const mostWarnings = 10;

/**
 * What pools are made of, from files, for example from `kubectl get -o yaml`. Objects are trimmed
 * as they are read, and those of other kinds are left out. Of two copies of an object, the first
 * counts.
 *
 * @throws Problem `STRUCTURE` for an object that is not what its kind says, or what reading throws.
 */
export async function readPoolObjects(
  call: Pick<Call, 'stdin' | 'stderr'>,
  paths: readonly string[],
): Promise<ClusterObjects> {
  const objectsByKind = new Map<Kind, Map<unknown, object>>();
  const warnings = createTally(mostWarnings);
  const copies = createTally(1);
  const skippedKinds = new Set<unknown>();
  const visit = (object: FileObject): object | undefined => {
    const { value, where } = object;
    const kind = checkedKind(object, warnings.add);
    if (kind === undefined) {
      skippedKinds.add(value['kind']);
      return undefined;
    }
    const objects = objectsByKind.get(kind) ?? new Map<unknown, object>();
    objectsByKind.set(kind, objects);
    // A pod stays on its node, so a pod of the same name on another node is a different pod.
    const key =
      identityOf(value).name === ''
        ? objects.size
        : [identityKey(value), stringAt(value, 'spec', 'nodeName')].join('/');
    if (objects.has(key)) {
      copies.add(() => `${formatObjectName(value)} at ${where()}`);
      return undefined;
    }
    const slim = slimmed(value);
    objects.set(key, slim);
    return slim;
  };
  const skip = (where: string): void =>
    warnings.add(() => `${where}: skipping what is not an object`);
  const gaps = await visitObjects(call, paths, { visit, skip });
  if (warnings.count() > 0) gaps.push('parts of the files were skipped');
  for (const line of warnings.lines) writeLine(call.stderr, `warning: ${line}`);
  if (warnings.count() > mostWarnings) {
    writeLine(call.stderr, `warning: and ${warnings.count() - mostWarnings} more like these`);
  }
  if (copies.count() > 0) {
    writeLine(
      call.stderr,
      `note: skipping ${counted(copies.count(), 'object')} listed twice, such as ${copies.lines[0]}; the first copy counts`,
    );
  }
  const all = <T>(kind: Kind): readonly T[] =>
    [...(objectsByKind.get(kind)?.values() ?? [])] as T[];
  return {
    deployments: all<MachineDeployment>('MachineDeployment'),
    machineSets: all<MachineSet>('MachineSet'),
    machines: all<Machine>('Machine'),
    inPlacePools: all<InPlacePool>('InPlacePool'),
    nodes: all<Node>('Node'),
    pods: all<Pod>('Pod'),
    budgets: all<PodDisruptionBudget>('PodDisruptionBudget'),
    gaps,
    workloadKinds: withPodTemplate.filter((kind) => skippedKinds.has(kind)),
    leases: all('Lease'),
    volumes: all('PersistentVolume'),
    ...shootInfoIn(all<FileObject['value']>('ConfigMap')[0]?.['data']),
  };
}

/** Counts messages, and keeps the first ones. */
function createTally(most: number) {
  const lines: string[] = [];
  let count = 0;
  return {
    lines,
    count: () => count,
    add: (line: () => string): void => {
      count += 1;
      if (count <= most) lines.push(line());
    },
  };
}

/** The kind of an object that pools are made of. */
function checkedKind(object: FileObject, warn: (line: () => string) => void): Kind | undefined {
  const { value, where } = object;
  const { kind: given, namespace, name } = identityOf(value);
  if (given === 'Lease' || given === 'PersistentVolume') return given;
  if (given === 'ConfigMap') {
    return namespace === shootInfoName.namespace && name === shootInfoName.name ? given : undefined;
  }
  const recognized = recognizeKind(value);
  const error = recognized === undefined ? kindError(value) : undefined;
  if (error?.type === 'NotSupported') throw structureProblem(object, error);
  // kubectl writes the kind of a List last.
  if (error !== undefined && 'apiVersion' in value && 'items' in value) {
    throw cutOff(where(), 'the list has no kind');
  }
  if (error !== undefined) warn(() => `${where()}: skipping an object without a kind`);
  const kind = poolObjectKinds.find((each) => each === recognized);
  if (kind !== undefined) typed(object, kind);
  if (kind === 'Node' && name === '') warn(() => `${where()}: the Node has no metadata.name`);
  return kind;
}

function shootInfoIn(data: unknown): Pick<ClusterObjects, 'shootInfo'> {
  if (!isRecord(data)) return {};
  return {
    shootInfo: Object.fromEntries(
      Object.entries(data).filter(
        (entry): entry is [string, string] => typeof entry[1] === 'string',
      ),
    ),
  };
}
