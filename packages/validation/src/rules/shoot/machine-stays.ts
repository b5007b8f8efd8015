// An in-place update keeps the machine. These rules refuse changes that would need a new machine,
// and changes of the image version that do not go forward.

import { comparisonResult } from '@gardener-inplace/api';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import { existingPairs, type ExistingPair, type ShootUpdate } from '../../model/shoot-update.js';
import { isUnmanaged, type Pool } from '../../model/shoot.js';
import { forbidden, invalid, type FieldPath, type Finding, type Rule } from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';

/**
 * Lists the pools that keep their in-place strategy in this update. Gardener compares the machines
 * of only these pools. STRICT-01 covers those that switch between automatic and manual.
 */
const poolsKeepingStrategy = (update: ShootUpdate): readonly ExistingPair[] =>
  existingPairs(update).filter(
    ({ pool, before }) => pool.isInPlace && pool.strategy === before.strategy,
  );

/** Lists the pools that switch between automatic and manual in-place updates in this update. */
const poolsSwitchingStrategy = (update: ShootUpdate): readonly ExistingPair[] =>
  existingPairs(update).filter(
    ({ pool, before }) => pool.isInPlace && before.isInPlace && pool.strategy !== before.strategy,
  );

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
  check: (update) => collect(poolsKeepingStrategy(update), checkMachineType),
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
  check: (update) => collect(poolsKeepingStrategy(update), checkImageName),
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
  check: (update) => collect(poolsKeepingStrategy(update), checkContainerRuntime),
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
  check: (update) => collect(poolsKeepingStrategy(update), checkVolume),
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
    collect(poolsSwitchingStrategy(update), (pair) => [
      ...checkMachineType(pair),
      ...checkImageName(pair),
      ...checkContainerRuntime(pair),
      ...checkVolume(pair),
    ]),
};

function checkMachineType({ pool, before }: ExistingPair): Findings {
  const from = before.machineType;
  const to = pool.machineType;
  return from === to ? [] : [changedField(pool, ['machine', 'type'], { from, to })];
}

function checkImageName({ pool, before }: ExistingPair): Findings {
  if (!before.image || !pool.image) return [];
  const from = before.image.name;
  const to = pool.image.name;
  return from === to ? [] : [changedField(pool, ['machine', 'image', 'name'], { from, to })];
}

function checkContainerRuntime({ pool, before }: ExistingPair): Findings {
  const from = before.cri;
  const to = pool.cri;
  if (from === undefined || to === undefined) return [];
  return from === to ? [] : [changedField(pool, ['cri', 'name'], { from, to })];
}

function checkVolume({ pool, before }: ExistingPair): Findings {
  const from = before.volume;
  const to = pool.volume;
  return semanticallyEqual(from, to) ? [] : [changedField(pool, ['volume'], { from, to })];
}

/** Reports a changed field of a pool. A field that was removed has the value `null`. */
function changedField(
  pool: Pool,
  field: readonly string[],
  { from, to }: { readonly from: unknown; readonly to: unknown },
): Finding {
  return invalid(pool.path.child(...field), to ?? null, { pool: pool.name, from, to });
}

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
    collect(existingPairs(update), ({ pool, before }) => {
      if (!pool.isInPlace || !before.isInPlace) return [];
      const to = pool.image?.name;
      const gainsImageName = !before.image?.name && Boolean(to);
      if (!gainsImageName) return [];
      return [invalid(pool.path.child('machine', 'image', 'name'), to, { pool: pool.name, to })];
    }),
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
    findSuspectImageChanges(update)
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
    findSuspectImageChanges(update)
      .filter((change) => change.to !== '' && change.direction === 'incomparable')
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
    findSuspectImageChanges(update)
      .filter((change) => change.to !== '' && change.direction === 'down')
      .map(({ path, pool, from, to }) => forbidden(path, to, { pool, from, to })),
};

/** A change of the image version of a pool that is updated in place. */
interface ImageChange {
  readonly path: FieldPath;
  readonly pool: string;
  /** The old version, or an empty string if it is absent. */
  readonly from: string;
  /** The new version, or an empty string if it is absent. */
  readonly to: string;
  readonly direction: 'down' | 'incomparable';
}

/**
 * Finds the in-place pools whose image version goes down or cannot be compared with the old one. A
 * new pool is compared with itself, which shows whether its version can be read.
 */
function findSuspectImageChanges({ shoot, pairs }: ShootUpdate): readonly ImageChange[] {
  // Gardener does not update the images of machines that it does not manage.
  if (isUnmanaged(shoot)) return [];

  const changes: ImageChange[] = [];
  // Most pools take the same step. Remembering the last valid one saves comparing it again.
  let lastValidStep: Pick<ImageChange, 'from' | 'to'> | undefined;
  for (const { pool, before } of pairs) {
    if (!pool.isInPlace) continue;
    const from = (before ?? pool).image?.version ?? '';
    const to = pool.image?.version ?? '';
    if (lastValidStep?.from === from && lastValidStep.to === to) continue;

    const downgrade = comparisonResult(to, '<', from);
    if (downgrade.ok && !downgrade.value) {
      lastValidStep = { from, to };
    } else {
      const path = pool.path.child('machine', 'image', 'version');
      const direction = downgrade.ok ? 'down' : 'incomparable';
      changes.push({ path, pool: pool.name, from, to, direction });
    }
  }
  return changes;
}
