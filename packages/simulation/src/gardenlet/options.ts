import type {
  CloudProfile,
  OperatingSystemConfig,
  OperatingSystemConfigStatus,
  Shoot,
  ShootWorker,
} from '@gardener-inplace/api';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import type { SimulationOptions } from '../actor/actor.js';

/** What an operating system's extension adds to a configuration. */
export type OperatingSystemExtension = (
  osc: OperatingSystemConfig,
  pool: ShootWorker,
  shoot: Shoot,
) => OperatingSystemConfigStatus;

/** The two clusters that `startGardenlet` connects, and what the extensions would contribute. */
export interface GardenletOptions extends Omit<SimulationOptions, 'client'> {
  /** API server that holds Shoots, Workers and machines. */
  readonly control: KubeClient;
  /** API server of the Shoot itself: agent Secrets go there. */
  readonly target: KubeClient;
  /** Namespace of the Shoot's control plane, for example `shoot--dev--demo`. */
  readonly technicalID: string;
  /** What the operating system's extension adds to each OperatingSystemConfig. */
  readonly operatingSystem: OperatingSystemExtension;
  /**
   * Source of the machine types' capacities, which Gardener's machine controller needs. Default:
   * capacities are omitted.
   */
  readonly cloudProfile?: CloudProfile;
  /**
   * Seconds that a node must have been ready before its machine counts. Default: what the worker
   * extension asks for, 500.
   */
  readonly minReadySeconds?: number;
}
