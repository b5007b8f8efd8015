/**
 * Simulates what surrounds a controller in a cluster, on a clock that plays hours in seconds. Works
 * with any API server.
 *
 * - Control time: {@link createVirtualTime}
 * - Simulate nodes: {@link startKubelets}, {@link memoryHost}, {@link startAgents}
 * - Simulate pods: {@link startWorkloads}, {@link startScheduler}
 * - Simulate Gardener: {@link startMachineProvider}, {@link startGardenlet}
 * - Check a rollout: {@link createObserver}
 *
 * @packageDocumentation
 */

export type { SimulationOptions } from './actor/actor.js';
export { type AgentsOptions, startAgents } from './agents/agents.js';
export type { SimulatedStaging } from './agents/staging.js';
export {
  memoryHost,
  type Host,
  type HostFacts,
  type MemoryHost,
  type Reboot,
} from './kubelets/host.js';
export { startKubelets, type Kubelets, type KubeletsOptions } from './kubelets/kubelets.js';
export type { LeaseTimes } from './kubelets/leases.js';
export { type NodeLifecycleOptions, startNodeLifecycle } from './kubelets/node-lifecycle.js';
export {
  startMachineProvider,
  type MachineProviderOptions,
  type Server,
} from './machines/machine-provider.js';
export { startScheduler, type SchedulerOptions } from './scheduling/scheduler.js';
export {
  createVirtualTime,
  type VirtualTime,
  type VirtualTimeOptions,
} from './time/virtual-time.js';
export { startWorkloads, type Workload, type WorkloadsOptions } from './workloads/workloads.js';
export { startGardenlet } from './gardenlet/gardenlet.js';
export type { GardenletOptions, OperatingSystemExtension } from './gardenlet/options.js';
export {
  type Conclusion,
  createObserver,
  type Observer,
  type Verdict,
} from './observer/observer.js';
export type { JudgedPrograms } from './observer/programs.js';
export type { PoolFigures } from './observer/figures.js';
export type { ObservedWrite, PoolExpectation, Violation } from './observer/world.js';
