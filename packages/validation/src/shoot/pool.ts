import { isInPlace, isManualInPlace, type UpdateStrategy } from '@gardener-inplace/api';
import type { FieldPath } from '../field-path.js';
import type { Reader } from '../reader.js';
import { isMembers, memberAt, membersOf, textsOf, type Members } from '../unknown-value.js';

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

/** What a pool inherits. */
export interface Inherited {
  readonly version: string;
  readonly kubelet: unknown;
}

// Reading pools is a large part of a verdict. Callers load `value` themselves, because a load by a literal name is much faster than
// one by a variable, and the reader only sees values of the wrong type.
const text = (value: unknown, parent: Members, name: string, path: FieldPath, read: Reader): string | undefined =>
  value === undefined || (typeof value === 'string' && Object.hasOwn(parent, name)) ? value : read.text(parent, path, name);

const section = (value: unknown, parent: Members, name: string, path: FieldPath, read: Reader): Members | undefined =>
  value === undefined || (isMembers(value) && Object.hasOwn(parent, name)) ? value : read.members(parent, path, name);

const imageOf = (machine: Members, path: FieldPath, read: Reader): PoolImage | undefined => {
  const image = section(machine['image'], machine, 'image', path, read);
  if (!image) return undefined;
  const at = path.child('image');
  return {
    name: text(image['name'], image, 'name', at, read) ?? '',
    version: text(image['version'], image, 'version', at, read) ?? '',
    providerConfig: memberAt(image, 'providerConfig'),
  };
};

/** Reads one entry of `spec.provider.workers`. */
export function readPool(entry: unknown, index: number, path: FieldPath, inherited: Inherited, read: Reader): Pool {
  const worker = membersOf(read.object(entry, path));
  const strategy = text(worker['updateStrategy'], worker, 'updateStrategy', path, read);
  const kubernetes = section(worker['kubernetes'], worker, 'kubernetes', path, read);
  const pinnedVersion = kubernetes && text(kubernetes['version'], kubernetes, 'version', path.child('kubernetes'), read);
  const machine = section(worker['machine'], worker, 'machine', path, read) ?? {};
  const machinePath = path.child('machine');
  const cri = section(worker['cri'], worker, 'cri', path, read);
  return {
    index,
    path,
    name: text(worker['name'], worker, 'name', path, read) ?? '',
    worker,
    strategy,
    isInPlace: isInPlace(strategy as UpdateStrategy | undefined),
    isManual: isManualInPlace(strategy as UpdateStrategy | undefined),
    machineType: text(machine['type'], machine, 'type', machinePath, read) ?? '',
    architecture: text(machine['architecture'], machine, 'architecture', machinePath, read),
    image: imageOf(machine, machinePath, read),
    cri: cri && (text(cri['name'], cri, 'name', path.child('cri'), read) ?? ''),
    volume: section(worker['volume'], worker, 'volume', path, read),
    dataVolumes: worker['dataVolumes'] === undefined ? [] : read.list(worker, path, 'dataVolumes'),
    maxSurge: memberAt(worker, 'maxSurge'),
    maxUnavailable: memberAt(worker, 'maxUnavailable'),
    machineControllerManager: section(worker['machineControllerManager'], worker, 'machineControllerManager', path, read),
    pinnedVersion,
    version: pinnedVersion ?? inherited.version,
    kubelet: (kubernetes && section(kubernetes['kubelet'], kubernetes, 'kubelet', path.child('kubernetes'), read)) ?? inherited.kubelet,
  };
}

/** Pools run system components unless they opt out. A section without `allow` opts out. */
export const allowsSystemComponents = ({ worker }: Pool): boolean =>
  worker['systemComponents'] === undefined ||
  memberAt(worker, 'systemComponents') === undefined ||
  memberAt(worker, 'systemComponents', 'allow') === true;

export const zonesOf = ({ worker }: Pool): readonly string[] => textsOf(memberAt(worker, 'zones'));
