// Rules for the credentials of a Shoot: the binding to its cloud provider account, and the rotation
// of its certificate authorities and keys.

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
import { collect, parseSeconds, stringAt, type Findings } from '../field-checks.js';

const secretBindingPath = fieldPath('spec', 'secretBindingName');

/** A migration to a CredentialsBinding adds the new field and removes the old one in one update. */
export const oneBinding: Rule<ShootState> = {
  id: 'V-SHOOT-58',
  sentence: 'A Shoot does not set both secretBindingName and credentialsBindingName.',
  condition: 'Forbidden at secretBindingName when a hosted Shoot with workers sets both.',
  source: 'ValidateShootSpec',
  messages: { 'V-SHOOT-58': 'cannot be set together with credentialsBindingName: remove it' },
  check: ({ shoot }) => {
    const setsBoth =
      stringAt(shoot.spec, 'secretBindingName') !== '' &&
      stringAt(shoot.spec, 'credentialsBindingName') !== '';
    if (!setsBoth) return [];
    const isHostedWithWorkers = shoot.pools.length > 0 && !isSelfHosted(shoot);
    return isHostedWithWorkers ? [forbidden(secretBindingPath)] : [];
  },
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
    const findings: Finding[] = [];

    const hadCredentialsBinding = memberAt(old.spec, 'credentialsBindingName') !== undefined;
    const hasCredentialsBinding = stringAt(shoot.spec, 'credentialsBindingName') !== '';
    if (hadCredentialsBinding && !hasCredentialsBinding) {
      const path = fieldPath('spec', 'credentialsBindingName');
      findings.push(forbidden(path, undefined, { problem: 'removed' }));
    }

    const oldSecretBinding = memberAt(old.spec, 'secretBindingName');
    const newSecretBinding = memberAt(shoot.spec, 'secretBindingName');
    const isMigrated = newSecretBinding === undefined && hasCredentialsBinding;
    if (newSecretBinding !== oldSecretBinding && !isMigrated) {
      findings.push(invalid(secretBindingPath, newSecretBinding, { problem: 'changed' }));
    }
    return findings;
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
    const rotations = memberAt(shoot.spec, 'maintenance', 'autoRotation', 'credentials');
    if (rotations === undefined) return [];

    const path = fieldPath('spec', 'maintenance', 'autoRotation', 'credentials');
    return collect(['observability', 'sshKeypair', 'etcdEncryptionKey'], (credential) => {
      // `workerlessFields` already refuses this rotation in a Shoot without workers.
      if (credential === 'sshKeypair' && shoot.pools.length === 0) return [];
      const period = memberAt(rotations, credential, 'rotationPeriod');
      if (period === undefined || isValidRotationPeriod(period)) return [];
      return [invalid(path.child(credential, 'rotationPeriod'), period)];
    });
  },
};

function isValidRotationPeriod(period: unknown): boolean {
  const hours = parseSeconds(period) / 3600;
  const isRotationOff = hours === 0;
  return isRotationOff || (hours >= 0.5 && hours <= 90 * 24);
}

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
    if (!isRotationRunning(phase)) return [];

    const path = fieldPath('spec', 'kubernetes', 'kubeAPIServer', 'encryptionConfig');
    const findings: Finding[] = [];
    if (joinEncryptedResources(old) !== joinEncryptedResources(shoot)) {
      findings.push(forbidden(path.child('resources'), undefined, { phase }));
    }

    const oldType = stringAt(encryptionConfigOf(old), 'provider', 'type');
    const newType = stringAt(encryptionConfigOf(shoot), 'provider', 'type');
    const areBothTypesSet = oldType !== '' && newType !== '';
    if (areBothTypesSet && oldType !== newType) {
      findings.push(forbidden(path.child('provider', 'type'), undefined, { phase }));
    }
    return findings;
  },
};

/** Whether a rotation is under way. The phase is empty if the credential was never rotated. */
const isRotationRunning = (phase: string): boolean => phase !== '' && phase !== 'Completed';

const encryptionConfigOf = ({ spec }: ShootView): unknown =>
  memberAt(spec, 'kubernetes', 'kubeAPIServer', 'encryptionConfig');

/** Joins the names into a string that does not depend on their order or on repetitions. */
const joinEncryptedResources = (shoot: ShootView): string =>
  [...new Set(textsOf(memberAt(encryptionConfigOf(shoot), 'resources')))].sort().join();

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
    collect(effectiveOperations(shoot), (operation) => checkRotationStart(shoot, operation)),
};

function checkRotationStart(shoot: ShootView, { name, path }: RequestedOperation): Findings {
  const rotation = rotationStarts.get(name);
  if (!rotation) return [];
  const params = { operation: name, what: rotation.what };
  const findings: Finding[] = [];

  if (!isReadyForRotation(shoot)) {
    findings.push(forbidden(path, name, { problem: 'not-ready', ...params }));
  }

  for (const credential of rotation.credentials) {
    const phase = rotationPhase(shoot, credential);
    if (isRotationRunning(phase)) {
      findings.push(forbidden(path, name, { problem: 'running', ...params, credential, phase }));
    }
  }

  if (rotation.concernsPools && shoot.pending) {
    for (const [kind, pools] of Object.entries(shoot.pending)) {
      if (pools.length === 0) continue;
      findings.push(forbidden(path, name, { problem: 'pending', ...params, kind, pools }));
    }
  }
  return findings;
}

function isReadyForRotation({ object }: ShootView): boolean {
  const type = memberAt(object, 'status', 'lastOperation', 'type');
  const state = memberAt(object, 'status', 'lastOperation', 'state');
  if (type === 'Create' || type === 'Restore') return state === 'Succeeded';
  return type === 'Reconcile';
}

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
    collect(effectiveOperations(shoot), ({ name, path }) =>
      collect(rotationCompletions.get(name) ?? [], (credential) => {
        const phase = rotationPhase(shoot, credential);
        if (phase === 'Prepared' || !mustBePrepared(shoot, name, credential)) return [];
        return [forbidden(path, name, { operation: name, credential, phase })];
      }),
    ),
};

/**
 * Whether the operation needs this credential in the phase Prepared. From Kubernetes 1.34 on, the
 * etcd key is rotated in one step, so completing all credentials leaves it out.
 */
function mustBePrepared({ version }: ShootView, operation: string, credential: string): boolean {
  const completesAll = operation === 'rotate-credentials-complete';
  if (completesAll && credential === 'etcdEncryptionKey') return isKnownBelow134(version);
  return true;
}

const isHibernationEnabled = ({ spec }: ShootView): boolean =>
  memberAt(spec, 'hibernation', 'enabled') === true;

const phasesThatBlockHibernation: Readonly<Record<string, readonly string[]>> = {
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
  check: ({ old, shoot }) => {
    const startsHibernation = isHibernationEnabled(shoot) && !isHibernationEnabled(old);
    if (!startsHibernation) return [];
    return collect(Object.entries(phasesThatBlockHibernation), ([credential, phases]) => {
      const phase = rotationPhase(shoot, credential);
      if (!phases.includes(phase)) return [];
      return [forbidden(fieldPath('spec', 'hibernation', 'enabled'), true, { credential, phase })];
    });
  },
};
