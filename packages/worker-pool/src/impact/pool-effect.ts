import { isInPlace, isManualInPlace, type Shoot, type ShootWorker, type ValueError } from '@gardener-inplace/api';
import { semanticallyEqual } from '@gardener-inplace/validation';
import { atOnceChanges } from './at-once-changes.js';
import { hashTriggers, unreachedChanges, type PlacedPool } from './hash-triggers.js';
import { shrinkingChanges } from './shrinking.js';
import { trigger, type Trigger } from './trigger.js';

/** What happens to a pool. `undecided` if a version, time or quantity can't be parsed for its hash. */
export type PoolFate = 'untouched' | 'rolled' | 'inPlaceAuto' | 'inPlaceManual' | 'added' | 'removed' | 'undecided';

/** What happens to the nodes of one pool. */
export interface PoolEffect {
  readonly fate: PoolFate;
  /** Why the nodes are replaced or updated. */
  readonly triggers: readonly Trigger[];
  /** Changes that are applied to existing nodes without a drain. */
  readonly atOnce: readonly Trigger[];
  /** Changes that only new machines get, because updating in place doesn't change what a machine was made with. */
  readonly unreached: readonly Trigger[];
  /** Paths of changed fields whose effect depends on the provider extension, which may replace the machines. Absent if there are none. */
  readonly providerDecides?: readonly string[];
  /** Paths of changes that delete machines which no longer fit: a lower maximum, other zones, hibernation. Absent if there are none. */
  readonly shrinks?: readonly string[];
  /** Whether machines will be drained for the update; of an `inPlaceManual` pool, once a person selects them. */
  readonly drains: boolean;
  /** Only with `undecided`. */
  readonly error?: ValueError;
}

/** Provider-specific strings, such as for data volumes. A change replaces a rolling pool's nodes. */
export type ProviderData = (pool: ShootWorker, shoot: Shoot) => readonly string[];

const quiet = { triggers: [], atOnce: [], unreached: [], drains: false } as const;

/** @internal */
export const addedPool: PoolEffect = { ...quiet, fate: 'added' };

/** @internal */
export const removedPool = (pool: ShootWorker): PoolEffect => ({ ...quiet, fate: 'removed', drains: hasMachines(pool) });

/** What becomes of a pool that was there before. @internal */
export function changedPool(
  before: PlacedPool,
  after: PlacedPool,
  providerData: ProviderData | undefined,
  operationTriggers: readonly Trigger[],
): PoolEffect {
  const hashed = hashTriggers(before, after);
  const unreached = unreachedChanges(before, after);
  if (!hashed.ok) return { ...quiet, fate: 'undecided', error: hashed.error };
  if (!unreached.ok) return { ...quiet, fate: 'undecided', error: unreached.error };
  const triggers = [
    ...strategyTriggers(before, after),
    ...hashed.value,
    ...(providerData ? providerTriggers(before, after, providerData) : []),
    ...operationTriggers,
  ];
  const providerDecides = providerData && !isInPlace(after.pool.updateStrategy) ? [] : providerChanges(before, after);
  const shrinks = shrinkingChanges(before, after);
  const rest = {
    unreached: unreached.value,
    ...(shrinks.length > 0 && { shrinks }),
    ...(providerDecides.length > 0 && { providerDecides }),
  };
  if (triggers.length === 0) return { fate: 'untouched', triggers, atOnce: atOnceChanges(before, after), ...rest, drains: false };
  return { fate: fateOf(after.pool), triggers, atOnce: [], ...rest, drains: hasMachines(before.pool) };
}

/** Fields that Gardener leaves out of a pool's hash and extensions add to it; for AWS see `ComputeAdditionalHashDataV2`. */
const providerFields: Readonly<Record<string, (pool: ShootWorker) => object>> = {
  providerConfig: ({ providerConfig }) => ({ providerConfig }),
  'machine.image.providerConfig': ({ machine }) => ({ providerConfig: machine?.image?.providerConfig }),
  dataVolumes: ({ dataVolumes }) => ({ dataVolumes }),
  'volume.encrypted': ({ volume }) => ({ encrypted: volume?.encrypted }),
};

const providerChanges = (before: PlacedPool, after: PlacedPool): readonly string[] =>
  Object.entries(providerFields)
    .filter(([, read]) => !semanticallyEqual(read(before.pool), read(after.pool)))
    .map(([field]) => `${after.path}.${field}`);

const fateOf = ({ updateStrategy }: ShootWorker): PoolFate => {
  if (!isInPlace(updateStrategy)) return 'rolled';
  return isManualInPlace(updateStrategy) ? 'inPlaceManual' : 'inPlaceAuto';
};

/** Switching between the two ways of updating in place changes who selects nodes, not the nodes. */
function strategyTriggers({ pool: was }: PlacedPool, { pool, path }: PlacedPool): readonly Trigger[] {
  const isSwitched = isInPlace(was.updateStrategy) !== isInPlace(pool.updateStrategy);
  return isSwitched ? [trigger('updateStrategy', `${path}.updateStrategy`, was.updateStrategy, pool.updateStrategy)] : [];
}

function providerTriggers(before: PlacedPool, after: PlacedPool, providerData: ProviderData): readonly Trigger[] {
  if (isInPlace(after.pool.updateStrategy)) return [];
  const [was, is] = [before, after].map(({ pool, shoot }) => providerData(pool, shoot).join(' '));
  return was === is ? [] : [trigger('providerData', after.path, was, is)];
}

/** A size that is not a number is unknown, and a report that nothing is drained must be reliable. */
const hasMachines = ({ maximum, minimum }: ShootWorker): boolean => {
  const most: unknown = maximum ?? minimum;
  return typeof most !== 'number' || most > 0;
};
