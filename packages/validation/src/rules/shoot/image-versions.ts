import { isVersionLowerThan } from '@gardener-inplace/api';
import type { FieldPath } from '../../field-path.js';
import { forbidden, invalid, type Rule } from '../../rule.js';
import { isUnmanaged } from '../../shoot/self-hosted.js';
import type { ShootUpdate } from '../../shoot/shoot-context.js';

/** The machine image version of a pool that is updated in place, before and after. */
interface ImageChange {
  readonly path: FieldPath;
  readonly pool: string;
  /** Empty when absent. */
  readonly from: string;
  readonly to: string;
}

/** The changes that are not clearly forward. A new pool is compared with itself. Gardener does not update unmanaged machines' images. */
function unusualImageChanges({ shoot, pairs }: ShootUpdate): readonly ImageChange[] {
  const unusual: ImageChange[] = [];
  let usual: ImageChange | undefined;
  for (const { pool, before } of isUnmanaged(shoot) ? [] : pairs) {
    const from = (before ?? pool).image?.version ?? '';
    const to = pool.image?.version ?? '';
    if (!pool.isInPlace || (usual?.from === from && usual.to === to)) continue;
    const change = { path: pool.path.child('machine', 'image', 'version'), pool: pool.name, from, to };
    if (isImageDowngrade(change) === false) usual = change;
    else unusual.push(change);
  }
  return unusual;
}

/** Undefined: the two cannot be compared. */
const isImageDowngrade = ({ from, to }: ImageChange): boolean | undefined => {
  const lower = isVersionLowerThan(to, from);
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
  messages: { 'V-SHOOT-14': 'must be set for a pool that is updated in place: use a version from the CloudProfile' },
  check: (update) =>
    unusualImageChanges(update)
      .filter(({ to }) => to === '')
      .map(({ path, pool }) => invalid(path, '', { pool })),
};

/** A version that cannot be compared could be a step back. */
export const comparableImageVersion: Rule<ShootUpdate> = {
  id: 'V-SHOOT-16',
  sentence: 'Machine image versions of a pool that is updated in place can be compared with what they were.',
  condition: 'Invalid when the new strategy is in-place and either version is unparsable, or the old one is empty.',
  exceptions: 'Self-hosted Shoots without managed infrastructure.',
  source: 'validateMachineImageVersionInPlaceUpdate',
  since: '1.136',
  messages: { 'V-SHOOT-16': 'cannot be compared: "{from}" before, "{to}" now; use a version from the CloudProfile' },
  check: (update) =>
    unusualImageChanges(update)
      .filter((change) => change.to !== '' && isImageDowngrade(change) === undefined)
      .map(({ path, pool, from, to }) => invalid(path, to, { pool, from, to })),
};

/** An operating system update tool goes forward; going back leaves newer state behind an older system. */
export const noImageDowngrade: Rule<ShootUpdate> = {
  id: 'V-SHOOT-15',
  sentence: 'The machine image version of a pool that is updated in place never goes down.',
  condition: 'Forbidden when the new strategy is in-place and the image version is lower than before; suffixes play no part.',
  exceptions: 'Rolled pools; new pools; self-hosted Shoots without managed infrastructure.',
  source: 'validateMachineImageVersionInPlaceUpdate',
  since: '1.136',
  messages: {
    'V-SHOOT-15': 'cannot go back from {from} to {to}: an operating system is only updated forward in place; use {from} or later',
  },
  check: (update) =>
    unusualImageChanges(update)
      .filter((change) => change.to !== '' && isImageDowngrade(change) === true)
      .map(({ path, pool, from, to }) => forbidden(path, to, { pool, from, to })),
};
