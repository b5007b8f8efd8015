// Inspects the checks and hooks of a policy before any is called: it refuses commands and misspelt
// keys, and lists the Secrets that the calls need.
import { groupBy, nearMisses } from '@gardener-inplace/api/internal';
import type { AccessRule } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { policySchema } from '@gardener-inplace/rollout/policy';

type Actions = Pick<PoolPolicy, 'checks' | 'hooks'>;

const actionKeys = ['checks', 'hooks'] as const;

interface PolicyProblem {
  readonly field: string;
  readonly detail: string;
  readonly help: string;
}

/** The part of a JSON Schema that names the keys of an object, or those of a list's items. */
interface KeySchema {
  readonly properties?: object;
  readonly items?: KeySchema;
}

/**
 * Reports each check or hook that is a command. A program that runs unattended refuses commands.
 * Otherwise the right to edit its configuration would be the right to run code with its identity.
 */
export function commandProblems(policy: Actions): readonly PolicyProblem[] {
  const problems: PolicyProblem[] = [];
  for (const key of actionKeys) {
    // The policy may not have been validated yet.
    const actions = Array.isArray(policy[key]) ? policy[key] : [];
    actions.forEach(({ command }: { readonly command?: unknown }, index) => {
      if (command === undefined) return;
      problems.push({
        field: `${key}[${index}].command`,
        detail: 'is allowed only for kubectl inplace roll in a terminal or pipeline',
        help: 'use a url instead',
      });
    });
  }
  return problems;
}

/**
 * Refuses a policy with commands, for the reason given at `commandProblems`.
 *
 * @throws TypeError if a check or hook is a command.
 */
export function refuseCommands(caller: string, policy: Actions, help?: string): void {
  const [first] = commandProblems(policy);
  if (first !== undefined) {
    throw new TypeError(`${caller}: policy.${first.field} ${first.detail}; ${help ?? first.help}.`);
  }
}

/**
 * Refuses a policy with a misspelt key before anything starts, and names the key that was meant.
 *
 * @throws TypeError if a key of the policy, or of one of its checks or hooks, is misspelt.
 */
export function refuseTypos(caller: string, policy: Actions): void {
  const typosInActions = actionKeys.flatMap((key) => {
    const { items: actionSchema } = policySchema.properties[key] as KeySchema;
    // The policy may not have been validated yet, so the value may not be a list.
    const actions = [policy[key] ?? []].flat();
    return actions.flatMap((action) => findTypos(action, actionSchema));
  });

  const [first] = [...findTypos(policy, policySchema), ...typosInActions];
  if (first !== undefined) throw new TypeError(`${caller}: ${first}`);
}

function findTypos(object: unknown, schema: KeySchema | undefined): readonly string[] {
  return nearMisses(object, Object.keys(schema?.properties ?? {}), 'policy key');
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
  const references = new Set([...checks, ...hooks].flatMap(({ secret }) => secret ?? []));
  const allSecrets = [...references].sort().map((reference) => {
    const [namespace = '', name = ''] = reference.split('/');
    return { namespace, name };
  });

  const byNamespace = groupBy(allSecrets, ({ namespace }) => namespace);
  return [...byNamespace].map(([namespace, secrets]) => ({
    namespace,
    rules: [
      {
        apiGroups: [''],
        resources: ['secrets'],
        resourceNames: secrets.map(({ name }) => name),
        verbs: ['get'],
      },
    ],
  }));
}
