// Fills in `kubeReserved`, as Gardener's API server does. A garden reserves either fixed amounts
// or, with its `useGKEFormula` setting, amounts that depend on the size of each pool's machines.
import { parseQuantity } from '@gardener-inplace/api';
import { formatQuantity } from '@gardener-inplace/api/internal';
import { memberAt, type Members } from '../model/input.js';
import { machineTypesIn, type MachineTypes } from '../model/machine-types.js';
import type { Pool, ShootView } from '../model/shoot.js';
import {
  completionErrors,
  combineCompletions,
  mapPools,
  withDeepDefaults,
  type Completion,
  type CompletionRule,
  type CompletionInputs,
} from './edits.js';

const fixedAmounts = { cpu: '80m', memory: '1Gi', pid: '20k' };
const mebibyte = 1_048_576;
const gibibyte = 1_073_741_824;

/**
 * Fills in `kubeReserved`, which the server does on every request. Gardener:
 * plugin/pkg/shoot/resourcereservation.
 */
export function reserveResources(
  shoot: unknown,
  { sent, old, cloudProfile }: CompletionInputs,
): Completion {
  if (sent.isInDeletion || sent.pools.length === 0) return { value: shoot };
  if (!old || !usesGkeFormula(old) || kubeReservedOf(sent.spec) !== undefined) {
    return {
      value: withDeepDefaults(shoot, {
        spec: { kubernetes: { kubelet: { kubeReserved: fixedAmounts } } },
      }),
    };
  }

  const types = machineTypesIn(cloudProfile);
  const amounts = sent.pools.map((pool) => completePoolAmounts(pool, old, types));
  const completed = mapPools(shoot, (pool, index) =>
    withDeepDefaults(pool, {
      kubernetes: { kubelet: { failSwapOn: true, kubeReserved: amounts[index]?.value } },
    }),
  );
  return combineCompletions(completed, amounts);
}

/** Finds the defaults for one pool's `kubeReserved` in a garden that uses the formula. */
function completePoolAmounts(pool: Pool, old: ShootView, types: MachineTypes): Completion<Members> {
  const type = pool.machineType;
  if (types.areListed && !types.find(type)) {
    const path = pool.path.child('machine', 'type');
    const errors = completionErrors(machineSizeKnown, path, type, { pool: pool.name, type });
    return { value: {}, errors };
  }
  if (hasAllAmounts(pool)) return { value: {} };

  const amounts = computeAmounts(types.find(type)?.entry);
  return amounts ? { value: amounts } : guessAmounts(pool, old.poolsByName.get(pool.name));
}

/** Guesses the amounts when the size is unknown. An unchanged type keeps its stored amounts. */
function guessAmounts(pool: Pool, before: Pool | undefined): Completion<Members> {
  const storedAmounts =
    before?.machineType === pool.machineType ? kubeReservedOf(before.worker) : undefined;
  const value: Record<string, string> = { pid: fixedAmounts.pid };
  const unresolved: string[] = [];

  for (const resource of ['cpu', 'memory']) {
    if (memberAt(kubeReservedOf(pool.worker), resource) !== undefined) continue;
    const storedAmount = memberAt(storedAmounts, resource);
    if (typeof storedAmount === 'string') value[resource] = storedAmount;
    unresolved.push(pool.path.child('kubernetes', 'kubelet', 'kubeReserved', resource).toString());
  }
  return { value, unresolved };
}

/**
 * Computes the amounts for a machine type; undefined if its size is unknown. The formula is at
 * https://cloud.google.com/kubernetes-engine/docs/concepts/plan-node-sizes
 */
function computeAmounts(machineType: unknown): Members | undefined {
  const cores = readCapacity(machineType, 'cpu');
  const bytes = readCapacity(machineType, 'memory');
  if (!Number.isFinite(cores + bytes)) return undefined;
  const memory = formatQuantity({
    nano: BigInt(reservedBytes(bytes)) * 1_000_000_000n,
    format: 'binary',
  });
  return { ...fixedAmounts, cpu: `${reservedMillicores(cores)}m`, memory };
}

const kubeReservedOf = (specOrPool: unknown): unknown =>
  memberAt(specOrPool, 'kubernetes', 'kubelet', 'kubeReserved');

const hasAllAmounts = ({ worker }: Pool): boolean =>
  Object.keys(fixedAmounts).every((name) => memberAt(kubeReservedOf(worker), name) !== undefined);

/** Whether an object was read from a server, as opposed to written by hand. */
export const isFromServer = ({ object }: ShootView): boolean =>
  (memberAt(object, 'metadata', 'uid') ?? memberAt(object, 'metadata', 'resourceVersion')) !==
  undefined;

/**
 * Infers the garden's `useGKEFormula` setting from a stored Shoot. With that setting, the server
 * stores amounts in every pool and none for the Shoot as a whole.
 */
const usesGkeFormula = (old: ShootView): boolean =>
  isFromServer(old) &&
  kubeReservedOf(old.spec) === undefined &&
  old.pools.length > 0 &&
  old.pools.every(hasAllAmounts);

/** How much of an amount lies between a lower and an upper bound. */
const portionBetween = (amount: number, from: number, to = Number.POSITIVE_INFINITY): number =>
  Math.max(0, Math.min(amount, to) - from);

/** Reserves 6% of the first core, 1% of the second, 0.5% of the next two, 0.25% of the rest. */
const reservedMillicores = (cores: number): number =>
  (cores > 0 ? 60 : 0) +
  (cores > 1 ? 10 : 0) +
  5 * portionBetween(Math.floor(cores), 2, 4) +
  Math.floor(2.5 * portionBetween(Math.floor(cores), 4));

/**
 * Of the memory between `from` and `to` GiB, `factor / divisor` is reserved. The two numbers are
 * separate because the server divides first and rounds down.
 */
const memoryTiers = [
  { from: 0, to: 4, divisor: 4, factor: 1 },
  { from: 4, to: 8, divisor: 5, factor: 1 },
  { from: 8, to: 16, divisor: 10, factor: 1 },
  { from: 16, to: 128, divisor: 100, factor: 6 },
  { from: 128, to: Infinity, divisor: 100, factor: 2 },
];

function reservedBytes(bytes: number): number {
  // The formula has a flat amount for machines with less than 1 GiB.
  if (bytes < gibibyte) return 255 * mebibyte;
  let reserved = 0;
  for (const { from, to, divisor, factor } of memoryTiers) {
    const bytesInTier = portionBetween(bytes, from * gibibyte, to * gibibyte);
    reserved += Math.floor(bytesInTier / divisor) * factor;
  }
  return reserved;
}

/** Reads a quantity of a machine type, to three decimal places; NaN if it is unreadable. */
function readCapacity(machineType: unknown, resource: 'cpu' | 'memory'): number {
  const quantity = parseQuantity(memberAt(machineType, resource) as string);
  return quantity.ok ? Number(quantity.value.nano / 1_000_000n) / 1000 : Number.NaN;
}

/** The reserved CPU and memory are computed from the capacity of the machine type. */
export const machineSizeKnown: CompletionRule = {
  id: 'M-04',
  sentence:
    'Where reserved resources depend on the size of the machine, the CloudProfile has the machine type of every pool.',
  condition:
    'Invalid at machine.type when the stored Shoot shows that its garden has useGKEFormula, and the type is not listed.',
  exceptions: 'Shoots that set spec.kubernetes.kubelet.kubeReserved.',
  source: 'injectResourceReservations; checked while defaults are filled in',
  messages: {
    'M-04':
      'the CloudProfile has no machine type "{type}" to compute kubeReserved from; choose one from its spec.machineTypes',
  },
};
