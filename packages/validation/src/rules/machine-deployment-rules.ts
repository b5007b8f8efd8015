import type { MachineDeploymentState } from '../machine-deployment/machine-deployment-view.js';
import type { Block } from '../runner.js';
import {
  boundsMakeSense,
  inPlaceBounds,
  knownStrategy,
  machineClass,
  orchestrationType,
  replicas,
  selectorMatchesTemplate,
} from './machine-deployment.js';
import { readable } from './readable.js';

/** A MachineDeployment by itself. */
export const machineDeploymentRules: readonly Block<MachineDeploymentState>[] = [
  [readable],
  [replicas, knownStrategy, inPlaceBounds, orchestrationType, selectorMatchesTemplate, machineClass, boundsMakeSense],
];
