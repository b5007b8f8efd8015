import {
  compareQuantities,
  type MachineConfiguration,
  type MachineSpec,
  parseDuration,
} from '@gardener-inplace/api';
import { patchBetween } from '../../objects/merge.js';

type Inherited = keyof MachineConfiguration | 'nodeTemplate';
type Same = (a: unknown, b: unknown) => boolean;

const sameDuration: Same = (a, b) => {
  if (a === b) return true;
  const [one, other] = [a, b].map((text) => parseDuration(text as string));
  return one?.ok === true && other?.ok === true && one.value === other.value;
};

const quantityMaps: readonly string[] = ['capacity', 'virtualCapacity'];

const sameQuantity: Same = (a, b) => {
  const order = compareQuantities(a as string, b as string);
  return order.ok && order.value === 0;
};

/**
 * In a node template, resource amounts are compared as quantities and all other values literally.
 */
const sameTemplate = (a: unknown, b: unknown, within: string): boolean =>
  a === b || (quantityMaps.includes(within) && sameQuantity(a, b));

/** How each setting is compared. Another controller may write `1h0m0s` where a user wrote `60m`. */
const comparisonByField: Readonly<Record<Inherited, Same>> = {
  drainTimeout: sameDuration,
  healthTimeout: sameDuration,
  creationTimeout: sameDuration,
  inPlaceUpdateTimeout: sameDuration,
  machinePreserveTimeout: sameDuration,
  disableHealthTimeout: Object.is,
  maxEvictRetries: Object.is,
  nodeConditions: Object.is,
  nodeTemplate: (a, b) => patchBetween(a, b, sameTemplate) === undefined,
};

/** The inherited settings that a template sets. */
export const listConfiguredFields = (parent: MachineSpec): readonly Inherited[] =>
  (Object.keys(comparisonByField) as readonly Inherited[]).filter(
    (field) => (parent[field] ?? undefined) !== undefined,
  );

/**
 * The merge patch that copies the parent's settings to `spec`. Undefined if it has them already.
 * Settings that the parent omits are kept.
 */
export function inheritedChange(
  spec: MachineSpec,
  parent: MachineSpec,
  configuredFields = listConfiguredFields(parent),
): object | undefined {
  // Compare the JSON first. That is fast, and nearly always equal.
  const isSameText = (field: Inherited): boolean =>
    JSON.stringify(spec[field]) === JSON.stringify(parent[field]);
  const differing = configuredFields.filter(
    (field) => !isSameText(field) && !comparisonByField[field](spec[field], parent[field]),
  );
  if (differing.length === 0) return undefined;
  return Object.fromEntries(
    differing.map((field) => [
      field,
      field === 'nodeTemplate'
        ? patchBetween(spec[field], parent[field], sameTemplate)
        : parent[field],
    ]),
  );
}
