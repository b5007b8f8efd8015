// Rules for what an InPlacePool may ask of the controller, how it may depend on other pools, and
// what may change during its rollout. If a rule fails, no node of the pool starts.
import { type InPlacePool, marks } from '@gardener-inplace/api';
import {
  isSafeInCode,
  mayBeCode,
  replaceVariables,
  scriptIndex,
  unreplacedVariables,
} from '@gardener-inplace/api/internal';
import { entriesOf, memberAt, textOf } from '../../model/input.js';
import {
  type Block,
  fieldPath,
  type FieldPath,
  forbidden,
  invalid,
  type Rule,
} from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';
import {
  commandFields,
  type InPlacePoolState,
  poolCommands,
  poolInterval,
  poolSelectorValues,
  poolWithinBounds,
} from './form.js';

const specPath = fieldPath('spec');
const source = 'this project';

/** Limits the work on a huge policy, whose size these rules do not check. */
const maxCheckedActions = 100;

/** Runs a function on each action of the pool's policy. An action is a check or a hook. */
function checkActions(
  pool: InPlacePool,
  checkAction: (action: unknown, path: FieldPath) => Findings,
): Findings {
  return collect(['checks', 'hooks'], (list) => {
    const actions = entriesOf(memberAt(pool.spec.policy, list)).slice(0, maxCheckedActions);
    return collect(actions, (action, index) =>
      checkAction(action, specPath.child('policy', list).index(index)),
    );
  });
}

/** The right to write a pool must not give the controller's own permissions, files or token. */
const noControllerCommands: Rule<InPlacePoolState> = {
  id: 'V-POOL-05',
  sentence: 'The checks and hooks of a pool have no command and no secretDirectory.',
  condition: 'Forbidden at that key.',
  source,
  messages: {
    'V-POOL-05/command': 'a pool runs no command in the controller: use url',
    'V-POOL-05/secretDirectory': "a pool reads none of the controller's files: use secret",
  },
  check: ({ pool }) =>
    checkActions(pool, (action, path) =>
      collect(['command', 'secretDirectory'], (key) =>
        memberAt(action, key) === undefined
          ? []
          : [forbidden(path.child(key), undefined, { problem: key })],
      ),
    ),
};

/** A check sends its Secret to an address of the pool's choice. */
const ownSecretsOnly: Rule<InPlacePoolState> = {
  id: 'V-POOL-06',
  sentence: "The checks and hooks of a pool name only Secrets in the controller's namespace.",
  condition: 'Forbidden at the key secret.',
  exceptions: "Not checked if the controller's namespace is not given.",
  source,
  messages: {
    'V-POOL-06':
      "must be in the controller's namespace: move the Secret there, and write {namespace}/NAME",
  },
  check: ({ pool, namespace }) =>
    checkActions(pool, (action, path) => {
      const secret = memberAt(action, 'secret');
      if (secret === undefined || namespace === undefined) return [];
      const isInNamespace = textOf(secret)?.startsWith(`${namespace}/`);
      return isInNamespace ? [] : [forbidden(path.child('secret'), secret, { namespace })];
    }),
};

/** A query with `$NODE_NAME` matches no series, and so would pass while the node's alert fires. */
const replacedVariables: Rule<InPlacePoolState> = {
  id: 'V-POOL-14',
  sentence: 'A pool writes each variable so that its value arrives as text.',
  condition:
    'Invalid at a url, query, headers or body with a look-alike such as `$NODE_NAME` or `$NODE_ID`, and at a command that may run its target as code.',
  exceptions: 'A query may refer to a named group of its own. A notification only gets a warning.',
  source,
  messages: { 'V-POOL-14': '{detail}' },
  check: ({ pool }) => [...checkActions(pool, checkVariables), ...checkTargetInCommands(pool)],
};

function checkVariables(action: unknown, path: FieldPath): Findings {
  if (memberAt(action, 'notification') === true) return [];
  return unreplacedVariables(action).map(([field, detail]) =>
    invalid(path.child(field), undefined, { detail }),
  );
}

/** Reports each command that could run the pool's target as code. */
function checkTargetInCommands({ spec }: InPlacePool): Findings {
  if (isSafeInCode(spec.target ?? '')) return [];
  const detail = 'may run $(TARGET) as code; use a script with "$TARGET"';
  return commandFields
    .filter((field) => putsTargetIntoCode(spec[field] ?? []))
    .map((field) => invalid(specPath.child(field), undefined, { detail }));
}

