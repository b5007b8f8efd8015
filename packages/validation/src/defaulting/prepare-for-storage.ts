import { compareVersions } from '@gardener-inplace/api';
import { semanticallyEqual } from '../semantic-equality.js';
import { entriesOf, isMembers, memberAt, textOf } from '../unknown-value.js';
import { withValueAt } from './edits.js';

const operationPath = ['metadata', 'annotations', 'gardener.cloud/operation'];
const maintenanceOperationPath = ['metadata', 'annotations', 'maintenance.gardener.cloud/operation'];
export const deletionPath = ['metadata', 'deletionTimestamp'];

/** Removes repeated operations from an annotation, and those that `isDropped` picks. */
function withoutOperations(
  shoot: unknown,
  path: readonly string[],
  isDropped?: (operation: string, all: ReadonlySet<string>) => boolean,
): unknown {
  const annotation = textOf(memberAt(shoot, ...path));
  if (!annotation) return shoot;
  const all = new Set(annotation.split(';').map((operation) => operation.trim()));
  const kept = [...all].filter((operation) => !isDropped?.(operation, all));
  return withValueAt(shoot, path, kept.length === 0 ? undefined : kept.join(';'));
}

/** The steps of rotating all credentials that include an operation. */
function stepsIncluding(operation: string): readonly string[] {
  if (/^rotate-(etcd-encryption-key(-start)?|observability-credentials|ssh-keypair)$/.test(operation))
    return ['start', 'start-without-workers-rollout'];
  if (operation === 'rotate-etcd-encryption-key-complete') return ['complete'];
  return /^rotate-(?:ca|serviceaccount-key)-(start|start-without-workers-rollout|complete)$/.exec(operation)?.slice(1) ?? [];
}

const isHibernating = (shoot: unknown): boolean => memberAt(shoot, 'spec', 'hibernation', 'enabled') === true;

const startsReconciliation = (shoot: unknown, old: unknown): boolean =>
  memberAt(shoot, 'spec', 'maintenance', 'confineSpecUpdateRollout') === true
    ? isHibernating(shoot) !== isHibernating(old)
    : !semanticallyEqual(memberAt(shoot, 'spec'), memberAt(old, 'spec'));

/**
 * Unless the spec starts a reconciliation anyway, the server consumes `reconcile` and `retry` and drops operations that would do
 * nothing. Validation never sees them. Gardener: `mustIncreaseGeneration`.
 */
function withoutConsumedOperations(shoot: unknown, old: unknown): unknown {
  const last = memberAt(old, 'status', 'lastOperation');
  if (last === undefined) return shoot;
  if (memberAt(last, 'state') === 'Failed')
    return withoutOperations(shoot, operationPath, (each, all) => each === 'retry' && all.size === 1);
  const provider = memberAt(shoot, 'spec', 'provider');
  const hasSsh =
    entriesOf(memberAt(provider, 'workers')).length > 0 && memberAt(provider, 'workersSettings', 'sshAccess', 'enabled') === true;
  return withoutOperations(
    shoot,
    operationPath,
    (each, all) =>
      each === 'reconcile' ||
      (each === 'rotate-ssh-keypair' && !hasSsh) ||
      stepsIncluding(each).some((step) => all.has(`rotate-credentials-${step}`)),
  );
}

/** Aligns `cloudProfile` with the older `cloudProfileName`, which ends with Kubernetes 1.34. Gardener: `SyncCloudProfileFields`. */
export function withProfileReference(shoot: unknown, old: unknown): unknown {
  if (memberAt(shoot, ...deletionPath) !== undefined) return shoot;
  const since134 = compareVersions(textOf(memberAt(shoot, 'spec', 'kubernetes', 'version')) ?? '', '>=', '1.34');
  const allowsName = !(since134.ok && since134.value);
  const name = memberAt(shoot, 'spec', 'cloudProfileName');
  const reference = memberAt(shoot, 'spec', 'cloudProfile') ?? (allowsName && name !== undefined ? { name } : undefined);
  if (!isMembers(reference)) return shoot;
  const kind = memberAt(reference, 'kind') || 'CloudProfile';
  const referenced = withValueAt(shoot, ['spec', 'cloudProfile'], { ...reference, kind });
  const equivalentName = kind === 'CloudProfile' ? memberAt(reference, 'name') : undefined;
  if (allowsName) return name ? withValueAt(referenced, ['spec', 'cloudProfileName'], equivalentName) : referenced;
  const isLeftOver = name === equivalentName && name === memberAt(old, 'spec', 'cloudProfileName');
  return isLeftOver ? withValueAt(referenced, ['spec', 'cloudProfileName'], undefined) : referenced;
}

/** Without these, a manifest that changes nothing would differ from the stored Shoot. */
const withStoredMetadata = (shoot: unknown, old: unknown): unknown =>
  ['uid', 'resourceVersion', 'creationTimestamp', 'deletionTimestamp'].reduce(
    (result, name) => withValueAt(result, ['metadata', name], memberAt(old, 'metadata', name) ?? memberAt(shoot, 'metadata', name)),
    shoot,
  );

function withGeneration(shoot: unknown, old: unknown, increases: boolean): unknown {
  const stored = memberAt(old, 'metadata', 'generation');
  return withValueAt(shoot, ['metadata', 'generation'], increases ? (typeof stored === 'number' ? stored : 0) + 1 : stored);
}

const asksToReconcile = (shoot: unknown): boolean => /\b(reconcile|retry)\b/.test(textOf(memberAt(shoot, ...operationPath)) ?? '');

/** The last changes before validation. A client can neither set the status nor undo a deletion. Gardener: `PrepareForCreate`, `PrepareForUpdate`. */
export function prepareForStorage(sent: unknown, old: unknown): unknown {
  const shoot = withValueAt(sent, ['status'], memberAt(old, 'status'));
  if (old === undefined) return withProfileReference(shoot, old);
  const distinct = withoutOperations(withoutOperations(shoot, operationPath), maintenanceOperationPath);
  const hasChanged = startsReconciliation(shoot, old);
  const consumed = hasChanged ? distinct : withoutConsumedOperations(distinct, old);
  const prepared = withStoredMetadata(withProfileReference(consumed, old), old);
  return withGeneration(prepared, old, hasChanged || asksToReconcile(distinct) !== asksToReconcile(consumed));
}
