import { memberAt, textsOf } from '../../model/input.js';
import {
  effectiveOperations,
  rotationCompletions,
  rotationPhase,
  rotationStarts,
  type RequestedOperation,
} from '../../model/operations.js';
import type { ShootState, ShootUpdate } from '../../model/shoot-update.js';
import { isSelfHosted, type ShootView } from '../../model/shoot.js';
import { isKnownBelow134 } from '../../model/versions.js';
import { fieldPath, forbidden, invalid, type Finding, type Rule } from '../../rule.js';
import { collect, parseSeconds, stringAt } from '../field-checks.js';

const secretBindingPath = fieldPath('spec', 'secretBindingName');

/** A migration to a CredentialsBinding adds the new field and removes the old one in one update. */
export const oneBinding: Rule<ShootState> = {
  id: 'V-SHOOT-58',
  sentence: 'A Shoot does not set both secretBindingName and credentialsBindingName.',
  condition: 'Forbidden at secretBindingName when a hosted Shoot with workers sets both.',
  source: 'ValidateShootSpec',
  messages: { 'V-SHOOT-58': 'cannot be set together with credentialsBindingName: remove it' },
  check: ({ shoot }) =>
    stringAt(shoot.spec, 'secretBindingName') &&
    stringAt(shoot.spec, 'credentialsBindingName') &&
    shoot.pools.length > 0 &&
    !isSelfHosted(shoot)
      ? [forbidden(secretBindingPath)]
      : [],
};

/** The migration from a SecretBinding to a CredentialsBinding cannot be reversed. */
export const bindingStays: Rule<ShootUpdate> = {
  id: 'V-SHOOT-59',
  sentence: 'A Shoot keeps its secretBindingName until credentialsBindingName replaces it.',
  condition:
    'Invalid for any other change of secretBindingName; Forbidden when credentialsBindingName is removed.',
  source: 'ValidateShootSpecUpdate',
  messages: {
    'V-SHOOT-59/changed':
      'cannot change: restore the previous value, or replace it with credentialsBindingName',
    'V-SHOOT-59/removed': 'cannot be removed: restore the previous value',
  },
  check: ({ old, shoot }) => {
    const from = memberAt(old.spec, 'secretBindingName');
    const to = memberAt(shoot.spec, 'secretBindingName');
    const hasCredentials = stringAt(shoot.spec, 'credentialsBindingName') !== '';
    const isRemoved = !hasCredentials && memberAt(old.spec, 'credentialsBindingName') !== undefined;
    return [
      ...(isRemoved
        ? [
            forbidden(fieldPath('spec', 'credentialsBindingName'), undefined, {
              problem: 'removed',
            }),
          ]
        : []),
      ...(from === to || (to === undefined && hasCredentials)
        ? []
        : [invalid(secretBindingPath, to, { problem: 'changed' })]),
    ];
  },
};

/** Gardener limits how often, and how rarely, maintenance rotates credentials. */
export const rotationPeriods: Rule<ShootState> = {
  id: 'V-SHOOT-60',
  sentence: 'The period of an automatic rotation is 0, or from 30 minutes to 90 days.',
  condition: 'Invalid for anything else.',
  source: 'validateCredentialAutoRotationPeriod',
  messages: {
    'V-SHOOT-60': 'must be a duration from 30m to 2160h (90 days), or 0s to turn the rotation off',
  },
  check: ({ shoot }) => {
    const credentials = memberAt(shoot.spec, 'maintenance', 'autoRotation', 'credentials');
    if (credentials === undefined) return [];
    return collect(
      ['observability', ...(shoot.pools.length > 0 ? ['sshKeypair'] : []), 'etcdEncryptionKey'],
      (credential) => {
        const period = memberAt(credentials, credential, 'rotationPeriod') ?? '0s';
        const hours = parseSeconds(period) / 3600;
        if (hours === 0 || (hours >= 0.5 && hours <= 2160)) return [];
        return [
          invalid(
            fieldPath(
              'spec',
              'maintenance',
              'autoRotation',
              'credentials',
              credential,
              'rotationPeriod',
            ),
            period,
          ),
        ];
      },
    );
  },
};

const encryptionOf = ({ spec }: ShootView): unknown =>
  memberAt(spec, 'kubernetes', 'kubeAPIServer', 'encryptionConfig');
const joinEncryptedResources = (shoot: ShootView): string =>
  [...new Set(textsOf(memberAt(encryptionOf(shoot), 'resources')))].sort().join();

/**
 * Both a key rotation and a change of the encryption rewrite what is stored, so they take turns.
 */
export const noEncryptionChangeInRotation: Rule<ShootUpdate> = {
  id: 'V-SHOOT-61',
  sentence: 'Encryption at rest does not change during a rotation of the etcd key.',
  condition:
    'Forbidden when the resources or the provider type change and the rotation is neither new nor Completed.',
  source: 'ValidateEncryptionConfigUpdate',
  messages: {
    'V-SHOOT-61':
      'cannot change while the rotation of the etcd encryption key is {phase}: complete it first',
  },
  check: ({ old, shoot }) => {
    const phase = rotationPhase(shoot, 'etcdEncryptionKey');
    if (phase === '' || phase === 'Completed') return [];
    const [from, to] = [old, shoot].map((each) => stringAt(encryptionOf(each), 'provider', 'type'));
    const changed = [
      ...(joinEncryptedResources(old) === joinEncryptedResources(shoot) ? [] : ['resources']),
      ...(from && to && from !== to ? ['provider.type'] : []),
    ];
    return changed.map((field) =>
      forbidden(
        fieldPath('spec', 'kubernetes', 'kubeAPIServer', 'encryptionConfig', field),
        undefined,
        { phase },
      ),
    );
  },
};

