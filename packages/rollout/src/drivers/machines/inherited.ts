// Finds the settings that a set or machine has yet to copy from its parent's template, such as its
// timeouts. A change of these settings starts no update.
import {
  compareQuantities,
  type MachineConfiguration,
  type MachineSpec,
  parseDuration,
} from '@gardener-inplace/api';
import { patchBetween } from '../../objects/merge.js';

type InheritedField = keyof MachineConfiguration | 'nodeTemplate';
type Equality = (a: unknown, b: unknown) => boolean;

/** How each setting is compared. Another controller may write `1h0m0s` where a user wrote `60m`. */
const equalityByField: Readonly<Record<InheritedField, Equality>> = {
  drainTimeout: isSameDuration,
  healthTimeout: isSameDuration,
  creationTimeout: isSameDuration,
  inPlaceUpdateTimeout: isSameDuration,
  machinePreserveTimeout: isSameDuration,
  disableHealthTimeout: Object.is,
  maxEvictRetries: Object.is,
  nodeConditions: Object.is,
  nodeTemplate: (a, b) => nodeTemplatePatch(a, b) === undefined,
};

/** The maps in a node template whose values are quantities, such as `4Gi`. */
const quantityMaps: readonly string[] = ['capacity', 'virtualCapacity'];

/**
 * Returns the merge patch that copies the parent's settings to `spec`, or undefined if it has them
 * already. Settings that the parent omits are kept.
 */
export function buildInheritedPatch(
  spec: MachineSpec,
  parent: MachineSpec,
  configuredFields = listConfiguredFields(parent),
): object | undefined {
  const differing = configuredFields.filter((field) => !isSameSetting(field, spec, parent));
  if (differing.length === 0) return undefined;

  const patch: Partial<Record<InheritedField, unknown>> = {};
  for (const field of differing) {
    patch[field] =
      field === 'nodeTemplate' ? nodeTemplatePatch(spec[field], parent[field]) : parent[field];
  }
  return patch;
}

/** Lists the inherited settings that a template sets. A setting that is `null` is not set. */
export function listConfiguredFields(parent: MachineSpec): readonly InheritedField[] {
  const fields = Object.keys(equalityByField) as readonly InheritedField[];
  return fields.filter((field) => parent[field] !== undefined && parent[field] !== null);
}

function isSameSetting(field: InheritedField, spec: MachineSpec, parent: MachineSpec): boolean {
  // Comparing the JSON is fast, and nearly always settles the question.
  if (JSON.stringify(spec[field]) === JSON.stringify(parent[field])) return true;
  return equalityByField[field](spec[field], parent[field]);
}

function isSameDuration(a: unknown, b: unknown): boolean {
  if (a === b) return true;

  const first = parseDuration(a as string);
  const second = parseDuration(b as string);
  return first.ok && second.ok && first.value === second.value;
}

function nodeTemplatePatch(current: unknown, wanted: unknown): unknown {
  return patchBetween(current, wanted, isSameTemplateValue);
}

/** Compares resource amounts as quantities, and all other values literally. */
function isSameTemplateValue(a: unknown, b: unknown, parentKey: string): boolean {
  if (a === b) return true;
  if (!quantityMaps.includes(parentKey)) return false;

  const order = compareQuantities(a as string, b as string);
  return order.ok && order.value === 0;
}
