// Repeats what Gardener's API server does to a Shoot before validating it: it applies defaults,
// runs the mutating admission plugins, and prepares the object for storage.
import { comparisonResult, type CloudProfile, type Shoot } from '@gardener-inplace/api';
import type { ImageCatalog } from '../model/cloud-profile.js';
import {
  entriesOf,
  isMembers,
  memberAt,
  resolveSettings,
  textOf,
  type ValidationOptions,
} from '../model/input.js';
import { semanticallyEqual } from '../model/semantic-equality.js';
import { readShoot } from '../model/shoot.js';
import type { FieldError } from '../rule.js';
import { withApiDefaults } from './default-shoot.js';
import {
  combineCompletions,
  mapPools,
  withDeepDefaults,
  withValueAt,
  type Completion,
  type CompletionInputs,
} from './edits.js';
import { completeKubernetesVersions } from './kubernetes-versions.js';
import { completeMachines } from './machine-images.js';
import { isFromServer, reserveResources } from './reserved-resources.js';

const operationAnnotationPath = ['metadata', 'annotations', 'gardener.cloud/operation'];
const maintenanceOperationPath = [
  'metadata',
  'annotations',
  'maintenance.gardener.cloud/operation',
];
const deletionPath = ['metadata', 'deletionTimestamp'];

/** A Shoot as Gardener's validation would see it. */
export interface CompletedShoot {
  readonly shoot: Shoot;
  /** Why the server would refuse the Shoot before it validates it: no image or version fits. */
  readonly errors: readonly FieldError[];
  /**
   * Paths of fields that the server fills in from a CloudProfile that was not given. Errors at or
   * under them are not certain. A version whose beginning differs from the stored version is not
   * listed: the rules can judge that step as it is.
   */
  readonly unresolved: readonly string[];
}

/**
 * Fills in what Gardener's API server fills in before it validates, as far as nodes are concerned:
 * the API's defaults, Kubernetes versions, architectures, images and reserved resources.
 *
 * Of `old` it keeps the status, the server's own metadata and images that the Shoot leaves out.
 * Anything else that is left out is a change. Pass an `old` that may be a manifest through
 * {@link completeStoredShoot} first.
 *
 * @param catalog lets a caller that completes many Shoots read the CloudProfile only once
 */
export function completeShoot(
  request: {
    readonly shoot: Shoot;
    readonly old?: Shoot | undefined;
    readonly cloudProfile?: CloudProfile | undefined;
  },
  options: ValidationOptions = {},
  catalog?: ImageCatalog,
): CompletedShoot {
  const settings = resolveSettings(options);
  if (!isMembers(memberAt(request.shoot, 'spec'))) {
    return { shoot: request.shoot, errors: [], unresolved: [] };
  }
  const old = request.old ? readShoot(request.old, settings.vocabulary) : undefined;
  const defaulted = withApiDefaults(withDefaultMaximum(request.shoot), old?.object);
  const shoot = old ? defaulted : withValueAt(defaulted, deletionPath, undefined);
  const sent = readShoot(shoot, settings.vocabulary);
  const { value, errors, unresolved } = runMutatingPlugins(shoot, {
    sent,
    old,
    cloudProfile: request.cloudProfile ?? undefined,
    catalog,
    settings,
  });
  return { shoot: prepareForStorage(value, old?.object) as Shoot, errors, unresolved };
}

/**
 * What a garden would hold for an old Shoot that may itself be a manifest, such as the previous
 * commit of a file. Complete versions and the status stay as they are. What the manifest leaves
 * open is completed as if it had been applied just now.
 *
 * @param catalog lets a caller that completes many Shoots read the CloudProfile only once
 */
export function completeStoredShoot(
  old: Shoot,
  cloudProfile?: CloudProfile,
  options: ValidationOptions = {},
  catalog?: ImageCatalog,
): Shoot {
  const settings = resolveSettings(options);
  if (!isMembers(memberAt(old, 'spec'))) return old;
  const shoot = withApiDefaults(old);
  const sent = readShoot(shoot, settings.vocabulary);
  // An image version such as 15.4 is complete if a server stored it, even when the profile no
  // longer lists it.
  const { value } = runMutatingPlugins(shoot, {
    sent,
    old: isFromServer(sent) ? sent : undefined,
    cloudProfile: cloudProfile ?? undefined,
    catalog,
    settings,
  });
  return withProfileReference(value, undefined) as Shoot;
}