const isReady = ({ object }: ShootView): boolean => {
  const type = memberAt(object, 'status', 'lastOperation', 'type');
  const state = memberAt(object, 'status', 'lastOperation', 'state');
  return (
    type === 'Reconcile' || ((type === 'Create' || type === 'Restore') && state === 'Succeeded')
  );
};

const startFindings = (
  shoot: ShootView,
  { name, path }: RequestedOperation,
): readonly Finding[] => {
  const start = rotationStarts.get(name);
  if (!start) return [];
  const about = { operation: name, what: start.what };
  const running = start.credentials.filter(
    (credential) => !['', 'Completed'].includes(rotationPhase(shoot, credential)),
  );
  const pending = start.concernsPools
    ? Object.entries(shoot.pending ?? {}).filter(([, pools]) => pools.length > 0)
    : [];
  return [
    ...(isReady(shoot) ? [] : [forbidden(path, name, { problem: 'not-ready', ...about })]),
    ...running.map((credential) =>
      forbidden(path, name, {
        problem: 'running',
        ...about,
        credential,
        phase: rotationPhase(shoot, credential),
      }),
    ),
    ...pending.map(([kind, pools]) =>
      forbidden(path, name, { problem: 'pending', ...about, kind, pools }),
    ),
  ];
};

/**
 * A rotation changes what every node trusts. Starting one during an update would leave nodes in
 * three different states. Deleted pools count until their names are pruned.
 */
export const rotationStart: Rule<ShootState> = {
  id: 'V-SHOOT-28',
  sentence:
    'A credential rotation starts on a Shoot that is ready, when no rotation of it runs and no pool is being updated in place.',
  condition:
    'Forbidden when the last operation is neither Reconcile nor a succeeded Create or Restore; for every concerned rotation that is neither new nor Completed; for each non-empty list of pending pools, also when workers are not rolled.',
  exceptions:
    'etcd key rotations ignore pending pools. The force operation lifts nothing here. Maintenance operations of a Shoot in deletion are not checked.',
  source: 'validateShootOperationContext, validatePendingWorkerUpdates',
  since: '1.118',
  messages: {
    'V-SHOOT-28/not-ready':
      'cannot start to rotate {what}: the Shoot was not yet created, or is not ready to be reconciled; wait for its last operation to succeed',
    'V-SHOOT-28/running':
      'cannot start to rotate {what}: the rotation of {credential} is {phase}; complete it first',
    'V-SHOOT-28/pending':
      'cannot start to rotate {what}: pools are being updated in place ({kind}): {pools}; wait until they are done',
  },
  check: ({ shoot }) =>
    effectiveOperations(shoot).flatMap((operation) => startFindings(shoot, operation)),
};

/** From 1.34 on the etcd key is rotated in one go and is not completed with the others. */
const mustBePrepared = ({ version }: ShootView, operation: string, credential: string): boolean =>
  operation !== 'rotate-credentials-complete' ||
  credential !== 'etcdEncryptionKey' ||
  isKnownBelow134(version);

/** Completing removes the old credential, which locks out clients that lack the new one. */
export const rotationCompletion: Rule<ShootState> = {
  id: 'V-SHOOT-28b',
  sentence: 'A credential rotation is completed only when everything is prepared for it.',
  condition: 'Forbidden for every concerned rotation whose phase is not Prepared.',
  exceptions:
    'Pending pools are ignored. From Kubernetes 1.34 on, completing all credentials leaves the etcd key out.',
  source: 'validateShootOperationContext',
  messages: {
    'V-SHOOT-28b':
      'cannot complete: the rotation of {credential} is not Prepared; start it, or wait until it is',
  },
  check: ({ shoot }) =>
    effectiveOperations(shoot).flatMap(({ name, path }) =>
      (rotationCompletions.get(name) ?? [])
        .filter(
          (credential) =>
            mustBePrepared(shoot, name, credential) &&
            rotationPhase(shoot, credential) !== 'Prepared',
        )
        .map((credential) =>
          forbidden(path, name, {
            operation: name,
            credential,
            phase: rotationPhase(shoot, credential),
          }),
        ),
    ),
};

const isHibernationEnabled = ({ spec }: ShootView): boolean =>
  memberAt(spec, 'hibernation', 'enabled') === true;

const busyPhases: Readonly<Record<string, readonly string[]>> = {
  etcdEncryptionKey: ['Preparing', 'Completing'],
  serviceAccountKey: ['Preparing', 'PreparingWithoutWorkersRollout', 'Completing'],
};

/** These rotations rewrite data in the running cluster. Hibernation would leave them half done. */
export const noHibernationInRotation: Rule<ShootUpdate> = {
  id: 'V-SHOOT-39',
  sentence:
    'A Shoot is not hibernated in the middle of a rotation of the service account key or the etcd key.',
  condition:
    'Forbidden when hibernation is switched on while the service account key is Preparing, PreparingWithoutWorkersRollout or Completing, or the etcd key is Preparing or Completing.',
  exceptions: 'The certificate authorities are not looked at.',
  source: 'validateHibernationUpdate',
  messages: {
    'V-SHOOT-39':
      'cannot hibernate: the rotation of {credential} is {phase}; wait until that phase ends',
  },
  check: ({ old, shoot }) =>
    isHibernationEnabled(shoot) && !isHibernationEnabled(old)
      ? Object.entries(busyPhases)
          .filter(([credential, phases]) => phases.includes(rotationPhase(shoot, credential)))
          .map(([credential]) =>
            forbidden(fieldPath('spec', 'hibernation', 'enabled'), true, {
              credential,
              phase: rotationPhase(shoot, credential),
            }),
          )
      : [],
};
