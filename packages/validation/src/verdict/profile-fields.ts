// Lists the fields of a change that the admission rules check against the CloudProfile. A change
// without such fields can be judged without a profile.
import { memberAt } from '../model/input.js';
import { semanticallyEqual } from '../model/semantic-equality.js';
import type { PoolPair, ShootUpdate } from '../model/shoot-update.js';
import type { Pool } from '../model/shoot.js';
import { profileNamedBy } from '../rules/shoot/named-profile.js';

const specFields = ['region', 'provider.type', 'kubernetes.version'];

const poolFields = [
  'machine.type',
  'machine.architecture',
  'machine.image.name',
  'machine.image.version',
  'machine.image.providerConfig',
  'cri',
  'volume.type',
  'volume.size',
  'zones',
];

/** The paths of the changed fields. For a creation, the stored Shoot is empty. */
export function changedProfileFields({ old, shoot, pairs }: ShootUpdate): readonly string[] {
  const isCreation = old.spec === undefined;
  if (shoot.isInDeletion && !isCreation) return [];

  const changed = specFields.filter((field) => differsAt(field, old.spec, shoot.spec));
  const from = profileNamedBy(old.object);
  const to = profileNamedBy(shoot.object);
  if (isCreation || from.kind !== to.kind || from.name !== to.name) changed.unshift('cloudProfile');
  return [...changed.map((field) => `spec.${field}`), ...pairs.flatMap(changedPoolFields)];
}

function changedPoolFields({ pool, before }: PoolPair): readonly string[] {
  if (!before) return [pool.path.toString()];

  const changed = poolFields.filter((field) => differsAt(field, before.worker, pool.worker));
  const hasOwnVersion = pool.pinnedVersion !== undefined || before.pinnedVersion !== undefined;
  if (hasOwnVersion && pool.version !== before.version) changed.push('kubernetes.version');
  if (!semanticallyEqual(checkedReserve(before), checkedReserve(pool))) {
    changed.push('kubernetes.kubelet.kubeReserved');
  }
  return changed.map((field) => pool.path.child(field).toString());
}

/** Gardener compares the reserve with the machine's size only in a pool with this section. */
const checkedReserve = ({ worker, kubelet }: Pool): unknown =>
  memberAt(worker, 'kubernetes') && { kubeReserved: memberAt(kubelet, 'kubeReserved') };

function differsAt(field: string, before: unknown, after: unknown): boolean {
  const names = field.split('.');
  // `semanticallyEqual` knows by a field's name how to compare it.
  const pick = (parent: unknown) => ({ [names.at(-1) ?? '']: memberAt(parent, ...names) });
  return !semanticallyEqual(pick(before), pick(after));
}
