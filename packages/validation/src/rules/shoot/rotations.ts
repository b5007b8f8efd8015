import { fieldPath } from '../../field-path.js';
import { forbidden, type Finding, type Rule } from '../../rule.js';
import { isKnownBelow134 } from '../../shoot/kubernetes-minor.js';
import { rotationCompletions, rotationStarts } from '../../shoot/operation-vocabulary.js';
import { effectiveOperations, rotationPhase, type RequestedOperation } from '../../shoot/operations.js';
import type { ShootState, ShootUpdate } from '../../shoot/shoot-context.js';
import type { ShootView } from '../../shoot/shoot-view.js';
import { memberAt } from '../../unknown-value.js';

const isReady = ({ object }: ShootView): boolean => {
  const [type, state] = [memberAt(object, 'status', 'lastOperation', 'type'), memberAt(object, 'status', 'lastOperation', 'state')];
  return type === 'Reconcile' || ((type === 'Create' || type === 'Restore') && state === 'Succeeded');
};

const startFindings = (shoot: ShootView, { name, path }: RequestedOperation): readonly Finding[] => {
  const start = rotationStarts.get(name);
  if (!start) return [];
  const about = { operation: name, what: start.what };
  const running = start.credentials.filter((credential) => !['', 'Completed'].includes(rotationPhase(shoot, credential)));
  const pending = start.concernsPools ? Object.entries(shoot.pending ?? {}).filter(([, pools]) => pools.length > 0) : [];
  return [
    ...(isReady(shoot) ? [] : [forbidden(path, name, { problem: 'not-ready', ...about })]),
    ...running.map((credential) =>
      forbidden(path, name, { problem: 'running', ...about, credential, phase: rotationPhase(shoot, credential) }),
    ),
    ...pending.map(([kind, pools]) => forbidden(path, name, { problem: 'pending', ...about, kind, pools })),
  ];
};

/**
 * A rotation changes what every node trusts. Started on top of an update that is under way, nodes would be left on three
 * different states. Names of pools that are gone count until they are pruned.
 */
export const rotationStart: Rule<ShootState> = {
  id: 'V-SHOOT-28',
  sentence: 'A credential rotation starts on a Shoot that is ready, when no rotation of it runs and no pool is being updated in place.',
  condition:
    'Forbidden when the last operation is neither Reconcile nor a succeeded Create or Restore; for every concerned rotation that is neither new nor Completed; for each non-empty list of pending pools, also when workers are not rolled.',
  exceptions:
    'etcd key rotations ignore pending pools. The force operation lifts nothing here. Maintenance operations of a Shoot in deletion are not judged.',
  source: 'validateShootOperationContext, validatePendingWorkerUpdates',
  since: '1.118',
  messages: {
    'V-SHOOT-28/not-ready':
      'cannot start to rotate {what}: the Shoot was not yet created, or is not ready to be reconciled; wait for its last operation to succeed',
    'V-SHOOT-28/running': 'cannot start to rotate {what}: the rotation of {credential} is {phase}; complete it first',
    'V-SHOOT-28/pending': 'cannot start to rotate {what}: pools are being updated in place ({kind}): {pools}; wait until they are done',
  },
  check: ({ shoot }) => effectiveOperations(shoot).flatMap((operation) => startFindings(shoot, operation)),
};

/** From 1.34 on the etcd key is rotated in one go and is no part of completing the others. */
const mustBePrepared = ({ version }: ShootView, operation: string, credential: string): boolean =>
  operation !== 'rotate-credentials-complete' || credential !== 'etcdEncryptionKey' || isKnownBelow134(version);

/** Completing removes the old credential, which locks out clients that lack the new one. */
export const rotationCompletion: Rule<ShootState> = {
  id: 'V-SHOOT-28b',
  sentence: 'A credential rotation is completed only when everything is prepared for it.',
  condition: 'Forbidden for every concerned rotation whose phase is not Prepared.',
  exceptions: 'Pending pools play no part. From Kubernetes 1.34 on, completing all credentials leaves the etcd key out.',
  source: 'validateShootOperationContext',
  messages: { 'V-SHOOT-28b': 'cannot complete: the rotation of {credential} is not Prepared; start it, or wait until it is' },
  check: ({ shoot }) =>
    effectiveOperations(shoot).flatMap(({ name, path }) =>
      (rotationCompletions.get(name) ?? [])
        .filter((credential) => mustBePrepared(shoot, name, credential) && rotationPhase(shoot, credential) !== 'Prepared')
        .map((credential) => forbidden(path, name, { operation: name, credential, phase: rotationPhase(shoot, credential) })),
    ),
};

const isEnabled = ({ spec }: ShootView): boolean => memberAt(spec, 'hibernation', 'enabled') === true;

const busyPhases: Readonly<Record<string, readonly string[]>> = {
  etcdEncryptionKey: ['Preparing', 'Completing'],
  serviceAccountKey: ['Preparing', 'PreparingWithoutWorkersRollout', 'Completing'],
};

/** These rotations rewrite data in the running cluster; put to sleep in between, it would wake up half rotated. */
export const noHibernationInRotation: Rule<ShootUpdate> = {
  id: 'V-SHOOT-39',
  sentence: 'A Shoot is not hibernated in the middle of a rotation of the service account key or the etcd key.',
  condition:
    'Forbidden when hibernation is switched on while the service account key is Preparing, PreparingWithoutWorkersRollout or Completing, or the etcd key is Preparing or Completing.',
  exceptions: 'The certificate authorities are not looked at.',
  source: 'validateHibernationUpdate',
  messages: { 'V-SHOOT-39': 'cannot hibernate: the rotation of {credential} is {phase}; wait until that phase ends' },
  check: ({ old, shoot }) =>
    isEnabled(shoot) && !isEnabled(old)
      ? Object.entries(busyPhases)
          .filter(([credential, phases]) => phases.includes(rotationPhase(shoot, credential)))
          .map(([credential]) =>
            forbidden(fieldPath('spec', 'hibernation', 'enabled'), true, { credential, phase: rotationPhase(shoot, credential) }),
          )
      : [],
};