/** Sets an omitted `maximum` to 0, as the server reads it, in pools with a nonzero `minimum`. */
const withDefaultMaximum = (shoot: Shoot): Shoot =>
  mapPools(shoot, (pool) =>
    memberAt(pool, 'minimum') ? withDeepDefaults(pool, { maximum: 0 }) : pool,
  ) as Shoot;

/** Does the work of Gardener's mutating admission plugins, in their order. */
function runMutatingPlugins(shoot: unknown, sources: CompletionInputs): Required<Completion> {
  // A value of the wrong type reads as absent. Filling it in would hide it from the rules.
  if (sources.sent.defects.length > 0) return combineCompletions(shoot, []);
  const versions = completeKubernetesVersions(shoot, sources);
  const machines = completeMachines(versions.value, sources);
  const reserved = reserveResources(machines.value, sources);
  return combineCompletions(reserved.value, [versions, machines, reserved]);
}

/**
 * Makes the server's last changes before validation. For example, a client can neither set the
 * status nor undo a deletion. Gardener: `PrepareForCreate`, `PrepareForUpdate`.
 */
export function prepareForStorage(sent: unknown, old: unknown): unknown {
  const shoot = withValueAt(sent, ['status'], memberAt(old, 'status'));
  if (old === undefined) return withProfileReference(shoot, old);

  const deduplicated = withoutOperations(
    withoutOperations(shoot, operationAnnotationPath),
    maintenanceOperationPath,
  );
  const specStartsReconciliation = startsReconciliation(shoot, old);
  const afterOperations = specStartsReconciliation
    ? deduplicated
    : withoutConsumedOperations(deduplicated, old);
  const prepared = withStoredMetadata(withProfileReference(afterOperations, old), old);

  const wasReconcileConsumed = asksToReconcile(deduplicated) !== asksToReconcile(afterOperations);
  const willReconcile = specStartsReconciliation || wasReconcileConsumed;
  return withGeneration(prepared, old, willReconcile ? 'increase' : 'keep');
}

/** Removes repeated operations from an annotation, and those that `isDropped` picks. */
function withoutOperations(
  shoot: unknown,
  path: readonly string[],
  isDropped?: (operation: string, requested: ReadonlySet<string>) => boolean,
): unknown {
  const annotation = textOf(memberAt(shoot, ...path));
  if (!annotation) return shoot;
  const requested = new Set(annotation.split(';').map((operation) => operation.trim()));
  const kept = [...requested].filter((operation) => !isDropped?.(operation, requested));
  return withValueAt(shoot, path, kept.length === 0 ? undefined : kept.join(';'));
}

/** Lists the operations on all credentials that make an operation on one credential redundant. */
function operationsThatInclude(operation: string): readonly string[] {
  switch (operation) {
    case 'rotate-etcd-encryption-key':
    case 'rotate-etcd-encryption-key-start':
    case 'rotate-observability-credentials':
    case 'rotate-ssh-keypair':
      return ['rotate-credentials-start', 'rotate-credentials-start-without-workers-rollout'];
    case 'rotate-ca-start':
    case 'rotate-serviceaccount-key-start':
      return ['rotate-credentials-start'];
    case 'rotate-ca-start-without-workers-rollout':
    case 'rotate-serviceaccount-key-start-without-workers-rollout':
      return ['rotate-credentials-start-without-workers-rollout'];
    case 'rotate-ca-complete':
    case 'rotate-serviceaccount-key-complete':
    case 'rotate-etcd-encryption-key-complete':
      return ['rotate-credentials-complete'];
    default:
      return [];
  }
}

const isHibernating = (shoot: unknown): boolean =>
  memberAt(shoot, 'spec', 'hibernation', 'enabled') === true;

/**
 * Whether the spec's change starts a reconciliation. If the Shoot confines changes to its
 * maintenance window, only a change of hibernation does.
 */
