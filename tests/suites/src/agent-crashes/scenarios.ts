import type { File, OperatingSystemConfig, Unit } from '@gardener-inplace/api';
import { secretName } from './machine/cluster.js';
import { clusterCA, firstSystem, kubeletBinary, kubeletConfig } from './machine/host.js';
import { updateCommand } from './machine/machine.js';

/** How a config differs from the one that the machine starts with. */
export interface Change {
  readonly system?: string;
  readonly kubelet?: string;
  readonly cpuManagerPolicy?: string;
  readonly rotatesCA?: boolean;
  readonly rotatesKey?: boolean;
  readonly sandboxImage?: string;
  /**
   * Name of a service with a unit, a drop-in and a file. Another name removes the first service and
   * adds a new one.
   */
  readonly service?: string;
}

export interface Scenario {
  readonly name: string;
  /**
   * The first is in the Secret at the start. The next one replaces it during a crash, or else once
   * it has been applied.
   */
  readonly changes: readonly Change[];
  /** The changes need a drained node. */
  readonly isOrdered: boolean;
  /** The rollout asks the agent to stage each change, and goes on only once it has. */
  readonly isStaged?: boolean;
}

const system = '1.1.0';
const kubelet = '1.32.0';
const cpuManagerPolicy = 'static';
const everything = {
  system,
  kubelet,
  cpuManagerPolicy,
  rotatesCA: true,
  rotatesKey: true,
  sandboxImage: 'pause:2',
  service: 'second',
};

export const scenarios: readonly Scenario[] = [
  { name: 'system', isOrdered: true, changes: [{ system }] },
  { name: 'kubelet', isOrdered: true, changes: [{ kubelet, cpuManagerPolicy }] },
  {
    name: 'staged',
    isOrdered: true,
    isStaged: true,
    changes: [{ kubelet, sandboxImage: 'pause:2' }],
  },
  { name: 'ca', isOrdered: true, changes: [{ rotatesCA: true }] },
  { name: 'key', isOrdered: true, changes: [{ rotatesKey: true }] },
  { name: 'all', isOrdered: true, changes: [everything] },
  {
    name: 'changed',
    isOrdered: false,
    changes: [{ service: 'second', sandboxImage: 'pause:2' }, { service: 'third' }],
  },
  { name: 'reverted', isOrdered: false, changes: [{ service: 'second' }, {}] },
  { name: 'reverted-update', isOrdered: true, changes: [{ cpuManagerPolicy }, {}] },
  { name: 'reverted-staging', isOrdered: false, isStaged: true, changes: [{ kubelet }, {}] },
];

/** Brings a bare machine to the state that all other scenarios start from. */
export const preparation: Scenario = { name: 'preparation', isOrdered: false, changes: [{}] };

/** Configs that keep replacing each other before one gets through. */
export const churn: Scenario = {
  name: 'churn',
  isOrdered: false,
  changes: Array.from({ length: 11 }, (_, round) => ({ service: `service-${10 + round}` })),
};

const textFile = (path: string, data: string, permissions: number): File => ({
  path,
  permissions,
  content: { inline: { encoding: '', data } },
});

const unit = (name: string, filePaths: readonly string[]): Unit => ({
  name: `${name}.service`,
  enable: true,
  content: `[Service]\nExecStart=${name} ${filePaths.join(' ')}\n`,
  filePaths,
});

const rotation = (isRotated = false) => ({
  lastInitiationTime: isRotated ? '2026-01-01T00:00:00Z' : null,
});

export function configOf(change: Change): OperatingSystemConfig {
  const {
    system = firstSystem,
    kubelet = '1.31.1',
    cpuManagerPolicy = 'none',
    service = 'first',
  } = change;
  const credentialsRotation = {
    certificateAuthorities: rotation(change.rotatesCA),
    serviceAccountKey: rotation(change.rotatesKey),
  };
  return {
    metadata: { name: secretName },
    spec: {
      inPlaceUpdates: { operatingSystemVersion: system, kubelet, credentialsRotation },
      criConfig: {
        name: 'containerd',
        containerd: { sandboxImage: change.sandboxImage ?? 'pause:1' },
      },
      files: [
        textFile(kubeletConfig, JSON.stringify({ cpuManagerPolicy }), 0o600),
        textFile(clusterCA, change.rotatesCA === true ? 'second CA' : 'first CA', 0o644),
        textFile(`/etc/${service}.conf`, 'on', 0o640),
        {
          path: kubeletBinary,
          permissions: 0o755,
          content: { imageRef: { image: `kubelet:${kubelet}`, filePathInImage: '/kubelet' } },
        },
      ],
      units: [
        unit('kubelet', [kubeletBinary, kubeletConfig]),
        {
          ...unit(service, [`/etc/${service}.conf`]),
          dropIns: [{ name: 'limits.conf', content: '[Service]\nTasksMax=10\n' }],
        },
      ],
    },
    status: { inPlaceUpdates: { osUpdate: { command: updateCommand, args: [system] } } },
  };
}
