import { comparisonResult } from '@gardener-inplace/api';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import { existingPairs, type ExistingPair, type ShootUpdate } from '../../model/shoot-update.js';
import { isUnmanaged } from '../../model/shoot.js';
import { forbidden, invalid, type FieldPath, type Finding, type Rule } from '../../rule.js';
import { collect } from '../field-checks.js';

/**
 * Pools whose machine is frozen: updated in place before and after, by the very same strategy.
 * Upstream asks no more of a pool that switches between automatic and manual in the same update;
 * STRICT-01 closes that.
 */
const frozenPairs = (update: ShootUpdate): readonly ExistingPair[] =>
  existingPairs(update).filter(
    ({ pool, before }) => pool.isInPlace && pool.strategy === before.strategy,
  );

/** Pools that switch between automatic and manual in this update. */
const switchingPairs = (update: ShootUpdate): readonly ExistingPair[] =>
  existingPairs(update).filter(
    ({ pool, before }) => pool.isInPlace && before.isInPlace && pool.strategy !== before.strategy,
  );

/** A change of something an in-place update cannot change, or nothing. */
type FrozenField = (pair: ExistingPair) => readonly Finding[];

const changed = (path: FieldPath, { pool }: ExistingPair, from: unknown, to: unknown): Finding =>
  invalid(path, to ?? null, { pool: pool.name, from, to });

/** The machine stays the machine it is. */
const machineType: FrozenField = (pair) =>
  pair.pool.machineType === pair.before.machineType
    ? []
    : [
        changed(
          pair.pool.path.child('machine', 'type'),
          pair,
          pair.before.machineType,
          pair.pool.machineType,
        ),
      ];

/** Compared only when both are known. */
const imageName: FrozenField = (pair) => {
  const from = pair.before.image?.name;
  const to = pair.pool.image?.name;
  return from === undefined || to === undefined || from === to
    ? []
    : [changed(pair.pool.path.child('machine', 'image', 'name'), pair, from, to)];
};

/** Compared only when both are known. */
const containerRuntime: FrozenField = (pair) => {
  const from = pair.before.cri;
  const to = pair.pool.cri;
  return from === undefined || to === undefined || from === to
    ? []
    : [changed(pair.pool.path.child('cri', 'name'), pair, from, to)];
};

/** Any member counts, and so does adding or removing the section. */
const volume: FrozenField = (pair) =>
  semanticallyEqual(pair.before.volume, pair.pool.volume)
    ? []
    : [changed(pair.pool.path.child('volume'), pair, pair.before.volume, pair.pool.volume)];

/** An in-place update keeps the machine, so its type cannot change. */
export const frozenMachineType: Rule<ShootUpdate> = {
  id: 'V-SHOOT-06',
  sentence: 'The machine type of a pool that is updated in place does not change.',
  condition: 'Invalid when machine.type differs.',
  exceptions:
    'Upstream does not compare when the same update switches between automatic and manual; STRICT-01 does.',
  source: 'ValidateProviderUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-06':
      'cannot change from {from} to {to}: an in-place update keeps the machine; create another pool instead',
  },
  check: (update) => collect(frozenPairs(update), machineType),
};

/** An operating system updates itself to a newer version of itself, never to another one. */
export const frozenImageName: Rule<ShootUpdate> = {
  id: 'V-SHOOT-07',
  sentence: 'The machine image name of a pool that is updated in place does not change.',
  condition: 'Invalid when both images are present and their names differ.',
  exceptions:
    'Upstream does not compare when the same update switches between automatic and manual; STRICT-01 does.',
  source: 'ValidateProviderUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-07':
      'cannot change from {from} to {to}: an in-place update keeps the operating system; create another pool instead',
  },
  check: (update) => collect(frozenPairs(update), imageName),
};

/** Containers of one runtime cannot be taken over by another. */
export const frozenContainerRuntime: Rule<ShootUpdate> = {
  id: 'V-SHOOT-08',
  sentence: 'The container runtime of a pool that is updated in place does not change.',
  condition: 'Invalid when both cri sections are present and their names differ.',
  exceptions:
    'Upstream does not compare when the same update switches between automatic and manual; STRICT-01 does.',
  source: 'ValidateProviderUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-08':
      'cannot change from {from} to {to}: an in-place update keeps the container runtime; create another pool instead',
  },
  check: (update) => collect(frozenPairs(update), containerRuntime),
};

/** A root disk is created with its machine, and the machine stays. */
export const frozenVolume: Rule<ShootUpdate> = {
  id: 'V-SHOOT-09',
  sentence: 'The root volume of a pool that is updated in place does not change.',
  condition: 'Invalid when the volume sections differ semantically; adding or removing one counts.',
  exceptions:
    'Upstream does not compare when the same update switches between automatic and manual; STRICT-01 does.',
  source: 'ValidateProviderUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-09':
      'cannot change: an in-place update keeps the root volume; create another pool instead',
  },
  check: (update) => collect(frozenPairs(update), volume),
};

/**
 * Gardener skips its immutability checks when the strategy changes in the same update, but the
 * nodes still cannot change.
 */
