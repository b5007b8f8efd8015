import {
  annotationsPath,
  effectiveOperations,
  immediateOperations,
  incompatible,
  isEncryptionChanging,
  isHibernated,
  isKnown,
  knownOperations,
  maintenanceOperations,
  namesPools,
  needsRunningCluster,
  operationPath,
  rotationParts,
  poolNamesIn,
  reencrypts,
  requestedOperations,
  retiredIn134,
  rolloutWorkers,
  rotateRolloutWorkers,
  rotationPhase,
  runsAlone,
  type RequestedOperation,
} from '../../model/operations.js';
import type { ShootState } from '../../model/shoot-update.js';
import { isUnmanaged, type ShootView } from '../../model/shoot.js';
import { isKnownBelow134 } from '../../model/versions.js';
import {
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldPath,
  type Finding,
  type Rule,
} from '../../rule.js';
import { repeated } from '../field-checks.js';

const operationFindings = (
  { name, path }: RequestedOperation,
  isOneOfMany: boolean,
  unmanaged: boolean,
): readonly Finding[] => {
  if (!isKnown(name)) {
    return [
      notSupported(path, name, { problem: 'unknown', operation: name, supported: knownOperations }),
    ];
  }
  if (isOneOfMany && runsAlone(name)) {
    return [forbidden(path, name, { problem: 'alone', operation: name })];
  }
  return namesPools(name) && unmanaged
    ? [forbidden(path, name, { problem: 'unmanaged', operation: name })]
    : [];
};

const firstOperationFinding = (
  shoot: ShootView,
  asked: readonly RequestedOperation[],
): readonly Finding[] => {
  const unmanaged = asked.length > 0 && isUnmanaged(shoot);
  return asked
    .flatMap((operation) => operationFindings(operation, asked.length > 1, unmanaged))
    .slice(0, 1);
};

/**
 * Only the first problem is reported: the other rules cannot judge a request that is not
 * understood.
 */
export const knownOperation: Rule<ShootState> = {
  id: 'V-SHOOT-27',
  sentence: 'Operations are known, and exclusive ones are not combined with others.',
  condition:
    'NotSupported for an unknown operation; Forbidden for maintain, retry or force-in-place-update beside another one, and for rolling pools of a self-hosted Shoot with unmanaged machines. Only the first problem is reported, immediate operations before maintenance ones.',
  source: 'validateShootOperation',
  decisive: true,
  messages: {
    'V-SHOOT-27/unknown':
      '"{operation}" is not an operation: use one of {supported}, rotate-rollout-workers=… or rollout-workers=…',
    'V-SHOOT-27/alone':
      '{operation} cannot be combined with another operation: request it separately',
    'V-SHOOT-27/unmanaged':
      '{operation} is not possible: the machines of this self-hosted Shoot are not managed',
  },
  check: ({ shoot }) =>
    [
      ...firstOperationFinding(shoot, immediateOperations(shoot)),
      ...firstOperationFinding(shoot, maintenanceOperations(shoot)),
    ].slice(0, 1),
};

type Operations = readonly RequestedOperation[];

const namesIn = (asked: Operations): ReadonlySet<string> => new Set(asked.map(({ name }) => name));

const inBoth = (now: Operations, later: Operations): readonly Finding[] => {
  const names = namesIn(later);
  const operation = now.find(({ name }) => names.has(name))?.name;
  return operation === undefined
    ? []
    : [forbidden(annotationsPath, undefined, { problem: 'both', operation })];
};

/**
 * Upstream reports it on the immediate annotation, whichever asked. A version that cannot be read
 * may be a new one.
 */
const retired = ({ name }: RequestedOperation, { version }: ShootView): readonly Finding[] =>
  retiredIn134.includes(name) && !isKnownBelow134(version)
    ? [forbidden(operationPath, name, { problem: 'retired', operation: name })]
    : [];

const besideOthers = (
  { name, path }: RequestedOperation,
  asked: ReadonlySet<string>,
): readonly Finding[] => {
  const others = (incompatible.get(name) ?? []).filter((other) => asked.has(other));
  return others.length > 0
    ? [forbidden(path, name, { problem: 'beside', operation: name, others })]
    : [];
};

