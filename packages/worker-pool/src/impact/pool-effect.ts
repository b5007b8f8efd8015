import {
  isInPlace,
  isManualInPlace,
  type Shoot,
  type ShootWorker,
  type ValueError,
} from '@gardener-inplace/api';
import { semanticallyEqual } from '@gardener-inplace/validation';
import { all } from '../result.js';
import { atOnceChanges } from './at-once-changes.js';
import { fieldNotes } from './changed-fields.js';
import { hashTriggers, unreachedChanges, type PlacedPool } from './hash-triggers.js';
import { type ImpactNote, note, notKnown } from './note.js';
import type { OperationEffect } from './operation-triggers.js';
import { sameValueNotes } from './same-values.js';
import { shrinkingChanges, surgeNotes } from './shrinking.js';
import type { ImpactTiming } from './timing.js';
import { trigger, type Trigger } from './trigger.js';
import { assessUnmanagedUpdate, unmanagedRemovalNote } from './unmanaged-machines.js';

/**
 * What happens to a pool. `undecided` if a version, time or quantity can't be parsed for its hash.
 */
export type PoolFate =
  | 'untouched'
  | 'rolled'
  | 'inPlaceAuto'
  | 'inPlaceManual'
  | 'added'
  | 'removed'
  | 'undecided';

/** What happens to the nodes of one pool. */
export interface PoolEffect {
  readonly fate: PoolFate;
  /**
   * Why the nodes are replaced or updated. An `untouched` pool has triggers only on the unmanaged
   * machines of a self-hosted Shoot, and `notes` then says why no update is rolled out.
   */
  readonly triggers: readonly Trigger[];
  /** Changes of the kubelet that are applied to existing nodes without a drain. */
  readonly atOnce: readonly Trigger[];
  /**
   * Changes that only new machines get, because updating in place doesn't change what a machine was
   * made with, or because the Shoot is hibernated.
   */
  readonly unreached: readonly Trigger[];
  /**
   * Paths of changed fields whose effect depends on the provider extension, which may replace the
   * machines. Absent if there are none.
   */
  readonly providerDecides?: readonly string[];
  /**
   * Paths of fields that delete machines: a lower maximum, other zones, hibernation, `maxSurge` in
   * place. Absent if there are none.
   */
  readonly shrinks?: readonly string[];
  /**
   * Warnings, every new operation, and every changed field that no list above names. Absent if
   * there are none.
   */
  readonly notes?: readonly ImpactNote[];
  /**
   * Whether machines will be drained for the update; of an `inPlaceManual` pool, once a user
   * selects them.
   */
  readonly drains: boolean;
  /** Only with `undecided`. */
  readonly error?: ValueError;
}

/**
 * Provider-specific strings, such as for data volumes. A change replaces a rolling pool's nodes.
 */
export type ProviderData = (pool: ShootWorker, shoot: Shoot) => readonly string[];

const quiet = { triggers: [], atOnce: [], unreached: [], drains: false } as const;

/** @internal */
export const addedPool: PoolEffect = { ...quiet, fate: 'added' };

/** @internal */
export function removedPool(
  pool: ShootWorker,
  path: string,
  { hibernation, isManaged }: Pick<ShootContext, 'hibernation' | 'isManaged'>,
): PoolEffect {
  if (!isManaged) return { ...quiet, fate: 'removed', notes: [unmanagedRemovalNote(path)] };
  return { ...quiet, fate: 'removed', drains: hibernation === undefined && hasMachines(pool) };
}

/** What is the same for all pools of a change. */
interface ShootContext extends ImpactTiming {
  readonly providerData: ProviderData | undefined;
  readonly cloudProfile: unknown;
  /** See `sharedChanges`. */
  readonly shared: readonly string[];
  /** Whether machine-controller-manager runs the machines. */
  readonly isManaged: boolean;
}

const pathsOf = (changes: readonly { readonly path: string }[]): readonly string[] =>
  changes.map(({ path }) => path);

