import { entriesOf, memberAt, membersOf, textOf } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import { isUnmanaged, type Pool } from '../../model/shoot.js';
import {
  duplicate,
  invalid,
  notSupported,
  required,
  type FieldPath,
  type Rule,
} from '../../rule.js';
import { collect, isDnsLabel, repeated, stringAt, type Findings } from '../field-checks.js';

const missingFields = (
  { path, name, machineType, image }: Pool,
  needsVersion: boolean,
): Findings => {
  if (machineType !== '' && image?.name && image.version) return [];
  const missing = [
    ...(machineType === '' ? ['type'] : []),
    ...(image ? [] : ['image']),
    ...(image?.name === '' ? ['image.name'] : []),
    ...(image?.version === '' && needsVersion ? ['image.version'] : []),
  ];
  return missing.map((field) => required(path.child('machine', field), undefined, { pool: name }));
};

/**
 * Machines cannot be created without these fields. The server, like `defaultMachineImages`, fills
 * in a missing image first.
 */
export const machineFields: Rule<ShootState> = {
  id: 'V-SHOOT-35',
  sentence: 'A pool names its machine type and its machine image with a version.',
  condition:
    'Required for an empty machine type, for a missing image, and for an empty image name or version.',
  exceptions: 'Self-hosted Shoots without managed infrastructure need no image version.',
  source: 'ValidateWorker',
  messages: { 'V-SHOOT-35': 'must be set: choose one that the CloudProfile offers' },
  check: ({ shoot }) => {
    const needsVersion = !isUnmanaged(shoot);
    return collect(shoot.pools, (pool) => missingFields(pool, needsVersion));
  },
};

const architectures = ['amd64', 'arm64'];

/** Gardener builds its node components for two architectures. */
export const knownArchitecture: Rule<ShootState> = {
  id: 'V-SHOOT-48',
  sentence: 'The architecture is amd64 or arm64.',
  condition: 'NotSupported for anything else.',
  source: 'ValidateArchitecture',
  messages: { 'V-SHOOT-48': '"{value}" is not supported: use one of {supported}' },
  check: ({ shoot }) =>
    shoot.pools
      .filter(
        ({ architecture }) => architecture !== undefined && !architectures.includes(architecture),
      )
      .map(({ path, architecture: value }) =>
        notSupported(path.child('machine', 'architecture'), value, {
          value,
          supported: architectures,
        }),
      ),
};

const poolRuntimeFindings = ({ path, name: pool, cri, worker }: Pool): Findings => {
  if (cri === undefined) return [];
  const ofName =
    cri === 'containerd'
      ? []
      : [
          notSupported(path.child('cri', 'name'), cri, {
            pool,
            value: cri,
            supported: ['containerd'],
          }),
        ];
  if (membersOf(worker['cri'])['containerRuntimes'] === undefined) return ofName;
  const types = Array.from(entriesOf(memberAt(worker, 'cri', 'containerRuntimes')), (runtime) =>
    stringAt(runtime, 'type'),
  );
  // Lowercase, as in Gardener's errors.
  const at = (index: number): FieldPath =>
    path.child('cri', 'containerruntimes').index(index).child('type');
  return [
    ...ofName,
    ...collect(types, (type, index) =>
      type === '' ? [required(at(index), undefined, { problem: 'missing', pool })] : [],
    ),
    ...repeated(types, (name, index) =>
      duplicate(at(index), name, { problem: 'repeated', pool, name }),
    ),
  ];
};

/** Other runtimes, such as gVisor, run under containerd. */
export const knownContainerRuntime: Rule<ShootState> = {
  id: 'V-SHOOT-37',
  sentence:
    'The container runtime is containerd, and each additional runtime has a type of its own.',
  condition:
    'NotSupported when cri is present and its name is anything else; Required for an empty type; Duplicate for a repeated one.',
  source: 'ValidateCRI',
  messages: {
    'V-SHOOT-37': '"{value}" is not a container runtime: use {supported}',
    'V-SHOOT-37/missing': 'must name a runtime, such as gvisor',
    'V-SHOOT-37/repeated': '{name} is listed more than once: remove one',
  },
  check: ({ shoot }) => collect(shoot.pools, poolRuntimeFindings),
};

const volumeFindings = (
  volume: unknown,
  name: unknown,
  path: FieldPath,
  pool: string,
): Findings => {
  const size = memberAt(volume, 'size') ?? '';
  const ofSize =
    typeof size === 'string' && /^\d{1,1000}Gi$/.test(size)
      ? []
      : [invalid(path.child('size'), size, { problem: 'size', pool })];
  if (typeof name !== 'string' || (name.length <= 15 && isDnsLabel(name))) return ofSize;
  return [
    (name === '' ? required : invalid)(path.child('name'), name, { problem: 'name', pool }),
    ...ofSize,
  ];
};

const poolVolumeFindings = ({ path, name: pool, volume, dataVolumes, worker }: Pool): Findings => {
  const ofRoot =
    volume === undefined
      ? []
      : volumeFindings(volume, memberAt(volume, 'name'), path.child('volume'), pool);
  if (dataVolumes.length === 0 && worker['kubeletDataVolumeName'] === undefined) return ofRoot;
  const names = dataVolumes.map((each) => stringAt(each, 'name'));
  const chosen = textOf(memberAt(worker, 'kubeletDataVolumeName'));
  const list = path.child('dataVolumes');
  return [
    ...ofRoot,
    ...(volume === undefined && names.length > 0
      ? [required(path.child('volume'), undefined, { problem: 'missing', pool })]
      : []),
    ...collect(dataVolumes, (each, index) =>
      volumeFindings(each, names[index], list.index(index), pool),
    ),
    ...repeated(names, (name, index) =>
      duplicate(list.index(index).child('name'), name, { problem: 'repeated', pool, name }),
    ),
    ...(chosen === undefined || names.includes(chosen)
      ? []
      : [
          invalid(path.child('kubeletDataVolumeName'), chosen, {
            problem: 'unknown',
            pool,
            name: chosen,
          }),
        ]),
  ];
};

/**
 * The provider creates disks from these names and sizes, and the kubelet's volume is looked up by
 * name.
 */
export const volumes: Rule<ShootState> = {
  id: 'V-SHOOT-38',
  sentence:
    'Volumes have a size in Gi and a short name of their own, and data volumes come with a root volume.',
  condition:
    'Invalid for a malformed size or name and for an unknown kubeletDataVolumeName; Required for an empty name and a missing root volume; Duplicate for a repeated name.',
  source: 'ValidateWorker',
  messages: {
    'V-SHOOT-38/size': 'must be whole gibibytes, such as 50Gi',
    'V-SHOOT-38/missing': 'must be set when there are data volumes',
    'V-SHOOT-38/name':
      'must be 1 to 15 lowercase letters, digits or hyphens, and start and end with a letter or digit',
    'V-SHOOT-38/repeated': '{name} is listed more than once: rename one',
    'V-SHOOT-38/unknown': 'there is no data volume "{name}": use a name from dataVolumes',
  },
  check: ({ shoot }) => collect(shoot.pools, poolVolumeFindings),
};