function putsTargetIntoCode(command: readonly string[]): boolean {
  // `$(TARGET)` is not replaced in a script, so it is harmless there.
  const script = scriptIndex(command);
  return command.some(
    (word, index) => index !== script && usesTarget(word) && mayBeCode(command, index),
  );
}

/** Whether a word has `$(TARGET)` under any of its names: removing it then changes the word. */
const usesTarget = (word: string): boolean =>
  replaceVariables(word, (name) => (name === 'TARGET' ? '' : undefined)) !== word;

/** Pools that wait for each other would never start. */
const noCycleOfPools: Rule<InPlacePoolState> = {
  id: 'V-POOL-07',
  sentence: 'No pool waits for itself, directly or through other pools.',
  condition: 'Invalid at each entry of spec.after that leads back to the pool.',
  source,
  messages: {
    'V-POOL-07': 'makes the pool wait for itself ({cycle}): remove one of these entries',
  },
  check: (state) =>
    collect(state.pool.spec.after ?? [], (predecessor, index) => {
      const chain = findChainToPool(predecessor, state);
      if (chain === undefined) return [];
      const cycle = [state.name, ...chain].join(' after ');
      return [invalid(specPath.child('after').index(index), predecessor, { cycle })];
    }),
};

/** Follows `spec.after` from the pool `start`. Returns the shortest chain to the reviewed pool. */
function findChainToPool(
  start: string,
  { name, others }: InPlacePoolState,
): readonly string[] | undefined {
  // This is a breadth-first search: the loop also visits the entries that it adds to the map.
  const chains = new Map([[start, [start]]]);
  for (const [current, chain] of chains) {
    if (current === name) return chain;
    for (const next of others.get(current)?.spec.after ?? []) {
      if (!chains.has(next)) chains.set(next, [...chain, next]);
    }
  }
  return undefined;
}

const withoutLeadingV = (version: string | undefined): string | undefined =>
  version?.replace(/^v/, '');

/**
 * A second change would leave the pool with three versions, and hide whether the first one worked.
 */
const pendingPoolVersion: Rule<InPlacePoolState> = {
  id: 'V-POOL-08',
  sentence: 'The Kubernetes version of a pool stays until its rollout is complete.',
  condition:
    'Forbidden at spec.kubernetesVersion if it differs from status.pendingKubernetesVersion, or is removed.',
  exceptions:
    'The annotation `inplace.gardener.cloud/force-kubernetes-version` has the new version, or is empty for a removal.',
  source: 'GEP-0031, which lets a second update wait unless it is forced',
  messages: {
    'V-POOL-08':
      'the rollout of {pending} is not complete: set it back to {pending} and wait, or force it with the annotation {force}',
  },
  check({ pool: { metadata, spec, status } }) {
    const pending = status?.pendingKubernetesVersion;
    if (!pending) return [];

    // An empty string means that the version was removed, here and in the annotation.
    const version = spec.kubernetesVersion ?? '';
    const forced = metadata?.annotations?.[marks.forceVersion];
    const isUnchanged = withoutLeadingV(version) === withoutLeadingV(pending);
    const isForced = withoutLeadingV(version) === withoutLeadingV(forced);
    if (isUnchanged || isForced) return [];

    const force = `${marks.forceVersion}=${version || '""'}`;
    return [
      forbidden(specPath.child('kubernetesVersion'), version || undefined, { pending, force }),
    ];
  },
};

/**
 * The cordons and taints of a pool have to be recognised after a change of its policy, and after
 * its deletion.
 */
const noOwnerOfPool: Rule<InPlacePoolState> = {
  id: 'V-POOL-13',
  sentence: 'The policy of a pool has no owner.',
  condition: 'Forbidden at spec.policy.owner.',
  source,
  messages: { 'V-POOL-13': 'the controller owns the cordons of all pools: leave it out' },
  check({ pool }) {
    const owner = memberAt(pool.spec.policy, 'owner');
    return owner === undefined ? [] : [forbidden(specPath.child('policy', 'owner'), owner)];
  },
};

export const inPlacePoolRules: Block<InPlacePoolState> = [
  poolWithinBounds,
  poolSelectorValues,
  poolCommands,
  poolInterval,
  noControllerCommands,
  ownSecretsOnly,
  replacedVariables,
  noOwnerOfPool,
  noCycleOfPools,
  pendingPoolVersion,
];
