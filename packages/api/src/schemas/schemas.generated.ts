// Generated from the types and doc comments in src/kinds by `npm run generate`. Do not edit.
import type { JsonSchema } from './json-schema.js';
import { cloudProfileSchema } from './cloud-profile.generated.js';
import { namespacedCloudProfileSchema } from './namespaced-cloud-profile.generated.js';
import { shootSchema } from './shoot.generated.js';
import { workerSchema } from './worker.generated.js';
import { operatingSystemConfigSchema } from './operating-system-config.generated.js';
import { machineDeploymentSchema } from './machine-deployment.generated.js';
import { machineSetSchema } from './machine-set.generated.js';
import { machineSchema } from './machine.generated.js';
import { machineClassSchema } from './machine-class.generated.js';
import { nodeSchema } from './node.generated.js';
import { podSchema } from './pod.generated.js';
import { podDisruptionBudgetSchema } from './pod-disruption-budget.generated.js';
import { secretSchema } from './secret.generated.js';
import { inPlacePoolSchema } from './in-place-pool.generated.js';

/**
 * The JSON Schema (draft-07) of every kind, under the name of the kind. The files in
 * `manifests/json-schemas` also have the descriptions.
 *
 * An unknown field is rejected only in the parts that affect updates; see also `openSchema`.
 * `null` counts as absent. A duration, time or percentage has at most 1,000 characters.
 */
export const schemas = {
  CloudProfile: cloudProfileSchema,
  NamespacedCloudProfile: namespacedCloudProfileSchema,
  Shoot: shootSchema,
  Worker: workerSchema,
  OperatingSystemConfig: operatingSystemConfigSchema,
  MachineDeployment: machineDeploymentSchema,
  MachineSet: machineSetSchema,
  Machine: machineSchema,
  MachineClass: machineClassSchema,
  Node: nodeSchema,
  Pod: podSchema,
  PodDisruptionBudget: podDisruptionBudgetSchema,
  Secret: secretSchema,
  InPlacePool: inPlacePoolSchema,
} as const satisfies Readonly<Record<string, JsonSchema>>;
