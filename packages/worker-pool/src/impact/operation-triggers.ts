import {
  isInPlace,
  operations,
  type CredentialRotation,
  type Shoot,
  type ShootWorker,
} from '@gardener-inplace/api';
import { credentialsOfPools } from '../hash/credentials-of-pools.js';
import type { Credentials } from '../hash/hash-item.js';
import { operationsIn } from '../operations.js';
import { entryOf, listOf, valueAt } from '../values.js';
import { type ImpactNote, note, notKnown } from './note.js';
import type { ImpactTiming } from './timing.js';
import { trigger, type Trigger } from './trigger.js';

type Credential = 'certificateAuthorities' | 'serviceAccountKey';

const startedRotations: Readonly<Record<string, readonly Credential[]>> = {
  'rotate-credentials-start': ['certificateAuthorities', 'serviceAccountKey'],
  'rotate-ca-start': ['certificateAuthorities'],
  'rotate-serviceaccount-key-start': ['serviceAccountKey'],
};

/**
 * A rotation that is started without rolling out workers parks every pool, and so does nothing to
 * nodes until a pool is released.
 */
const knownOperations = [
  /^rotate-(credentials|ca|serviceaccount-key)-(start|start-without-workers-rollout|complete)$/,
  /^rotate-(etcd-encryption-key(-start|-complete)?|observability-credentials|ssh-keypair)$/,
  /^(rotate-)?rollout-workers$/,
];

/** What one operation does to one pool. @internal */
export interface OperationEffect {
  readonly triggers: readonly Trigger[];
  readonly note: ImpactNote;
  /** Whether it starts after a changed spec has been rolled out. */
  readonly isLater: boolean;
}

/**
 * What the operations that a write newly asks for, in either annotation, will do to a pool.
 *
 * @param sent the Shoot before the server has removed operations such as `reconcile`
 * @internal
 */
export function createOperationEffects(
  old: Shoot,
  shoot: Shoot,
  sent: unknown,
  timing: ImpactTiming,
): (pool: ShootWorker) => readonly OperationEffect[] {
  const added = [operations.annotation, operations.maintenanceAnnotation].flatMap((key) => {
    const asked = new Set(operationsIn(old?.metadata?.annotations?.[key]));
    const annotation = valueAt(sent, 'metadata', 'annotations', key);
    return operationsIn(typeof annotation === 'string' ? annotation : undefined)
      .filter((operation) => !asked.has(operation))
      .map((operation) => createOperationEffect(operation, key, timing));
  });
  const credentialsOf = credentialsOfPools(shoot?.status?.credentials);
  return (pool) => added.map((effect) => effect(pool, credentialsOf(pool.name)));
}

function createOperationEffect(operation: string, key: string, timing: ImpactTiming) {
  const path = `metadata.annotations[${key}]`;
  const [verb = '', list = ''] = operation.split('=');
  const names = new Set(list.split(','));
  const isInWindow = key === operations.maintenanceAnnotation;
  const isLater = isInWindow && !timing.waitsForWindow;
  // A Shoot that wakes up has nodes by the time of its next window.
  const hasNodes =
    timing.hibernation === undefined || (timing.hibernation === 'ends' && isInWindow);
  const title = isInWindow ? `${operation} in the next maintenance window` : operation;

  function findTriggeredItems(
    pool: ShootWorker,
    credentials: Credentials | undefined,
  ): readonly Trigger['item'][] {
    if (!hasNodes) return [];
    const isNamed = names.has(pool.name) || (verb === 'rollout-workers' && list === '*');
    if (verb === 'rotate-rollout-workers' && isNamed) return parkedIn(credentials, pool);
    if (verb === 'rollout-workers' && isNamed) {
      return isInPlace(pool.updateStrategy) ? [] : ['rollout'];
    }
    return entryOf(startedRotations, operation) ?? [];
  }

  function describeOperation(isTrigger: boolean): ImpactNote {
    if (operation === 'force-in-place-update' && !isInWindow) {
      return note('other', path, `${title}: allows changes during an update`);
    }
    if (!knownOperations.some((pattern) => pattern.test(verb))) {
      return { ...note('unknown', path, `${title}: ${notKnown}`), operation };
    }
    return note('other', path, `${title}: starts ${isTrigger ? 'an' : 'no'} update`);
  }

  return (pool: ShootWorker, credentials: Credentials | undefined): OperationEffect => {
    const triggers = findTriggeredItems(pool, credentials).map((item) =>
      trigger(item, path, undefined, operation),
    );
    return { triggers, note: describeOperation(triggers.length > 0), isLater };
  };
}

/** Only a rotation that waits for pools releases them. */
const parkedIn = (
  credentials: Credentials | undefined,
  { name }: ShootWorker,
): readonly Credential[] => {
  const waits = (rotation: CredentialRotation | undefined): boolean =>
    rotation?.phase === 'WaitingForWorkersRollout' &&
    listOf(rotation.pendingWorkersRollouts).some((parked) => parked.name === name);
  return (['certificateAuthorities', 'serviceAccountKey'] as const).filter((credential) =>
    waits(credentials?.rotation?.[credential]),
  );
};