/** What becomes of a pool that was there before. @internal */
export function changedPool(
  before: PlacedPool,
  after: PlacedPool,
  operations: readonly OperationEffect[],
  { providerData, cloudProfile, shared, isManaged, hibernation }: ShootContext,
): PoolEffect {
  const operationNotes = operations.map((operation) => operation.note);
  const compared = all([hashTriggers(before, after), unreachedChanges(before, after)]);
  if (!compared.ok) {
    const notes = [
      ...fieldNotes(before, after, shared, []).map(({ path }) => note('unknown', path, notKnown)),
      ...operationNotes,
    ];
    return {
      ...quiet,
      fate: 'undecided',
      error: compared.error,
      ...(notes.length > 0 && { notes }),
    };
  }
  const [hashed = [], unreached = []] = compared.value;
  const ofSpec = [
    ...strategyTriggers(before, after),
    ...hashed,
    ...(providerData ? providerTriggers(before, after, providerData) : []),
  ];
  const ofOperations = operations.flatMap((operation) => operation.triggers);
  const ofKubelet = atOnceChanges(before, after);
  const providerDecides =
    providerData && !isInPlace(after.pool.updateStrategy) ? [] : providerChanges(before, after);

  if (hibernation !== undefined) {
    const ofMachines = [...ofSpec, ...unreached];
    const paths = pathsOf(ofMachines);
    const forNewMachines = [
      ...ofMachines,
      ...ofKubelet.filter(({ path }) => !paths.includes(path)),
    ];
    const named = [...pathsOf(forNewMachines), ...providerDecides, hibernationPath];
    const notes = [...fieldNotes(before, after, shared, named).map(withoutPods), ...operationNotes];
    return {
      fate: ofOperations.length === 0 ? 'untouched' : classifyPool(after.pool),
      triggers: ofOperations,
      atOnce: [],
      unreached: forNewMachines,
      ...(hibernation === 'begins' && { shrinks: [hibernationPath] }),
      ...(providerDecides.length > 0 && { providerDecides }),
      ...(notes.length > 0 && { notes }),
      drains: ofOperations.length > 0 && hasMachines(after.pool),
    };
  }

  const triggers = [...ofSpec, ...ofOperations];
  const firstTriggers = [
    ...ofSpec,
    ...operations.flatMap((operation) => (operation.isLater ? [] : operation.triggers)),
  ];
  const unmanaged = isManaged
    ? undefined
    : assessUnmanagedUpdate(before, after, triggers, cloudProfile);
  const isRolledOut = unmanaged?.isRolledOut ?? triggers.length > 0;
  const drains = isRolledOut && hasMachines(before.pool);

  const keepsMachines = [before, after].every(({ pool }) => isInPlace(pool.updateStrategy));
  const updatesMachines = drains && isManaged && keepsMachines;
  const sameValues = updatesMachines
    ? sameValueNotes(before, after, firstTriggers, cloudProfile)
    : [];
  const surge = updatesMachines ? surgeNotes(after) : [];
  // These two replace machines without a new node config, so the old machines get the change
  // meanwhile.
  const keepsNodeConfig = firstTriggers.every(
    ({ item }) => item === 'rollout' || item === 'providerData',
  );
  const isIgnoredByAgent = firstTriggers.every((each) => unmanaged?.ignored.includes(each));
  const isAtOnce = sameValues.length > 0 || keepsNodeConfig || isIgnoredByAgent;
  const shrinks = isManaged ? [...shrinkingChanges(before, after), ...pathsOf(surge)] : [];

  const named = pathsOf([...ofSpec, ...unreached]);
  const withUpdate = isAtOnce ? [] : pathsOf(ofKubelet).filter((path) => !named.includes(path));
  const notes = [
    ...(unmanaged?.notes ?? []),
    ...sameValues,
    ...surge,
    ...withUpdate.map((path) => note('other', path, 'is applied with the update')),
    ...fieldNotes(before, after, shared, [
      ...named,
      ...pathsOf(ofKubelet),
      ...shrinks,
      ...providerDecides,
    ]),
    ...operationNotes,
  ];
  return {
    fate: isRolledOut ? classifyPool(after.pool) : 'untouched',
    triggers,
    atOnce: isAtOnce ? ofKubelet : [],
    unreached,
    ...(shrinks.length > 0 && { shrinks }),
    ...(providerDecides.length > 0 && { providerDecides }),
    ...(notes.length > 0 && { notes }),
    drains,
  };
}

const hibernationPath = 'spec.hibernation.enabled';

/** A new machine has its taints from the start, so they evict nothing. */
const withoutPods = (each: ImpactNote): ImpactNote =>
  each.code === 'evictsPods' ? note('other', each.path, 'is applied to the new nodes') : each;

/**
 * Fields that Gardener leaves out of a pool's hash and extensions add to it; for AWS see
 * `ComputeAdditionalHashDataV2`.
 */
const providerFields: Readonly<Record<string, (pool: ShootWorker) => object>> = {
  providerConfig: ({ providerConfig }) => ({ providerConfig }),
  'machine.image.providerConfig': ({ machine }) => ({
    providerConfig: machine?.image?.providerConfig,
  }),
  dataVolumes: ({ dataVolumes }) => ({ dataVolumes }),
  'volume.encrypted': ({ volume }) => ({ encrypted: volume?.encrypted }),
};

const providerChanges = (before: PlacedPool, after: PlacedPool): readonly string[] =>
  Object.entries(providerFields)
    .filter(([, read]) => !semanticallyEqual(read(before.pool), read(after.pool)))
    .map(([field]) => `${after.path}.${field}`);

const classifyPool = ({ updateStrategy }: ShootWorker): PoolFate => {
  if (!isInPlace(updateStrategy)) return 'rolled';
  return isManualInPlace(updateStrategy) ? 'inPlaceManual' : 'inPlaceAuto';
};

/** Switching between the two ways of updating in place changes who selects nodes, not the nodes. */
function strategyTriggers(
  { pool: was }: PlacedPool,
  { pool, path }: PlacedPool,
): readonly Trigger[] {
  const isSwitched = isInPlace(was.updateStrategy) !== isInPlace(pool.updateStrategy);
  return isSwitched
    ? [trigger('updateStrategy', `${path}.updateStrategy`, was.updateStrategy, pool.updateStrategy)]
    : [];
}

function providerTriggers(
  before: PlacedPool,
  after: PlacedPool,
  providerData: ProviderData,
): readonly Trigger[] {
  if (isInPlace(after.pool.updateStrategy)) return [];
  const [was, is] = [before, after].map(({ pool, shoot }) => providerData(pool, shoot).join(' '));
  return was === is ? [] : [trigger('providerData', after.path, was, is)];
}

/**
 * A size that is not a number is unknown, and a report that nothing is drained must be reliable.
 */
const hasMachines = ({ maximum, minimum }: ShootWorker): boolean => {
  const most: unknown = maximum ?? minimum;
  return typeof most !== 'number' || most > 0;
};
