import { nearMisses } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/helpers';
import type { AccessRule } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { policySchema } from '@gardener-inplace/rollout/policy';

type Actions = Pick<PoolPolicy, 'checks' | 'hooks'>;

/**
 * A program that runs unattended runs no commands: the right to edit its configuration must not be
 * the right to run code as it.
 */
export const commandProblems = (
  policy: Actions,
): readonly { readonly field: string; readonly detail: string; readonly help: string }[] =>
  (['checks', 'hooks'] as const).flatMap((key) =>
    (Array.isArray(policy[key]) ? policy[key] : []).flatMap(
      ({ command }: { readonly command?: unknown }, at) =>
        command === undefined
          ? []
          : {
              field: `${key}[${at}].command`,
              detail: 'is allowed only for kubectl inplace roll in a terminal or pipeline',
              help: 'use a url instead',
            },
    ),
  );

/** @throws TypeError if a check or hook is a command. */
export function refuseCommands(caller: string, policy: Actions, help?: string): void {
  const [first] = commandProblems(policy);
  if (first !== undefined) {
    throw new TypeError(`${caller}: policy.${first.field} ${first.detail}; ${help ?? first.help}.`);
  }
}

interface KeySchema {
  readonly properties?: object;
  readonly items?: KeySchema;
}

/**
 * `planPool` ignores unknown keys, so a typo would drop a window or a check without notice. Keys
 * that resemble none of ours are accepted.
 *
 * @throws TypeError if a key of the policy, or of one of its checks or hooks, is a near miss.
 */
export function refuseTypos(caller: string, policy: Actions): void {
  const typosIn = (object: unknown, { properties = {} }: KeySchema = {}) =>
    nearMisses(object, Object.keys(properties), 'policy key');
  const nested = (['checks', 'hooks'] as const).flatMap((key) =>
    [policy[key] ?? []]
      .flat()
      .flatMap((action) => typosIn(action, (policySchema.properties[key] as KeySchema).items)),
  );
  const [first] = [...typosIn(policy, policySchema), ...nested];
  if (first !== undefined) throw new TypeError(`${caller}: ${first}`);
}

/**
 * Permissions to read exactly the Secrets that the checks and hooks of a policy name, by namespace
 * of the cluster with the nodes.
 *
 * @example
 * callSecretAccess({ hooks: [{ name: 'chat', secret: 'ops/chat' }] });
 * // may get Secret chat in the namespace ops
 */
export function callSecretAccess({ checks = [], hooks = [] }: PoolPolicy = {}): readonly {
  readonly namespace: string;
  readonly rules: readonly AccessRule[];
}[] {
  const references = [...new Set([...checks, ...hooks].flatMap(({ secret }) => secret ?? []))]
    .sort()
    .map((each) => each.split('/'));
  return [...groupBy(references, ([namespace = '']) => namespace)].map(([namespace, secrets]) => ({
    namespace,
    rules: [
      {
        apiGroups: [''],
        resources: ['secrets'],
        resourceNames: secrets.map(([, name = '']) => name),
        verbs: ['get'],
      },
    ],
  }));
}
