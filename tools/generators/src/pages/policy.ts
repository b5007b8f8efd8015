import { blocks, page, prose } from '../markdown.js';
import type { Generated } from '../output.js';
import { ignoredBy, policyTable } from '../schemas/compile-policy.js';
import { type Field, fieldsOf, fieldTable } from './field-tables.js';

/** The keys under each heading. A key that is not named here is listed under "Other fields". */
const topics: Readonly<Record<string, readonly string[]>> = {
  'Number and order of nodes': [
    'maxUnavailable',
    'maxUnavailablePer',
    'manualMaximumParallel',
    'order',
    'pauseBetweenWaves',
    'skipForeignCordons',
  ],
  'Maintenance windows': ['window', 'timeZone', 'excludedDays', 'expectedNodeDuration'],
  'Canaries and health': [
    'canary',
    'soak',
    'stopAfterFailures',
    'waitForPods',
    'compareWithBaseline',
    'recoveryTimeout',
    'mayChange',
    'workloadNamespaces',
    'updateTimeout',
  ],
  Drains: [
    'drainTimeout',
    'onDrainTimeout',
    'drainDespiteImpossibleBudgets',
    'drainPodSelector',
    'podHoldTimeout',
    'loadBalancerDelay',
    'maximumParallelEvictions',
  ],
  Checks: ['checks'],
  Hooks: ['hooks'],
};

const keyOf = ({ path }: Field): string => path.replace(/\W.*/, '');

const isDeprecated = ({ schema }: Field): boolean => 'deprecated' in schema;

/** The fields of a policy by topic. `level` is the `##` of the headings. */
export function policyChapters(fields: readonly Field[], level: string, noteOn?: (field: Field) => string): string[] {
  const chapter = (title: string, own: readonly Field[]): string[] => blocks([`${level} ${title}`], fieldTable(own, noteOn));
  const fieldsUnder = (key: string): Field[] => fields.filter((field) => keyOf(field) === key);
  const named = Object.values(topics).flat();
  const others = fields.filter((field) => !named.includes(keyOf(field)) && !isDeprecated(field));
  return blocks(
    ...Object.entries(topics).map(([title, keys]) => chapter(title, keys.flatMap(fieldsUnder))),
    chapter('Other fields', others),
    chapter('Deprecated fields', fields.filter(isDeprecated)),
  );
}

const introduction = `A rollout policy says when the nodes of a pool are updated, how many at once, and what has to be healthy before the
  rollout continues. This page lists the fields for all kinds of pool. [Set a rollout policy](../control/policy.md) shows where the policy
  goes. For an InPlacePool, [InPlacePool fields](inplacepool.md#policy) has the same list with the defaults and limits that apply there.

  Every top-level field is optional, and deprecated fields still work. Write durations like \`90s\`, \`1h30m\` or \`2d\`. The
  [variables](../behavior/checks-and-hooks.md#variables) of checks and hooks are listed separately. You can write out a
  default that is printed as code. To get a default that is described in words, leave the field out.

  Some fields have no effect in some pools, and setting them there gives the warning \`KEY_IGNORED\`. The tables use these short names:`;

const shortNames = [
  "- **`roll`**: a Shoot's manual pool under `kubectl inplace roll`.",
  '- **Pools without Gardener**: an InPlacePool, or a pool under `runNodeRollout`.',
  '- **Nodes that you select**: a manual pool in which you select each node yourself.',
  '- **Automatic pools**: pools in which the controller selects the nodes.',
];

export async function policy(): Promise<Generated> {
  const { policySchema, keyRows } = await policyTable();
  const noteOn = ({ path }: Field): string => {
    const pools = keyRows.flatMap(([name, key]) => (name === path ? ignoredBy(key) : []));
    return pools.length === 0 ? '' : `No effect for ${pools.join(', or for ')}.`;
  };
  const lines = blocks(['# Policy fields'], prose(introduction), shortNames, policyChapters(fieldsOf(policySchema), '##', noteOn));
  return { outputs: [page('docs/reference/policy.md', 'packages/rollout/src/policy/keys.ts', lines)] };
}
