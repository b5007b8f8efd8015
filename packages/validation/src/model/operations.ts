import { operations } from '@gardener-inplace/api';
import { fieldPath, type FieldPath } from '../rule.js';
import { entriesOf, memberAt, textOf } from './input.js';
import type { ShootView } from './shoot.js';

/** One operation asked for, and the annotation that asks. */
export interface RequestedOperation {
  readonly name: string;
  readonly path: FieldPath;
  readonly isMaintenance: boolean;
}

export const annotationsPath = fieldPath('metadata', 'annotations');
export const operationPath = annotationsPath.key(operations.annotation);
const maintenancePath = annotationsPath.key(operations.maintenanceAnnotation);

/** An API server stores at most 256 KiB of annotations, so no list in one has more entries. */
const mostEntries = 262_144;

const split = (shoot: ShootView, annotation: string): readonly string[] => {
  const text = textOf(memberAt(shoot.object, 'metadata', 'annotations', annotation)) ?? '';
  return text === '' ? [] : text.split(';', mostEntries).map((entry) => entry.trim());
};

/** Operations to start at once. */
export const immediateOperations = (shoot: ShootView): readonly RequestedOperation[] =>
  split(shoot, operations.annotation).map((name) => ({
    name,
    path: operationPath,
    isMaintenance: false,
  }));

/** Operations for the next maintenance window. */
export const maintenanceOperations = (shoot: ShootView): readonly RequestedOperation[] =>
  split(shoot, operations.maintenanceAnnotation).map((name) => ({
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

/** Phase of a credential's rotation; empty when it was never rotated. */
export const rotationPhase = (shoot: ShootView, credential: string): string =>
  textOf(memberAt(shoot.object, 'status', 'credentials', 'rotation', credential, 'phase')) ?? '';

/** Whether the Shoot is hibernated, going into hibernation or waking up. */
export const isHibernated = (shoot: ShootView): boolean =>
  memberAt(shoot.spec, 'hibernation', 'enabled') === true ||
  memberAt(shoot.object, 'status', 'hibernated') === true;

/** Whether what is encrypted at rest differs from what is wanted. */
export function isEncryptionChanging(shoot: ShootView): boolean {
  const wanted = new Set(
    entriesOf(memberAt(shoot.spec, 'kubernetes', 'kubeAPIServer', 'encryptionConfig', 'resources')),
  );
  const actual = new Set(
    entriesOf(memberAt(shoot.object, 'status', 'credentials', 'encryptionAtRest', 'resources')),
  );
  return wanted.size !== actual.size || [...wanted].some((resource) => !actual.has(resource));
}

/**
 * Names of pools behind `prefix=`. Without `=` the whole operation is taken for a name, as upstream
 * does.
 */
export const poolNamesIn = (operation: string, prefix: string): readonly string[] =>
  (operation.startsWith(`${prefix}=`) ? operation.slice(prefix.length + 1) : operation).split(
    ',',
    mostEntries,
  );

const bothForms = (operation: string): readonly string[] => [
  operation,
  `${operation}-without-workers-rollout`,
];

/**
 * Starts of a rotation: which credentials they rotate, and whether pools have to follow. Both forms
 * of a start behave alike.
 */
export interface RotationStart {
  readonly what: string;
  readonly credentials: readonly string[];
  readonly concernsPools: boolean;
}

const everything: RotationStart = {
  what: 'all credentials',
  credentials: ['certificateAuthorities', 'serviceAccountKey', 'etcdEncryptionKey'],
  concernsPools: true,
};
const authorities: RotationStart = {
  what: 'the certificate authorities',
  credentials: ['certificateAuthorities'],
  concernsPools: true,
};
const accountKey: RotationStart = {
  what: 'the service account key',
  credentials: ['serviceAccountKey'],
  concernsPools: true,
};
const encryptionKey: RotationStart = {
  what: 'the etcd encryption key',
  credentials: ['etcdEncryptionKey'],
  concernsPools: false,
};

export const rotationStarts: ReadonlyMap<string, RotationStart> = new Map([
  ['rotate-credentials-start', everything],
  ['rotate-credentials-start-without-workers-rollout', everything],
  ['rotate-ca-start', authorities],
  ['rotate-ca-start-without-workers-rollout', authorities],
  ['rotate-serviceaccount-key-start', accountKey],
  ['rotate-serviceaccount-key-start-without-workers-rollout', accountKey],
  ['rotate-etcd-encryption-key', encryptionKey],
  ['rotate-etcd-encryption-key-start', encryptionKey],
]);

/** Ends of a rotation, and the credentials that must be prepared. */
export const rotationCompletions: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'rotate-credentials-complete',
    ['certificateAuthorities', 'serviceAccountKey', 'etcdEncryptionKey'],
  ],
  ['rotate-ca-complete', ['certificateAuthorities']],
  ['rotate-serviceaccount-key-complete', ['serviceAccountKey']],
  ['rotate-etcd-encryption-key-complete', ['etcdEncryptionKey']],
]);

/** Operations with a list of pools behind `=`. */
export const rotateRolloutWorkers = 'rotate-rollout-workers';
export const rolloutWorkers = 'rollout-workers';

/** Whether an operation names pools to roll. */
export const namesPools = (operation: string): boolean =>
  operation.startsWith(rotateRolloutWorkers) || operation.startsWith(rolloutWorkers);

const alone = (): readonly string[] => ['maintain', 'retry', operations.force];

/** Operations that stand alone. */
export const runsAlone = (operation: string): boolean => alone().includes(operation);

const others = [
  'reconcile',
  'rotate-ssh-keypair',
  'rotate-observability-credentials',
  'renew-garden-access-secrets',
  'renew-workload-identity-tokens',
];

/** Every operation without an argument. */
export const knownOperations: readonly string[] = [
  ...others,
  ...alone(),
  ...rotationStarts.keys(),
  ...rotationCompletions.keys(),
];

export const isKnown = (operation: string): boolean =>
  knownOperations.includes(operation) || namesPools(operation);

/** Since Kubernetes 1.34 one operation does the whole rotation. */
export const retiredIn134: readonly string[] = [
  'rotate-etcd-encryption-key-start',
  'rotate-etcd-encryption-key-complete',
];

/**
 * Operations that need the control plane: not while hibernated. Rotating certificate authorities
 * alone does not.
 */
export const needsRunningCluster = (operation: string): boolean =>
  namesPools(operation) ||
  [
    ...(rotationStarts.get(operation)?.credentials ?? rotationCompletions.get(operation) ?? []),
  ].some((credential) => credential !== 'certificateAuthorities');

/** Operations that would re-encrypt while an earlier change of what is encrypted is under way. */
export const reencrypts: readonly string[] = [
  'rotate-credentials-start',
  'rotate-etcd-encryption-key',
  'rotate-etcd-encryption-key-start',
];

/**
 * Operations that conflict within one annotation: variants of the same operation or of one of its
 * parts.
 */
export const incompatible: ReadonlyMap<string, readonly string[]> = new Map([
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

/** The parts of a rotation of everything: they may not be asked for in the other annotation. */
export const rotationParts: ReadonlyMap<string, readonly string[]> = (() => {
  const startParts = [...rotationStarts.keys()].filter(
    (operation) => rotationStarts.get(operation) !== everything,
  );
  const completionParts = [...rotationCompletions.keys()].filter(
    (operation) => operation !== 'rotate-credentials-complete',
  );
  return new Map([
    ...bothForms('rotate-credentials-start').map((operation) => [operation, startParts] as const),
    ['rotate-credentials-complete', completionParts] as const,
  ]);
})();
