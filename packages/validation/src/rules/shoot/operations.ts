// Rules for the operations that a user requests by annotating a Shoot. Those in
// `gardener.cloud/operation` run immediately, and those in `maintenance.gardener.cloud/operation`
// run in the next maintenance window. credentials.ts has the rules for starting and completing a
// rotation.

import {
  annotationsPath,
  effectiveOperations,
  immediateOperations,
  incompatibleOperations,
  isEncryptionChanging,
  isHibernated,
  isKnownOperation,
  knownOperations,
  maintenanceOperations,
  takesPoolNames,
  needsRunningCluster,
  operationPath,
  rotationParts,
  poolNamesIn,
  reencryptingOperations,
  requestedOperations,
  operationsRetiredIn134,
  rolloutWorkers,
  rotateRolloutWorkers,
  rotationPhase,
  isExclusiveOperation,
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
import { collect, repeated, type Findings } from '../field-checks.js';

type Operations = readonly RequestedOperation[];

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
  check: ({ shoot }) => {
    const finding =
      findFirstUnsupported(shoot, immediateOperations(shoot)) ??
      findFirstUnsupported(shoot, maintenanceOperations(shoot));
    return finding ? [finding] : [];
  },
};

/** Finds the first operation of one annotation that Gardener cannot run as it is requested. */
function findFirstUnsupported(shoot: ShootView, operations: Operations): Finding | undefined {
  if (operations.length === 0) return undefined;
  const hasUnmanagedMachines = isUnmanaged(shoot);

  for (const { name, path } of operations) {
    if (!isKnownOperation(name)) {
      return notSupported(path, name, {
        problem: 'unknown',
        operation: name,
        supported: knownOperations,
      });
    }
    if (operations.length > 1 && isExclusiveOperation(name)) {
      return forbidden(path, name, { problem: 'alone', operation: name });
    }
    if (hasUnmanagedMachines && takesPoolNames(name)) {
      return forbidden(path, name, { problem: 'unmanaged', operation: name });
    }
  }
  return undefined;
}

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
    const immediate = immediateOperations(shoot);
    const maintenance = maintenanceOperations(shoot);
    if (immediate.length === 0 && maintenance.length === 0) return [];
    return [
      ...checkRequestedInBoth(immediate, maintenance),
      ...checkWithinAnnotation(immediate, shoot),
      ...checkWithinAnnotation(maintenance, shoot),
      ...checkOverlappingRotations(maintenance, immediate),
      ...checkOverlappingRotations(immediate, maintenance),
    ];
  },
};

const namesIn = (operations: Operations): ReadonlySet<string> =>
  new Set(operations.map(({ name }) => name));

function checkRequestedInBoth(immediate: Operations, maintenance: Operations): Findings {
  const maintenanceNames = namesIn(maintenance);
  const operation = immediate.find(({ name }) => maintenanceNames.has(name));
  if (!operation) return [];
  return [forbidden(annotationsPath, undefined, { problem: 'both', operation: operation.name })];
}

/** Checks the operations of one annotation against each other and against the Shoot. */
function checkWithinAnnotation(operations: Operations, shoot: ShootView): Findings {
  const requestedNames = namesIn(operations);
  const hasEncryptionChange = isEncryptionChanging(shoot);
  const findings: Finding[] = [];

  for (const { name, path } of operations) {
    // A version that cannot be read counts as 1.34 or later. Gardener reports this error at the
    // immediate annotation, even if the maintenance annotation has the operation.
    if (operationsRetiredIn134.includes(name) && !isKnownBelow134(shoot.version)) {
      findings.push(forbidden(operationPath, name, { problem: 'retired', operation: name }));
    }

    const conflicts = (incompatibleOperations.get(name) ?? []).filter((other) =>
      requestedNames.has(other),
    );
    if (conflicts.length > 0) {
      findings.push(
        forbidden(path, name, { problem: 'beside', operation: name, others: conflicts }),
      );
    }

    if (hasEncryptionChange && reencryptingOperations.includes(name)) {
      findings.push(forbidden(path, name, { problem: 'encryption', operation: name }));
    }
  }
  return findings;
}