const startsReconciliation = (shoot: unknown, old: unknown): boolean =>
  memberAt(shoot, 'spec', 'maintenance', 'confineSpecUpdateRollout') === true
    ? isHibernating(shoot) !== isHibernating(old)
    : !semanticallyEqual(memberAt(shoot, 'spec'), memberAt(old, 'spec'));

/**
 * Unless the spec starts a reconciliation anyway, the server consumes `reconcile` and `retry` and
 * drops operations that would do nothing. Validation never sees them. Gardener:
 * `mustIncreaseGeneration`.
 */
function withoutConsumedOperations(shoot: unknown, old: unknown): unknown {
  const lastOperation = memberAt(old, 'status', 'lastOperation');
  if (lastOperation === undefined) return shoot;
  if (memberAt(lastOperation, 'state') === 'Failed') {
    return withoutOperations(
      shoot,
      operationAnnotationPath,
      (each, requested) => each === 'retry' && requested.size === 1,
    );
  }
  const provider = memberAt(shoot, 'spec', 'provider');
  const hasSsh =
    entriesOf(memberAt(provider, 'workers')).length > 0 &&
    memberAt(provider, 'workersSettings', 'sshAccess', 'enabled') === true;
  return withoutOperations(
    shoot,
    operationAnnotationPath,
    (operation, requested) =>
      operation === 'reconcile' ||
      (operation === 'rotate-ssh-keypair' && !hasSsh) ||
      operationsThatInclude(operation).some((name) => requested.has(name)),
  );
}

/**
 * Aligns `cloudProfile` with the older `cloudProfileName`, which ends with Kubernetes 1.34.
 * Gardener: `SyncCloudProfileFields`.
 */
function withProfileReference(shoot: unknown, old: unknown): unknown {
  if (memberAt(shoot, ...deletionPath) !== undefined) return shoot;
  const allowsName = allowsProfileName(
    textOf(memberAt(shoot, 'spec', 'kubernetes', 'version')) ?? '',
  );

  const name = memberAt(shoot, 'spec', 'cloudProfileName');
  const reference =
    memberAt(shoot, 'spec', 'cloudProfile') ??
    (allowsName && name !== undefined ? { name } : undefined);
  if (!isMembers(reference)) return shoot;
  const kind = memberAt(reference, 'kind') || 'CloudProfile';
  const referenced = withValueAt(shoot, ['spec', 'cloudProfile'], { ...reference, kind });
  const equivalentName = kind === 'CloudProfile' ? memberAt(reference, 'name') : undefined;
  if (allowsName) {
    return name
      ? withValueAt(referenced, ['spec', 'cloudProfileName'], equivalentName)
      : referenced;
  }

  // From 1.34 on, a name that is only left over from the stored Shoot is removed.
  const isLeftOver = name === equivalentName && name === memberAt(old, 'spec', 'cloudProfileName');
  return isLeftOver ? withValueAt(referenced, ['spec', 'cloudProfileName'], undefined) : referenced;
}

/**
 * Whether a Shoot with this Kubernetes version may have `cloudProfileName`. No other default
 * depends on which complete version a Shoot has, and `versionChoices` relies on that.
 */
export function allowsProfileName(kubernetesVersion: string): boolean {
  const comparison = comparisonResult(kubernetesVersion, '>=', '1.34');
  return !(comparison.ok && comparison.value);
}

/** Copies the server's metadata, so that an unchanged manifest equals the stored Shoot. */
const withStoredMetadata = (shoot: unknown, old: unknown): unknown =>
  ['uid', 'resourceVersion', 'creationTimestamp', 'deletionTimestamp'].reduce(
    (result, name) =>
      withValueAt(
        result,
        ['metadata', name],
        memberAt(old, 'metadata', name) ?? memberAt(shoot, 'metadata', name),
      ),
    shoot,
  );

function withGeneration(shoot: unknown, old: unknown, change: 'increase' | 'keep'): unknown {
  const stored = memberAt(old, 'metadata', 'generation');
  const next = (typeof stored === 'number' ? stored : 0) + 1;
  return withValueAt(shoot, ['metadata', 'generation'], change === 'increase' ? next : stored);
}

const asksToReconcile = (shoot: unknown): boolean =>
  /\b(reconcile|retry)\b/.test(textOf(memberAt(shoot, ...operationAnnotationPath)) ?? '');
