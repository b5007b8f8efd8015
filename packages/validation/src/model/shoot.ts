// Reads a Shoot once into the form that all rules use. The Shoot may be malformed: a value of the
// wrong type reads as absent and is listed in `defects`.
import {
  isInPlace,
  isManualInPlace,
  operations,
  pendingWorkersOf,
  type Reading,
  type Shoot,
  type UpdateStrategy,
  type Vocabulary,
  type VocabularyConflict,
} from '@gardener-inplace/api';
import { fieldPath, type FieldPath } from '../rule.js';
import {
  createReader,
  isMembers,
  memberAt,
  membersOf,
  textOf,
  textsOf,
  type Defect,
  type Members,
  type Reader,
} from './input.js';

export interface PoolImage {
  readonly name: string;
  readonly version: string;
  readonly providerConfig: unknown;
}

/** A worker pool as the rules see it: every field they look at, with inherited values filled in. */
export interface Pool {
  readonly index: number;
  readonly path: FieldPath;
  readonly name: string;
  /** The pool as it was given. */
  readonly worker: Members;
  readonly strategy: string | undefined;
  readonly isInPlace: boolean;
  readonly isManual: boolean;
  readonly machineType: string;
  readonly architecture: string | undefined;
  readonly image: PoolImage | undefined;
  /** Name of the container runtime; undefined when the pool has no `cri` section. */
  readonly cri: string | undefined;
  readonly volume: unknown;
  readonly dataVolumes: readonly unknown[];
  readonly maxSurge: unknown;
  readonly maxUnavailable: unknown;
  /** `machineControllerManager`; undefined when absent. */
  readonly machineControllerManager: Members | undefined;
  /** The pool's own Kubernetes version; undefined when it follows the Shoot. */
  readonly pinnedVersion: string | undefined;
  /** The effective Kubernetes version; empty when there is none. */
  readonly version: string;
  /** The effective kubelet settings: the pool's own section replaces the Shoot's as a whole. */
  readonly kubelet: unknown;
}

/** The settings of the Shoot that a pool inherits unless it has its own. */
interface InheritedSettings {
  readonly version: string;
  readonly kubelet: unknown;
}

/** Names of the pools whose in-place update is running. */
interface PendingPools {
  readonly auto: readonly string[];
  readonly manual: readonly string[];
}

/** A Shoot, parsed once for all rules. */
export interface ShootView {
  /** The Shoot as it was given; an empty object when that was not an object. */
  readonly object: Members;
  readonly spec: unknown;
  /** `spec.kubernetes.version`; empty when absent. */
  readonly version: string;
  readonly pools: readonly Pool[];
  /** The first pool of each name. */
  readonly poolsByName: ReadonlyMap<string, Pool>;
  readonly isInDeletion: boolean;
  readonly pending: PendingPools | undefined;
  /** Whether the force operation allows changes to pools whose in-place update is pending. */
  readonly isForced: boolean;
  readonly defects: readonly Defect[];
  readonly conflicts: readonly VocabularyConflict[];
}

const specPath = fieldPath('spec');
export const poolsPath = specPath.child('provider', 'workers');

/** Reads a Shoot of any shape. */
export function readShoot(shoot: unknown, vocabulary: Vocabulary): ShootView {
  const read = createReader();
  const root = membersOf(shoot);
  const spec = read.object(memberAt(root, 'spec'), specPath);
  const version = read.text(spec, specPath, 'kubernetes', 'version') ?? '';
  const pools = readPools(spec, version, read);
  const pending = readPendingPools(root, pools);
  return {
    object: root,
    spec,
    version,
    pools,
    poolsByName: indexByName(pools),
    isInDeletion: textOf(memberAt(root, 'metadata', 'deletionTimestamp')) !== undefined,
    pending: pending.value || undefined,
    isForced: isForced(root, vocabulary),
    defects: read.defects(),
    conflicts: pending.conflicts,
  };
}

const readPools = (spec: unknown, version: string, read: Reader): readonly Pool[] => {
  const kubelet = read.members(spec, specPath, 'kubernetes', 'kubelet');
  return read.list(spec, specPath, 'provider', 'workers').map((entry, index) => {
    return readPool(entry, index, poolsPath.index(index), { version, kubelet }, read);
  });
};