export const frozenAcrossSwitch: Rule<ShootUpdate> = {
  id: 'STRICT-01',
  sentence:
    'Switching between automatic and manual in-place updates does not unfreeze the machine.',
  condition:
    'Invalid at the field when machine type, image name, container runtime or volume change in an update that also switches the strategy.',
  source: 'this project',
  strict: true,
  messages: {
    'STRICT-01':
      'cannot change from {from} to {to}, even while the pool switches between automatic and manual: an in-place update keeps the machine',
  },
  check: (update) =>
    switchingPairs(update).flatMap((pair) =>
      [machineType, imageName, containerRuntime, volume].flatMap((field) => field(pair)),
    ),
};

/**
 * Upstream compares the image name only when both images are present, so an image that was not
 * recorded can become any image.
 */
export const frozenWhenUnset: Rule<ShootUpdate> = {
  id: 'STRICT-02',
  sentence: 'A pool that is updated in place does not gain an image name it did not have.',
  condition: 'Invalid at machine.image.name when the old pool names no image and the new one does.',
  source: 'this project',
  strict: true,
  messages: {
    'STRICT-02':
      'cannot become {to}: an in-place update keeps the operating system, and this pool named none',
  },
  check: (update) =>
    existingPairs(update)
      .filter(
        ({ pool, before }) =>
          pool.isInPlace &&
          before.isInPlace &&
          (before.image?.name ?? '') === '' &&
          (pool.image?.name ?? '') !== '',
      )
      .map(({ pool }) =>
        invalid(pool.path.child('machine', 'image', 'name'), pool.image?.name, {
          pool: pool.name,
          to: pool.image?.name,
        }),
      ),
};

/** The machine image version of a pool that is updated in place, before and after. */
interface ImageChange {
  readonly path: FieldPath;
  readonly pool: string;
  /** Empty when absent. */
  readonly from: string;
  readonly to: string;
}

/**
 * The changes that are not clearly forward. A new pool is compared with itself. Gardener does not
 * update unmanaged machines' images.
 */
function unusualImageChanges({ shoot, pairs }: ShootUpdate): readonly ImageChange[] {
  const unusual: ImageChange[] = [];
  let usual: ImageChange | undefined;
  for (const { pool, before } of isUnmanaged(shoot) ? [] : pairs) {
    const from = (before ?? pool).image?.version ?? '';
    const to = pool.image?.version ?? '';
    if (!pool.isInPlace || (usual?.from === from && usual.to === to)) continue;
    const change = {
      path: pool.path.child('machine', 'image', 'version'),
      pool: pool.name,
      from,
      to,
    };
    if (isImageDowngrade(change) === false) usual = change;
    else unusual.push(change);
  }
  return unusual;
}

/** Undefined: the two cannot be compared. */
const isImageDowngrade = ({ from, to }: ImageChange): boolean | undefined => {
  const lower = comparisonResult(to, '<', from);
  return lower.ok ? lower.value : undefined;
};

/** Without a version, an update cannot be told from a downgrade. */
export const imageVersionPresent: Rule<ShootUpdate> = {
  id: 'V-SHOOT-14',
  sentence: 'A pool that is updated in place names a machine image version.',
  condition: 'Invalid when the new strategy is in-place and the image, or its version, is missing.',
  exceptions: 'Self-hosted Shoots without managed infrastructure.',
  source: 'validateMachineImageVersionInPlaceUpdate',
  since: '1.136',
  messages: {
    'V-SHOOT-14':
      'must be set for a pool that is updated in place: use a version from the CloudProfile',
  },
  check: (update) =>
    unusualImageChanges(update)
      .filter(({ to }) => to === '')
      .map(({ path, pool }) => invalid(path, '', { pool })),
};

/** A version that cannot be compared could be a step back. */
export const comparableImageVersion: Rule<ShootUpdate> = {
  id: 'V-SHOOT-16',
  sentence:
    'Machine image versions of a pool that is updated in place can be compared with what they were.',
  condition:
    'Invalid when the new strategy is in-place and either version is unparsable, or the old one is empty.',
  exceptions: 'Self-hosted Shoots without managed infrastructure.',
  source: 'validateMachineImageVersionInPlaceUpdate',
  since: '1.136',
  messages: {
    'V-SHOOT-16':
      'cannot be compared: "{from}" before, "{to}" now; use a version from the CloudProfile',
  },
  check: (update) =>
    unusualImageChanges(update)
      .filter((change) => change.to !== '' && isImageDowngrade(change) === undefined)
      .map(({ path, pool, from, to }) => invalid(path, to, { pool, from, to })),
};

/** OS update tools only go forward. A downgrade would leave an older system with newer state. */
export const noImageDowngrade: Rule<ShootUpdate> = {
  id: 'V-SHOOT-15',
  sentence: 'The machine image version of a pool that is updated in place never goes down.',
  condition:
    'Forbidden when the new strategy is in-place and the image version is lower than before; suffixes are ignored.',
  exceptions: 'Rolled pools; new pools; self-hosted Shoots without managed infrastructure.',
  source: 'validateMachineImageVersionInPlaceUpdate',
  since: '1.136',
  messages: {
    'V-SHOOT-15':
      'cannot go back from {from} to {to}: an operating system is only updated forward in place; use {from} or later',
  },
  check: (update) =>
    unusualImageChanges(update)
      .filter((change) => change.to !== '' && isImageDowngrade(change) === true)
      .map(({ path, pool, from, to }) => forbidden(path, to, { pool, from, to })),
};