/** Reports a rotation of all credentials if the other annotation requests a part of it. */
function checkOverlappingRotations(operations: Operations, otherAnnotation: Operations): Findings {
  const otherNames = namesIn(otherAnnotation);
  return collect(operations, ({ name }) => {
    const parts = (rotationParts.get(name) ?? []).filter((part) => otherNames.has(part));
    if (parts.length === 0) return [];
    return [forbidden(operationPath, name, { problem: 'parts', operation: name, others: parts })];
  });
}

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
  check: ({ shoot }) => {
    if (!isHibernated(shoot)) return [];
    return requestedOperations(shoot)
      .filter(({ name }) => needsRunningCluster(name))
      .map(({ name, path }) => forbidden(path, name, { operation: name }));
  },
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
      .flatMap((operation) => checkRolloutWorkers(shoot, operation)),
};

const maxRepetitions = 3;

/**
 * Keeps only the first few repetitions of an operation in each annotation. Further ones would only
 * repeat the same errors, and each `*` can cause an error for every pool.
 */
function limitRepeatedOperations(operations: Operations): Operations {
  const counts = new Map<string, number>();
  const kept: RequestedOperation[] = [];
  for (const operation of operations) {
    const key = `${operation.isMaintenance}${operation.name}`;
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    if (count < maxRepetitions) kept.push(operation);
  }
  return kept;
}

function checkRolloutWorkers(
  shoot: ShootView,
  { name: operation, path }: RequestedOperation,
): Findings {
  const listedNames = poolNamesIn(operation, rolloutWorkers);
  const meansAllPools = listedNames.length === 1 && listedNames[0] === '*';
  const poolNames = meansAllPools ? shoot.pools.map(({ name }) => name) : listedNames;

  const findings = [...checkEmptyName(path, listedNames, operation)];
  if (poolNames.includes('*')) {
    findings.push(forbidden(path, operation, { problem: 'wildcard', operation }));
  }
  const poolFindings = collect(poolNames, (name) => {
    const pool = shoot.poolsByName.get(name);
    if (pool && !pool.isInPlace) return [];
    const problem = pool ? 'in-place' : 'unknown';
    return [invalid(path, name, { problem, operation, pool: name })];
  });
  return [...findings, ...checkRepeatedNames(path, poolNames, operation), ...poolFindings];
}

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
      .flatMap((operation) => checkRotateRolloutWorkers(shoot, operation)),
};

function checkRotateRolloutWorkers(
  shoot: ShootView,
  { name: operation, path }: RequestedOperation,
): Findings {
  const poolNames = poolNamesIn(operation, rotateRolloutWorkers);
  const unknownNames = poolNames.filter((name) => !shoot.poolsByName.has(name));
  const nameFindings = [
    ...checkEmptyName(path, poolNames, operation),
    ...checkRepeatedNames(path, poolNames, operation),
    ...unknownNames.map((pool) => invalid(path, pool, { problem: 'unknown', operation, pool })),
  ];
  if (isRotationWaitingForPools(shoot)) return nameFindings;
  return [forbidden(path, operation, { problem: 'not-waiting', operation }), ...nameFindings];
}

const isRotationWaitingForPools = (shoot: ShootView): boolean =>
  ['certificateAuthorities', 'serviceAccountKey'].some(
    (credential) => rotationPhase(shoot, credential) === 'WaitingForWorkersRollout',
  );

function checkEmptyName(path: FieldPath, names: readonly string[], operation: string): Findings {
  return names.includes('') ? [required(path, undefined, { problem: 'empty', operation })] : [];
}

function checkRepeatedNames(
  path: FieldPath,
  names: readonly string[],
  operation: string,
): Findings {
  return repeated(names, (pool) => duplicate(path, pool, { problem: 'repeated', operation, pool }));
}