/** Reads one entry of `spec.provider.workers`. */
function readPool(
  entry: unknown,
  index: number,
  path: FieldPath,
  inherited: InheritedSettings,
  read: Reader,
): Pool {
  const worker = membersOf(read.object(entry, path));
  const strategy = readText(worker['updateStrategy'], worker, 'updateStrategy', path, read);
  const kubernetes = readSection(worker['kubernetes'], worker, 'kubernetes', path, read);
  const pinnedVersion =
    kubernetes &&
    readText(kubernetes['version'], kubernetes, 'version', path.child('kubernetes'), read);
  const machine = readSection(worker['machine'], worker, 'machine', path, read) ?? {};
  const machinePath = path.child('machine');
  const cri = readSection(worker['cri'], worker, 'cri', path, read);
  return {
    index,
    path,
    name: readText(worker['name'], worker, 'name', path, read) ?? '',
    worker,
    strategy,
    isInPlace: isInPlace(strategy as UpdateStrategy | undefined),
    isManual: isManualInPlace(strategy as UpdateStrategy | undefined),
    machineType: readText(machine['type'], machine, 'type', machinePath, read) ?? '',
    architecture: readText(machine['architecture'], machine, 'architecture', machinePath, read),
    image: readPoolImage(machine, machinePath, read),
    cri: cri && (readText(cri['name'], cri, 'name', path.child('cri'), read) ?? ''),
    volume: readSection(worker['volume'], worker, 'volume', path, read),
    dataVolumes: worker['dataVolumes'] === undefined ? [] : read.list(worker, path, 'dataVolumes'),
    maxSurge: readValue(worker['maxSurge'], worker, 'maxSurge'),
    maxUnavailable: readValue(worker['maxUnavailable'], worker, 'maxUnavailable'),
    machineControllerManager: readSection(
      worker['machineControllerManager'],
      worker,
      'machineControllerManager',
      path,
      read,
    ),
    pinnedVersion,
    version: pinnedVersion ?? inherited.version,
    kubelet:
      (kubernetes &&
        readSection(
          kubernetes['kubelet'],
          kubernetes,
          'kubelet',
          path.child('kubernetes'),
          read,
        )) ??
      inherited.kubelet,
  };
}

const readPoolImage = (machine: Members, path: FieldPath, read: Reader): PoolImage | undefined => {
  const image = readSection(machine['image'], machine, 'image', path, read);
  if (!image) return undefined;
  const imagePath = path.child('image');
  return {
    name: readText(image['name'], image, 'name', imagePath, read) ?? '',
    version: readText(image['version'], image, 'version', imagePath, read) ?? '',
    providerConfig: readValue(image['providerConfig'], image, 'providerConfig'),
  };
};

// `readText`, `readSection` and `readValue` take both a field's value and its name, for speed.
// Reading pools is a large part of a validation, and `worker['name']` at the call site is much
// faster than `parent[name]` in a shared function. Only a suspect value goes to the slower Reader.
const readText = (
  value: unknown,
  parent: Members,
  name: string,
  path: FieldPath,
  read: Reader,
): string | undefined =>
  value === undefined || (typeof value === 'string' && Object.hasOwn(parent, name))
    ? value
    : read.text(parent, path, name);

const readSection = (
  value: unknown,
  parent: Members,
  name: string,
  path: FieldPath,
  read: Reader,
): Members | undefined =>
  value === undefined || (isMembers(value) && Object.hasOwn(parent, name))
    ? value
    : read.members(parent, path, name);

const readValue = (value: unknown, parent: Members, name: string): unknown =>
  value !== undefined && value !== null && Object.hasOwn(parent, name) ? value : undefined;

/** Indexes pools by name. It goes backwards, so that the first pool of a repeated name wins. */
export const indexByName = (pools: readonly Pool[]): ReadonlyMap<string, Pool> =>
  pools.reduceRight((byName, pool) => byName.set(pool.name, pool), new Map<string, Pool>());

/** Reads the pending pools. `pendingWorkersOf` trusts its input, so it gets the checked pools. */
const readPendingPools = (
  root: unknown,
  pools: readonly Pool[],
): Reading<PendingPools | undefined> => {
  const workers = pools.map(({ name, strategy }) => ({ name, updateStrategy: strategy }));
  const status = memberAt(root, 'status');
  return pendingWorkersOf({
    spec: { provider: { workers } },
    status: membersOf(status),
  } as unknown as Shoot);
};

/**
 * Whether the Shoot asks to force an in-place update. GEP-0031's annotation counts only in the
 * `gep` vocabulary, because no released Gardener reads it.
 */
export const isForced = (root: unknown, vocabulary: Vocabulary): boolean => {
  const annotation = (name: string): string | undefined =>
    textOf(memberAt(root, 'metadata', 'annotations', name));
  return (
    annotation(operations.annotation) === operations.force ||
    (vocabulary === 'gep' && annotation(operations.gepForceAnnotation) === 'true')
  );
};

/**
 * Whether system components may run on the pool. They may by default, but not if the pool has a
 * `systemComponents` section without `allow`. The first condition is only a fast path.
 */
export const allowsSystemComponents = ({ worker }: Pool): boolean =>
  worker['systemComponents'] === undefined ||
  memberAt(worker, 'systemComponents') === undefined ||
  memberAt(worker, 'systemComponents', 'allow') === true;

export const zonesOf = (pool: Pool | undefined): readonly string[] =>
  textsOf(memberAt(pool?.worker, 'zones'));

/** Whether the nodes of this pool run the Shoot's own control plane. */
export const runsControlPlane = ({ worker }: Pool): boolean =>
  worker['controlPlane'] !== undefined && memberAt(worker, 'controlPlane') !== undefined;

/** Whether the control plane runs on one of the Shoot's pools instead of a seed. */
export const isSelfHosted = ({ pools }: ShootView): boolean => pools.some(runsControlPlane);

/**
 * Whether the Shoot is self-hosted on machines that Gardener does not create: it has no
 * infrastructure credentials.
 */
export const isUnmanaged = (shoot: ShootView): boolean =>
  isSelfHosted(shoot) &&
  memberAt(shoot.spec, 'credentialsBindingName') === undefined &&
  memberAt(shoot.spec, 'secretBindingName') === undefined;
