import type { PoolPolicy } from './policy.js';

// A `title` completes the error message "must be ...". After a change, run the `generate` script of tools/generate/schemas.
const count = { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER, title: 'a whole number, 0 or more' };
const flag = { type: 'boolean', title: 'true or false' };
const share = { ...count, type: ['integer', 'string'], pattern: '^\\d{1,9}%$', title: 'a whole number or a percentage such as 25%' };
const duration = {
  type: 'string',
  pattern: '^(0|(\\d{1,5}(\\.\\d{1,6})?(ms|s|m|h)){1,4})$',
  title: 'a duration such as 90s, 10m or 1h30m',
};
const timeOfDay = { type: 'string', pattern: '^(([01]?\\d|2[0-3]):[0-5]\\d|24:00)$', title: 'a time of day such as "22:00"' };
const date = '\\d{4}-\\d\\d-\\d\\d';
const oneOf = (...values: readonly string[]) => ({ enum: values, title: `one of ${values.join(', ')}` });

export const weekdays = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'] as const;

const timeWindow = {
  type: 'object',
  title: 'an object with start and end',
  additionalProperties: false,
  required: ['start', 'end'],
  properties: {
    days: {
      type: 'array',
      minItems: 1,
      maxItems: 7,
      items: oneOf(...weekdays),
      title: 'a list of 1 to 7 days such as [Sat, Sun]',
      description: 'Days on which the window opens. Default: every day.',
    },
    start: { ...timeOfDay, description: 'When the window opens.' },
    end: { ...timeOfDay, description: 'When the window closes: on the next day, unless it is later than start.' },
  },
};

/** The keys that say when a node may start. */
export const scheduleProperties = {
  window: {
    ...timeWindow,
    type: ['string', 'object', 'array'],
    pattern: '^shoot$',
    items: timeWindow,
    minItems: 1,
    maxItems: 50,
    title: '"shoot", an object with start and end, or a list of 1 to 50 such objects',
    description: 'When nodes may be updated: one window, a list, or "shoot" for the maintenance window of the Shoot. Default: always.',
  },
  timeZone: {
    type: 'string',
    pattern: '^[A-Za-z][\\w+/-]{0,63}$',
    title: 'a time zone such as Europe/Berlin',
    description: 'Time zone of window and excludedDays. Default: UTC.',
  },
  excludedDays: {
    type: 'array',
    maxItems: 1000,
    items: {
      type: 'string',
      pattern: `^${date}(/${date})?$`,
      title: 'a date such as 2026-12-24, or a range such as 2026-12-24/2027-01-01',
    },
    title: 'a list of at most 1000 dates',
    description: 'Days, or ranges of days, on which no node is updated. Default: none.',
  },
  expectedNodeDuration: { ...duration, description: 'Time assumed for one node until one has been measured. Default: 10m.' },
  canary: {
    ...count,
    maximum: 100,
    title: 'a whole number from 0 to 100',
    description: 'Nodes that go first. Default: 0, or 1 with soak.',
  },
  soak: { ...duration, description: 'How long the canaries must stay healthy before other nodes start. Default: 0s.' },
  pauseBetweenWaves: { ...duration, description: 'Pause from the end of one wave to the start of the next. Default: none.' },
  stopAfterFailures: {
    ...count,
    minimum: 1,
    title: 'a whole number, 1 or more',
    description: 'No node starts while this many have failed. Default: no limit.',
  },
  waitForPods: { ...flag, description: 'Start a wave only when the pods of the previous one are ready again. Default: false.' },
  podHoldTimeout: {
    ...duration,
    description:
      'How long to wait for pods with a do-not-disturb mark; 0s ignores the marks. Default: 1h. Automatic pools respect the marks of autoscalers only if it is set.',
  },
  compareWithBaseline: { ...flag, description: 'An updated node keeps its slot while it is worse than before. Default: true.' },
  recoveryTimeout: { ...duration, description: 'How long a node may be worse than before until it counts as failed. Default: 30m.' },
  mayChange: {
    type: 'array',
    maxItems: 100,
    items: { type: 'string', pattern: '^[\\w./-]{1,320}\\*?$', title: 'a name such as nvidia.com/gpu, or a prefix such as example.com/*' },
    title: 'a list of at most 100 names',
    description: 'Resources, taint keys, conditions and workloads (namespace/name) that an update may change. Default: none.',
  },
};

const properties = {
  ...scheduleProperties,
  order: { ...oneOf('zone-balanced', 'zone-by-zone', 'oldest', 'fewest-pods'), description: 'Order of nodes. Default: zone-balanced.' },
  maxUnavailable: {
    ...share,
    description: 'Nodes away at the same time. Default: what each MachineDeployment allows; 1 for the conductor.',
  },
  failureBudget: { ...share, description: 'No node starts while more than this many have failed. Default: no limit.' },
  manualMaximumParallel: { ...count, description: 'Nodes of a manual pool that the controller updates at once. Default: no limit.' },
  vocabulary: { ...oneOf('gep', 'shipped'), description: 'Spelling of the marks on nodes. Default: shipped.' },
  owner: {
    type: 'string',
    pattern: '[\\s\\S]',
    title: 'a non-empty string',
    description: 'Name recorded with cordons. Default: gardener-inplace.',
  },
  skipForeignCordons: { ...flag, description: 'Skip nodes that someone else cordoned. Default: true.' },
  drainDespiteImpossibleBudgets: {
    type: ['boolean', 'array'],
    maxItems: 100,
    items: { type: 'string', pattern: '^[a-z0-9-]{1,63}/[^/\\s*]{1,253}$', title: 'a disruption budget as namespace/name' },
    title: 'true, false or a list of at most 100 disruption budgets as namespace/name',
    description:
      'At the drain timeout, delete pods whose disruption budget never allows the drain. true leaves out budgets that closed during the rollout. Default: false.',
  },
  taintAfterUpdate: { ...flag, description: 'Give updated nodes the taint critical-components-not-ready. Default: false.' },
  replaceUnhealthy: { ...flag, description: 'Replace machines that are still unhealthy after the health timeout. Default: false.' },
  waitMinReadySeconds: {
    ...flag,
    description: 'Count an updated node as away for the minReadySeconds of its MachineDeployment. Default: false.',
  },
  drainTimeout: { ...duration, description: 'Drain timeout for machines that state none. Default: 2h.' },
  updateTimeout: { ...duration, description: 'Update timeout for machines that state none. Default: 20m.' },
  healthTimeout: { ...duration, description: 'Health timeout for machines that state none. Default: 10m.' },
  drainTimeoutMilliseconds: { ...count, description: 'drainTimeout in milliseconds.' },
  updateTimeoutMilliseconds: { ...count, description: 'updateTimeout in milliseconds.' },
  healthTimeoutMilliseconds: { ...count, description: 'healthTimeout in milliseconds.' },
  maximumRejectedResults: { ...count, description: 'Results for the wrong target after which a node has failed. Default: 3.' },
  maximumParallelEvictions: { ...count, description: 'Evictions in progress on one node. Default: 10.' },
} satisfies Record<keyof PoolPolicy, object>;

/** JSON Schema of a policy, for editors and forms. `checkPolicy` also checks that dates and the time zone exist. */
export const policySchema: {
  readonly type: 'object';
  readonly title: string;
  readonly additionalProperties: false;
  readonly properties: Readonly<Record<keyof PoolPolicy, { readonly title: string; readonly description: string }>>;
} = { type: 'object', title: 'an object', additionalProperties: false, properties };
