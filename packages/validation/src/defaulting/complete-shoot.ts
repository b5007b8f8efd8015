import { comparisonResult, type CloudProfile, type Shoot } from '@gardener-inplace/api';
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
  gathered,
  mapPools,
  withDeepDefaults,
  withValueAt,
  type Completion,
  type Sources,
} from './edits.js';
import { completeKubernetesVersions } from './kubernetes-versions.js';
import { completeMachines } from './machine-images.js';
import { isFromServer, reserveResources } from './reserved-resources.js';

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

/** The server reads a maximum that is left out as 0. */
const withMaximum = (shoot: Shoot): Shoot =>
  mapPools(shoot, (pool) =>
    memberAt(pool, 'minimum') ? withDeepDefaults(pool, { maximum: 0 }) : pool,
  ) as Shoot;

/** Gardener's mutating admission plugins, in their order. */
function mutate(shoot: unknown, sources: Sources): Required<Completion> {
  // A value of the wrong type reads as absent. Filling it in would hide it from the rules.
  if (sources.sent.defects.length > 0) return gathered(shoot, []);
  const versions = completeKubernetesVersions(shoot, sources);
  const machines = completeMachines(versions.value, sources);
  const reserved = reserveResources(machines.value, sources);
  return gathered(reserved.value, [versions, machines, reserved]);
}

/**
 * Fills in what Gardener's API server fills in before it validates, as far as nodes are concerned:
 * the API's defaults, Kubernetes versions, architectures, images and reserved resources.
 *
 * Of `old` it keeps the status, the server's own metadata and images that the Shoot leaves out.
 * Anything else that is left out is a change. Pass an `old` that may be a manifest through
 * {@link completeStoredShoot} first.
 */
export function completeShoot(
  request: {
    readonly shoot: Shoot;
    readonly old?: Shoot | undefined;
    readonly cloudProfile?: CloudProfile | undefined;
  },
  options: ValidationOptions = {},
): CompletedShoot {
  const settings = resolveSettings(options);
  if (!isMembers(memberAt(request.shoot, 'spec'))) {
    return { shoot: request.shoot, errors: [], unresolved: [] };
  }
  const old = request.old ? readShoot(request.old, settings.vocabulary) : undefined;
  const defaulted = withApiDefaults(withMaximum(request.shoot), old?.object);
  const shoot = old ? defaulted : withValueAt(defaulted, deletionPath, undefined);
  const sent = readShoot(shoot, settings.vocabulary);
  const { value, errors, unresolved } = mutate(shoot, {
    sent,
    old,
    cloudProfile: request.cloudProfile ?? undefined,
    settings,
  });
  return { shoot: prepareForStorage(value, old?.object) as Shoot, errors, unresolved };
}

/**
 * What a garden would hold for an old Shoot that may itself be a manifest, such as the previous
 * commit of a file. Complete versions and the status stay as they are. What the manifest leaves
 * open is completed as if it had been applied just now.
 */
export function completeStoredShoot(
  old: Shoot,
  cloudProfile?: CloudProfile,
  options: ValidationOptions = {},
): Shoot {
  const settings = resolveSettings(options);
  if (!isMembers(memberAt(old, 'spec'))) return old;
  const shoot = withApiDefaults(old);
  const sent = readShoot(shoot, settings.vocabulary);
  // An image version such as 15.4 is complete if a server stored it, even when the profile no
  // longer lists it.
  const { value } = mutate(shoot, {
    sent,
    old: isFromServer(sent) ? sent : undefined,
    cloudProfile: cloudProfile ?? undefined,
    settings,
  });
  return withProfileReference(value, undefined) as Shoot;
}

const operationAnnotationPath = ['metadata', 'annotations', 'gardener.cloud/operation'];
const maintenanceOperationPath = [
  'metadata',
  'annotations',
  'maintenance.gardener.cloud/operation',
];
const deletionPath = ['metadata', 'deletionTimestamp'];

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
  if (
    /^rotate-(etcd-encryption-key(-start)?|observability-credentials|ssh-keypair)$/.test(operation)
  ) {
    return ['start', 'start-without-workers-rollout'];
  }
  if (operation === 'rotate-etcd-encryption-key-complete') return ['complete'];
  return (
    /^rotate-(?:ca|serviceaccount-key)-(start|start-without-workers-rollout|complete)$/
      .exec(operation)
      ?.slice(1) ?? []
  );
}

const isHibernating = (shoot: unknown): boolean =>
  memberAt(shoot, 'spec', 'hibernation', 'enabled') === true;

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
  const last = memberAt(old, 'status', 'lastOperation');
  if (last === undefined) return shoot;
  if (memberAt(last, 'state') === 'Failed') {
    return withoutOperations(
      shoot,
      operationAnnotationPath,
      (each, all) => each === 'retry' && all.size === 1,
    );
  }
  const provider = memberAt(shoot, 'spec', 'provider');
  const hasSsh =
    entriesOf(memberAt(provider, 'workers')).length > 0 &&
    memberAt(provider, 'workersSettings', 'sshAccess', 'enabled') === true;
  return withoutOperations(
    shoot,
    operationAnnotationPath,
    (operation, all) =>
      operation === 'reconcile' ||
      (operation === 'rotate-ssh-keypair' && !hasSsh) ||
      stepsIncluding(operation).some((step) => all.has(`rotate-credentials-${step}`)),
  );
}

/**
 * Aligns `cloudProfile` with the older `cloudProfileName`, which ends with Kubernetes 1.34.
 * Gardener: `SyncCloudProfileFields`.
 */
function withProfileReference(shoot: unknown, old: unknown): unknown {
  if (memberAt(shoot, ...deletionPath) !== undefined) return shoot;
  const since134 = comparisonResult(
    textOf(memberAt(shoot, 'spec', 'kubernetes', 'version')) ?? '',
    '>=',
    '1.34',
  );
  const allowsName = !(since134.ok && since134.value);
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
  const isLeftOver = name === equivalentName && name === memberAt(old, 'spec', 'cloudProfileName');
  return isLeftOver ? withValueAt(referenced, ['spec', 'cloudProfileName'], undefined) : referenced;
}

/** Without these, a manifest that changes nothing would differ from the stored Shoot. */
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

function withGeneration(shoot: unknown, old: unknown, increases: boolean): unknown {
  const stored = memberAt(old, 'metadata', 'generation');
  const nextGeneration = (typeof stored === 'number' ? stored : 0) + 1;
  return withValueAt(shoot, ['metadata', 'generation'], increases ? nextGeneration : stored);
}

const asksToReconcile = (shoot: unknown): boolean =>
  /\b(reconcile|retry)\b/.test(textOf(memberAt(shoot, ...operationAnnotationPath)) ?? '');

/**
 * The last changes before validation. A client can neither set the status nor undo a deletion.
 * Gardener: `PrepareForCreate`, `PrepareForUpdate`.
 */
function prepareForStorage(sent: unknown, old: unknown): unknown {
  const shoot = withValueAt(sent, ['status'], memberAt(old, 'status'));
  if (old === undefined) return withProfileReference(shoot, old);
  const distinct = withoutOperations(
    withoutOperations(shoot, operationAnnotationPath),
    maintenanceOperationPath,
  );
  const hasChanged = startsReconciliation(shoot, old);
  const consumed = hasChanged ? distinct : withoutConsumedOperations(distinct, old);
  const prepared = withStoredMetadata(withProfileReference(consumed, old), old);
  return withGeneration(
    prepared,
    old,
    hasChanged || asksToReconcile(distinct) !== asksToReconcile(consumed),
  );
}
