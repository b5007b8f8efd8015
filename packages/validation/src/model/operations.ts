// Describes Gardener's Shoot operations, such as `reconcile` or `rotate-ca-start`, which a user
// requests with an annotation. The lists follow Gardener's pkg/api/core/validation/shoot.go.
import { operations } from '@gardener-inplace/api';
import { fieldPath, type FieldPath } from '../rule.js';
import { entriesOf, memberAt, textOf } from './input.js';
import type { ShootView } from './shoot.js';

// Reading the requested operations

/** One requested operation, and the annotation that requests it. */
export interface RequestedOperation {
  readonly name: string;
  readonly path: FieldPath;
  readonly isMaintenance: boolean;
}

export const annotationsPath = fieldPath('metadata', 'annotations');
export const operationPath = annotationsPath.key(operations.annotation);
const maintenancePath = annotationsPath.key(operations.maintenanceAnnotation);

/** An API server stores at most 256 KiB of annotations, so no list in one has more entries. */
const maxListEntries = 262_144;

/** Splits an annotation into its operations, which are separated by semicolons. */
const readOperationNames = (shoot: ShootView, annotation: string): readonly string[] => {
  const text = textOf(memberAt(shoot.object, 'metadata', 'annotations', annotation)) ?? '';
  return text === '' ? [] : text.split(';', maxListEntries).map((entry) => entry.trim());
};

/** Operations to start at once. */
export const immediateOperations = (shoot: ShootView): readonly RequestedOperation[] =>
  readOperationNames(shoot, operations.annotation).map((name) => ({
    name,
    path: operationPath,
    isMaintenance: false,
  }));

/** Operations for the next maintenance window. */
export const maintenanceOperations = (shoot: ShootView): readonly RequestedOperation[] =>
  readOperationNames(shoot, operations.maintenanceAnnotation).map((name) => ({
    name,
    path: maintenancePath,
    isMaintenance: true,
  }));

/** Every operation: immediate ones first. */
export const requestedOperations = (shoot: ShootView): readonly RequestedOperation[] => [
  ...immediateOperations(shoot),
  ...maintenanceOperations(shoot),
];

/** Operations that will be carried out: a Shoot in deletion has no maintenance any more. */
export const effectiveOperations = (shoot: ShootView): readonly RequestedOperation[] =>
  requestedOperations(shoot).filter(({ isMaintenance }) => !(isMaintenance && shoot.isInDeletion));

/**
 * The pool names in an operation such as `rollout-workers=a,b`. Without `=`, the whole operation is
 * taken as a pool name, as in Gardener.
 */
export function poolNamesIn(operation: string, prefix: string): readonly string[] {
  const list = operation.startsWith(`${prefix}=`) ? operation.slice(prefix.length + 1) : operation;
  return list.split(',', maxListEntries);
}

// The operations that Gardener knows

/** What an operation that starts a credentials rotation affects. */
export interface RotationStart {
  /** The credentials in words, for messages. */
  readonly what: string;
  /** Their keys in `status.credentials.rotation`. */
  readonly credentials: readonly string[];
  /** Whether the nodes have to be updated to get the new credentials. */
  readonly concernsPools: boolean;
}

const startOfAllRotations: RotationStart = {
  what: 'all credentials',
  credentials: ['certificateAuthorities', 'serviceAccountKey', 'etcdEncryptionKey'],
  concernsPools: true,
};
const startOfCaRotation: RotationStart = {
  what: 'the certificate authorities',
  credentials: ['certificateAuthorities'],
  concernsPools: true,
};
const startOfServiceAccountKeyRotation: RotationStart = {
  what: 'the service account key',
  credentials: ['serviceAccountKey'],
  concernsPools: true,
};
const startOfEncryptionKeyRotation: RotationStart = {
  what: 'the etcd encryption key',
  credentials: ['etcdEncryptionKey'],
  concernsPools: false,
};

/** The operations that start a rotation. Both forms of a start rotate the same credentials. */
export const rotationStarts: ReadonlyMap<string, RotationStart> = new Map([
  ['rotate-credentials-start', startOfAllRotations],
  ['rotate-credentials-start-without-workers-rollout', startOfAllRotations],
  ['rotate-ca-start', startOfCaRotation],
  ['rotate-ca-start-without-workers-rollout', startOfCaRotation],
  ['rotate-serviceaccount-key-start', startOfServiceAccountKeyRotation],
  ['rotate-serviceaccount-key-start-without-workers-rollout', startOfServiceAccountKeyRotation],
  ['rotate-etcd-encryption-key', startOfEncryptionKeyRotation],
  ['rotate-etcd-encryption-key-start', startOfEncryptionKeyRotation],
]);

/** The operations that complete a rotation, with the credentials that must be prepared first. */
export const rotationCompletions: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'rotate-credentials-complete',
    ['certificateAuthorities', 'serviceAccountKey', 'etcdEncryptionKey'],
  ],
  ['rotate-ca-complete', ['certificateAuthorities']],
  ['rotate-serviceaccount-key-complete', ['serviceAccountKey']],
  ['rotate-etcd-encryption-key-complete', ['etcdEncryptionKey']],
]);

// These two operations are followed by `=` and a list of pools.
export const rotateRolloutWorkers = 'rotate-rollout-workers';
export const rolloutWorkers = 'rollout-workers';

