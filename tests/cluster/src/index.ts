export { machinePrograms, sampleManifests } from './files.js';
export { interruption } from './interruption.js';
export {
  createWorkloads,
  type Landscape,
  operatingSystem,
  startLandscape,
  technicalID,
} from './landscape/landscape.js';
export { copyLogs } from './landscape/logs.js';
export { createPrograms, type Program, programOf, type Programs } from './landscape/programs.js';
export { createViews, viewedKinds, type Views } from './landscape/views.js';
export { type MachineAgent, ownAgent } from './machine/agent.js';
export { startHealth } from './machine/health.js';
export { createMachine, type Machine } from './machine/machine.js';
export type { Manifests } from './manifests/contents.js';
export { expectationsOf } from './manifests/expectations.js';
export { readManifests } from './manifests/manifests.js';
export { automatic, gpusOf, manual, poolsOf, restartAfter } from './manifests/pools.js';
export { badImage, skipping, type Versions, wanted, withVersions } from './manifests/versions.js';
export { createUndo, type Undo } from './undo.js';
