// What an InPlacePool may ask of the controller, of other pools, and while its rollout runs. If a
// rule fails, no node of the pool starts.
import { type InPlacePool, marks } from '@gardener-inplace/api';
import {
  isSafeInCode,
  mayBeCode,
  replaceVariables,
  scriptIndex,
  unreplacedVariables,
} from '@gardener-inplace/api/helpers';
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
  type InPlacePoolState,
  poolCommands,
  poolInterval,
  poolSelectorValues,
  poolWithinBounds,
} from './form.js';

const spec = fieldPath('spec');
const source = 'this project';

const inActions = (
  { spec: { policy } }: InPlacePool,
  check: (action: unknown, path: FieldPath) => Findings,
): Findings =>
  collect(['checks', 'hooks'], (list) =>
    collect(entriesOf(memberAt(policy, list)).slice(0, 100), (action, index) =>
      check(action, spec.child('policy', list).index(index)),
    ),
  );

/** The right to write a pool must not give the controller's own permissions, files or token. */
export const noControllerCommands: Rule<InPlacePoolState> = {
  id: 'V-POOL-05',
  sentence: 'The checks and hooks of a pool have no command and no secretDirectory.',
  condition: 'Forbidden at that key.',
  source,
  messages: {
    'V-POOL-05/command': 'a pool runs no command in the controller: use url',
    'V-POOL-05/secretDirectory': "a pool reads none of the controller's files: use secret",
  },
  check: ({ pool }) =>
    inActions(pool, (action, path) =>
      collect(['command', 'secretDirectory'], (key) =>
        memberAt(action, key) === undefined
          ? []
          : [forbidden(path.child(key), undefined, { problem: key })],
      ),
    ),
};

/** A check sends its Secret to an address of the pool's choice. */
export const ownSecretsOnly: Rule<InPlacePoolState> = {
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
    inActions(pool, (action, path) => {
      const secret = memberAt(action, 'secret');
      const isOwn =
        secret === undefined ||
        namespace === undefined ||
        textOf(secret)?.startsWith(`${namespace}/`) === true;
      return isOwn ? [] : [forbidden(path.child('secret'), secret, { namespace })];
    }),
};

function pastesTarget(command: readonly string[]): boolean {
  const script = scriptIndex(command);
  const hasTarget = (word: string): boolean =>
    replaceVariables(word, (name) => (name === 'TARGET' ? '' : undefined)) !== word;
  return command.some((word, at) => at !== script && hasTarget(word) && mayBeCode(command, at));
}

/** A query with `$NODE_NAME` matches no series, and so would pass while the node's alert fires. */
export const replacedVariables: Rule<InPlacePoolState> = {
  id: 'V-POOL-14',
  sentence: 'A pool writes each variable so that its value arrives as text.',
  condition:
    'Invalid at a url, query, headers or body with a look-alike such as `$NODE_NAME` or `$NODE_ID`, and at a command that may run its target as code.',
  exceptions: 'A query may refer to a named group of its own. A notification only gets a warning.',
  source,
  messages: { 'V-POOL-14': '{detail}' },
  check: ({ pool }) => [
    ...inActions(pool, (action, path) =>
      unreplacedVariables(memberAt(action, 'notification') === true ? {} : action).map(
        ([field, detail]) => invalid(path.child(field), undefined, { detail }),
      ),
    ),
    ...(['upToDate', 'prepare', 'apply'] as const)
      .filter((key) => !isSafeInCode(pool.spec.target ?? '') && pastesTarget(pool.spec[key] ?? []))
      .map((key) =>
        invalid(spec.child(key), undefined, {
          detail: 'may run $(TARGET) as code; use a script with "$TARGET"',
        }),
      ),
  ],
};

/** The shortest way from a pool back to this one, along `after`. */
function wayBack(from: string, { name, others }: InPlacePoolState): readonly string[] | undefined {
  const ways = new Map([[from, [from]]]);
  for (const [current, way] of ways) {
    if (current === name) return way;
    for (const next of others.get(current)?.spec.after ?? []) {
      if (!ways.has(next)) ways.set(next, [...way, next]);
    }
  }
  return undefined;
}

/** Pools that wait for each other would never start. */
export const noCycleOfPools: Rule<InPlacePoolState> = {
  id: 'V-POOL-07',
  sentence: 'No pool waits for itself, directly or through other pools.',
  condition: 'Invalid at each entry of spec.after that leads back to the pool.',
  source,
  messages: {
    'V-POOL-07': 'makes the pool wait for itself ({cycle}): remove one of these entries',
  },
  check: (state) =>
    collect(state.pool.spec.after ?? [], (first, index) => {
      const way = wayBack(first, state);
      return way
        ? [
            invalid(spec.child('after').index(index), first, {
              cycle: [state.name, ...way].join(' after '),
            }),
          ]
        : [];
    }),
};

const withoutV = (version: string | undefined): string | undefined => version?.replace(/^v/, '');

/**
 * A second change would leave the pool with three versions, and hide whether the first one worked.
 */
export const pendingPoolVersion: Rule<InPlacePoolState> = {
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
  check({ pool: { metadata, spec: given, status } }) {
    const pending = status?.pendingKubernetesVersion;
    const version = given.kubernetesVersion ?? '';
    const accepted = [pending, metadata?.annotations?.[marks.forceVersion]].map(withoutV);
    if (!pending || accepted.includes(withoutV(version))) return [];
    return [
      forbidden(spec.child('kubernetesVersion'), version || undefined, {
        pending,
        force: `${marks.forceVersion}=${version || '""'}`,
      }),
    ];
  },
};

/**
 * The cordons and taints of a pool have to be recognised after a change of its policy, and after
 * its deletion.
 */
export const noOwnerOfPool: Rule<InPlacePoolState> = {
  id: 'V-POOL-13',
  sentence: 'The policy of a pool has no owner.',
  condition: 'Forbidden at spec.policy.owner.',
  source,
  messages: { 'V-POOL-13': 'the controller owns the cordons of all pools: leave it out' },
  check({ pool }) {
    const owner = memberAt(pool.spec.policy, 'owner');
    return owner === undefined ? [] : [forbidden(spec.child('policy', 'owner'), owner)];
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
