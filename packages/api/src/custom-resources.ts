import type { resources } from './resources.js';

/** How a CustomResourceDefinition serves its kind. */
export interface CustomResourceTraits {
  /** Short names that kubectl accepts. */
  readonly shortNames: readonly string[];
  /** Whether status has a subresource of its own. */
  readonly hasStatus: boolean;
}

/**
 * The custom kinds among `resources`: InPlacePool, and the others as Gardener and
 * machine-controller-manager define them.
 */
export const customResources = {
  cloudProfiles: { shortNames: ['cprofile', 'cpfl'], hasStatus: false },
  namespacedCloudProfiles: { shortNames: ['ncpfl'], hasStatus: true },
  shoots: { shortNames: [], hasStatus: true },
  workers: { shortNames: [], hasStatus: true },
  operatingSystemConfigs: { shortNames: ['osc'], hasStatus: true },
  machineDeployments: { shortNames: ['mcd'], hasStatus: true },
  machineSets: { shortNames: ['mcs'], hasStatus: true },
  machines: { shortNames: ['mc'], hasStatus: true },
  machineClasses: { shortNames: ['mcc'], hasStatus: false },
  inPlacePools: { shortNames: ['ipp'], hasStatus: true },
} as const satisfies Partial<Record<keyof typeof resources, CustomResourceTraits>>;
