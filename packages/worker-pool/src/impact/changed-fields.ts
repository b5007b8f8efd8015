// Compares everything, so that a field which no rule knows is still named.
import type { Shoot, Taint } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { semanticallyEqual } from '@gardener-inplace/validation';
import { entryOf, isAbsent, listOf } from '../values.js';
import type { PlacedPool } from './hash-triggers.js';
import { type ImpactNote, note, notKnown } from './note.js';

interface Change {
  /** Relative to the pool or the spec. */
  readonly field: string;
  readonly was: unknown;
  readonly is: unknown;
}

const words = (text: string): readonly string[] => text.split(' ');

/** These are compared member by member, and other fields as a whole. */
const sections = words(
  'machine machine.image volume cri machineControllerManager clusterAutoscaler provider networking maintenance hibernation ' +
    'kubernetes kubernetes.kubelet kubernetes.kubeControllerManager systemComponents systemComponents.nodeLocalDNS',
);

/** The defaults of members whose section may be left out. */
const implied = { enabled: false, confineSpecUpdateRollout: false, failSwapOn: true };

function changesIn(old: unknown, current: unknown, prefix = ''): readonly Change[] {
  const before = isRecord(old) ? old : {};
  const after = isRecord(current) ? current : {};
  return Object.keys({ ...before, ...after }).flatMap((name) => {
    const field = prefix + name;
    const was = entryOf(before, name) ?? entryOf(implied, name);
    const is = entryOf(after, name) ?? entryOf(implied, name);
    const isSection = sections.includes(field) && [was, is].every((value) => isRecord(value ?? {}));
    if (isSection) return changesIn(was, is, `${field}.`);
    return field === 'provider.workers' || semanticallyEqual({ [name]: was }, { [name]: is })
      ? []
      : [{ field, was, is }];
  });
}

const isWithin = (field: string, parents: readonly string[]): boolean =>
  parents.some((parent) => `${field}.`.startsWith(`${parent}.`));

/** Compared by their effective values, pool by pool. */
const inherited = words('kubernetes.version kubernetes.kubelet');

const besideNodes = words(
  'addons cloudProfileName controlPlane monitoring schedulerName seedSelector tolerations maintenance.timeWindow ' +
    'systemComponents.coreDNS kubernetes.etcd kubernetes.kubeAPIServer kubernetes.kubeControllerManager kubernetes.kubeScheduler ' +
    'kubernetes.verticalPodAutoscaler',
);

/** Gardener assigns these, so a manifest that leaves them out does not remove them. */
const assigned = words(
  'dns seedName maintenance.autoRotation networking.nodes networking.pods networking.services',
);

/** For the two exceptions, see the values of gardenlet's `DefaultOperatingSystemConfig`. */
function mayReachNodes({ field, was, is }: Change): boolean {
  if (field.endsWith('.nodeMonitorGracePeriod')) return true;
  if (field === 'purpose') return was === 'testing' || is === 'testing';
  if (isAbsent(is) && assigned.includes(field)) return false;
  return !isWithin(field, [...inherited, ...besideNodes]);
}

/** The changed fields of the spec, outside the pools, that may reach nodes. @internal */
export const sharedChanges = (old: Shoot, shoot: Shoot): readonly string[] =>
  changesIn(old?.spec, shoot?.spec)
    .filter(mayReachNodes)
    .map(({ field }) => field);

const ofNodes = words('labels annotations taints sysctls caBundle');
const ofControllers = words(
  'minimum maximum maxSurge maxUnavailable updateStrategy priority machineControllerManager clusterAutoscaler',
);

const evictingTaints = ({ pool }: PlacedPool): readonly Taint[] =>
  listOf(pool.taints).filter(({ effect }) => effect === 'NoExecute');

function describeChange(
  { field, was, is }: Change,
  before: PlacedPool,
  after: PlacedPool,
): ImpactNote {
  const path = `${after.path}.${field}`;
  const isNew = ({ key, value }: Taint) =>
    !evictingTaints(before).some((old) => old.key === key && (old.value ?? '') === (value ?? ''));
  if (field === 'taints' && evictingTaints(after).some(isNew)) {
    return note(
      'evictsPods',
      path,
      'a new NoExecute taint evicts the pods that do not tolerate it, and ignores PodDisruptionBudgets',
    );
  }
  if (isWithin(field, ofNodes)) {
    return note('other', path, 'is applied to the nodes, and needs no drain');
  }
  if (isWithin(field, ofControllers)) {
    return note('other', path, 'changes how the pool is scaled, updated or repaired');
  }
  const isMoved = isAbsent(was) || isAbsent(is);
  if (isMoved && isWithin(field, inherited)) {
    return note('other', path, 'the nodes already have this value');
  }
  return note('unknown', path, notKnown);
}

/**
 * A note for each changed field of the pool, and each of `shared`, that is not named yet.
 *
 * @param named paths that the effect names already. They must include each effective change of the
 *   version and the kubelet settings.
 * @internal
 */
export function fieldNotes(
  before: PlacedPool,
  after: PlacedPool,
  shared: readonly string[],
  named: readonly string[],
): readonly ImpactNote[] {
  // A setting that leaves the pool is named at the Shoot's field, which the pool now inherits.
  const fields = named.map((path) => path.replace(after.path, 'spec').slice('spec.'.length));
  const isLeft = (field: string): boolean => !isWithin(field, fields);
  const own = changesIn(before.pool, after.pool).filter(({ field }) => isLeft(field));
  return [
    ...own.map((change) => describeChange(change, before, after)),
    ...shared.filter(isLeft).map((field) => note('unknown', `spec.${field}`, notKnown)),
  ];
}
