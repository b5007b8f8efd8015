import { blocks, page, prose, table } from '../markdown.js';
import type { Generated } from '../output.js';
import { ignoredBy, policyTable } from '../schemas/compile-policy.js';
import { type Field, listFields, fieldTable } from './field-tables.js';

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
    'podHoldSelector',
    'podHoldTimeout',
    'loadBalancerDelay',
    'maximumParallelEvictions',
  ],
  Checks: ['checks'],
  Hooks: ['hooks'],
};

const topLevelKey = ({ path }: Field): string => path.replace(/\W.*/, '');

const isDeprecated = ({ schema }: Field): boolean => 'deprecated' in schema;

/** The fields of a policy by topic. */
function policyChapters(fields: readonly Field[], noteOn: (field: Field) => string): string[] {
  const chapter = (title: string, own: readonly Field[]): string[] =>
    blocks([`## ${title}`], fieldTable(own, noteOn));
  const fieldsUnder = (key: string): Field[] =>
    fields.filter((field) => topLevelKey(field) === key);
  const named = Object.values(topics).flat();
  const others = fields.filter(
    (field) => !named.includes(topLevelKey(field)) && !isDeprecated(field),
  );
  return blocks(
    ...Object.entries(topics).map(([title, keys]) => chapter(title, keys.flatMap(fieldsUnder))),
    chapter('Other fields', others),
    chapter('Deprecated fields', fields.filter(isDeprecated)),
  );
}

const introduction = `This page lists the fields of a rollout policy for all kinds of pool. [Set a rollout policy](../control/policy.md)
  shows where the policy goes. The [variables](../control/checks-and-hooks.md#variables) of checks and hooks are listed separately.

  Every top-level field is optional, and deprecated fields still work. You can write out a default that is printed as code. To get a
  default that is described in words, leave the field out.

  Some fields have no effect in some pools, and setting them there gives the warning \`KEY_IGNORED\`. The tables use these short names:`;

const shortNames = [
  "- **`roll`**: a Shoot's manual pool under `kubectl inplace roll`.",
  '- **Pools without Gardener**: an InPlacePool, or a pool under `runNodeRollout`.',
  '- **Nodes that you select**: a manual pool in which you select each node yourself.',
  '- **Automatic pools**: pools in which the controller selects the nodes.',
];

/** What the general description of a field does not say about an InPlacePool. */
const notesForInPlacePools: Readonly<Record<string, string>> = {
  maxUnavailable:
    'Under `roll` and without Gardener, the maximum is 200, a percentage is rounded down but not to zero, and `0` starts no update.',
  window: 'An InPlacePool has no Shoot, so with `shoot` no update ever starts.',
  updateTimeout: 'In an InPlacePool, it limits `prepare`, and `apply` together with the reboot.',
  secret: "For an InPlacePool, it must be in the controller's namespace.",
  secretDirectory: 'Not allowed in an InPlacePool.',
};

const formats = [
  [
    'A duration in a flag, policy or configuration',
    'Write `90s`, `10 min`, `1h 30m`, `2d` or `1w`. Units are lowercase, and a day is 24 hours. The maximum in a policy is `99999h`.',
  ],
  [
    "A duration in a Shoot, a Machine or gardener-node-agent's configuration",
    "Use Go's syntax, which has no days.",
  ],
  [
    'A duration without a unit',
    "Only `0` is accepted. In `--request-timeout` and the node agent's configuration, a plain number means seconds.",
  ],
  [
    'A window',
    'Write a string, or an object with `days`, `start` and `end`. A list may mix both. `24:00` is the end of the day.',
  ],
  [
    'Days of the week',
    'Write short or full English names in any case, as a string or a list. A range may wrap, as in `Fri-Mon`.',
  ],
  [
    '`excludedDays`',
    'Write a list of dates and inclusive ranges. A single date or range needs no list.',
  ],
  [
    '`timeZone`',
    'Write a name from the tz database, such as `Europe/London`. Abbreviations such as `BST`, offsets such as `UTC+2` and bare city names are refused.',
  ],
];

const timeZones = `As exceptions, the abbreviations \`UTC\`, \`CET\`, \`EST\`, \`JST\`, \`EAT\` and \`CAT\` work. Note that \`EST\` has no daylight
  saving time, and that \`Etc/GMT+2\` is two hours *behind* UTC.

  Messages give times in the policy's time zone, and name the zone. With \`window: shoot\`, and in \`kubectl inplace next\`,
  they use the offset of the Shoot's window. Time fields in JSON and the timestamps of \`roll\` are always in UTC.`;

export async function policyPage(): Promise<Generated> {
  const { policySchema, keyRows } = await policyTable();
  const noteOn = ({ path }: Field): string => {
    const pools = keyRows.flatMap(([name, key]) => (name === path ? ignoredBy(key) : []));
    const inPlacePool = notesForInPlacePools[path.replace(/^(checks|hooks)\[\]\./, '')] ?? '';
    return pools.length === 0
      ? inPlacePool
      : `${inPlacePool} No effect for ${pools.join(', or for ')}.`.trimStart();
  };
  const lines = blocks(
    ['# Policy fields'],
    prose(introduction),
    shortNames,
    policyChapters(listFields(policySchema), noteOn),
    ['## Durations, days and time zones'],
    table(['Value', 'How to write it'], formats),
    prose(timeZones),
  );
  return {
    outputs: [page('docs/reference/policy.md', 'packages/rollout/src/policy/keys.ts', lines)],
  };
}
