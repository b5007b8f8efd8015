import { inPlaceConfigOf, type MachineImageVersion, type VocabularyConflict } from '@gardener-inplace/api';
import type { FieldPath } from '../field-path.js';
import type { Reader } from '../reader.js';
import { entriesOf, memberAt, membersOf, textOf, type Members } from '../unknown-value.js';
import { meetsConstraint } from './kubelet-constraint.js';
import { lifeCycleOf } from './life-cycle.js';
import { imageArchitectures, type Capabilities } from './machine-types.js';

/** Whether, and from where, an image version can be reached in place. */
export interface InPlaceSupport {
  readonly supported: boolean;
  /** Lowest current version from which an update may start; undefined: only new pools may choose this version. */
  readonly minimum: string | undefined;
}

/** One version of a machine image as the rules see it. */
export interface ImageVersion {
  readonly path: FieldPath;
  readonly image: string;
  readonly version: string;
  /** The entry as it was given. */
  readonly entry: Members;
  readonly inPlace: InPlaceSupport | undefined;
  readonly architectures: readonly string[];
  /** RFC 3339. */
  readonly expirationDate: string | undefined;
  readonly classification: string | undefined;
  readonly lifecycle: readonly { readonly classification: string; readonly start: string | undefined }[];
  readonly kubeletVersionConstraint: string | undefined;
  readonly conflicts: readonly VocabularyConflict[];
}

/** Only what has the right type: the reader of `api` trusts its input. */
const section = (entry: unknown, path: FieldPath, name: string, read: Reader): object | undefined =>
  read.members(entry, path, name) && {
    supported: read.flag(entry, path, name, 'supported') ?? false,
    minVersionForUpdate: read.text(entry, path, name, 'minVersionForUpdate'),
    minVersionForInPlaceUpdate: read.text(entry, path, name, 'minVersionForInPlaceUpdate'),
  };

/** Reads one entry of an image's `versions`. */
export function readImageVersion(given: unknown, image: string, path: FieldPath, read: Reader, capabilities: Capabilities): ImageVersion {
  const entry = read.object(given, path);
  const version = read.text(entry, path, 'version') ?? '';
  const { expirationDate, classification, lifecycle } = lifeCycleOf(entry);
  const config = inPlaceConfigOf({
    version,
    inPlaceUpdates: section(entry, path, 'inPlaceUpdates', read),
    inPlaceUpdateConfig: section(entry, path, 'inPlaceUpdateConfig', read),
  } as MachineImageVersion);
  return {
    path,
    image,
    version,
    entry: membersOf(entry),
    inPlace: config.value && { supported: config.value.supported, minimum: config.value.minVersionForUpdate },
    architectures: imageArchitectures(entry, capabilities),
    expirationDate,
    classification,
    lifecycle,
    kubeletVersionConstraint: read.text(entry, path, 'kubeletVersionConstraint'),
    conflicts: config.conflicts,
  };
}

export const isOfferedFor = ({ architectures }: ImageVersion, architecture: string): boolean =>
  architectures.includes(architecture) || architectures.includes('*');

const prerelease = /^[^+]*\d-\w/;

/** As on the server, a pre-release meets only a constraint that names a pre-release itself. */
export const runsKubelet = ({ kubeletVersionConstraint: constraint }: ImageVersion, version: string): boolean =>
  !constraint || (meetsConstraint(version, constraint) && (!prerelease.test(version) || prerelease.test(constraint)));

/** The types in the `containerRuntimes` of a `cri` section. */
export const runtimeTypesOf = (cri: unknown): readonly string[] =>
  entriesOf(memberAt(cri, 'containerRuntimes')).map((runtime) => textOf(memberAt(runtime, 'type')) ?? '');

/** The additional runtimes that a version has for a CRI; undefined if it lacks the CRI. A version that lists none has plain containerd. */
export function runtimesOf({ entry }: ImageVersion, name: string): readonly string[] | undefined {
  const listed = entriesOf(memberAt(entry, 'cri'));
  const cri = (listed.length === 0 ? [{ name: 'containerd' }] : listed).find((each) => memberAt(each, 'name') === name);
  return cri === undefined ? undefined : runtimeTypesOf(cri);
}