const reencrypting = (
  { name, path }: RequestedOperation,
  isChanging: boolean,
): readonly Finding[] =>
  reencrypts.includes(name) && isChanging
    ? [forbidden(path, name, { problem: 'encryption', operation: name })]
    : [];

const within = (asked: Operations, shoot: ShootView): readonly Finding[] => {
  const names = namesIn(asked);
  const isChanging = isEncryptionChanging(shoot);
  return asked.flatMap((operation) => [
    ...retired(operation, shoot),
    ...besideOthers(operation, names),
    ...reencrypting(operation, isChanging),
  ]);
};

const across = (whole: Operations, other: Operations): readonly Finding[] => {
  const names = namesIn(other);
  return whole.flatMap(({ name }) => {
    const parts = (rotationParts.get(name) ?? []).filter((part) => names.has(part));
    return parts.length > 0
      ? [forbidden(operationPath, name, { problem: 'parts', operation: name, others: parts })]
      : [];
  });
};

/** Gardener cannot carry out conflicting operations on the same credential. */
export const compatibleOperations: Rule<ShootState> = {
  id: 'V-SHOOT-27b',
  sentence: 'Operations that are requested together are compatible.',
  condition:
    'Forbidden when both annotations name the same operation; when one annotation names two forms of one rotation; when one asks for a rotation of all credentials and the other for a part of it; for separate etcd key steps from Kubernetes 1.34 on; for re-encryption while a change of what is encrypted is under way.',
  source: 'validateShootOperation',
  messages: {
    'V-SHOOT-27b/both':
      '{operation} is requested both now and for the maintenance window: choose one',
    'V-SHOOT-27b/retired':
      '{operation} is not supported from Kubernetes 1.34 on: use rotate-etcd-encryption-key',
    'V-SHOOT-27b/beside': '{operation} contradicts {others}: choose one',
    'V-SHOOT-27b/encryption':
      '{operation} has to wait: what is encrypted at rest is still being changed',
    'V-SHOOT-27b/parts':
      '{operation} includes {others}, which the other annotation asks for: choose one',
  },
  check: ({ shoot }) => {
    const now = immediateOperations(shoot);
    const later = maintenanceOperations(shoot);
    if (now.length + later.length === 0) return [];
    return [
      ...inBoth(now, later),
      ...within(now, shoot),
      ...within(later, shoot),
      ...across(later, now),
      ...across(now, later),
    ];
  },
};

/** These operations need running nodes or a running API server. */
export const operationWhileHibernated: Rule<ShootState> = {
  id: 'V-SHOOT-31',
  sentence:
    'Operations that need the running cluster are not requested while it is hibernated or waking up.',
  condition:
    'Forbidden for rotations of all credentials, of the service account key and of the etcd key, and for rolling pools, while spec.hibernation.enabled or status.hibernated is true.',
  exceptions:
    'Rotating only the certificate authorities, the SSH key pair or observability credentials; force-in-place-update.',
  source: 'validateShootOperation',
  messages: { 'V-SHOOT-31': '{operation} has to wait until the Shoot is awake' },
  check: ({ shoot }) =>
    isHibernated(shoot)
      ? requestedOperations(shoot)
          .filter(({ name }) => needsRunningCluster(name))
          .map(({ name, path }) => forbidden(path, name, { operation: name }))
      : [],
};

/** What is wrong with a list of names as such. */
const emptyName = (
  path: FieldPath,
  names: readonly string[],
  operation: string,
): readonly Finding[] =>
  names.includes('') ? [required(path, undefined, { problem: 'empty', operation })] : [];

const repeatedNames = (
  path: FieldPath,
  names: readonly string[],
  operation: string,
): readonly Finding[] =>
  repeated(names, (pool) => duplicate(path, pool, { problem: 'repeated', operation, pool }));

const poolProblem = ({ poolsByName }: ShootView, pool: string): string | undefined => {
  const namedPool = poolsByName.get(pool);
  if (!namedPool) return 'unknown';
  return namedPool.isInPlace ? 'in-place' : undefined;
};

