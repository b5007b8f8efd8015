import type { FieldPath } from '../../field-path.js';
import { duplicate, forbidden, invalid, required, type Finding, type Rule } from '../../rule.js';
import { repeated } from '../../shoot/findings.js';
import { rolloutWorkers, rotateRolloutWorkers } from '../../shoot/operation-vocabulary.js';
import { effectiveOperations, poolNamesIn, rotationPhase, type RequestedOperation } from '../../shoot/operations.js';
import type { ShootState } from '../../shoot/shoot-context.js';
import type { ShootView } from '../../shoot/shoot-view.js';

/** What is wrong with a list of names as such. */
const emptyName = (path: FieldPath, names: readonly string[], operation: string): readonly Finding[] =>
  names.includes('') ? [required(path, undefined, { problem: 'empty', operation })] : [];

const repeatedNames = (path: FieldPath, names: readonly string[], operation: string): readonly Finding[] =>
  repeated(names, (pool) => duplicate(path, pool, { problem: 'repeated', operation, pool }));

const poolProblem = ({ poolsByName }: ShootView, pool: string): string | undefined => {
  const found = poolsByName.get(pool);
  if (!found) return 'unknown';
  return found.isInPlace ? 'in-place' : undefined;
};

const rolloutFindings = (shoot: ShootView, { name: operation, path }: RequestedOperation): readonly Finding[] => {
  const given = poolNamesIn(operation, rolloutWorkers);
  const names = given.length === 1 && given[0] === '*' ? shoot.pools.map(({ name }) => name) : given;
  return [
    ...emptyName(path, given, operation),
    ...(names.includes('*') ? [forbidden(path, operation, { problem: 'wildcard', operation })] : []),
    ...repeatedNames(path, names, operation),
    ...names.flatMap((pool) => {
      const problem = poolProblem(shoot, pool);
      return problem ? [invalid(path, pool, { problem, operation, pool })] : [];
    }),
  ];
};

/** Rolling replaces machines. A pool that is updated in place was made so that its machines stay. */
export const rolloutWorkersOperation: Rule<ShootState> = {
  id: 'V-SHOOT-29',
  sentence: 'The operation rollout-workers names existing pools that are rolled, each once, or all of them by *.',
  condition:
    'Required for an empty name, and Invalid as it is unknown; Forbidden for * beside names, and Invalid as it is unknown; Duplicate for a repeated name; Invalid for an unknown pool and for a pool that is updated in place, also when * stands for it.',
  source: 'validateOperationRolloutWorkers',
  since: '1.132',
  messages: {
    'V-SHOOT-29/empty': 'must name a pool, or * for all of them',
    'V-SHOOT-29/wildcard': '* means all pools: use either * or a list of names',
    'V-SHOOT-29/repeated': 'pool {pool} is named more than once: remove one',
    'V-SHOOT-29/unknown': 'there is no pool "{pool}": use a name from spec.provider.workers',
    'V-SHOOT-29/in-place': 'pool {pool} is updated in place and cannot be rolled: name only pools with AutoRollingUpdate',
  },
  check: ({ shoot }) =>
    effectiveOperations(shoot)
      .filter(({ name }) => name.startsWith(rolloutWorkers))
      .flatMap((operation) => rolloutFindings(shoot, operation)),
};

const waitsForPools = (shoot: ShootView): boolean =>
  ['certificateAuthorities', 'serviceAccountKey'].some((credential) => rotationPhase(shoot, credential) === 'WaitingForWorkersRollout');

const rotationFindings = (shoot: ShootView, { name: operation, path }: RequestedOperation): readonly Finding[] => {
  const names = poolNamesIn(operation, rotateRolloutWorkers);
  return [
    ...(waitsForPools(shoot) ? [] : [forbidden(path, operation, { problem: 'not-waiting', operation })]),
    ...emptyName(path, names, operation),
    ...repeatedNames(path, names, operation),
    ...names.filter((pool) => !shoot.poolsByName.has(pool)).map((pool) => invalid(path, pool, { problem: 'unknown', operation, pool })),
  ];
};

/** Lets parked pools follow a rotation that waits for them. Pools that are updated in place may: they follow in place. */
export const rotateRolloutWorkersOperation: Rule<ShootState> = {
  id: 'V-SHOOT-30',
  sentence: 'The operation rotate-rollout-workers names existing pools, each once, while a rotation waits for them.',
  condition:
    'Forbidden when neither the certificate authorities nor the service account key are in phase WaitingForWorkersRollout; Required for an empty name, and Invalid as it is unknown; Duplicate for a repeated one; Invalid for an unknown one, * included.',
  exceptions: 'Pools that are updated in place and pending pools are no obstacle.',
  source: 'validateShootOperationContext',
  messages: {
    'V-SHOOT-30/not-waiting': 'no rotation is waiting for pools: start one first, for example with rotate-ca-start-without-workers-rollout',
    'V-SHOOT-30/empty': 'must name a pool',
    'V-SHOOT-30/repeated': 'pool {pool} is named more than once: remove one',
    'V-SHOOT-30/unknown': 'there is no pool "{pool}": use a name from spec.provider.workers',
  },
  check: ({ shoot }) =>
    effectiveOperations(shoot)
      .filter(({ name }) => name.startsWith(rotateRolloutWorkers))
      .flatMap((operation) => rotationFindings(shoot, operation)),
};