/** Whether an operation takes a list of pools. As in Gardener, only its prefix is checked. */
export const takesPoolNames = (operation: string): boolean =>
  operation.startsWith(rotateRolloutWorkers) || operation.startsWith(rolloutWorkers);

const exclusiveOperations: readonly string[] = ['maintain', 'retry', operations.force];

/** Whether an operation must be the only one in its annotation. */
export const isExclusiveOperation = (operation: string): boolean =>
  exclusiveOperations.includes(operation);

const otherOperations = [
  'reconcile',
  'rotate-ssh-keypair',
  'rotate-observability-credentials',
  'renew-garden-access-secrets',
  'renew-workload-identity-tokens',
];

/** Every operation without an argument. */
export const knownOperations: readonly string[] = [
  ...otherOperations,
  ...exclusiveOperations,
  ...rotationStarts.keys(),
  ...rotationCompletions.keys(),
];

export const isKnownOperation = (operation: string): boolean =>
  knownOperations.includes(operation) || takesPoolNames(operation);

// When an operation is not allowed

/** Operations that `rotate-etcd-encryption-key` replaces from Kubernetes 1.34 on. */
export const operationsRetiredIn134: readonly string[] = [
  'rotate-etcd-encryption-key-start',
  'rotate-etcd-encryption-key-complete',
];

/**
 * Whether an operation is forbidden while the Shoot is hibernated. Of the starts and completions of
 * rotations, only those that concern just the certificate authorities are allowed then.
 */
export function needsRunningCluster(operation: string): boolean {
  if (takesPoolNames(operation)) return true;
  const credentials =
    rotationStarts.get(operation)?.credentials ?? rotationCompletions.get(operation) ?? [];
  return credentials.some((credential) => credential !== 'certificateAuthorities');
}

/**
 * Operations that re-encrypt etcd, and so are forbidden while the set of encrypted resources is
 * changing. `rotate-credentials-start-without-workers-rollout` rotates the same key, but Gardener's
 * `forbiddenShootOperationsWhenEncryptionChangeIsRollingOut` omits it, so this list does too.
 */
export const reencryptingOperations: readonly string[] = [
  'rotate-credentials-start',
  'rotate-etcd-encryption-key',
  'rotate-etcd-encryption-key-start',
];

/**
 * For an operation, the operations that may not be in the same annotation. Each pair is listed in
 * one direction only, as in Gardener's `incompatibleShootOperations`.
 */
export const incompatibleOperations: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'rotate-credentials-start',
    [
      'rotate-ca-start-without-workers-rollout',
      'rotate-serviceaccount-key-start-without-workers-rollout',
      'rotate-credentials-start-without-workers-rollout',
    ],
  ],
  [
    'rotate-credentials-start-without-workers-rollout',
    ['rotate-ca-start', 'rotate-serviceaccount-key-start'],
  ],
  ['rotate-ca-start', ['rotate-ca-start-without-workers-rollout']],
  ['rotate-serviceaccount-key-start', ['rotate-serviceaccount-key-start-without-workers-rollout']],
  ['rotate-etcd-encryption-key', ['rotate-etcd-encryption-key-start']],
]);

const startsOfSingleRotations = [
  'rotate-ca-start',
  'rotate-ca-start-without-workers-rollout',
  'rotate-serviceaccount-key-start',
  'rotate-serviceaccount-key-start-without-workers-rollout',
  'rotate-etcd-encryption-key',
  'rotate-etcd-encryption-key-start',
];
const completionsOfSingleRotations = [
  'rotate-ca-complete',
  'rotate-serviceaccount-key-complete',
  'rotate-etcd-encryption-key-complete',
];

/**
 * For an operation on all credentials, the operations on single credentials that it includes. If
 * one of the two annotations has the former, the other annotation may not have the latter.
 */
export const rotationParts: ReadonlyMap<string, readonly string[]> = new Map([
  ['rotate-credentials-start', startsOfSingleRotations],
  ['rotate-credentials-start-without-workers-rollout', startsOfSingleRotations],
  ['rotate-credentials-complete', completionsOfSingleRotations],
]);

/** Phase of a credential's rotation; empty when it was never rotated. */
export const rotationPhase = (shoot: ShootView, credential: string): string =>
  textOf(memberAt(shoot.object, 'status', 'credentials', 'rotation', credential, 'phase')) ?? '';

/** Whether the Shoot is hibernated, going into hibernation or waking up. */
export const isHibernated = (shoot: ShootView): boolean =>
  memberAt(shoot.spec, 'hibernation', 'enabled') === true ||
  memberAt(shoot.object, 'status', 'hibernated') === true;

/** Whether the resources that are encrypted at rest differ from those that the spec lists. */
export function isEncryptionChanging(shoot: ShootView): boolean {
  const wanted = new Set(
    entriesOf(memberAt(shoot.spec, 'kubernetes', 'kubeAPIServer', 'encryptionConfig', 'resources')),
  );
  const actual = new Set(
    entriesOf(memberAt(shoot.object, 'status', 'credentials', 'encryptionAtRest', 'resources')),
  );
  return wanted.size !== actual.size || [...wanted].some((resource) => !actual.has(resource));
}