const rolloutFindings = (
  shoot: ShootView,
  { name: operation, path }: RequestedOperation,
): readonly Finding[] => {
  const given = poolNamesIn(operation, rolloutWorkers);
  const names =
    given.length === 1 && given[0] === '*' ? shoot.pools.map(({ name }) => name) : given;
  return [
    ...emptyName(path, given, operation),
    ...(names.includes('*')
      ? [forbidden(path, operation, { problem: 'wildcard', operation })]
      : []),
    ...repeatedNames(path, names, operation),
    ...names.flatMap((pool) => {
      const problem = poolProblem(shoot, pool);
      return problem ? [invalid(path, pool, { problem, operation, pool })] : [];
    }),
  ];
};

/**
 * Each `*` may have an error for every pool, and a repeated operation only repeats its errors. So
 * three of a kind are enough.
 */
const limitRepeatedOperations = (asked: Operations): Operations => {
  const counts = new Map<string, number>();
  return asked.filter(({ name, isMaintenance }) => {
    const key = `${isMaintenance}${name}`;
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    return count < 3;
  });
};

/** A rollout replaces machines, and an in-place pool must keep them. */
export const rolloutWorkersOperation: Rule<ShootState> = {
  id: 'V-SHOOT-29',
  sentence:
    'The operation rollout-workers names existing pools that are rolled, each once, or all of them by *.',
  condition:
    'Required for an empty name, and Invalid as it is unknown; Forbidden for * beside names, and Invalid as it is unknown; Duplicate for a repeated name; Invalid for an unknown pool and for a pool that is updated in place, also when * stands for it.',
  source: 'validateOperationRolloutWorkers',
  since: '1.132',
  messages: {
    'V-SHOOT-29/empty': 'must name a pool, or * for all of them',
    'V-SHOOT-29/wildcard': '* means all pools: use either * or a list of names',
    'V-SHOOT-29/repeated': 'pool {pool} is named more than once: remove one',
    'V-SHOOT-29/unknown': 'there is no pool "{pool}": use a name from spec.provider.workers',
    'V-SHOOT-29/in-place':
      'pool {pool} is updated in place and cannot be rolled: name only pools with AutoRollingUpdate',
  },
  check: ({ shoot }) =>
    limitRepeatedOperations(effectiveOperations(shoot))
      .filter(({ name }) => name.startsWith(rolloutWorkers))
      .flatMap((operation) => rolloutFindings(shoot, operation)),
};

const waitsForPools = (shoot: ShootView): boolean =>
  ['certificateAuthorities', 'serviceAccountKey'].some(
    (credential) => rotationPhase(shoot, credential) === 'WaitingForWorkersRollout',
  );

const rotationFindings = (
  shoot: ShootView,
  { name: operation, path }: RequestedOperation,
): readonly Finding[] => {
  const names = poolNamesIn(operation, rotateRolloutWorkers);
  return [
    ...(waitsForPools(shoot)
      ? []
      : [forbidden(path, operation, { problem: 'not-waiting', operation })]),
    ...emptyName(path, names, operation),
    ...repeatedNames(path, names, operation),
    ...names
      .filter((pool) => !shoot.poolsByName.has(pool))
      .map((pool) => invalid(path, pool, { problem: 'unknown', operation, pool })),
  ];
};

/**
 * This operation continues a rotation for pools that were left out. In-place pools get the new
 * credentials in place.
 */
export const rotateRolloutWorkersOperation: Rule<ShootState> = {
  id: 'V-SHOOT-30',
  sentence:
    'The operation rotate-rollout-workers names existing pools, each once, while a rotation waits for them.',
  condition:
    'Forbidden when neither the certificate authorities nor the service account key are in phase WaitingForWorkersRollout; Required for an empty name, and Invalid as it is unknown; Duplicate for a repeated one; Invalid for an unknown one, * included.',
  exceptions: 'Pools that are updated in place and pending pools may be named.',
  source: 'validateShootOperationContext',
  messages: {
    'V-SHOOT-30/not-waiting':
      'no rotation is waiting for pools: start one first, for example with rotate-ca-start-without-workers-rollout',
    'V-SHOOT-30/empty': 'must name a pool',
    'V-SHOOT-30/repeated': 'pool {pool} is named more than once: remove one',
    'V-SHOOT-30/unknown': 'there is no pool "{pool}": use a name from spec.provider.workers',
  },
  check: ({ shoot }) =>
    effectiveOperations(shoot)
      .filter(({ name }) => name.startsWith(rotateRolloutWorkers))
      .flatMap((operation) => rotationFindings(shoot, operation)),
};
