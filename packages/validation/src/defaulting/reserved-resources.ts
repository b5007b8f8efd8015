import { formatQuantity, parseQuantity } from '@gardener-inplace/api';
import { memberAt, type Members } from '../model/input.js';
import { machineTypesIn } from '../model/machine-types.js';
import type { Pool, ShootView } from '../model/shoot.js';
import {
  completionErrors,
  gathered,
  mapPools,
  withDeepDefaults,
  type Completion,
  type CompletionRule,
  type Sources,
} from './edits.js';

const fixedAmounts = { cpu: '80m', memory: '1Gi', pid: '20k' };
const mebibyte = 1_048_576;
const gibibyte = 1_073_741_824;

const reservedIn = (specOrPool: unknown): unknown =>
  memberAt(specOrPool, 'kubernetes', 'kubelet', 'kubeReserved');

const hasAllAmounts = ({ worker }: Pool): boolean =>
  Object.keys(fixedAmounts).every((name) => memberAt(reservedIn(worker), name) !== undefined);

/** Whether an object was read from a server, as opposed to written by hand. */
export const isFromServer = ({ object }: ShootView): boolean =>
  (memberAt(object, 'metadata', 'uid') ?? memberAt(object, 'metadata', 'resourceVersion')) !==
  undefined;

/**
 * A garden's `useGKEFormula` setting shows in what it stores: amounts in every pool, and none for
 * the Shoot.
 */
const showsFormula = (old: ShootView): boolean =>
  isFromServer(old) &&
  reservedIn(old.spec) === undefined &&
  old.pools.length > 0 &&
  old.pools.every(hasAllAmounts);

/** How much of an amount lies between two marks. */
const share = (amount: number, from: number, to = Number.POSITIVE_INFINITY): number =>
  Math.max(0, Math.min(amount, to) - from);

const reservedMillicores = (cores: number): number =>
  (cores > 0 ? 60 : 0) +
  (cores > 1 ? 10 : 0) +
  5 * share(Math.floor(cores), 2, 4) +
  Math.floor(2.5 * share(Math.floor(cores), 4));

/**
 * From and to in GiB, and the fraction that is reserved. The server divides first and rounds down.
 */
const memoryTiers = [
  { from: 0, to: 4, divisor: 4, factor: 1 },
  { from: 4, to: 8, divisor: 5, factor: 1 },
  { from: 8, to: 16, divisor: 10, factor: 1 },
  { from: 16, to: 128, divisor: 100, factor: 6 },
  { from: 128, to: Infinity, divisor: 100, factor: 2 },
];

const reservedBytes = (bytes: number): number =>
  bytes < gibibyte
    ? 255 * mebibyte
    : memoryTiers.reduce(
        (sum, { from, to, divisor, factor }) =>
          sum + Math.floor(share(bytes, from * gibibyte, to * gibibyte) / divisor) * factor,
        0,
      );

/** https://cloud.google.com/kubernetes-engine/docs/concepts/plan-node-sizes */
function amountsFor(machineType: unknown): Members | undefined {
  const [cores, bytes] = ['cpu', 'memory'].map((name) => {
    const quantity = parseQuantity(memberAt(machineType, name) as string);
    return quantity.ok ? Number(quantity.value.nano / 1_000_000n) / 1000 : Number.NaN;
  }) as [number, number];
  if (!Number.isFinite(cores + bytes)) return undefined;
  const memory = formatQuantity({
    nano: BigInt(reservedBytes(bytes)) * 1_000_000_000n,
    format: 'binary',
  });
  return { ...fixedAmounts, cpu: `${reservedMillicores(cores)}m`, memory };
}

/**
 * Fills in `kubeReserved`, which the server does on every request. Gardener:
 * plugin/pkg/shoot/resourcereservation.
 */
export function reserveResources(shoot: unknown, { sent, old, cloudProfile }: Sources): Completion {
  if (sent.isInDeletion || sent.pools.length === 0) return { value: shoot };
  if (!old || !showsFormula(old) || reservedIn(sent.spec) !== undefined) {
    return {
      value: withDeepDefaults(shoot, {
        spec: { kubernetes: { kubelet: { kubeReserved: fixedAmounts } } },
      }),
    };
  }

  const types = machineTypesIn(cloudProfile);
  const amounts = sent.pools.map((pool): Completion<Members> => {
    const type = pool.machineType;
    if (types.areListed && !types.find(type)) {
      return {
        value: {},
        errors: completionErrors(machineSizeKnown, pool.path.child('machine', 'type'), type, {
          pool: pool.name,
          type,
        }),
      };
    }
    const computed = hasAllAmounts(pool) ? {} : amountsFor(types.find(type)?.entry);
    if (computed) return { value: computed };
    const before = old.poolsByName.get(pool.name);
    const stored = before?.machineType === type ? reservedIn(before.worker) : undefined;
    const open = ['cpu', 'memory'].filter(
      (name) => memberAt(reservedIn(pool.worker), name) === undefined,
    );
    const assumed = open
      .map((name) => [name, memberAt(stored, name)] as const)
      .filter(([, amount]) => typeof amount === 'string');
    return {
      value: { pid: fixedAmounts.pid, ...Object.fromEntries(assumed) },
      unresolved: open.map((name) =>
        pool.path.child('kubernetes', 'kubelet', 'kubeReserved', name).toString(),
      ),
    };
  });
  const reserve = (pool: Members, index: number): unknown =>
    withDeepDefaults(pool, {
      kubernetes: { kubelet: { failSwapOn: true, kubeReserved: amounts[index]?.value } },
    });
  return gathered(mapPools(shoot, reserve), amounts);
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
