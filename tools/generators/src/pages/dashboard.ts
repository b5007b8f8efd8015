// The Grafana dashboard. Every kind of pool has the same metrics, so one dashboard serves them all.
import type { Phase } from '@gardener-inplace/node-state';
import { queries } from './dashboard-queries.js';

const datasource = { type: 'prometheus', uid: '${datasource}' };

/**
 * Each colour has one meaning in all panels. Without a fixed one, Grafana would colour series by
 * their order.
 */
const colors = {
  good: 'green',
  busy: 'blue',
  waiting: 'yellow',
  held: 'purple',
  bad: 'red',
  unknown: 'orange',
  plain: 'text',
};
const poolColors = {
  done: colors.good,
  rolling: colors.busy,
  waiting: colors.waiting,
  held: colors.held,
  stopped: colors.bad,
};
const nodeColors = {
  updating: colors.busy,
  unavailable: colors.waiting,
  ill: colors.bad,
  failed: colors.bad,
};
/** One graph shows them all, so phases with the same meaning differ in shade. */
const phaseColors: Record<Exclude<Phase, 'Idle'>, string> = {
  Candidate: colors.waiting,
  Selected: `super-light-${colors.waiting}`,
  Draining: `super-light-${colors.busy}`,
  Ready: colors.busy,
  Updating: `dark-${colors.busy}`,
  Succeeded: colors.good,
  Failed: colors.bad,
};

/** The manual's words for the values of a metric. */
const stateWords: Record<string, string> = { ill: 'unhealthy' };

const fixed = (fixedColor: string) => ({ mode: 'fixed', fixedColor });
const override = (id: 'byName' | 'byRegexp', options: string, properties: object) => ({
  matcher: { id, options },
  properties: Object.entries(properties).map(([key, value]: [string, unknown]) => ({
    id: key,
    value,
  })),
});

type Meaning = readonly [value: string | number, text: string, color: string];

const buildValueMapping = (meanings: readonly Meaning[]) => ({
  type: 'value',
  options: Object.fromEntries(
    meanings.map(([value, text, color], index) => [value, { text, color, index }]),
  ),
});
const whenUnknown = {
  type: 'special',
  options: { match: 'null+nan', result: { text: 'Unknown', color: colors.unknown } },
};
const whetherRunning = buildValueMapping([
  [0, 'Not running', colors.bad],
  [1, 'Running', colors.good],
]);

/** A query over a range would show its last point, however old. */
const now = (expr: string, format = 'time_series') => [
  { refId: 'A', datasource, expr, format, instant: true, range: false },
];
const overTime = (expr: string, legendFormat: string) => [
  { refId: 'A', datasource, expr, legendFormat },
];

function stat(
  title: string,
  description: string,
  expr: string,
  { color = colors.plain, mappings = [] as readonly object[], w = 5 },
) {
  // A zero is not green, because it counts only the pools that are reported.
  const steps = [
    { color: colors.plain, value: null },
    { color, value: 1 },
  ];
  return {
    type: 'stat',
    title,
    description,
    size: { w, h: 4 },
    targets: now(expr),
    options: { reduceOptions: { calcs: ['last'] }, graphMode: 'none', colorMode: 'value' },
    fieldConfig: {
      defaults: {
        decimals: 0,
        noValue: 'Unknown',
        color: { mode: 'thresholds' },
        thresholds: { mode: 'absolute', steps },
        mappings: [...mappings, whenUnknown],
      },
      overrides: [],
    },
  };
}

/** A row for each series, and a column for each of these labels. */
function tablePanel(
  title: string,
  description: string,
  expr: string,
  columns: readonly string[],
  stateColors: Record<string, string>,
) {
  const mappings = [
    buildValueMapping(
      Object.entries(stateColors).map(([state, color]) => [
        state,
        stateWords[state] ?? state,
        color,
      ]),
    ),
  ];
  return {
    type: 'table',
    title,
    description,
    size: { w: 12, h: 7 },
    targets: now(expr, 'table'),
    transformations: [
      { id: 'filterFieldsByName', options: { include: { names: columns } } },
      {
        id: 'organize',
        options: { indexByName: Object.fromEntries(columns.map((name, index) => [name, index])) },
      },
    ],
    fieldConfig: {
      defaults: { color: fixed(colors.plain) },
      overrides: [
        override('byName', 'state', { mappings, 'custom.cellOptions': { type: 'color-text' } }),
      ],
    },
  };
}

const timeline = (
  title: string,
  description: string,
  expr: string,
  legend: string,
  mapping: object,
) => ({
  type: 'state-timeline',
  title,
  description,
  size: { w: 12, h: 7 },
  targets: overTime(expr, legend),
  fieldConfig: { defaults: { color: fixed(colors.unknown), mappings: [mapping] }, overrides: [] },
});

