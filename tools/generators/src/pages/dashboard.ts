// The Grafana dashboard. Every kind of pool has the same metrics, so one dashboard serves them all.

const datasource = { type: 'prometheus', uid: '${datasource}' };
const pools = 'namespace=~"$namespace", pool=~"$pool"';
const programs = 'namespace=~"$namespace", job=~"gardener-inplace-.+|inplace-conductor-.+"';

const query = (expr: string, legendFormat = '') => ({ targets: [{ refId: 'A', datasource, expr, legendFormat }] });

/** One number. It turns red from 1 on if that is bad. */
function stat(title: string, description: string, expr: string, isBad = false) {
  const steps = [{ color: isBad ? 'green' : 'text', value: null }, ...(isBad ? [{ color: 'red', value: 1 }] : [])];
  return {
    ...{ type: 'stat', title, description, ...query(expr), size: { w: 6, h: 4 } },
    options: { reduceOptions: { calcs: ['last'] }, graphMode: 'none' },
    fieldConfig: { defaults: { decimals: 0, thresholds: { mode: 'absolute', steps } }, overrides: [] },
  };
}

const graph = (title: string, description: string, expr: string, legend: string, unit = 'short') => ({
  ...{ type: 'timeseries', title, description, ...query(expr, legend), size: { w: 12, h: 8 } },
  fieldConfig: { defaults: { unit, min: 0, custom: { lineInterpolation: 'stepAfter', fillOpacity: 15 } }, overrides: [] },
});

const states = { done: 'green', rolling: 'blue', waiting: 'yellow', held: 'purple', stopped: 'red' };
const stateNumbers = Object.keys(states).map(
  (state, at) => `${at + 1} * (gardener_inplace_rollout_state{${pools}, state="${state}"} == 1)`,
);
const mapping = Object.fromEntries(Object.entries(states).map(([text, color], index) => [index + 1, { text, color, index }]));
const nodes = (more = ''): string => `max by (namespace, pool, phase) (gardener_inplace_nodes{${pools}${more}})`;

const panels = [
  stat(
    'Pools that need a person',
    'Run kubectl inplace status.',
    `sum(max by (namespace, pool) (gardener_inplace_rollout_needs_person{${pools}}))`,
    true,
  ),
  stat('Failed nodes', 'Run kubectl inplace explain NODE.', `sum(${nodes(', phase="Failed"')})`, true),
  stat('Nodes being updated', 'From their selection to their release.', `sum(${nodes(', phase!~"Idle|Candidate|Failed"')})`),
  stat('Nodes waiting', 'They need an update, and have not started.', `sum(${nodes(', phase="Candidate"')})`),
  {
    ...{
      type: 'state-timeline',
      title: 'State of each pool',
      description: 'A gap means that no program reports on the pool.',
      size: { w: 24, h: 7 },
    },
    ...query(`max by (namespace, pool) (${stateNumbers.join(' or ')})`, '{{pool}}'),
    fieldConfig: { defaults: { color: { mode: 'fixed' }, mappings: [{ type: 'value', options: mapping }] }, overrides: [] },
  },
  graph('Nodes by phase', 'Without those that are up to date.', `${nodes(', phase!="Idle"')} > 0`, '{{pool}} {{phase}}'),
  graph(
    'Checks and hooks',
    'Calls by their result.',
    `sum by (pool, name, result) (rate(gardener_inplace_calls_total{${pools}}[$__rate_interval])) * 60`,
    '{{pool}} {{name}} {{result}}',
    'opm',
  ),
  graph(
    'Requests to the API server',
    'Conflicts (409) are normal.',
    `sum by (job, code) (rate(rest_client_requests_total{${programs}}[$__rate_interval]))`,
    '{{job}} {{code}}',
    'reqps',
  ),
  graph(
    'Memory',
    'Of the largest pod of each program. Compare it with the request and the limit.',
    `max by (job) (process_resident_memory_bytes{${programs}})`,
    '{{job}}',
    'bytes',
  ),
];

const variable = (name: string) => ({
  ...{ name, type: 'query', datasource, query: `label_values(gardener_inplace_rollout_state, ${name})`, refresh: 2, sort: 1 },
  ...{ multi: true, includeAll: true, allValue: '.*', current: { text: 'All', value: '$__all' } },
});

let [x, y] = [0, 0];

export const dashboard = {
  ...{ uid: 'gardener-inplace', title: 'In-place updates', tags: ['kubernetes', 'gardener-inplace'], schemaVersion: 39 },
  ...{ time: { from: 'now-24h', to: 'now' }, refresh: '1m' },
  templating: { list: [{ name: 'datasource', type: 'datasource', query: 'prometheus' }, variable('namespace'), variable('pool')] },
  panels: panels.map(({ size, ...panel }, index) => {
    const gridPos = { x, y, ...size };
    [x, y] = x + size.w < 24 ? [x + size.w, y] : [0, y + size.h];
    return { id: index + 1, datasource, gridPos, ...panel };
  }),
};
