// Reads the objects that describe pools from files, such as the output of `kubectl get -o yaml`.
import type {
  InPlacePool,
  Machine,
  MachineDeployment,
  MachineSet,
  Node,
  Pod,
  PodDisruptionBudget,
} from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import type { Call } from '../command-line/command.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { type ClusterObjects, shootInfoName } from '../pools/cluster-objects.js';
import { trimObject } from '../pools/trim-object.js';
import { identityOf, identityKey, formatObjectName, stringAt } from '../validation/identity.js';
import { truncatedFileProblem } from './documents.js';
import type { FileObject } from './file-object.js';
import {
  type CheckedKind,
  findKindError,
  hasLostKind,
  recognizeKind,
  requireStructure,
  structureProblem,
} from './kinds.js';
import { visitObjects } from './visit-objects.js';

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

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob'];

/** A folder may hold many unrelated files, as that of must-gather does. */
const maxWarnings = 10;

/** Counts messages, and keeps only the first few. */
class MessageTally {
  readonly lines: string[] = [];
  count = 0;

  constructor(private readonly maxLines: number) {}

  /** The message is built only if it is kept, because finding its line in the file takes time. */
  add(buildLine: () => string): void {
    this.count += 1;
    if (this.count <= this.maxLines) this.lines.push(buildLine());
  }
}

/** What has been read so far. */
interface Collection {
  /** The trimmed objects of each kind, by the key that tells copies apart. */
  readonly objectsByKind: Map<Kind, Map<string | number, object>>;
  readonly skippedKinds: Set<unknown>;
  readonly warnings: MessageTally;
  readonly duplicates: MessageTally;
}

/**
 * Reads the objects of pools, and trims each one as it arrives. Objects of other kinds are left
 * out. If an object occurs twice, the first copy counts.
 *
 * @throws Problem `STRUCTURE` for an object that does not fit its kind, or what reading throws.
 */
export async function readPoolObjects(
  call: Pick<Call, 'stdin' | 'stderr'>,
  paths: readonly string[],
): Promise<ClusterObjects> {
  const collection: Collection = {
    objectsByKind: new Map(),
    skippedKinds: new Set(),
    warnings: new MessageTally(maxWarnings),
    duplicates: new MessageTally(1),
  };
  const { warnings } = collection;

  const gaps = await visitObjects(call, paths, {
    visit: (object) => collect(collection, object),
    skip: (where) => warnings.add(() => `${where}: skipping what is not an object`),
  });
  if (warnings.count > 0) gaps.push('parts of the files were skipped');

  reportSkipped(call, collection);
  return toClusterObjects(collection, gaps);
}

/** Adds an object to the collection. Returns the trimmed object, or undefined if it is skipped. */
function collect(collection: Collection, object: FileObject): object | undefined {
  const { objectsByKind, skippedKinds, warnings, duplicates } = collection;
  const { value, where } = object;
  const kind = checkKind(object, warnings);
  if (kind === undefined) {
    skippedKinds.add(value['kind']);
    return undefined;
  }

  const objects = objectsByKind.get(kind) ?? new Map<string | number, object>();
  objectsByKind.set(kind, objects);

  // An object without a name is never a duplicate, so it gets a number as its key.
  const key = identityOf(value).name === '' ? objects.size : duplicateKey(value);
  if (objects.has(key)) {
    duplicates.add(() => `${formatObjectName(value)} at ${where()}`);
    return undefined;
  }

  const trimmed = trimObject(value);
  objects.set(key, trimmed);
  return trimmed;
}

/** A pod stays on its node, so a pod of the same name on another node is a different pod. */
const duplicateKey = (value: FileObject['value']): string =>
  [identityKey(value), stringAt(value, 'spec', 'nodeName')].join('/');

/**
 * Returns the kind of an object that pools need, after checking its structure if the kind has a
 * schema. Returns undefined for any other object.
 */
function checkKind(object: FileObject, warnings: MessageTally): Kind | undefined {
  const { value, where } = object;
  const { kind, namespace, name } = identityOf(value);
  if (kind === 'Lease' || kind === 'PersistentVolume') return kind;
  if (kind === 'ConfigMap') {
    const isShootInfo = namespace === shootInfoName.namespace && name === shootInfoName.name;
    return isShootInfo ? kind : undefined;
  }

  const recognizedKind = recognizeKind(value);
  if (recognizedKind === undefined) {
    reportKindError(object, warnings);
    return undefined;
  }

  const poolObjectKind = poolObjectKinds.find((each) => each === recognizedKind);
  if (poolObjectKind === undefined) return undefined;
  requireStructure(object, poolObjectKind);
  if (poolObjectKind === 'Node' && name === '') {
    warnings.add(() => `${where()}: the Node has no metadata.name`);
  }
  return poolObjectKind;
}

/** Throws for a misspelt or lost kind, and warns of other data without a kind. */
function reportKindError(object: FileObject, warnings: MessageTally): void {
  const { value, where } = object;
  const error = findKindError(value);
  if (error === undefined) return;
  if (error.type === 'NotSupported' || hasLostKind(value)) throw structureProblem(object, error);

  // kubectl writes the kind of a List last, so a List without a kind has been cut off.
  if ('apiVersion' in value && 'items' in value) {
    throw truncatedFileProblem(where(), 'the list has no kind');
  }
  warnings.add(() => `${where()}: skipping an object without a kind`);
}

function reportSkipped(
  { stderr }: Pick<Call, 'stderr'>,
  { warnings, duplicates }: Collection,
): void {
  for (const line of warnings.lines) writeLine(stderr, `warning: ${line}`);
  if (warnings.count > maxWarnings) {
    writeLine(stderr, `warning: and ${warnings.count - maxWarnings} more like these`);
  }
  if (duplicates.count > 0) {
    writeLine(
      stderr,
      `note: skipping ${counted(duplicates.count, 'object')} listed twice, such as ${duplicates.lines[0]}; the first copy counts`,
    );
  }
}

function toClusterObjects(
  { objectsByKind, skippedKinds }: Collection,
  gaps: readonly string[],
): ClusterObjects {
  const all = <T>(kind: Kind): readonly T[] =>
    [...(objectsByKind.get(kind)?.values() ?? [])] as T[];
  const shootInfo = all<FileObject['value']>('ConfigMap')[0]?.['data'];
  return {
    deployments: all<MachineDeployment>('MachineDeployment'),
    machineSets: all<MachineSet>('MachineSet'),
    machines: all<Machine>('Machine'),
    inPlacePools: all<InPlacePool>('InPlacePool'),
    nodes: all<Node>('Node'),
    pods: all<Pod>('Pod'),
    budgets: all<PodDisruptionBudget>('PodDisruptionBudget'),
    gaps,
    workloadKinds: workloadKinds.filter((kind) => skippedKinds.has(kind)),
    leases: all('Lease'),
    volumes: all('PersistentVolume'),
    ...(isRecord(shootInfo) && { shootInfo: pickStringValues(shootInfo) }),
  };
}

function pickStringValues(data: FileObject['value']): Readonly<Record<string, string>> {
  const entries = Object.entries(data).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
  return Object.fromEntries(entries);
}