/** @param seriesColors by a pattern for the series' name. Other series get `others`. */
function graph(
  title: string,
  description: string,
  targets: object,
  unit: string,
  others: string,
  seriesColors = {},
) {
  return {
    type: 'timeseries',
    title,
    description,
    size: { w: 12, h: 7 },
    targets,
    options: { tooltip: { mode: 'multi' } },
    fieldConfig: {
      defaults: {
        unit,
        min: 0,
        color: fixed(others),
        custom: { lineInterpolation: 'stepAfter', fillOpacity: 15 },
      },
      overrides: Object.entries<string>(seriesColors).map(([pattern, color]) =>
        override('byRegexp', pattern, { color: fixed(color) }),
      ),
    },
  };
}

const nodeColumns = ['node', 'state', 'reason', 'pool', 'namespace'];
const explainNode = 'Run kubectl inplace explain NODE.';

const panels = [
  stat(
    'Controller',
    'Whether every controller and roll Deployment of the last day is running.',
    queries.allRunning,
    {
      mappings: [whetherRunning],
      w: 4,
    },
  ),
  stat(
    'Pools that need manual action',
    'Run kubectl inplace status.',
    queries.needingManualAction,
    {
      color: colors.bad,
    },
  ),
  stat('Failed nodes', explainNode, queries.nodesIn('failed'), { color: colors.bad }),
  stat(
    'Nodes being updated',
    'From their selection until they are healthy and back in service.',
    queries.nodesIn('updating'),
    {
      color: colors.busy,
    },
  ),
  stat('Nodes waiting', 'They need an update, and have not started.', queries.nodesIn('waiting'), {
    color: colors.waiting,
  }),
  tablePanel(
    'Progress of each pool',
    'The reason says why no further node starts. A pool that no program reports has no row.',
    queries.progress,
    ['pool', 'updated', 'state', 'reason', 'namespace'],
    poolColors,
  ),
  tablePanel(
    'What needs manual action',
    `${explainNode} A row without a node is about its pool.`,
    queries.problems,
    nodeColumns,
    nodeColors,
  ),
  tablePanel(
    'Unavailable nodes',
    'They are being updated, are cordoned or are not ready.',
    queries.unavailable,
    nodeColumns,
    nodeColors,
  ),
  graph(
    'Nodes by phase',
    'Nodes that are up to date are left out.',
    overTime(queries.phases, '{{phase}}'),
    'short',
    colors.unknown,
    Object.fromEntries(
      Object.entries(phaseColors).map(([phase, color]) => [`/^${phase}$/`, color]),
    ),
  ),
  timeline(
    'State of each pool',
    'A gap means that no program reports the pool.',
    queries.stateNumbers(Object.keys(poolColors)),
    '{{pool}}',
    buildValueMapping(
      Object.entries(poolColors).map(([state, color], at) => [at + 1, state, color]),
    ),
  ),
  timeline(
    'Controllers and roll Deployments',
    'A change of leader can leave a short gap.',
    queries.running,
    '{{namespace}} {{job}}',
    whetherRunning,
  ),
  graph(
    'Checks and hooks',
    'Calls by their result.',
    overTime(queries.calls, '{{pool}} {{name}} {{result}}'),
    'opm',
    colors.plain,
    {
      '/.* success$/': colors.good,
      '/.* failure$/': colors.bad,
    },
  ),
  graph(
    'Requests to the API server',
    'Conflicts (409) are normal.',
    overTime(queries.requests, '{{job}} {{code}}'),
    'reqps',
    colors.plain,
    {
      '/.* 2\\d\\d$/': colors.good,
      '/.* (401|403|5\\d\\d|<error>)$/': colors.bad,
    },
  ),
  graph(
    'Memory',
    'The memory of the largest pod of each program.',
    overTime(queries.memory, '{{job}}'),
    'bytes',
    colors.plain,
  ),
];

const variable = (name: string) => ({
  name,
  type: 'query',
  datasource,
  query: `label_values(gardener_inplace_rollout_state, ${name})`,
  refresh: 2,
  sort: 1,
  multi: true,
  includeAll: true,
  allValue: '.*',
  current: { text: 'All', value: '$__all' },
});

let x = 0;
let y = 0;

export const dashboard = {
  uid: 'gardener-inplace',
  title: 'In-place updates',
  tags: ['kubernetes', 'gardener-inplace'],
  schemaVersion: 39,
  time: { from: 'now-24h', to: 'now' },
  refresh: '1m',
  templating: {
    list: [
      { name: 'datasource', type: 'datasource', query: 'prometheus' },
      variable('namespace'),
      variable('pool'),
    ],
  },
  panels: panels.map(({ size, ...panel }, index) => {
    const gridPos = { x, y, ...size };
    if (x + size.w < 24) {
      x += size.w;
    } else {
      x = 0;
      y += size.h;
    }
    return { id: index + 1, datasource, gridPos, ...panel };
  }),
};
