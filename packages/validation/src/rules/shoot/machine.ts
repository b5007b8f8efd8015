// Rules for what a pool says about its machines: type, image, architecture, container runtime and
// volumes. These rules need neither the old Shoot nor the CloudProfile.

import { entriesOf, memberAt, membersOf, textOf } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import { isUnmanaged, type Pool } from '../../model/shoot.js';
import {
  duplicate,
  invalid,
  notSupported,
  required,
  type FieldPath,
  type Finding,
  type Rule,
} from '../../rule.js';
import { collect, repeated, stringAt, type Findings } from '../field-checks.js';
import { isShortName } from '../string-formats.js';

/**
 * Machines cannot be created without these fields. The server fills in a missing image first.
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
    const needsImageVersion = !isUnmanaged(shoot);
    return collect(shoot.pools, ({ path, name, machineType, image }) => {
      const missingFields: string[] = [];
      if (machineType === '') missingFields.push('type');
      if (!image) missingFields.push('image');
      if (image?.name === '') missingFields.push('image.name');
      if (image?.version === '' && needsImageVersion) missingFields.push('image.version');
      return missingFields.map((field) =>
        required(path.child('machine', field), undefined, { pool: name }),
      );
    });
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
  check: ({ shoot }) => collect(shoot.pools, checkContainerRuntimes),
};

function checkContainerRuntimes({ path, name: pool, cri, worker }: Pool): Findings {
  if (cri === undefined) return [];
  const findings: Finding[] = [];
  if (cri !== 'containerd') {
    const params = { pool, value: cri, supported: ['containerd'] };
    findings.push(notSupported(path.child('cri', 'name'), cri, params));
  }
  if (membersOf(worker['cri'])['containerRuntimes'] === undefined) return findings;

  const runtimes = entriesOf(memberAt(worker, 'cri', 'containerRuntimes'));
  const types = Array.from(runtimes, (runtime) => stringAt(runtime, 'type'));
  // Gardener's errors spell `containerRuntimes` in lowercase.
  const typePath = (index: number): FieldPath =>
    path.child('cri', 'containerruntimes').index(index).child('type');
  for (const [index, type] of types.entries()) {
    if (type !== '') continue;
    findings.push(required(typePath(index), undefined, { problem: 'missing', pool }));
  }
  return findings.concat(
    repeated(types, (name, index) =>
      duplicate(typePath(index), name, { problem: 'repeated', pool, name }),
    ),
  );
}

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
  check: ({ shoot }) =>
    collect(shoot.pools, (pool) => [...checkRootVolume(pool), ...checkDataVolumes(pool)]),
};

function checkRootVolume({ path, name: pool, volume, dataVolumes }: Pool): Findings {
  if (volume !== undefined) {
    return checkVolume(volume, memberAt(volume, 'name'), path.child('volume'), pool);
  }
  if (dataVolumes.length === 0) return [];
  return [required(path.child('volume'), undefined, { problem: 'missing', pool })];
}

function checkDataVolumes({ path, name: pool, dataVolumes, worker }: Pool): Findings {
  if (dataVolumes.length === 0 && worker['kubeletDataVolumeName'] === undefined) return [];

  // Unlike the root volume, a data volume needs a name, so an absent name is checked as empty.
  const names = dataVolumes.map((volume) => stringAt(volume, 'name'));
  const listPath = path.child('dataVolumes');
  const findings = [
    ...collect(dataVolumes, (volume, index) =>
      checkVolume(volume, names[index], listPath.index(index), pool),
    ),
    ...repeated(names, (name, index) =>
      duplicate(listPath.index(index).child('name'), name, { problem: 'repeated', pool, name }),
    ),
  ];

  const kubeletVolume = textOf(memberAt(worker, 'kubeletDataVolumeName'));
  if (kubeletVolume !== undefined && !names.includes(kubeletVolume)) {
    const params = { problem: 'unknown', pool, name: kubeletVolume };
    findings.push(invalid(path.child('kubeletDataVolumeName'), kubeletVolume, params));
  }
  return findings;
}

/** Checks the size of a volume, and its name if it has one. */
function checkVolume(volume: unknown, name: unknown, path: FieldPath, pool: string): Findings {
  const findings: Finding[] = [];
  if (typeof name === 'string' && !isShortName(name)) {
    const report = name === '' ? required : invalid;
    findings.push(report(path.child('name'), name, { problem: 'name', pool }));
  }

  const size = memberAt(volume, 'size') ?? '';
  const isWholeGibibytes = typeof size === 'string' && /^\d{1,1000}Gi$/.test(size);
  if (!isWholeGibibytes) {
    findings.push(invalid(path.child('size'), size, { problem: 'size', pool }));
  }
  return findings;
}
