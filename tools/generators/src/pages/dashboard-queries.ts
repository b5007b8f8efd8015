// The queries of the dashboard. Two leaders may report a pool for a moment, so each query first
// reduces them to one.

const poolSelector = 'namespace=~"$namespace", pool=~"$pool"';
const programs = 'namespace=~"$namespace", job=~"gardener-inplace-.+|inplace-conductor-.+"';
const perPool = 'namespace, pool';

const metric = (name: string, filter?: string): string =>
  `gardener_inplace_${name}{${[poolSelector, filter].filter(Boolean).join(', ')}}`;
const nodesIn = (state: string): string =>
  `max by (${perPool}) (${metric('pool_nodes', `state="${state}"`)})`;
const allNodes = `sum by (${perPool}) (max by (${perPool}, state) (${metric('pool_nodes')}))`;
const current = (name: string, label: string): string =>
  `topk by (${perPool}) (1, max by (${perPool}, ${label}) (${metric(name)} == 1))`;
const nodesWithReason = (states: string): string =>
  `max by (${perPool}, node, state, reason) (${metric('node_reason', `state=~"${states}"`)} == 1)`;

/**
 * Gives each pool of `rows` the label that `source` has for it. A pool without one keeps its row.
 */
const withLabel = (rows: string, label: string, source: string): string =>
  `(${rows}) * on (${perPool}) group_left (${label}) (${source} or on (${perPool}) group by (${perPool}) (${metric('rollout_state')}))`;

const countAsLabel = (label: string, count: string): string =>
  `count_values by (${perPool}) ("${label}", ${count})`;
const counts = `${countAsLabel('done', nodesIn('done'))} * on (${perPool}) group_left (all) ${countAsLabel('all', allNodes)}`;
const states = withLabel(
  current('rollout_state', 'state'),
  'reason',
  current('pool_blocker', 'reason'),
);

/**
 * 1 for each controller that leads and each program that reports a pool. 0 for any other that was
 * scraped in the last day.
 */
const running = [
  'max by (namespace, job) (leader_election_master_status{namespace=~"$namespace", name="gardener-inplace-controller"} == 1)',
  'max by (namespace, job) (gardener_inplace_rollout_state{namespace=~"$namespace"} == 1)',
  '0 * max by (namespace, job) (last_over_time(up{namespace=~"$namespace", job=~"gardener-inplace-controller|inplace-conductor-.+"}[1d]))',
].join(' or ');

export const queries = {
  running,
  allRunning: `min(${running}) or vector(0)`,
  needingManualAction: `sum(max by (${perPool}) (${metric('rollout_needs_person')}))`,
  nodesIn: (state: string): string => `sum(${nodesIn(state)})`,
  /** One series for each pool, with the labels `state`, `updated` ("5 of 6") and `reason`. */
  progress: withLabel(states, 'updated', `label_join(${counts}, "updated", " of ", "done", "all")`),
  problems: `${nodesWithReason('failed|ill')} or on (${perPool}, node) max by (${perPool}, node, reason) (${metric('pool_problem')} == 1)`,
  unavailable: nodesWithReason('updating|unavailable'),
  /** The number of each pool's state in `names`, from 1. */
  stateNumbers: (names: readonly string[]): string =>
    `max by (${perPool}) (${names.map((name, at) => `${at + 1} * (${metric('rollout_state', `state="${name}"`)} == 1)`).join(' or ')})`,
  phases: `sum by (phase) (max by (${perPool}, phase) (${metric('nodes', 'phase!="Idle"')}))`,
  calls: `sum by (pool, name, result) (rate(${metric('calls_total')}[$__rate_interval])) * 60`,
  requests: `sum by (job, code) (rate(rest_client_requests_total{${programs}}[$__rate_interval]))`,
  memory: `max by (job) (process_resident_memory_bytes{${programs}})`,
};
